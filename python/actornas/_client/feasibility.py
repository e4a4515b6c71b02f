"""Fails a search whose best result misses its constraints."""

from __future__ import annotations

from .launcher import SearchError
from .results import Trials


def require_feasible(trials: Trials, cluster: str | None = None) -> Trials:
    """Returns the trials, unless the search has constraints that its best result misses."""
    has_constraints = bool(trials) and "feasible" in trials[0]
    if not has_constraints or trials.best.feasible:
        return trials
    name = trials.folder.name
    arguments = repr(str(trials.folder)) if cluster is None else f"{name!r}, cluster={cluster!r}"
    raise SearchError(
        f"No trial meets the constraints. The closest one has {trials.best.numbers}, and "
        f"actornas.load({arguments}).best returns it. To go on, repeat the call with name={name!r} and a larger "
        "budget. Or change the constraints or the space."
    )
