"""Pickles a function for a fresh process or a cluster, and rejects what would not work in a fresh process."""

from __future__ import annotations

import contextlib
import ctypes
import dis
import functools
import importlib
import io
import linecache
import pickle
import pkgutil
import sys
from collections.abc import Mapping
from types import CodeType, FunctionType
from typing import IO, Any

from .._aliases import ALIASES, MOVED

# Forks share larger data. Fresh processes would each have a copy.
MOST_BYTES = 1 << 30
# These belong to a process. After `from random import random`, a copy would ignore random.seed().
_SINGLETONS = {"random": "_inst", "numpy.random.mtrand": "_rand", "torch": "default_generator", "os": "environ"}
# PyTorch's own pickles copy each storage, which matters from this size on.
_LARGE_STORAGE = 1 << 16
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


class _Storage:
    """The memory of a tensor. It is pickled without a copy, and loads as a flat tensor."""

    def __init__(self, tensor: Any) -> None:
        self._tensor = tensor

    def __reduce__(self) -> tuple[Any, ...]:
        storage = self._tensor.untyped_storage()
        size = storage.nbytes() - storage.nbytes() % self._tensor.element_size()
        memory = (ctypes.c_char * size).from_address(storage.data_ptr())
        flat = functools.partial(sys.modules["torch"].frombuffer, dtype=self._tensor.dtype)
        return flat, (pickle.PickleBuffer(memory),)


def _is_large_tensor(value: Any) -> bool:
    """Whether a value is a tensor that its storage and its strides describe, and whose storage is large."""
    torch = sys.modules.get("torch")
    if torch is None or type(value) is not torch.Tensor or not value.is_cpu or value.layout != torch.strided:
        return False
    extras = (value.requires_grad, value.is_quantized, value.is_nested, value.is_conj(), value.is_neg(), vars(value))
    return not any(extras) and bool(value.untyped_storage().nbytes() >= _LARGE_STORAGE)


class _ClusterPickler(_Base):  # type: ignore[misc]
    """Names this package's definitions by the aliases of their modules, and writes a storage once for all its slices."""

    def __init__(self, file: IO[bytes]) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self._storages: dict[object, _Storage] = {}

    def reducer_override(self, value: Any) -> Any:
        if _is_large_tensor(value):
            own = value.untyped_storage()
            storage = self._storages.setdefault((own.data_ptr(), own.nbytes(), value.dtype), _Storage(value))
            return sys.modules["torch"].as_strided, (storage, tuple(value.shape), value.stride(), value.storage_offset())
        if isinstance(value, (type, FunctionType)):
            name = value.__qualname__
            if released := MOVED.get(f"{value.__module__}:{name}"):
                return pkgutil.resolve_name, (f"{released}:{name}",)
            for alias, module in ALIASES.items():
                if value.__module__ == module and getattr(sys.modules[module], name, None) is value:
                    return pkgutil.resolve_name, (f"{alias}:{name}",)
        return super().reducer_override(value) if HAS_CLOUDPICKLE else NotImplemented


def dump_for_cluster(value: object, file: IO[bytes]) -> None:
    """Writes a pickle that also loads on a node with an older version of this package."""
    _ClusterPickler(file).dump(value)
