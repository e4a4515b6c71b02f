"""Finds the finished run whose models a call with more time trains on."""

from __future__ import annotations

import dataclasses
import itertools
import math
from pathlib import Path
from typing import Any

from .._client import inputs
from .._client.launcher import SearchError
from .._job import front
from .._job.folder import FETCHED, LAYERS, read_json
from .._supernet.recipe import Choices
from .deliver import model_files
from .request import Request

_LONGER = "-longer-"


@dataclasses.dataclass(frozen=True)
class Model:
    """The winner of one bound. `method` is the name of its design."""

    method: str
    choices: Choices
    folder: Path


@dataclasses.dataclass(frozen=True)
class Earlier:
    """A run of the same call with less time. It stays as it is.

    Attributes:
        held_out: its rows of validation. More rows would include some that its models have trained on.
        settings: what it has stored about the meaning of its choices.
        trainings: how many trainings its models have had.
    """

    run: Path
    held_out: int
    settings: dict[str, Any]
    models: dict[float, Model]
    trainings: int


@dataclasses.dataclass(frozen=True)
class Place:
    """Where a call stands among the finished runs of the same call.

    Attributes:
        name: the one that its own run must have, if any.
        earlier: the run whose models it trains on, if any.
        is_finished: whether its own run has already had that time.
    """

    name: str | None
    earlier: Earlier | None = None
    is_finished: bool = False


def place_of(request: Request, stem: str, known: inputs.Inputs) -> Place:
    """Follows the runs NAME, NAME-longer-1 and so on, while each has had less time."""
    given, seconds = request.keys.get("run.id"), request.seconds
    runs = _runs(request)
    if seconds is None:
        return Place(given)
    firsts = (run for run in runs.glob(f"{stem}*") if _LONGER not in run.name and _seconds_of(run) < seconds)
    first = given or max(firsts, key=_seconds_of, default=Path()).name
    if not first:
        return Place(None)
    name, earlier = first, None
    for number in itertools.count(1):
        if not (_seconds_of(runs / name) < seconds and (found := _read(runs / name))):
            break
        inputs.require_same(known.text(), _call_in(runs / name)["inputs"], name)
        name, earlier = f"{first}{_LONGER}{number}", found
    if not (given or earlier):
        return Place(None)
    return Place(name, earlier, seconds <= _seconds_of(runs / name) < math.inf)


def layers_of(request: Request, place: Place) -> dict[str, Any]:
    """Returns the layers.json of the finished run that a call names or trains on, or else nothing."""
    run = place.earlier.run if place.earlier else _runs(request) / (place.name or "")
    return dict(model_files.layers_in(run / "best")) if _call_in(run) else {}


def _runs(request: Request) -> Path:
    return Path(FETCHED if request.cluster else request.keys.get("run.directory", "runs"))


def _call_in(run: Path) -> dict[str, Any]:
    """Returns what a finished run says about its call, or else nothing."""
    is_finished = all((run / "best" / name).exists() for name in ("finals.json", LAYERS))
    return dict(model_files.layers_in(run / "best").get("call", {})) if is_finished else {}


def _seconds_of(run: Path) -> float:
    return _call_in(run).get("seconds") or math.inf


def _read(run: Path) -> Earlier | None:
    """Returns None if a bound lacks its model."""
    best, call = run / "best", _call_in(run)
    entrants, bounds = read_json(best / "finals.json")["entrants"], call["settings"]["bounds"]
    try:
        winners = {bound: front.winner(entrants, bounds, bound) for bound in bounds}
        models = {bound: _model(best, winner) for bound, winner in winners.items()}
    except (SearchError, FileNotFoundError):
        return None
    return Earlier(run, call["held_out"], call["settings"], models, call["trainings"])


def _model(best: Path, winner: dict[str, Any]) -> Model:
    folder = front.folder(best, winner["folder"])
    return Model(winner.get("name") or "searched", read_json(folder / "architecture.json"), folder)
