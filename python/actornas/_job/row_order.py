"""Tells from the data alone whether the order of its rows has a meaning."""

from __future__ import annotations

import contextlib
import itertools
from collections.abc import Sequence
from time import monotonic

import torch

from .._runtime.randomness import rows as drawn_rows
from .._supernet.split import RowKey, Split
from .._supernet.torch_tensors import tensors_of, to_device

_MOST_BATCHES, _LEAST_BATCHES, _SECONDS = 32, 8, 2
_COLUMNS_PER_TENSOR = 128
_ROWS_PER_CLASS = 4
# The means of random batches give a chi-squared of about 1 for each batch. These lie far beyond chance.
_CHI_SQUARED_PER_BATCH, _MARGIN = 3, 25
_TIMES_CHANCE, _MORE_JUMPS = 3, 4


class RowOrder:
    """Reads some batches from all over a split. Data without tensors counts as shuffled.

    Attributes:
        batches: the rows of these batches, in the order of the split.
    """

    def __init__(self, split: Split, batch_size: int) -> None:
        self._split = split
        given = [rows for _, _, rows in split.jobs(0, batch_size)]
        read: dict[int, list[torch.Tensor]] = {}
        end = monotonic() + _SECONDS
        for place in drawn_rows(0, 0, len(given), _MOST_BATCHES):
            if len(read) < _LEAST_BATCHES or monotonic() < end:
                read[place] = self._tables(given[place])
        self.batches = [given[place] for place in sorted(read)]
        # For each tensor of a batch, its tables in all batches.
        self._tensors = [_equally_wide(own) for own in zip(*(read[place] for place in sorted(read)))]

    def is_sorted_by_class(self) -> bool:
        """Whether each number that belongs to a row as a whole has a few values, which come one after another."""
        labels = [torch.cat(tables)[:, 0].tolist() for tables in self._tensors if tables[0].shape[1] == 1]
        varying = [column for column in labels if len(set(column)) > 1]
        return len(self.batches) > 1 and bool(varying) and all(map(_is_sorted_class, varying))

    def has_groups(self) -> bool:
        """Whether the rows of a batch belong together, as the candidates for one query do."""
        if len(self.batches) < 2 or self.is_sorted_by_class():
            return False
        if not any(map(_has_unlike_batches, self._tensors)):
            return False
        # Without a loader, the batches are only cuts through the rows, which may be those of a time series.
        return self._split.is_loader or (len(self.batches[0]) > 1 and self._changes_between_batches())

    def _changes_between_batches(self) -> bool:
        """Whether some column jumps further after a batch than anywhere within it, more often than by chance."""
        extended = [self._tables([*rows, rows[-1] + 1]) for rows in self.batches if rows[-1] + 1 < self._split.size]
        for tables in map(_equally_wide, zip(*extended)):
            jumps = torch.stack(tables).diff(dim=1).abs()  # [batches, rows, columns]
            is_largest = jumps[:, -1] > jumps[:, :-1].amax(1)
            if (is_largest.sum(0) > _TIMES_CHANCE * len(tables) / jumps.shape[1] + _MORE_JUMPS).any():
                return True
        return False

    def _tables(self, rows: list[RowKey]) -> list[torch.Tensor]:
        """Returns each tensor of a batch as [rows, columns]."""
        with contextlib.suppress(Exception):  # other checks explain a batch that cannot be built
            tensors = [one for one in tensors_of(to_device(self._split.take(rows), torch.device("cpu"))) if one.dim()]
            # In a loader without a batch size, one item is a whole batch.
            count = len(rows) if len(rows) > 1 else len(tensors[0])
            tables = (one.detach().reshape(count, -1) for one in tensors if len(one) == count)
            return [one[:, :: one.shape[1] // _COLUMNS_PER_TENSOR + 1].double().nan_to_num(0, 0, 0) for one in tables]
        return []


def _equally_wide(tables: Sequence[torch.Tensor]) -> list[torch.Tensor]:
    """Each batch may have its own padding."""
    width = min(table.shape[1] for table in tables)
    return [table[:, :width] for table in tables]


def _is_sorted_class(labels: list[float]) -> bool:
    runs = len(list(itertools.groupby(labels)))
    return runs == len(set(labels)) <= len(labels) / _ROWS_PER_CLASS


def _has_unlike_batches(tables: list[torch.Tensor]) -> bool:
    """Whether the means of some column differ between the batches by more than chance."""
    whole = torch.cat(tables)
    varies = whole.amax(0) > whole.amin(0)
    squares = torch.stack([len(table) * (table.mean(0) - whole.mean(0)).square() for table in tables]).sum(0)
    chi_squared = squares[varies] / whole.var(0)[varies]
    return bool((chi_squared > _CHI_SQUARED_PER_BATCH * (len(tables) - 1) + _MARGIN).any())
