"""Describes a function that is a choice of a search space."""

from __future__ import annotations

import contextlib
import dis
import functools
from collections.abc import Iterator
from pathlib import PurePath
from types import CodeType, FunctionType, MethodType

from .user_code import nested


def fingerprint(function: object) -> str:
    """Describes a function with its helpers and constants, in the same way in every process and notebook cell.

    Lists, dicts and the attributes of objects do not count, because trials often collect their results there.
    """
    seen: set[FunctionType] = set()

    def describe(value: object) -> object:
        if value is None or isinstance(value, (int, float, str, bytes, range, PurePath)):
            return value
        if isinstance(value, tuple):
            return [describe(one) for one in value]
        if isinstance(value, frozenset):
            return sorted(repr(describe(one)) for one in value)
        if isinstance(value, CodeType):
            return describe((value.co_code, value.co_names, value.co_consts))
        if isinstance(value, functools.partial):
            return describe((value.func, value.args, *value.keywords.items()))
        if isinstance(value, MethodType):
            return describe(value.__func__)
        if isinstance(value, FunctionType) and value not in seen:
            seen.add(value)
            defaults = (value.__defaults__, *(value.__kwdefaults__ or {}).items())
            return describe((value.__code__, defaults, *_read_by(value)))
        return value.__qualname__ if isinstance(value, (type, FunctionType)) else type(value).__qualname__

    return repr(describe((function, type(function).__call__)))


def _read_by(function: FunctionType) -> Iterator[object]:
    """Yields the outer variables that a function reads and never assigns. Imported functions count by their name."""
    instructions = [one for code in nested(function.__code__) for one in dis.get_instructions(code)]
    assigned = {one.argval for one in instructions if one.opname in ("STORE_GLOBAL", "STORE_DEREF")}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
        if name not in assigned:
            with contextlib.suppress(ValueError):  # it has no value yet
                yield cell.cell_contents
    for name in sorted({one.argval for one in instructions if one.opname == "LOAD_GLOBAL"} - assigned):
        value = function.__globals__.get(name)
        if isinstance(value, FunctionType) and value.__module__ != function.__module__:
            value = value.__qualname__
        yield value
