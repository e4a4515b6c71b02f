"""Computes the statistics of batch normalization again for one architecture."""

from __future__ import annotations

import contextlib
import itertools
from collections.abc import Callable, Iterable
from typing import Any

import torch

from .._runtime.tensor_bytes import bytes_of
from .torch_tensors import eagerly

# The functions that copy chosen elements of a tensor.
_COPYING = {"__getitem__", "index_select", "masked_select", "gather", "take", "clone", "contiguous", "to", "float"}
# The functions that use no values of the statistics, or only pass them on.
_HARMLESS = {
    "__get__",
    "__len__",
    "size",
    "dim",
    "numel",
    "detach",
    "narrow",
    "split",
    "chunk",
    "copy_",
    "__deepcopy__",
}

Rehearse = Callable[[Any, contextlib.AbstractContextManager[Any]], None]


class Statistics:
    """Knows which buffers of a model are statistics that training would change. The others are frozen."""

    def __init__(self, model: Any, batch_size: int, doubt: Callable[[str], None]) -> None:
        self._model = model
        self._batch_size = batch_size
        self._doubt = doubt
        saved = model.state_dict(keep_vars=True)
        self._initial = {name: buffer.clone() for name, buffer in self._buffers().items() if name in saved}
        self._live: set[str] = set()
        self._probed: set[str | None] = set()
        self._scripted = [
            name
            for name, module in model.named_modules()
            if isinstance(module, torch.jit.ScriptModule) and module.training and hasattr(module, "running_mean")
        ]

    def _buffers(self) -> dict[str, Any]:
        named = self._model.named_buffers()
        return {name: buffer for name, buffer in named if buffer.is_floating_point() and buffer.dim() in (1, 2)}

    def calibrate(
        self,
        modules: list[Any],
        batches: Callable[[], Iterable[Any]],
        evaluate: Callable[[Any], Any],
        rehearse: Rehearse,
    ) -> None:
        """Overwrites the statistics that `evaluate` uses with those of some training batches.

        Args:
            modules: those that the architecture may run.
            rehearse: runs the model on a batch within a context, as a step of training would, and leaves it unchanged.
        """
        if not self._initial:
            return
        used = {id(one) for module in modules for one in module._buffers.values()}
        buffers = {name: one for name, one in self._buffers().items() if id(one) in used and name in self._initial}
        if not buffers:
            return
        moved = self._moved(buffers)
        # Statistics that have never moved may be frozen. They may also be pretrained, or used through a copy.
        if not moved and not self._live:
            if any("var" in name.rpartition(".")[2] for name in buffers.keys() - self._probed):
                self._rehearse(buffers, batches(), rehearse)
            if not self._live:
                return
        calibration = self._run(buffers, moved | self._live, batches(), evaluate)
        if calibration.others - self._probed:
            self._probed |= calibration.others
            if self._rehearse(buffers, batches(), rehearse) - moved:
                calibration = self._run(buffers, moved | self._live, batches(), evaluate)
        if not calibration.calls:
            calibration.reject_copies([buffers[name] for name in moved])
        for name in [*self._scripted, *sorted(calibration.bypassed & moved)][:1]:
            self._out_of_reach(f"in {name.removesuffix('.running_mean') or 'the model'} ")

    def _moved(self, buffers: dict[str, Any]) -> set[str]:
        """Returns the buffers that have lost their initial values. One comparison covers all of them."""
        initial = [self._initial[name] for name in buffers]
        now, before = ([one.flatten().to(initial[0].device) for one in own] for own in (buffers.values(), initial))
        differs = bytes(bytes_of(torch.cat(now) != torch.cat(before)))
        ends = [0, *itertools.accumulate(map(len, before))]
        return {name for name, start, end in zip(buffers, ends, ends[1:]) if differs.find(1, start, end) >= 0}

    def _run(
        self, buffers: dict[str, Any], live: set[str], batches: Iterable[Any], evaluate: Callable[[Any], Any]
    ) -> _Calibration:
        calibration = _Calibration(buffers, live, self._batch_size)
        for batch in batches:
            with eagerly(), calibration:
                evaluate(batch)
            if not calibration.calls:
                break
        return calibration

    def _rehearse(self, buffers: dict[str, Any], batches: Iterable[Any], rehearse: Rehearse) -> set[str]:
        """Returns the buffers that have turned out to be live."""
        rehearsal = _Rehearsal(buffers)
        with eagerly():
            for batch in itertools.islice(batches, 1):
                rehearse(batch, rehearsal)
        self._probed |= rehearsal.seen
        if None in rehearsal.trained:
            self._out_of_reach("")
        found = {name for name in rehearsal.trained if name is not None} - self._live
        self._live |= found
        return found

    def _out_of_reach(self, place: str) -> None:
        self._doubt(
            f"The statistics of batch normalization {place}are out of reach, so they do not fit each architecture. "
            "Outside TorchScript, pass buffers, slices of them or buffer[indices] to F.batch_norm"
        )


