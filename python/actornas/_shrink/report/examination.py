"""Compares a model in any format with the original, row by row."""

from __future__ import annotations

import collections
import dataclasses
import functools
import itertools
from collections.abc import Hashable, Sequence

import torch
from torch.nn import functional as F

from ..._supernet.split import Batch, RowKey, Split
from ..._supernet.torch_tensors import to_device
from ..distil import agreement
from ..distil.agreement import Answers
from ..distil.distance import DIRECTIONS, DISTANCE, VALUES, Comparison, floats_in
from ..distil.distillation import Teacher
from ..split.data import REPORT, Rows, texts_in, widened
from ..trace.preparation import Prepared
from ..trace.tracing import call_of
from ..user_types import Result
from . import scores
from .scores import Estimate, Score

NEIGHBOURS, ORDER = "neighbours", "order"
_NEIGHBOURS, _ROWS_PER_NEIGHBOUR, _MOST_SEARCHED = 10, 20, 5000


@dataclasses.dataclass(frozen=True)
class Findings:
    """A model beside the original, on the rows of one split.

    Attributes:
        keys: the number of each row in the user's data, if it has one.
        texts: the text or the pair of each row, if the data has those.
        lengths: the tokens of each row, if the batches have a mask.
    """

    answers: Sequence[Answers]
    keys: Sequence[RowKey]
    texts: Sequence[tuple[str, ...]]
    lengths: Sequence[int]

    @property
    def units(self) -> Sequence[Hashable]:
        """The pairs of one query are no independent rows."""
        return [texts[0] for texts in self.texts]

    @functools.cached_property
    def scores(self) -> dict[str, Score]:
        found = agreement.scores_of(self.answers)
        if found and len((first := self.answers[0]).rows) == first.count:
            if first.output.kind == DIRECTIONS and _ROWS_PER_NEIGHBOUR <= first.count <= _MOST_SEARCHED:
                found[NEIGHBOURS] = _kept_neighbours(first)
            elif first.output.kind == VALUES and first.own.shape[1] == 1 and len({*self.units}) < len(self.units):
                found[ORDER] = _kept_order(first, self.units)
        return found

    @functools.cached_property
    def estimates(self) -> dict[str, Estimate]:
        found = {name: Estimate.of(score, self.units, *[1] * (name != DISTANCE)) for name, score in self.scores.items()}
        if distance := found.get(DISTANCE):
            found[DISTANCE] = dataclasses.replace(distance, low=max(distance.low, 0))
        return found

    @property
    def chance(self) -> float:
        return sum(one.chance() for one in self.answers) / len(self.answers)


def _kept_neighbours(answers: Answers) -> Score:
    """Returns the share of each row's nearest rows that stay so."""
    count = min(_NEIGHBOURS, answers.count // _ROWS_PER_NEIGHBOUR)
    own, original = (
        (vectors @ vectors.T).fill_diagonal_(-2).topk(count).indices
        for vectors in (F.normalize(answers.own), F.normalize(answers.original))
    )
    return scores.mean((own[:, :, None] == original[:, None]).any(2).float().mean(1), answers=answers.count * count)


def _kept_order(answers: Answers, queries: Sequence[Hashable]) -> Score:
    """Returns the share of the pairs of one query's rows that keep their order."""
    rows = collections.defaultdict(list)
    for row, query in enumerate(queries):
        rows[query].append(row)
    kept, pairs = torch.zeros(answers.count), torch.zeros(answers.count)
    for own in rows.values():
        first, second = ((values[own] - values[own].T).sign() for values in (answers.own, answers.original))
        kept[own], pairs[own] = ((first == second) & (second != 0)).float().sum(1), (second != 0).float().sum(1)
    return scores.mean(kept, pairs, answers=int(pairs.sum()) // 2)


class Examiner:
    """Keeps the original's answers for all models and files of a call.

    Attributes:
        data: the call's, with the rows that its models have never met.
    """

    def __init__(self, prepared: Prepared, data: Rows) -> None:
        self.data, self._prepared, self._original = data, prepared, prepared.original
        self._teacher = Teacher(prepared.space.elastic.program, prepared.goal, self._original.device)
        self._answers: dict[Hashable, dict[str, torch.Tensor]] = {}

    @property
    def main(self) -> str:
        """The split of the numbers that have no prefix."""
        return REPORT if self.data.reported else "valid"

    def split(self, name: str, has_own_types: bool = False) -> Split:
        data = dataclasses.replace(self.data, widens=self.data.widens and not has_own_types)
        if trimming := self._original.request.trimming:
            data = dataclasses.replace(data, collate=trimming.collate)
        return data.splits(with_report=True)[name]

    @torch.no_grad()
    def findings(
        self,
        model: torch.nn.Module,
        name: str,
        has_own_types: bool = False,
        comparison: Comparison | None = None,
        is_original: bool = False,
    ) -> Findings:
        """Runs a model that is called like the original. With its own types, batches keep their 16 bits.

        Args:
            is_original: whether it has all tokens, even if the smaller models have fewer.
        """
        original, goal, split = self._original, self._prepared.goal, self.split(name, has_own_types)
        comparison, jobs = comparison or goal.comparison, split.jobs(original.seed, self.data.batch_size)
        batches, keys, lengths = list[list[Answers]](), list[RowKey](), list[int]()
        for (rows, count), (_, step, own_keys) in zip(split.counted(jobs), jobs if comparison.outputs else ()):
            batch = to_device(rows, original.device)
            call = call_of(model, goal.task.loss, batch)
            masks, count = goal.padding.masks(call, batch), original.rows_in(call, count)
            if trimming := original.request.trimming:
                expected, answer = self._untrimmed(batch, (name, step)), functools.partial(goal.task.loss, model)
                own = widened(answer(batch) if is_original else trimming.answer(answer, batch, comparison))
                expected = expected if is_original else trimming.expected(expected, comparison)
            else:
                expected = self._teacher.outputs(self._teacher.leaves(call, masks), widened(batch))
                own = widened(comparison.read(model, batch) if comparison.read else call.repeat(model))
            if found := agreement.answers_in(comparison, own, expected, masks, count):
                batches.append(found)
                keys += own_keys if len(own_keys) == count and not original.has_batches else [None] * count
                lengths += masks.lengths() or _widths(call.tensors()[0])
        given = self.data.parts.get(name, self.data.parts["train"])
        texts = texts_in([given[key] for key in keys]) if isinstance(given, list) and None not in keys else []
        return Findings(agreement.by_output(batches), keys, texts, lengths if len(lengths) == len(keys) else [])

    def _untrimmed(self, batch: Batch, key: Hashable) -> Result:
        """Returns the answer of the original with all its tokens. Logits of words are too large to remember."""
        goal = self._prepared.goal
        answer = self._answers.get(key) or floats_in(goal.task.loss(self._usual, batch))
        if not any(output.has_words for output in goal.comparison.outputs):
            self._answers[key] = answer
        return answer

    @functools.cached_property
    def _usual(self) -> torch.nn.Module:
        return self._original.usual()


def _widths(first: torch.Tensor) -> list[int]:
    """Tokens without a mask fill their rows."""
    is_tokens = first.dim() == 2 and not first.is_floating_point()
    return list(itertools.repeat(first.shape[1], len(first))) if is_tokens else []
