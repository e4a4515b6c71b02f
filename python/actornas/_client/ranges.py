"""The values of a range with a step."""

from __future__ import annotations

from fractions import Fraction


def nearest_step(low: float, high: float, step: float, value: float) -> Fraction:
    """Computes in exact decimals, as nas does."""
    first, last, distance = (Fraction(str(one)) for one in (low, high, step))
    return first + distance * min((last - first) // distance, max(0, round((value - low) / step)))
