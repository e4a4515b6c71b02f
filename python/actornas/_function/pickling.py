"""Pickles a function for a fresh process or a cluster, and rejects what would not work in a fresh process."""

from __future__ import annotations

import contextlib
import ctypes
import dis
import functools
import importlib
import io
import linecache
import marshal
import os
import pickle
import pkgutil
import sys
from collections.abc import Mapping
from pathlib import PosixPath
from types import CodeType, FunctionType, ModuleType
from typing import Any

from .._client.user_code import nested

# Forks share larger data. Fresh processes would each have a copy.
MOST_BYTES = 1 << 30
# These belong to a process. After `from random import random`, a copy would ignore random.seed().
_SINGLETONS = {"random": "_inst", "numpy.random.mtrand": "_rand", "torch": "default_generator", "os": "environ"}
# PyTorch's own pickles copy each storage, which matters from this size on.
_LARGE_STORAGE = 1 << 16
_MEMMAP, _CONNECTION = ("numpy", "memmap"), ("multiprocessing.connection", "Connection")


def _library() -> Any:
    """Returns cloudpickle, or else pickle."""
    for name in ("cloudpickle", "joblib.externals.cloudpickle"):
        with contextlib.suppress(ImportError):
            return importlib.import_module(name)
    return pickle


_Base: Any = _library().Pickler
HAS_CLOUDPICKLE = _Base is not pickle.Pickler


def imported_by(code: CodeType) -> set[str]:
    return {one.argval for one in dis.get_instructions(code) if one.opname == "IMPORT_NAME"}


class _ModulePickler(_Base):  # type: ignore[misc]
    """Also names the modules that have a class of their own, such as torch.backends.cudnn."""

    def reducer_override(self, value: Any) -> Any:
        kind = type(value)
        if kind is not ModuleType and issubclass(kind, ModuleType) and sys.modules.get(name := value.__name__) is value:
            return importlib.import_module, (name,)
        return super().reducer_override(value) if HAS_CLOUDPICKLE else NotImplemented


class _LimitedBuffer(io.BytesIO):
    def __init__(self, is_limited: bool) -> None:
        super().__init__()
        self._is_limited = is_limited

    def write(self, data: Any) -> int:
        if self._is_limited and self.tell() + memoryview(data).nbytes > MOST_BYTES:
            raise MemoryError(f"its data exceed {MOST_BYTES >> 30} GiB")
        return super().write(data.raw() if isinstance(data, pickle.PickleBuffer) else data)


class Pickler(_ModulePickler):
    """Also collects what the pickled code needs by name."""

    def __init__(self, places: Mapping[int, str], is_limited: bool) -> None:
        """The objects with these ids are not copied. The pickle has only their places."""
        self._places = places
        self.buffer = _LimitedBuffer(is_limited)
        super().__init__(self.buffer, pickle.HIGHEST_PROTOCOL)
        self.definitions: dict[str, object] = {}
        self.imports: set[str] = set()
        self.sources: dict[str, Any] = {}
        self._main = {id(one): name for name, one in reversed(vars(sys.modules["__main__"]).copy().items())}
        self._singletons = {
            id(getattr(sys.modules.get(module), name, None)): f"{module}:{name}" for module, name in _SINGLETONS.items()
        }

    def persistent_id(self, value: object) -> str | None:
        return self._places.get(id(value))

    def reducer_override(self, value: Any) -> Any:
        if id(value) in self._singletons:
            return pkgutil.resolve_name, (self._singletons[id(value)],)
        if (kind := (type(value).__module__, type(value).__name__)) == _MEMMAP and value._mmap is not None:
            return _mapped, _place_of(value)
        if kind == _CONNECTION or value is sys.modules["__main__"]:
            raise pickle.PicklingError(f"it shares a {type(value).__name__} with this process")
        if isinstance(value, CodeType):
            for code in nested(value):
                self._inspect(code)
            return marshal.loads, (marshal.dumps(value),)  # cloudpickle drops the file, which tracebacks need
        if callable(value) and id(value) in self._main:
            self.definitions[self._main[id(value)]] = value
        return super().reducer_override(value)

    def _inspect(self, code: CodeType) -> None:
        entry: Any = linecache.cache.get(code.co_filename, ())
        if len(entry) > 1:  # a notebook's cell has no file
            self.sources[code.co_filename] = entry
        for one in dis.get_instructions(code):
            if one.opname == "IMPORT_NAME":
                self.imports.add(one.argval)
            elif one.opname == "LOAD_GLOBAL" and one.argval in ("globals", "eval", "exec"):
                raise pickle.PicklingError(f"{code.co_name} finds variables by {one.argval}()")


def _place_of(array: Any) -> tuple[Any, ...]:
    """Returns the arguments of `_mapped` for a numpy.memmap, or for a view of one."""
    file, whole = array.filename, array
    if array.mode != "r":
        raise pickle.PicklingError(f'it has a numpy.memmap with the mode "{array.mode}" instead of "r"')
    if not (file and os.path.isfile(file) and os.path.getsize(file) == array._mmap.size()):
        raise pickle.PicklingError(f"the file {file} of its numpy.memmap is gone")
    while whole.base is not array._mmap:  # a view has the offset of the whole array
        whole = whole.base
    offset = whole.offset + array.ctypes.data - whole.ctypes.data
    return os.fspath(file), array.shape, array.dtype, offset, array.strides


