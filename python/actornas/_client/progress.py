"""Reads from the folder of a run how far its search is."""

from __future__ import annotations

import collections
import contextlib
import json
import math
import statistics
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from .wording import counted, duration, relative

_WIDTH = 20
_RECENT_TRIALS = 20
_PHASES = {
    "shared": "training the shared weights",
    "derivation": "comparing the final candidates",
    "retraining": "retraining the final candidates",
}


class Progress:
    """Follows the trials of a run, and the training of its models."""

    def __init__(self, folder: Path, keys: Mapping[str, Any]) -> None:
        self._folder, self._shown_folder = folder, relative(folder)
        self._keys = keys
        self._shares_weights = keys.get("evaluation.kind") != "command"
        self._name, self._sign = "reward", 1
        self._forget()

    def _forget(self) -> None:
        self._positions: dict[str, int] = {}
        self._steps: set[int] = set()
        self._rewards: dict[str, list[float]] = {}
        self._confirmed: dict[str, list[float]] = {}
        self._recent: collections.deque[float] = collections.deque(maxlen=_RECENT_TRIALS)
        self._models: dict[str, dict[str, Any]] = {}

    def text(self, seconds: float) -> str:
        """Returns one line about the search, and then any details."""
        self._read("history.jsonl", self._add_trial)
        self._read("training.jsonl", self._add_point)
        now: dict[str, Any] = {}
        with contextlib.suppress(OSError, ValueError):
            now = json.loads((self._folder / "progress.json").read_bytes())
        left = now.get("remaining_seconds")
        time = f", {duration(left)} left" if left else f", {duration(seconds)} so far"
        if not (now or self._steps):
            return "starting the search" + time
        if self._shares_weights:
            return self._phase(now) + time
        lines = [self._trials() + time]
        if self._rewards:
            lines.append(f"best choices: {max(self._rewards, key=lambda one: statistics.fmean(self._rewards[one]))}")
        return "\n".join([*lines, f"folder: {self._shown_folder}"])

    def _read(self, name: str, add: Callable[[Any], None]) -> None:
        path = self._folder / name
        with contextlib.suppress(OSError), path.open("rb") as file:
            if path.stat().st_size < self._positions.get(name, 0):  # a resume has dropped what follows the checkpoint
                self._forget()
            file.seek(self._positions.get(name, 0))
            while (line := file.readline()).endswith(b"\n"):
                self._positions[name] = file.tell()
                with contextlib.suppress(ValueError, KeyError, TypeError):
                    add(json.loads(line))

    def _add_trial(self, trial: Mapping[str, Any]) -> None:
        if self._shares_weights and trial["stage"] != "controller":
            return
        self._steps.add(trial["step"])
        if trial.get("failure") or trial.get("stopped"):
            return
        numbers, goals = trial.get("numbers", {}), self._keys.get("objectives")
        name = goals[0]["name"] if goals else "loss"
        if self._shares_weights:
            self._name = name if name in numbers else "perplexity" if trial.get("perplexity") else "reward"
            self._recent.append(float({**trial, **numbers}[self._name]))
            return
        for limit in self._keys.get("constraints", ()):
            if not float(limit.get("min", -math.inf)) <= numbers[limit["name"]] <= float(limit.get("max", math.inf)):
                return
        if goals or numbers.get(name) == -trial["reward"]:
            self._name, self._sign = name, 1 if goals and goals[0].get("goal") == "max" else -1
        reward, rewards = float(trial["reward"]), self._confirmed if trial.get("confirms") else self._rewards
        rewards.setdefault(str(trial["choices"]), []).append(reward)
        if trial.get("confirms"):  # earlier results no longer count
            self._rewards = dict(self._confirmed)

    def _add_point(self, point: Mapping[str, Any]) -> None:
        """Moves the point's model to the end, with the latest value of each key."""
        known = {key: value for key, value in point.items() if value is not None}
        self._models[point["finalist"]] = self._models.pop(point["finalist"], {}) | known

    def _trials(self) -> str:
        count, total = len(self._steps), self._keys.get("budget.evaluations")
        text = counted(count, "trial")
        if isinstance(total, int) and total > 0:
            text = f"[{'#' * (_WIDTH * min(count, total) // total):.<{_WIDTH}}] {count:,} of {counted(total, 'trial')}"
        if self._rewards:
            text += f", best {self._name}: {self._sign * max(map(statistics.fmean, self._rewards.values())) + 0:.6g}"
        return text

    def _phase(self, now: Mapping[str, Any]) -> str:
        phase = now.get("phase", "done" if self._models else "")
        if phase == "done":
            return "saving the results"
        if phase == "finals":
            return self._training()
        if phase in _PHASES and not (phase == "shared" and self._recent):
            return f"search: {_PHASES[phase]}, {now['done']:,} of {now['total']:,}"
        # The best trial would only be the one with the easiest minibatch.
        value = f", recent {self._name} {statistics.median(self._recent):#.4g}" if self._recent else ""
        return f"search: {counted(len(self._steps), 'trial')}{value}"

    def _training(self) -> str:
        if not self._models:
            return "training"
        name, point = list(self._models.items())[-1]
        model = " the baseline model" if name.startswith("yardstick") else f" finalist {name}" * (len(self._models) > 1)
        text = f"training{model}: step {point['minibatches']:,} of {point['total']:,}"
        if "loss" in point:
            return f"{text}, loss {point['loss']:#.4g}"
        return f"{text}, validation {point['validation']:#.4g}" if "validation" in point else text
