"""The search of search_model() for a model with choices."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import Any

from .._client import configuration
from .._supernet.recipe import Choices
from . import plan, shares
from .bounds import LATENCY
from .job import Job
from .outcome import SCALED
from .preparation import Preparation
from .search import ModelSearch, named
from .space import ModelSpace
from .supernet import Supernet

_STEPS_PER_TRIAL, _CONTROLLER_SECONDS = 3, 0.03


class ChoiceSearch(ModelSearch):
    """Shared weights propose."""

    _prepared: Preparation
    _note = "The baseline model has the first option of each choice."

    def __init__(self, job: Job, device: Any, is_local: bool, quiet: bool) -> None:
        # The job's model has the same decisions, and takes no memory of the device.
        self._space = ModelSpace(job.model)
        job.bounds = shares.resolved(job, Supernet, lambda: self._space.plain(self._space.architecture({}), device))
        prepared = Preparation(job, device, job.bounds.loosest, is_local)
        costs = {name: one if one.is_additive and name != LATENCY else None for name, one in prepared.estimates.items()}
        super().__init__(dataclasses.replace(job, costs=costs), prepared, self._space.decisions(), is_local, quiet)
        self._first, self._usual = self._completed({}), self._space.choices(prepared.usual)
        # No other finalist is sure to meet a rough estimate, or a tighter bound.
        needed = self._bounds.each() if job.cost or self._bounds.front else []
        self._scaled = [self._space.choices(prepared.scaled(one)) for one in needed]

    def _completed(self, choices: Mapping[str, Any]) -> Choices:
        return self._space.choices(self._space.architecture(choices))

    def _stated(self, given: Mapping[str, Any]) -> tuple[dict[str, Any], tuple[Any, ...]]:
        keys = {
            "evaluation.kind": "supernet",
            "search-space.decisions": self._decisions,
            **({"yardstick": self._first} if self._has_baseline else {}),
            **({} if self._scaled else {"start-with": [self._first, *self._designs]}),
            "search.minibatches-per-lease": 100,
            **given,
        }
        if keys.get("run.strategy", "evolution" if self._bounds.front else "enas-memory") == "enas-memory":
            # A short search may have one epoch, and more samples would take longer than a small model's trial.
            buffer = {"first-epoch": 0, "reconstruct-from-epoch": 1, "reconstruct-samples": 16}
            keys = configuration.flat({"memory-buffer": buffer}) | keys
        return keys, ()

    def _constraint(self, measure: str) -> dict[str, Any]:
        estimate = [
            {"value": value, **({"when": self._space.when(when)} if when else {})}
            for when, value in self._prepared.estimates[measure].terms
            if value or not when
        ]
        return {"name": measure, "max": self._bounds.loosest[measure], "estimate": estimate}

    def _alone(self) -> dict[str, Any]:
        return {} if self._prepared.fault_of({}) else {**plan.alone(is_function=False), "start-with": [self._first]}

    def _plan(self, keys: Mapping[str, Any], steps: float, workers: int, has_time: bool) -> dict[str, Any]:
        step = self._prepared.step_seconds  # without a budget of time, the plan must not depend on it
        times = (_STEPS_PER_TRIAL + _CONTROLLER_SECONDS / step, self._prepared.validation_seconds / step)
        trial, validation = times if has_time else (_STEPS_PER_TRIAL, 1)
        planned = plan.with_shared_weights(
            steps * (workers if has_time else 1), has_time, trial, validation, len(self._bounds.each())
        )
        others = {repr(one): named(one, SCALED) for one in self._scaled if one != self._first}
        planned["start-with"] = keys.get("start-with", [self._first, *self._designs, *others.values()])
        planned["search.final-samples"] += len(planned["start-with"]) - 1
        return planned
