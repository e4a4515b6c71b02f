"""Measures the user's `loss` and `evaluate` on the models of shrink(), as load() returns them."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..._job.copies import copy_of, unwrapped
from ..._job.measuring import Measurement
from ..._job.scoring import Scorer
from ..distil.distance import DISTANCE
from ..report.assessment import Assessment
from ..report.examination import Examiner
from ..trace.preparation import Prepared

if TYPE_CHECKING:
    import torch


class LastNumbers:
    """The rows that report take the place of `valid`."""

    def __init__(self, prepared: Prepared, examiner: Examiner) -> None:
        self.warnings: list[str] = []
        self._prepared, self._original, self._examiner = prepared, prepared.original, examiner

    def of_original(self) -> dict[str, float]:
        """The preparation has measured it on `valid`, with 32 bits."""
        original, seen = self._original, self._prepared.quality
        if original.types and not original.training:
            return self._measured("original", copy_of(unwrapped(original.request.model)), seen, True)
        return self._measured("original", original.usual(), seen, False) if self._examiner.data.reported else seen

    def as_measured(self, module: torch.nn.Module, is_graph: bool) -> torch.nn.Module | None:
        """Returns a module that is measured with its own types, unless it must run as its trace does."""
        return None if is_graph or self._original.training else module

    def of(
        self, bound: float, module: torch.nn.Module, is_graph: bool, seen: Mapping[str, float], own: Assessment
    ) -> dict[str, float]:
        original, has_own_types = self._original, self.as_measured(module, is_graph) is not None
        module = module if has_own_types or is_graph else original.as_traced(module, original.device)
        numbers = {**seen, **own.numbers}
        if not original.has_loss:
            numbers |= {f"{part}loss": numbers[name] for part in ("", "test_") if (name := part + DISTANCE) in numbers}
        return self._measured(f"model within {bound:g}", module, numbers, has_own_types)

    def _measured(
        self, title: str, module: torch.nn.Module, seen: Mapping[str, float], has_own_types: bool
    ) -> dict[str, float]:
        original, task, examiner = self._original, self._original.task, self._examiner
        if not (original.has_loss or task.evaluate):
            return dict(seen)
        names = {"valid": examiner.main} | ({"test": "test"} if "test" in original.splits else {})
        splits = {part: examiner.split(name, has_own_types) for part, name in names.items()}
        task = task if original.has_loss else dataclasses.replace(task, loss=lambda model, batch: 0.0)
        measurement = Measurement(
            lambda: Scorer(task), splits, examiner.data.batch_size, original.seed, original.device
        )
        wanted = {name: own for name, own in seen.items() if original.has_loss or name not in ("loss", "test_loss")}
        # Other rows give other numbers, and `evaluate` may replace one of the comparison.
        silent = {name for name in wanted if examiner.data.reported and not name.startswith("test_")}
        silent |= {part + name for name in self._prepared.goal.comparison.ideal() for part in ("", "test_")}
        found = measurement.corrected(title, lambda: module, wanted, silent)
        self.warnings += [text for text in measurement.warnings if text not in self.warnings]
        return {**seen, **found}
