"""Finds the learning rate of a call that gives none."""

from __future__ import annotations

import functools
import math
from collections.abc import Callable, Mapping

from .._job.rates import RATES, best_rate
from .._supernet.recipe import Choices
from .._supernet.split import Split
from .._supernet.torch_learner import TorchLearner
from .supernet import SAMPLED_BATCHES, Supernet

USUAL = 3e-3
"""The rate of the job's optimizer. The run stores a factor on it, so a continued call keeps its rate."""
# Short trainings cannot tell two rates apart if their losses differ by less than this share.
_TIE = 0.01
# A short training with SOAP tolerates rates that are too noisy for a long one.
_MOST_WITH_SOAP = 6e-3


def found(net: Supernet, splits: Mapping[str, Split], choices: Choices, steps: int) -> tuple[float, float]:
    """Returns the rate for a long training, and one that may be as good. Without a doubt, they are equal."""
    train, valid, recipe = splits["train"], splits["valid"], net.recipe
    jobs = valid.jobs(
        0, recipe.eval_batch_size, range(min(SAMPLED_BATCHES, valid.batches_per_pass(recipe.eval_batch_size)))
    )
    most = _MOST_WITH_SOAP if net.matrix_steps.soap_size else math.inf

    @functools.cache
    def loss_at(rate: float) -> float:
        if rate > 2 * 2 * most:
            return math.inf
        learner = TorchLearner(recipe, net.build().model, lambda doubt: None)
        for step, batch in enumerate(train.minibatches(0, range(steps), recipe.batch_size)):
            learner.train(choices, batch, min(10 * (step + 1) / steps, 1) * (1 - step / steps) * rate / USUAL)
        with learner.evaluating(choices, lambda: train.minibatches(0, range(2), recipe.batch_size)):
            loss = net.scorer.numbers(functools.partial(learner.evaluate, choices), valid, jobs, only_loss=True)["loss"]
        return math.inf if loss is None else loss

    def for_long(rate: float) -> float:
        """A long training does better with half the rate, and with less if even the short one repeats its data."""
        passes = max(1, steps / train.batches_per_pass(recipe.batch_size))
        return float(f"{min(most, rate / 2 / math.sqrt(passes)):.2g}")

    best, other = best_and_other(loss_at)
    return for_long(best), for_long(other)


def best_and_other(loss_at: Callable[[float], float]) -> tuple[float, float]:
    """Returns the best rate of short trainings, and the furthest one that ties with it."""
    best = best_rate(loss_at, USUAL)
    start = min(range(len(RATES)), key=lambda index: abs(math.log(RATES[index] / best)))
    lowest = loss_at(RATES[start])

    def ties(other: int) -> bool:
        return 0 <= other < len(RATES) and loss_at(RATES[other]) - lowest <= _TIE * abs(lowest)

    if RATES[start] < USUAL and ties(RATES.index(USUAL)):  # noise has led downhill
        best, start = USUAL, RATES.index(USUAL)
    place = start
    while ties(place + 1):  # a model that begins on a plateau needs the highest one
        place += 1
    place -= place == start and ties(start - 1)
    return best, best * RATES[place] / RATES[start]
