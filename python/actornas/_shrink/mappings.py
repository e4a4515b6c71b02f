"""Lets a model take a mapping such as the BatchEncoding of a tokenizer, and write into it. A trace knows only dicts."""

from __future__ import annotations

from collections import UserDict
from collections.abc import Callable
from typing import Any

from .._job.calls import Call


def plain_call(args: tuple[Any, ...], kwargs: dict[str, Any]) -> Call:
    return Call(*_copied(dict, args, kwargs))


def own_mappings() -> Callable[[Any], Any]:
    """Returns a function that gives a working copy its own copy of each mapping, in the type that the user passes."""
    kinds: list[Any] = [dict]

    def before(_: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        kinds[:] = [type(one) for one in (*args, *kwargs.values()) if isinstance(one, UserDict)] or kinds
        return _copied(kinds[0], args, kwargs)

    def protect(copy: Any) -> Any:
        copy.register_forward_pre_hook(before, with_kwargs=True)
        copy.register_forward_hook(lambda _, args, result: dict(result) if isinstance(result, UserDict) else result)
        return copy

    return protect


def _copied(kind: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> tuple[tuple[Any, ...], dict[str, Any]]:
    def copy(value: Any) -> Any:
        return kind(dict(value)) if type(value) is dict or isinstance(value, UserDict) else value

    return (*map(copy, args),), {name: copy(value) for name, value in kwargs.items()}
