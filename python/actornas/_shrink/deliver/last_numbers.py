"""Measures the models of shrink() as load() returns them."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..._job.calls import Call
from ..._job.copies import copy_of, unwrapped
from ..._job.measuring import Measurement
from ..._job.scoring import Scorer
from ..._supernet.split import Batch
from ..distil.distance import DISTANCE
from ..distil.distillation import Teacher
from ..distil.judging import Judge
from ..split.data import widened
from ..trace.mappings import plain_call
from ..trace.preparation import Prepared
from ..user_types import Result

if TYPE_CHECKING:
    import torch


class LastNumbers:
    """Measures the distance again only if that is cheap, or if the weights have 16 bits.

    Otherwise it would take another pass of the original, although the module is known to compute what its trace does.
    """

    def __init__(self, prepared: Prepared) -> None:
        self.warnings: list[str] = []
        self._prepared, self._original = prepared, prepared.original

    def of_original(self) -> dict[str, float]:
        """The preparation has measured it with 32 bits."""
        original, seen = self._original, self._prepared.quality
        is_due = original.types and not original.training
        return self._measured("original", copy_of(unwrapped(original.request.model)), seen, True) if is_due else seen

    def of(self, bound: float, module: torch.nn.Module, is_graph: bool, seen: Mapping[str, float]) -> dict[str, float]:
        original = self._original
        if original.training and not is_graph:
            module = original.as_traced(module, original.device)
        compares = original.is_cheap or bool(original.types)
        return self._measured(f"model within {bound:g}", module, seen, not (is_graph or original.training), compares)

    def _measured(
        self,
        title: str,
        module: torch.nn.Module,
        seen: Mapping[str, float],
        has_own_types: bool,
        compares: bool = False,
    ) -> dict[str, float]:
        original, task, prepared = self._original, self._original.task, self._prepared
        if not (compares or original.has_loss or task.evaluate):
            return dict(seen)
        data = dataclasses.replace(original.data, widens=original.data.widens and not has_own_types)
        losses = set() if original.has_loss else {"loss", "test_loss"}

        def scorer() -> Scorer:
            if compares:
                return _ModuleJudge(Teacher(prepared.space.elastic.program, prepared.goal, original.device))
            return Scorer(task if original.has_loss else dataclasses.replace(task, loss=lambda model, batch: 0.0))

        measurement = Measurement(scorer, data.splits(), data.batch_size, original.seed, original.device)
        wanted = {name: value for name, value in seen.items() if compares or name not in losses}
        # A tiny distance changes by a large share, which harms nobody.
        found = measurement.corrected(title, lambda: module, wanted, {DISTANCE, f"test_{DISTANCE}", *losses})
        self.warnings += [text for text in measurement.warnings if text not in self.warnings]
        return {**seen, **found}


class _ModuleJudge(Judge):
    """Compares a module, and not its trace."""

    def _loss(self, student: torch.nn.Module, batch: Batch) -> torch.Tensor | float:
        teacher, goal, calls, results = self._teacher, self._teacher.goal, list[Call](), list[Result]()
        with (
            student.register_forward_pre_hook(lambda _, *both: calls.append(plain_call(*both)), with_kwargs=True),
            student.register_forward_hook(lambda _, args, result: results.append(result)),
        ):
            loss = goal.task.loss(student, batch)
        if self._batches is not None and goal.comparison.outputs:
            read, masks = goal.comparison.read, goal.padding.masks(calls[0], batch)
            own = widened(read(student, batch) if read else results[0])
            usual = teacher.outputs(teacher.leaves(calls[0], masks), widened(batch))
            self._batches.append(goal.comparison.numbers(own, usual, masks))
        return loss if goal.has_loss else 0.0
