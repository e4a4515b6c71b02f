"""Answers a worker's requests about the models that a function builds."""

from __future__ import annotations

import functools
import math
from collections.abc import Callable, Mapping
from typing import Any

from .._runtime.channel import Channel
from .._supernet.recipe import Choices
from .._supernet.server import Server
from .._supernet.totals import Numbers
from .bounds import COST, LATENCY, MEMORY, Bounds, listed
from .built import BuiltNet
from .factory import DECAY, RATE
from .matrix_steps import strong_decay
from .screening import Screen
from .server import ChoiceServer, failure_text
from .setup import Setup

# A short training does best at a higher rate than a long one.
_RATE_IN_TRIALS = 2
_STEPS_PER_VALIDATED_BATCH, _LEAST_BATCHES = 3, 8
_PASSES_WITH_NORMS = 0.5


class BuiltJob(Setup):
    def server(self, channel: Channel) -> Server:
        return BuiltServer(channel, self)


class BuiltServer(ChoiceServer):
    """Builds another model at each `reset`. A trial's model must first prove that it meets the bounds, and runs."""

    _net: BuiltNet
    _NET, _MEASURED_ONCE = BuiltNet, (COST, LATENCY)
    _is_trial = False

    @functools.cached_property
    def _screen(self) -> Screen:
        return Screen(self._job, self._net, self._net.recipe.device, (self._job.bounds or Bounds()).loosest)

    def _reset(self, seed: int) -> dict[str, Any]:
        self._is_trial = bool(self._request.get("trial"))
        if self._is_trial and (refusal := self._refusal(self.choices or {})):
            return refusal
        self._net.choices, self._net.seed = self.choices or self._job.first or {}, seed
        return {**super()._reset(seed), "facts": self._facts}

    def _refusal(self, choices: Choices) -> dict[str, Any] | None:
        try:
            costs = self._screen.costs(choices)
        except Exception as error:  # noqa: BLE001 - a constructor may reject its arguments with any exception
            return {"impossible": self._skipped(choices, error)}
        numbers = {name: value for name, value in costs.items() if name != MEMORY and value < math.inf}
        # The baseline model may be beyond a latency on this worker, or in this measurement.
        if beyond := [name for name in self._screen.missed(costs) if name != LATENCY or choices != self._job.first]:
            return {"impossible": f"The model is beyond the bound of {listed(self._screen.bounds, beyond)}", "numbers": numbers}
        if cause := self._net.failure(choices):
            return {"impossible": self._skipped(choices, cause)}
        self._costs |= {repr((name, choices)): value for name, value in numbers.items()}
        return None

    def _skipped(self, choices: Choices, cause: Exception) -> str:
        self._doubt_once(text := failure_text(choices, cause), cause)
        return text

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        if self._is_trial and self._job.usual:
            steps = steps[: math.ceil(len(steps) * self._job.slowest / self._net.slowness(self._net.choices))]
        return super()._train(steps)

    def _rate(self, step: Mapping[str, Any]) -> float:
        is_compared = self._is_trial and self._job.rate and RATE in self._net.choices
        return super()._rate(step) * (_RATE_IN_TRIALS if is_compared else 1)

    def _cause_of(self, error: Exception, choices: Choices) -> Exception | None:
        """A trial that diverges may raise anything in the user's loss."""
        return error if self._is_trial else super()._cause_of(error, choices)

    def _decay(self, rate: float) -> float:
        """Batch normalization undoes the scale of the weights, so such a CNN can have a strong decay before it overfits."""
        if DECAY in self._net.choices:
            return 0
        return strong_decay(rate, self._pass, _PASSES_WITH_NORMS) if self._net.has_new_norms else super()._decay(rate)

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return self._recipe.calibration_batches

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        """All trials read the same batches, which take a small part of their time."""
        split, size = self._splits[data], self._recipe.eval_batch_size
        count = max(_LEAST_BATCHES, self._request.get("trained", 0) // _STEPS_PER_VALIDATED_BATCH)
        if not self._is_trial or count >= split.batches_per_pass(size):
            return super()._measure(evaluate, data, None if self._is_trial else batch)
        return self._scorer.sample(evaluate, split, split.jobs(self._seed, size, range(count)), size, self._job.objective)
