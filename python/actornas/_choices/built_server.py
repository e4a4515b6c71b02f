"""Answers a worker's requests about the models that a function builds."""

from __future__ import annotations

import functools
import math
from collections.abc import Callable, Mapping
from typing import Any

from .._runtime.channel import Channel
from .._supernet.recipe import Choices
from .._supernet.server import Server
from .._supernet.split import Split
from .bounds import LATENCY, MEMORY, Bounds, listed
from .built import BuiltNet
from .plan import SLOWEST_TRIAL
from .screening import Screen
from .server import ChoiceServer, failure_text
from .setup import Setup


class BuiltJob(Setup):
    def server(self, channel: Channel) -> Server:
        return BuiltServer(channel, self)

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        return functools.partial(self.task.loss, BuiltNet(self, device, splits).build().model.eval())


class BuiltServer(ChoiceServer):
    """Builds another model at each `reset`. A trial's model must first prove that it meets the bounds, and runs."""

    _net: BuiltNet
    _NET = BuiltNet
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
            return {
                "impossible": f"The model is beyond the bound of {listed(self._screen.bounds, beyond)}",
                "numbers": numbers,
            }
        if cause := self._net.failure(choices):
            return {"impossible": self._skipped(choices, cause)}
        self._costs |= {repr((name, choices)): value for name, value in numbers.items()}
        return None

    def _skipped(self, choices: Choices, cause: Exception) -> str:
        self._doubt_once(text := failure_text(choices, cause), cause)
        return text

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        if self._is_trial and self._job.usual:
            steps = steps[: math.ceil(len(steps) * SLOWEST_TRIAL / self._net.slowness(self._net.choices))]
        return super()._train(steps)

    def _cause_of(self, error: Exception, choices: Choices) -> Exception | None:
        """A trial that diverges may raise anything in the user's loss."""
        return error if self._is_trial else super()._cause_of(error, choices)
