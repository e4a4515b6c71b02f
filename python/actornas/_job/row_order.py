"""Tells from the data alone whether the order of its rows has a meaning."""

from __future__ import annotations

import contextlib
import itertools
import math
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
# Plain rows are seldom meant as batches, so they need more evidence.
_STANDARD_ERRORS_OF_LOADER, _STANDARD_ERRORS_OF_ROWS = 2, 4


class RowOrder:
    """Reads some batches from all over a split. Data without tensors counts as shuffled.

    Attributes:
        batches: the rows of these batches, in the order of the split.
    """

    def __init__(self, split: Split, batch_size: int) -> None:
        self._split = split
        self._given = given = [rows for _, _, rows in split.jobs(0, batch_size)]
        read: dict[int, list[torch.Tensor]] = {}
        end = monotonic() + _SECONDS
        for place in drawn_rows(0, 0, len(given), _MOST_BATCHES):
            if len(read) < _LEAST_BATCHES or monotonic() < end:
                read[place] = self._tables(given[place])
        self._places = sorted(read)
        self.batches = [given[place] for place in self._places]
        # For each tensor of a batch, its tables in all batches.
        self._tensors = [_equally_wide(own) for own in zip(*(read[place] for place in self._places))]

    def is_sorted_by_class(self) -> bool:
        """Whether each number that belongs to a row as a whole has a few values, which come one after another."""
        labels = [torch.cat(tables)[:, 0].tolist() for tables in self._tensors if tables[0].shape[1] == 1]
        varying = [column for column in labels if len(set(column)) > 1]
        return len(self.batches) > 1 and bool(varying) and all(map(_is_sorted_class, varying))

    def has_groups(self, are_declared: bool) -> bool:
        """Whether the rows of a batch belong together, as the candidates for one query do.

        Args:
            are_declared: whether the user has listed the batches. Otherwise they are only cuts through the rows, which
                may drift as those of a time series do.
        """
        if len(self.batches) < 2 or self.is_sorted_by_class():
            return False
        unlike = [*map(_unlike_columns, self._tensors)]
        return any(columns.any() for columns in unlike) and (are_declared or self._change_at_cuts(unlike))

    def has_whole_items(self) -> bool:
        """Whether each batch of a loader is one item with several targets, such as a query with its candidates."""
        if not self._split.is_loader or any(len(rows) > 1 for rows in self.batches) or len(self._tensors) < 2:
            return False
        return all(len(tables[0]) == 1 and tables[0].shape[1] > 1 for tables in self._tensors)

    def _change_at_cuts(self, unlike: list[torch.Tensor]) -> bool:
        """Whether these columns change more from one batch to the next than between the halves of a batch."""
        places = [place for place in self._places if place + 1 < len(self._given)]
        following = zip(*(self._tables(self._given[place + 1]) for place in places))
        within = across = 0.0
        for tables, successors, columns in zip(self._tensors, following, unlike):
            deviation = torch.cat(tables).std(0)
            for table, successor in zip(tables, successors):
                half, width = len(table) // 2, min(table.shape[1], successor.shape[1])
                if not 0 < half <= len(successor):
                    continue
                means = torch.stack(
                    [part[:, :width].mean(0) for part in (table[:half], table[-half:], successor[:half])]
                )
                squares = (means.diff(dim=0) / deviation[:width])[:, columns[:width]].square().sum(1)
                within, across = within + float(squares[0]), across + float(squares[1])
        # The logarithm of a ratio of two such sums has a standard error of about 2 / sqrt(n).
        errors = _STANDARD_ERRORS_OF_LOADER if self._split.is_loader else _STANDARD_ERRORS_OF_ROWS
        return across > within * math.exp(errors * 2 / math.sqrt(len(places)))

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


def _unlike_columns(tables: list[torch.Tensor]) -> torch.Tensor:
    """Marks the columns whose means differ between the batches by more than chance."""
    whole = torch.cat(tables)
    varies = whole.amax(0) > whole.amin(0)
    squares = torch.stack([len(table) * (table.mean(0) - whole.mean(0)).square() for table in tables]).sum(0)
    return varies & (squares > whole.var(0) * (_CHI_SQUARED_PER_BATCH * (len(tables) - 1) + _MARGIN))
