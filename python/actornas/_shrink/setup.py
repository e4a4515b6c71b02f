"""The supernet of shrink(). A cluster's worker runs it with `python -m actornas.shrink_job FILE`."""

from __future__ import annotations

import dataclasses
import functools
import json
import os
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._job.calls import Call
from .._job.folder import CONSTANTS, GRAPH, LAYERS
from .._job.scoring import Scorer
from .._job.server import JobServer
from .._job.task import Data, Task
from .._job.worker import serve_file
from .._runtime.channel import Channel
from .._supernet.recipe import Choices, Recipe
from .._supernet.server import Server
from .._supernet.torch_tensors import bytes_of, to_device, worker_device
from .._supernet.weights_file import FILE, write_weights
from . import blueprints, distillation, export
from .distillation import Part, Teacher
from .elastic import Shape
from .network import Network, Variant
from .search_space import SIZE, Space
from .tracing import call_of

BOUND = "bound"
"""The second objective: the tightest bound that an architecture meets."""
# Batches for the statistics of batch normalization: few in a trial, and more where the numbers are reported.
_IN_TRIALS, _IN_RESULTS = 1, 16
_LATENCY_ROUNDS = 7
# The correction is measured too. On a busy machine, it could make a model seem to take no time.
_LEAST_CORRECTED = 0.25


@dataclasses.dataclass
class Job:
    """All that a worker needs. It has none of the model's code.

    Attributes:
        example: a call of the model, on the CPU.
        timed: the call whose latency is bounded, if it is.
        device: replaces the worker's device.
        rate_size: the size that the learning rate suits. None if it is the user's, and so the same for all.
        blueprint: how the user's module changes. None if the results are only graphs.
        original: the original's numbers and the shapes of its tensors, for layers.json.
        layers: the tensor and the dimension that have the width of each layer.
        rows: the rows of `example`.
    """

    space: Space
    task: Task
    data: Data
    example: Call
    timed: Call | None
    device: Any
    bounds: Sequence[float] = ()
    learning_rate: float = 0.0
    rate_size: float | None = None
    latency_offset: float = 0.0
    blueprint: blueprints.Blueprint | None = None
    original: Mapping[str, Any] | None = None
    layers: Mapping[str, tuple[str, int]] | None = None
    rows: int = 1

    @property
    def share_name(self) -> str:
        return f"{'latency' if self.timed else self.space.measure}_share"

    def write(self, network: Network, choices: Choices, folder: str) -> Network:
        """Writes the files from which an architecture's module is built. Returns its own network."""
        shape = self.space.shape(choices)
        variant = self.space.elastic.variant(shape)
        small = network.extract(variant)
        tensors, state = {name: small.tensor(name) for name in variant.cuts}, small.state_dict()
        write_weights(os.path.join(folder, FILE), state, bytes_of)
        if constants := {name: tensor for name, tensor in tensors.items() if name not in state}:
            write_weights(os.path.join(folder, CONSTANTS), constants, bytes_of)
        layers = {SIZE: choices[SIZE], **self._description(shape, tensors)}
        Path(folder, LAYERS).write_text(json.dumps(layers, indent=2) + "\n", encoding="utf-8")
        return small

    def _description(self, shape: Shape, tensors: Mapping[str, Any]) -> dict[str, Any]:
        elastic = self.space.elastic
        widths = {group: shape.widths[group] for group in elastic.groups_in(shape.skipped)}
        described: dict[str, Any] = {"widths": widths, "skipped": sorted(shape.skipped)}
        described["channels"] = {group: elastic.channels(group, width) for group, width in widths.items()}
        if self.original:
            untraced = self.original["numbers"]["parameters"] - elastic.cost("parameters", elastic.full())
            described |= {
                "bounds": list(self.bounds),
                "flops": elastic.cost("flops", shape) / self.rows,
                "parameters": round(elastic.cost("parameters", shape) + untraced),
                "layers": {
                    layer: [own[name].shape[dim] if name in own else 0 for own in (elastic.program.tensors, tensors)]
                    for layer, (name, dim) in (self.layers or {}).items()
                },
                "original": self.original,
            }
        return described | ({"module": blueprints.recipe(self.blueprint, shape)} if self.blueprint else {})

    def server(self, channel: Channel) -> Server:
        return _Server(channel, self)


