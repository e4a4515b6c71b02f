"""Shows what a model has lost: by class, by length, by the user's groups, and row by row. Only the run keeps that."""

from __future__ import annotations

import bisect
import collections
import dataclasses
import math
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from ..._client.wording import counted
from ..distil.agreement import Answers
from ..distil.distance import AGREEMENT, DISTANCE, LABELS
from ..labelled.scoring import Compared
from ..user_types import Row
from .examination import Findings
from .scores import Counts, Estimate

_MOST_ROWS, _CHANGED_ROWS, _LENGTHS, _CHARACTERS = 30, 10, 4, 100
# A smaller group is not named on the screen, because chance decides its number.
_TELLING = 5


@dataclasses.dataclass(frozen=True)
class Table:
    """A table of `nas show`, the page and the report. `summary` is its sentence for the screen, if any."""

    name: str
    title: str
    caption: str
    head: list[str]
    rows: list[list[str]]
    summary: str = ""


def shown(text: object, most: int = _CHARACTERS) -> str:
    """Returns the user's text as one short line."""
    line = " ".join("".join(own if own.isprintable() else " " for own in str(text)).split())
    return line if len(line) <= most else f"{line[: most - 3]}..."


def number(value: float | None, form: str = ".3f") -> str:
    return "-" if value is None or not math.isfinite(value) else format(value, form)


def interval(ends: Sequence[float] | None, form: str = ".3f") -> str:
    return f"{ends[0]:{form}} to {ends[1]:{form}}" if ends else "-"


def with_interval(estimate: Estimate, form: str = ".3f") -> str:
    return number(estimate.value, form) + (f" ({interval(estimate.interval, form)})" if estimate.interval else "")


def without_labels(
    found: Findings, classes: Sequence[str], rows: Sequence[Row], by: Callable[[Row], object] | None
) -> Iterator[Table]:
    """`rows` are those of the findings as the user has given them, if they can be read."""
    if not found.answers:
        return
    first, score = found.answers[0], found.scores[AGREEMENT]
    if counts := first.counts():
        yield _kept_classes(counts, classes, first.output.kind == LABELS)
    groups = {"length": _by_length(found.lengths, "token"), "group": _grouped([*map(by, rows)]) if by else {}}
    for name, members in groups.items():
        if len(members) > 1:
            values = {group: score.value(own) for group, own in members.items()}
            cells = [
                [group, f"{len(own):,}", number(values[group]), number(found.scores[DISTANCE].value(own), "#.3g")]
                for group, own in members.items()
            ]
            worst = min(
                (group for group in values if len(members[group]) >= _TELLING), key=values.__getitem__, default=""
            )
            summary = f"By group, the agreement is lowest for {worst}: {number(values.get(worst))}."
            head, caption = [name, "rows", AGREEMENT, DISTANCE], "These need no labels."
            yield Table(
                f"by-{name}", f"Agreement by {name}", caption, head, cells, summary * (name == "group" and worst != "")
            )
    yield _changed_rows(first, found, classes)


def _kept_classes(counts: Counts, names: Sequence[str], has_labels: bool) -> Table:
    expected, found, hits = (own[0].tolist() for own in counts.sums())
    places = sorted((place for place, count in enumerate(expected) if count), key=lambda n: hits[n] / expected[n])
    cells = [
        [_name(names, place), f"{expected[place]:,.0f}", f"{found[place]:,.0f}", f"{hits[place] / expected[place]:.0%}"]
        for place in places
    ]
    telling = [
        row for row, place in zip(cells, places) if expected[place] >= _TELLING and hits[place] < expected[place]
    ]
    summary = (
        f'Of the {telling[0][1]} times that the original answers "{telling[0][0]}", it keeps {telling[0][3]}.'
        if telling
        else ""
    )
    noun = "label" if has_labels else "class"
    caption = f"How often each model gives a {noun}, and how many of the original's answers are kept."
    return Table(
        "by-class", f"Answers by {noun}", caption, [noun, "original", "smaller", "kept"], cells[:_MOST_ROWS], summary
    )


