"""The decisions of a search for a smaller model, and the architecture that each choice of them means.

The decision `size` is a share of the original's cost. The other decisions only divide it: each group of channels has
a factor, and each block is kept or skipped. So no trial is wasted on a model that is too large, or far too small.
The calibration estimates a factor for each group too, and the decision `sensitivity` is the power with which it counts.
"""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._supernet.recipe import Choices
from ..trace.elastic import Elastic, Shape

SIZE, _POWER, _STREAMS = "size", "sensitivity", "streams"
_FACTORS = [0.35, 0.42, 0.5, 0.6, 0.7, 0.85, 1.0, 1.2, 1.4, 1.7, 2.0, 2.4, 2.8]
_POWERS = [quarters / 4 for quarters in range(9)]
_BISECTIONS = 16
ROOM = 0.6
"""Whole streams leave the other groups room if the narrowest such model has at most this share of a size."""


@dataclasses.dataclass(frozen=True, eq=False)
class Measured:
    """What a call has measured before its search. A run stores it, so that its choices keep their meaning.

    Attributes:
        sensitivities: the factor that the calibration suggests for each group.
        whole_from: the least size at which the streams may stay whole.
        times: for a bound on latency, the share of the original's time that each step takes, and that for each FLOP.
        limits: the estimated share that each size may fill, if timing has shown that it is not the size itself.
    """

    sensitivities: Mapping[str, float] = dataclasses.field(default_factory=dict)
    whole_from: float = 0
    times: Mapping[str, Sequence[float]] = dataclasses.field(default_factory=dict)
    limits: Mapping[str, float] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass(frozen=True)
