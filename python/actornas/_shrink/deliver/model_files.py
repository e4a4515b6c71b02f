"""Writes the tensors of a smaller model with its layers.json, and reads them."""

from __future__ import annotations

import dataclasses
import json
import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from ..._job.folder import CONSTANTS, LAYERS
from ..._runtime.tensor_bytes import bytes_of
from ..._supernet.torch_saved import read_tensors
from ..._supernet.weights_file import FILE, write_weights
from ..modules import blueprints
from ..trace.elastic import Elastic, Shape
from ..trace.network import Network
from ..trace.tracing import Program


@dataclasses.dataclass(frozen=True)
class Description:
    """What layers.json needs of the user's module, which a worker lacks.

    Attributes:
        blueprint: how that module changes. None if the results are only graphs.
        original: its numbers and the shapes of its tensors.
        layers: the tensor and the dimension that have the width of each layer.
        rows: the rows of the traced call.
        untraced: the parameters that it has beyond those of the trace.
        goal: the `amounts` or the `at_least` that the user has given in the place of shares.
        vocabulary: the tokens that it has kept, if it has lost any.
    """

    blueprint: blueprints.Blueprint | None
    original: Mapping[str, Any]
    layers: Mapping[str, tuple[str, int]]
    rows: int
    untraced: float
    goal: Mapping[str, Sequence[float] | Mapping[str, float]]
    vocabulary: str | None = None

    def of(self, elastic: Elastic, shape: Shape, tensors: Mapping[str, torch.Tensor]) -> dict[str, Any]:
        widths = {group: shape.widths[group] for group in elastic.groups_in(shape.skipped)}
        described: dict[str, Any] = {
            "widths": widths,
            "skipped": sorted(shape.skipped),
            "channels": {group: elastic.channels(group, width) for group, width in widths.items()},
            **self.goal,
            "flops": elastic.cost("flops", shape) / self.rows,
            "parameters": round(elastic.cost("parameters", shape) + self.untraced),
            "layers": {
                layer: [own[name].shape[dim] if name in own else 0 for own in (elastic.program.tensors, tensors)]
                for layer, (name, dim) in self.layers.items()
            },
            "original": self.original,
        }
        if self.blueprint:
            described["module"] = blueprints.recipe(self.blueprint, shape)
        if self.vocabulary:
            described["vocabulary"] = self.vocabulary
        if elastic.program.types:
            described["types"] = elastic.program.types
        return described


def write(part: Program, whole: Program, layers: Mapping[str, Any], folder: str) -> Network:
    """Writes the files from which an architecture's module is built. Returns a network with their values."""
    types = whole.types or {}
    tensors = {
        name: tensor.to(getattr(torch, types[name])) if name in types else tensor
        for name, tensor in part.tensors.items()
    }
    stored = Network(dataclasses.replace(part, tensors=tensors, parameters=whole.parameters), tensors).state_dict()
    write_weights(os.path.join(folder, FILE), stored, bytes_of)
    if constants := {name: tensor for name, tensor in tensors.items() if name not in stored}:
        write_weights(os.path.join(folder, CONSTANTS), constants, bytes_of)
    Path(folder, LAYERS).write_text(json.dumps(layers, indent=2) + "\n", encoding="utf-8")
    rounded = {name: tensor.to(part.tensors[name].dtype) for name, tensor in tensors.items()}
    return Network(dataclasses.replace(part, tensors=rounded, parameters=whole.parameters), rounded).eval()


def layers_in(folder: Path) -> Any:
    return json.loads((folder / LAYERS).read_text(encoding="utf-8"))


def shape_in(folder: Path) -> Shape:
    layers = layers_in(folder)
    return Shape(layers["widths"], frozenset(layers["skipped"]))


def tensors_in(folder: Path) -> dict[str, Any]:
    files = (folder / name for name in (FILE, CONSTANTS) if (folder / name).exists())
    return {name: tensor for file in files for name, tensor in read_tensors(file).items()}
