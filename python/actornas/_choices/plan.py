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
_SHORT_TRAININGS = {"search.epochs": 1, "supernet.designs": True}
ONLY_FIRST = {
    **_SHORT_TRAININGS,
    "search.trial-minibatches": 1,
    "search.controller-steps": 1,
    "search.final-samples": 3,
    "finals.candidates": 1,
}
"""The keys with which only the first design of a function trains."""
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
# The short trainings of a function: their share of the time, that of each one, and its limits.
_TRAININGS_SHARE, _TRAINING_SHARE, _SHORTEST_TRAINING, _LONGEST_TRAINING = 0.14, 0.008, 15, 2000
_VALIDATING_SHARE, _PROPOSING_SECONDS = 0.2, 0.2
_LEAST_PROPOSALS, _USUAL_PROPOSALS, _MOST_PROPOSALS = 3, 12, 300
_MANY_STEPS, _MOST_SLOWNESS = 8000, 4
_FINALISTS, _HALVING_AFTER_TRAININGS = 8, 0.25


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


def trials_within(steps: float, workers: float, step_seconds: float, designs: int, brackets: int) -> dict[str, Any]:
    """Returns the keys for a function, if each worker has time for so many steps."""
    length = max(_SHORTEST_TRAINING, min(_LONGEST_TRAINING, round(_TRAINING_SHARE * steps / brackets)))
    trials = _TRAININGS_SHARE * steps * workers / ((1 + _VALIDATING_SHARE) * length + _PROPOSING_SECONDS / step_seconds)
    proposals = max(_LEAST_PROPOSALS, min(_MOST_PROPOSALS, round(trials) - designs))
    return _trial_keys(length, designs, proposals, brackets, _HALVING_AFTER_TRAININGS)


def affordable_slowness(steps: float) -> float:
    """A larger model leads after equally few steps, but ends better only if the time still allows it many."""
    return max(1, min(_MOST_SLOWNESS, steps / _MANY_STEPS))


def trials_around(minibatches: int, designs: int, brackets: int) -> dict[str, Any]:
    """Returns the keys for a function whose chosen models train for so many steps."""
    length = max(1, min(_LONGEST_TRAINING, minibatches // 10))
    return _trial_keys(length, designs, brackets * _USUAL_PROPOSALS, brackets, halving_share=0.6)


def _trial_keys(length: int, designs: int, proposals: int, brackets: int, halving_share: float) -> dict[str, Any]:
    return {
        **_SHORT_TRAININGS,
        "search.trial-minibatches": length,
        "search.controller-steps": designs + proposals,
        "search.final-samples": designs + min(proposals, brackets * _FINALISTS),
        "finals.candidates": _FINALISTS,
        "finals.halving-share": halving_share,
    }
