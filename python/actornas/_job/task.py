"""What the user gives besides the model: the functions and the data. Jobs for a cluster pickle them."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Mapping
from typing import Any

import torch

from .._supernet.recipe import as_number
from .._supernet.server import split_of
from .._supernet.split import Split
from .._supernet.totals import Numbers, Totals
from .batches import GivenBatches


@dataclasses.dataclass
class Task:
    """The user's functions, and how a smaller model learns from the original."""

    loss: Callable[[Any, Any], Any]
    evaluate: Callable[[Any, Any], Mapping[str, Any]] | None
    distill: str | None

    def numbers(self, model: Any, batch: Any) -> Numbers:
        numbers = {"loss": as_number(self.loss(model, batch), "The result of loss")}
        others = Totals().add(self.evaluate(model, batch)).numbers() if self.evaluate else {}
        return {**numbers, **others, **numbers}


@dataclasses.dataclass
class Data:
    """The user's data by name, as `supernet` takes it."""

    parts: dict[str, Any]
    batch_size: int
    collate: Callable[[list[Any]], Any] | None
    fingerprints: dict[str, str] | None = None
    """Those of the caller's process, which a later call can compare with its own."""
    grouped: frozenset[str] = frozenset()
    """The splits whose batches are groups, such as queries."""

    def splits(self) -> dict[str, Split]:
        splits = {name: split_of(name, rows, self.collate) for name, rows in self.parts.items()}
        return {
            name: one if name == "train" else GivenBatches(one, self.batch_size, name in self.grouped)
            for name, one in splits.items()
        }


def optimizer(parameters: Any, rate: float) -> Any:
    listed = list(parameters)
    return torch.optim.AdamW(listed, rate, weight_decay=0.05, fused=listed[0].device.type in ("cpu", "cuda"))
