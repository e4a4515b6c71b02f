"""Measures how close a smaller model is to the original, and how sure a comparison of two models is."""

from __future__ import annotations

import dataclasses
import math
import statistics
from collections.abc import Callable, Sequence
from typing import Any

import torch

from ..._job.scoring import Scorer
from ..._supernet import split
from ..._supernet.split import Batch
from ..._supernet.totals import Numbers
from ..trace.network import Network
from .agreement import Answers, answers_in, numbers_of
from .distance import DISTANCE
from .distillation import Part, Teacher


@dataclasses.dataclass(frozen=True)
class Measurement:
    """The numbers of a model, and its loss on each batch."""

    numbers: Numbers
    batches: Sequence[float] = ()

    @property
    def loss(self) -> float:
        loss = self.numbers["loss"]
        return math.inf if loss is None else loss

    def paired_error(self, other: Measurement) -> float:
        """Returns the standard error of the difference between two losses on the same batches; 0 if unknown."""
        differences = [own - theirs for own, theirs in zip(self.batches, other.batches)]
        if len(differences) < 2 or not all(map(math.isfinite, differences)):
            return 0
        return statistics.stdev(differences) / math.sqrt(len(differences))


class Judge(Scorer):
    """Adds to the user's numbers how close a model is to the original. Without a loss, the distance is the loss.

    Attributes:
        losses: that of each batch of the latest measurement.
    """

    def __init__(self, teacher: Teacher, progress: Callable[[], object] = lambda: None) -> None:
        super().__init__(dataclasses.replace(teacher.goal.task, loss=self._loss), progress)
        self.losses: list[float] = []
        self._teacher = teacher
        self._batches: list[list[Answers]] | None = None

    def of_network(self, network: Network, batch: Batch) -> dict[str, float]:
        return self.of_batch(Part(network, self._teacher.goal.padding, batch), batch)

    def _loss(self, student: Part, batch: Batch) -> torch.Tensor | float:
        teacher, goal = self._teacher, self._teacher.goal
        loss = goal.task.loss(student, batch)
        if self._batches is not None and goal.comparison.outputs:  # or else the batch only gives statistics
            own = student.passes[0]
            pair = (teacher.outputs(leaves, batch) for leaves in (own.leaves, teacher.leaves(own.call, own.masks)))
            self._batches.append(answers_in(goal.comparison, next(pair), next(pair), own.masks, 1))
        return loss if goal.has_loss else 0.0

    def numbers(
        self, score: Callable[[Batch], Any], data: split.Split, jobs: list[split.Job], only_loss: bool = False
    ) -> Numbers:
        batches: list[list[Answers]] = []
        losses: list[float] = []

        def noted(batch: Batch) -> Any:
            losses.append((scored := score(batch))["loss"])
            return scored

        self._batches = batches
        try:
            numbers = super().numbers(noted, data, jobs, only_loss)
        finally:
            self._batches = None
        batches, self.losses = batches[-len(jobs) :], losses[-len(jobs) :]  # a replay that fails reads them twice
        own = numbers_of(batches)
        if not self._teacher.goal.has_loss:
            numbers["loss"] = own.get(DISTANCE)
            self.losses = [
                statistics.fmean(float(one.distances / one.positions) for one in own) for own in batches if own
            ]
        return numbers | {name: value for name, value in own.items() if name not in numbers}
