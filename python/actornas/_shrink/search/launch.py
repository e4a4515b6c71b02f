"""Runs the trials and the distillation of shrink() through nas."""

from __future__ import annotations

import json
import math
import shutil
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path
from typing import Any

from ..._client import configuration
from ..._client.inputs import Inputs, Model
from ..._client.results import Trials
from ..._client.wording import counted
from ..._job import screen, unfinished
from ..._job.copies import unwrapped
from ..._job.launch import Kind, Launch
from ..._supernet.recipe import Choices
from ..request import Request
from ..setup import BOUND
from ..trace.network import Network
from ..trace.preparation import Prepared
from .designs import BY_HARM, SHALLOW, UNIFORM
from .space import SIZE

_KIND = Kind("shrink", "actornas._shrink.job")
_TRIALS_PER_EPOCH = 20
# More trials would fit the rows that all of them read, and leave less time for distillation.
_TRIALS_PER_DECISION = 10
_MOST_EPOCHS = 30
# The search ends after so many trials for each decision without a better one, but no sooner than after the least.
_PATIENCE_PER_DECISION, _LEAST_PATIENCE = 3, 40
# The most trials that run at once.
_MOST_RUNNING = 256
# A trial may take only milliseconds, and the workers would wait for a controller that recalls more.
_REMEMBERED = {"first-epoch": 0, "reconstruct-from-epoch": 1, "samples-per-epoch": 256, "reconstruct-samples": 16}
# The arguments of shrink() that decide the result, beside the model, the data and the bounds.
_OPTIONS = (
    *("loss", "evaluate", "outputs", "distill", "mask", "collate", "batch_size", "learning_rate", "mode"),
    *("at_least", "keep", "multiple_of", "equal_layers", "latency_batch_size", "latency_runtime"),
)


