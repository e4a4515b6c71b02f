"""Repeats in a fresh process what the caller has changed in modules since their import."""

from __future__ import annotations

import enum
import importlib
import inspect
import io
import os
import pickle
import sys
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from pathlib import Path
from types import CodeType, FunctionType, ModuleType
from typing import BinaryIO

from .._client.user_code import nested
from .._runtime import torch_settings
from .pickling import dumps, dumps_for_cluster, imported_by, is_pickled_by_value

_CONSTANTS = (type(None), int, float, str, bytes, tuple, frozenset, type)
Variable = tuple[str, str, str]
"""The names of a module, of a class in it or else none, and of a variable."""


def own_modules() -> dict[str, ModuleType]:
    """Returns the imported modules that are not installed."""
    foreign = tuple(os.path.dirname(file) + os.sep for file in (os.__file__, os.path.dirname(__file__)))
    files = {name: vars(one).get("__file__") for name, one in sys.modules.copy().items() if type(one) is ModuleType}
    return {
        name: sys.modules[name]
        for name, file in files.items()
        if isinstance(file, str)
        and file.endswith(".py")
        and not file.startswith(foreign)
        and not {"site-packages", "dist-packages"} & set(Path(file).parts)
        and sys.modules[name] is not sys.modules["__main__"]
    }


def reached_from(names: Iterable[str]) -> tuple[dict[str, ModuleType], set[str]]:
    """Returns the user's modules that these ones lead to, and the installed packages that any of them imports."""
    own = {name: one for name, one in own_modules().items() if not (_is_importing(one) or is_pickled_by_value(name))}
    waiting, seen = set(names), set[str]()
    while waiting:
        seen.add(name := waiting.pop())
        waiting.add(name.rpartition(".")[0])
        if module := own.get(name) or _namespace(name):
            for value in vars(module).copy().values():
                owner = value if issubclass(type(value), (type, FunctionType)) else type(value)
                waiting.add(str(value.__name__ if issubclass(type(value), ModuleType) else owner.__module__))
            waiting.update(*map(imported_by, functions_of(module)))
        waiting -= seen
    others = {name.partition(".")[0] for name in seen} - {
        *own,
        *getattr(sys, "stdlib_module_names", ()),
        "actornas",
        "__main__",
    }
    return {name: own[name] for name in sorted(seen & own.keys())}, {name for name in others if sys.modules.get(name)}


def _namespace(name: str) -> ModuleType | None:
    """Returns the package of a folder without `__init__.py`."""
    module = sys.modules.get(name)
    return module if module and "__path__" in vars(module) and not vars(module).get("__file__") else None


def _is_importing(module: ModuleType) -> bool:
    return bool(getattr(module.__spec__, "_initializing", False))


def edited_files(modules: Iterable[ModuleType]) -> Iterator[str]:
    """Yields the files in which a function differs from the imported one."""
    for module in modules:
        loader = module.__loader__
        if type(loader) is not SourceFileLoader:  # others may rewrite the code, as that of pytest does
            continue
        try:
            on_disk = set(nested(loader.get_code(loader.name)))
        except (OSError, SyntaxError):
            continue  # a fresh process that needs the module fails to load it
        if any(code.co_filename == loader.path and code not in on_disk for code in functions_of(module)):
            yield loader.path


def functions_of(module: ModuleType) -> Iterator[CodeType]:
    for value in vars(module).copy().values():
        for member in vars(value).copy().values() if issubclass(type(value), type) else [value]:
            if type(member) is FunctionType:
                yield from nested(getattr(inspect.unwrap(member), "__code__", None))


