"""Runs the search of search_model() through nas."""

from __future__ import annotations

import dataclasses
import hashlib
import math
import re
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path
from time import monotonic
from typing import Any

from .._client import configuration
from .._client.diagnostics import warn
from .._client.fingerprint import fingerprint
from .._client.launcher import ConfigurationError
from .._client.results import Trials
from .._client.status_line import step
from .._client.wording import counted
from .._job.folder import GRAPH, write_latency
from .._job.launch import Kind, Launch
from .._job.table import with_shares
from .._supernet.weights_file import FILE
from . import plan
from .costs import LATENCY
from .job import Job
from .learning_rate import USUAL
from .preparation import Preparation, listed
from .results import FoundModel
from .server import METRIC_BATCHES
from .space import ModelSpace

_KIND = Kind("search_model", "actornas._choices")
# The names of runs have a hash of these values, whatever the plan of a search is.
_IN_NAMES = {"search.controller-steps": 20, "finals.candidates": 4, "finals.halving-share": 0.2}
_STEPS_PER_TRIAL, _CONTROLLER_SECONDS = 2, 0.03
_STARTING_SECONDS = 6
_SHAPING = "start-with", "yardstick", "constraints", "search.", "finals."
_CLOSING_SECONDS = 5
_SLOW_BASELINE = 2.5
_HARDLY_TRAINED = 200
_OVERFITTED = 5
# The training at each of about four learning rates: its share of all steps, and its limits.
_PROBE_SHARE, _SHORTEST_PROBE, _LONGEST_PROBE = 0.02, 8, 200


