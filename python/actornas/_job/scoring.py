"""Measures a model with the user's `loss` and `evaluate`."""

from __future__ import annotations

import contextlib
import functools
import math
import warnings
from collections.abc import Callable
from typing import Any

from .._supernet.recipe import as_number
from .._supernet.split import Job, Split
from .._supernet.totals import Numbers, Totals, differ, mean
from .replay import Replay
from .task import Task

# The share by which a number may change if each row comes twice, as an unbiased variance does.
_DOUBLED = 0.02
_ROUNDING = 1e-6


class Scorer:
    """Averages the loss over batches. The numbers of `evaluate` are those of all rows at once, where that is possible.

    Attributes:
        averaged: the other numbers of the latest measurement that are means over several batches.
    """

    def __init__(self, task: Task, progress: Callable[[], None] = lambda: None) -> None:
        self.averaged: set[str] = set()
        self._task, self._progress = task, progress
        self._evaluation: _Evaluation | None = None

    def of_batch(self, model: Any, batch: Any) -> dict[str, float]:
        loss = as_number(self._task.loss(model, batch), "The result of loss")
        if self._evaluation:
            self._evaluation.add(model, batch)
        return {"loss": loss}

    def numbers(self, score: Callable[[Any], Any], split: Split, jobs: list[Job], only_loss: bool = False) -> Numbers:
        """Measures some batches. `score` passes each to `of_batch`, with the model."""
        counts, losses = [len(rows) for _, _, rows in jobs], []
        evaluation = _Evaluation(self._task.evaluate, counts) if self._task.evaluate and not only_loss else None
        self._evaluation = evaluation
        try:
            # A metric warns of each batch that lacks a class, and of each model that predicts only one.
            with warnings.catch_warnings():
                warnings.filterwarnings("ignore", module="sklearn|scipy|numpy|torchmetrics")
                for batch, _ in split.counted(jobs):
                    losses.append(score(batch)["loss"])
                    self._progress()
                others, self.averaged = evaluation.numbers() if evaluation else ({}, set())
        finally:
            self._evaluation = None
        loss = {"loss": mean(losses, counts)}
        return loss | others | loss

    def sample(self, score: Callable[[Any], Any], split: Split, jobs: list[Job], size: int, needed: str) -> Numbers:
        """Measures some batches, or all if those give no value for a number, as for AUC if they lack a class."""
        with contextlib.suppress(ValueError, ZeroDivisionError):
            if (numbers := self.numbers(score, split, jobs)).get(needed, 0) is not None:
                return numbers
        return self.numbers(score, split, split.jobs(jobs[0][0], size))


class _Evaluation:
    """The calls of `evaluate` in one measurement."""

    def __init__(self, evaluate: Callable[[Any, Any], Any], counts: list[int]) -> None:
        self._counts = counts
        self._replay = Replay(evaluate, counts)
        self._evaluate = self._replay.record if counts[1:] else evaluate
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
        whole: Numbers = {}
        if self._counts[1:] and (averaged or self._error):
            with contextlib.suppress(Exception):  # it needs a value that the replay lacks
                whole = self._whole(averaged)
        if self._error and not (whole and whole.keys() >= numbers.keys()):
            raise self._error
        # A mean keeps its last bits.
        numbers |= {name: one for name, one in whole.items() if differ(one, numbers.get(name, math.nan), _ROUNDING)}
        return numbers, averaged.keys() - {"loss", *whole} if self._counts[1:] else set()

    def _whole(self, averaged: dict[str, list[float]]) -> Numbers:
        @functools.cache
        def replayed(*batches: int) -> Numbers:
            return Totals().add(self._replay.result(batches)).numbers()

        def is_sound(name: str) -> bool:
            """Doubling a batch changes a time, a count, and all if `evaluate` sorts rows or draws random numbers."""
            finite = [pair for pair in zip(averaged.get(name, ()), self._succeeded) if math.isfinite(pair[0])]
            extremes = (min(finite), max(finite)) if finite else ()
            return not any(differ(value, replayed(place, place)[name], _DOUBLED) for value, place in extremes)

        if self._succeeded and (not any(map(is_sound, averaged or [""])) or self._replay.compares_rows(self._succeeded[0])):
            return {}
        return {name: value for name, value in replayed(*range(len(self._counts))).items() if is_sound(name)}
