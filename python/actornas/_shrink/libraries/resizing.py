"""Builds a model whose layers have sizes of their own. config.json lists them in layer_sizes."""

import math
from collections.abc import Mapping
from typing import Any

import torch
from torch import nn


def resize(model: nn.Module, changes: Mapping[str, Any]) -> None:
    """Changes the modules, tensors and attributes at some paths. A dimension of None stays as it is."""
    for path, size in changes.items():
        owner, _, name = path.rpartition(".")
        try:
            layer = model.get_submodule(owner)
        except AttributeError:  # a model with another head may lack it
            continue
        before = getattr(layer, name)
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
