"""Turns a finished search of search_model() into its result."""

from __future__ import annotations

import contextlib
import functools
import math
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._client.results import Trials
from .._client.wording import counted
from .._job import front
from .._job.folder import GRAPH, write_latency
from .._job.measuring import Measurement
from .._job.scoring import Scorer
from .._job.table import short, with_shares
from .._supernet.weights_file import FILE
from . import files
from .bounds import COST, LATENCY, Bounds, load
from .chance import SLIGHT_GAIN
from .factory import Factory
from .prepared import Prepared
from .results import FoundModel, FoundModels
from .setup import Setup

SCALED = "your design, scaled"
_BASELINE, _BASELINE_ORIGIN = "best/yardstick", "baseline model"
_HARDLY_TRAINED = 200
_OVERFITTED = 5


class Outcome:
    """Reads the folder `best`. A model is named by its folder in the run."""

    def __init__(self, job: Setup, trials: Trials, best: Path, finals: dict[str, Any], maximizes: bool) -> None:
        self._job, self._trials, self._best, self._finals = job, trials, best, finals
        self._bounds, self._sign = job.bounds or Bounds(), -1 if maximizes else 1
        self._warnings: list[str] = []
        several = self._bounds.front
        self._winners = [front.winner(finals["entrants"], several, one) for one in several] or [
            one for one in finals["entrants"] if one["folder"] == "best"
        ]
        self._numbers = {one["folder"]: dict(one["numbers"]) for one in self._winners}
        if job.objective not in self._winners[0]["numbers"]:
            raise ConfigurationError(
                f"The run {trials.folder.name} has another objective. Give this call another name."
            )
        if finals["yardstick"]:
            self._numbers[_BASELINE] = dict(finals["yardstick"])

    def measure(self, prepared: Prepared, seed: int) -> None:
        """Measures each model as load() returns it. Adds the latencies, unless the workers have measured them."""
        job, folders = self._job, {name: front.folder(self._best, name) for name in self._numbers}
        read = functools.cache(functools.partial(files.read, model=job.model, device=prepared.device))
        measurement = Measurement(lambda: Scorer(job.task), prepared.splits, job.data.batch_size, seed, prepared.device)
        for name, folder in folders.items():
            title = "baseline model" if name == _BASELINE else "chosen model"
            self._numbers[name] = measurement.corrected(title, functools.partial(read, folder), self._numbers[name])
        self._warnings = measurement.warnings
        # An overconfident model may be good by another objective.
        with contextlib.suppress(Exception):
            if (
                job.objective == "loss"
                and (gain := prepared.gain(read(folders[self._winners[0]["folder"]]))) < SLIGHT_GAIN
            ):
                self._warnings.append(
                    f"The chosen model has hardly learned: its loss is {100 * max(0, gain):.0f} % lower than with one "
                    "output for all rows. Check the data and learning_rate. If the loss was still falling, train for "
                    "longer."
                )
        if LATENCY not in self._bounds.loosest:
            for numbers, time in zip(self._numbers.values(), prepared.milliseconds([*folders.values()], read)):
                numbers[LATENCY] = time

    def result(
        self, baseline_note: str, has_time: bool, constraints: Sequence[Mapping[str, Any]] = ()
    ) -> FoundModel | FoundModels:
        """`constraints` are those that the user has set besides the bounds."""
        baseline = self._model(_BASELINE) if _BASELINE in self._numbers else None
        models = [self._model(one["folder"]) for one in self._winners]
        for found, entrant in zip(models, self._winners):
            found.baseline, found.origin = baseline, entrant.get("name", "")
            if LATENCY not in self._bounds.loosest:
                rows = found._description["latency_rows"]
                write_latency(found.path.parent, rows, (baseline or found).numbers[LATENCY], found.numbers[LATENCY])
        for found, bound in zip(models, self._bounds.stated.front):
            found.bound = bound
        beaten = [one for one in models if baseline and self._is_better_choice(baseline, one, constraints)]
        files.mark_beaten(self._best, [one.path.parent for one in beaten])
        models = [self._in_place_of(one) if one in beaten else one for one in models]
        notes = self._notes_on_front(models) if self._bounds.front else self._notes_on_one(models[0], has_time)
        warnings = list(self._warnings)
        if has_time and (steps := models[0].minibatches) < _HARDLY_TRAINED:
            warnings.append(
                f"The time has allowed only {counted(steps, 'minibatch')}. Give the call more time. "
                "On a busy machine, set OMP_NUM_THREADS=1."
            )
        if baseline and not self._is_unrivalled(models[0]):
            notes.append(baseline_note + self._verdict(models, baseline))
        if change := next(filter(None, (one._description.get("reload_failure") for one in models)), None):
            warnings.append(
                f"After save_pretrained and from_pretrained, the model {change}. Use actornas.restore or torch.save."
            )
        for text in warnings:
            warn(text)
        result = FoundModels(models) if self._bounds.front else models[0]
        result._notes, result._warnings = notes, [*warnings, *self._trials.doubts]
        return result

    def _model(self, name: str) -> FoundModel:
        folder, numbers = front.folder(self._best, name), self._numbers[name]
        if self._job.cost:  # the table leaves out the last numbers
            numbers = {one: numbers[one] for one in (self._job.objective, COST)} | numbers
        path = folder / (GRAPH if (folder / GRAPH).exists() else FILE)
        shares = with_shares(numbers, self._numbers.get(_BASELINE, self._numbers[self._winners[0]["folder"]]))
        found = FoundModel(self._trials.folder, path, shares, self._finals["minibatches"], self._job.model)
        found._cluster, found._is_baseline, found._objective = (
            self._trials._cluster,
            name == _BASELINE,
            self._job.objective,
        )
        found.kept = self._finals.get("kept", {}).get(name, found.minibatches)
        if isinstance(self._job.model, Factory):
            found.choices = self._job.model.declared.decode(found.choices)
        return found

    def _is_unrivalled(self, found: FoundModel) -> bool:
        return not self._bounds.front and self._finals["finalists"] == 1 and found.origin in ("your design", SCALED)

    def _notes_on_one(self, found: FoundModel, has_time: bool) -> list[str]:
        worth = "" if found.origin == _BASELINE_ORIGIN else self._trials._shown.get("worth") or ""
        # A long note would be cut off.
        notes = [*filter(None, re.split(r"(?<=\.) (?=After )", worth))]
        if has_time and found.minibatches >= max(_HARDLY_TRAINED, _OVERFITTED * found.kept):
            notes.append("Longer training has not helped. Try more data or more regularization.")
        if self._is_unrivalled(found):
            notes.append(
                "No other architecture has competed. A search needs more time, and a new name if the run has one."
            )
        return notes

    def _notes_on_front(self, models: list[FoundModel]) -> list[str]:
        notes = []
        for found, bound in zip(models, self._bounds.stated.front):
            smaller = [
                one for one, own in zip(models, self._bounds.stated.front) if own < bound and self._beats(one, found)
            ]
            if smaller:
                notes.append(
                    f"The model within {short(smaller[0].bound or 0)} is better than that within {short(bound)}."
                )
        return notes

    def _beats(self, one: FoundModel, other: FoundModel) -> bool:
        return self._sign * one.numbers[self._job.objective] < self._sign * other.numbers[self._job.objective]

    def _is_better_choice(
        self, baseline: FoundModel, found: FoundModel, constraints: Sequence[Mapping[str, Any]]
    ) -> bool:
        """The finals compare early, so the baseline model may have overtaken the winner since."""
        is_within = load(baseline.numbers, self._bounds_of(found)) <= 1
        meets_constraints = all(
            one.get("min", -math.inf) <= baseline.numbers.get(one["name"], math.nan) <= one.get("max", math.inf)
            for one in constraints
        )
        # `settings` may have set other objectives.
        ranked_by = [one["name"] for one in self._trials._shown["objectives"] if one["name"] != self._bounds.measure]
        return ranked_by == [self._job.objective] and is_within and meets_constraints and self._beats(baseline, found)

    def _in_place_of(self, beaten: FoundModel) -> FoundModel:
        found = self._model(_BASELINE)
        found._is_baseline, found.origin = False, _BASELINE_ORIGIN
        found.baseline, found.bound = beaten.baseline, beaten.bound
        found.folder = self._best.parent  # the folder on a cluster lacks the mark that `restore` reads
        return found

    def _verdict(self, models: list[FoundModel], baseline: FoundModel) -> str:
        if all(one._description["choices"] == baseline._description["choices"] for one in models):
            return " The search has found nothing better."
        if all(load(baseline.numbers, self._bounds_of(one)) > 1 for one in models):
            return " It is beyond the bounds."
        return ""

    def _bounds_of(self, found: FoundModel) -> Mapping[str, float]:
        bounds = self._bounds
        return {
            **bounds.loosest,
            **({bounds.measure: bounds.front[bounds.stated.front.index(found.bound)]} if found.bound else {}),
        }
