"""The decisions of a search for a smaller model, and the architecture that each choice of them means.

The decision `size` is a share of the original's cost. The other decisions only divide it: each group of channels has
a factor, and each block is kept or skipped. So no trial is wasted on a model that is too large, or far too small.
"""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .._supernet.recipe import Choices
from .elastic import Elastic, Shape

SIZE = "size"
_FACTORS = [0.35, 0.5, 0.7, 1.0, 1.4, 2.0, 2.8]
_BISECTIONS = 16


@dataclasses.dataclass
class Space:
    """Translates choices.

    Attributes:
        measure: what `size` is a share of: `flops` or `parameters`.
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
        return count, min(count, math.lcm(*(self.multiple_of // math.gcd(self.multiple_of, one) for one in pieces)))

    def widths(self, unit: Sequence[str], pieces: int) -> dict[str, int]:
        sizes = self.elastic.groups
        count = math.gcd(*(sizes[group] for group in unit))
        return {group: sizes[group] // count * pieces for group in unit}

    def decisions(self, sizes: Iterable[float]) -> dict[str, list[Any]]:
        return {
            SIZE: sorted({*sizes, 1.0}),
            **{_width(group): _FACTORS for group in self.units()},
            **{_block(block): ["keep", "skip"] for block in self.elastic.blocks},
        }

    def uniform(self, size: float, skipped: Iterable[str] = ()) -> Choices:
        """Returns the choices that narrow all groups by the same share."""
        gone = set(skipped)
        return {
            SIZE: size,
            **{_width(group): 1.0 for group in self.units()},
            **{_block(block): "skip" if block in gone else "keep" for block in self.elastic.blocks},
        }

    def share(self, shape: Shape) -> float:
        return (self.elastic.cost(self.measure, shape) + self.fixed) / self.total

    def narrowest(self, skipped: Iterable[str]) -> Shape:
        parts = (self.widths(unit, self.grid(unit)[1]) for unit in self.units().values())
        return Shape({group: width for part in parts for group, width in part.items()}, frozenset(skipped))

    def shape(self, choices: Mapping[str, Any]) -> Shape:
        """Returns the largest architecture within the size. It skips further blocks if it must."""
        groups, size = self.elastic.groups, choices[SIZE]
        skipped = frozenset(block for block in self.dispensable if choices[_block(block)] == "skip")
        narrowest = self.narrowest(()).widths
        for block in self.dispensable:
            if self.share(Shape(narrowest, skipped)) > size:
                skipped |= {block}

        units = self.units()
        grids = {first: self.grid(unit) for first, unit in units.items()}

        def exact(first: str, scale: float) -> float:
            return float(grids[first][0] * scale * choices[_width(first)])

        def rounded(first: str, scale: float) -> int:
            count, step = grids[first]
            return count if exact(first, scale) >= count else max(int(exact(first, scale)) // step * step, step)

        def shape(counts: Mapping[str, int]) -> Shape:
            widths = dict(groups)
            for first, unit in units.items():
                widths.update(self.widths(unit, counts[first]))
            return Shape(widths, skipped)

        low, high = 0.0, 1.01 / _FACTORS[0]
        for _ in range(_BISECTIONS):
            middle = (low + high) / 2
            fits = self.share(shape({first: rounded(first, middle) for first in units})) <= size
            low, high = (middle, high) if fits else (low, middle)
        counts = {first: rounded(first, low) for first in units}
        # What rounding has left over goes to the groups that have lost most by it.
        present = set(self.elastic.groups_in(skipped))
        firsts = (first for first, unit in units.items() if present.intersection(unit))
        for first in sorted(firsts, key=lambda one: counts[one] / max(1e-9, exact(one, low))):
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
