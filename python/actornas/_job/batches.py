"""Reads validation and test data in the batches that a loop of the user's would read."""

from __future__ import annotations

import itertools
import math
from collections.abc import Iterator, Sequence

from .._supernet.split import Batch, Job, RowKey, Split

_GOLDEN_RATIO = 0.618


class GivenBatches(Split):
    """Has the batches of a loader, or else consecutive rows. A trial reads some of them, and no others."""

    def __init__(self, whole: Split, batch_size: int, has_groups: bool = False) -> None:
        self.data, self.size, self.is_loader, self._whole = whole.data, whole.size, whole.is_loader, whole
        self._batches, self.has_groups = whole.in_order(batch_size), has_groups
        # A short last batch would make some trials noisier than the others.
        self._usual = len(self._batches) - (len(self._batches[-1]) < len(self._batches[0]))
        strides = itertools.count(round(_GOLDEN_RATIO * self._usual))
        self._stride = next(stride for stride in strides if math.gcd(stride, self._usual) == 1)

    def numbers(self) -> Sequence[RowKey]:
        return self._whole.numbers()

    def take(self, chosen: list[int]) -> Batch:
        return self._whole.take(chosen)

    def fingerprint(self) -> str:
        return self._whole.fingerprint()

    def batches_per_pass(self, batch_size: int) -> int:
        return self._usual

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[RowKey]:
        """Successive steps lie far apart, because the data may be sorted."""
        return self._batches[(seed + step * self._stride) % self._usual]

    def _all_rows(self, batch_size: int) -> list[list[RowKey]]:
        return self._batches

    def _read(self, jobs: list[Job]) -> Iterator[Batch]:
        return self._whole._read(jobs)
