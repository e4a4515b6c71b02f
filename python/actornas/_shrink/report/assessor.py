"""Chooses among the trained sizes and formats on some rows, and reports on others."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import math
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import torch

from ..._job.folder import CHOSEN
from ..deliver import remarks
from ..distil import distance
from ..distil.distance import AGREEMENT, Comparison
from ..distil.distillation import Runs
from ..labelled.scoring import Scoring
from ..results import SmallerModel
from ..search import quality
from ..trace.network import Network
from ..trace.preparation import Prepared
from . import assessment, losses
from .assessment import Assessment
from .examination import Examiner
from .losses import with_interval
from .scores import Estimate

# A file with 8 bits may lose so much agreement, or more if the noise explains that, but never the second number.
_COARSE_LOSS, _MOST_COARSE_LOSS = 0.02, 0.1


@dataclasses.dataclass(frozen=True)
class Choice:
    """The smallest model with the wanted quality, or else the closest one. Then `miss` says what it lacks."""

    bound: float
    note: str
    miss: str | None

    def write(self, best: Path) -> None:
        """Tells `restore`. A stored run may be read-only."""
        with contextlib.suppress(OSError):
            (best / CHOSEN).write_text(json.dumps({"bound": self.bound}) + "\n", encoding="utf-8")


class Assessor:
    """Measures the models and files of one call."""

    def __init__(self, prepared: Prepared, scoring: Scoring | None, layers: Mapping[str, Any]) -> None:
        """`layers` is the run's layers.json. An earlier call may have trained on rows that this one would hold out."""
        data, stored = prepared.original.data, layers.get("call", {}).get("settings", {})
        self.examiner = Examiner(
            prepared, dataclasses.replace(data, reported=min(data.reported, stored.get("reported", 0)))
        )
        self._prepared, self._original, self._scoring = prepared, prepared.original, scoring
        self._at_least, self._max_loss = layers.get("at_least", {}), prepared.original.request.max_loss

    # ---- choosing

    def choice(self, winners: Mapping[float, Mapping[str, Any]], network: Callable[[float], Network]) -> Choice | None:
        """Returns None if the user has given the bounds."""
        if self._scoring and self._max_loss:
            return self._by_loss(self._scoring, self._max_loss, sorted(winners), network)
        if not self._at_least:
            return None
        bound = quality.chosen([(bound, winner["numbers"]) for bound, winner in winners.items()], self._at_least)
        numbers = winners[bound]["numbers"]
        miss = remarks.missed(numbers, self._prepared.quality, self._at_least)
        has_missed = quality.shortfall(numbers, self._at_least)
        return Choice(bound, remarks.trained_sizes(winners, self._at_least), miss if has_missed else None)

    def _by_loss(
        self, scoring: Scoring, most: float, bounds: list[float], network: Callable[[float], Network]
    ) -> Choice:
        """Takes the smallest model that is surely good enough. Without one, it takes the best."""
        tried = {}
        for bound in bounds:
            tried[bound] = scoring.compared(Runs(network(bound), self._prepared.goal.padding), chooses=True)
            if tried[bound].meets(most, is_sure=True):
                break
        else:
            fitting = [bound for bound, own in tried.items() if own.meets(most)]
            bound = (
                max(fitting)
                if fitting
                else min(tried, key=lambda own: (math.isnan(loss := tried[own].loss.value), loss))
            )
        sizes = "; ".join(f"{size:g} of the FLOPs loses {own.loss.value:.1f}" for size, own in tried.items())
        verdict = "meets" if tried[bound].meets(most) else "misses"
        note = f"It {verdict} the limit of {most:g} on the other {len(scoring.choosing):,} rows, which choose: {sizes}."
        note += " To try a smaller size, pass flops." * (len(tried) == 1)
        lost = f"No model loses at most {most:g} of its {tried[bound].name}."
        lost += f" The closest one loses {with_interval(tried[bound].loss, '.1f')}."
        return Choice(bound, note, None if tried[bound].meets(most) else lost)

    def lack_of_coarse(self, exact: torch.nn.Module, coarse: torch.nn.Module, has_goal: bool) -> str | None:
        """Says why the file with 8 bits is not nearly as good as that with 32, if it is not."""
        comparison = self._prepared.goal.comparison
        if not comparison.outputs:
            result = self._original.call(self._original.rows(2)).repeat(exact)
            comparison = Comparison(distance.chosen(result, None, distance.VALUES, False))
        findings = [self.examiner.findings(model, "valid", comparison=comparison) for model in (exact, coarse)]
        if AGREEMENT in findings[0].scores:
            before, after = (own.scores[AGREEMENT] for own in findings)
            lost = Estimate.of(before.minus(after), findings[0].units)
            if not lost.value <= min(_COARSE_LOSS + lost.error, _MOST_COARSE_LOSS):
                return f"its agreement is only {after.value():.3f}, against {before.value():.3f} with 32 bits"
            wanted = {name: least for name, least in self._at_least.items() if name == AGREEMENT and has_goal}
            if quality.shortfall({AGREEMENT: after.value()}, wanted):
                return f"its agreement of {after.value():.3f} misses the goal"
        if self._scoring and self._max_loss and has_goal:
            compared = self._scoring.compared(coarse, chooses=True)
            if not compared.meets(self._max_loss):
                return f"it loses {compared.loss.value:.1f} of its {compared.name}"
        return None

    # ---- reporting

    def of(
        self,
        model: torch.nn.Module,
        own_types: torch.nn.Module | None = None,
        with_test: bool = True,
        is_original: bool = False,
    ) -> Assessment:
        """Measures a model with 32 bits. The comparison prefers the same model with the user's types."""
        compared, has_own_types = (model, False) if own_types is None else (own_types, True)
        names = [self.examiner.main, *["test"] * (with_test and "test" in self._original.splits)]
        findings, *tested = (self.examiner.findings(compared, name, has_own_types, None, is_original) for name in names)
        scored = self._scoring.compared(model, is_original=is_original) if self._scoring else None
        return Assessment(findings, next(iter(tested), None), scored)

    def rows(self, own: Assessment) -> str:
        size = self.examiner.split(self.examiner.main).size
        return remarks.measured_rows(self._prepared, own.findings, bool(self.examiner.data.reported), size)

    def fault(
        self, own: Assessment, model: SmallerModel, seen: Mapping[str, float], choice: Choice | None, calibrated: int
    ) -> str | None:
        if choice and choice.miss:
            return choice.miss
        if choice and (doubt := own.contradiction(self._at_least, self._max_loss)):
            return f"The chosen model misses its goal: {doubt}."
        if ruin := own.ruin(seen, self._prepared.quality["loss"] if self._original.has_loss else None):
            return f"The model within {model.bound:g} is ruined: {ruin}. {remarks.remedies(self._prepared, calibrated)}"
        return None

    def doubts(self, own: Assessment, model: SmallerModel) -> Iterator[str]:
        if model.fault:
            return
        if own.compared and self._max_loss and not own.compared.meets(self._max_loss):
            yield f"loses {with_interval(own.compared.loss, '.1f')} on the rows that report, so it may miss its goal."
        if quality.shortfall(model.numbers, self._at_least):
            numbers = remarks.listed(model.numbers, self._at_least)
            yield f"has {numbers} on the rows that report, so it may miss its goal."
        if any(answers.is_constant for answers in own.findings.answers):
            yield "has an agreement that says nothing: the original gives all measured rows the same answer."

    def write(
        self,
        folder: Path,
        own: Assessment,
        model: SmallerModel,
        numbers: Mapping[str, float],
        usual: Mapping[str, float],
    ) -> list[str]:
        """Gives the run the tables of a model. Returns the notes for the screen."""
        request, found = self._original.request, own.findings
        given = request.data.get(self.examiner.main, request.data["train"])
        has_rows = request.by and None not in found.keys and isinstance(given, list)
        rows = [given[key] for key in found.keys] if has_rows else []
        file = self._scoring.title if self._scoring else ""
        score = f" {next(own.sentences('The model', file))}" if own.compared else ""
        tables = [
            own.table(f"{self.rows(own)}{score} The intervals have 95 %."),
            *(losses.with_labels(own.compared, request.fields.group) if own.compared else ()),
            *losses.without_labels(found, request.head.classes if request.head else (), rows, request.by),
        ]
        assessment.write(folder, own, numbers, usual, tables, model.fault)
        sentences = " ".join(own.sentences(f"The model within {model.bound:g}", file))
        lost = " ".join(table.summary for table in tables if table.summary)
        return [text for text in (sentences, lost) if text]
