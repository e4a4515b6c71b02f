"""Describes how a smaller model differs from the one that its library builds, as resizing.py reads it."""

from __future__ import annotations

import inspect
from typing import Any

import torch
from torch import nn

from . import resizing

_REPLACEMENTS = {nn.Identity: "identity", nn.Hardshrink: "zero", nn.Sequential: "factorized"}


def code() -> str:
    """Returns the beginning of the file with which a folder loads."""
    return inspect.getsource(resizing)


def between(built: nn.Module, model: nn.Module) -> dict[str, Any]:
    """Returns the changes that turn one module into another. It applies some to `built`, which needs no values.

    Raises:
        ValueError: No such changes exist.
    """
    changes: dict[str, Any] = {}
    for path, layer in model.named_modules():
        try:
            usual = built.get_submodule(path)
        except AttributeError:
            raise ValueError(f"The config does not build {path}.") from None
        if path and type(layer) is not type(usual):
            changes[path] = _REPLACEMENTS.get(type(layer))
            if not changes[path] or (changes[path] == "factorized" and not isinstance(usual, nn.Embedding)):
                raise ValueError(f"The config builds another {path}.")
            with torch.device("meta"):
                resizing.resize(built, {path: changes[path]})
            usual = built.get_submodule(path)
        before = _sizes(usual)
        for name, size in _sizes(layer).items():
            if size != before.get(name, size):
                is_shape = isinstance(size, torch.Size)
                change = [None if own == other else own for own, other in zip(size, before[name])] if is_shape else size
                changes[f"{path}.{name}".lstrip(".")] = change
    layers = dict(model.named_modules())
    if missing := [path for path, layer in built.named_modules() if layer._parameters and path not in layers]:
        raise ValueError(f"The config builds {missing[0]}, which the model lacks.")
    return changes


def _sizes(layer: nn.Module) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for name, value in (vars(layer) | layer._parameters | layer._buffers).items():
        if torch.is_tensor(value):
            found[name] = value.shape
        elif type(value) is int and not name.startswith("_"):
            found[name] = value
        elif isinstance(value, (list, tuple)) and value and all(type(element) is int for element in value):
            found[name] = list(value)
    return found
