"""Varies the inputs of a distillation, so that a few rows are not learned by heart. The original labels any input."""

from __future__ import annotations

import dataclasses

import torch

from ..._job.calls import Call
from ..trace.padding import Masks
from ..trace.tracing import Program

_REPLACED_TOKENS = 0.15
_MOST_COLOURS, _SHIFT = 4, 0.125
_SAME_VALUES = ("reshape", "view", "to", "_to_copy", "t", "transpose")


@dataclasses.dataclass(frozen=True)
class Augmentation:
    """Changes about half of the rows of one input.

    Attributes:
        place: that of the input among the tensors of a call.
        has_tokens: whether random tokens replace some of its own. Otherwise it has floats, and each row is mixed
            with another one (Zhang et al., 2018). A picture is also shifted, and perhaps mirrored.
    """

    place: int
    has_tokens: bool

    @staticmethod
    def of(program: Program, call: Call) -> Augmentation | None:
        """Takes the input that as a whole indexes the largest table of embeddings, or else the largest with floats."""
        tensors, tables = call.tensors(), dict[int, int]()
        places = {name: place for place, name in enumerate(program.inputs) if tensors[place].dim() == 2}
        for step in program.steps:
            reads = step.reads()
            if step.kind in _SAME_VALUES and reads[0] in places:
                places[step.name] = places[reads[0]]
            elif step.kind == "embedding" and reads[0] in program.tensors and reads[1] in places:
                tables[places[reads[1]]] = len(program.tensors[reads[0]])
        if tables:
            return Augmentation(max(tables, key=tables.__getitem__), True)
        floats = [place for place, tensor in enumerate(tensors) if tensor.is_floating_point() and tensor.dim() > 1]
        return Augmentation(max(floats, key=lambda place: tensors[place].numel()), False) if floats else None

    def __call__(self, call: Call, masks: Masks) -> Call:
        given = call.tensors()[self.place]
        changed = self._with_other_tokens(given, masks) if self.has_tokens else _mixed(_moved(given))
        varied = torch.where(_for_each_row(given) < 0.5, changed, given)
        return call.each(lambda tensor: varied if tensor is given else tensor)

    def _with_other_tokens(self, tokens: torch.Tensor, masks: Masks) -> torch.Tensor:
        """The padding stays, and so do the first and the last token, at which many models read their answer."""
        real = masks.of_input(tokens)
        counts = real.cumsum(1)
        is_inner = real & (counts > 1) & (counts < counts[:, -1:])
        is_chosen = torch.rand(tokens.shape, device=tokens.device) < _REPLACED_TOKENS
        # No number above the batch's own is sure to be valid. Tokenizers give their frequent tokens low ones.
        others = (tokens.max() * torch.rand(tokens.shape, device=tokens.device).square()).to(tokens.dtype)
        return torch.where(is_inner & is_chosen, others, tokens)


def _moved(rows: torch.Tensor) -> torch.Tensor:
    """Leaves all but pictures as they are."""
    if rows.dim() != 4 or rows.shape[1] > _MOST_COLOURS:
        return rows
    shifts = [round(_SHIFT * side * (2 * float(torch.rand(())) - 1)) for side in rows.shape[2:]]
    return torch.where(_for_each_row(rows) < 0.5, rows.flip(3), rows).roll(shifts, (2, 3))


def _mixed(rows: torch.Tensor) -> torch.Tensor:
    return rows.lerp(rows.roll(1, 0), _for_each_row(rows).to(rows.dtype) / 2)


def _for_each_row(rows: torch.Tensor) -> torch.Tensor:
    """Draws numbers from 0 to 1."""
    return torch.rand(len(rows), *[1] * (rows.dim() - 1), device=rows.device)
