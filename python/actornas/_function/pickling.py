"""Pickles a function for a fresh process or a cluster, and rejects what would not work in a fresh process."""

from __future__ import annotations

import contextlib
import dis
import importlib
import io
import linecache
import pickle
import pkgutil
import sys
from collections.abc import Mapping
from types import CodeType, FunctionType
from typing import Any

from .._aliases import ALIASES, MOVED

# Forks share larger data. Fresh processes would each have a copy.
MOST_BYTES = 1 << 30
# These belong to a process. After `from random import random`, a copy would ignore random.seed().
_SINGLETONS = {"random": "_inst", "numpy.random.mtrand": "_rand", "torch": "default_generator", "os": "environ"}
_SHARED_TYPES = {("numpy", "memmap"), ("multiprocessing.connection", "Connection")}


def _library() -> Any:
    """Returns cloudpickle, or else pickle."""
    for name in ("cloudpickle", "joblib.externals.cloudpickle"):
        with contextlib.suppress(ImportError):
            return importlib.import_module(name)
    return pickle


_Base: Any = _library().Pickler
HAS_CLOUDPICKLE = _Base is not pickle.Pickler


class _LimitedBuffer(io.BytesIO):
    def write(self, data: Any) -> int:
        if self.tell() + memoryview(data).nbytes > MOST_BYTES:
            raise MemoryError(f"its data exceed {MOST_BYTES >> 30} GiB")
        return super().write(data.raw() if isinstance(data, pickle.PickleBuffer) else data)


class Pickler(_Base):  # type: ignore[misc]
    """Also collects what the pickled code needs by name."""

    def __init__(self, places: Mapping[int, str]) -> None:
        """The objects with these ids are not copied. The pickle has only their places."""
        self._places = places
        self.buffer = _LimitedBuffer()
        super().__init__(self.buffer, pickle.HIGHEST_PROTOCOL)
        self.definitions: dict[str, object] = {}
        self.imports: set[str] = set()
        self.sources: dict[str, Any] = {}
        self._main = {id(one): name for name, one in reversed(vars(sys.modules["__main__"]).copy().items())}
        self._singletons = {
            id(getattr(sys.modules.get(module), name, None)): f"{module}:{name}"
            for module, name in _SINGLETONS.items()
        }

    def persistent_id(self, value: object) -> str | None:
        return self._places.get(id(value))

    def reducer_override(self, value: Any) -> Any:
        if id(value) in self._singletons:
            return pkgutil.resolve_name, (self._singletons[id(value)],)
        if (type(value).__module__, type(value).__name__) in _SHARED_TYPES or value is sys.modules["__main__"]:
            raise pickle.PicklingError(f"it shares a {type(value).__name__} with this process")
        if isinstance(value, CodeType):
            self._inspect(value)
        elif callable(value) and id(value) in self._main:
            self.definitions[self._main[id(value)]] = value
        return super().reducer_override(value) if HAS_CLOUDPICKLE else NotImplemented

    def _inspect(self, code: CodeType) -> None:
        entry: Any = linecache.cache.get(code.co_filename, ())
        if len(entry) > 1:  # a notebook's cell has no file
            self.sources[code.co_filename] = entry
        for one in dis.get_instructions(code):
            if one.opname == "IMPORT_NAME":
                self.imports.add(one.argval)
            elif one.opname == "LOAD_GLOBAL" and one.argval in ("globals", "eval", "exec"):
                raise pickle.PicklingError(f"{code.co_name} finds variables by {one.argval}()")


def dumps(value: object) -> bytes | None:
    """Returns None for a value that cannot be pickled."""
    pickler = Pickler({})
    try:
        pickler.dump(value)
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - an object's own methods may raise anything
        return None
    return pickler.buffer.getvalue()


class _AliasPickler(_Base):  # type: ignore[misc]
    """Names the classes and functions of this package by the aliases of their modules."""

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, (type, FunctionType)):
            name = value.__qualname__
            if released := MOVED.get(f"{value.__module__}:{name}"):
                return pkgutil.resolve_name, (f"{released}:{name}",)
            for alias, module in ALIASES.items():
                if value.__module__ == module and getattr(sys.modules[module], name, None) is value:
                    return pkgutil.resolve_name, (f"{alias}:{name}",)
        return super().reducer_override(value) if HAS_CLOUDPICKLE else NotImplemented


def dumps_for_cluster(value: object) -> bytes:
    """Returns a pickle that also loads on a node with an older version of this package."""
    buffer = io.BytesIO()
    _AliasPickler(buffer, pickle.HIGHEST_PROTOCOL).dump(value)
    return buffer.getvalue()
