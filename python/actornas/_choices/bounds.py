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
MEMORY, LATENCY_SHARE = "memory", "latency"
_MOST = 16
_EXPECTED = {
    FLOPS: "FLOPs per row, as in 2e6, or a share of your design's, as in 0.5",
    PARAMETERS: "parameters, as in 50_000, or a share of your design's, as in 0.5",
    LATENCY_SHARE: "latency as a share of your design's, as in 0.5",
    LATENCY: "milliseconds",
    COST: "that cost may return",
}
_UNITS = {
    FLOPS: "{} FLOPs",
    PARAMETERS: "{} parameters",
    LATENCY: "{} ms",
    COST: "a cost of {}",
    MEMORY: "{}B of memory",
}


@dataclasses.dataclass(frozen=True)
class Bounds:
    """The most that a model may cost.

    Attributes:
        loosest: the bound of each measure, or its highest one.
        measure: the one that has a list of bounds, if any.
        front: that list, in the user's order.
        shares: the measures whose bounds the user has given as shares of a design.
        given: the bounds with these shares, once they have become numbers.
    """

    loosest: Mapping[str, float] = dataclasses.field(default_factory=dict)
    measure: str = ""
    front: tuple[float, ...] = ()
    shares: frozenset[str] = frozenset()
    given: Bounds | None = None

    @staticmethod
    def of(given: Mapping[str, Any]) -> Bounds:
        """`given` may also have `latency`, as a share."""
        lists = {name: _checked(name, value) for name, value in given.items() if value is not None}
        several = [name for name in lists if not isinstance(given[name], numbers.Real)]
        if len(several) > 1:
            raise ConfigurationError(
                f"{' and '.join(map(_argument, several))} are lists. Only one bound can have several values."
            )
        if {LATENCY, LATENCY_SHARE} <= lists.keys():
            raise ConfigurationError("latency and latency_ms bound the same cost. Leave out one of them.")
        measures = {name: LATENCY if name == LATENCY_SHARE else name for name in lists}
        loosest = {measures[name]: max(values) for name, values in lists.items()}
        shares = frozenset(
            measures[name] for name, values in lists.items() if name not in (LATENCY, COST) and max(values) < 1
        )
        return (
            Bounds(loosest, measures[several[0]], lists[several[0]], shares)
            if several
            else Bounds(loosest, shares=shares)
        )

    def of_design(self, costs: Mapping[str, float]) -> Bounds:
        """Replaces the shares by numbers, given the costs of the design."""
        loosest = {measure: bound * costs.get(measure, 1) for measure, bound in self.loosest.items()}
        return Bounds(
            loosest, self.measure, tuple(one * costs.get(self.measure, 1) for one in self.front), self.shares, self
        )

    @property
    def stated(self) -> Bounds:
        return self.given or self

    def each(self) -> list[dict[str, float]]:
        """Returns all bounds of each model, the loosest ones first."""
        return [{**self.loosest, self.measure: one} for one in sorted(self.front, reverse=True)] or [dict(self.loosest)]


def _argument(measure: str) -> str:
    return "max_cost" if measure == COST else measure


def _checked(measure: str, given: Any) -> tuple[float, ...]:
    values = list(given) if isinstance(given, (list, tuple)) or getattr(given, "ndim", 0) == 1 else [given]
    share, count = (0.0, 1.0), (1.0, math.inf)
    ranges = {FLOPS: [share, count], PARAMETERS: [share, count], LATENCY_SHARE: [share]}.get(measure, [(0.0, math.inf)])
    if not (
        values
        and any(
            all(isinstance(one, numbers.Real) and low < float(one) < high for one in values) for low, high in ranges
        )
    ):
        raise ConfigurationError(
            f"{_argument(measure)} is {given!r:.80}. It must be one number: the most {_EXPECTED[measure]}. "
            "A list of such numbers gives a model for each."
        )
    if not len(set(values)) == len(values) <= _MOST:
        raise ConfigurationError(
            f"{_argument(measure)} is {given!r:.80}. It must have at most {_MOST} different numbers."
        )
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
