"""Lets the config of a model of transformers describe the chosen layers, so that from_pretrained builds them."""

from __future__ import annotations

import contextlib
import copy
from collections.abc import Iterator
from typing import Any

import torch

from .._job import reloading
from .._job.calls import Call, calls_of
from .._job.copies import OnCpu, on_cpu, working_copy


def update(model: Any) -> None:
    """Gives each number in a config the chosen depth or width, if the config then builds more of the chosen tensors."""
    for module in _outermost(model):
        # A class that needs more than a config stays as it is, and failure() says so.
        with contextlib.suppress(Exception), reloading.silence():
            chosen, built = _sizes(module), _built(module, module.config)
            changes = {pair for name in chosen.keys() & built.keys() for pair in zip(built[name], chosen[name])}
            for old, new in sorted(pair for pair in changes if pair[0] != pair[1]):
                for field in [
                    name for name, value in vars(module.config).items() if type(value) is int and value == old
                ]:
                    with contextlib.suppress(Exception):  # the sizes contradict each other
                        tried = _built(module, _changed(copy.deepcopy(module.config), field, new))
                        if len(chosen.items() ^ tried.items()) < len(chosen.items() ^ built.items()):
                            built = tried
                            _changed(module.config, field, new)


@torch.no_grad()
def failure(model: Any, call: Call | None) -> str:
    """Says what save_pretrained and from_pretrained do to a model on the CPU, unless it stays the same."""
    for module in _outermost(model):
        try:
            with reloading.silence():
                others = _sizes(module).items() ^ _built(module, module.config).items()
            if others:
                return f"differs in {min(others)[0]}, which its config cannot describe"
            with calls_of(module) as calls, OnCpu():
                if call:
                    model(*call.args, **call.kwargs)
        except Exception as error:  # noqa: BLE001 - the model's own class may raise anything
            return f"could not be checked: {error!r:.200}"
        if calls and (change := reloading.difference(module, calls[0], lambda one: on_cpu(working_copy(one)))):
            return change
    return ""


def _outermost(module: Any) -> Iterator[Any]:
    if reloading.is_pretrained(module):
        yield module
    else:
        for child in module.children():
            yield from _outermost(child)


def _changed(config: Any, field: str, value: int) -> Any:
    for name, own in vars(config).items():
        if "layer" in name and "layer" in field and isinstance(own, list) and len(own) == getattr(config, field):
            setattr(config, name, own[:value])
    setattr(config, field, value)
    return config


def _built(module: Any, config: Any) -> dict[str, tuple[int, ...]]:
    with torch.device("meta"):
        return _sizes(type(module)(copy.deepcopy(config)))


def _sizes(module: Any) -> dict[str, tuple[int, ...]]:
    """Returns the shape of each tensor, and the length of each list of layers."""
    lists = torch.nn.ModuleList, torch.nn.Sequential
    lengths = {name: (len(one),) for name, one in module.named_modules() if isinstance(one, lists)}
    return {**lengths, **{name: tuple(one.shape) for name, one in module.state_dict().items()}}
