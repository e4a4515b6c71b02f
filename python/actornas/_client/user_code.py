"""Tells the user's code from that of libraries, and finds what it does and reads."""

from __future__ import annotations

import bisect
import contextlib
import dis
import functools
import importlib.util
import itertools
import os
import sys
from collections.abc import Iterator
from pathlib import Path
from types import CodeType, FunctionType, ModuleType
from typing import Any, NamedTuple

_PACKAGE = __name__.partition(".")[0]
_FOREIGN = (os.path.dirname(os.__file__) + os.sep, f"{Path(__file__).parents[1]}{os.sep}", "<frozen")
_LOADS = ("LOAD_GLOBAL", "LOAD_DEREF")
_ATTRIBUTES = ("LOAD_ATTR", "LOAD_METHOD")
_CONSTANTS = ("LOAD_CONST", "LOAD_SMALL_INT")
_STORES = ("STORE_GLOBAL", "STORE_DEREF", "STORE_ATTR")
_ITEM_STORES = ("STORE_SUBSCR", "DELETE_SUBSCR")
_COLLECTING = ("append", "extend", "add", "update", "insert", "setdefault", "pop", "clear")
# These differ between a file and a cell of a notebook, or with the layout of the lines.
_WITHOUT_MEANING = ("NOP", "PUSH_NULL", "EXTENDED_ARG")
_MISSING = object()


def is_users(definition: type | FunctionType) -> bool:
    """Whether a class or a function is in no installed package."""
    if isinstance(definition, FunctionType):
        return _is_users_file(definition.__code__.co_filename)
    module = sys.modules.get(definition.__module__)
    if module is None or definition.__module__ == "__main__":
        return True
    return _is_users_file(vars(module).get("__file__"))


@functools.cache
def _is_users_file(file: str | None) -> bool:
    if file is None or file.startswith(_FOREIGN):
        return False
    return {"site-packages", "dist-packages"}.isdisjoint(Path(file).parts)


def is_ours(definition: type | FunctionType) -> bool:
    return str(definition.__module__).partition(".")[0] == _PACKAGE


def public_name(definition: type | FunctionType) -> str:
    """Names a library's definition. Ours have no name, because another release may change it."""
    return "" if is_ours(definition) else definition.__name__


def description_of(layer: Any) -> str:
    """Returns the sizes and the options of a layer of PyTorch, as it prints them."""
    return "" if is_ours(type(layer)) else str(layer.extra_repr())


def source_of(module: str) -> bytes:
    """Returns the file of a module of the user's, or else nothing. It imports no package for that."""
    with contextlib.suppress(ImportError, ValueError, OSError):
        top, *inner = module.split(".")
        spec = importlib.util.find_spec(top)
        if spec is None or top == "__main__":
            return b""
        folders = [Path(folder, *inner) for folder in spec.submodule_search_locations or ()]
        files = [file for folder in folders for file in (folder / "__init__.py", folder.with_suffix(".py"))]
        for file in files or [Path(spec.origin or "")]:
            if file.is_file() and _is_users_file(str(file)):
                return file.read_bytes()
    return b""


def attributes_of(value: object) -> dict[str, Any]:
    slots = (name for kind in type(value).__mro__ for name in vars(kind).get("__slots__", ()))
    state = {name: getattr(value, name, None) for name in slots if not name.startswith("__")}
    return state | dict(getattr(value, "__dict__", {}))


def members_of(kind: type) -> dict[str, object]:
    """Returns the methods and the constants of a class."""
    members: dict[str, object] = {}
    for name, member in vars(kind).items():
        if isinstance(member, (staticmethod, classmethod)):
            members[name] = member.__func__
        elif isinstance(member, property):
            members[name] = member.fget
        elif isinstance(member, FunctionType):
            if not name.startswith("__annotate"):
                members[name] = member
        elif not name.startswith("_") and name not in written_attributes(kind):
            members[name] = member
    return members


def written_attributes(kind: type) -> frozenset[str]:
    """Returns the attributes in which the user's methods count or collect, such as a cache."""
    methods = [
        method
        for base in filter(is_users, kind.__mro__)
        for name, method in vars(base).items()
        if isinstance(method, FunctionType) and name in ("__getitem__", "__call__", "forward")
    ]
    return frozenset(name for method in methods for name in _writing(method.__code__).attributes)


def steps_of(code: CodeType) -> list[object]:
    """Describes what a function does, without its file, its lines and its docstring."""
    steps = _meaningful(code)
    offsets = [step.offset for step in steps]
    described: list[object] = []
    for step, following in zip(steps, [*steps[1:], steps[-1]]):
        if following.argval == "__firstlineno__":
            continue
        if step.opcode in dis.hasjrel:
            argument: object = bisect.bisect_left(offsets, step.argval)
        elif isinstance(step.argval, CodeType):
            argument = steps_of(step.argval)
        elif isinstance(step.argval, frozenset):
            argument = sorted(map(repr, step.argval))
        elif step.opname == "IMPORT_NAME":
            argument = step.argval, source_of(step.argval)
        else:
            argument = repr(step.argval)
        described.append((step.opname, argument))
    return described


