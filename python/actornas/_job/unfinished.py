"""Finds the best weights so far of a search whose training has not ended."""

from __future__ import annotations

import json
import re
from pathlib import Path

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError, call
from .folder import FETCHED, LAYERS, read_json
from .front import as_stored, bounds_in

_FILE = "unfinished.json"
UNTRAINED = "repaired"
"""Has the models of a call that was interrupted before nas had saved a trained one."""


def untrained_folder(run: Path, bracket: int) -> Path:
    folder = run / UNTRAINED / (f"front-{bracket + 1}" if bracket else "")
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def mark_untrained(folder: Path, bracket: int) -> None:
    (folder / _FILE).write_text(json.dumps({"minibatches": 0, "total": 0, "bracket": bracket}) + "\n", encoding="utf-8")


def newest_copy(given: Path) -> Path:
    """Prefers what a call has downloaded at the end of a cluster's run to an earlier download of that name."""
    result = Path(FETCHED, given, "best/result.json")
    if len(given.parts) != 1 or not result.exists() or (not given.exists() and ("runs" / given).exists()):
        return given
    is_newest = all(one.stat().st_mtime_ns <= result.stat().st_mtime_ns for one in given.glob("*/*.json"))
    return Path(FETCHED, given) if is_newest and not (given / "config.conf").exists() else given


def folder_of(given: Path, bound: float | None) -> Path | None:
    """Returns the folder of such a model, from its run or from a download. None if the training has ended."""
    start = given if given.exists() else "runs" / given
    if (start / "best/result.json").exists():
        return None
    if (start / "config.conf").exists():
        shown = call("show", "--model", "--", str(start.absolute()))
        if shown.returncode and not (start / UNTRAINED / _FILE).exists():
            text = shown.stderr.strip().removeprefix("nas: ")
            raise ConfigurationError(re.sub("Let its search finish: .*", "Repeat its call, which continues it.", text))
        start = start / UNTRAINED if shown.returncode else Path(shown.stdout.rstrip("\n"))
    places = [start.parent] if start.is_file() else [start, start / "best", *start.glob("latest*")]
    if not (files := [one / _FILE for one in places if (one / _FILE).exists()]):
        return None
    folder = max(files, key=lambda file: file.stat().st_mtime_ns).parent  # the newest of several downloads
    if bounds_in(folder) and (bound is not None or folder not in (given, given.parent)):
        folder = _within(folder, as_stored(folder, bound), given)
    facts = read_json(folder / _FILE)
    done = (
        f"has had {facts['minibatches']:,} of {facts['total']:,} minibatches" if facts["total"] else "is only repaired"
    )
    warn(f"The training is unfinished: the model in {folder} {done}.")
    return folder


def _within(folder: Path, bound: float | None, given: Path) -> Path:
    """Returns the model for a bound, or else for the next tighter one."""
    bounds = sorted(bounds_in(folder), reverse=True)
    if bound is None and len(bounds) <= 1:
        return folder
    if bound is None and (folder / LAYERS).exists() and read_json(folder / LAYERS).keys() & {"at_least", "max_loss"}:
        bound = bounds[0]  # the largest model is the likeliest to have the quality
    if bound not in bounds:
        raise ConfigurationError(f"bound is {bound}. It must be one of the bounds of {given}: {bounds}.")
    models = {read_json(one / _FILE)["bracket"]: one for one in (folder, *folder.glob("front-*"))}
    if not (places := [place for place in models if place >= bounds.index(bound)]):
        raise ConfigurationError(f"{given} has no model within {bound:g} yet. Continue its search.")
    return models[min(places)]
