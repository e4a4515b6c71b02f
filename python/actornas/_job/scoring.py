"""Measures a model with the user's `loss` and `evaluate`."""

from __future__ import annotations

import contextlib
import functools
import math
import warnings
from collections.abc import Callable, Iterator
from typing import Any

from .._supernet.recipe import as_number
from .._supernet.split import Job, Split
from .._supernet.totals import Numbers, Totals, differ, mean
from .replay import Replay
from .task import Task

# Some batches with low and with high values show whether a number changes if each row comes several times.
_PROBED, _COPIES = 4, 4
# So many show whether a number depends on the rows that topk or argmax choose.
_TURNED = 16
_ROUNDING = 1e-4


@contextlib.contextmanager
def silent_metrics() -> Iterator[None]:
    """A metric warns of each batch that lacks a class, and of each model that predicts only one."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", module="sklearn|scipy|numpy|torchmetrics")
        yield


class Scorer:
    """Averages the loss over batches. The numbers of `evaluate` are those of all rows at once, where that is possible.

    Where the batches are groups, they are averaged too.

    Attributes:
        averaged: the other numbers of the latest measurement that are means over several batches.
        of_batches: for the numbers of all rows, the value and the rows of each batch, if that measurement has computed
            them.
    """

    def __init__(self, task: Task, progress: Callable[[], Any] = lambda: None) -> None:
        self.averaged: set[str] = set()
        self.of_batches: dict[str, list[tuple[float, int]]] = {}
        self.task, self._progress = task, progress
        self._add: Callable[[Any, Any], Any] | None = None
        self.forget()

    def forget(self) -> None:
        """Lets the next measurement check the replay again."""
        self._calls = 0
        self._proven: set[str] = set()

    def of_batch(self, model: Any, batch: Any) -> dict[str, float]:
        loss = as_number(self.task.loss(model, batch), "The result of loss")
        if self._add:
            self._add(model, batch)
        return {"loss": loss}

    def numbers(self, score: Callable[[Any], Any], split: Split, jobs: list[Job], only_loss: bool = False) -> Numbers:
        """Measures some batches. `score` passes each to `of_batch`, with the model."""
        counts, evaluate = [len(rows) for _, _, rows in jobs], self.task.evaluate
        self.averaged, self.of_batches = set(), {}

        def read(add: Callable[[Any, Any], Any] | None) -> Numbers:
            self._add, losses = add, []
            try:
                for batch, _ in split.counted(jobs):
                    losses.append(score(batch)["loss"])
                    self._progress()
            finally:
                self._add = None
            return {"loss": mean(losses, counts)}

        if only_loss or not evaluate:
            return read(None)
        with silent_metrics():
            joins = len(counts) > 1 and not split.has_groups
            if self._calls and joins:  # a metric may take far longer than the model, so no batch computes it
                with contextlib.suppress(Exception):
                    replay = Replay(evaluate, counts)
                    loss = read(functools.partial(replay.record, calls=self._calls))
                    others = Totals().add(replay.result(range(len(counts)))).numbers()
                    if all(name in self._proven for name, value in others.items() if value):
                        return loss | others | loss
            evaluation = _Evaluation(evaluate, counts, joins)
            loss = read(evaluation.add)
            others, self.averaged = evaluation.numbers()
        self.of_batches = evaluation.of_batches()
        if joins:
            is_plain = evaluation.whole == others and not evaluation.may_be_rank
            self._calls = (evaluation.replay.calls or 0) if is_plain else 0
            self._proven |= {name for name, value in evaluation.whole.items() if value}  # a 0 proves nothing
        return loss | others | loss

    def sample(self, score: Callable[[Any], Any], split: Split, jobs: list[Job], size: int, needed: str) -> Numbers:
        """Measures some batches, or all if those give no value for a number, as for AUC if they lack a class."""
        with contextlib.suppress(ValueError, ZeroDivisionError):
            if (numbers := self.numbers(score, split, jobs)).get(needed, 0) is not None:
                return numbers
        return self.numbers(score, split, split.jobs(jobs[0][0], size))


class _Evaluation:
    """Runs `evaluate` on each batch, and checks a replay against the results."""

    def __init__(self, evaluate: Callable[[Any, Any], Any], counts: list[int], joins: bool) -> None:
        self._counts, self._joins = counts, joins
        self.may_be_rank = False
        self.replay = Replay(evaluate, counts)
        self._evaluate = self.replay.record if joins else evaluate
        self.whole: Numbers = {}
        self._totals = Totals()
        self._succeeded: list[int] = []
        self._failed = 0
        self._error: Exception | None = None

    def add(self, model: Any, batch: Any) -> None:
        place = len(self._succeeded) + self._failed
        try:
            result = self._evaluate(model, batch)
        except (ValueError, ZeroDivisionError) as error:  # only this batch may lack a class
            self._error, self._failed = self._error or error, self._failed + 1
        else:
            self._totals.add(result, self._counts[place])
            self._succeeded.append(place)

    def numbers(self) -> tuple[Numbers, set[str]]:
        """Returns the numbers, and the names of those that remain means."""
        numbers, averaged = self._totals.numbers(), self._totals.averaged()
        if self._joins and (averaged or self._error):
            with contextlib.suppress(Exception):  # it needs a value that the replay lacks
                self.whole = self._whole(averaged)
        if self._error and not (self.whole and self.whole.keys() >= numbers.keys()):
            raise self._error
        return numbers | self.whole, averaged.keys() - {"loss", *self.whole} if self._counts[1:] else set()

    def of_batches(self) -> dict[str, list[tuple[float, int]]]:
        values, counts = self._totals.averaged(), [self._counts[place] for place in self._succeeded]
        finite = {name: [one for one in zip(own, counts) if math.isfinite(one[0])] for name, own in values.items()}
        return {name: own for name, own in finite.items() if own and name in self.whole}

    def _whole(self, averaged: dict[str, list[float]]) -> Numbers:
        @functools.cache
        def replayed(*batches: int) -> Numbers:
            return Totals().add(self.replay.result(batches)).numbers()

        @functools.cache
        def is_sound(name: str) -> bool:
            """Copies of the rows change a time, a count and a rank.

            They change all numbers if `evaluate` sorts rows or draws random numbers.
            """
            finite = sorted(pair for pair in zip(averaged.get(name, ()), self._succeeded) if math.isfinite(pair[0]))
            for value, place in {*finite[:_PROBED], *finite[-_PROBED:]}:
                if differ(value, replayed(*[place] * _COPIES)[name], _ROUNDING):
                    return False
            return name not in by_best_rows

        def is_rank(name: str) -> bool:
            """Whether one row decides, as in a top hit: of two batches, now the worse and now the better one counts."""
            finite = sorted(pair for pair in zip(averaged.get(name, ()), self._succeeded) if math.isfinite(pair[0]))
            pairs = [(low, high) for low, high in zip(finite[:_TURNED], finite[::-1]) if low[0] < high[0]]
            if not pairs or whole[name] not in averaged[name]:
                return False
            self.may_be_rank = True
            joined = [(low, high, replayed(first, second)[name]) for (low, first), (high, second) in pairs]
            return any(both == low for low, _, both in joined) and any(both == high for _, high, both in joined)

        has_pairs, picks = self.replay.inspect(self._succeeded[0]) if self._succeeded else (False, set())
        if has_pairs:
            return {}
        by_best_rows = set()
        for batches in [range(len(self._counts)), *([one] for one in self._succeeded[:_TURNED])] if picks else ():
            usual, turned = replayed(*batches), Totals().add(self.replay.with_other_rows(batches, picks)).numbers()
            by_best_rows |= {name for name in usual if differ(usual[name], turned[name], _ROUNDING)}
        if self._succeeded and not any(map(is_sound, averaged or [""])):
            return {}
        whole = replayed(*range(len(self._counts)))
        # The columns of a function are exact already, unless a batch has failed.
        wanted = [name for name in whole if name in averaged or self._error]
        return {name: whole[name] for name in wanted if is_sound(name) and not is_rank(name)}
