"""Shows the number of trials and the best result where nas has no terminal to draw on."""

from __future__ import annotations

import contextlib
import json
import math
import os
import statistics
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

_WIDTH = 20


def in_notebook() -> bool:
    ipython = sys.modules.get("IPython")
    return bool(ipython and hasattr(ipython.get_ipython(), "kernel"))


class Progress:
    """Follows the history of a run. In a notebook, it owns a few lines of the cell's output."""

    def __init__(self, history: Path, keys: Mapping[str, Any]) -> None:
        self._history = history
        self._keys = keys
        self._position = 0
        self._steps: set[int] = set()
        self._rewards: dict[str, list[float]] = {}
        self._confirmed: dict[str, list[float]] = {}
        self._name, self._sign = "reward", 1
        self._display = None
        if in_notebook():
            self._display = sys.modules["IPython"].display.display(self._shown(), raw=True, display_id=True)

    @property
    def in_notebook(self) -> bool:
        return self._display is not None

    def advance(self) -> bool:
        """Reads the new results, and returns whether there were any."""
        before = self._position
        with contextlib.suppress(OSError), self._history.open("rb") as file:
            if self._history.stat().st_size < before:  # a resume has dropped the results after the checkpoint
                self._position, self._steps, self._rewards, self._confirmed = 0, set(), {}, {}
            file.seek(self._position)
            while (line := file.readline()).endswith(b"\n"):
                self._position += len(line)
                with contextlib.suppress(ValueError, KeyError, TypeError):
                    self._add(json.loads(line))
        if self._display and self._position != before:
            self._display.update(self._shown(), raw=True)
        return self._position != before

    def _add(self, trial: Mapping[str, Any]) -> None:
        self._steps.add(trial["step"])
        numbers = trial["numbers"]
        if trial.get("failure") or trial.get("stopped"):
            return
        for limit in self._keys.get("constraints", ()):
            if not float(limit.get("min", -math.inf)) <= numbers[limit["name"]] <= float(limit.get("max", math.inf)):
                return
        goals = self._keys.get("objectives")
        name = goals[0]["name"] if goals else "loss"
        if goals or numbers.get(name) == -trial["reward"]:
            self._name, self._sign = name, 1 if goals and goals[0].get("goal") == "max" else -1
        rewards = self._confirmed if trial.get("confirms") else self._rewards
        rewards.setdefault(str(trial["choices"]), []).append(trial["reward"])
        if trial.get("confirms"):  # earlier results no longer count
            self._rewards = dict(self._confirmed)

    def _shown(self) -> dict[str, str]:
        lines = [self.line()]
        if self._rewards:
            lines.append(f"best choices: {max(self._rewards, key=lambda one: statistics.fmean(self._rewards[one]))}")
        return {"text/plain": "\n".join([*lines, f"folder: {os.path.relpath(self._history.parent)}"])}

    def line(self) -> str:
        count, total = len(self._steps), self._keys.get("budget.evaluations")
        text = f"evaluations so far: {count}"
        if isinstance(total, int) and total > 0:
            text = f"[{'#' * (_WIDTH * min(count, total) // total):.<{_WIDTH}}] {text} of {total}"
        if self._rewards:
            text += f", best {self._name}: {self._sign * max(map(statistics.fmean, self._rewards.values())) + 0:.6g}"
        return text
