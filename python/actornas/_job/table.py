"""Prints trained models beside the one that the user would have had."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from .._client.wording import counted
from .screen import WIDTH, cut

_COSTS = {"flops": "flops_share", "parameters": "parameters_share", "latency_ms": "latency_share"}
_LONGEST_HEADING = 21


def with_shares(numbers: Mapping[str, float], original: Mapping[str, float]) -> dict[str, float]:
    return {**numbers, **{share: numbers[name] / (original[name] or 1) for name, share in _COSTS.items()}}


def of_models(
    head: list[str], models: Sequence[tuple[list[str], Mapping[str, float]]], objective: str = "loss"
) -> list[str]:
    """Returns a table that fits the screen. Each model has its first cells, and its numbers with their shares."""
    names = dict.fromkeys([objective, *(name for _, numbers in models for name in numbers)])
    quality = [name for name in names if name.removesuffix("_share") not in (*_COSTS, "latency", *head)]

    def lines(shown: list[str], only_shares: bool) -> list[str]:
        rows = [[*head, *(cut(one, _LONGEST_HEADING) for one in shown), "FLOPs", "parameters", "latency, ms"]]
        for place, (names, numbers) in enumerate(models):
            values = (f"{numbers[one]:#.4g}" if one in numbers else "-" for one in shown)
            form = "{0}" if place == 0 else "{1:.0%}" if only_shares else "{0} ({1:.0%})"
            costs = (form.format(short(numbers[cost]), numbers[share]) for cost, share in _COSTS.items())
            rows.append([*names, *values, *costs])
        return aligned(rows)

    # A number and its value on the test data are left out together, the last ones first.
    kept = list(dict.fromkeys([objective, "loss", *(one.removeprefix("test_") for one in quality)]))
    shown, table = quality, lines(quality, only_shares=False)
    while kept and max(map(len, table)) > WIDTH:
        shown = [one for one in quality if one.removeprefix("test_") in kept]
        table = lines(shown, only_shares=True)
        kept.pop()
    rest = [one for one in quality if one not in shown]
    return table + [cut(f"... and {counted(len(rest), 'more column')} in nas show: {', '.join(rest)}", WIDTH)] * bool(
        rest
    )


def aligned(rows: Sequence[Sequence[str]]) -> list[str]:
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]


def short(number: float) -> str:
    unit, size = next((pair for pair in (("G", 1e9), ("M", 1e6), ("k", 1e3)) if number >= 0.9995 * pair[1]), ("", 1))
    return f"{number / size:.3g}{unit}"
