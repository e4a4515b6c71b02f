"""Lets a model take a mapping such as the BatchEncoding of a tokenizer, and write into it. A trace knows only dicts."""

from __future__ import annotations

from collections import UserDict
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ..._job.calls import Call

if TYPE_CHECKING:
    import torch

_Arguments = tuple[tuple[Any, ...], dict[str, Any]]


def plain_call(args: tuple[Any, ...], kwargs: dict[str, Any]) -> Call:
    return Call(*_copied(dict, args, kwargs))


def own_mappings() -> Callable[[torch.nn.Module], torch.nn.Module]:
    """Returns a function that gives a working copy its own copy of each mapping, in the type that the user passes."""
    kinds: list[type] = [dict]

    def before(_: torch.nn.Module, args: tuple[Any, ...], kwargs: dict[str, Any]) -> _Arguments:
        kinds[:] = [type(value) for value in (*args, *kwargs.values()) if isinstance(value, UserDict)] or kinds
        return _copied(kinds[0], args, kwargs)

    def protect(copy: torch.nn.Module) -> torch.nn.Module:
        copy.register_forward_pre_hook(before, with_kwargs=True)
        copy.register_forward_hook(lambda _, args, result: dict(result) if isinstance(result, UserDict) else result)
        return copy

    return protect


def _copied(kind: type, args: tuple[Any, ...], kwargs: dict[str, Any]) -> _Arguments:
    def copy(value: object) -> object:
        return kind(dict(value)) if type(value) is dict or isinstance(value, UserDict) else value

    return (*map(copy, args),), {name: copy(value) for name, value in kwargs.items()}