class ModelSearch:
    """One call of search_model()."""

    def __init__(self, job: Job, device: Any, bounds: Mapping[str, float], is_local: bool, quiet: bool) -> None:
        self._prepared = Preparation(job, device, bounds, is_local)
        # The job's model has the same decisions, and takes no memory of the device.
        self._space, self._bounds, self._quiet = ModelSpace(job.model), bounds, quiet
        estimates = self._prepared.estimates.items()
        costs = {name: one if one.is_additive and name != LATENCY else None for name, one in estimates}
        self._job = dataclasses.replace(job, costs=costs)
        self._launch = Launch(_KIND, self._job, device, quiet)
        self._is_local = is_local
        self._designs: list[dict[str, Any]] = []

    def add_design(self, name: str, choices: Mapping[str, Any]) -> None:
        try:
            fault = self._prepared.fault_of(choices)
        except ConfigurationError as error:
            raise ConfigurationError(f"The design {name!r} is wrong. {error}") from None
        if fault:
            raise ConfigurationError(f"The design {name!r} {fault}.")
        self._designs.append({**self._space.choices(self._space.architecture(choices)), "nas": {"name": name}})

    def run(
        self, given: Mapping[str, Any], baseline: bool, deadline: float | None, cluster: str | None, finds_rate: bool
    ) -> FoundModel:
        keys = self._keys(baseline) | dict(given)
        if keys.get("run.strategy", "enas-memory") == "enas-memory":
            # A short search may have one epoch, and more samples would take longer than a small model's trial.
            buffer = {"first-epoch": 0, "reconstruct-from-epoch": 1, "reconstruct-samples": 16}
            keys = configuration.flat({"memory-buffer": buffer}) | keys
        stem = self._stem(_IN_NAMES | keys, cluster)
        keys["constraints"] = [*map(self._constraint, self._bounds), *keys.get("constraints", ())]
        if finds_rate:
            left = deadline and (deadline - monotonic()) / self._prepared.step_seconds
            self._launch.fitted = self._optimizer(keys, 2 * keys["finals.minibatches"] if left is None else max(0, left))
        else:  # an earlier call with this name may have found one
            keys.setdefault("supernet.rate-factor", 1.0)
        if deadline is None:
            self._launch.fitted |= self._plan(keys, None)
        else:
            seconds = max(1, round(deadline - monotonic() - _CLOSING_SECONDS))
            self._job.usual = self._space.choices(self._prepared.usual)
            keys["budget.time"] = timedelta(seconds=seconds)
            if self._is_too_short(given, seconds):
                warn("The time is too short for a search. Unless this call continues one, only the first choices train.")
                self._launch.fitted |= plan.ONLY_GIVEN
            else:
                self._launch.fitted |= self._plan(keys, seconds)
            ratio = self._prepared.baseline_seconds / self._prepared.step_seconds
            if baseline and self._bounds and ratio > _SLOW_BASELINE:
                warn(
                    f"The baseline model trains {ratio:.0f} times as slowly as a model within the bounds, so it will take "
                    "most of the time. Pass baseline=False to give that to the chosen model, or list cheaper choices first."
                )
        self._launch.fitted |= plan.of_teams(self._prepared.averages_cheaply() and "workers.devices" not in keys)
        count = len(self._space.options)
        scope = f"with {counted(count, 'decision')}" + f" and at most {listed(self._bounds)}" * bool(self._bounds)
        self._prepared.free()
        found = self._result(self._launch.search(keys, stem, cluster, scope))
        if deadline and found.minibatches < _HARDLY_TRAINED:
            _warn(found, f"The time has allowed only {counted(found.minibatches, 'minibatch')}. Give the call more time.")
        elif deadline and found.minibatches >= _OVERFITTED * found.kept:
            found._notes.append("Longer training has not helped. Try more data or more regularization.")
        if found._is_unrivalled:
            found._notes.append("No other architecture has competed. A search needs more time, and a new name if the run has one.")
        elif found.baseline:
            self._compare(found, found.baseline, {"name": self._job.objective, "goal": "max"} in keys["objectives"])
        return found

    def _optimizer(self, keys: Mapping[str, Any], steps: float) -> dict[str, Any]:
        """Returns the keys for the optimizer of a call that has time for so many steps."""
        if not isinstance(size := keys.get("supernet.soap-size"), int):
            size = self._prepared.soap_size() if self._is_local else 0
        probe, rate = round(min(_LONGEST_PROBE, _PROBE_SHARE * steps, math.sqrt(steps))), USUAL
        if probe >= _SHORTEST_PROBE:
            with step("choosing the learning rate", self._quiet):
                rate = self._prepared.learning_rate(probe, size)
        return {
            "supernet.rate-factor": round(rate / USUAL, 6),
            "supernet.warm-up": 0 if self._job.schedule else probe // 2,
            "supernet.soap-size": size,
        }

    def _keys(self, baseline: bool) -> dict[str, Any]:
        first = self._space.choices(self._space.architecture({}))
        return {
            "evaluation.kind": "supernet",
            "search-space.decisions": self._space.decisions(),
            **({"yardstick": first} if baseline else {}),
            "start-with": [first, *self._designs],
            "search.minibatches-per-lease": 100,
        }

    def _constraint(self, measure: str) -> dict[str, Any]:
        estimate = [
            {"value": value, **({"when": self._space.when(when)} if when else {})}
            for when, value in self._prepared.estimates[measure].terms
            if value or not when
        ]
        return {"name": measure, "max": self._bounds[measure], "estimate": estimate}

    def _steps_in(self, keys: Mapping[str, Any], seconds: float) -> float:
        workers = count if isinstance(count := keys.get("workers.count"), int) else 1
        return (seconds - _STARTING_SECONDS) * workers / self._prepared.step_seconds

    def _is_too_short(self, given: Mapping[str, Any], seconds: float) -> bool:
        """Other workers may be many or faster, and a user who shapes the search wants one."""
        is_shaped = self._designs or any(key.startswith(_SHAPING) for key in given)
        is_short = self._is_local and self._steps_in(given, seconds) < plan.SHORTEST
        return is_short and not is_shaped and not self._prepared.fault_of({})

    def _plan(self, keys: Mapping[str, Any], seconds: float | None) -> dict[str, Any]:
        step, trial = self._prepared.step_seconds, _STEPS_PER_TRIAL + METRIC_BATCHES * (self._job.objective != "loss")
        if seconds is None:
            planned = plan.around(keys["finals.minibatches"], trial)
        else:
            validation = self._prepared.validation_seconds / step
            one_pass = self._prepared.splits["train"].batches_per_pass(self._job.data.batch_size)
            steps, models = self._steps_in(keys, seconds), 1 + ("yardstick" in keys)
            planned = plan.within(steps, trial + _CONTROLLER_SECONDS / step, validation, one_pass, models)
        planned["search.final-samples"] += len(keys["start-with"]) - 1
        return planned | ({"finals.candidates": 4} if keys.get("finals.rounds") else {})

    def _stem(self, keys: Mapping[str, Any], cluster: str | None) -> str:
        """Returns the beginning of the names of this call's runs. Trainable weights may differ at each start."""
        job = self._job
        further = filter(None, [job.schedule, job.objective != "loss" and job.task.evaluate])
        call = (
            configuration.hocon({key: value for key, value in keys.items() if not key.startswith("workers.")}),
            re.sub(r" at 0x\w+", "", repr(job.model)),
            [list(one.shape) for one in job.model.parameters()],
            [fingerprint(one) for one in (job.task.loss, job.optimizer, *further)],
            [split.fingerprint() for split in self._prepared.splits.values()],
            (dict(self._bounds), job.data.batch_size, job.latency_rows, job.max_gradient_norm, job.fixed_tensors(), cluster),
        )
        return f"model-{hashlib.sha256(repr(call).encode()).hexdigest()[:8]}-"

    def _result(self, trials: Trials) -> FoundModel:
        best, finals = self._launch.trained(trials)
        first = finals["yardstick"]
        entrant = next(one for one in finals["entrants"] if one["folder"] == "best")
        if self._job.objective == "reward":  # nas keeps a number of that name apart
            finals["winner"]["reward"] = entrant["numbers"]["reward"]
        if self._job.objective not in finals["winner"]:
            raise ConfigurationError(f"The run {trials.folder.name} has another objective. Give this call another name.")
        if LATENCY not in self._bounds:
            with step("measuring the chosen model", self._quiet):
                times = self._prepared.milliseconds([best, *[best / "yardstick"] * bool(first)])
            for numbers, time in zip([finals["winner"], first], times):
                numbers[LATENCY] = time

        def model(folder: Path, numbers: Mapping[str, float]) -> FoundModel:
            path = folder / (GRAPH if (folder / GRAPH).exists() else FILE)
            shares = with_shares(numbers, first or numbers)
            result = FoundModel(trials.folder, path, shares, finals["minibatches"], self._job.model)
            result._cluster, result._is_baseline = trials._cluster, folder != best
            result._objective = self._job.objective
            result.kept = finals.get("kept", {}).get("best" if folder == best else "best/yardstick", result.minibatches)
            return result

        found = model(best, finals["winner"])
        found._warnings, found.origin = trials.doubts, entrant.get("name", "")
        found._is_unrivalled = finals["finalists"] == 1 and found.origin == "your design"
        # A long note would be cut off.
        found._notes += filter(None, re.split(r"(?<=\.) (?=After )", trials._shown.get("worth") or ""))
        if LATENCY not in self._bounds:
            rows = found._description["latency_rows"]
            write_latency(best, rows, (first or found.numbers)[LATENCY], found.numbers[LATENCY])
        if first:
            found.baseline = model(best / "yardstick", first)
        if change := found._description.get("reload_failure"):
            _warn(found, f"After save_pretrained and from_pretrained, the model {change}. Use actornas.restore or torch.save.")
        return found

    def _compare(self, found: FoundModel, baseline: FoundModel, maximizes: bool) -> None:
        name = self._job.objective
        own, other = found.numbers[name], baseline.numbers[name]
        note = "The baseline model has the first option of each choice."
        if found.choices == baseline.choices:
            note += " The search has found nothing better."
        elif any(baseline.numbers[measure] > bound for measure, bound in self._bounds.items()):
            note += " It is beyond the bounds."
        elif other > own if maximizes else other < own:
            _warn(
                found,
                f"The baseline model has a {'higher' if maximizes else 'lower'} {name} than the chosen model: {other:#.4g} "
                f"against {own:#.4g}. Use the result's baseline.load(), or search for longer.",
            )
        found._notes.append(note)


def _warn(found: FoundModel, text: str) -> None:
    found._warnings = [text, *found._warnings]
    warn(text)
