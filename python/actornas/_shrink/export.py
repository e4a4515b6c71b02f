"""Saves a smaller model in the format of torch.export, loads it, and measures its speed."""

from __future__ import annotations

import os
import statistics
import time
import warnings
from collections.abc import Callable, Mapping, Sequence
from inspect import Parameter, Signature
from typing import Any

import torch
from torch.export.passes import move_to_device_pass
from torch.utils import _pytree as pytree

from .network import Network
from .tracing import Call, Program

FILE = "model.pt2"


def save(network: Network, program: Program, call: Call, path: str) -> None:
    """Writes a file for the CPU. Its result has plain dicts and tuples, so it loads with PyTorch alone."""
    example = call.each(lambda one: one.cpu().clone())
    dims = iter(program.dynamic)
    kwargs = dict(sorted(example.kwargs.items()))
    shapes = pytree.tree_map(
        lambda leaf: dict.fromkeys(next(dims), torch.export.Dim.AUTO) if torch.is_tensor(leaf) else None,
        (*example.args, *kwargs.values()),
    )
    # torch.export matches the shapes to the arguments by the signature.
    names = [*(f"input_{place}" for place in range(len(example.args))), *kwargs]

    def forward(*args: Any, **kwargs: Any) -> Any:
        return _plain(Network.forward(network, *args, **kwargs))

    vars(forward)["__signature__"] = Signature([Parameter(name, Parameter.POSITIONAL_OR_KEYWORD) for name in names])
    vars(network.cpu())["forward"] = forward
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        exported = torch.export.export(network, example.args, kwargs, dynamic_shapes=shapes, strict=False)
        exported.example_inputs = None  # they are the user's data
        torch.export.save(exported, path)


def _plain(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {key: _plain(part) for key, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [*map(_plain, value)] if isinstance(value, list) else (*map(_plain, value),)
    return value if pytree.tree_is_leaf(value) else tuple(pytree.tree_leaves(value))


def load(path: str | os.PathLike[str], output_form: Any, attributes: Mapping[str, Any], device: Any) -> Any:
    """Returns a module that is called like the original, and returns the same types."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        exported = torch.export.load(os.fspath(path))
        module = (exported if str(device) == "cpu" else move_to_device_pass(exported, device)).module()
    # The graph has no modes, and PyTorch would raise an error for the usual call of eval().
    for name in ("train", "eval"):
        vars(module).pop(name, None)
    module.register_forward_hook(lambda _, args, result: pytree.tree_unflatten(pytree.tree_leaves(result), output_form))
    for name, value in attributes.items():
        if not hasattr(module, name):
            setattr(module, name, value)
    return module


@torch.no_grad()
def latencies(models: Sequence[Callable[..., Any]], call: Call, rounds: int) -> list[float]:
    """Returns the median seconds of a call for each model. They take turns, so that a busy machine slows all alike."""
    device = call.tensors()[0].device
    times: list[list[float]] = [[] for _ in models]
    for _ in range(rounds + 1):
        for model, own in zip(models, times):
            start = time.perf_counter()
            model(*call.args, **call.kwargs)
            if device.type != "cpu":
                getattr(torch, device.type).synchronize()
            own.append(time.perf_counter() - start)
    return [statistics.median(own[1:]) for own in times]
