"""Scales the user's design until it fills a bound, as a person would."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from .._supernet.recipe import Choices
from .decisions import Decisions, coarse, is_number
from .factory import architecture_in

Shapes = list[tuple[int, ...]]
Load = Callable[[Choices], "float | None"]
"""The highest ratio of a cost to its bound. None if the model cannot be built or run."""
_FACTORS = [2 ** (step / 8) for step in range(-96, 97)]
_MOST_PROBES = 60
_NEIGHBOURS = 6
_OTHER_DEPTHS = 1.5, 1 / 1.5


class Scaling:
    """A larger value of a depth adds tensors. One of a width adds channels to them, which a kernel's size does not."""

    def __init__(
        self, decisions: Decisions, design: Choices, sample: Choices, shapes: Callable[[Choices], Shapes | None]
    ) -> None:
        """`sample` is a version of the design whose shapes are known."""
        self._decisions, self._design = decisions, design
        self._widths: list[str] = []
        self._depths: list[str] = []
        own = shapes(sample)
        for name in (name for name, value in architecture_in(sample).items() if is_number(value) and own):
            ladder, place = self._ladder(sample, [name])
            others = sorted(set(range(len(ladder))) - {place}, key=lambda one: abs(one - place))[:_NEIGHBOURS]
            if found := next(((one, sizes) for one in others if (sizes := shapes(ladder[one]))), None):
                less, more = (own or [], found[1]) if found[0] > place else (found[1], own or [])
                if len(less) < len(more):
                    self._depths.append(name)
                elif _channels(less) < _channels(more):
                    self._widths.append(name)
        # A deeper model may have further widths.
        inactive = (name for name in decisions.usual() if name not in sample)
        self._widths += [name for name in inactive if any(decisions.are_alike(name, one) for one in self._widths)]

    def scaled(self, load: Load, design: Choices | None = None) -> Choices | None:
        """Returns the largest version within the bound. Its depth changes only if its widths cannot do it."""
        for names in filter(None, [self._widths, self._widths + self._depths]):
            if found := self._largest(design or self._design, names, load):
                return found
        return None

    def with_other_depths(self, load: Load) -> Iterator[Choices]:
        """Yields a deeper and a shallower design that fill the bound."""
        for factor in _OTHER_DEPTHS if self._widths and self._depths else ():
            ladder, place = self._ladder(self._design, self._depths)
            others = ladder[place + 1 :] if factor > 1 else ladder[:place]
            wanted = factor * self._depth(self._design)
            if others and (
                found := self._largest(min(others, key=lambda one: abs(self._depth(one) - wanted)), self._widths, load)
            ):
                yield found

    def filled(self, design: Choices, load: Load) -> Choices:
        """Gives each single width its next value, if that still fits."""
        for name in self._widths if self._widths[1:] else ():
            ladder, place = self._ladder(design, [name])
            if ladder[place + 1 :] and (own := load(ladder[place + 1])) is not None and own <= 1:
                design = ladder[place + 1]
        return design

    def smallest(self, design: Choices) -> Choices:
        return self._ladder(design, self._widths + self._depths)[0][0]

    def _depth(self, design: Choices) -> float:
        return float(sum(design.get(name, 0) for name in self._depths))

    def _ladder(self, design: Choices, names: Iterable[str]) -> tuple[list[Choices], int]:
        """Returns the versions of a design from the smallest to the largest, and its own place among them."""
        whole, ladder = self._decisions.usual() | design, []
        for factor in _FACTORS:
            sizes = {name: coarse(factor * whole[name]) for name in names if factor != 1 and is_number(whole[name])}
            if (one := self._decisions.nearest(whole | sizes)) not in ladder:
                ladder.append(one)
        return ladder, ladder.index(self._decisions.nearest(whole))

    def _largest(self, design: Choices, names: list[str], load: Load) -> Choices | None:
        """Takes growing strides from the design, so that it meets no huge model, and then bisects."""
        ladder, at = self._ladder(design, names)
        low, high, stride = -1, len(ladder), 1
        for _ in range(_MOST_PROBES):
            if (own := load(ladder[at])) is None:
                del ladder[at]
                high -= 1
            else:
                low, high = (at, high) if own <= 1 else (low, at)
                stride *= 2
            if high - low <= 1:
                break
            if high == len(ladder):
                at = min(high - 1, at if low < 0 else low + stride)
            else:
                at = max(0, high - stride) if low < 0 else (low + high) // 2
        return ladder[low] if low >= 0 else None


def _channels(shapes: Shapes) -> int:
    return sum(sum(one[:2]) for one in shapes)
