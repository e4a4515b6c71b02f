"""Describes a saved model: on the screen, and as a model card."""

from __future__ import annotations

import dataclasses
import json
import re
from pathlib import Path
from typing import Any

from ..._job import table

_CLOSENESS = "agreement", "distance", "loss"
_COSTS = "flops", "parameters", "latency", "latency_ms"


@dataclasses.dataclass(repr=False)
class SavedModel:
    """A folder that `save` has written. Printing it shows the table of its files.

    Attributes:
        files: for the original and the smaller model in each format, its `model`, `format`, `file` and `bytes`, its
            `numbers`, `intervals` and `changes`, and its `latency_ms` for each number of rows.
        lines: the Python code that loads the folder as `model`.
    """

    folder: Path
    files: list[dict[str, Any]]
    lines: list[str]

    def __repr__(self) -> str:
        tables = (
            line for cells in (_qualities(self.files), _costs(self.files)) for line in (*table.aligned(cells), "")
        )
        return "\n".join([*tables, "Load it:", *(f"  {line}" for line in self.lines)])


def _qualities(files: list[dict[str, Any]]) -> list[list[str]]:
    """The intervals have 95 %. A change is in points, or for a perplexity in percent."""
    closeness = [name for name in _CLOSENESS if name in files[0]["numbers"]][:1]
    scores = [*files[-1]["changes"]]
    change = ["change, %" if scores == ["test_perplexity"] else "change, points"] * bool(scores)
    rows = [["model", "format", *closeness, *(name.removeprefix("test_") for name in scores[:1]), *change]]
    rows[0] += (name.removeprefix("test_") for name in scores[1:])
    for file in files:
        numbers, main = file["numbers"], file["changes"].get(scores[0], {}) if scores else {}
        close = (_ranged(numbers.get(name), file["intervals"].get(name), ".3f") for name in closeness)
        values = [_ranged(numbers.get(name), None, "#.4g") for name in scores]
        changed = [_ranged(main.get("points"), main.get("interval"), "+.1f")] * bool(scores)
        rows.append([file["model"], file["format"], *close, *values[:1], *changed, *values[1:]])
    return rows


def _ranged(value: float | None, ends: list[float] | None, form: str) -> str:
    return "-" if value is None else f"{value:{form}}" + (f" ({ends[0]:{form}} to {ends[1]:{form}})" if ends else "")


def _costs(files: list[dict[str, Any]]) -> list[list[str]]:
    usual = files[0]["latency_ms"]
    rows = [["model", "format", "size", *(f"ms for {n} row{'s' * (n != '1')}" for n in usual)]]
    for file in files:
        times = (
            table.short(own) + f" ({usual[count] / own:.1f}x)" * (file is not files[0])
            for count, own in file["latency_ms"].items()
        )
        rows.append([file["model"], file["format"], _size(file["bytes"]), *times])
    return rows


def _size(count: int) -> str:
    return f"{count / 1e3:.0f} kB" if count < 1e6 else f"{count / 1e6:,.{int(count < 1e7)}f} MB"


def card(record: dict[str, Any], lines: list[str]) -> str:
    """Returns README.md for the content of shrink.json."""
    original, numbers, licence = record["original"], record["numbers"], record["original"]["licence"]
    head = {**licence, "base_model": original["name"] if original["is_published"] else None}
    head |= {"library_name": record["library"], "tags": ["pruning", "distillation"]}
    shown = [name for name in numbers if name in original["numbers"] and name.removesuffix("_share") not in _COSTS]
    qualities = [
        [
            _code(name),
            f"{original['numbers'][name]:#.4g}",
            _ranged(numbers[name], record["intervals"].get(name), "#.4g"),
        ]
        for name in shown
        if numbers[name] is not None and original["numbers"][name] is not None
    ]
    costs = [
        [
            title,
            table.short(original["numbers"][name]),
            f"{table.short(numbers[name])} ({numbers[f'{name}_share']:.0%})",
        ]
        for name, title in {"flops": "FLOPs for a row", "parameters": "parameters"}.items()
    ]
    named = licence.get("license_name") or licence.get("license")
    terms = f"The original has the licence {_code(named)}." if named else "The original's files name no licence."
    parts = [
        "\n".join(["---", *(f"{key}: {json.dumps(value)}" for key, value in head.items() if value), "---"]),
        f"# A smaller {_code(original['name'])}",
        "actor-nas has removed channels or layers of the original, and distilled the original into the rest.",
        *([f"**Warning.** {record['fault']}"] if record["fault"] else []),
        f"{terms} This model is derived from its weights, so read its terms before you share this one.",
        "## Use",
        "\n".join(
            ["Run this in the folder above this one. It does not need actor-nas.", "", "```python", *lines, "```"]
        ),
    ]
    if record["library"] != "timm" and any("trust_remote_code" in line for line in lines):
        parts += [
            "Loading needs `trust_remote_code`. Do not pass `ignore_mismatched_sizes`, which gives random weights."
        ]
    if onnx := record.get("onnx"):
        inputs, outputs = (", ".join(map(_code, onnx[side])) for side in ("inputs", "outputs"))
        parts += [f"The ONNX files take {inputs}, and return {outputs}."]
    parts += [
        "## Measurements",
        f"{record['method']} The intervals have 95 %.",
        "On other kinds of data, the model may be far worse than the original.",
        _table([["", "original", "smaller"], *qualities, *costs]),
        _table(_qualities(record["files"])),
        _table(_costs(record["files"])),
    ]
    return "\n\n".join(parts) + "\n"


def _code(text: str) -> str:
    return "`" + re.sub(r"[`|\s]", " ", text) + "`"


def _table(rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])
