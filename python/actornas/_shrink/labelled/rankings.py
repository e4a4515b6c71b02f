"""Scores a model of scores or of vectors: by the order of each query's passages, or by that of scored rows."""

from __future__ import annotations

import dataclasses
import importlib
import statistics
from collections.abc import Sequence

import torch
from torch.nn import functional as F

from .. import packages
from ..errors import DataError
from ..head import Head
from ..libraries.library import VECTORS
from ..report import scores
from ..report.scores import Score
from ..request import Fields
from .records import LABELS, File, Record
from .task import Example, Runner, Scored, Task, inputs_in, label_field, pair_field, text_field

_RANKS = 10


def of(head: Head, file: File, given: Fields, has_pairs: bool) -> Task:
    """Labels that are whole numbers are relevances if the queries repeat. Without labels, each passage is relevant."""
    packages.require("This score", "scikit-learn", "scipy")
    if not (has_pairs or head.task == VECTORS):
        return Correlation(head, file, given, has_pairs)
    if not (given.label or file.find(LABELS)):
        return Ranking(head, file, given)
    labels = [record.number(label_field(file, given)) for record in file.records]
    queries = {record.text(text_field(file, given)) for record in file.records}
    are_relevances = all(label.is_integer() and label >= 0 for label in labels)
    is_ranking = are_relevances and (3 * len(queries) <= 2 * len(labels) or len({*labels}) == 1)
    return Ranking(head, file, given) if is_ranking else Correlation(head, file, given, True)


class Correlation(Task):
    """The score of two vectors is their cosine."""

    def __init__(self, head: Head, file: File, given: Fields, has_pairs: bool) -> None:
        super().__init__(head)
        rows, field = zip(file.records, inputs_in(file, given, has_pairs)), label_field(file, given)
        self.examples = [Example(record, inputs, record.number(field)) for record, inputs in rows]

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        if self.head.task == VECTORS:
            sides = (runner.of_rows(self.head.collate, [one.inputs[side] for one in examples]) for side in (0, 1))
            found = F.cosine_similarity(next(sides), next(sides))
        else:
            found = runner.of_rows(self.head.collate, [one.row for one in examples])[:, 0]
        pairs = torch.stack([found.double(), torch.tensor([one.label for one in examples], dtype=torch.float64)], 1)
        ranks = importlib.import_module("scipy.stats").rankdata

        def spearman(weights: torch.Tensor) -> torch.Tensor:
            samples = (pairs.repeat_interleave(own.long(), 0).numpy() for own in weights)
            return torch.stack([torch.from_numpy(ranks(own, axis=0)).T.corrcoef()[0, 1] for own in samples])

        return Scored({"spearman": Score(spearman, len(examples))})


class Ranking(Task):
    """A reranker orders the passages of each query, and an embedder all passages of the file."""

    def __init__(self, head: Head, file: File, given: Fields) -> None:
        super().__init__(head)
        query, passage = text_field(file, given), pair_field(file, given)
        label = label_field(file, given) if given.label or file.find(LABELS) else None
        found: dict[str, Example] = {}
        for record in file.records:
            own = found.setdefault(record.text(query), Example(record, (record.text(query),), {})).label
            negatives = (name for name, value in record.fields.items() if "negative" in name and value)
            own.update(dict.fromkeys((text for name in negatives for text in _passages(record, name)), 0))
            own.update(dict.fromkeys(_passages(record, passage), record.number(label) if label else 1))
        self._passages = list(dict.fromkeys(text for one in found.values() for text in one.label))
        self.examples = [one for one in found.values() if any(one.label.values())]
        if head.task != VECTORS and all(all(one.label.values()) for one in self.examples) or not self.examples:
            raise DataError(
                f"No query of {file.name} has both a relevant and another passage, so no order is wrong. "
                "Give each query several rows, with the label 1 for a relevant passage and 0 for the others."
            )

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        ndcg = importlib.import_module("sklearn.metrics").ndcg_score
        gains, ranks = [], []
        for example, passages, found in zip(examples, *self._ranked(examples, runner)):
            labels = torch.tensor([float(example.label.get(text, 0)) for text in passages])
            gains.append(ndcg(labels[None].numpy(), found[None].numpy(), k=_RANKS) if len(passages) > 1 else 1)
            # A tie with another passage counts against the model.
            rank = 1 + int((found[labels == 0] >= found[labels > 0].max()).sum())
            ranks.append((rank <= _RANKS) / rank)
        means = (scores.mean(torch.tensor(values), answers=len(examples)) for values in (gains, ranks))
        return Scored(dict(zip(("ndcg", "mrr"), means)))

    def chance(self, examples: Sequence[Example]) -> float:
        """Equal scores stand for any order. Among all passages of a file, that finds hardly any."""
        if self.head.task == VECTORS:
            return 0
        ndcg = importlib.import_module("sklearn.metrics").ndcg_score
        rows = ([*one.label.values()] for one in examples)
        return statistics.fmean(ndcg([own], [[0] * len(own)], k=_RANKS) if own[1:] else 1 for own in rows)

    def _ranked(self, examples: Sequence[Example], runner: Runner) -> tuple[list[list[str]], Sequence[torch.Tensor]]:
        """Returns the passages of each query, and their scores."""
        if self.head.task != VECTORS:
            passages = [list(one.label) for one in examples]
            pairs = [[one.row, text] for one in examples for text in one.label]
            return passages, torch.split(runner.of_rows(self.head.collate, pairs)[:, 0], [*map(len, passages)])
        head = self.head
        queries = F.normalize(runner.of_rows(head.queries or head.collate, [one.row for one in examples]))
        vectors = F.normalize(runner.of_rows(head.passages or head.collate, self._passages))
        return [self._passages] * len(examples), (queries @ vectors.T).unbind()


def _passages(record: Record, name: str) -> list[str]:
    values = value if isinstance(value := record.parsed(name), list) else [record.value(name)]
    return [dataclasses.replace(record, fields={name: one}).text(name) for one in values]
