"""The search of search_model() for a function."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Mapping
from time import monotonic
from typing import Any

from .._client.diagnostics import warn
from .._client.fingerprint import fingerprint
from .._client.launcher import ConfigurationError
from .._supernet.recipe import Choices
from . import plan, shares
from .bounds import COST, FLOPS, LATENCY, PARAMETERS
from .built import BuiltNet, reads_choices
from .built_preparation import BuiltPreparation
from .decisions import Decisions, is_number
from .factory import DECAY, RATE, Factory
from .outcome import SCALED
from .search import ModelSearch
from .setup import Setup

_PREPARING_SHARE, _CHECKING_SECONDS = 0.1, 1
_STEERING_TRIALS = 8
_WORKERS_OF_CLUSTER = 4
_MISNAMED = {"lr": RATE, "rate": RATE, "wd": DECAY}


class BuiltSearch(ModelSearch):
    """A strategy proposes from short trainings, which begin with the user's designs."""

    _prepared: BuiltPreparation
    _ONLY_OWN = "only your design trains"

    def __init__(self, job: Setup, space: Any, baseline: Any, deadline: float | None, is_local: bool, quiet: bool) -> None:
        self._factory: Factory = job.model
        if not space:
            raise ConfigurationError(
                'A function or a class needs a space, as in space={"width": [16, 32, 64]}. '
                "Without one, model must be an instance of torch.nn.Module."
            )
        self._decisions = Decisions(self._factory.declare(space))
        _check_settings(self._decisions, job)
        given = self._design("baseline", baseline) if isinstance(baseline, Mapping) else None
        end = monotonic() + _PREPARING_SHARE * (deadline - monotonic()) if deadline else math.inf
        job.screened = {}
        bounds = job.bounds = shares.resolved(job, BuiltNet, lambda: self._factory.build(self._decisions.design(given or {})))
        # Workers on other devices may meet a latency that this one misses.
        here = [{name: bound for name, bound in one.items() if is_local or name != LATENCY} for one in bounds.each()]
        prepared = BuiltPreparation(job, self._decisions, given, here, end)
        explained = {RATE, DECAY, "batch_size", *(_MISNAMED if job.rate else ())}
        prepared.warn_of_idle([name for name in self._decisions.usual() if name not in explained], monotonic() + _CHECKING_SECONDS)
        job = dataclasses.replace(job, first=prepared.baseline, costs=dict.fromkeys([FLOPS, PARAMETERS, *bounds.loosest]))
        if LATENCY in bounds.loosest and not is_local:
            job.screened = {}
        super().__init__(job, prepared, is_local, quiet)
        self._rate: Choices = {}

    def _design(self, name: str, choices: Mapping[str, Any]) -> Choices:
        try:
            return self._decisions.design(self._factory.declared.forms(choices))
        except ConfigurationError as error:
            raise ConfigurationError(f"The design {name!r} is wrong. {error}") from None

    def add_design(self, name: str, choices: Mapping[str, Any]) -> None:
        if fault := self._prepared.fault_of(design := self._design(name, choices)):
            raise ConfigurationError(f"The design {name!r} {fault}.")
        self._designs.append({**design, "nas": {"name": name}})

    def _keys(self, baseline: bool) -> dict[str, Any]:
        return {"evaluation.kind": "supernet", "search-space.decisions": self._decisions.entries, "search.minibatches-per-lease": 100}

    def _identity(self) -> tuple[Any, ...]:
        design = self._prepared.design
        return fingerprint(self._factory.function), (design, self._prepared.shapes(design), self._designs, self._has_baseline)

    def _constraint(self, measure: str) -> dict[str, Any]:
        return {"name": measure, "max": self._bounds.loosest[measure], "steer": True}

    def _usual(self) -> Choices:
        return self._prepared.usual

    def _rate_factor(self, rate: float) -> float:
        """If the rate is a decision, the scaled designs get the found one."""
        if RATE not in self._decisions.usual():
            return super()._rate_factor(rate)
        self._rate = {RATE: rate}
        return 1.0

    def _starts(self) -> list[dict[str, Any]]:
        prepared = self._prepared
        # Each of these designs takes a place in the finals.
        is_wanted = self._has_baseline or any(self._decisions.nearest(one | self._rate) == prepared.design for one in prepared.scaled)
        named = [
            *[(prepared.design, "your design")] * (prepared.baseline is prepared.design and is_wanted),
            *((self._decisions.nearest(one | self._rate), SCALED) for one in prepared.scaled),
            *[(prepared.baseline, "baseline model")] * self._has_baseline,
        ]
        first: dict[str, dict[str, Any]] = {}
        for choices, name in named:
            first.setdefault(repr(choices), {**choices, "nas": {"name": name}})
        for choices in (self._decisions.nearest(one | self._rate) for one in prepared.variants):
            first.setdefault(repr(choices), {**choices, "nas": {"name": "simple design", "optional": True}})
        return [*first.values(), *self._designs]

    def _only_own(self) -> dict[str, Any]:
        own = self._prepared.baseline if self._has_baseline else self._prepared.scaled[0]
        name = "your design" if own == self._prepared.design else SCALED
        return {**plan.ONLY_FIRST, "start-with": [{**own, "nas": {"name": name}}], **self._yardstick()}

    def _yardstick(self) -> dict[str, Any]:
        return {"yardstick": self._prepared.baseline} if self._has_baseline else {}

    def _plan(self, keys: Mapping[str, Any], seconds: float | None) -> dict[str, Any]:
        starts, brackets = self._starts(), len(self._bounds.each())
        if seconds is None:
            planned = plan.trials_around(keys["finals.minibatches"], len(starts), brackets)
        else:
            steps = self._steps_in({}, seconds)
            workers = self._steps_in(keys, seconds) / steps if self._is_local else _WORKERS_OF_CLUSTER
            self._job.slowest = plan.affordable_slowness(steps * workers / (brackets + self._has_baseline))
            planned = plan.trials_within(steps, workers, self._prepared.step_seconds, len(starts), brackets)
        # A rejected proposal takes hardly any time.
        proposals = (planned["search.controller-steps"] - len(starts)) / self._prepared.accepted_share()
        planned["search.controller-steps"] = len(starts) + round(proposals) + _STEERING_TRIALS * bool(self._bounds.loosest)
        # A trial that mostly warms up would favour high rates.
        planned["supernet.warm-up"] = min(self._launch.fitted.get("supernet.warm-up", 0), planned["search.trial-minibatches"] // 3)
        return {**planned, "start-with": starts, **self._yardstick()}

    def _decision_count(self) -> int:
        return len(self._decisions.usual())

    def _baseline_note(self, choices: Choices) -> str:
        is_own = choices == self._prepared.design
        shown = ", ".join(f"{name}={value}" for name, value in choices.items())
        return f"The baseline model is your design{'' if is_own else ', scaled down to the bounds'}: {shown}."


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
                raise ConfigurationError(f"The decision {name} has {value!r}. It must be {'above' if name == RATE else 'at least'} 0.")
    for name in names.keys() & _MISNAMED.keys() if job.rate else ():
        warn(f"Only your function gets the decision {name}. To let it set the training, name it {_MISNAMED[name]}.")
    if "batch_size" in names:
        warn("Only your function gets the decision batch_size. All models train with the argument batch_size.")
    if COST in names and job.cost:
        raise ConfigurationError("space has a decision cost, but that names the result of your function cost. Use another name.")
