"""Finds a loss that has lost its gradient, and weights whose gradient nothing would use."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from typing import Any

import torch
from torch.nn.parameter import is_lazy
from torch.utils import _pytree as pytree

from .._client.wording import counted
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


def leaves(results: Iterable[object]) -> set[torch.Tensor]:
    """Returns the tensors in which a backward pass would end."""
    tensors = [result for result in results if torch.is_tensor(result) and result.requires_grad]
    due = [tensor.grad_fn for tensor in tensors if tensor.grad_fn]
    seen = set(due)
    while due:
        new = {node for node, _ in due.pop().next_functions if node is not None} - seen
        seen |= new
        due += new
    ends = {node.variable for node in seen if hasattr(node, "variable")}
    return ends | {tensor for tensor in tensors if tensor.is_leaf}


def unregistered(model: torch.nn.Module) -> set[torch.Tensor]:
    """Returns the trainable weights that a model keeps in a plain list, tuple or dict."""
    known = set(model.modules())
    weights: set[torch.Tensor] = set()
    for leaf in pytree.tree_leaves([value for module in known for value in vars(module).values() if _has_parts(value)]):
        if isinstance(leaf, torch.nn.Parameter):
            weights.add(leaf)
        elif isinstance(leaf, torch.nn.Module) and leaf not in known:
            weights.update(leaf.parameters())
    return {weight for weight in weights - set(model.parameters()) if weight.requires_grad}


def _has_parts(value: object) -> bool:
    return isinstance(value, (list, tuple, dict)) and len(value) > 0


def untrained_text(weights: Collection[torch.Tensor]) -> str:
    """Words the error for weights that are no parameters of the model."""
    shapes = ", ".join(sorted(str(list(weight.shape)) for weight in weights if not is_lazy(weight))[:4])
    return (
        f"Nothing would train or save {counted(len(weights), 'trainable weight')} outside the model's parameters, of "
        f"the shapes {shapes}. Make them parameters of the model, and keep layers in a ModuleList or ModuleDict. "
        "If they should stay as they are, call requires_grad_(False) on them."
    )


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