class Search:
    """One run of nas."""

    def __init__(self, prepared: Prepared) -> None:
        self._prepared, self._job, self._request = prepared, prepared.job, prepared.original.request
        self.launch = Launch(_KIND, self._job, prepared.original.device, self._request.quiet)
        self.launch.wording = self._request.wording
        self._inputs = _inputs_of(self._request)

    def announce(self) -> None:
        elastic = self._job.space.elastic
        groups, blocks = counted(len(elastic.groups), "group"), counted(len(elastic.blocks), "block")
        scope = f"The search can narrow {groups} of channels, and skip {blocks}. {self._prepared.whole()}"
        self.launch.say("\n".join(screen.wrapped(scope, ending=" ... See result.whole.")))

    def run(self, starts: Mapping[float, Mapping[str, Choices]], seconds: float) -> Trials:
        """Returns when the models are distilled. A continued run keeps its own decisions and its own schedule."""
        job, request = self._job, self._request
        bounds: dict[str, Any] = {
            "constraints": configuration.limits({job.share_name: {"max": max(job.bounds)}}),
            "finals.bounds": list(job.bounds),
        }
        objectives = configuration.goals({"loss": "min", BOUND: "min"})
        keys: dict[str, Any] = {"evaluation.kind": "supernet", "objectives": objectives}
        # A share that follows from a measured time or quality differs in each call.
        if not (request.at_least or request.amounts):
            keys |= bounds
        keys |= request.keys
        if seconds < math.inf:
            keys["budget.time"] = timedelta(seconds=max(1, round(seconds)))
        self.launch.fitted = bounds | self._fitted_keys(starts) | self._keys_of_trials(starts)
        recipe = (
            f"with Adafactor at the rate {job.learning_rate:g}"
            if job.is_rate_relative
            else f"with learning_rate={job.learning_rate:g}"
        )
        recipe += ". The training loss includes that of the distillation" * bool(job.task.distill and job.has_loss)
        try:
            found = self.launch.search(keys, self._inputs, dict(request.keys), request.cluster, recipe)
        except KeyboardInterrupt:
            if self.launch.folder and (self.launch.folder / "config.conf").exists():
                self._leave_repaired(self.launch.folder, starts)
            raise
        if self.launch.folder:
            shutil.rmtree(self.launch.folder / unfinished.UNTRAINED, ignore_errors=True)
        return found

    def _fitted_keys(self, starts: Mapping[float, Mapping[str, Choices]]) -> dict[str, Any]:
        job = self._job
        designs = [
            {**choices, "nas": {"name": name, "optional": job.is_brief or name not in (UNIFORM, SHALLOW)}}
            for own in starts.values()
            for name, choices in own.items()
        ]
        return {
            "search.pretrained": True,
            "supernet.extract": True,
            "facts.supernet-settings": job.stored(),
            "facts.bound-decision": SIZE,
            "yardstick": job.space.design(1.0),
            "start-with": designs,
            "search-space.decisions": configuration.decisions(job.space.decisions(job.bounds)),
            # The original and the designs are candidates. So is the best trial of each bound, and its latest proposals.
            "search.final-samples": 1 + len(designs) + len(starts) * (3 if job.has_search else 1),
            "finals.candidates": 1 if job.is_brief else 4,
            "finals.halving-share": 0.2,
        }

    def _keys_of_trials(self, starts: Mapping[float, Mapping[str, Choices]]) -> dict[str, Any]:
        """All trials form one epoch, because the workers would wait for each other at the end of each."""
        request, job = self._request, self._job
        designs, keys = sum(map(len, starts.values())), dict[str, Any]()
        free = {"search.schedule": "overlapped", "policy.max-lag": _MOST_RUNNING, "policy.max-staleness": _MOST_RUNNING}
        has_team = request.cluster or request.keys.get("workers.count", 1) != 1 or "workers.devices" in request.keys
        if has_team and free.keys().isdisjoint(request.keys):
            keys |= free
        if not job.has_search:  # a controller would only take memory
            return keys | {"search.epochs": 1, "search.controller-steps": designs}
        keys["run.strategy"] = strategy = request.keys.get("run.strategy", "enas-memory")
        if "enas" in strategy:
            keys["policy.ordered"] = True
        if strategy == "enas-memory" and not any(key.startswith("memory-buffer.") for key in request.keys):
            keys |= {f"memory-buffer.{key}": value for key, value in _REMEMBERED.items()}
        epochs = len(request.bounds) + len(job.space.uniform(1.0)) * _TRIALS_PER_DECISION // _TRIALS_PER_EPOCH
        epochs = min(_MOST_EPOCHS, epochs)
        if request.keys.keys() & {"search.epochs", "search.controller-steps"}:
            return keys | {"search.epochs": epochs, "search.controller-steps": _TRIALS_PER_EPOCH}
        patience = max(_LEAST_PATIENCE, _PATIENCE_PER_DECISION * len(job.space.decisions(())))
        steps = designs + epochs * _TRIALS_PER_EPOCH
        return keys | {"search.epochs": 1, "search.controller-steps": steps, "budget.patience": patience}

    def _leave_repaired(self, run: Path, starts: Mapping[float, Mapping[str, Choices]]) -> None:
        """Writes the best architecture so far of each bound, as the repair gives it, unless nas has a trained model."""
        if (run / "latest").exists() or (run / "best/result.json").exists():
            return
        # An earlier call has measured other things, so its choices mean something else here.
        if not self.launch.is_new and (run / unfinished.UNTRAINED).exists():
            return
        job, tried = self._job, _tried(run) if self.launch.is_new else []
        whole = Network.sharing(job.space.elastic.program)
        for place, bound in enumerate(sorted(starts, reverse=True)):
            designs = starts[bound]
            fitting = [trial for trial in tried if trial["numbers"][BOUND] <= bound]
            best = min(fitting, key=lambda trial: trial["numbers"]["loss"], default=None)
            choices = best["choices"] if best else designs.get(BY_HARM) or next(iter(designs.values()))
            folder = unfinished.untrained_folder(run, place)
            job.write(job.repair.program(job.space.elastic, whole, job.space.shape(choices)), choices, str(folder))
            unfinished.mark_untrained(folder, place)


def _inputs_of(request: Request) -> Inputs:
    bounds = None if request.at_least else (request.measure, sorted(request.amounts or request.bounds))
    return Inputs(
        {"the model": Model(unwrapped(request.model), is_trained=True), "the bounds": bounds}
        | {name: request.data.get(name) for name in ("train", "valid", "test")}
        | {name: getattr(request, name) for name in _OPTIONS}
    )


def _tried(run: Path) -> list[dict[str, Any]]:
    """Returns the trials of a run that have succeeded."""
    history = run / "history.jsonl"
    lines = history.read_text(encoding="utf-8").split("\n")[:-1] if history.exists() else []
    return [trial for trial in map(json.loads, lines) if trial["stage"] == "controller" and not trial.get("failure")]
