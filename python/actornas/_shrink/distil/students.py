"""Builds the model with which the distillation of an architecture begins."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping

import torch

from ..repair.least_squares import Known, Repair
from ..trace.elastic import Elastic, Shape
from ..trace.network import Network
from ..trace.tracing import BATCH_NORM, Program

# A step changes few rows of a larger table of embeddings, but its optimizer would take the time for all.
_MOST_TRAINED_TABLE = 1_000_000


@dataclasses.dataclass(frozen=True)
class Students:
    """The architectures of one original, each with its first weights.

    Attributes:
        is_brief: whether their training has too few steps to make up for a poor start.
        trained: the tensors of the architectures that an earlier run has distilled. They replace the repair.
    """

    elastic: Elastic
    repair: Repair
    is_brief: bool
    trained: Mapping[Shape, Mapping[str, torch.Tensor]] = dataclasses.field(default_factory=dict)

    def program(self, whole: Network, shape: Shape, known: Known | None = None) -> Program:
        """Returns an architecture on the device of the whole network."""
        if shape in self.trained:
            part, stored = whole.part(self.elastic.variant(shape)), self.trained[shape]
            changed = {
                name: stored[name].to(tensor.device, copy=True)
                for name, tensor in part.tensors.items()
                if name in stored and not torch.equal(stored[name], tensor.cpu())
            }
            return dataclasses.replace(part, tensors=part.tensors | changed)
        # A long training makes up for a cut stream too. Trials would not know that if they repaired only the rest.
        only_slices = self.elastic.cuts_stream(shape) and not self.is_brief
        repair = Repair(self.repair.orders) if only_slices else self.repair
        return repair.program(self.elastic, whole, shape, known)

    def network(self, whole: Network, shape: Shape, known: Known | None = None) -> Network:
        """Returns an architecture that is ready to train."""
        program = self.program(whole, shape, known)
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
        student = Network(dataclasses.replace(program, parameters=program.parameters - tables), tables | own, own)
        student.has_fixed_statistics = self.fixes_statistics(shape)
        return student.eval()

    @property
    def has_norms(self) -> bool:
        return any(step.target == BATCH_NORM for step in self.elastic.program.steps)

    def has_statistics(self, shape: Shape) -> bool:
        """Whether batch normalization is right before any training. The repair corrects it, unless a stream changes."""
        return not self.has_norms or shape in self.trained or self._keeps_streams(shape)

    def fixes_statistics(self, shape: Shape) -> bool:
        """Whether batch normalization keeps its first statistics. Those of a few small batches would be worse."""
        return self.is_brief and self._keeps_streams(shape)

    def _keeps_streams(self, shape: Shape) -> bool:
        return not shape.skipped and not self.elastic.cuts_stream(shape)
