"""Runs the trials and the distillation of shrink() through nas."""

from __future__ import annotations

import dataclasses
import json
import os
import shutil
import sys
from datetime import timedelta
from pathlib import Path
from typing import Any

import torch

from ..._client import configuration, submitting
from ..._client.inputs import Inputs, Model
from ..._client.results import Trials
from ..._client.wording import counted
from ..._job import screen, unfinished
from ..._job.copies import unwrapped
from ..._job.launch import Kind, Launch, stem_of
from .. import plan
from ..earlier import Place, place_of
from ..job import Job
from ..labelled.scoring import Scoring
from ..plan import Plan, Team
from ..request import Request
from ..trace.network import Network
from ..trace.original import Original
from ..trace.preparation import Prepared
from .designs import BY_HARM, SHALLOW, UNIFORM
from .setup import BOUND
from .space import SIZE

_KIND = Kind("shrink", "actornas._shrink.job")
_TRIALS_PER_EPOCH = 20
# The search ends after so many trials for each decision without a better one, but no sooner than after the least.
_PATIENCE_PER_DECISION, _LEAST_PATIENCE = 3, 40
# The workers of one model average their weights after so many steps, with this momentum. Muon would overshoot.
_TEAM_PERIOD, _TEAM_MOMENTUM = 20, 0.6
# The most trials that run at once.
_MOST_RUNNING = 256
# A trial may take only milliseconds, and the workers would wait for a controller that recalls more.
_REMEMBERED = {"first-epoch": 0, "reconstruct-from-epoch": 1, "samples-per-epoch": 256, "reconstruct-samples": 16}
# The arguments of shrink() that decide the result, beside the model, the data and the bounds.
_OPTIONS = (
    *("loss", "evaluate", "outputs", "distill", "mask", "collate", "batch_size", "learning_rate", "mode"),
    *("at_least", "keep", "multiple_of", "equal_layers", "latency_batch_size", "latency_runtime"),
)


@dataclasses.dataclass(frozen=True)
class Run:
    """What identifies the run of a call."""

    inputs: Inputs
    fingerprints: dict[str, str]
    place: Place

    @staticmethod
    def of(original: Original, scoring: Scoring | None = None) -> Run:
        request = original.request
        known, data = _inputs_of(request), dataclasses.replace(original.data)
        if scoring and request.max_loss:
            known.add("max_loss", repr(request.max_loss))
            known.add("the labelled rows", scoring.digest())
        for name in ("keeps_heads", "trims_vocabulary"):
            if getattr(request, name):  # the runs that are stored without them keep their names
                known.add(name, "True")
        stem = stem_of(_KIND, data, known, request.keys, request.cluster)
        return Run(known, data.fingerprints or {}, place_of(request, stem, known))

    @property
    def trainings(self) -> int:
        """How many trainings its models will have had."""
        return 1 + (self.place.earlier.trainings if self.place.earlier else 0)


