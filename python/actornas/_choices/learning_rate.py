"""Finds the learning rate of a call that gives none."""

from __future__ import annotations

import functools
import math
from collections.abc import Mapping

from .._job.rates import best_rate
from .._supernet.recipe import Choices
from .._supernet.split import Split
from .._supernet.torch_learner import TorchLearner
from .supernet import Supernet

USUAL = 3e-3
"""The rate of the job's optimizer. The run stores a factor on it, so a continued call keeps its rate."""
_VALIDATIONS, _BATCHES = 4, 8
_WARMING_SHARE = 0.1
# A long training does better with a share of a short one's rate, the more so if it repeats little data.
_MOST_SHARE, _LEAST_SHARE = 0.5, 0.1
_LOW_ENOUGH = 1e-3
# A short training with SOAP tolerates rates that are too noisy for a long one.
_MOST_WITH_SOAP = 6e-3


def found(net: Supernet, splits: Mapping[str, Split], choices: Choices, steps: int) -> float:
    train, valid, recipe = splits["train"], splits["valid"], net.recipe
    jobs = valid.jobs(0, recipe.eval_batch_size, range(min(_BATCHES, valid.batches_per_pass(recipe.eval_batch_size))))

    def loss_at(rate: float) -> float:
        learner, losses = TorchLearner(recipe, net.build().model, lambda doubt: None), []
        for part in range(_VALIDATIONS):
            own = range(part * steps // _VALIDATIONS, (part + 1) * steps // _VALIDATIONS)
            for step, batch in zip(own, train.minibatches(0, own, recipe.batch_size)):
                factor = min(1, (step + 1) / (_WARMING_SHARE * steps)) * (1 - step / steps)
                learner.train(choices, batch, factor * rate / USUAL)
            with learner.evaluating(choices, lambda: train.minibatches(0, range(2), recipe.batch_size)):
                score = functools.partial(learner.evaluate, choices)
                losses.append(net.scorer.numbers(score, valid, jobs, only_loss=True)["loss"])
        return min((one for one in losses if one is not None), default=math.inf)

    passes = max(1, steps / train.batches_per_pass(recipe.batch_size))
    share = max(_LEAST_SHARE, _MOST_SHARE / math.sqrt(passes))
    most = _MOST_WITH_SOAP if net.matrix_steps.soap_size else math.inf
    best = best_rate(lambda rate: loss_at(rate) if share * rate <= 2 * most else math.inf, USUAL)
    return float(f"{min(most, _MOST_SHARE * best, max(share * best, _LOW_ENOUGH)):.2g}")
