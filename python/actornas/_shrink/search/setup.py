"""All that a worker needs to build, train and write the models of shrink()."""

from __future__ import annotations

import copy
import dataclasses
import hashlib
import json
import os
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from .._job.calls import Call
from .._job.folder import CONSTANTS, LAYERS
from .._job.task import Data, Task, optimizer
from .._runtime.tensor_bytes import bytes_of
from .._supernet.recipe import Choices
from .._supernet.weights_file import FILE, write_weights
from .distil.distance import Comparison
from .distil.distillation import Goal
from .modules import blueprints
from .repair.least_squares import Known, Repair
from .search.space import SIZE, Space
from .trace.elastic import Shape
from .trace.network import Network
from .trace.padding import Padding
from .trace.tracing import Program

BOUND = "bound"
"""The second objective: the tightest bound that an architecture meets."""
# A step changes few rows of a larger table of embeddings, but its optimizer would take the time for all.
_MOST_TRAINED_TABLE = 1_000_000


@dataclasses.dataclass
class Setup:
    """It has none of the model's code.

    Attributes:
        example: a call of the model, on the CPU.
        is_timed: whether the bounds are on latency.
        device: replaces the worker's device.
        rate_size: the size that the learning rate suits. None if it is the user's, and so the same for all.
        blueprint: how the user's module changes. None if the results are only graphs.
        original: the original's numbers and the shapes of its tensors, for layers.json.
        layers: the tensor and the dimension that have the width of each layer.
        rows: the rows of `example`.
        is_brief: whether the training has few steps.
        is_rate_relative: whether Adafactor trains, whose rate is a share of each tensor's size. Otherwise AdamW does.
        trial_batches: the batches of valid that a trial reads.
        has_search: whether the strategy proposes architectures.
        at_least: the numbers that the user wants, if there is no bound.
        added: the parameters that the factors of tables have beyond the tables themselves.
        amounts: the bounds as the user has given them, if they were no shares.
    """

    space: Space
    task: Task
    data: Data
    example: Call
    comparison: Comparison
    padding: Padding
    has_loss: bool
    is_timed: bool
    device: torch.device | None = None
    bounds: Sequence[float] = ()
    learning_rate: float = 0.0
    rate_size: float | None = None
    blueprint: blueprints.Blueprint | None = None
    original: Mapping[str, Any] | None = None
    layers: Mapping[str, tuple[str, int]] | None = None
    rows: int = 1
    repair: Repair = dataclasses.field(default_factory=Repair)
    is_brief: bool = False
    is_rate_relative: bool = False
    trial_batches: int = 1
    has_search: bool = False
    at_least: Mapping[str, float] | None = None
    added: int = 0
    amounts: Sequence[float] = ()

    def stored(self) -> str:
        """Returns what a run must remember of this call."""
        return json.dumps({"bounds": list(self.bounds), **self.space.stored()})

    def restored(self, text: str | None) -> Setup:
        """Returns the job of a run, which an earlier call may have begun."""
        stored, job = json.loads(text or "{}"), copy.copy(self)
        job.space, job.bounds = self.space.restored(stored), stored.get("bounds", self.bounds)
        return job

    @property
    def goal(self) -> Goal:
        return Goal(self.task, self.comparison, self.padding, self.has_loss)

    @property
    def layout(self) -> str:
        """Describes the original, so that a run does not continue with another one."""
        shapes = sorted((name, list(tensor.shape)) for name, tensor in self.space.elastic.program.tensors.items())
        return f"{len(shapes)} tensors, shapes {hashlib.sha256(repr(shapes).encode()).hexdigest()[:12]}"

    @property
    def share_name(self) -> str:
        return f"{'latency' if self.is_timed else self.space.measure}_share"

    def student(self, whole: Network, shape: Shape, space: Space | None = None, known: Known | None = None) -> Network:
        """Returns the repaired model of an architecture, ready to train."""
        # A long training makes up for a cut stream too. Trials would not know that if they repaired only the rest.
        space = space or self.space
        repair = Repair(self.repair.orders) if space.cuts_stream(shape) and not self.is_brief else self.repair
        program = repair.program(space.elastic, whole, shape, known)
        tables = {
            name
            for step in program.steps
            if step.kind.startswith("embedding") and (name := step.reads()[0]) in program.tensors
            if program.tensors[name].shape == whole.tensor(name).shape
            and whole.tensor(name).numel() > _MOST_TRAINED_TABLE
        }
        # A continued run may order the channels differently, so a saved state needs all tensors that are cut.
        own = {
            name
            for name, tensor in program.tensors.items()
            if tensor.untyped_storage().data_ptr() != whole.tensor(name).untyped_storage().data_ptr()
        }
        student = Network(
            dataclasses.replace(program, parameters=program.parameters - tables), tables | own, own
        ).eval()
        student.has_fixed_statistics = self.fixes_statistics(shape)
        return student

    def optimizer(self, parameters: Iterable[torch.nn.Parameter], rate: float) -> torch.optim.Optimizer:
        return torch.optim.Adafactor(parameters, rate) if self.is_rate_relative else optimizer(parameters, rate)

    def rate_factor(self, size: float) -> float:
        """A smaller model has more to learn again."""
        return (self.rate_size / size) ** 0.5 if self.rate_size else 1

    def sums(self, shape: Shape, done: int) -> frozenset[str]:
        """Returns the residual sums on which an architecture trains, after some steps."""
        is_due = self.task.distill and self.goal.weight_of_streams(done) > 0 and not self.space.cuts_stream(shape)
        return frozenset(self.space.elastic.sums if is_due else ())

    def fixes_statistics(self, shape: Shape) -> bool:
        """Whether batch normalization keeps its repaired statistics. Those of a few small batches would be worse."""
        return self.is_brief and not shape.skipped and not self.space.cuts_stream(shape)

    def write(self, part: Program, choices: Choices, folder: str) -> Network:
        """Writes the files from which an architecture's module is built. Returns a network with their values."""
        whole, shape = self.space.elastic.program, self.space.shape(choices)
        types = whole.types or {}
        tensors = {
            name: tensor.to(getattr(torch, types[name])) if name in types else tensor
            for name, tensor in part.tensors.items()
        }
        stored = Network(dataclasses.replace(part, tensors=tensors, parameters=whole.parameters), tensors).state_dict()
        write_weights(os.path.join(folder, FILE), stored, bytes_of)
        if constants := {name: tensor for name, tensor in tensors.items() if name not in stored}:
            write_weights(os.path.join(folder, CONSTANTS), constants, bytes_of)
        layers = {SIZE: choices[SIZE], **self._description(shape, tensors)} | ({"types": types} if types else {})
        Path(folder, LAYERS).write_text(json.dumps(layers, indent=2) + "\n", encoding="utf-8")
        rounded = {name: tensor.to(part.tensors[name].dtype) for name, tensor in tensors.items()}
        return Network(dataclasses.replace(part, tensors=rounded, parameters=whole.parameters), rounded).eval()

    def _description(self, shape: Shape, tensors: Mapping[str, torch.Tensor]) -> dict[str, Any]:
        elastic = self.space.elastic
        widths = {group: shape.widths[group] for group in elastic.groups_in(shape.skipped)}
        described: dict[str, Any] = {"widths": widths, "skipped": sorted(shape.skipped)}
        described["channels"] = {group: elastic.channels(group, width) for group, width in widths.items()}
        if self.original:
            untraced = self.original["numbers"]["parameters"] + self.added - elastic.cost("parameters", elastic.full())
            described |= {
                "bounds": list(self.bounds),
                **({"amounts": list(self.amounts)} if self.amounts else {}),
                **({"at_least": self.at_least} if self.at_least else {}),
                "flops": elastic.cost("flops", shape) / self.rows,
                "parameters": round(elastic.cost("parameters", shape) + untraced),
                "layers": {
                    layer: [own[name].shape[dim] if name in own else 0 for own in (elastic.program.tensors, tensors)]
                    for layer, (name, dim) in (self.layers or {}).items()
                },
                "original": self.original,
            }
        return described | ({"module": blueprints.recipe(self.blueprint, shape)} if self.blueprint else {})