class Space:
    """Translates choices.

    Attributes:
        measure: what `size` is a share of: `flops` or `parameters`. With measured times, it is the latency instead.
        total: the original's cost in that measure.
        dispensable: the blocks, beginning with the one whose loss harms least.
        ties: groups that keep the same share of their channels, such as a stream and the heads that divide it.
        multiple_of: the user's rounding of widths.
        fixed: the cost that no architecture saves, because it is not traced.
    """

    elastic: Elastic
    measure: str
    total: float
    dispensable: list[str]
    ties: Sequence[Sequence[str]] = ()
    multiple_of: int | None = None
    fixed: float = 0
    measured: Measured = dataclasses.field(default_factory=Measured)

    def noting(self, **facts: Any) -> Space:
        return dataclasses.replace(self, measured=dataclasses.replace(self.measured, **facts))

    def stored(self) -> dict[str, Any]:
        return {"dispensable": self.dispensable, "measured": dataclasses.asdict(self.measured)}

    def restored(self, stored: Mapping[str, Any]) -> Space:
        """Returns the space of a run. An empty mapping stands for a run that has stored nothing."""
        blocks = stored.get("dispensable", self.dispensable)
        return dataclasses.replace(self, dispensable=blocks, measured=Measured(**stored.get("measured", {})))

    def units(self) -> dict[str, Sequence[str]]:
        """Returns the groups of each decision, by the first of them."""
        tied = {group: tie for tie in self.ties for group in tie}
        return {group: unit for group in self.elastic.groups if (unit := tied.get(group, [group]))[0] == group}

    def grid(self, unit: Sequence[str]) -> tuple[int, int]:
        """Returns into how many equal pieces some tied groups divide, and how many of them go at once."""
        sizes = self.elastic.groups
        count = math.gcd(*(sizes[group] for group in unit))
        if self.multiple_of is None:
            return count, _step(count)
        pieces = (sizes[group] // count * self.elastic.elements(group) for group in unit)
        return count, min(count, math.lcm(*(self.multiple_of // math.gcd(self.multiple_of, piece) for piece in pieces)))

    def widths(self, unit: Sequence[str], pieces: int) -> dict[str, int]:
        sizes = self.elastic.groups
        count = math.gcd(*(sizes[group] for group in unit))
        return {group: sizes[group] // count * pieces for group in unit}

    def decisions(self, sizes: Iterable[float]) -> dict[str, list[Any]]:
        return {
            SIZE: sorted({*sizes, 1.0}),
            **({_POWER: _POWERS} if self.measured.sensitivities else {}),
            **({_STREAMS: ["cut", "whole"]} if self.elastic.cuts_stream(self.narrowest(())) else {}),
            **{_width(group): _FACTORS for group in self.units()},
            **{_block(block): ["keep", "skip"] for block in self.elastic.blocks},
        }

    def _is_stream(self, unit: Sequence[str]) -> bool:
        return not self.elastic.streams.isdisjoint(unit)

    def uniform(self, size: float, skipped: Iterable[str] = ()) -> Choices:
        """Returns the choices that narrow all groups by the same share. They have the decisions that any run has."""
        gone = set(skipped)
        return {
            SIZE: size,
            **{_width(group): 1.0 for group in self.units()},
            **{_block(block): "skip" if block in gone else "keep" for block in self.elastic.blocks},
        }

    def design(self, size: float, skipped: Iterable[str] = (), whole: bool = False, power: float = 0) -> Choices:
        """Returns all choices of a simple design, whose streams may be whole, and whose widths may follow the harm."""
        choices = {**self.uniform(size, skipped), _POWER: float(power), _STREAMS: "whole" if whole else "cut"}
        return {name: choices[name] for name in self.decisions(())}

    def sensitivities(self, size: float, harms: Mapping[str, Sequence[float]]) -> dict[str, float]:
        """Returns the factors with the least estimated error: a last step of each group gains as much for its cost.

        They are those of a model with whole streams, at this size or at the least one that has room. Others have about
        the same.
        """
        size = max(size, min(0.9, self.share(self.narrowest((), whole_streams=True)) / ROOM))
        full, units = self.elastic.full(), self.units()
        options: dict[str, list[tuple[int, float, float]]] = {}
        for first, unit in units.items():
            if not self._is_stream(unit) and all(group in harms for group in unit):
                count, step = self.grid(unit)
                cost = (self.share(full) - self.share(Shape(full.widths | self.widths(unit, 0)))) / count
                options[first] = [
                    (
                        pieces,
                        sum(harms[group][width] for group, width in self.widths(unit, pieces).items()),
                        cost * pieces,
                    )
                    for pieces in (*range(step, count, step), count)
                ]
        others = {
            first: count if self._is_stream(units[first]) else max(1, round(size * count))
            for first in units.keys() - options.keys()
            for count in self.grid(units[first])[:1]
        }

        def counts_at(price: float) -> dict[str, int]:
            return {
                first: min(own, key=lambda option: option[1] + math.exp(price) * option[2])[0]
                for first, own in options.items()
            }

        def fits(price: float) -> bool:
            parts = (self.widths(units[first], pieces) for first, pieces in (others | counts_at(price)).items())
            return self.share(Shape({group: width for part in parts for group, width in part.items()})) <= size

        low, high = -80.0, 80.0
        if len(options) < 2 or not fits(high):
            return {}
        for _ in range(_BISECTIONS):
            low, high = (low, middle) if fits(middle := (low + high) / 2) else (middle, high)
        shares = {
            first: (pieces + self.grid(units[first])[1] / 2) / self.grid(units[first])[0]
            for first, pieces in counts_at(high).items()
        }
        costs = {first: max(own[-1][2], 1e-12) for first, own in options.items()}
        mean = sum(shares[first] * cost for first, cost in costs.items()) / sum(costs.values())
        return {first: float(f"{share / mean:.3g}") for first, share in shares.items()}

    def without_streams(self) -> Space:
        """Returns the part of this space in which the residual streams stay whole."""
        elastic = self.elastic.copy()
        elastic.groups = {name: size for name, size in elastic.groups.items() if name not in elastic.streams}
        return dataclasses.replace(self, elastic=elastic)

    def share(self, shape: Shape) -> float:
        if times := self.measured.times:
            flops = self.elastic.costs("flops", shape) | {"": 0}
            return math.fsum(fixed + each * flops[step] for step, (fixed, each) in times.items() if step in flops)
        return (self.elastic.cost(self.measure, shape) + self.fixed) / self.total

    def limit(self, size: float) -> float:
        return self.measured.limits.get(repr(float(size)), size + 1e-9 * (size == 1))  # the original always fits

    def fits(self, size: float, skipped: Iterable[str], whole_streams: bool = False) -> bool:
        """Whether any architecture without some blocks meets a size."""
        is_allowed = not whole_streams or size >= self.measured.whole_from
        return is_allowed and self.share(self.narrowest(skipped, whole_streams)) <= self.limit(size)

    def narrowest(self, skipped: Iterable[str], whole_streams: bool = False) -> Shape:
        parts = (
            self.widths(unit, self.grid(unit)[0 if whole_streams and self._is_stream(unit) else 1])
            for unit in self.units().values()
        )
        return Shape({group: width for part in parts for group, width in part.items()}, frozenset(skipped))

    def shape(self, choices: Mapping[str, Any]) -> Shape:
        """Returns the largest architecture within the size. It skips further blocks if it must.

        The choices of a stored run may lack some decisions.
        """
        groups, size = self.elastic.groups, self.limit(choices[SIZE])
        skipped = frozenset(block for block in self.dispensable if choices.get(_block(block)) == "skip")
        narrowest = self.narrowest(()).widths
        for block in self.dispensable:
            if self.share(Shape(narrowest, skipped)) <= size:
                break
            skipped |= {block}

        units = self.units()
        grids = {first: self.grid(unit) for first, unit in units.items()}
        is_whole = choices.get(_STREAMS) == "whole" and self.fits(choices[SIZE], skipped, whole_streams=True)
        factors = {
            first: choices.get(_width(first), 1.0) * self.measured.sensitivities.get(first, 1) ** choices.get(_POWER, 0)
            for first in units
        }

        def exact(first: str, scale: float) -> float:
            if is_whole and self._is_stream(units[first]):
                return math.inf
            return float(grids[first][0] * scale * factors[first])

        def rounded(first: str, scale: float) -> int:
            count, step = grids[first]
            return count if exact(first, scale) >= count else max(int(exact(first, scale)) // step * step, step)

        def shape(counts: Mapping[str, int]) -> Shape:
            widths = dict(groups)
            for first, unit in units.items():
                widths.update(self.widths(unit, counts[first]))
            return Shape(widths, skipped)

        low, high = 0.0, 1.01 / min([_FACTORS[0], *factors.values()])
        for _ in range(_BISECTIONS):
            middle = (low + high) / 2
            fits = self.share(shape({first: rounded(first, middle) for first in units})) <= size
            low, high = (middle, high) if fits else (low, middle)
        counts = {first: rounded(first, low) for first in units}
        # What rounding has left over goes to the groups that have lost most by it.
        present = set(self.elastic.groups_in(skipped))
        firsts = (first for first, unit in units.items() if present.intersection(unit))
        for first in sorted(firsts, key=lambda first: counts[first] / max(1e-9, exact(first, low))):
            count, step = grids[first]
            if self.share(shape(wider := {**counts, first: min(count, counts[first] + step)})) <= size:
                counts = wider
        return shape(counts)


def _width(group: str) -> str:
    return f"width.{group}"


def _block(block: str) -> str:
    return f"block.{block}"


def _step(size: int) -> int:
    """Returns the number of which a group's width is a multiple. Processors compute eight channels at once."""
    return next(step for step in (8, 4, 2, 1) if size >= 8 * step or step == 1)