class _Tracking(torch.overrides.TorchFunctionMode):
    """Follows buffers through views and copies to F.batch_norm.

    It intercepts the function and not the modules, because supernets call it on parts with their own flags.
    """

    def __init__(self, buffers: dict[str, Any]) -> None:
        super().__init__()
        self._names = {_storage(buffer): name for name, buffer in buffers.items()}
        self._copies: dict[int, tuple[Any, Any, Any]] = {}
        self.bypassed: set[str] = set()

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        kwargs = kwargs or {}
        if function is torch.nn.functional.batch_norm:
            return function(*args, **kwargs) if args[1] is None else self._normalize(*args, **kwargs)
        result = function(*args, **kwargs)
        kind = getattr(function, "__name__", "")
        for position, source in enumerate(args):
            name = None if kind in _HARMLESS else self._name(source)
            if name is None or not torch.is_tensor(result):
                continue
            if kind not in _COPYING or position > 0:
                if name.endswith("running_mean") and kind not in _COPYING:
                    self.bypassed.add(name)
            elif _storage(result) != _storage(source):
                places = torch.arange(source.numel(), device=source.device).view(source.shape)
                if kind not in ("to", "float"):
                    places = function(places, *args[1:], **kwargs)
                self._copies[_storage(result)] = result, source, places
                self._names[_storage(result)] = name
        return result

    def _normalize(self, inputs: Any, mean: Any, variance: Any, **options: Any) -> Any:
        raise NotImplementedError

    def _name(self, value: Any) -> str | None:
        """Returns the name of the buffer that a tensor comes from."""
        try:
            return self._names.get(_storage(value)) if type(value) is torch.Tensor else None
        except RuntimeError:  # sparse tensors and those within vmap have no storage
            return None

    def _write_back(self, tensor: Any) -> None:
        while _storage(tensor) in self._copies:
            copy, tensor, places = self._copies[_storage(tensor)]
            tensor.put_(places, copy.to(tensor))


class _Rehearsal(_Tracking):
    """Notes the statistics that a step of training would update. None stands for those of unknown origin."""

    def __init__(self, buffers: dict[str, Any]) -> None:
        super().__init__(buffers)
        self.trained: set[str | None] = set()
        self.seen: set[str | None] = set()

    def _normalize(self, inputs: Any, mean: Any, variance: Any, **options: Any) -> Any:
        self.seen |= {self._name(mean), self._name(variance)}
        if options["training"] and options["momentum"]:
            self.trained.add(self._name(mean))
        return torch.nn.functional.batch_norm(inputs, mean, variance, **options)


class _Calibration(_Tracking):
    """Lets F.batch_norm average the statistics of its inputs into the live buffers.

    A channel's variance is the mean of the batches in which it varies, so a rare value gets the scale that it has in
    training. If it varies in none, the variance is at least 1, because 0 would multiply a later value by 300.
    """

    def __init__(self, buffers: dict[str, Any], live: set[str], batch_size: int) -> None:
        super().__init__(buffers)
        self._live = live
        self._batch_size = batch_size
        self._other_means: list[Any] = []
        self._in_batch: dict[str, int] = {}
        self._varied: dict[tuple[Any, int], tuple[Any, Any]] = {}
        self.calls: dict[tuple[Any, int], int] = {}
        self.others: set[str | None] = set()

    def __enter__(self) -> Any:
        self._in_batch.clear()
        return super().__enter__()  # type: ignore[no-untyped-call]

    def _normalize(self, inputs: Any, mean: Any, variance: Any, **options: Any) -> Any:
        name = self._name(mean)
        # A single row is a probe, for example to measure latency, and says nothing about the data.
        if len(inputs) == 1 < self._batch_size or not inputs.numel():
            return torch.nn.functional.batch_norm(inputs, mean, variance, **options)
        if name not in self._live:
            self.others.add(name)
            self._other_means.append(mean)
            return torch.nn.functional.batch_norm(inputs, mean, variance, **options)
        key: tuple[Any, int] = mean.data_ptr(), mean.numel()
        if _storage(mean) in self._copies:  # a copy has a new address in each call
            self._in_batch[name] = self._in_batch.get(name, 0) + 1
            key = name, self._in_batch[name]
        count = self.calls[key] = self.calls.get(key, 0) + 1
        options.update(training=True, momentum=1 / count)
        others = [0, *range(2, inputs.dim())]
        varies = inputs.amax(others) != inputs.amin(others)
        if count == 1:  # the only call of most trials, for which the formulas below need half of their operations
            varied, otherwise, of_all = varies, variance.clamp(min=1), torch.zeros_like(variance)
            result = torch.nn.functional.batch_norm(inputs, mean.zero_(), of_all, **options)
            torch.where(varies, of_all, otherwise, out=variance)
        else:
            varied, otherwise = self._varied[key]
            varied = varied.to(variance.dtype)
            of_all = variance * (varied / (count - 1))
            result = torch.nn.functional.batch_norm(inputs, mean, of_all, **options)
            varied += varies
            torch.where(varied > 0, of_all / (varied / count), otherwise, out=variance)
        self._varied[key] = varied, otherwise
        self._write_back(mean)
        self._write_back(variance)
        return result

    def reject_copies(self, moved: list[Any]) -> None:
        """Raises an error if a call used a copy of the model, whose buffers calibration cannot reach."""
        for mean in self._other_means if moved else []:
            if mean.any() and any(torch.equal(buffer[: len(mean)].to(mean), mean) for buffer in moved):
                raise RuntimeError(
                    "evaluate uses a copy of the statistics of batch normalization, so they cannot be computed again. "
                    "Call the model itself, or pass calibration_batches=0 to keep the shared statistics."
                )


def _storage(tensor: Any) -> int:
    return int(tensor.untyped_storage().data_ptr())
