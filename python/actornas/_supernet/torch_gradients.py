"""Tells an architecture that has nothing to train from a loss that has lost its gradient."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .torch_tensors import eagerly

NO_GRADIENT = (
    "The result of loss has no gradient. Return the tensor, without .item(), .detach() or torch.no_grad(). "
    "To freeze a part of the model, use requires_grad_(False)."
)
_LEAVING = {"item", "tolist", "numpy", "__float__"}


def without_training(step: Callable[[], Any]) -> Any:
    """Repeats a step whose loss has had no gradient. Returns its result, unless it cuts a gradient off."""
    with eagerly(), _Watch() as watch:
        result = step()
    if watch.has_cut:
        raise TypeError(NO_GRADIENT)
    return result


class _Watch(torch.overrides.TorchFunctionMode):
    """Skips the backward pass, and notes an operation before it that takes a gradient but passes none on."""

    has_cut = False
    _has_ended = False

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name = getattr(function, "__name__", "")
        if name == "backward":
            self._has_ended = True
            return None
        result = function(*args, **kwargs or {})
        is_cut = name in _LEAVING or (torch.is_tensor(result) and not result.requires_grad)
        if is_cut and not (self._has_ended or name.startswith("new_") or name.endswith("_like")):
            self.has_cut |= any(torch.is_tensor(one) and one.requires_grad for one in pytree.tree_leaves(args))
        return result
