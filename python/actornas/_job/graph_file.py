"""Writes a module in the format of torch.export."""

from __future__ import annotations

import contextlib
import warnings
from collections.abc import Iterator, Mapping
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .packing import RECURRENT, with_real_operations


def write(module: Any, args: tuple[Any, ...], kwargs: dict[str, Any], shapes: Any, path: str) -> None:
    with warnings.catch_warnings(), _any_length():
        warnings.simplefilter("ignore")
        exported = torch.export.export(module, args, kwargs, dynamic_shapes=shapes, strict=False)
        exported.example_inputs = None  # they are the user's data
        torch.export.save(with_real_operations(exported), path)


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
    leaves = pytree.tree_leaves(value)
    return value if len(leaves) == 1 and leaves[0] is value else tuple(leaves)
