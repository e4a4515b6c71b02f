"""A moving average of weights, which lacks the noise of a high learning rate."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import torch

from .torch_tensors import assign, from_bytes


class Average:
    """Has one block of state for each weight that it has seen."""

    def __init__(self, weights: Mapping[str, Any]) -> None:
        self.weights = {f"average:{name}": weight for name, weight in weights.items()}
        self.blocks: dict[str, Any] = {}
        self._names = {id(weight): name for name, weight in self.weights.items()}

    @torch.no_grad()
    def add(self, parameters: list[Any], share: float) -> None:
        latest = {self._names[id(one)]: one.float() for one in parameters if id(one) in self._names}
        self.blocks |= {name: one.clone() for name, one in latest.items() if name not in self.blocks}
        if latest:
            torch._foreach_lerp_([self.blocks[name] for name in latest], [*latest.values()], share)

    def write(self, name: str, data: bytearray) -> None:
        block = self.blocks[name] = torch.empty_like(self.weights[name], dtype=torch.float32)
        block.copy_(from_bytes(data, torch.float32, block.shape))

    @contextmanager
    def in_model(self) -> Iterator[None]:
        latest = {name: self.weights[name].detach().clone() for name in self.blocks}
        self._assign(self.blocks)
        try:
            yield
        finally:
            self._assign(latest)

    def _assign(self, values: Mapping[str, Any]) -> None:
        for name, one in values.items():
            assign(self.weights[name], one)
