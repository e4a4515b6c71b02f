"""Divides the time of a new search of search_model(). Times are in steps of training."""

from __future__ import annotations

from typing import Any

from .server import TRIALS_PER_BATCH

SHORTEST = 600
"""With fewer steps, a comparison would leave too few for the chosen model."""
ONLY_GIVEN = {
    "search.epochs": 1,
    "search.shared-minibatches": 1,
    "search.controller-steps": 1,
    "search.final-samples": 3,
    "supernet.designs": True,
    "finals.candidates": 1,
}
"""The keys with which only the first design trains."""
_EPOCHS_SHARE, _SAMPLES_SHARE = 0.05, 0.03
_TRIALS_SHARE = 0.3  # of an epoch
# Few long epochs let all options train before the controller learns from them.
_LEAST_EPOCHS, _MOST_EPOCHS, _USUAL_EPOCH = 2, 4, 2000
_SHORTEST_EPOCH, _LONGEST_EPOCH, _MOST_TRIALS = 10, 100_000, 400
_LEAST_SAMPLES, _MOST_SAMPLES = 6, 20
_LAST_RATE = 0.3
_TEAM_MOMENTUM, _SHORTEST_PERIOD = 0.6, 20
# A model gains little after so many passes and steps. The comparisons get the spare time, between two shares.
_ENOUGH_PASSES, _ENOUGH_STEPS = 60, 3000
_LEAST_HALVING, _MOST_HALVING = 0.35, 0.7


def within(steps: float, trial: float, validation: float, one_pass: int, models: int) -> dict[str, Any]:
    """Returns the keys of a search that has time for so many steps, and trains so many models to the end."""
    samples = max(_LEAST_SAMPLES, min(_MOST_SAMPLES, round(_SAMPLES_SHARE * steps / validation)))
    spare = round(1 - models * max(_ENOUGH_STEPS, _ENOUGH_PASSES * one_pass) / max(1, steps), 2)
    return _keys(_EPOCHS_SHARE * steps, trial, samples, max(_LEAST_HALVING, min(_MOST_HALVING, spare)))


def around(minibatches: int, trial: float) -> dict[str, Any]:
    """Returns the keys of a search whose chosen model trains for so many steps."""
    return _keys(minibatches / 2, trial, _MOST_SAMPLES, halving_share=0.72)


def of_teams(averages_often: bool) -> dict[str, Any]:
    """Returns the keys for workers that train one model together."""
    return {"supernet.team-momentum": _TEAM_MOMENTUM, "finals.average-every": _SHORTEST_PERIOD if averages_often else 0}


def _keys(steps: float, trial: float, samples: int, halving_share: float) -> dict[str, Any]:
    epochs = max(_LEAST_EPOCHS, min(_MOST_EPOCHS, round(steps / _USUAL_EPOCH)))
    trials = min(_MOST_TRIALS, TRIALS_PER_BATCH * max(1, round(_TRIALS_SHARE * steps / epochs / trial / TRIALS_PER_BATCH)))
    return {
        "search.epochs": epochs,
        "search.controller-steps": trials,
        "search.shared-minibatches": max(_SHORTEST_EPOCH, min(_LONGEST_EPOCH, round((1 - _TRIALS_SHARE) * steps / epochs))),
        "search.learning-rate.decay-after-epoch": epochs // 2,
        "search.learning-rate.decay": round(_LAST_RATE ** (1 / (epochs - epochs // 2)), 3),
        "search.final-samples": samples,
        "supernet.uniform-share": 0.5,
        "supernet.designs": True,
        "finals.candidates": 16,
        "finals.halving-share": halving_share,
    }
