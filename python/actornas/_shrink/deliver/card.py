"""Describes a saved model: on the screen, and as a model card."""

from __future__ import annotations

import dataclasses
import json
import re
from pathlib import Path
from typing import Any

from ..._job import table

_CLOSENESS = "agreement", "similarity", "distance", "loss"
_COSTS = "flops", "parameters", "latency", "latency_ms"


@dataclasses.dataclass(repr=False)
class SavedModel:
    """A folder that `save` has written. Printing it shows the table of its files.

    Attributes:
        files: for the original and the smaller model in each format, its `model`, `format`, `file` and `bytes`, its
            `numbers` on `valid`, and its `latency_ms` for each number of rows.
        lines: the Python code that loads the folder as `model`.
    """

    folder: Path
    files: list[dict[str, Any]]
    lines: list[str]

    def __repr__(self) -> str:
        return "\n".join([*table.aligned(_cells(self.files)), "", "Load it:", *(f"  {line}" for line in self.lines)])


def _cells(files: list[dict[str, Any]]) -> list[list[str]]:
    closeness = [name for name in _CLOSENESS if name in files[0]["numbers"]][:1]
    usual = files[0]["latency_ms"]
    rows = [["model", "format", *closeness, "size", *(f"ms for {n} row{'s' * (n != '1')}" for n in usual)]]
    for file in files:
        values = ("-" if (value := file["numbers"].get(name)) is None else f"{value:#.4g}" for name in closeness)
        times = (
            table.short(own) + f" ({usual[count] / own:.1f}x)" * (file is not files[0])
            for count, own in file["latency_ms"].items()
        )
        rows.append([file["model"], file["format"], *values, _size(file["bytes"]), *times])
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
        [_code(name), *(f"{own[name]:#.4g}" for own in (original["numbers"], numbers))]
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
        f"{record['method']} On other kinds of data, the model may be far worse than the original.",
        _table([["", "original", "smaller"], *qualities, *costs]),
        _table(_cells(record["files"])),
    ]
    return "\n\n".join(parts) + "\n"


def _code(text: str) -> str:
    return "`" + re.sub(r"[`|\s]", " ", text) + "`"


def _table(rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])