def _mapped(file: str, shape: tuple[int, ...], dtype: Any, offset: int, strides: tuple[int, ...]) -> Any:
    numpy = importlib.import_module("numpy")
    whole = numpy.memmap(file, mode="r")
    array = numpy.ndarray.__new__(numpy.memmap, shape, dtype, whole, offset, strides)
    array.__array_finalize__(whole)
    return array


def dumps(value: object, is_limited: bool) -> bytes | None:
    """Returns None for a value that cannot be pickled."""
    pickler = Pickler({}, is_limited)
    try:
        pickler.dump(value)
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - an object's own methods may raise anything
        return None
    return pickler.buffer.getvalue()


class _Memory:
    """The elements of a dense tensor. They are pickled without a copy, and load as a flat tensor."""

    def __init__(self, tensor: Any) -> None:
        self._tensor = tensor

    def __reduce__(self) -> tuple[Any, ...]:
        memory = (ctypes.c_char * self._tensor.nbytes).from_address(self._tensor.data_ptr())
        flat = functools.partial(sys.modules["torch"].frombuffer, dtype=self._tensor.dtype)
        return flat, (pickle.PickleBuffer(memory),)


def _is_strided_tensor(value: Any) -> bool:
    """Whether a value is a tensor that its storage and its strides describe."""
    torch = sys.modules.get("torch")
    if torch is None or type(value) is not torch.Tensor or value.layout != torch.strided:
        return False
    return not (value.is_quantized or value.is_nested or value.is_meta)


def _has_plain_memory(tensor: Any) -> bool:
    return tensor.is_cpu and not (tensor.requires_grad or tensor.is_conj() or tensor.is_neg() or vars(tensor))


def _is_dense(tensor: Any) -> bool:
    """Whether the elements fill one stretch of memory, in any order of the dimensions."""
    order = sorted(range(tensor.dim()), key=tensor.stride, reverse=True)
    return bool(tensor.permute(order).is_contiguous())


def _alone(view: Any) -> Any:
    """Copies a view into a storage that holds no other value. Overlapping windows go on sharing their elements."""
    source = view.detach()
    span = 1 + sum((size - 1) * stride for size, stride in zip(source.shape, source.stride()))
    if source.numel() <= span:
        copy = source.clone()
    else:
        copy = source.new_zeros(span).as_strided(source.shape, source.stride())
        unexpanded = tuple(slice(None if stride else 1) for stride in source.stride())
        copy[unexpanded] = source[unexpanded]
    vars(copy).update(vars(view))
    return copy.requires_grad_(view.requires_grad)


class ClusterPickler(_ModulePickler):
    """Writes only the elements of a tensor's slice, and paths in the current folder relative to it.

    Attributes:
        modules: those that the pickle names, or that its functions import.
        codes: the functions that it has as bytecode.
    """

    def __init__(self, file: Any, places: Mapping[int, str] | None = None) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self.modules: set[str] = set()
        self.codes: list[CodeType] = []
        self._places, self._folder = places or {}, os.getcwd()
        self._storages: dict[object, _Memory] = {}

    def persistent_id(self, value: object) -> object:
        if type(value) in (str, PosixPath) and f"{value}/".startswith(f"{self._folder}/"):
            return type(value), os.fsencode(str(value).removeprefix(self._folder))
        return self._places.get(id(value))

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, CodeType):
            self.codes.append(value)
            self.modules |= imported_by(value)
        elif isinstance(value, (ModuleType, type, FunctionType)):
            self.modules.add(str(value.__name__ if isinstance(value, ModuleType) else value.__module__))
        if _is_strided_tensor(value):
            return self._reduced_tensor(value)
        return super().reducer_override(value)

    def _reduced_tensor(self, tensor: Any) -> Any:
        is_dense = _is_dense(tensor)
        if is_dense and _has_plain_memory(tensor) and tensor.nbytes >= _LARGE_STORAGE:
            memory = self._storages.setdefault((tensor.data_ptr(), tensor.nbytes, tensor.dtype), _Memory(tensor))
            return sys.modules["torch"].as_strided, (memory, tuple(tensor.shape), tensor.stride())
        is_whole = is_dense and tensor.nbytes == tensor.untyped_storage().nbytes()
        return (tensor if is_whole else _alone(tensor)).__reduce_ex__(pickle.HIGHEST_PROTOCOL)


def is_pickled_by_value(module: str) -> bool:
    """Whether the user has told cloudpickle to copy a module, so that nobody needs to import it."""
    registered: set[str] = getattr(_library(), "list_registry_pickle_by_value", set)()
    return any(f"{module}.".startswith(f"{one}.") for one in registered)


def dumps_for_cluster(value: object) -> bytes:
    ClusterPickler(file := io.BytesIO()).dump(value)
    return file.getvalue()
