"""What search_model() adds to its AdamW while a model trains alone."""

from __future__ import annotations

import dataclasses
from typing import Any

import torch

from . import soap

# Under weight decay, a model that overfits forgets within so many passes, or at least so many steps.
_REMEMBERED_PASSES, _REMEMBERED_STEPS = 6, 600
_STRONGEST_DECAY = 1.0
_SMALLEST_SOAP, _LARGEST_SOAP = 128, 256


@dataclasses.dataclass
class MatrixSteps:
    """A hook before each step of AdamW. All its state is in the optimizer.

    Attributes:
        soap_size: the longest side of a matrix that SOAP rotates. Above 0, vectors have no weight decay.
        decay: the weight decay of the matrices, if it is above the optimizer's.
    """

    soap_size: int = 0
    decay: float = 0.0

    def __call__(self, optimizer: Any, *_: Any) -> None:
        if not (self.soap_size or self.decay):
            return
        [group] = optimizer.param_groups
        if self.soap_size:
            group["weight_decay"] = 0.0
        matrices = [one for one in group["params"] if one.dim() > 1 and one.requires_grad]
        lacking = max(self.decay, optimizer.defaults["weight_decay"]) - group["weight_decay"]
        with torch.no_grad():
            if lacking and (used := [one for one in matrices if one.grad is not None]):
                torch._foreach_mul_(used, 1 - group["lr"] * lacking)
            if self.soap_size:
                soap.step(matrices, optimizer.state["soap"], group["lr"], self.soap_size)


def strong_decay(rate: float, batches_per_pass: int) -> float:
    """AdamW's weights are an average over 1 / (rate x decay) steps (Wang and Aitchison, 2024, arXiv 2405.13698)."""
    return min(_STRONGEST_DECAY, 1 / (rate * max(_REMEMBERED_STEPS, _REMEMBERED_PASSES * batches_per_pass)))


def affordable_size(uses: float) -> int:
    """Returns the size at which SOAP has fewer FLOPs than a step whose forward pass uses each weight so often."""
    return min(_LARGEST_SOAP, int(uses / 2)) if uses / 2 >= _SMALLEST_SOAP else 0
