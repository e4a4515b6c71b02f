"""Builds a model whose layers have sizes of their own. config.json lists them in layer_sizes."""

import math
import re
from collections.abc import Mapping
from typing import Any

import torch
from torch import nn


def resize(model: nn.Module, changes: Mapping[str, Any]) -> None:
    """Changes the modules, tensors and attributes at some paths. A dimension of None stays as it is."""
    for path, size in changes.items():
        owner, _, name = path.rpartition(".")
        try:
            before = getattr(layer := model.get_submodule(owner), name)
        except AttributeError:  # a model with another head may lack it, and so may another version of its class
            continue
        if size == "factorized":
            words, width = before.weight.shape
            after: Any = nn.Sequential(nn.Embedding(words, width, before.padding_idx), nn.Linear(width, width, False))
            # Without this code, loading then fails on a wrong shape. It would silently fill a missing table at random.
            after.register_buffer("weight", torch.zeros(1))
        elif isinstance(before, nn.Module):
            after = nn.Identity() if size == "identity" else nn.Hardshrink(math.inf)
        elif torch.is_tensor(before):
            after = before.new_zeros([usual if own is None else own for own, usual in zip(size, before.shape)])
            if isinstance(before, nn.Parameter):
                before.data, after = after, before
        else:
            after = type(before)(size)
        setattr(layer, name, after)


def numbers_in(model: nn.Module) -> dict[str, int]:
    """Returns the attributes that may be sizes, by their paths."""
    found = ((f"{path}.{name}", own) for path, layer in model.named_modules() for name, own in vars(layer).items())
    return {path.lstrip("."): own for path, own in found if type(own) is int and "._" not in path}


def kind_of(path: str) -> str:
    """Returns a name that is the same in all layers."""
    return re.sub(r"\b\d+\b", "N", path)
