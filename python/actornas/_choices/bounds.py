"""The bounds of a call of search_model()."""

from __future__ import annotations

import dataclasses
import math
import numbers
from collections.abc import Iterable, Mapping
from typing import Any

from .._client.launcher import ConfigurationError
from .._job.table import short

FLOPS, PARAMETERS, LATENCY, COST = "flops", "parameters", "latency_ms", "cost"
MEMORY = "memory"
_MOST = 16
_EXPECTED = {
    FLOPS: "FLOPs per row, as in 2e6",
    PARAMETERS: "parameters, as in 50_000",
    LATENCY: "milliseconds",
    COST: "that cost may return",
}
_UNITS = {FLOPS: "{} FLOPs", PARAMETERS: "{} parameters", LATENCY: "{} ms", COST: "a cost of {}", MEMORY: "{}B of memory"}


@dataclasses.dataclass(frozen=True)
class Bounds:
    """The most that a model may cost.

    Attributes:
        loosest: the bound of each measure, or its highest one.
        measure: the one that has a list of bounds, if any.
        front: that list, in the user's order.
    """

    loosest: Mapping[str, float] = dataclasses.field(default_factory=dict)
    measure: str = ""
    front: tuple[float, ...] = ()

    @staticmethod
    def of(given: Mapping[str, Any]) -> Bounds:
        lists = {measure: _checked(measure, value) for measure, value in given.items() if value is not None}
        several = [measure for measure in lists if not isinstance(given[measure], numbers.Real)]
        if len(several) > 1:
            raise ConfigurationError(f"{' and '.join(map(_argument, several))} are lists. Only one bound can have several values.")
        loosest = {measure: max(values) for measure, values in lists.items()}
        return Bounds(loosest, several[0], lists[several[0]]) if several else Bounds(loosest)

    def each(self) -> list[dict[str, float]]:
        """Returns all bounds of each model, the loosest ones first."""
        return [{**self.loosest, self.measure: one} for one in sorted(self.front, reverse=True)] or [dict(self.loosest)]


def _argument(measure: str) -> str:
    return "max_cost" if measure == COST else measure


def _checked(measure: str, given: Any) -> tuple[float, ...]:
    values = list(given) if isinstance(given, (list, tuple)) or getattr(given, "ndim", 0) == 1 else [given]
    least = 1 if measure in (FLOPS, PARAMETERS) else 0
    if not (values and all(isinstance(one, numbers.Real) and least < float(one) < math.inf for one in values)):
        raise ConfigurationError(
            f"{_argument(measure)} is {given!r:.80}. It must be one number: the most {_EXPECTED[measure]}. "
            "A list of such numbers gives a model for each."
        )
    if not len(set(values)) == len(values) <= _MOST:
        raise ConfigurationError(f"{_argument(measure)} is {given!r:.80}. It must have at most {_MOST} different numbers.")
    return tuple(map(float, values))


def load(costs: Mapping[str, float], bounds: Mapping[str, float]) -> float:
    """Returns the highest ratio of a known cost to its bound."""
    return max((costs[measure] / bound for measure, bound in bounds.items() if measure in costs), default=0)


def listed(costs: Mapping[str, float], measures: Iterable[str] | None = None) -> str:
    known = (one for one in (costs if measures is None else measures) if one in costs)
    return " and ".join(_UNITS[one].format(short(costs[one]) if costs[one] < math.inf else "too many") for one in known)


def unmet(bounds: Mapping[str, float], costs: Iterable[Mapping[str, float]]) -> ConfigurationError:
    smallest = min(costs, key=lambda one: load(one, bounds))
    return ConfigurationError(
        f"No architecture was found within {listed(bounds)}. "
        f"The smallest one has {listed(smallest, bounds)}. Choose a larger bound, or add cheaper options."
    )
