"""The dimensions of tensors as unknowns, so that those with the same channels can be unified."""

from __future__ import annotations

from collections.abc import Iterable

Part = tuple["Dim", int]
"""A dimension, and how many consecutive elements each of its channels covers."""


class Dim:
    """A dimension. It is a group of channels of its own, or it consists of the channels of others.

    Concatenation gives several parts. Flattening an image or merging heads gives a part with several elements.
    """

    def __init__(self, size: int, parts: Iterable[Part] = ()) -> None:
        self.size = size
        self.reason: str | None = None
        """Why the group stays whole. It is empty if nobody expects it to shrink, as for the model's input."""
        self._parts = list(parts)

    def parts(self) -> list[Part]:
        """Returns the groups that make up this dimension, in their order."""
        if not self._parts:
            return [(self, 1)]
        if any(dim._parts for dim, _ in self._parts):
            self._parts = [(group, outer * inner) for dim, outer in self._parts for group, inner in dim.parts()]
        return self._parts

    def lock(self, reason: str = "") -> None:
        for group, _ in self.parts():
            group.reason = "" if "" in (reason, group.reason) else group.reason or reason

    def unify(self, other: Dim) -> None:
        """Notes that both have the same channels. If their parts do not line up, both stay whole."""
        own, others = self.parts(), other.parts()
        if own == others or self.size == 1:
            return
        # Binding the younger dimension first keeps the chains short.
        for one, two in (others, own), (own, others):
            if len(one) == 1 and one[0][1] == 1:
                one[0][0]._bind(two)
                return
        if len(own) != len(others) or not all(
            a.size * m == b.size * n and max(m, n) % min(m, n) == 0 for (a, m), (b, n) in zip(own, others)
        ):
            self.lock("channels that do not line up")
            other.lock("channels that do not line up")
            return
        for pair in zip(own, others):
            (fine, few), (coarse, many) = sorted(pair, key=lambda part: part[1])
            fine.unify(Dim(fine.size, [(coarse, many // few)]))

    def _bind(self, parts: list[Part]) -> None:
        self._parts = list(parts)
        if self.reason is not None:
            self.lock(self.reason)