def team(request: Request, device: torch.device) -> Team:
    """A calibration must not wait behind another search, or move from a GPU to processors."""
    if request.cluster:
        devices, is_busy = submitting.status_of(request.cluster)
        is_slower = device.type != "cpu" and not all(own.startswith("gpu") for own in devices)
        return Team(max(1, len(devices)), 1 if is_busy or is_slower else max(1, len(devices)))
    if device.type != "cpu":
        return Team(workers(request), max(1, min(workers(request), torch.cuda.device_count())))
    if request.is_busy:
        return Team(workers(request))
    # The caller's own threads may be all that this machine has. PyTorch takes one for every two of a core.
    threads, cores = torch.get_num_threads(), getattr(os, "process_cpu_count", os.cpu_count)() or 1
    return Team(workers(request), max(1, min(workers(request), cores // (2 * threads if threads > 1 else 1))))


def workers(request: Request) -> int:
    count, devices = request.keys.get("workers.count"), request.keys.get("workers.devices")
    if isinstance(count, int):
        return count
    if devices == "auto":
        return max(1, torch.cuda.device_count())
    return len(devices if isinstance(devices, (list, tuple)) else str(devices).split(","))


def announce(prepared: Prepared, chosen: Plan, remarks: list[str]) -> None:
    original, elastic = prepared.original, prepared.space.elastic
    groups, blocks = counted(len(elastic.groups), "group"), counted(len(elastic.blocks), "block")
    scope = f"The search can narrow {groups} of channels, and skip {blocks}. {prepared.whole()}"
    lines = [*screen.wrapped(scope, ending=" ... See result.whole."), *screen.wrapped(chosen.text(original.device))]
    lines[:0] = (line for remark in remarks for line in screen.wrapped(remark))
    if not original.request.quiet:
        print(original.request.wording("\n".join(lines)), file=sys.stderr, flush=True)


def search(run: Run, prepared: Prepared, job: Job) -> tuple[Trials, Launch]:
    """Returns when the models are distilled. A continued run keeps its own decisions and its own schedule."""
    request, bounds = prepared.original.request, job.start.bounds
    launch = Launch(_KIND, job, prepared.original.device, request.quiet)
    launch.wording = request.wording
    limits: dict[str, Any] = {
        "constraints": configuration.limits({job.share_name: {"max": max(bounds)}}),
        "finals.bounds": list(bounds),
    }
    keys: dict[str, Any] = {
        "evaluation.kind": "supernet",
        "objectives": configuration.goals({"loss": "min", BOUND: "min"}),
    }
    # A share that follows from a measured time or quality differs in each call.
    if not (request.seeks_quality or request.amounts):
        keys |= limits
    keys |= own_gpus(request, prepared.original.device) | dict(request.keys)
    keys["run.id"] = run.place.name
    if run.place.earlier:  # it searches nothing, and reads the rows in another order
        keys = {key: value for key, value in keys.items() if key not in plan.SEARCH_KEYS}
        keys["run.seed"] = request.seed + run.place.earlier.trainings
    if request.seconds and not run.place.is_finished:
        keys["budget.time"] = timedelta(seconds=max(1, round(plan.left(request) - job.plan.closing)))
    launch.fitted = limits | _fitted_keys(job) | _keys_of_trials(job, request)
    recipe = f"with {job.plan.optimizer.name} at the rate {job.start.rate.value:g}"
    if not job.plan.optimizer.is_relative:
        recipe = f"with learning_rate={job.start.rate.value:g}"
    if job.task.distill and job.goal.has_loss:
        recipe += ". The training loss includes that of the distillation"
    try:
        trials = launch.search(keys, run.inputs, dict(request.keys), request.cluster, recipe)
    except KeyboardInterrupt:
        if launch.folder and (launch.folder / "config.conf").exists():
            _leave_repaired(job, launch.folder, launch.is_new)
        raise
    if launch.folder:
        shutil.rmtree(launch.folder / unfinished.UNTRAINED, ignore_errors=True)
    return trials, launch


def own_gpus(request: Request, device: torch.device) -> dict[str, Any]:
    """Gives the workers of a model on a GPU one each, beginning with the model's. Further workers share them."""
    count = torch.cuda.device_count() if device.type == "cuda" and not request.cluster else 0
    if min(count, workers(request)) < 2:
        return {}
    return {"workers.devices": [f"gpu:{((device.index or 0) + place) % count}" for place in range(count)]}


def _fitted_keys(job: Job) -> dict[str, Any]:
    start, is_brief = job.start, job.plan.is_brief
    designs = [
        {**choices, "nas": {"name": name, "optional": is_brief or name not in (UNIFORM, SHALLOW)}}
        for own in start.designs.values()
        for name, choices in own.items()
    ]
    return {
        "search.pretrained": True,
        "supernet.extract": True,
        "facts.supernet-settings": json.dumps(job.stored()),
        "facts.bound-decision": SIZE,
        "yardstick": start.space.design(1.0),
        "start-with": designs,
        "search-space.decisions": configuration.decisions(start.space.decisions(start.bounds)),
        # The original and the designs are candidates. So is the best trial of each bound, and its latest proposals.
        "search.final-samples": 1 + len(designs) + len(start.designs) * (3 if job.plan.trials else 1),
        "finals.candidates": 1 if is_brief or job.students.trained else 4,
        "finals.halving-share": 0.2,
        "finals.minibatches": job.plan.steps,
        "finals.average-every": _TEAM_PERIOD,
        "supernet.team-momentum": 0 if job.plan.optimizer.muon_period else _TEAM_MOMENTUM,
    }


def _keys_of_trials(job: Job, request: Request) -> dict[str, Any]:
    """All trials form one epoch, because the workers would wait for each other at the end of each."""
    designs, keys = sum(map(len, job.start.designs.values())), dict[str, Any]()
    free = {"search.schedule": "overlapped", "policy.max-lag": _MOST_RUNNING, "policy.max-staleness": _MOST_RUNNING}
    has_team = request.cluster or request.keys.get("workers.count", 1) != 1 or "workers.devices" in request.keys
    if has_team and free.keys().isdisjoint(request.keys):
        keys |= free
    if not job.plan.trials:  # a controller would only take memory
        return keys | {"search.epochs": 1, "search.controller-steps": designs}
    keys["run.strategy"] = strategy = request.keys.get("run.strategy", "enas-memory")
    if "enas" in strategy:
        keys["policy.ordered"] = True
    if strategy == "enas-memory" and not any(key.startswith("memory-buffer.") for key in request.keys):
        keys |= {f"memory-buffer.{key}": value for key, value in _REMEMBERED.items()}
    if request.keys.keys() & {"search.epochs", "search.controller-steps"}:
        return keys | {
            "search.epochs": job.plan.trials // _TRIALS_PER_EPOCH,
            "search.controller-steps": _TRIALS_PER_EPOCH,
        }
    patience = max(_LEAST_PATIENCE, _PATIENCE_PER_DECISION * len(job.start.space.decisions(())))
    return keys | {
        "search.epochs": 1,
        "search.controller-steps": designs + job.plan.trials,
        "budget.patience": patience,
    }


def _leave_repaired(job: Job, run: Path, is_new: bool) -> None:
    """Writes the best architecture so far of each bound, as the repair gives it, unless nas has a trained model."""
    if (run / "latest").exists() or (run / "best/result.json").exists():
        return
    # An earlier call has measured other things, so its choices mean something else here.
    if not is_new and (run / unfinished.UNTRAINED).exists():
        return
    tried, start = _tried(run) if is_new else [], job.start
    whole = Network.sharing(start.space.elastic.program)
    students = dataclasses.replace(job.students, is_brief=True)  # no training follows
    for place, bound in enumerate(sorted(start.designs, reverse=True)):
        designs = start.designs[bound]
        fitting = [trial for trial in tried if trial["numbers"][BOUND] <= bound]
        best = min(fitting, key=lambda trial: trial["numbers"]["loss"], default=None)
        choices = best["choices"] if best else designs.get(BY_HARM) or next(iter(designs.values()))
        folder = unfinished.untrained_folder(run, place)
        job.write(students.program(whole, start.space.shape(choices)), choices, str(folder))
        unfinished.mark_untrained(folder, place)


def _inputs_of(request: Request) -> Inputs:
    bounds = None if request.seeks_quality else (request.measure, sorted(request.amounts or request.bounds))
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
