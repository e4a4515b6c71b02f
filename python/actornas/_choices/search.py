"""Runs the search of search_model() through nas."""

from __future__ import annotations

import abc
import math
from collections.abc import Mapping
from datetime import timedelta
from time import monotonic
from typing import Any

from .._client.diagnostics import warn
from .._client.inputs import Inputs, Model
from .._client.launcher import ConfigurationError
from .._client.status_line import step
from .._client.wording import counted
from .._job.launch import Kind, Launch
from .._supernet.recipe import Choices
from . import plan
from .bounds import LATENCY, Bounds, listed
from .factory import RATE, Factory
from .learning_rate import USUAL
from .outcome import Outcome
from .prepared import Prepared
from .results import FoundModel, FoundModels
from .setup import Setup

_KIND = Kind("search_model", "actornas._choices")
_SHAPING = "start-with", "yardstick", "constraints", "search.", "finals."
# Of a budget of time, about so much goes to starting and saving.
_OVERHEAD_SECONDS = 6
_SLOW_BASELINE = 2.5
_SHORTEST_PROBE = 8
_TEAM_MOMENTUM, _SHORTEST_PERIOD = 0.6, 20


class ModelSearch(abc.ABC):
    """One call of search_model(). A subclass says how architectures are proposed.

    Attributes:
        _usual: an architecture within the bounds.
        _note: describes the baseline model.
    """

    _usual: Choices
    _note: str

    def __init__(self, job: Setup, prepared: Prepared, decisions: list[Any], is_local: bool, quiet: bool) -> None:
        self._job, self._prepared, self._decisions, self._bounds = job, prepared, decisions, job.bounds or Bounds()
        self._is_local, self._quiet, self._has_baseline = is_local, quiet, True
        self._launch = Launch(_KIND, job, prepared.device, quiet)
        self._designs: list[dict[str, Any]] = []
        self._rate = 0.0

    def add_design(self, name: str, choices: Mapping[str, Any]) -> None:
        try:
            fault = self._prepared.fault_of(design := self._completed(choices))
        except ConfigurationError as error:
            raise ConfigurationError(f"The design {name!r} is wrong. {error}") from None
        if fault:
            raise ConfigurationError(f"The design {name!r} {fault}.")
        self._designs.append(named(design, name))

    def run(
        self, given: Mapping[str, Any], baseline: bool, deadline: float | None, cluster: str | None, finds_rate: bool
    ) -> FoundModel | FoundModels:
        self._has_baseline, bounds = baseline, self._bounds
        keys, design = self._stated(given)
        if bounds.front:
            keys["objectives"] = [*keys["objectives"], {"name": bounds.measure, "goal": "min"}]
            keys["finals.bounds"] = sorted(bounds.stated.front, reverse=True)
        known = self._inputs(design, finds_rate)
        keys["constraints"] = [*map(self._constraint, bounds.loosest), *keys.get("constraints", ())]
        if bounds.front:
            keys["finals.bounds"] = sorted(bounds.front, reverse=True)
        if LATENCY in bounds.shares:  # a continued search keeps the time that its first call has measured
            self._launch.fitted = {key: keys.pop(key) for key in ("constraints", "finals.bounds") if key in keys}
        if finds_rate:
            left = deadline and (deadline - monotonic()) / self._prepared.step_seconds
            self._launch.fitted |= self._optimizer(
                keys, 2 * keys["finals.minibatches"] if left is None else max(0, left)
            )
        else:  # an earlier call with this name may have found one
            keys.setdefault("supernet.rate-factor", 1.0)
        seconds = deadline and max(1, round(deadline - monotonic() - self._measuring_seconds()))
        self._launch.fitted |= self._fitted(keys, given, seconds)
        if seconds:
            self._job.usual, keys["budget.time"] = self._usual, timedelta(seconds=seconds)
            self._warn_of_slow_baseline()
        scope = (
            f"with {counted(len({one['name'] for one in self._decisions}), 'decision')}"
            + f" and at most {listed(bounds.loosest)}" * bool(bounds.loosest)
        )
        scope += f", for {counted(len(bounds.front), 'model')}" * bool(bounds.front)
        self._prepared.free()
        trials = self._launch.search(keys, known, dict(given), cluster, scope)
        outcome = Outcome(self._job, trials, *self._launch.trained(trials), keys["objectives"][0]["goal"] == "max")
        with step("measuring the chosen model", self._quiet):
            outcome.measure(self._prepared, keys["run.seed"])
        return outcome.result(self._note, has_time=bool(seconds), constraints=given.get("constraints", ()))

    def _measuring_seconds(self) -> float:
        splits = self._prepared.splits
        passes = sum(one.size for name, one in splits.items() if name != "train") / splits["valid"].size
        return self._prepared.validation_seconds * passes * (len(self._bounds.each()) + self._has_baseline)

    def _warn_of_slow_baseline(self) -> None:
        ratio = self._prepared.baseline_seconds / self._prepared.step_seconds
        if self._has_baseline and self._bounds.loosest and ratio > _SLOW_BASELINE:
            warn(
                f"The baseline model trains {ratio:.0f} times as slowly as a model within the bounds, so it will take "
                "most of the time. Pass baseline=False to give that to the chosen model, or list cheaper choices first."
            )

    def _optimizer(self, keys: Mapping[str, Any], steps: float) -> dict[str, Any]:
        """Returns the keys for the optimizer of a call that has time for so many steps."""
        if not isinstance(size := keys.get("supernet.soap-size"), int):
            size = self._prepared.soap_size() if self._is_local else 0
        # Each of about four rates trains for this long, and for at most 2 % of the time.
        probe, factors = round(min(math.sqrt(steps), steps / 50)), {"supernet.rate-factor": 1.0}
        if probe >= _SHORTEST_PROBE:
            with step("choosing the learning rate", self._quiet):
                self._rate, other = self._prepared.learning_rate(probe, size)
            is_decision = isinstance(self._job.model, Factory) and any(one["name"] == RATE for one in self._decisions)
            if not is_decision and "supernet.rate-factor" not in keys:
                factors = {
                    "supernet.rate-factor": round(self._rate / USUAL, 6),
                    "supernet.other-rate": round(other / self._rate, 3),
                }
        return {**factors, "supernet.warm-up": 0 if self._job.schedule else probe // 2, "supernet.soap-size": size}

    def _fitted(self, keys: Mapping[str, Any], given: Mapping[str, Any], seconds: float | None) -> dict[str, Any]:
        """Returns the keys that follow from the time of a new search."""
        steps = (
            keys["finals.minibatches"]
            if seconds is None
            else max(1, (seconds - _OVERHEAD_SECONDS) / self._prepared.step_seconds)
        )
        workers = count if isinstance(count := keys.get("workers.count"), int) else 1
        averages_often = self._prepared.averages_cheaply() and "workers.devices" not in keys
        of_teams = {"supernet.team-momentum": _TEAM_MOMENTUM, "finals.average-every": _SHORTEST_PERIOD * averages_often}
        # Other workers may be many or faster, and a user who shapes the search wants one.
        is_shaped = self._designs or self._bounds.front or any(key.startswith(_SHAPING) for key in given)
        if (
            seconds
            and steps * workers < plan.SHORTEST
            and self._is_local
            and not is_shaped
            and (alone := self._alone())
        ):
            warn("The time is too short for a search. Unless this call continues one, only your design trains.")
            return alone | of_teams
        return (
            self._plan(keys, steps, workers, bool(seconds))
            | of_teams
            | ({"finals.candidates": 4} if keys.get("finals.rounds") else {})
        )

    def _inputs(self, design: tuple[Any, ...], finds_rate: bool) -> Inputs:
        job, stated = self._job, self._bounds.stated
        is_function = isinstance(job.model, Factory)
        return Inputs(
            {
                "the model": job.model.function if is_function else Model(job.model, is_trained=False),
                "the constants of the model": job.fixed_tensors(),
                "the choices": self._decisions,
                "the bounds": (dict(stated.loosest), sorted(stated.front)),
                **{name: job.data.parts.get(name) for name in ("train", "valid", "test")},
                "batch_size": job.data.batch_size,
                "collate": job.data.collate,
                "loss": job.task.loss,
                "evaluate": job.task.evaluate,
                "cost": job.cost and job.cost.function,
                "optimizer": None if job.rate else job.optimizer,
                "learning_rate": None if finds_rate else job.rate,
                "schedule": job.schedule,
                "max_gradient_norm": job.max_gradient_norm,
                "latency_batch_size": job.latency_rows,
                "baseline": (self._has_baseline, design),
                "designs": self._designs,
            }
        )

    @abc.abstractmethod
    def _completed(self, choices: Mapping[str, Any]) -> Choices:
        """Checks a design, and adds the decisions that it lacks."""

    @abc.abstractmethod
    def _stated(self, given: Mapping[str, Any]) -> tuple[dict[str, Any], tuple[Any, ...]]:
        """Returns the keys that no measured time changes, and the user's design if the model does not imply it."""

    @abc.abstractmethod
    def _constraint(self, measure: str) -> dict[str, Any]: ...

    @abc.abstractmethod
    def _plan(self, keys: Mapping[str, Any], steps: float, workers: int, has_time: bool) -> dict[str, Any]:
        """Returns the further keys of a new search."""

    @abc.abstractmethod
    def _alone(self) -> dict[str, Any]:
        """Returns the keys with which only the user's design trains, or none if it cannot."""


def named(choices: Choices, name: str, **marks: bool) -> dict[str, Any]:
    """Returns an entry of `start-with`."""
    return {**choices, "nas": {"name": name, **marks}}