def texts_in(code: CodeType) -> list[str]:
    """Returns the string constants of a function."""
    return [constant for one in nested(code) for constant in one.co_consts if isinstance(constant, str)]


def read_by(function: FunctionType) -> Iterator[tuple[str, object]]:
    """Yields the outer values that a function reads, with names such as `args.rate`.

    What it counts or collects is left out. A dict stays, because it may have settings beside what the function sets.
    """
    outer = {}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
        with contextlib.suppress(ValueError):  # it has no value yet
            outer[name] = cell.cell_contents
    writing = _writing(function.__code__)
    for code in nested(function.__code__):
        steps = _meaningful(code)
        for place, step in enumerate(steps):
            scope = function.__globals__ if step.opname == "LOAD_GLOBAL" else outer
            if step.opname not in _LOADS or step.argval not in scope or _start_of(step) in writing.starts:
                continue
            if step.argval in writing.variables and type(scope[step.argval]) is not dict:
                continue
            name, value = _narrowed(step.argval, scope[step.argval], steps[place + 1 : place + 9])
            if writing.attributes.isdisjoint(name.split(".")[1:]) and not name.endswith(writing.keys):
                yield name, value


def _narrowed(name: str, value: object, steps: list[dis.Instruction]) -> tuple[str, object]:
    """Follows `.rate` and `["rate"]`, because the same object may also have the budget."""
    inner, taken = _MISSING, 1
    if len(steps) > 1 and steps[0].opname in _ATTRIBUTES and _has_users_attributes(value):
        inner, part = getattr(value, "__dict__", {}).get(steps[0].argval, _MISSING), f".{steps[0].argval}"
    elif len(steps) > 1 and steps[0].opname in _CONSTANTS and _is_subscript(steps[1]) and type(value) is dict:
        inner, part, taken = value.get(steps[0].argval, _MISSING), f"[{steps[0].argval!r}]", 2
    if inner is _MISSING:
        return name, value
    return _narrowed(name + part, inner, steps[taken:])


def _has_users_attributes(value: object) -> bool:
    if isinstance(value, ModuleType):
        return _is_users_file(vars(value).get("__file__") or next(iter(vars(value).get("__path__", ())), None))
    if isinstance(value, type) or hasattr(type(value), "state_dict"):
        return False
    return is_users(type(value)) or type(value).__name__ in ("Namespace", "SimpleNamespace")


def _is_subscript(step: dis.Instruction) -> bool:
    return step.opname == "BINARY_SUBSCR" or (step.opname, step.argrepr) == ("BINARY_OP", "[]")


class _Writing(NamedTuple):
    """What expressions such as `results.append(x)` and `self.cache[row] = x` change, and where they begin."""

    variables: set[str]
    attributes: set[str]
    keys: tuple[str, ...]
    starts: set[object]


@functools.lru_cache(maxsize=256)
def _writing(code: CodeType) -> _Writing:
    expressions: dict[object, list[dis.Instruction]] = {}
    for one in nested(code):
        for step in _meaningful(one):
            if step.opname in (*_LOADS, *_ATTRIBUTES, *_STORES, *_ITEM_STORES):
                expressions.setdefault(_start_of(step), []).append(step)
    keys = tuple(
        f"[{key.argval!r}]"
        for one in nested(code)
        for key, step in itertools.pairwise(_meaningful(one))
        if key.opname in _CONSTANTS and step.opname in _ITEM_STORES
    )
    writing = _Writing(set(), set(), keys, set())
    for start, steps in expressions.items():
        targets = [step for step in steps if step.opname in _STORES]
        targets += [step for step, following in itertools.pairwise(steps) if _changes_content(following)]
        for target in targets:
            (writing.attributes if target.opname.endswith("_ATTR") else writing.variables).add(target.argval)
            writing.starts.add(start)
    return writing


def _start_of(step: dis.Instruction) -> object:
    return step.positions and (step.positions.lineno, step.positions.col_offset)


def _changes_content(step: dis.Instruction) -> bool:
    return step.opname in _ITEM_STORES or (step.opname in _ATTRIBUTES and step.argval in _COLLECTING)


def _meaningful(code: CodeType) -> list[dis.Instruction]:
    return [step for step in dis.get_instructions(code) if step.opname not in _WITHOUT_MEANING]


def nested(code: object) -> Iterator[CodeType]:
    """Yields some code and that of its inner functions. Any other value has none."""
    if isinstance(code, CodeType):
        yield code
        for constant in code.co_consts:
            yield from nested(constant)
