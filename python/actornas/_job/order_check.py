"""Rejects a loss or a metric whose value is ambiguous on the batches of valid or test."""

from __future__ import annotations

import contextlib
import dataclasses
import enum
import random
import statistics
from collections.abc import Callable, Mapping
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._runtime.randomness import seed_all
from .._supernet.split import RowKey, Split
from .._supernet.torch_tensors import to_device
from .._supernet.totals import differ, mean
from .row_order import RowOrder
from .scoring import Scorer
from .task import Data, Task

_NOTABLE = 0.01
# An untrained model has almost the same loss for all classes, so a change counts beside that between the batches.
_SHARE_OF_SPREAD, _ROUNDING = 0.1, 1e-3


class _Pooling(enum.Enum):
    """What a number is for all rows at once, beside its mean over the batches."""

    SAME = enum.auto()
    OTHER = enum.auto()
    SETTLED = enum.auto()
    """It has only one value, because `evaluate` says which, or because its rows cannot be joined."""


@torch.no_grad()
def check_order(data: Data, task: Task, model: torch.nn.Module, device: torch.device, has_loss: bool) -> frozenset[str]:
    """Returns the splits whose batches are groups. No number may join their rows."""
    splits, grouped = data.splits(), set()
    if task.evaluate and "valid" not in splits and splits["train"].is_loader:
        order = RowOrder(splits["train"], data.batch_size)
        has_groups = order.has_groups(_has_own_batches(data.parts["train"]))
        poolings = _poolings(splits["train"], order, task, model, device) if has_groups else {}
        if any(pooling is not _Pooling.SAME for pooling in poolings.values()):
            raise ConfigurationError(
                "The batches of train are groups, such as queries, and rows that are held out of it would mix them. "
                "Pass valid with whole groups for evaluate."
            )
    for name in (name for name in splits if name != "train"):
        checks_loss = has_loss and name == "valid" and not _has_own_batches(data.parts[name])
        if not (checks_loss or task.evaluate):
            continue
        order = RowOrder(splits[name], data.batch_size)
        if checks_loss and order.is_sorted_by_class():
            _require_same_loss(lambda rows: task.loss(model, to_device(splits["valid"].take(rows), device)), order)
        if task.evaluate and order.has_whole_items():
            grouped.add(name)
        elif task.evaluate and order.has_groups(_has_own_batches(data.parts[name])):
            _require_one_meaning(name, _poolings(splits[name], order, task, model, device))
            grouped.add(name)
    return frozenset(grouped)


def _has_own_batches(part: object) -> bool:
    """Whether it is a loader with a batch sampler of the user's."""
    return isinstance(part, torch.utils.data.DataLoader) and part.batch_size is None


def _require_same_loss(loss: Callable[[list[RowKey]], Any], order: RowOrder) -> None:
    """Weights of classes cancel in a batch of one class, so the search would rank by another loss than it trains."""
    size = len(order.batches[0])
    given = [rows for rows in order.batches if len(rows) == size]
    rows = [row for batch in given for row in batch]
    random.Random(0).shuffle(rows)
    mixed = [rows[start : start + size] for start in range(0, len(rows), size)]

    def seeded(rows: list[RowKey], seed: int = 0) -> torch.Tensor:
        seed_all(seed)
        return torch.as_tensor(loss(rows))

    try:
        first = seeded(given[0])
        if not torch.equal(first, seeded(given[0], seed=1)):  # its noise would hide the order
            return
        own, others = ([float(seeded(batch)) for batch in batches] for batches in (given, mixed))
        usual, other = statistics.fmean(own), statistics.fmean(others)
        rounding = max(_ROUNDING, 2 * torch.finfo(first.dtype).eps)
        allowed = max(_SHARE_OF_SPREAD * statistics.pstdev(own), rounding * abs(usual))
    except Exception:  # noqa: BLE001 - other checks explain a loss that fails, and it need not accept other batches
        return
    if abs(usual - other) > allowed:
        raise ConfigurationError(
            f"valid is sorted by class, and loss depends on that: it is {usual:#.4g} on some of its batches, but "
            f"{other:#.4g} on the same rows in a mixed order. Shuffle valid. "
            "If you mean these very batches, pass a DataLoader that has them as its batch_sampler."
        )


def _poolings(
    split: Split, order: RowOrder, task: Task, model: torch.nn.Module, device: torch.device
) -> dict[str, _Pooling]:
    """Measures the numbers of `evaluate` on some batches, both for all their rows and for each batch."""
    scorer = Scorer(dataclasses.replace(task, loss=lambda model, batch: 0.0))
    jobs = [(0, step, rows) for step, rows in enumerate(order.batches)]
    whole = {}
    with contextlib.suppress(Exception):  # other checks explain a function that fails
        whole = scorer.numbers(lambda batch: scorer.of_batch(model, to_device(batch, device)), split, jobs)
    poolings = dict.fromkeys(whole.keys() - {"loss"}, _Pooling.SETTLED)
    for name in poolings.keys() & scorer.of_batches.keys():
        values, counts = ([*column] for column in zip(*scorer.of_batches[name]))
        poolings[name] = _Pooling.OTHER if differ(whole[name], mean(values, counts), _NOTABLE) else _Pooling.SAME
    return poolings


def _require_one_meaning(split: str, poolings: Mapping[str, _Pooling]) -> None:
    if names := sorted(name for name, pooling in poolings.items() if pooling is _Pooling.OTHER):
        raise ConfigurationError(
            f"The batches of {split} are no random samples of its rows, and {names[0]} has another value for all rows "
            "than its mean over the batches. Say which you want: let evaluate return "
            "(statistics.fmean, [float(value)]) if each batch is a group, such as a query, "
            "or (function, targets, outputs) for all rows."
        )