class ModuleState:
    """The variables of the user's modules and of their classes, and the libraries' settings that change results."""

    def __init__(self, is_limited: bool, only: Collection[Variable] | None = None) -> None:
        """With `only`, it has just these variables, for another machine."""
        self._is_limited = is_limited
        modules = own_modules()
        # A module that calls search() during its import would do so again.
        self._importing = [name for name, one in modules.items() if _is_importing(one)]
        self.variables: dict[str, list[tuple[str, str, int]]] = {}
        # After `from options import config`, the function and the module must still share one object.
        self.places: dict[int, str] = {}
        self._pickled: dict[int, tuple[str, bytes | None]] = {}
        self._restored: dict[int, object] = {}
        self._versions = {str(one.__file__): _version(str(one.__file__)) for one in modules.values() if only is None}
        self._reader: Callable[[BinaryIO], pickle.Unpickler] = pickle.Unpickler
        for name in (one for one in modules if one not in self._importing):
            for owner, key, value in variables_of(modules[name]):
                if only is not None and (name, owner, key) not in only:
                    continue
                if isinstance(value, io.IOBase) and _is_rewritten(value):
                    raise pickle.PicklingError(f"another import of {name} could empty its file {key}")
                self.variables.setdefault(name, []).append((owner, key, id(value)))
                if id(value) not in self._pickled:
                    pickled = dumps(value, is_limited) if only is None else dumps_for_cluster(value)
                    self._pickled[id(value)] = type(value).__name__, pickled
                    if not isinstance(value, _CONSTANTS) and not inspect.isroutine(value):
                        self.places[id(value)] = f"{name} {id(value)}"
        sklearn = sys.modules.get("sklearn")
        self._torch = torch_settings.current()
        self._sklearn = sklearn.get_config() if sklearn else None

    def prepare(self, reader: Callable[[BinaryIO], pickle.Unpickler]) -> None:
        """Readies a new process, which will load the variables with this reader."""
        self._reader = reader
        for path, version in self._versions.items():
            if _version(path) != version:
                raise pickle.UnpicklingError(f"{path} has changed during the search")
        sys.modules.update(dict.fromkeys(self._importing))  # type: ignore[arg-type]  # None blocks an import

    def value_at(self, place: str) -> object:
        name, identity = place.rsplit(" ", 1)
        importlib.import_module(name)
        self.apply()
        return self._restored[int(identity)]

    def apply(self) -> None:
        """Changes only modules that this process has imported. A variable with the right value keeps its object."""
        while name := next((one for one in self.variables if sys.modules.get(one)), None):
            for owner, key, identity in self.variables.pop(name):
                target = getattr(sys.modules[name], owner) if owner else sys.modules[name]
                if identity not in self._restored:
                    kind, pickled = self._pickled.pop(identity)
                    own = vars(target).get(key)
                    if pickled is None and type(own).__name__ != kind:
                        raise pickle.PicklingError(f"{name}.{key} is a {kind}, which cannot be pickled")
                    if pickled and dumps(own, self._is_limited) != pickled:
                        own = self._reader(io.BytesIO(pickled)).load()
                    self._restored[identity] = own
                setattr(target, key, self._restored[identity])
        if sys.modules.get("torch"):
            torch_settings.apply(self._torch)
            self._torch = {}  # a later import must not undo what the function has set
        if self._sklearn and (sklearn := sys.modules.get("sklearn")):
            sklearn.set_config(**self._sklearn)


class LateImports:
    """An import hook that applies the state to modules that a trial imports."""

    def __init__(self, state: ModuleState, on_error: Callable[[Exception], None]) -> None:
        self._state = state
        self._on_error = on_error
        self._is_importing = False

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if self._is_importing or name not in self._state.variables:
            return None
        spec = next(filter(None, (one.find_spec(name, path, target) for one in sys.meta_path if one is not self)), None)
        hook = self

        class Loader(SourceFileLoader):
            def exec_module(self, module: ModuleType) -> None:
                hook._is_importing = True  # the state must wait until the outermost import is complete
                try:
                    super().exec_module(module)
                    hook._state.apply()
                except Exception as error:
                    hook._on_error(error)
                    raise
                finally:
                    hook._is_importing = False

        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader = Loader(name, spec.loader.path)
        return spec


def _version(path: str) -> float | None:
    return os.path.getmtime(path) if os.path.exists(path) else None


def _is_rewritten(file: io.IOBase) -> bool:
    return "w" in str(getattr(file, "mode", "")) and os.path.isfile(str(getattr(file, "name", "")))


def variables_of(module: ModuleType) -> Iterator[tuple[str, str, object]]:
    for key, value in vars(module).copy().items():
        if key.startswith("__") or inspect.ismodule(value):
            continue
        yield "", key, value
        if issubclass(type(value), type) and not issubclass(value, enum.Enum) and value.__module__ == module.__name__:
            for name, member in vars(value).copy().items():
                if not name.startswith(("__", "_abc_")) and not hasattr(type(member), "__get__"):
                    yield key, name, member
