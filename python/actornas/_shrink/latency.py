"""Times models as the user will run them, and estimates the time of any architecture from that of its layers."""

from __future__ import annotations

import contextlib
import functools
import io
import itertools
import logging
import statistics
import tempfile
import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from time import monotonic, perf_counter
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job.calls import Call
from .._job.timing import wait_for
from .._supernet.recipe import Choices
from . import blueprints, export
from .elastic import Shape
from .network import Network
from .original import Original
from .rebuilding import rebuild
from .request import ONNX_RUNTIME
from .setup import Setup
from .tracing import Step

_ROUNDS, _ROUNDS_OF_STEPS, _SECONDS_OF_STEPS = 30, 9, 1
_WARM_CALLS, _QUICK_SECONDS = 10, 0.02
# Measured times vary, so a design aims at this share of its bound, and is timed again while its error changes more.
_MARGIN, _TOLERANCE, _CORRECTIONS = 0.95, 0.025, 3


class Timer:
    """Measures in the user's runtime, on the user's device, with the user's batch.

    Attributes:
        export_seconds: the time that the latest export to ONNX has taken.
    """

    def __init__(self, original: Original, job: Setup, call: Call) -> None:
        self.export_seconds = 0.0
        self.is_onnx = original.request.latency_runtime == ONNX_RUNTIME
        self._original, self._job, self._call = original, job, call

    def seconds(self, models: Iterable[tuple[Any, Network]]) -> list[float]:
        """Returns the time of the original, and of some models. Each is given as a module and as a network."""
        whole = self._whole_session if self.is_onnx else self._original.module
        runnable = [self._session(network) if self.is_onnx else module for module, network in models]
        # The models take turns. A quick one first fills the caches again, as it does in the user's loop.
        calls = _WARM_CALLS if self._original.row_seconds * len(self._call.tensors()[0]) < _QUICK_SECONDS else 1
        repeated = [model for model in [whole, *runnable] for _ in range(calls)]
        return export.latencies(repeated, self._call, _ROUNDS)[calls - 1 :: calls]

    @functools.cached_property
    def _whole_session(self) -> Callable[..., Any]:
        return self._session(Network.sharing(self._job.space.elastic.program))

    def _shares(self, shapes: Iterable[Shape]) -> list[float]:
        whole, *others = self.seconds(map(self._sliced, shapes))
        return [seconds / whole for seconds in others]

    def _sliced(self, shape: Shape) -> tuple[Any, Network]:
        original, job = self._original, self._job
        elastic = job.space.elastic
        network = Network.sharing(elastic.program, original.device).extract(elastic.variant(shape))
        if self.is_onnx or not job.blueprint:
            return network, network
        tensors = Network.sharing(elastic.program).part(elastic.variant(shape)).tensors
        module = rebuild(original.pristine, tensors, blueprints.recipe(job.blueprint, shape))
        return original.as_traced(module, original.device), network

    def _session(self, network: Network) -> Callable[..., Any]:
        """Returns a function that runs the timed call in ONNX Runtime, whatever its arguments are."""
        import onnxruntime  # type: ignore[import-not-found,import-untyped,unused-ignore]

        began, job, call = monotonic(), self._job, self._call.each(torch.Tensor.cpu)
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads, options.log_severity_level = torch.get_num_threads(), 3
        # Sessions take turns, and the waiting threads of one would slow the next.
        options.add_session_config_entry("session.force_spinning_stop", "1")
        try:
            with tempfile.TemporaryDirectory() as folder, _silenced():
                graph, file = str(Path(folder, "model.pt2")), str(Path(folder, "model.onnx"))
                export.save(network.extract(network.whole), job.space.elastic.program, job.example, graph)
                torch.onnx.export(torch.export.load(graph), f=file, dynamo=True, verbose=False)
                session = onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"])
                inputs = {given.name: tensor.numpy() for given, tensor in zip(session.get_inputs(), call.tensors())}
                session.run(None, inputs)
        except Exception as error:
            raise ConfigurationError(
                f'latency_runtime is "{ONNX_RUNTIME}", but the model cannot be exported to it or run in it: '
                f"{error!r:.300}. Leave out latency_runtime to time it in PyTorch."
            ) from error
        self.export_seconds = monotonic() - began
        return lambda *args, **kwargs: session.run(None, inputs)

    # ---- estimates

    def fit_times(self) -> None:
        """Gives the space the time of each layer. The trace shows how the time divides, and the runtime how long it is."""
        space = self._job.space
        elastic = space.elastic
        shapes = [elastic.full(), space.narrowest(()), space.narrowest(space.dispensable)]
        wide, narrow, shallow = (elastic.costs("flops", shape) for shape in shapes)
        slow, fast = (self._seconds_of_steps(shape, wide) for shape in shapes[:2])
        slopes = {step: max(0, slow[step] - fast[step]) / (wide[step] - narrow[step] or 1) for step in wide}
        # A step that cannot shrink has no slope. The tiny one keeps the order of sizes if noise hides all differences.
        least = 0.01 * sum(slow.values()) / sum(wide.values())
        slopes = {step: max(least, slope) if wide[step] > narrow[step] else 0 for step, slope in slopes.items()}

        def growth(flops: Mapping[str, float]) -> float:
            return sum(slopes[step] * (flops[step] - narrow[step]) for step in flops)

        of_narrow, *of_shallow = self._shares(shapes[1 : 3 if space.dispensable else 2])
        of_narrow = min(of_narrow, 0.99)
        per_growth = (1 - of_narrow) / (growth(wide) or 1)
        in_blocks = sum(fast[step] for step in wide if step not in shallow)
        per_block = max(0, of_narrow - of_shallow[0]) / in_blocks if in_blocks else 0
        times = {
            step: [
                per_block * fast[step] * (step not in shallow) - per_growth * slopes[step] * narrow[step],
                per_growth * slopes[step],
            ]
            for step in wide
        }
        space.note(times=times | {"": [of_narrow - per_block * in_blocks, 0]})

    @torch.no_grad()
    def _seconds_of_steps(self, shape: Shape, costly: Mapping[str, float]) -> dict[str, float]:
        """Returns the time of each step that has FLOPs, with that of the cheap steps after it."""
        elastic, device = self._job.space.elastic, self._original.device
        network = Network.sharing(elastic.program, device).extract(elastic.variant(shape))
        ends: list[tuple[str, float]] = []

        def watch(step: Step, _: Any) -> None:
            wait_for(device)
            ends.append((step.name if step.name in costly or not ends else ends[-1][0], perf_counter()))

        rounds, began = list[dict[str, float]](), monotonic()
        while len(rounds) < 2 or (len(rounds) < _ROUNDS_OF_STEPS and monotonic() - began < _SECONDS_OF_STEPS):
            ends[:] = [("", perf_counter())]
            self._call.repeat(lambda *args, **kwargs: network.run(network.whole, Call(args, kwargs), watch=watch))
            rounds.append(seconds := dict.fromkeys(["", *costly], 0.0))
            for (_, start), (name, end) in itertools.pairwise(ends):
                seconds[name] += end - start
        return {step: statistics.median(seconds[step] for seconds in rounds[1:]) for step in costly}

    def correct(self, bound: float, designs: Callable[[float], Sequence[Choices]]) -> None:
        """Changes what a bound may fill until its designs meet it when they are timed. The first one matters most."""
        space = self._job.space
        least = space.share(space.narrowest(space.dispensable))

        def aim(error: float) -> None:
            space.note(limits={**space.measured.limits, repr(bound): max(least, _MARGIN * bound - error)})

        aim(error := 0.0)
        for _ in range(_CORRECTIONS - self.is_onnx):  # an export takes seconds
            shapes = [space.shape(choices) for choices in designs(bound)[: 1 if self.is_onnx else None]]
            found = max(share - space.share(shape) for shape, share in zip(shapes, self._shares(shapes)))
            aim(found)
            if abs(found - error) <= _TOLERANCE * bound:
                return
            error = found


@contextlib.contextmanager
def _silenced() -> Iterator[None]:
    """The exporter reports each of its steps."""
    before = logging.root.manager.disable
    logging.disable(logging.WARNING)
    try:
        with warnings.catch_warnings(), contextlib.redirect_stdout(io.StringIO()):
            warnings.simplefilter("ignore")
            yield
    finally:
        logging.disable(before)