class _Server(JobServer):
    """Adds the cost to each result. The weights are fixed, so all trials read the same batch and compare better."""

    def __init__(self, channel: Channel, job: Job) -> None:
        self._job = job
        self._elastic = job.space.elastic
        self._device = job.device or worker_device()
        self._teacher = Teacher(self._elastic.program, job.task, self._device)
        self._latest: tuple[Choices, Shape, Variant] | None = None
        self._shares: dict[str, float] = {}
        self._scorer, self._fingerprints = Scorer(job.task, self._progress), job.data.fingerprints
        recipe = Recipe(
            model=lambda: Network(self._elastic.program),
            optimizer=lambda parameters: distillation.optimizer(parameters, job.learning_rate),
            loss=None,
            step=self._step,
            evaluate=lambda model, choices, batch: self._scorer.of_batch(self._part(model, choices), batch),
            extract=None,
            batch_size=job.data.batch_size,
            eval_batch_size=2 * job.data.batch_size,
            calibration_batches=_IN_RESULTS,
            max_gradient_norm=None,
            evaluate_saved=self._scorer.of_batch,
            save=self._save,
            save_weights=job.write,
            device=self._device,
        )
        super().__init__(channel, recipe, job.data.splits())

    def _meaning(self, choices: Choices) -> tuple[Shape, Variant]:
        if self._latest is None or self._latest[0] != choices:
            shape = self._job.space.shape(choices)
            self._latest = choices, shape, self._elastic.variant(shape)
        return self._latest[1:]

    def _part(self, network: Network, choices: Choices) -> Part:
        return Part(network, self._meaning(choices)[1])

    def _step(self, network: Network, choices: Choices, batch: Any, optimizer: Any) -> Any:
        if self._job.rate_size:  # a smaller model has more to learn again
            optimizer.param_groups[0]["lr"] *= (self._job.rate_size / choices[SIZE]) ** 0.5
        return self._teacher.step(self._part(network, choices), batch, optimizer)

    def _is_original(self, choices: Choices) -> bool:
        return choices == self._job.space.uniform(1.0)

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return 0 if self._is_original(choices) else _IN_TRIALS if is_trial else _IN_RESULTS

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        answer = super()._evaluate(choices, None if batch is None else 0)
        share = 1.0 if self._is_original(choices) else self._share(choices)
        # Models within one bound count as equally large, so that only their loss ranks them.
        bound = min((one for one in self._job.bounds if share <= one), default=1.0)
        answer["numbers"].update({BOUND: bound, self._job.share_name: share})
        return answer

    def _share(self, choices: Choices) -> float:
        job = self._job
        shape, variant = self._meaning(choices)
        if job.timed is None:
            return job.space.share(shape)
        key = repr((shape.widths, sorted(shape.skipped)))
        if key not in self._shares:
            call = dataclasses.replace(job.timed.each(lambda one: one.to(self._device)), autocast=self._autocast)
            self._shares[key] = latency_share(self._teacher.network, variant, call, job.latency_offset)
        return self._shares[key]

    @functools.cached_property
    def _autocast(self) -> tuple[tuple[str, Any], ...]:
        """The loss may choose its precision by the device, and the caller's may be of another kind."""
        [batch] = self._splits["train"].minibatches(0, [0], self._job.data.batch_size)
        return call_of(self._teacher.network, self._job.task.loss, to_device(batch, self._device)).autocast

    def _save(self, network: Network, choices: Choices, folder: str) -> Any:
        program, small = self._elastic.program, self._job.write(network, choices, folder)
        path = os.path.join(folder, GRAPH)
        export.save(small, program, self._job.example, path)
        return export.load(path, program.output_form, program.attributes, self._device)


def latency_share(whole: Network, variant: Variant, call: Call, offset: float) -> float:
    """Returns the measured time of a variant, as a share of the whole network's, with the job's correction."""
    part, original = export.latencies([whole.extract(variant), whole], call, _LATENCY_ROUNDS)
    return max(part / original + offset, _LEAST_CORRECTED * part / original)


def main(file: str) -> None:
    serve_file(file, "shrink")


if __name__ == "__main__":
    main(sys.argv[1])
