"""Numbers that follow from some rows, and their intervals by the bootstrap."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Callable, Hashable, Iterable, Sequence

import torch

_SAMPLES, _AT_ONCE = 1000, 100
# If all of n answers are alike, up to 3 in n may differ on other rows. No resampling would show that.
_UNSEEN = 3


@dataclasses.dataclass(frozen=True)
class Score:
    """A number as a function of how often each row counts.

    Attributes:
        of: turns weights [samples, rows] into a number for each sample.
        answers: how many answers it counts as right or wrong, if it does so.
    """

    of: Callable[[torch.Tensor], torch.Tensor]
    rows: int
    answers: int = 0

    def value(self, among: Iterable[int] | None = None) -> float:
        """Returns the number for some rows, or for all."""
        weights = torch.zeros(1, self.rows)
        weights[0, slice(None) if among is None else list(among)] = 1
        return float(self.of(weights))

    def minus(self, other: Score) -> Score:
        """Returns the paired difference."""
        return Score(lambda weights: self.of(weights) - other.of(weights), self.rows, self.answers)

    def beyond(self, other: Score) -> Score:
        """Returns the share by which it exceeds another score of the same rows."""
        return Score(lambda weights: self.of(weights) / other.of(weights) - 1, self.rows)


@dataclasses.dataclass(frozen=True)
class Estimate:
    """A value with its interval of 95 %, which is NaN if the rows are too few for one."""

    value: float
    low: float
    high: float

    @staticmethod
    def of(score: Score, units: Sequence[Hashable] = (), most: float = math.inf) -> Estimate:
        """Rows of the same unit, such as a query, are drawn together.

        Args:
            most: 1 for a share or a similarity. A share of answers is also no less than 0.
        """
        numbers = {unit: number for number, unit in enumerate(dict.fromkeys(units))}
        places = torch.tensor([numbers[unit] for unit in units] or range(score.rows))
        count, value, generator = int(places.max()) + 1, score.value(), torch.Generator().manual_seed(0)
        if count < 2:
            return Estimate(value, math.nan, math.nan)
        draws = (torch.randint(count, (_AT_ONCE, count), generator=generator) for _ in range(_SAMPLES // _AT_ONCE))
        weights = (torch.zeros(drawn.shape).scatter_add_(1, drawn, torch.ones(drawn.shape)) for drawn in draws)
        samples = torch.cat([score.of(own[:, places]) for own in weights]).double()
        low, high = samples.nanquantile(torch.tensor([0.025, 0.975], dtype=torch.float64)).tolist()
        # Few rows understate their own spread, about as Student's t says.
        wider, unseen = 1 + 2 / count, _UNSEEN / score.answers if score.answers else 0
        below, above = (min(math.hypot(wider * side, unseen), most) for side in (value - low, high - value))
        least = min(0.0, value) if score.answers and most == 1 else -math.inf
        return Estimate(value, max(value - below, least), min(value + above, most))

    @property
    def error(self) -> float:
        """About the standard error; 0 if it is unknown."""
        return 0 if math.isnan(self.low) else (self.high - self.low) / 4

    @property
    def interval(self) -> list[float] | None:
        return [self.low, self.high] if math.isfinite(self.low + self.high) else None


def mean(values: torch.Tensor, counts: torch.Tensor | None = None, answers: int = 0) -> Score:
    """Returns the sum of the rows' values, divided by that of their counts."""
    sums, below = values.float(), torch.ones(len(values)) if counts is None else counts.float()
    return Score(lambda weights: (weights @ sums) / (weights @ below), len(values), answers)


def average(scores: Sequence[Score]) -> Score:
    first = scores[0]
    return Score(lambda weights: torch.stack([one.of(weights) for one in scores]).mean(0), first.rows, first.answers)


@dataclasses.dataclass(frozen=True)
class Counts:
    """For each row and class: the answers that are `expected`, that a model has `found`, and the `hits` of both."""

    expected: torch.Tensor
    found: torch.Tensor
    hits: torch.Tensor
    answers: int

    @staticmethod
    def of_classes(expected: torch.Tensor, found: torch.Tensor, rows: torch.Tensor, count: int) -> Counts:
        """`rows` has the row of each answer. There are `count` rows."""
        shape = count, int(torch.maximum(expected, found).max()) + 1

        def table(classes: torch.Tensor, values: torch.Tensor) -> torch.Tensor:
            return torch.sparse_coo_tensor(torch.stack([rows, classes]), values, shape, check_invariants=False)

        ones, hits = torch.ones(len(rows)), (expected == found).float()
        return Counts(table(expected, ones), table(found, ones), table(expected, hits), len(rows))

    @staticmethod
    def of_labels(expected: torch.Tensor, found: torch.Tensor, rows: torch.Tensor, count: int) -> Counts:
        """Each answer has a truth value for each label."""
        tables = (summed(own, rows, count) for own in (expected, found, expected & found))
        return Counts(next(tables), next(tables), next(tables), len(rows))

    def sums(self, weights: torch.Tensor | None = None) -> list[torch.Tensor]:
        """Returns the three tables as [samples, classes]."""
        weights = torch.ones(1, len(self.hits)) if weights is None else weights
        return [(table.t() @ weights.T).T for table in (self.expected, self.found, self.hits)]

    def recall(self) -> Score:
        """Returns the mean over the classes that are expected."""
        return self._score(lambda expected, _, hits: (hits / expected).nanmean(1))

    def macro_f1(self) -> Score:
        return self._score(lambda expected, found, hits: (2 * hits / (expected + found)).nanmean(1))

    def micro_f1(self) -> Score:
        return self._score(lambda expected, found, hits: 2 * hits.sum(1) / (expected + found).sum(1))

    def _score(self, formula: Callable[..., torch.Tensor]) -> Score:
        return Score(lambda weights: formula(*self.sums(weights)), len(self.hits), self.answers)


def summed(values: torch.Tensor, rows: torch.Tensor, count: int) -> torch.Tensor:
    """Adds the values of each row's positions."""
    return torch.zeros(count, *values.shape[1:]).index_add_(0, rows, values.float())
