"""Says how much of the original's answers a model keeps, by a number that no constant answer comes near."""

from __future__ import annotations

import dataclasses
import itertools
import math
from collections.abc import Sequence

import torch
from torch.nn import functional as F

from ..report import scores
from ..report.scores import Counts, Score
from ..trace.padding import Masks
from ..user_types import Result
from .distance import (
    AGREEMENT,
    DIRECTIONS,
    DISTANCE,
    LABELS,
    LOGITS,
    SIMILARITY,
    VALUES,
    Comparison,
    Output,
    floats_in,
    two_classes,
)

_USUAL, _CONSTANT, _CHANNELS_WITH_UNITS = 2 / 3, 1e-10, 16
# Of an output for each token or pixel, a batch keeps a sample with about so many numbers.
_KEPT_NUMBERS, _LEAST_KEPT = 1 << 18, 64


@dataclasses.dataclass(frozen=True)
class Answers:
    """What a model and the original give as one output, on the CPU.

    Attributes:
        distances: the sum for each row, over its `positions`.
        own: a class or a vector for each position, or for a sample of them.
        rows: the row of each of these.
    """

    output: Output
    distances: torch.Tensor
    positions: torch.Tensor
    own: torch.Tensor
    original: torch.Tensor
    rows: torch.Tensor

    @staticmethod
    def of(output: Output, own: torch.Tensor, original: torch.Tensor, rows: torch.Tensor, count: int) -> Answers:
        distances = scores.summed(output.distances(own, original).clamp(min=0).cpu(), rows, count)
        positions = scores.summed(torch.ones(len(rows)), rows, count)
        if output.has_classes:
            own, original = two_classes(own).argmax(1), two_classes(original).argmax(1)
        elif output.kind != LABELS and own.numel() > _KEPT_NUMBERS:
            kept = torch.linspace(
                0, len(rows) - 1, min(len(rows), max(_LEAST_KEPT, count, _KEPT_NUMBERS // own.shape[1]))
            ).long()
            own, original, rows = own[kept], original[kept], rows[kept]
        return Answers(output, distances, positions, own.detach().cpu(), original.detach().cpu(), rows)

    @staticmethod
    def joined(batches: Sequence[Answers]) -> Answers:
        starts = itertools.accumulate((len(one.distances) for one in batches), initial=0)
        width = max(one.own.shape[-1] for one in batches)

        def column(parts: list[torch.Tensor]) -> torch.Tensor:
            return torch.cat([part if part.dim() == 1 else F.pad(part, (0, width - part.shape[1])) for part in parts])

        return Answers(
            batches[0].output,
            torch.cat([one.distances for one in batches]),
            torch.cat([one.positions for one in batches]),
            column([one.own for one in batches]),
            column([one.original for one in batches]),
            torch.cat([one.rows + start for one, start in zip(batches, starts)]),
        )

    @property
    def count(self) -> int:
        return len(self.distances)

    @property
    def is_constant(self) -> bool:
        """Whether the original gives one answer in several places."""
        answers = self.original > 0 if self.output.kind == LABELS else self.original
        return len(answers) > 1 and bool((answers == answers[0]).all())

    def counts(self) -> Counts | None:
        """Returns the answers by class, if the agreement is a mean over classes."""
        if self.output.kind == LABELS:
            return Counts.of_labels(self.original > 0, self.own > 0, self.rows, self.count)
        is_by_class = self.output.kind == LOGITS and not self.output.has_words
        return Counts.of_classes(self.original, self.own, self.rows, self.count) if is_by_class else None

    def agreement(self) -> Score:
        if self.output.kind == LABELS:  # two models agree if neither gives any label
            f1 = self._rare_answers().macro_f1()
            return dataclasses.replace(f1, of=lambda weights: f1.of(weights).nan_to_num(1))
        if counts := self.counts():
            return counts.recall()
        if self.output.kind == VALUES:
            return self._explained_variance()
        if self.output.kind == DIRECTIONS:  # the vectors of many models all point in nearly one direction
            own, original = F.normalize(self.own), F.normalize(self.original)
            centre = original.mean(0) if len(original) > 1 else 0
            return self._mean(F.cosine_similarity(own - centre, original - centre))
        return self._mean(self.own == self.original, answers=len(self.own))

    def chance(self) -> float:
        """Returns the agreement of the best constant answer, or about that."""
        if self.output.kind == LABELS:
            totals = self._rare_answers().sums()[0]
            return float((2 * totals / (totals + len(self.own)))[totals > 0].mean().nan_to_num(0))
        if self.output.has_words:
            return min(0.5, float(self.original.bincount().max()) / len(self.original))
        return 1 / max(2, int(counts.sums()[0].count_nonzero())) if (counts := self.counts()) else 0

    def _rare_answers(self) -> Counts:
        """A label that most rows have counts by its absence, or else always giving it would score well."""
        original, own = self.original > 0, self.own > 0
        is_usual = original.float().mean(0) > _USUAL
        return Counts.of_labels(original ^ is_usual, own ^ is_usual, self.rows, self.count)

    def _explained_variance(self) -> Score:
        """Returns R². A few channels may have different units, so each of them counts alike."""
        squares = (self.original - self.original.mean(0)).square()
        variances, sizes = squares.mean(0), self.original.square().mean(0)
        pooled = torch.maximum(variances.mean(), _CONSTANT * sizes.mean()) + 1e-30
        has_unit = (variances > _CONSTANT * sizes) & (len(variances) <= _CHANNELS_WITH_UNITS)
        units = torch.where(has_unit, variances, pooled)
        errors, spreads = ((self.own - self.original).square() / units).mean(1), (squares / units).mean(1) + 1e-12
        share = scores.mean(scores.summed(errors, self.rows, self.count), scores.summed(spreads, self.rows, self.count))
        return Score(lambda weights: 1 - share.of(weights), self.count)

    def _mean(self, values: torch.Tensor, answers: int = 0) -> Score:
        sums = (scores.summed(own, self.rows, self.count) for own in (values, torch.ones(len(values))))
        return scores.mean(next(sums), next(sums), answers)

    def scores(self) -> dict[str, Score]:
        found = {DISTANCE: scores.mean(self.distances, self.positions), AGREEMENT: self.agreement()}
        if self.output.has_vectors and self.output.kind != LABELS:
            found[SIMILARITY] = self._mean(F.cosine_similarity(self.own, self.original))
        return found


def answers_in(comparison: Comparison, own: Result, original: Result, masks: Masks, count: int) -> list[Answers]:
    """Reads two results for a batch of so many rows."""
    tensors = floats_in(original)
    return [
        Answers.of(output, found, expected, output.row_numbers(tensors, masks, len(found), count), count)
        for output, found, expected in comparison.pairs(own, original, masks)
    ]


def by_output(batches: Sequence[Sequence[Answers]]) -> list[Answers]:
    every = [one for batch in batches for one in batch]
    outputs = dict.fromkeys(one.output for one in every)
    return [Answers.joined([one for one in every if one.output == output]) for output in outputs]


def scores_of(answers: Sequence[Answers]) -> dict[str, Score]:
    """Returns each number as the mean over the outputs that have it."""
    each = [one.scores() for one in answers if one.count == answers[0].count]
    names = dict.fromkeys(name for own in each for name in own)
    return {name: scores.average([own[name] for own in each if name in own]) for name in names}


def numbers_of(batches: Sequence[Sequence[Answers]]) -> dict[str, float | None]:
    values = {name: score.value() for name, score in scores_of(by_output(batches)).items()}
    return {name: value if math.isfinite(value) else None for name, value in values.items()}
