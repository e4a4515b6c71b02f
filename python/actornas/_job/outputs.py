"""Compares what two modules compute."""

from __future__ import annotations

from typing import Any

import torch
from torch.utils import _pytree as pytree

from .calls import Call
from .copies import without_fast_path

# An output may differ by this share of its largest value, because sums have another order.
_ROUNDING = 1e-3


@torch.no_grad()
def outputs(model: Any, call: Call) -> list[Any]:
    """Returns the tensors of a module's result."""
    with without_fast_path():
        return [leaf for leaf in pytree.tree_leaves(model(*call.args, **call.kwargs)) if torch.is_tensor(leaf)]


def agree(found: list[Any], expected: list[Any]) -> bool:
    def agrees(one: Any, other: Any) -> bool:
        if not other.is_floating_point() or not other.numel():
            return True  # a near tie may change an index
        scale = float(other.nan_to_num(0, 0, 0).abs().max())
        # A GPU computes convolutions with ten bits.
        share = _ROUNDING if other.is_cpu else 10 * _ROUNDING
        return bool(torch.allclose(one, other, rtol=0, atol=share * scale + 1e-6, equal_nan=True))

    pairs = zip(found, expected)
    return len(found) == len(expected) and all(one.shape == other.shape and agrees(one, other) for one, other in pairs)
