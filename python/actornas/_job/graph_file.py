"""Writes a module in the format of torch.export, as a graph that follows its weights to any device."""

from __future__ import annotations

import contextlib
import warnings
from collections.abc import Iterator, Mapping
from typing import Any

import torch
from torch.export.graph_signature import InputKind
from torch.utils import _pytree as pytree

from .packing import PACKED_RECURRENT, RECURRENT, with_real_operations

_ATEN = torch.ops.aten
_FACTORIES = {
    _ATEN.zeros.default: _ATEN.new_zeros.default,
    _ATEN.ones.default: _ATEN.new_ones.default,
    _ATEN.full.default: _ATEN.new_full.default,
}


def write(module: Any, args: tuple[Any, ...], kwargs: dict[str, Any], shapes: Any, path: str) -> None:
    save(traced(module, args, kwargs, shapes), path)


def traced(module: Any, args: tuple[Any, ...], kwargs: dict[str, Any], shapes: Any) -> Any:
    with warnings.catch_warnings(), _any_length():
        warnings.simplefilter("ignore")
        return with_real_operations(torch.export.export(module, args, kwargs, dynamic_shapes=shapes, strict=False))


def save(exported: Any, path: str) -> None:
    with warnings.catch_warnings(), _any_length():
        warnings.simplefilter("ignore")
        exported.example_inputs = None  # they are the user's data
        for module in (one for one in exported.graph_module.modules() if isinstance(one, torch.fx.GraphModule)):
            for node in module.graph.nodes:
                node.meta.pop("stack_trace", None)  # it has paths of the user's machine
        torch.export.save(_movable(exported), path)


def _movable(exported: Any) -> Any:
    """Lets `.module().to(device)` move all tensors. A trace names the CPU wherever the model has asked for a device."""
    if any(str(node.target) in PACKED_RECURRENT for node in exported.graph.nodes):
        return exported  # the lengths must stay on the CPU, and the trace does not tell them from other tensors
    for spec in exported.graph_signature.input_specs:
        if spec.kind == InputKind.CONSTANT_TENSOR:
            spec.kind, spec.persistent = InputKind.BUFFER, False
    with exported.graph_module._set_replace_hook(exported.graph_signature.get_replace_hook()):  # it names the outputs
        for module in (one for one in exported.graph_module.modules() if isinstance(one, torch.fx.GraphModule)):
            inputs = module.graph.find_nodes(op="placeholder")  # the weights come first
            if anchor := next((one for one in inputs if torch.is_tensor(one.meta.get("val"))), None):
                for node in [one for one in module.graph.nodes if one.op == "call_function"]:
                    _follow(node, anchor)
    return exported


def _follow(node: Any, anchor: Any) -> None:
    """Gives the result of an operation the anchor's device. A graph has no values that are devices."""
    if node.target is _ATEN.view.default:  # the result of attention lies differently in the memory of each device
        node.target = _ATEN.reshape.default
    if not any(isinstance(one, torch.device) for one in (*node.args, *node.kwargs.values())):
        return
    result, options = node.meta.get("val"), {key: one for key, one in node.kwargs.items() if key != "device"}
    if node.target in _FACTORIES:
        node.target, node.args = _FACTORIES[node.target], (anchor, *node.args)
        node.kwargs = options | {"dtype": result.dtype}
        return
    if node.target is _ATEN.to.device:
        node.target, node.args = _ATEN.to.dtype, (node.args[0], *node.args[2:])
    if any(torch.is_tensor(one.meta.get("val")) for one in node.all_input_nodes):
        node.kwargs = options
    if torch.is_tensor(result):  # an assertion has none
        with node.graph.inserting_before(node.next):
            pattern = node.graph.call_function(_ATEN.new_zeros.default, (anchor, []), {"dtype": result.dtype})
            moved = node.graph.call_function(_ATEN.to.other, (node, pattern))
        pattern.meta, moved.meta = node.meta | {"val": result.new_zeros([])}, dict(node.meta)
        node.replace_all_uses_with(moved, lambda user: user is not moved)


@contextlib.contextmanager
def _any_length() -> Iterator[None]:
    """Gives recurrent layers a rule for their shapes. PyTorch's own unrolls them, which fixes a sequence's length."""

    def shapes(inputs: Any, state: Any, *options: Any) -> tuple[Any, ...]:
        states, is_bidirectional = state if isinstance(state, (list, tuple)) else [state], options[5]
        output = inputs.new_empty(*inputs.shape[:-1], states[0].shape[-1] * (2 if is_bidirectional else 1))
        return output, *map(torch.empty_like, states)

    operations = [getattr(torch.ops.aten, target.split(".")[1]).input for target in RECURRENT]
    before = [dict(one.py_kernels) for one in operations]
    keys = torch.DispatchKey.CompositeImplicitAutograd, torch.DispatchKey.Autograd
    try:
        for one in operations:
            one.py_kernels.update(dict.fromkeys(keys, shapes))
            one._dispatch_cache.clear()
        yield
    finally:
        for one, kernels in zip(operations, before):
            one.py_kernels = kernels
            one._dispatch_cache.clear()


def plain_result(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {key: plain_result(part) for key, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [*map(plain_result, value)] if isinstance(value, list) else (*map(plain_result, value),)
    if isinstance(value, str):  # PyTorch would write it, but cannot read it
        return None
    leaves = pytree.tree_leaves(value)
    return value if len(leaves) == 1 and leaves[0] is value else tuple(leaves)
