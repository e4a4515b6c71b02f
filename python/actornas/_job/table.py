"""Prints trained models beside the one that the user would have had."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

_COSTS = {"flops": "flops_share", "parameters": "parameters_share", "latency_ms": "latency_share"}


def with_shares(numbers: Mapping[str, float], original: Mapping[str, float]) -> dict[str, float]:
    return {**numbers, **{share: numbers[name] / (original[name] or 1) for name, share in _COSTS.items()}}


def of_models(head: list[str], models: Sequence[tuple[list[str], Mapping[str, float], Path | None]]) -> list[str]:
    """Returns the lines of a table. Each model has its first cells, its numbers with their shares, and its file."""
    quality = [name for name in models[0][1] if name.removesuffix("_share") not in (*_COSTS, "latency")]
    rows = [[*head, *quality, "FLOPs", "parameters", "latency, ms", "file"]]
    for names, numbers, file in models:
        values = (f"{numbers[one]:#.4g}" if one in numbers else "-" for one in quality)
        costs = (short(numbers[cost]) + f" ({numbers[share]:.0%})" * (len(models) > 1) for cost, share in _COSTS.items())
        rows.append([*names, *values, *costs, _relative(file) if file else ""])
    return aligned(rows)


def aligned(rows: Sequence[Sequence[str]]) -> list[str]:
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]


def short(number: float) -> str:
    unit, size = next((pair for pair in (("G", 1e9), ("M", 1e6), ("k", 1e3)) if number >= 0.9995 * pair[1]), ("", 1))
    return f"{number / size:.3g}{unit}"


def _relative(path: Path) -> str:
    return str(path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path)
