"""Turns the results of `evaluate` on batches into the numbers of all their rows."""

from __future__ import annotations

import math
import sys
from collections.abc import Mapping
from typing import Any

from .recipe import as_number

Numbers = dict[str, "float | None"]


class Totals:
    """Averages numbers. Of a tuple `(function, *columns)`, it collects the rows, and calls the function once."""

    def __init__(self) -> None:
        self._results: list[dict[str, Any]] = []
        self._counts: list[int] = []

    def add(self, result: Any, count: int = 1) -> Totals:
        if not isinstance(result, Mapping) or not result:
            raise TypeError(
                f"evaluate returned {result!r:.80}. It must return named numbers, as in {{'accuracy': 0.9}}."
            )
        self._results.append({str(name): _entry(name, value) for name, value in result.items()})
        self._counts.append(count)
        first, last = self._results[0], self._results[-1]
        if last.keys() != first.keys():
            raise ValueError(f"evaluate returned {list(first)} and then {list(last)}. The names must stay the same.")
        return self

    def averaged(self) -> dict[str, list[float]]:
        """Returns the values in each batch of the numbers that are means."""
        names = (name for first in self._results[:1] for name, value in first.items() if isinstance(value, float))
        return {name: [one[name] for one in self._results] for name in names}

    def numbers(self) -> Numbers:
        """A number that is not finite is None."""
        return {name: self._total(name) for first in self._results[:1] for name in first}

    def _total(self, name: str) -> float | None:
        values = [one[name] for one in self._results]
        if isinstance(values[0], float):
            return mean(values, self._counts)
        functions, *columns = zip(*values)
        number = as_number(functions[0](*map(_joined, columns)), f"The result of the function for {name!r}")
        return number if math.isfinite(number) else None


def _entry(name: Any, value: Any) -> Any:
    if isinstance(value, tuple) and value and callable(value[0]):
        return value[0], *(one.detach().to("cpu", copy=True) if hasattr(one, "detach") else one for one in value[1:])
    return as_number(value, f"{name!r} in the result of evaluate")


def _joined(parts: tuple[Any, ...]) -> Any:
    if hasattr(parts[0], "dtype"):
        return sys.modules["torch" if hasattr(parts[0], "detach") else "numpy"].concatenate(parts)
    return [row for part in parts for row in part]


def mean(values: list[float], counts: list[int]) -> float | None:
    if not values:
        return None
    # Differences from the first value keep a constant exact, such as the number of parameters.
    result = values[0] + sum((value - values[0]) * count for value, count in zip(values, counts)) / sum(counts)
    return result if math.isfinite(result) else None


def differ(one: float | None, other: float | None, share: float) -> bool:
    return one != other and (one is None or other is None or not math.isclose(one, other, rel_tol=share, abs_tol=1e-6))
