"""Divides the time of a new search of search_model(). Times are in steps of training.

    a model with choices   shared weights | 8 models | 4 models | 2 models | the winner
    a function            short trainings | 4 models | 2 models | the winner

Each round of models gets the same share of the time that is left. nas gives the short trainings such a share too.
"""

from __future__ import annotations

import math
from typing import Any

_ROUND = 0.15
_SHARED_WEIGHTS = 0.06
_FINALISTS = 8
_ROUNDS_WITHOUT_TIME = 0.65
"""Their share of all steps in the finals. The last two models then get half of `minibatches`."""
SHORTEST = 600
"""With fewer steps, a comparison would leave too few for the chosen model."""
TRIALS_PER_BATCH = 20
"""So many successive trials of shared weights read the same batches, which makes them comparable."""
SLOWEST_TRIAL = 2
"""With a budget of time, a short training takes at most so many times as long as that of the user's design."""


def alone(is_function: bool) -> dict[str, Any]:
    """Returns the keys with which only the first design trains."""
    return {
        "search.epochs": 1,
        "search.trial-minibatches" if is_function else "search.shared-minibatches": 1,
        "search.controller-steps": 1,
        "search.final-samples": 3,
        "supernet.designs": True,
        "supernet.other-rate": 1,
        "finals.candidates": 1,
    }


def with_shared_weights(steps: float, has_time: bool, trial: float, validation: float, bounds: int) -> dict[str, Any]:
    """Half of their time trains them in two epochs. The trials get a quarter, and so do the final candidates.

    Args:
        steps: all that the workers have time for, or else those of the chosen model.
        trial, validation: their times.
    """
    quarter = (_SHARED_WEIGHTS if has_time else 1) * steps / 4
    batches = _within(1, quarter / 2 / trial / TRIALS_PER_BATCH, TRIALS_PER_BATCH)
    return {
        **_finals(_FINALISTS, has_time),
        "search.epochs": 2,
        "search.shared-minibatches": _within(1, quarter, 1e6),
        "search.controller-steps": batches * TRIALS_PER_BATCH,
        "search.final-samples": bounds * _within(_FINALISTS, quarter / validation, 3 * _FINALISTS),
        "supernet.uniform-share": 0.5,
    }


def with_short_trainings(steps: float, has_time: bool, workers: int, bounds: int) -> dict[str, Any]:
    """More time makes them longer and more numerous alike. They are the first round, so fewer models follow."""
    total = workers * _ROUND * steps if has_time else 2 * bounds * steps
    length = _within(1, math.sqrt(10 * total / bounds) if has_time else steps / 10, 1e6)
    # With a budget of time, nas ends them. So there may be spare ones, for rejected proposals and further workers.
    return {
        **_finals(_FINALISTS // 2, has_time),
        "search.epochs": 1,
        "search.trial-minibatches": length,
        "search.controller-steps": _within(_FINALISTS, (4 if has_time else 1) * total / length, 1e6),
        "search.final-samples": bounds * _FINALISTS // 2,
    }


def _finals(models: int, has_time: bool) -> dict[str, Any]:
    share = round(_ROUND * math.log2(models), 2) if has_time else _ROUNDS_WITHOUT_TIME
    return {"supernet.designs": True, "finals.candidates": models, "finals.halving-share": share}


def _within(least: float, wanted: float, most: float) -> int:
    return round(max(least, min(wanted, most)))
