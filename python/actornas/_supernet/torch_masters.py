"""Lets an optimizer train weights of 16 bits."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from .torch_tensors import COARSE

if TYPE_CHECKING:
    import torch


class Masters:
    """Gives the optimizer a copy of 32 bits of each such weight. With 16, its moments and small updates round to 0.

    Attributes:
        copies: by the names of the weights.
    """

    def __init__(self, weights: Mapping[str, torch.Tensor]) -> None:
        self._weights = {name: weight for name, weight in weights.items() if weight.dtype in COARSE}
        self.copies = {name: weight.detach().float() for name, weight in self._weights.items()}
        self._replaced: list[tuple[torch.Tensor, torch.Tensor]] = []

    def widen(self, optimizer: torch.optim.Optimizer, *_: object) -> None:
        for name, weight in self._weights.items():
            if (gradient := weight.grad) is None:
                continue
            coarse, master = weight.data, self.copies[name]
            master.copy_(master.where(master.to(coarse.dtype) == coarse, coarse))  # the model may have clipped it
            self._replaced.append((weight, coarse))
            weight.grad, weight.data = None, master
            weight.grad = gradient.float()
            state = optimizer.state.get(weight, {})
            state |= {key: value.float() for key, value in state.items() if getattr(value, "dtype", None) in COARSE}

    def narrow(self) -> None:
        while self._replaced:
            weight, coarse = self._replaced.pop()
            weight.grad, weight.data = None, coarse.copy_(weight.data)
