"""Does all that precedes a search for smaller models, and finds each reason against it at once."""

from __future__ import annotations

import copy
import functools
import math
import os
import tempfile
from collections.abc import Iterable
from time import monotonic
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .._client.launcher import ConfigurationError
from .._supernet.recipe import Choices
from .._supernet.torch_tensors import to_device
from . import channel_sorting, distillation, export
from .distillation import Part, Task, Teacher
from .elastic import Elastic, Shape
from .job import Data, Job, latency_share
from .network import Network
from .search_space import Space
from .tracing import Call, call_of, trace, working_copy

UNIFORM, SHALLOW = "uniform pruning", "fewer blocks"
# The sizes among which a bound on latency is sought, as shares of the FLOPs.
SIZES = [float(f"{0.88**power:.2g}") for power in range(40, 0, -1)]
_IMPORTANCE_BATCHES = 12
_PROBE_STEPS = 25
_RATES = [1e-5, 3e-5, 1e-4, 3e-4, 1e-3, 3e-3, 1e-2, 3e-2]
# Measured times vary, so a yardstick aims below its bound.
_LATENCY_MARGIN = 0.93


class Preparation:
    """Traces and sorts a model.

    Attributes:
        original: a copy of the model in evaluation mode.
        timed: the call with which latency is measured.
    """

    def __init__(self, model: Any, task: Task, data: Data, measure: str, latency_rows: int | None, seed: int) -> None:
        self.device = _device_of(model)
        self.original = working_copy(model)
        self.splits = data.splits()
        self._task, self._data, self._seed = task, data, seed
        batches = [*self._batches("train", range(2)), *self._batches("valid", [0])]
        calls = [call_of(self.original, task.loss, batch) for batch in [*batches, self._rows(2), self._rows(3)]]
        if len({call.form() for call in calls}) > 1:
            raise ConfigurationError(f"loss calls the model in several ways: {sorted({one.form() for one in calls})}.")
        self.timed = call_of(self.original, task.loss, self._rows(latency_rows)) if latency_rows else calls[0]
        self.timed_rows = latency_rows or len(self.splits["train"].rows_of(seed, 0, data.batch_size))
        on_cpu = self.original if self.device.type == "cpu" else copy.deepcopy(self.original).cpu()
        began = monotonic()
        # torch.export fixes each size that is 1.
        example = calls[0] if len(self.splits["train"].rows_of(seed, 0, data.batch_size)) > 1 else calls[4]
        elastic = Elastic(trace(on_cpu, [example, *calls]), example)
        self.tracing_seconds = monotonic() - began
        examples = [(call, self._output(call)) for call in (calls[2], calls[4])]
        channel_sorting.require_same(elastic, examples)
        self._require_usable(elastic, batches[2])
        channel_sorting.sort(elastic, task.loss, self._batches("train", range(_IMPORTANCE_BATCHES)), examples[0])
        self._network = Network(elastic.program).to(self.device)
        counted = "flops" if measure == "latency" else measure
        parameters = sum(one.numel() for one in self.original.parameters())
        total = parameters if counted == "parameters" else elastic.cost(counted, elastic.full())
        if not total:
            raise ConfigurationError("The model has no matrix products or convolutions. Bound its parameters instead.")
        self._space = Space(elastic, counted, total, [])
        self._space.dispensable = sorted(elastic.blocks, key=self._harm)
        on_host = functools.partial(Call.each, change=torch.Tensor.cpu)
        self.job = Job(
            self._space, task, data, on_host(example), on_host(self.timed) if measure == "latency" else None, None
        )
        if self.job.timed:
            self.job.latency_offset = self._latency_offset()

    def _batches(self, name: str, steps: Iterable[int]) -> Iterable[Any]:
        batches = self.splits[name].minibatches(self._seed, steps, self._data.batch_size)
        return (to_device(batch, self.device) for batch in batches)

    def _rows(self, count: int) -> Any:
        numbers = self.splits["train"].numbers()
        return to_device(self.splits["train"].take([numbers[row % len(numbers)] for row in range(count)]), self.device)

    @torch.no_grad()
    def _output(self, call: Call) -> list[Any]:
        leaves = pytree.tree_leaves(self.original(*call.args, **call.kwargs))
        return [leaf for leaf in leaves if torch.is_tensor(leaf)]

    def _require_usable(self, elastic: Elastic, batch: Any) -> None:
        network = Network(elastic.program).eval().to(self.device)
        with torch.no_grad():
            self._task.numbers(self.original, batch)  # the user's own mistakes keep their tracebacks
            try:
                self._task.numbers(Part(network, elastic.variant(elastic.full())), batch)
            except Exception as error:
                raise ConfigurationError(
                    f"loss or evaluate fails on the traced model with {error!r:.300}. "
                    "Both must call model(...) in the same way, and use none of its layers or other methods."
                ) from error

    @torch.no_grad()
    def _loss(self, network: Network, shape: Shape, batches: int) -> float:
        """Measures on validation batches, each with its own statistics."""
        part = functools.partial(Part, network.train(), self._space.elastic.variant(shape))
        total = sum(float(self._task.loss(part(), batch)) for batch in self._batches("valid", range(batches)))
        return total if math.isfinite(total) else math.inf

    def _harm(self, block: str) -> float:
        return self._loss(self._network, Shape(self._space.elastic.groups, frozenset([block])), 1)

    def yardsticks(self, bound: float) -> dict[str, Choices]:
        """Returns the simple ways to meet a bound, by name."""
        blocks = self._space.dispensable
        found = {}
        if uniform := self._fitted(bound, []):
            found[UNIFORM] = uniform
        counts = sorted({math.ceil(len(blocks) * quarters / 4) for quarters in range(1, 5)} - {0})
        if shallow := [choices for count in counts if (choices := self._fitted(bound, blocks[:count]))]:
            found[SHALLOW] = min(shallow, key=lambda one: self._loss(self._network, self._space.shape(one), 2))
        if not found:
            least = self._share(self._space.narrowest(blocks))
            raise ConfigurationError(
                f"The bound {bound} cannot be met. The smallest model has a share of {least:.3g} "
                f"of the {self.job.share_name.removesuffix('_share')}. {self.whole() or 'Choose a larger bound.'}"
            )
        return found

    def _fitted(self, bound: float, skipped: list[str]) -> Choices | None:
        space = self._space
        least = space.share(space.narrowest(skipped))
        if self.job.timed is None:
            return space.uniform(bound, skipped) if least <= bound else None
        options = [space.uniform(size, skipped) for size in SIZES if size >= least]
        low, high = 0, len(options)
        while low < high:
            middle = (low + high) // 2
            fits = self._share(space.shape(options[middle])) <= _LATENCY_MARGIN * bound
            low, high = (middle + 1, high) if fits else (low, middle)
        return options[low - 1] if low else None

    def _share(self, shape: Shape) -> float:
        if self.job.timed is None:
            return self._space.share(shape)
        variant = self._space.elastic.variant(shape)
        return latency_share(self._network.eval(), variant, self.timed) + self.job.latency_offset

    def _latency_offset(self) -> float:
        """Returns by how much the share of a saved model, beside the user's own, exceeds the one that trials measure."""
        program, shape = self._space.elastic.program, self._space.shape(self._space.uniform(0.25))
        small = self._network.extract(self._space.elastic.variant(shape))
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, export.FILE)
            export.save(small, program, self.job.example, path)
            saved = export.load(path, program.output_form, program.attributes, self.device)
        part, original = export.latencies([saved, self.original], self.timed, 15)
        return part / original - self._share(shape)

    def whole(self) -> str:
        """Lists the layers that have channels which cannot shrink."""
        return " ".join(
            f"Because of {reason}, channels stay whole in {', '.join(layers[:4])}"
            + (f" and {len(layers) - 4} more layers." if len(layers) > 4 else ".")
            for reason, layers in self._space.elastic.whole.items()
        )

    def learning_rate(self, choices: Choices) -> float:
        """Returns the rate that suits a short training. It climbs from a usual one."""
        program, shape = self._space.elastic.program, self._space.shape(choices)
        teacher = Teacher(program, self._task, self.device)

        @functools.cache
        def result(place: int) -> float:
            if not 0 <= place < len(_RATES):
                return math.inf
            network = Network(program).to(self.device)
            optimizer = distillation.optimizer(network.parameters(), _RATES[place])
            variant = self._space.elastic.variant(shape)
            for step, batch in enumerate(self._batches("train", range(_PROBE_STEPS))):
                optimizer.param_groups[0]["lr"] = _RATES[place] * (1 - step / _PROBE_STEPS)
                optimizer.zero_grad()
                teacher.step(Part(network, variant), batch, optimizer)
            return self._loss(network, shape, 4)

        place = _RATES.index(1e-3)
        direction = 1 if result(place + 1) < result(place) else -1
        while result(place + direction) < result(place):
            place += direction
        below, best, above = (result(place + offset) for offset in (-1, 0, 1))
        curvature = below - 2 * best + above
        # The lowest point of a parabola through the three results lies between two of the rates.
        offset = (below - above) / curvature / 2 if 0 < curvature < math.inf else 0
        return float(f"{_RATES[place] * 10 ** (offset / 2):.2g}")


def _device_of(model: Any) -> Any:
    if not isinstance(model, torch.nn.Module):
        raise ConfigurationError(f"model is {model!r:.80}. It must be a trained torch.nn.Module.")
    devices = {one.device for one in model.parameters()}
    if len(devices) != 1:
        raise ConfigurationError(f"The model has parameters on {len(devices)} devices. They must be on one.")
    if types := {str(one.dtype) for one in model.parameters()} & {"torch.float16", "torch.bfloat16"}:
        raise ConfigurationError(f"The model has {min(types)}, which is too coarse for training. Pass model.float().")
    return devices.pop()
