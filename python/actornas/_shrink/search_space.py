"""The decisions of a search for a smaller model, and the architecture that each choice of them means.

The decision `size` is a share of the original's cost. The other decisions only divide it: each group of channels has
a factor, and each block is kept or skipped. So no trial is wasted on a model that is too large, or far too small.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Mapping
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
    """

    elastic: Elastic
    measure: str
    total: float
    dispensable: list[str]

    def decisions(self, sizes: Iterable[float]) -> dict[str, list[Any]]:
        return {
            SIZE: sorted({*sizes, 1.0}),
            **{_width(group): _FACTORS for group in self.elastic.groups},
            **{_block(block): ["keep", "skip"] for block in self.elastic.blocks},
        }

    def uniform(self, size: float, skipped: Iterable[str] = ()) -> Choices:
        """Returns the choices that narrow all groups by the same share."""
        gone = set(skipped)
        return {
            SIZE: size,
            **{_width(group): 1.0 for group in self.elastic.groups},
            **{_block(block): "skip" if block in gone else "keep" for block in self.elastic.blocks},
        }

    def share(self, shape: Shape) -> float:
        return self.elastic.cost(self.measure, shape) / self.total

    def narrowest(self, skipped: Iterable[str]) -> Shape:
        return Shape({group: _step(size) for group, size in self.elastic.groups.items()}, frozenset(skipped))

    def shape(self, choices: Mapping[str, Any]) -> Shape:
        """Returns the largest architecture within the size. It skips further blocks if it must."""
        groups, size = self.elastic.groups, choices[SIZE]
        skipped = frozenset(block for block in self.dispensable if choices[_block(block)] == "skip")
        for block in self.dispensable:
            if self.share(self.narrowest(skipped)) > size:
                skipped |= {block}

        def exact(group: str, scale: float) -> float:
            return float(groups[group] * scale * choices[_width(group)])

        def scaled(scale: float) -> Shape:
            rounded = ((group, int(exact(group, scale)) // _step(full) * _step(full)) for group, full in groups.items())
            return Shape(
                {g: groups[g] if exact(g, scale) >= groups[g] else max(w, _step(groups[g])) for g, w in rounded},
                skipped,
            )

        low, high = 0.0, 1.01 / _FACTORS[0]
        for _ in range(_BISECTIONS):
            middle = (low + high) / 2
            low, high = (middle, high) if self.share(scaled(middle)) <= size else (low, middle)
        shape = scaled(low)
        # What rounding has left over goes to the groups that have lost most by it.
        for group in sorted(
            self.elastic.groups_in(skipped), key=lambda one: shape.widths[one] / max(1e-9, exact(one, low))
        ):
            width = min(groups[group], shape.widths[group] + _step(groups[group]))
            if self.share(wider := Shape({**shape.widths, group: width}, skipped)) <= size:
                shape = wider
        return shape


def _width(group: str) -> str:
    return f"width.{group}"


def _block(block: str) -> str:
    return f"block.{block}"


def _step(size: int) -> int:
    """Returns the number of which a group's width is a multiple. Processors compute eight channels at once."""
    return next(step for step in (8, 4, 2, 1) if size >= 8 * step or step == 1)
