"""Saves a smaller model in the format of torch.export, loads it, and measures its speed."""

from __future__ import annotations

import functools
import os
import warnings
from collections.abc import Callable, Mapping, Sequence
from inspect import Parameter, Signature
from types import MethodType
from typing import Any

import torch
from torch.export.passes import move_to_device_pass
from torch.utils import _pytree as pytree

from ..._job import graph_file
from ..._job.calls import Call
from ..._job.timing import seconds_of
from ..trace.mappings import plain_call
from ..trace.network import Network
from ..trace.tracing import Program

_TIMED_SECONDS = 1


def save(network: Network, program: Program, call: Call, path: str) -> None:
    """Writes a file for the CPU. Its result has plain dicts and tuples, so it loads with PyTorch alone."""
    graph_file.save(traced(network, program, call), path)


def traced(network: Network, program: Program, call: Call) -> Any:
    """Returns the network as a program of torch.export."""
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
        return graph_file.plain_result(Network.forward(network, *args, **kwargs))

    vars(forward)["__signature__"] = Signature([Parameter(name, Parameter.POSITIONAL_OR_KEYWORD) for name in names])
    vars(network.cpu())["forward"] = forward
    return graph_file.traced(network, example.args, kwargs, shapes)


def load(path: str | os.PathLike[str], output_form: Any, attributes: Mapping[str, Any], device: Any) -> Any:
    """Returns a module that is called like the original, and returns the same types."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        exported = torch.export.load(os.fspath(path))
        module = (exported if str(device) == "cpu" else move_to_device_pass(exported, device)).module()
    # The graph has no modes, and PyTorch would raise an error for the usual call of eval().
    vars(module).pop("eval", None)
    vars(module).update(train=MethodType(_train, module), _apply=MethodType(_apply, module))
    module.eval()
    module.register_forward_pre_hook(_with_dicts, with_kwargs=True, prepend=True)
    module.register_forward_hook(lambda _, args, result: pytree.tree_unflatten(pytree.tree_leaves(result), output_form))
    for name, value in attributes.items():
        if not hasattr(module, name):
            setattr(module, name, value)
    return module


def _with_dicts(_: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
    call = plain_call(args, kwargs)
    return call.args, call.kwargs


def _train(graph: Any, mode: bool = True) -> Any:
    if mode:
        raise RuntimeError(
            "This smaller model is a graph, which has no training mode: it has neither dropout nor the statistics of "
            "a batch. shrink() has warned why it is no module of your class. In evaluation mode, it has gradients."
        )
    return torch.nn.Module.train(graph, False)


def _apply(graph: Any, change: Callable[[Any], Any], recurse: bool = True) -> Any:
    """Lets `to` also move the graph's constants, and the tensors that it creates."""
    torch.nn.Module._apply(graph, change, recurse)  # type: ignore[no-untyped-call]
    for own in (vars(module) for module in graph.modules()):
        own.update({name: change(value) for name, value in own.items() if torch.is_tensor(value)})
    device = next(graph.parameters()).device
    for node in graph.graph.nodes:
        if "device" in node.kwargs:
            node.update_kwarg("device", device)
    graph.recompile()
    return graph


def latencies(models: Sequence[Callable[..., Any]], call: Call, rounds: int) -> list[float]:
    """Returns the median seconds of a call for each model."""
    runs = [functools.partial(call.repeat, model) for model in models]
    with torch.no_grad():
        return seconds_of(runs, call.tensors()[0].device, rounds, _TIMED_SECONDS)