def _changed_rows(answers: Answers, found: Findings, classes: Sequence[str]) -> Table:
    distances = (answers.distances / answers.positions).nan_to_num(0)
    has_classes = answers.output.has_classes and len(answers.rows) == answers.count and not answers.output.has_words
    cells = []
    for row in distances.argsort(descending=True, stable=True)[:_CHANGED_ROWS].tolist():
        place = "" if found.keys[row] is None else f"row {found.keys[row]}"
        texts = (
            [Path(text).name if len(text) < 255 and Path(text).is_absolute() else text for text in found.texts[row]]
            if found.texts
            else [place]
        )
        given = [_name(classes, int(own[row])) for own in (answers.original, answers.own) if has_classes]
        cells.append(
            [
                " | ".join(shown(text, _CHARACTERS // len(texts)) for text in texts) or "-",
                f"{distances[row]:#.3g}",
                *given,
            ]
        )
    head = ["row", DISTANCE, *["original", "smaller"] * has_classes]
    return Table("changed-rows", "Rows that changed most", "Read them to see what the model forgets.", head, cells)


def with_labels(compared: Compared, by: str | None) -> Iterator[Table]:
    own, original, name = compared.own, compared.original, compared.name
    if own.counts and original.counts:
        yield _f1_by_class(original.counts, own.counts, own.classes)
    lengths = [len(" ".join(one.inputs).split()) for one in compared.examples]
    named = [one.record.fields.get(by.lower()) for one in compared.examples] if by else []
    for title, members in {"length": _by_length(lengths, "word"), "group": _grouped(named)}.items():
        if len(members) > 1 and (title != "length" or compared.examples[0].record.line):  # pictures have none
            cells = [
                [group, f"{len(rows):,}", *(number(one.main.value(rows)) for one in (original, own))]
                for group, rows in members.items()
            ]
            head = [title, "rows", "original", "smaller"]
            caption, summary = f"The {name} on the labelled rows.", ""
            telling = [cell for cell, rows in zip(cells, members.values()) if len(rows) >= _TELLING and "-" not in cell]
            if title == "group" and telling:
                group, _, before, after = max(telling, key=lambda row: abs(float(row[2]) - float(row[3])))
                summary = f"By {shown(by, 40)}, the {name} changes most for {group}: from {before} to {after}."
            named_by = shown(by, 40) if title == "group" else title
            yield Table(f"score-by-{title}", f"Score by {named_by}", caption, head, cells, summary)


def _f1_by_class(original: Counts, own: Counts, names: Sequence[str]) -> Table:
    def f1(counts: Counts) -> dict[int, float]:
        expected, found, hits = (table[0] for table in counts.sums())
        return dict(enumerate((2 * hits / (expected + found)).tolist()))

    before, after, totals = f1(original), f1(own), original.sums()[0][0].tolist()
    places = sorted((place for place, count in enumerate(totals) if count), key=lambda n: after[n] - before[n])
    cells = [[_name(names, n), f"{totals[n]:,.0f}", number(before[n]), number(after[n])] for n in places[:_MOST_ROWS]]
    caption = "F1 on the labelled rows. The largest losses come first."
    return Table("score-by-class", "Score by class", caption, ["class", "labelled", "original", "smaller"], cells)


def _name(names: Sequence[str], place: int) -> str:
    return shown(names[place], 40) if place < len(names) else str(place)


def _by_length(lengths: Sequence[int], unit: str) -> dict[str, list[int]]:
    """Divides the rows into about equal parts."""
    ordered = sorted(lengths)
    ends = [ordered[len(ordered) * part // _LENGTHS] for part in range(1, _LENGTHS)] if ordered else []
    parts = collections.defaultdict(list)
    for row in sorted(range(len(lengths)), key=lengths.__getitem__):
        parts[bisect.bisect_left(ends, lengths[row])].append(row)
    return {f"{lengths[rows[0]]} to {counted(lengths[rows[-1]], unit)}": rows for rows in parts.values()}


def _grouped(values: Sequence[object]) -> dict[str, list[int]]:
    """Returns the rows of the largest groups."""
    groups = collections.defaultdict(list)
    for row, value in enumerate(values):
        if value is not None:
            groups[shown(value, 40) or "(empty)"].append(row)
    return dict(sorted(groups.items(), key=lambda group: -len(group[1]))[:_MOST_ROWS])
