"""The search of search_model() for a model with choices."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Mapping
from typing import Any

from .._client import configuration
from .._client.launcher import ConfigurationError
from .._supernet.recipe import Choices
from . import plan, shares
from .bounds import LATENCY
from .job import Job
from .outcome import SCALED
from .preparation import Preparation
from .search import ModelSearch
from .server import METRIC_BATCHES
from .space import ModelSpace
from .supernet import Supernet

_STEPS_PER_TRIAL, _CONTROLLER_SECONDS = 2, 0.03


class ChoiceSearch(ModelSearch):
    """Shared weights propose."""

    _prepared: Preparation
    _ONLY_OWN = "only the first choices train"

    def __init__(self, job: Job, device: Any, is_local: bool, quiet: bool) -> None:
        # The job's model has the same decisions, and takes no memory of the device.
        self._space = ModelSpace(job.model)
        job.bounds = shares.resolved(job, Supernet, lambda: self._space.plain(self._space.architecture({}), device))
        prepared = Preparation(job, device, job.bounds.loosest, is_local)
        costs = {name: one if one.is_additive and name != LATENCY else None for name, one in prepared.estimates.items()}
        super().__init__(dataclasses.replace(job, costs=costs), prepared, is_local, quiet)
        self._first = self._space.choices(self._space.architecture({}))
        # No other finalist is sure to meet a rough estimate, or a tighter bound.
        needed = self._bounds.each() if job.cost or self._bounds.front else []
        self._scaled = [self._space.choices(prepared.scaled(one)) for one in needed]

    def add_design(self, name: str, choices: Mapping[str, Any]) -> None:
        try:
            fault = self._prepared.fault_of(choices)
        except ConfigurationError as error:
            raise ConfigurationError(f"The design {name!r} is wrong. {error}") from None
        if fault:
            raise ConfigurationError(f"The design {name!r} {fault}.")
        self._designs.append({**self._space.choices(self._space.architecture(choices)), "nas": {"name": name}})

    def _keys(self, baseline: bool) -> dict[str, Any]:
        return {
            "evaluation.kind": "supernet",
            "search-space.decisions": self._space.decisions(),
            **({"yardstick": self._first} if baseline else {}),
            **({} if self._scaled else {"start-with": [self._first, *self._designs]}),
            "search.minibatches-per-lease": 100,
        }

    def _with_defaults(self, keys: dict[str, Any]) -> dict[str, Any]:
        if keys.get("run.strategy", "evolution" if self._bounds.front else "enas-memory") != "enas-memory":
            return keys
        # A short search may have one epoch, and more samples would take longer than a small model's trial.
        buffer = {"first-epoch": 0, "reconstruct-from-epoch": 1, "reconstruct-samples": 16}
        return configuration.flat({"memory-buffer": buffer}) | keys

    def _identity(self) -> tuple[Any, ...]:
        model = self._job.model
        shapes: list[Any] = [list(one.shape) for one in model.parameters()]
        return re.sub(r" at 0x\w+", "", repr(model)), shapes + self._designs * bool(self._scaled)

    def _constraint(self, measure: str) -> dict[str, Any]:
        estimate = [
            {"value": value, **({"when": self._space.when(when)} if when else {})}
            for when, value in self._prepared.estimates[measure].terms
            if value or not when
        ]
        return {"name": measure, "max": self._bounds.loosest[measure], "estimate": estimate}

    def _usual(self) -> Choices:
        return self._space.choices(self._prepared.usual)

    def _only_own(self) -> dict[str, Any]:
        return {} if self._prepared.fault_of({}) else {**plan.ONLY_GIVEN, "start-with": [self._first]}

    def _plan(self, keys: Mapping[str, Any], seconds: float | None) -> dict[str, Any]:
        step, trial = (
            self._prepared.step_seconds,
            _STEPS_PER_TRIAL + METRIC_BATCHES / 2 * (self._job.objective != "loss"),
        )
        brackets = len(self._bounds.each())
        if seconds is None:
            planned = plan.around(keys["finals.minibatches"], trial)
        else:
            validation = self._prepared.validation_seconds / step
            one_pass = self._prepared.splits["train"].batches_per_pass(self._job.data.batch_size)
            steps, models = self._steps_in(keys, seconds), brackets + ("yardstick" in keys)
            planned = plan.within(steps, trial + _CONTROLLER_SECONDS / step, validation, one_pass, models)
        others = {repr(one): {**one, "nas": {"name": SCALED}} for one in self._scaled if one != self._first}
        planned["start-with"] = keys.get("start-with", [self._first, *self._designs, *others.values()])
        planned["search.final-samples"] = brackets * planned["search.final-samples"] + len(planned["start-with"]) - 1
        return planned

    def _decision_count(self) -> int:
        return len(self._space.options)

    def _baseline_note(self, choices: Choices) -> str:
        return "The baseline model has the first option of each choice."
