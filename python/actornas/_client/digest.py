"""Hashes the user's values and code, so that equal ones have the same hash in every process and folder."""

from __future__ import annotations

import argparse
import collections
import dataclasses
import datetime
import enum
import functools
import hashlib
import itertools
import marshal
import numbers
import os
import re
import sys
import tempfile
from array import ArrayType
from collections.abc import Iterable, Mapping, Sequence
from pathlib import PurePath
from types import FunctionType, MethodType, ModuleType, SimpleNamespace
from typing import Any

from .._runtime.tensor_bytes import bytes_of
from . import user_code

_NUMBERS = frozenset({type(None), bool, int, float, complex, bytes})
_ROWS_AT_ONCE = 4096
_BYTES_AT_ONCE = 1 << 24
_DEEPEST = 32
# Rows may name a million pictures. Beyond these bytes, a file counts by its size.
_MOST_FILE_BYTES = 2 << 30
_LONGEST_PATH = 1024
_BEYOND_ROUNDING = 1.01
_DEVICE = re.compile(r"cpu|mps|cuda(:\d+)?")
# Those of JAX, TensorFlow and Arrow.
_OTHER_ARRAYS = frozenset({"ArrayImpl", "EagerTensor", "ChunkedArray", "_Tabular"})
# Of a library's objects, only these hold rows. The others, such as a logger or a generator, count by their class.
_HOLDERS = {
    "DataLoader": ("dataset", "batch_size", "drop_last", "sampler", "batch_sampler", "collate_fn"),
    "Sampler": ("indices", "weights", "num_samples", "replacement", "batch_size"),
    "_spbase": ("shape", "data", "indices", "indptr", "coords"),
    "PreTrainedTokenizerBase": ("vocab_size", "model_max_length"),
}


