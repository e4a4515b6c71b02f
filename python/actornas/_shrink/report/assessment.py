"""All that is reported about the quality of one model, and whether that model may be used."""

from __future__ import annotations

import dataclasses
import json
import math
import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..._client.wording import counted
from ..._job.folder import QUALITY
from ..distil.distance import AGREEMENT, DISTANCE, SIMILARITY
from ..labelled.scoring import Compared
from ..search import quality
from . import losses
from .examination import Findings
from .losses import Table, interval, with_interval
from .scores import Estimate

# A model is ruined if it has lost this share of what sets the original apart from a constant answer.
_RUINED = 0.5
# It is not if the user's own loss or score has changed by less than this share.
_INTACT = 0.1


@dataclasses.dataclass(frozen=True)
class Assessment:
    """A model in one format.

    Attributes:
        findings: those on the rows that give the numbers without a prefix.
        tested: those on the rows of `test`, if any.
        compared: those on the rows of a labelled file, if any.
    """

    findings: Findings
    tested: Findings | None = None
    compared: Compared | None = None

    @property
    def estimates(self) -> dict[str, Estimate]:
        others = self.compared or self.tested
        return self.findings.estimates | {
            f"test_{name}": own for name, own in (others.estimates if others else {}).items()
        }

    @property
    def numbers(self) -> dict[str, float]:
        return {name: estimate.value for name, estimate in self.estimates.items()}

    @property
    def intervals(self) -> dict[str, list[float]]:
        return {name: ends for name, estimate in self.estimates.items() if (ends := estimate.interval)}

    @property
    def changes(self) -> dict[str, dict[str, Any]]:
        """The paired differences from the original's scores."""
        found = self.compared.changes if self.compared else {}
        return {f"test_{name}": {"points": finite(own.value), "interval": own.interval} for name, own in found.items()}

    def of_original(self) -> dict[str, float]:
        scores = self.compared.original.scores if self.compared else {}
        ideal = {name: float(not name.endswith(DISTANCE)) for name in self.numbers}
        return ideal | {f"test_{name}": score.value() for name, score in scores.items()}

    def ruin(self, seen: Mapping[str, float], usual_loss: float | None) -> str | None:
        """Says how a model is ruined, if it is. The user's own score or loss outranks the agreement.

        Args:
            seen: its numbers on the rows that have chosen it. They halve the noise.
        """
        if self.compared and (kept := self.compared.kept()) is not None:
            own, original = self.compared.own.main.value(), self.compared.original.main.value()
            if not kept >= _RUINED:
                return f"its {self.compared.name} is {own:.4g}, and the original's is {original:.4g}"
            if kept >= 1 - _INTACT:
                return None
        if usual_loss is not None and seen["loss"] <= usual_loss + _INTACT * abs(usual_loss):
            return None
        if not (own_agreement := self.findings.estimates.get(AGREEMENT)):
            return None
        value, chance = own_agreement.value, self.findings.chance
        other = value if seen.get(AGREEMENT) is None else seen[AGREEMENT]
        if (value + other + own_agreement.error) / 2 >= 1 - _RUINED * (1 - chance):
            return None
        return f"its agreement with the original is only {value:.2f}, where a constant answer has {chance:.2f}"

    def contradiction(self, at_least: Mapping[str, float], max_loss: float | None) -> str | None:
        """Says if the rows that chose nothing show that a model misses its goal."""
        if self.compared and max_loss and self.compared.loss.low > max_loss:
            return f"on the rows that report, it loses {with_interval(self.compared.loss, '.1f')}"
        for name, estimate in self.findings.estimates.items():
            if name in at_least and quality.shortfall({name: estimate.high}, {name: at_least[name]}):
                return f"on the rows that report, it has the {name} {with_interval(estimate)}"
        return None

    def sentences(self, subject: str, file: str) -> Iterator[str]:
        """Gives the main numbers with their intervals."""
        if compared := self.compared:
            change, unit = (
                with_interval(compared.changes[compared.name], "+.1f"),
                "%" if compared.is_relative else "points",
            )
            rows = counted(len(compared.examples), "row")
            yield f"{subject} changes the {compared.name} by {change} {unit}, on {rows} of {file}."
        shown = {name: own for name, own in self.findings.estimates.items() if name not in (DISTANCE, SIMILARITY)}
        if numbers := " and ".join(f"the {name} {with_interval(own)}" for name, own in shown.items()):
            yield f"{'It' if compared else subject} has {numbers}."

    def table(self, caption: str) -> Table:
        usual, changes, rows = self.of_original(), self.compared.changes if self.compared else {}, []
        for name, estimate in self.estimates.items():
            change = changes.get(name.removeprefix("test_"))
            values = losses.number(usual[name], "#.4g"), losses.number(estimate.value, "#.4g")
            rows.append(
                [name, *values, interval(estimate.interval, "#.3g"), with_interval(change, "+.1f") if change else "-"]
            )
        head = ["number", "original", "smaller", "interval", "change"]
        width = len(head) - (not changes)
        return Table("quality", "Quality", caption, head[:width], [row[:width] for row in rows])


def finite(value: float | None) -> float | None:
    return value if value is not None and math.isfinite(value) else None


def write(
    folder: Path,
    own: Assessment,
    numbers: Mapping[str, float],
    usual: Mapping[str, float],
    tables: Sequence[Table],
    fault: str | None,
) -> None:
    """Writes quality.json for nas show, the page and the report. A stored run may be read-only."""
    content = {
        "original": {name: value for name, value in usual.items() if finite(value) is not None},
        "numbers": {name: value for name, value in numbers.items() if finite(value) is not None},
        "intervals": own.intervals,
        "changes": own.changes,
        "fault": fault,
        "tested_lines": [one.record.line for one in own.compared.examples if one.record.line] if own.compared else [],
        "tables": [dataclasses.asdict(table) for table in tables if table.rows],
    }
    if os.access(folder, os.W_OK):
        (part := folder / f".{QUALITY}").write_text(json.dumps(content, indent=1) + "\n", encoding="utf-8")
        part.replace(folder / QUALITY)
