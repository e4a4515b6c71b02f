"""Runs the search of a job through nas, on this machine or on a cluster."""

from __future__ import annotations

import dataclasses
import functools
import json
import re
import shutil
import sys
import tempfile
from collections.abc import Callable, Mapping
from datetime import timedelta
from pathlib import Path
from typing import Any, NamedTuple

from .. import _search
from .._client import inputs, submitting
from .._client.launcher import ConfigurationError, SearchError
from .._client.nas_warnings import NasWarnings
from .._client.results import Trials
from .._client.wording import relative
from .._function import pickling
from .._function.server import COMMAND
from . import job_file
from .folder import DATA, FETCHED
from .task import Data
from .worker import Job, JobCalls, TrialCalls


class Kind(NamedTuple):
    """The user's function, and what serves its job: a module on a node, and a class on this machine."""

    function: str
    module: str
    calls: type[TrialCalls] = JobCalls


def stem_of(kind: Kind, data: Data, known: inputs.Inputs, stated: Mapping[str, Any], cluster: str | None) -> str:
    """Returns the beginning of the names of a call's runs. Gives the data its fingerprints, which join the inputs."""
    data.fingerprints = data.fingerprints or {name: split.fingerprint() for name, split in data.splits().items()}
    for name, sample in data.fingerprints.items():  # a dataset may read its rows from files
        known.add(f"a sample of {name}", sample)
    return known.stem(kind.function.removeprefix("search_"), {**stated, "cluster": cluster})


