"""Describes a saved model: on the screen, and as a model card."""

from __future__ import annotations

import dataclasses
import importlib
import re
from pathlib import Path
from typing import Any

from ..._job import table
from .. import runtimes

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
    """A factor compares with the original in the same format."""
    usual = {file["format"]: file for file in reversed(files)}
    rows = [["model", "format", "size", *(f"ms for {n} row{'s' * (n != '1')}" for n in files[0]["latency_ms"])]]
    for file in files:
        rival = usual[file["format"]]
        times = (
            table.short(own) + f" ({rival['latency_ms'][count] / own:.1f}x)" * (file is not rival)
            for count, own in file["latency_ms"].items()
        )
        rows.append([file["model"], file["format"], _size(file["bytes"]), *times])
    return rows


def _size(count: int) -> str:
    return f"{count / 1e3:.0f} kB" if count < 1e6 else f"{count / 1e6:,.{int(count < 1e7)}f} MB"


def card(record: dict[str, Any], lines: list[str], folder: runtimes.Folder, inherited: dict[str, Any]) -> str:
    """Returns README.md for the content of shrink.json. `inherited` has the metadata of the original's card."""
    original, numbers, licence = record["original"], record["numbers"], record["original"]["licence"]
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
    names = " and ".join(map(_code, named if isinstance(named, list) else [named]))
    terms = f"The original has the licence {names}." if named else "The original's files name no licence."
    revision = f" Its revision was {_code(original['revision'])}." if original["revision"] else ""
    revision += f" It was an adapter for {_code(original['base'])}." if original["base"] else ""
    parts = [
        f"# A smaller {_code(original['name'])}",
        "actor-nas has removed parts of the original, and fitted the rest to the original's outputs." + revision,
        _block("text", [record["command"]]),
        *["It has fewer tokens, so use only its own tokenizer. It suits only the languages of its data."]
        * folder.is_trimmed,
        *([f"**Warning.** {record['fault']}"] if record["fault"] else []),
        f"{terms} This model is derived from its weights, so read its terms before you share this one.",
        "## Use",
        "Run this in the folder above this one. It does not need actor-nas.",
        _block("python", lines),
    ]
    if record["library"] != "timm" and any("trust_remote_code" in line for line in lines):
        parts += [
            "Loading needs `trust_remote_code`. Do not pass `ignore_mismatched_sizes`, which gives random weights."
        ]
    if onnx := record.get("onnx"):
        inputs, outputs = (", ".join(map(_code, _without_layers(onnx[side]))) for side in ("inputs", "outputs"))
        parts += [f"The ONNX files take {inputs}, and return {outputs}."]
    parts += [
        *_runtimes(folder),
        "## Measurements",
        f"{record['method']} The intervals have 95 %.",
        "On other kinds of data, the model may be far worse than the original.",
        _table([["", "original", "smaller"], *qualities, *costs]),
        _table(_qualities(record["files"])),
        _table(_costs(record["files"])),
    ]
    text = "\n\n".join(parts) + "\n"
    return _with_metadata(text, record, folder, inherited) if record["library"] or inherited else text


def _with_metadata(text: str, record: dict[str, Any], folder: runtimes.Folder, inherited: dict[str, Any]) -> str:
    hub, original = importlib.import_module("huggingface_hub"), record["original"]
    data = hub.ModelCardData(
        **original["licence"],
        base_model=original["name"] if original["is_published"] else None,
        library_name=record["library"],
        pipeline_tag=inherited.get("pipeline_tag") or folder.task,
        tags=["pruning", "distillation", *["onnx"] * ("onnx" in record)],
    )
    return str(hub.ModelCard(f"---\n{data.to_yaml()}\n---\n\n{text}"))


def _without_layers(names: list[str]) -> list[str]:
    return [*dict.fromkeys(re.sub(r"^(past_key_values|present)\.\d+", r"\1.N", name) for name in names)]


def _runtimes(folder: runtimes.Folder) -> list[str]:
    """Leaves out those that would not serve the original either."""
    best = runtimes.Folder(folder.library, folder.task, folder.pooling)
    found = {runtime: runtime.obstacle(folder) for runtime in runtimes.ALL if not runtime.obstacle(best)}
    rows = [[runtime.title, f"no, because {obstacle}" if obstacle else "yes"] for runtime, obstacle in found.items()]
    parts = ["## Where it runs", _table([["runtime", "loads this folder"], *rows])]
    if len(rows) > 1:
        parts += ["Each but ONNX Runtime must know the original's architecture. `nas shrink --for` names others."]
    for runtime in (runtime for runtime, obstacle in found.items() if not obstacle):
        if lines := runtime.lines(folder):
            parts += [f"### {runtime.title}", _block(runtime.language, lines)]
    return parts


def _block(language: str, lines: list[str]) -> str:
    fence = "`" * max([3, *(len(run) + 1 for line in lines for run in re.findall("`+", line))])
    return "\n".join([fence + language, *lines, fence])


def _code(text: object) -> str:
    return "`" + re.sub(r"[`|\s]", " ", str(text)) + "`"


def _table(rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])
