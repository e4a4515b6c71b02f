"""The trials of a run, as `nas show --json` gives them."""

from __future__ import annotations

import contextlib
import copy
import json
import os
import shutil
import tempfile
import warnings
from collections.abc import Mapping
from datetime import datetime
from pathlib import Path
from types import MappingProxyType
from typing import Any, NamedTuple

from . import notebook, optuna_study
from .choice_encoding import DeclaredChoices
from .diagnostics import warn
from .launcher import SearchError, call, checked
from .nas_warnings import NasWarnings
from .wording import counted


class _Fields(NamedTuple):
    trial: int
    choices: dict[str, Any]
    numbers: dict[str, float | None]
    feasible: bool


class Architecture(_Fields):
    """An architecture with its results. Repeats count by their mean."""

    # These are no fields, so that the tuple unpacks into four values.
    row: int | None = None
    standard_error: float | None = None
    texts: Mapping[str, str] = MappingProxyType({})
    quotes: Mapping[str, str] = MappingProxyType({})


class Trials(list[dict[str, Any]]):
    """A list with a dict for each trial. `pandas.DataFrame(trials)` makes a table of it.

    Attributes:
        folder: The run.
        state: The state of the run, such as `"finished"`.
        doubts: The warnings about the result.
        front: The architectures that no other one beats in all objectives.
    """

    def __init__(self, shown: dict[str, Any], *, cluster: str | None = None) -> None:
        super().__init__({**row, "started": _time(row["started"])} for row in shown["trials"])
        self.folder = Path(shown["folder"])
        self.state: str = shown["state"]
        self.doubts: list[str] = shown["doubts"]
        self.front = [_architecture(one) for one in shown["front"]]
        self._best = _architecture(shown["best"]) if shown["best"] else None
        self._cluster = cluster
        self._shown = shown

    @property
    def best(self) -> Architecture:
        """The best architecture. Raises LookupError if no trial has a result."""
        if self._best is None:
            raise LookupError(f"No trial in {self.folder} has a result.")
        return self._best

    def files(self, trial: int | None = None, *, out: str | os.PathLike[str] | None = None) -> Path:
        """Returns a folder on this machine with the files that a trial wrote.

        Args:
            trial: Its number; by default the best. With shared weights, only that default has files: `best/`.
            out: A new folder for a copy. Without it, a cluster's files go to a temporary folder that stays.
        """
        shares_weights = bool(self) and list(self[0])[1] == "stage"  # a decision of that name comes later
        if trial is None and not shares_weights:
            trial = self.best.trial
        if self._cluster is None and self.folder.is_dir():
            own = self.folder / ("best" if trial is None else f"evaluations/{trial}")
            if not own.is_dir():
                raise SearchError(f"There are no files: {own} is missing.")
            return own if out is None else Path(shutil.copytree(own, Path(out), symlinks=True))
        target = Path(tempfile.mkdtemp(prefix="actornas-files-") if out is None else out)
        which = [] if trial is None else [f"--trial={trial}"]
        fetched = call("fetch", *_core(self._cluster), *which, f"--out={target}", self.folder.name)
        if fetched.returncode and out is None:
            shutil.rmtree(target)
        if warning := checked(fetched).stderr.partition("warning: ")[2].strip():
            warnings.warn(warning, stacklevel=2)
        return target

    def to_optuna(self, *, storage: Any = None, name: str | None = None) -> Any:
        """Returns an Optuna study with these trials, for its plots and importances.

        Args:
            storage: Where Optuna keeps the study, such as `"sqlite:///study.db"` for its dashboard.
            name: The name of the study; by default that of the run.
        """
        rows = [{**row, "started": _time(row["started"])} for row in self._shown["trials"]]  # this list may be sorted
        return optuna_study.study(self._shown, rows, storage, name or self.folder.name)

    def _repr_html_(self) -> str:
        return notebook.html(self._shown)

    def __repr__(self) -> str:
        return f"<{counted(len(self), 'trial')} in {self.folder}, {self.state}, best: {self._best}>"


def load(run: str | os.PathLike[str], *, cluster: str | None = None) -> Trials:
    """Returns the trials of the search with this name or folder. It may still be running.

    Args:
        run: The name or the folder.
        cluster: The address of a core node that has the search, as in `"http://lab:8558"`.
    """
    shown = checked(call("show", "--json", *_core(cluster), "--", os.fspath(run)))
    return Trials(json.loads(shown.stdout), cluster=cluster)


def concluded(trials: Trials, declared: DeclaredChoices, raised: NasWarnings) -> Trials:
    """Restores the declared choices in the result of search(), and raises its warnings."""
    for row in trials:
        declared.restore_row(row)
    for one in filter(None, (trials._best, *trials.front)):
        one.choices.update(declared.decode(one.choices))
    raised.raise_doubts(trials.doubts)
    return trials


def with_last_failure(message: str, run: str | os.PathLike[str], cluster: str | None = None) -> str:
    """Returns the message of a failed search, with the reason why its last trial has failed."""
    with contextlib.suppress(SearchError):
        trials = load(run, cluster=cluster)
        if trials and (reason := trials[-1]["failure"]) and reason not in message:
            return f"{message}\nThe last trial: {reason}"
    return message


def warn_of_stored(place: str) -> None:
    warn(
        f"Nothing was evaluated: these are the stored trials of the complete search {place}. "
        "For new ones, raise the budget, or give the search another name."
    )


def _core(cluster: str | None) -> list[str]:
    return [] if cluster is None else [f"--core={cluster}"]


def _architecture(shown: dict[str, Any]) -> Architecture:
    one = Architecture(*(copy.copy(shown[key]) for key in Architecture._fields))
    one.row = shown.get("row")
    one.standard_error = shown.get("standard_error")
    one.texts, one.quotes = shown["texts"], shown["quotes"]
    return one


def _time(text: str | None) -> datetime | None:
    return datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%f%z") if text else None