class Launch:
    """Starts or continues one search.

    Attributes:
        fitted: the keys that follow from measured times. Only a new search gets them, so a continued one keeps its own.
        folder: the run, once a search on this machine has begun.
        is_new: whether this call has created that run.
        wording: changes each line that it prints.
    """

    def __init__(self, kind: Kind, job: Job, device: Any, quiet: bool) -> None:
        self.fitted: dict[str, Any] = {}
        self.folder: Path | None = None
        self.is_new = False
        self.wording: Callable[[str], str] = str
        self._kind, self._job, self._device, self._quiet = kind, job, device, quiet
        self._raised = NasWarnings()

    def say(self, text: str) -> None:
        if not self._quiet:
            print(self.wording(text), file=sys.stderr, flush=True)

    def search(
        self, keys: dict[str, Any], known: inputs.Inputs, stated: dict[str, Any], cluster: str | None, recipe: str
    ) -> Trials:
        """Returns when the search has ended. `stated` has the keys that are the same whenever the call is repeated."""
        stem = stem_of(self._kind, self._job.data, known, stated, cluster)
        keys = keys | {inputs.KEY: known.text()}
        self.fitted["facts.caller"] = f"actornas.{self._kind.function}"
        if self._device.type != "cpu" and "finals.minibatches-per-lease" not in keys:
            self.fitted["workers.lease-length"] = timedelta(minutes=1)  # such a search does not repeat exactly anyway
        with known.in_use():
            trials = self.run(keys, stem, cluster, recipe)
        self._raised.raise_doubts(trials.doubts)
        return trials

    def run(self, keys: dict[str, Any], stem: str, cluster: str | None, recipe: str = "") -> Trials:
        try:
            if cluster is None:
                return self._search_here(keys, stem, recipe)
            return self._search_on(cluster, keys, stem, recipe)
        except SearchError as error:  # the messages are worded for search()
            hint = " After nas fetch, actornas.restore loads any model so far." * isinstance(
                error, submitting.StoppedError
            )
            error.args = (re.sub(r"\bsearch\(", f"{self._kind.function}(", str(error)) + hint,)
            raise

    def _search_here(self, keys: dict[str, Any], stem: str, recipe: str) -> Trials:
        relay = f'eval "${{ACTORNAS_RELAY:?only actornas.{self._kind.function} can continue this search}}"'
        command = [*COMMAND[:2], relay]
        keys = {"workers.count": "auto" if "workers.devices" in keys else 1, "evaluation.command": command, **keys}
        job: Any = self._job
        job = dataclasses.replace(job, device=None if "workers.devices" in keys else self._device)
        runs = Path(keys.get("run.directory", "runs")).absolute()
        name = str(keys.pop("run.id", None) or "")
        return _search.in_folder(runs, name, stem, functools.partial(self._search_in, job, keys, runs, recipe))

    def _search_in(self, job: Job, keys: dict[str, Any], runs: Path, recipe: str, folder: Path) -> Trials:
        self.folder = folder
        self.say(f"Searching in {relative(folder)}, {recipe}.")
        calls = functools.partial(self._kind.calls, job)
        self.is_new = not (folder / "config.conf").exists()
        if self.is_new:
            keys = self.fitted | keys
        self._require_same_data(folder / "best", folder.name)
        try:
            # This process sees all GPUs, and the user's own .cuda() would take the first.
            apart = _search.further_gpu(keys) is not None
            trials, self._raised = _search.run(
                calls, keys, runs, folder, quiet=True, shows_status=not self._quiet, apart=apart
            )
        except KeyboardInterrupt:
            self.say(
                f"To continue, repeat the call of {self._kind.function}(). actornas.restore loads any model so far."
            )
            raise
        return trials

    def _search_on(self, cluster: str, keys: dict[str, Any], stem: str, recipe: str) -> Trials:
        if not pickling.HAS_CLOUDPICKLE:
            raise ConfigurationError("A cluster needs a copy of loss. Install cloudpickle here and on the nodes.")
        file = Path(f"{stem}job.pickle")
        was_left = file.exists()
        own = file.with_suffix(".new") if was_left else file  # an open search may still read the one that was left
        try:
            self._write(own)
            trials = self._submit(cluster, keys, file, own, stem, recipe)
        except BaseException:
            if not (was_left or self._raised.is_data_left):  # else the search goes on with this very file
                file.unlink(missing_ok=True)
            raise
        finally:
            file.with_suffix(".new").unlink(missing_ok=True)
        file.unlink(missing_ok=True)
        return trials

    def _write(self, file: Path) -> None:
        try:
            job_file.write(self._job, self._device, file)
        except Exception as error:
            raise ConfigurationError(f"The model, data or loss cannot go to a cluster: {error!r:.300}") from error

    def _submit(self, cluster: str, keys: dict[str, Any], file: Path, own: Path, stem: str, recipe: str) -> Trials:
        # The user may name another interpreter.
        python = keys.get("evaluation.command", ["python3"])
        keys["evaluation.command"] = [
            *([python] if isinstance(python, str) else python),
            "-m",
            self._kind.module,
            file.name,
        ]
        further = keys.get("evaluation.data", [])
        keys["evaluation.data"] = [
            *(further if isinstance(further, (list, tuple)) else str(further).split(",")),
            file.name,
        ]
        self.say(f"Searching at {cluster}, {recipe}.")
        name = str(keys.pop("run.id", None) or "")
        return submitting.search(
            cluster,
            keys,
            name,
            stem,
            quiet=True,
            new=self.fitted,
            shows_status=not self._quiet,
            raised=self._raised,
            begins=lambda: own.replace(file),
        )

    def trained(self, trials: Trials) -> tuple[Path, dict[str, Any]]:
        """Returns the folder `best` on this machine, and its finals.json."""
        best = trials.files() if trials._cluster is None else _fetch(trials)
        if not (best / "finals.json").exists():
            raise SearchError(f"The search in {trials.folder} has no trained model. {' '.join(trials.doubts)}")
        self._require_same_data(best, trials.folder.name)
        return best, json.loads((best / "finals.json").read_text(encoding="utf-8"))

    def _require_same_data(self, best: Path, run: str) -> None:
        own = self._job.data.fingerprints or {}
        stored = json.loads((best / DATA).read_text(encoding="utf-8")) if (best / DATA).exists() else own
        if names := [name for name in own if own[name] != stored.get(name)]:
            raise ConfigurationError(
                f"The run {run} has a model for other data: {names[0]} has {own[names[0]]} here, but had "
                f"{stored.get(names[0], 'no rows')}. "
                "Give this call another name, or load that model with actornas.restore."
            )


def _fetch(trials: Trials) -> Path:
    """Downloads `best` for good.

    Its parent becomes the folder of the trials, unless this machine sees the run's own.
    """
    run = Path(FETCHED, trials.folder.name).absolute()
    run.mkdir(parents=True, exist_ok=True)
    run.with_name(".gitignore").write_text("*\n", encoding="utf-8")  # this also keeps it out of snapshots
    best = run / "best"
    with tempfile.TemporaryDirectory(dir=run) as scratch:
        arrived = trials.files(out=Path(scratch, "best"))
        shutil.rmtree(best, ignore_errors=True)
        arrived.rename(best)
    try:
        is_shared = (trials.folder / "best/finals.json").read_bytes() == (best / "finals.json").read_bytes()
    except OSError:
        is_shared = False
    if not is_shared:
        trials.folder = run
    return best
