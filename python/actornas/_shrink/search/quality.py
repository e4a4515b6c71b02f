"""Finds the sizes among which the smallest model with some quality lies, and then that model."""

from __future__ import annotations

import bisect
import math
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ..._client.diagnostics import warn
from ..._client.launcher import ConfigurationError

# The sizes that train, as multiples of the least one that has had the quality in a test. The training gains some more.
RUNGS = (1.1, 0.85, 0.65)
LARGEST, _STEP = 0.95, 0.88
TESTS = 5
# With 32 bits, 950 of 1,000 are less than 0.95.
_ROUNDING = 1e-6


def least_values(given: Mapping[str, float], original: Mapping[str, float]) -> dict[str, float]:
    """Checks the names of the wanted numbers."""
    known = [name for name in original if not name.startswith("test_") and name not in ("loss", "distance")]
    if unknown := [name for name in given if name not in known]:
        raise ConfigurationError(
            f"shrink() cannot require {unknown[0]}, because this call has only the numbers {known} "
            "that should be high. Return such a number from evaluate, and name it in at_least."
        )
    wanted = dict(given)
    for name in (name for name, least in wanted.items() if shortfall(original, {name: least})):
        warn(f"The call asks for {name} {wanted[name]:g}, but the original has only {original[name]:.4g} on valid.")
    return wanted


def shortfall(numbers: Mapping[str, Any], at_least: Mapping[str, float]) -> float:
    """Returns 0 if a model has all wanted numbers."""
    values = {name: -math.inf if numbers.get(name) is None else numbers[name] for name in at_least}
    return sum(max(0, (least - values[name]) / (abs(least) or 1) - _ROUNDING) for name, least in at_least.items())


def bounds(smallest: float, is_enough: Callable[[float], bool]) -> list[float]:
    """Returns the sizes to train, after a bisection by a test that takes a size."""
    sizes = [size for power in range(2**TESTS - 1, -1, -1) if (size := LARGEST * _STEP**power) >= smallest]
    found = sizes[bisect.bisect_left(sizes, True, hi=len(sizes) - 1, key=is_enough)]
    digits = 10 ** (1 - math.floor(math.log10(least := max(smallest, 0.001))))
    return sorted(
        {max(math.ceil(least * digits) / digits, float(f"{min(LARGEST, found * rung):.2g}")) for rung in RUNGS},
        reverse=True,
    )


def chosen(models: Sequence[tuple[float, Mapping[str, Any]]], at_least: Mapping[str, float]) -> float:
    """Returns the least bound whose numbers are enough, or else the one that comes closest."""
    return min(models, key=lambda model: (shortfall(model[1], at_least), model[0]))[0]
