"""The trials of a run, as `nas show --json` gives them."""

from __future__ import annotations

import json
import os
import subprocess
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

from .launcher import failure, find


class Architecture(NamedTuple):
    """An architecture with its results. Repeats count by their mean."""

    trial: int
    choices: dict[str, Any]
    numbers: dict[str, float | None]
    feasible: bool


class Trials(list[dict[str, Any]]):
    """A list with a dict for each trial. `pandas.DataFrame(trials)` makes a table of it."""

    def __init__(self, shown: dict[str, Any]) -> None:
        super().__init__({**row, "started": _time(row["started"])} for row in shown["trials"])
        self.folder = Path(shown["folder"])
        self.state: str = shown["state"]
        self.front = [_architecture(one) for one in shown["front"]]
        self._best = _architecture(shown["best"]) if shown["best"] else None

    @property
    def best(self) -> Architecture:
        """The best architecture. Raises LookupError if no trial has a result."""
        if self._best is None:
            raise LookupError(f"No trial in {self.folder} has a result.")
        return self._best

    def __repr__(self) -> str:
        return f"<{len(self)} trials in {self.folder}, {self.state}, best: {self._best}>"


def load(run: str | os.PathLike[str]) -> Trials:
    """Returns the trials of the search with this name or folder. It may still be running."""
    command = [find(), "show", "--json", "--", os.fspath(run)]
    shown = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=False)
    if shown.returncode:
        raise failure(shown.returncode, shown.stderr)
    return Trials(json.loads(shown.stdout))


def _architecture(shown: dict[str, Any]) -> Architecture:
    return Architecture(*(shown[key] for key in Architecture._fields))


def _time(text: str | None) -> datetime | None:
    return datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%f%z") if text else None
