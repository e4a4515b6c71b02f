"""Finds a learning rate by short trainings."""

from __future__ import annotations

import functools
import math
from collections.abc import Callable

RATES = [1e-5, 3e-5, 1e-4, 3e-4, 1e-3, 3e-3, 1e-2, 3e-2]


def best_rate(loss_at: Callable[[float], float], usual: float) -> float:
    """Climbs from a usual rate to the one with the lowest loss."""

    @functools.cache
    def result(place: int) -> float:
        return loss_at(RATES[place]) if 0 <= place < len(RATES) else math.inf

    place = RATES.index(usual)
    while result(place) == math.inf and place > 0:
        place -= 1
    direction = 1 if result(place + 1) < result(place) else -1
    while result(place + direction) < result(place):
        place += direction
    below, best, above = (result(place + offset) for offset in (-1, 0, 1))
    curvature = below - 2 * best + above
    # The lowest point of a parabola through the three results lies between two of the rates.
    offset = (below - above) / curvature / 2 if 0 < curvature < math.inf else 0
    return float(f"{RATES[place] * 10 ** (offset / 2):.2g}")
