"""Shows the result of a search in a notebook, as HTML that needs no script."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from html import escape
from typing import Any

from .wording import counted

_BEST_TRIALS = 5
_WIDTH, _HEIGHT, _LEFT, _TOP, _BOTTOM = 560, 220, 70, 24, 36
_MOST_DOTS = 1000


def html(shown: Mapping[str, Any]) -> str:
    """Returns the best trials and a chart. `shown` is the answer of `nas show --json`."""
    names = [one["name"] for one in shown["objectives"]]
    count, failed = len(shown["trials"]), sum(row["state"] == "failed" for row in shown["trials"])
    title = (
        counted(count, "trial") + f"{f', {failed} failed' if failed else ''}, {shown['state']}, in {shown['folder']}"
    )
    best = shown["top"][:_BEST_TRIALS]
    given = {row["trial"] for row in shown["trials"] if row["worker"] == "start-with"}
    decisions = list(dict.fromkeys(name for one in best for name in one["choices"]))
    rows = [
        [
            str(one["trial"])
            + " (given)" * (one["trial"] in given)
            + " (stopped or infeasible)" * (not one["feasible"]),
            *(one["numbers"][name] for name in names),
            *(one["choices"].get(name, "") for name in decisions),
        ]
        for one in best
    ]
    table = f"<table><thead>{_row('th', ['best trials', *names, *decisions])}</thead><tbody>"
    table += "".join(_row("td", row) for row in rows) + "</tbody></table>"
    doubts = "".join(f"<li>{escape(one)}</li>" for one in shown["doubts"])
    return f"<div><p>{escape(title)}</p>{table * bool(rows)}{_chart(shown)}{doubts and f'<ul>{doubts}</ul>'}</div>"


def _row(tag: str, cells: list[Any]) -> str:
    texts = (f"{one:.6g}" if isinstance(one, float) else str(one) for one in cells)
    return f"<tr>{''.join(f'<{tag}>{escape(text)}</{tag}>' for text in texts)}</tr>"


def _chart(shown: Mapping[str, Any]) -> str:
    """Draws each complete trial, and the best value so far."""
    name, goal = shown["objectives"][0]["name"], shown["objectives"][0]["goal"]
    points = [
        (place, value)
        for place, (row, record) in enumerate(zip(shown["trials"], shown["records"]), 1)
        if row["state"] == "complete" and row.get("feasible", True) and (value := record["numbers"][name]) is not None
    ]
    if len(points) < 2:
        return ""
    so_far = list(itertools.accumulate((value for _, value in points), min if goal == "min" else max))
    # The worst trials would flatten all others.
    ranked = sorted((value for _, value in points), reverse=goal == "max")
    low, _, high = sorted((ranked[0], so_far[0], ranked[-1 - len(ranked) // 5]))
    count, floor = len(shown["trials"]), _HEIGHT - _BOTTOM

    def x(place: int) -> str:
        return f"{_LEFT + 6 + (_WIDTH - _LEFT - 16) * (place - 1) / (count - 1):.1f}"

    def y(value: float) -> str:
        share = (min(max(value, low), high) - low) / (high - low) if high > low else 0.5
        return f"{floor - 6 - (floor - _TOP - 12) * share:.1f}"

    steps = "".join(f"H{x(place)}V{y(value)}" for (place, _), value in zip(points, so_far))
    dots = "".join(
        f'<circle cx="{x(place)}" cy="{y(value)}" r="2.5" opacity="{0.5 if low <= value <= high else 0.15}"/>'
        for place, value in points[:: 1 + len(points) // _MOST_DOTS]
    )
    labels = [
        (_LEFT, 12, "start", f"{name}: each trial, and the best so far. Faint trials are beyond the edge"),
        *((_LEFT - 6, f"{float(y(value)) + 4}", "end", f"{value:.4g}") for value in (low, high)),
        *((x(place), floor + 16, "middle", str(place)) for place in (1, count)),
        ((_LEFT + _WIDTH) / 2, floor + 28, "middle", "finished trials"),
    ]
    texts = "".join(f'<text x="{a}" y="{b}" text-anchor="{c}">{escape(text)}</text>' for a, b, c, text in labels)
    return (
        f'<svg width="{_WIDTH}" height="{_HEIGHT}" role="img" aria-label="The best {escape(name)} over time" '
        f'fill="currentColor" font-size="12" font-family="sans-serif">{dots}{texts}'
        f'<path d="M{_LEFT} {_TOP}V{floor}H{_WIDTH}" fill="none" stroke="currentColor" opacity="0.5"/>'
        f'<path d="M{x(points[0][0])} {y(so_far[0])}{steps}H{x(count)}" fill="none" stroke="#0072b2" stroke-width="2"/>'
        "</svg>"
    )