class Digest:
    """Hashes values, and notes the outer variables and the files that their code names.

    Attributes:
        variables: the hashes of the values that each name has had.
        files: the existing files that the code or a variable names.
    """

    def __init__(self, arrays: dict[int, tuple[object, bytes]]) -> None:
        """`arrays` keeps the hashes of large arrays by their ids, also for a later instance."""
        self.variables: dict[str, set[bytes]] = collections.defaultdict(set)
        self.files: set[str] = set()
        self._arrays = arrays
        self._known: dict[int, tuple[object, bytes]] = {}
        self._depth = 0
        self._postponed: list[object] = []
        self._file_bytes = 0
        self._folder = os.getcwd() + os.sep

    def of(self, value: object) -> bytes:
        """Returns the hash of any value."""
        if isinstance(value, enum.Enum):
            return _hashed(value.name)
        if type(value) in _NUMBERS:
            return _hashed(value)
        if isinstance(value, (str, PurePath)):
            return _hashed(self._setting(str(value)))
        if id(value) not in self._known:
            self._known[id(value)] = value, b"itself"
            self._known[id(value)] = value, self._linked(value)
        return self._known[id(value)][1]

    def _linked(self, value: object) -> bytes:
        """Postpones the objects far down a chain of references, which would exhaust the stack."""
        if self._depth == _DEEPEST:
            self._postponed.append(value)
            return b"postponed"
        self._depth += 1
        digest = self._object(value)
        while self._depth == 1 and self._postponed:
            digest = _hashed(digest, self._object(self._postponed.pop()))
        self._depth -= 1
        return digest

    def untrained(self, model: Any) -> bytes:
        """Returns the hash of a module without the weights that may be random."""
        self._known[id(model)] = model, b"itself"
        for layer in model.modules():  # a loss may read them too
            self._known.update({id(one): (one, b"random") for one in (layer, *layer.parameters(recurse=False))})
        return self._module(model, is_trained=False)

    def trained(self, model: Any) -> bytes:
        """Returns the hash of a module with all its weights."""
        self._known[id(model)] = model, b"itself"
        return self._module(model, is_trained=True)

    def _setting(self, text: str) -> str:
        """Leaves out where the project lies, and where it computes."""
        if _is_file(text) and not text.endswith(".py"):
            self.files.add(text.removeprefix(self._folder))
        if f"{text}{os.sep}".startswith(self._folder):
            return f"{text}{os.sep}".removeprefix(self._folder).removesuffix(os.sep)
        if text.startswith(temporary := tempfile.gettempdir() + os.sep):  # the next name may be random
            return text.removeprefix(temporary).partition(os.sep)[2]
        return "" if _DEVICE.fullmatch(text) else text

    def _object(self, value: Any) -> bytes:
        if isinstance(value, (list, tuple, collections.deque)):
            return self._rows(list(value), 0)
        if isinstance(value, (set, frozenset)):
            return _hashed(sorted(map(self.of, value)))
        if isinstance(value, (dict, collections.UserDict)):
            return _hashed(self._rows(list(value), 0), self._rows(list(value.values()), 0))
        if isinstance(value, (range, numbers.Number, datetime.date, datetime.timedelta)):
            is_clock = isinstance(value, datetime.datetime) and value.microsecond > 0
            return _hashed("" if is_clock else str(value))
        if isinstance(value, (ArrayType, bytearray)):
            return hashlib.sha256(value).digest()
        if isinstance(value, functools.partial):
            return self._all([value.func, *value.args, value.keywords])
        if isinstance(value, MethodType):
            return self._all([value.__func__, value.__self__])
        if isinstance(value, FunctionType):
            return self._function(value)
        if isinstance(value, ModuleType):
            return _hashed(user_code.source_of(value.__name__) or value.__name__)
        if isinstance(value, type):
            return self._class(value)
        return self._instance(value, {kind.__name__ for kind in type(value).__mro__})

    def _instance(self, value: Any, kinds: set[str]) -> bytes:
        torch, numpy = sys.modules.get("torch"), sys.modules.get("numpy")
        if (torch and isinstance(value, torch.Tensor)) or (numpy and isinstance(value, (numpy.ndarray, numpy.generic))):
            return self._array(value)
        if torch and isinstance(value, torch.nn.Module):
            return self._module(value, is_trained=not value.training or _has_no_weights(value))
        if numpy and kinds & _OTHER_ARRAYS:
            return self._numbers(numpy.asarray(value))
        if "NDFrame" in kinds:
            columns = value.items() if value.ndim == 2 else [(value.name, value)]
            return self._all(part for name, column in columns for part in (str(name), column.to_numpy()))
        if "DatasetInfoMixin" in kinds:  # the rows of the library datasets may be on disk
            return _hashed(getattr(value, "_fingerprint", ""))
        if "Image" in kinds and hasattr(value, "tobytes"):
            return _hashed(value.size, value.tobytes())
        if "DataFrame" in kinds and hasattr(value, "to_numpy"):
            return self.of(value.to_numpy())
        state = user_code.attributes_of(value)
        if held := [name for kind in sorted(kinds & _HOLDERS.keys()) for name in _HOLDERS[kind]]:
            state = {name: getattr(value, name, None) for name in held}
        elif not (_is_record(value) or "Dataset" in kinds):
            state = {}
        return self._all([type(value), getattr(value, "__dict__", {}).get("__wrapped__"), *self._kept(value, state)])

    def _kept(self, owner: object, state: Mapping[str, object]) -> list[object]:
        """Returns the names and the values of the attributes, but not what the object's methods count or collect."""
        written = user_code.written_attributes(type(owner))
        return [part for name in sorted(state.keys() - written) for part in (name, state[name])]

    def _all(self, values: Iterable[object]) -> bytes:
        return _hashed([self.of(value) for value in values])

    def _rows(self, rows: Sequence[Any], depth: int) -> bytes:
        starts = range(0, len(rows), _ROWS_AT_ONCE) if depth < _DEEPEST else ()
        return _hashed([self._similar(rows[start : start + _ROWS_AT_ONCE], depth + 1) for start in starts])

    def _similar(self, rows: Sequence[Any], depth: int) -> bytes:
        """Hashes the rows of one type together, which is many times as fast as each alone."""
        kinds = dict.fromkeys(map(type, rows))
        if kinds.keys() <= _NUMBERS:
            return _hashed(rows)
        if len(kinds) > 1:
            places = {kind: place for place, kind in enumerate(kinds)}
            groups = [self._similar([row for row in rows if type(row) is kind], depth) for kind in kinds]
            return _hashed([places[type(row)] for row in rows], groups)
        first = rows[0]
        if isinstance(first, (str, PurePath)) and not isinstance(first, enum.Enum):
            texts = list(map(str, rows))
            return _hashed(list(map(self._content, texts)) if _is_file(texts[0]) else texts)
        if isinstance(first, (list, tuple, dict)):
            values = map(dict.values, rows) if isinstance(first, dict) else ()
            parts = [self._rows(list(itertools.chain.from_iterable(one)), depth) for one in (rows, values)]
            return _hashed(list(map(len, rows)), parts)
        if (stacked := _stacked(rows)) is not None:
            return self._numbers(stacked)
        return self._all(rows)

    def _content(self, text: str) -> object:
        """Replaces a row that is the path of a file by that file."""
        if not _is_file(text):
            return text
        size = os.path.getsize(text)
        self._file_bytes += size
        if self._file_bytes > _MOST_FILE_BYTES or not os.access(text, os.R_OK):
            return size
        with open(text, "rb") as file:
            return hashlib.file_digest(file, "sha256").digest()

    def _array(self, array: Any) -> bytes:
        if id(array) not in self._arrays:
            self._arrays[id(array)] = array, self._numbers(array)
        return self._arrays[id(array)][1]

    def _numbers(self, array: Any) -> bytes:
        """Reads the elements in row-major order, and copies only a few at a time."""
        if hasattr(array, "detach"):
            if array.is_meta or array.is_nested or "Uninitialized" in type(array).__name__:
                return b""
            if array.is_quantized:
                array = array.dequantize()
            if array.is_sparse or array.is_sparse_csr:
                entries = array.to_sparse_coo().coalesce()
                return self._all([entries.indices(), entries.values()])
            read: Any = bytes_of
        elif array.dtype.kind in "OT":
            return self._rows(array.reshape(-1).tolist(), 0)
        else:
            read = _bytes_of_array
        digest = hashlib.sha256(f"{array.dtype} {tuple(array.shape)}".encode())
        rows = array if array.ndim else array.reshape(1)
        count = max(1, len(rows) * _BYTES_AT_ONCE // max(1, rows.nbytes))
        for start in range(0, len(rows), count):
            digest.update(read(rows[start : start + count]))
        return digest.digest()

    def _module(self, model: Any, is_trained: bool) -> bytes:
        parts: list[object] = []
        is_function = _has_no_weights(model)
        for path, layer in model.named_modules():
            parts += [path, self.of(type(layer)), re.sub(r" at 0x\w+", "", user_code.description_of(layer))]
            if user_code.is_users(type(layer)) or is_function:
                state = {name: one for name, one in vars(layer).items() if _is_setting(name, one)}
                parts.append(self._all(self._kept(layer, state)))
            # A norm layer begins with constants, so its weights tell one pretrained model from another.
            is_fixed = is_trained or "Norm" in type(layer).__name__
            tensors = [one for one in layer.parameters(recurse=False) if is_fixed or not one.requires_grad]
            if not is_fixed and _has_trained_bias(layer):
                tensors.append(layer.bias)
            if is_trained:
                caches = layer._non_persistent_buffers_set
                tensors += [one for name, one in layer.named_buffers(recurse=False) if name not in caches]
            parts += map(self._array, tensors)
        return _hashed(parts)

    def _class(self, kind: type) -> bytes:
        if not user_code.is_users(kind):
            return _hashed(user_code.public_name(kind))
        members = user_code.members_of(kind)
        return self._all([*kind.__bases__, *(part for name in sorted(members) for part in (name, members[name]))])

    def _function(self, function: FunctionType) -> bytes:
        if not user_code.is_users(function):
            return self._all([user_code.public_name(function), getattr(function, "__wrapped__", None)])
        steps = user_code.steps_of(function.__code__)
        for text in user_code.texts_in(function.__code__):
            self._setting(text)
        for name, value in user_code.read_by(function):
            digest = self.of(value)
            if digest != b"itself":
                self.variables[name].add(digest)
        return _hashed(steps, self.of(function.__defaults__), self.of(function.__kwdefaults__))


def _hashed(*parts: Any) -> bytes:
    """This version of marshal does not tell equal objects from identical ones."""
    return hashlib.sha256(marshal.dumps(parts, 2)).digest()


def _is_file(text: str) -> bool:
    return len(text) < _LONGEST_PATH and os.path.isfile(text)


def _has_no_weights(module: Any) -> bool:
    """Whether a module is only a function with settings, as a loss is."""
    return next(module.parameters(), None) is None


def _has_trained_bias(layer: Any) -> bool:
    """Whether the bias of a linear layer or a convolution has left the range from which PyTorch draws it."""
    nn = sys.modules["torch"].nn
    if type(layer) not in (nn.Linear, nn.Conv1d, nn.Conv2d, nn.Conv3d) or layer.bias is None:
        return False
    if layer.bias.is_meta or not layer.weight.numel():
        return False
    return bool(layer.bias.abs().max() > _BEYOND_ROUNDING * layer.weight[0].numel() ** -0.5)


def _is_record(value: object) -> bool:
    if isinstance(value, (argparse.Namespace, SimpleNamespace)):
        return True
    return user_code.is_users(type(value)) or (dataclasses.is_dataclass(value) and not user_code.is_ours(type(value)))


def _is_setting(name: str, value: object) -> bool:
    """Whether an attribute of a module is no state of PyTorch's, and has no weights."""
    return name != "training" and not name.startswith("_") and isinstance(value, (int, float, str, FunctionType))


def _bytes_of_array(array: Any) -> bytes:
    return bytes(array.tobytes())


def _stacked(rows: Sequence[Any]) -> Any:
    """Returns small arrays of one shape as one array, or else None."""
    kind = type(rows[0])
    library = sys.modules.get(kind.__module__)
    if kind.__module__ not in ("torch", "numpy") or not hasattr(rows[0], "nbytes") or library is None:
        return None
    try:
        if sum(row.nbytes for row in rows) > _BYTES_AT_ONCE:
            return None
        return library.stack(rows)
    except (RuntimeError, ValueError, TypeError):
        return None
