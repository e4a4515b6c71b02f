"""Times models as the user will run them, and estimates the time of any architecture from that of its layers."""

from __future__ import annotations

import functools
import itertools
import statistics
import tempfile
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from time import monotonic, perf_counter

import torch

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._job.timing import wait_for
from ..._supernet.recipe import Choices
from ..deliver import export
from ..deliver.onnx_files import Format, Session
from ..modules import blueprints
from ..modules.rebuilding import rebuild
from ..request import ONNX_RUNTIME
from ..trace.elastic import Shape
from ..trace.network import Network
from ..trace.preparation import Prepared
from ..trace.tracing import Step
from .space import Space

_ROUNDS, _ROUNDS_OF_STEPS, _SECONDS_OF_STEPS = 30, 9, 1
# After more calls, a model that just fits into the caches would be faster than it is on other rows.
_WARM_CALLS, _QUICK_SECONDS = 5, 0.02
# Measured times vary, so a design aims at this share of its bound, and may be off by the tolerance.
_MARGIN, _TOLERANCE = 0.95, 0.025
# If an export takes longer, only the best design is timed, and less often.
_QUICK_EXPORT_SECONDS, _CORRECTIONS, _CORRECTIONS_OF_SLOW_EXPORTS = 2, 6, 2


class Timer:
    """Measures in the user's runtime, on the user's device, with the user's batch.

    Attributes:
        export_seconds: the time that the latest export to ONNX has taken.
    """

    def __init__(self, prepared: Prepared) -> None:
        self.export_seconds = 0.0
        self.is_onnx = prepared.original.request.latency_runtime == ONNX_RUNTIME
        self._prepared, self._original, self._call = prepared, prepared.original, prepared.timed
        self._elastic = prepared.space.elastic

    def seconds(self, models: Iterable[tuple[torch.nn.Module, Network]]) -> list[float]:
        """Returns the time of the original, and of some models. Each is given as a module and as a network."""
        whole = self._whole_session if self.is_onnx else self._original.usual()
        runnable = [self._session(network) if self.is_onnx else module for module, network in models]
        return self.in_turns([whole, *runnable], self._call)

    def in_turns(self, models: list[Callable[..., object]], call: Call) -> list[float]:
        """Returns the time of each model. A quick one first fills the caches again, as it does in the user's loop."""
        calls = _WARM_CALLS if self._original.row_seconds * len(call.tensors()[0]) < _QUICK_SECONDS else 1
        return export.latencies([model for model in models for _ in range(calls)], call, _ROUNDS)[calls - 1 :: calls]

    @functools.cached_property
    def format(self) -> Format:
        network = Network.sharing(self._elastic.program, self._original.device)
        return Format(self._prepared, network.run(network.whole, self._original.call(self._original.rows(2))))

    def unchanged(self) -> Network:
        """Returns the trace of the original, with its tables as the user has them."""
        return Network.sharing(self._prepared.unchanged)

    @functools.cached_property
    def _whole_session(self) -> Callable[..., object]:
        return self._session(self.unchanged())

    def _shares(self, shapes: Iterable[Shape]) -> list[float]:
        whole, *others = self.seconds(map(self._sliced, shapes))
        return [seconds / whole for seconds in others]

    def _sliced(self, shape: Shape) -> tuple[torch.nn.Module, Network]:
        original, elastic, blueprint = self._original, self._elastic, self._prepared.blueprint
        network = Network.sharing(elastic.program, original.device).extract(elastic.variant(shape))
        if self.is_onnx or not blueprint:
            return network, network
        tensors = Network.sharing(elastic.program).part(elastic.variant(shape)).tensors
        module = rebuild(original.pristine, tensors, blueprints.recipe(blueprint, shape))
        return original.as_traced(module, original.device), network

    def _session(self, network: Network) -> Callable[..., object]:
        began = monotonic()
        try:
            with tempfile.TemporaryDirectory() as folder:
                self.format.write(network, file := Path(folder, "model.onnx"))
                self._call.repeat(session := Session(self.format, file))
        except Exception as error:
            raise ConfigurationError(
                f'latency_runtime is "{ONNX_RUNTIME}", but the model cannot be exported to it or run in it: '
                f"{error!r:.300}. Leave out latency_runtime to time it in PyTorch."
            ) from error
        self.export_seconds = monotonic() - began
        return session

    # ---- estimates

    def with_times(self, space: Space) -> Space:
        """Returns a space that has the time of each layer.

        The trace shows how the time divides, and the runtime how long it is.
        """
        flops = functools.partial(space.elastic.costs, "flops")
        ends = space.elastic.full(), space.narrowest(())
        wide, narrow = map(flops, ends)
        slow, fast = (self._seconds_of_steps(shape, wide) for shape in ends)
        # A step that cannot shrink has no slope. The tiny one keeps the order of sizes if noise hides all differences.
        least = 0.01 * sum(slow.values()) / sum(wide.values())
        slopes = {
            step: max(least, (slow[step] - fast[step]) / saved) if (saved := wide[step] - narrow[step]) > 0 else 0
            for step in wide
        }

        def growth(shape: Shape) -> float:
            return sum(slopes[step] * (own - narrow[step]) for step, own in flops(shape).items())

        # A stream of a few channels runs other kernels, and says little about the time of a block.
        whole = growth(space.narrowest((), whole_streams=True)) < growth(ends[0]) / 2
        deep, shallow = (space.narrowest(skipped, whole) for skipped in ((), space.dispensable))
        shares = self._shares([deep, shallow] if space.dispensable else [deep])
        of_deep, remaining = min(shares[0], 0.99), flops(shallow)
        per_growth = (1 - of_deep) / (growth(ends[0]) - growth(deep) or 1)
        in_blocks = sum(fast[step] for step in wide if step not in remaining)
        of_blocks = max(0, of_deep - shares[-1] - per_growth * (growth(deep) - growth(shallow)))
        fixed = {step: of_blocks * fast[step] / in_blocks if step not in remaining else 0 for step in wide}
        times = {
            step: [fixed[step] - per_growth * slopes[step] * narrow[step], per_growth * slopes[step]] for step in wide
        }
        return space.noting(times=times | {"": [of_deep - of_blocks - per_growth * growth(deep), 0]})

    @torch.no_grad()
    def _seconds_of_steps(self, shape: Shape, costly: Mapping[str, float]) -> dict[str, float]:
        """Returns the time of each step that has FLOPs, with that of the cheap steps after it."""
        elastic, device = self._elastic, self._original.device
        network = Network.sharing(elastic.program, device).extract(elastic.variant(shape))
        ends: list[tuple[str, float]] = []

        def watch(step: Step, _: object) -> None:
            wait_for(device)
            ends.append((step.name if step.name in costly else ends[-1][0], perf_counter()))

        rounds, began = list[dict[str, float]](), monotonic()
        while len(rounds) < 2 or (len(rounds) < _ROUNDS_OF_STEPS and monotonic() - began < _SECONDS_OF_STEPS):
            ends[:] = [("", perf_counter())]
            self._call.repeat(lambda *args, **kwargs: network.run(network.whole, Call(args, kwargs), watch=watch))
            rounds.append(seconds := dict.fromkeys(["", *costly], 0.0))
            for (_, start), (name, end) in itertools.pairwise(ends):
                seconds[name] += end - start
        return {step: statistics.median(seconds[step] for seconds in rounds[1:]) for step in costly}

    def corrected(
        self, space: Space, bound: float, designs: Callable[[Space], dict[str, Choices]]
    ) -> tuple[Space, dict[str, Choices]]:
        """Changes what a bound may fill until its best design meets it.

        Returns that space, and the designs that are not too slow.

        Args:
            designs: returns those of the bound, beginning with the best.
        """
        least, is_slow = space.share(space.narrowest(space.dispensable)), self.export_seconds > _QUICK_EXPORT_SECONDS
        target, tolerance = _MARGIN * bound, _TOLERANCE * bound

        def filled(limit: float) -> Space:
            return space.noting(limits={**space.measured.limits, repr(bound): max(least, limit)})

        found = designs(space := filled(target))
        for done in range(_CORRECTIONS_OF_SLOW_EXPORTS if is_slow else _CORRECTIONS):
            best = space.shape(next(iter(found.values())))
            [share] = self._shares([best])
            # A lower limit may have ruled out a slow design, so only the first correction may raise it.
            if share <= target + tolerance and (done or share >= target - tolerance):
                break
            found = designs(space := filled(target - share + space.share(best)))
        _, *others = found
        if is_slow or not others:
            return space, found
        shares = dict(zip(others, self._shares(space.shape(found[name]) for name in others)))
        return space, {name: choices for name, choices in found.items() if shares.get(name, 0) <= bound}
