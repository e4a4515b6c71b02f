"""Finds the model of one bound among those of a run that has several."""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from .._client.launcher import ConfigurationError, SearchError
from .folder import CHOICES, LAYERS


def winner(entrants: list[dict[str, Any]], bounds: Iterable[float], bound: float) -> dict[str, Any]:
    """Returns the entrant of finals.json that has won a bound, or else the next tighter one."""
    place = sorted(bounds, reverse=True).index(bound)
    trained = [one for one in entrants if one["folder"] and one["bracket"] >= place]
    if not trained:
        raise SearchError(f"No model within {bound:g} was trained to its end. Try a lower learning_rate.")
    return min(trained, key=lambda one: int(one["bracket"]))


def folder(best: Path, name: str) -> Path:
    """A download of the folder `best` may have another name."""
    return best.joinpath(*Path(name).parts[1:])


def bounds_in(model: Path) -> list[float]:
    """Returns all bounds of the run that has written a model's folder."""
    files = (model / name for name in (LAYERS, CHOICES) if (model / name).exists())
    return [bound for file in files for bound in json.loads(file.read_text(encoding="utf-8")).get("bounds", [])]


def as_stored(model: Path, bound: float | None) -> float | None:
    """Returns the share for which a bound of shrink() stands, if the call has given it as a number."""
    layers = json.loads((model / LAYERS).read_text(encoding="utf-8")) if (model / LAYERS).exists() else {}
    return dict(zip(layers.get("amounts", ()), layers.get("bounds", ()))).get(bound, bound)


def within(best: Path, bound: float | None, given: Path) -> Path:
    """Returns the folder of a bound's model. Without a bound, the user must have given a model's own folder or file."""
    bounds, bound = bounds_in(best), as_stored(best, bound)
    if not bounds or (bound is None and (best in (given, given.parent) or len(bounds) == 1)):
        return best
    if bound is None or bound not in bounds:
        raise ConfigurationError(f"bound is {bound}. It must be one of the bounds of {given}: {bounds}.")
    if not (best / "finals.json").exists():
        raise ConfigurationError(f"{given} has a single model. Leave out bound, or pass the run's folder.")
    entrants = json.loads((best / "finals.json").read_text(encoding="utf-8"))["entrants"]
    return folder(best, winner(entrants, bounds, bound)["folder"])
