"""What the supernets of search_model() and shrink() share."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from .._supernet.recipe import Choices
from .._supernet.server import Server
from .._supernet.split import Job
from .._supernet.totals import Numbers
from .folder import DATA
from .scoring import Scorer
from .training_check import row_with_gaps


class JobServer(Server):
    """Measures with a Scorer, and records beside each model which data it is for."""

    _scorer: Scorer
    _fingerprints: Mapping[str, str] | None

    def _numbers(self, evaluate: Callable[[Any], Any], data: str, jobs: list[Job]) -> Numbers:
        numbers = self._scorer.numbers(evaluate, self._splits[data], jobs)
        self._averaged = self._scorer.averaged
        if numbers["loss"] is None:  # the check before the search may not have read that far
            found = (row_with_gaps(self._splits[data], rows) for _, _, rows in jobs)
            if (row := next((one for one in found if one is not None), None)) is not None:
                self._doubts[f"A loss is not finite, and {data} has NaN or infinite values, as in row {row}"] = None
        return numbers

    def _export(self, choices: Choices, folder: str) -> dict[str, Any]:
        self._scorer.forget()
        if self._fingerprints:
            Path(folder, DATA).write_text(json.dumps(self._fingerprints, indent=2) + "\n", encoding="utf-8")
        return super()._export(choices, folder)
