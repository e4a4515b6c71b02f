"""The search of search_model() for a function."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Mapping
from time import monotonic
from typing import Any

from .._client.launcher import ConfigurationError
from .._supernet.recipe import Choices
from . import plan, shares
from .bounds import COST, FLOPS, LATENCY, PARAMETERS
from .built import BuiltNet, reads_choices
from .built_preparation import BuiltPreparation
from .decisions import Decisions, is_number
from .factory import DECAY, RATE, Factory
from .outcome import SCALED
from .search import ModelSearch, named
from .setup import Setup

_PREPARING_SHARE = 0.1


class BuiltSearch(ModelSearch):
    """A strategy proposes from short trainings, which begin with the user's designs."""

    _prepared: BuiltPreparation

    def __init__(
        self, job: Setup, space: Any, baseline: Any, deadline: float | None, is_local: bool, quiet: bool
    ) -> None:
        self._factory: Factory = job.model
        if not space:
            raise ConfigurationError(
                'A function or a class needs a space, as in space={"width": [16, 32, 64]}. '
                "Without one, model must be an instance of torch.nn.Module."
            )
        self._space = Decisions(self._factory.declare(space))
        _check_settings(self._space, job)
        try:
            given = self._completed(baseline) if isinstance(baseline, Mapping) else None
        except ConfigurationError as error:
            raise ConfigurationError(f"The design 'baseline' is wrong. {error}") from None
        end = monotonic() + _PREPARING_SHARE * (deadline - monotonic()) if deadline else math.inf
        job.screened = {}
        bounds = job.bounds = shares.resolved(
            job, BuiltNet, lambda: self._factory.build(self._space.design(given or {}))
        )
        # Workers on other devices may meet a latency that this one misses.
        here = [{name: bound for name, bound in one.items() if is_local or name != LATENCY} for one in bounds.each()]
        prepared = BuiltPreparation(job, self._space, given, here, end)
        job = dataclasses.replace(
            job, first=prepared.baseline, costs=dict.fromkeys([FLOPS, PARAMETERS, *bounds.loosest])
        )
        if LATENCY in bounds.loosest and not is_local:
            job.screened = {}
        super().__init__(job, prepared, self._space.entries, is_local, quiet)
        self._usual = prepared.usual
        shown = ", ".join(f"{name}={value}" for name, value in prepared.baseline.items())
        self._note = (
            "The baseline model is your design"
            f"{', scaled down to the bounds' * (prepared.baseline != prepared.design)}: {shown}."
        )

    def _completed(self, choices: Mapping[str, Any]) -> Choices:
        return self._space.design(self._factory.declared.forms(choices))

    def _stated(self, given: Mapping[str, Any]) -> tuple[dict[str, Any], tuple[Any, ...]]:
        keys = {
            "evaluation.kind": "supernet",
            "search-space.decisions": self._decisions,
            "search.minibatches-per-lease": 100,
        }
        return keys | dict(given), (self._prepared.design,)

    def _constraint(self, measure: str) -> dict[str, Any]:
        return {"name": measure, "max": self._bounds.loosest[measure], "steer": True}

    def _starts(self) -> list[dict[str, Any]]:
        """If the rate is a decision, the scaled designs get the found one."""
        prepared, rate = self._prepared, {RATE: self._rate} if self._rate else {}
        scaled, variants = (
            [self._space.nearest(one | rate) for one in own] for own in (prepared.scaled, prepared.variants)
        )
        # Each design that is not optional takes a place in the finals.
        is_wanted = prepared.baseline is prepared.design and (self._has_baseline or prepared.design in scaled)
        entries = [
            *[named(prepared.design, "your design")] * is_wanted,
            *(named(one, SCALED) for one in scaled),
            *[named(prepared.baseline, "baseline model")] * self._has_baseline,
            *(named(one, "simple design", optional=True) for one in variants),
        ]
        first: dict[str, dict[str, Any]] = {}
        for entry in entries:
            first.setdefault(repr(entry | {"nas": None}), entry)
        return [*first.values(), *self._designs]

    def _alone(self) -> dict[str, Any]:
        own = self._prepared.baseline if self._has_baseline else self._prepared.scaled[0]
        name = "your design" if own == self._prepared.design else SCALED
        return {**plan.alone(is_function=True), "start-with": [named(own, name)], **self._yardstick()}

    def _yardstick(self) -> dict[str, Any]:
        return {"yardstick": self._prepared.baseline} if self._has_baseline else {}

    def _plan(self, keys: Mapping[str, Any], steps: float, workers: int, has_time: bool) -> dict[str, Any]:
        planned, starts = plan.with_short_trainings(steps, has_time, workers, len(self._bounds.each())), self._starts()
        planned["search.controller-steps"] += len(starts)
        planned["search.final-samples"] += len(starts)
        # A trial that mostly warms up would favour high rates.
        planned["supernet.warm-up"] = min(
            self._launch.fitted.get("supernet.warm-up", 0), planned["search.trial-minibatches"] // 3
        )
        return {**planned, "start-with": starts, **self._yardstick()}


def _check_settings(decisions: Decisions, job: Setup) -> None:
    names = decisions.usual()
    for entry in (one for one in decisions.entries if one["name"] in (RATE, DECAY)):
        name = entry["name"]
        if not (job.rate or reads_choices(job.optimizer)):
            raise ConfigurationError(
                f"space has {name}, which your optimizer must read, as in "
                "optimizer=lambda parameters, choices: torch.optim.SGD(parameters, choices['learning_rate'])"
            )
        for value in entry.get("choices", [entry.get("min")]) if job.rate else ():
            if not is_number(value) or value < 0 or (value == 0 and name == RATE):
                raise ConfigurationError(
                    f"The decision {name} has {value!r}. It must be {'above' if name == RATE else 'at least'} 0."
                )
    if COST in names and job.cost:
        raise ConfigurationError(
            "space has a decision cost, but that names the result of your function cost. Use another name."
        )
