"""The arguments of a strategy."""

from __future__ import annotations

import json
import math
from collections.abc import Callable, Mapping
from random import Random
from typing import Any

from .._client.configuration import as_json


class Result:
    """An evaluated architecture.

    Attributes:
        reward: Higher is better. It is -inf after a failure, and below all complete results after an early stop.
        state: "complete", "stopped" or "failed".
        numbers: The values of the further objectives and of the constraints, by name.
        violation: How far the result is from meeting the constraints; 0 if it meets all.
    """

    def __init__(self, message: Mapping[str, Any]) -> None:
        self._choices = message["choices"]
        self.reward = self._measured = float(message["reward"])
        self.state = "failed" if not math.isfinite(self.reward) else "stopped" if message["stopped"] else "complete"
        self.numbers = {name: float(value) for name, value in message["numbers"].items()}
        self.violation = float(message["violation"])

    @property
    def choices(self) -> dict[str, Any]:
        """A copy of the value of each active decision."""
        return dict(self._choices)

    def __repr__(self) -> str:
        return f"Result(choices={self._choices}, reward={self.reward}, state={self.state!r})"


class Space:
    """Creates valid architectures.

    Attributes:
        choices: The list of choices of each decision that is no range, by name.
        ranges: The min, max, step, log and integer of each range, by name.
        running: The architectures that other workers are evaluating, as far as the search tells.
    """

    def __init__(self, decisions: list[dict[str, Any]], ask: Callable[..., Any]) -> None:
        self._ask = ask
        self._conditional = [one["conditional"] for one in decisions]
        self._decisions = [{"name": one["name"], **_values(one)} for one in decisions]
        self._rejected: list[dict[str, Any]] = []
        self.choices: dict[str, list[Any]] = {one["name"]: one["choices"] for one in decisions if "choices" in one}
        self.ranges = {one["name"]: _values(one) for one in decisions if "range" in one}
        self.running: list[dict[str, Any]] = []

    def draw(self, random: Random) -> dict[str, Any]:
        """Returns a random architecture."""
        return dict(self._ask("draw", seed=random.getrandbits(63)))

    def mutate(self, parent: Mapping[str, Any], random: Random) -> dict[str, Any]:
        """Returns a copy of the choices with one randomly chosen decision changed."""
        return dict(self._ask("mutate", choices=plain(parent), seed=random.getrandbits(63)))

    def build(self, choose: Callable[[dict[str, Any]], object]) -> dict[str, Any]:
        """Calls a function for the value of each active decision, and returns the architecture as results show it.

        The function gets a dict with the decision's name, and with its choices or the keys of a range.
        """
        choices: dict[str, Any] = {}
        for step, decision in enumerate(self._decisions):
            if not self._conditional[step] or self._ask("active", choices=plain(choices))[step]:
                choices[decision["name"]] = choose(decision)
        return dict(self._ask("round", choices=plain(choices)))


def _values(decision: Mapping[str, Any]) -> dict[str, Any]:
    if "choices" in decision:
        return {"choices": list(decision["choices"])}
    bounds = decision["range"]
    number = int if bounds["integer"] else float
    return {**bounds, **{key: number(bounds[key]) for key in ("min", "max", "step")}}


def plain(choices: object) -> Any:
    """Returns an architecture with only JSON values, also in place of NumPy's."""
    if not isinstance(choices, Mapping):
        raise TypeError(f"The architecture is {choices!r:.80}. It must be a dict of choices, like space.draw(random).")
    try:
        return json.loads(as_json(dict(choices)))
    except ValueError:
        raise ValueError(f"The architecture is {choices!r:.200}. Its numbers must be finite.") from None
