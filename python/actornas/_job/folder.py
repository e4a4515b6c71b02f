"""The files that a trained model has beside its weights."""

from __future__ import annotations

import contextlib
import json
from pathlib import Path
from typing import Any

GRAPH, CONSTANTS, CHOICES, LAYERS = "model.pt2", "constants.safetensors", "choices.json", "layers.json"
DATA, INFERENCE, OUTPUTS = "data.json", "inference.pt2", "outputs.json"
QUALITY, CHOSEN = "quality.json", "chosen.json"
FETCHED = "actornas-fetched"
"""Has the results of clusters. A folder in runs/ would hide the cluster's run from the commands of nas."""


def read_json(file: Path) -> Any:
    return json.loads(file.read_text(encoding="utf-8"))


def write_latency(folder: Path, rows: int, original_ms: float, ms: float) -> None:
    with contextlib.suppress(OSError):  # only nas show needs it
        times = {"rows": rows, "original_ms": original_ms, "ms": ms}
        (folder / "latency.json").write_text(json.dumps(times) + "\n", encoding="utf-8")
