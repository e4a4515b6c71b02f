"""Writes and reads the safetensors format."""

from __future__ import annotations

import json
import math
from collections.abc import Callable, Iterator, Mapping
from typing import Any, BinaryIO

from .learner import type_name

FILE = "weights.safetensors"

# The format's name and the size in bytes of each element type.
_TYPES = {
    "bool": ("BOOL", 1),
    "bfloat16": ("BF16", 2),
    **{f"float{bits}": (f"F{bits}", bits // 8) for bits in (16, 32, 64)},
    **{f"int{bits}": (f"I{bits}", bits // 8) for bits in (8, 16, 32, 64)},
    **{f"uint{bits}": (f"U{bits}", bits // 8) for bits in (8, 16, 32, 64)},
    "complex64": ("C64", 8),
}


def check_types(tensors: Mapping[str, Any]) -> None:
    """Rejects values that the format cannot hold."""
    for name, tensor in tensors.items():
        found = type_name(tensor) if hasattr(tensor, "dtype") else type(tensor).__name__
        if not hasattr(tensor, "dtype") or found not in _TYPES:
            raise TypeError(f"The model's {name} has the type {found}. It must be a tensor of {', '.join(_TYPES)}.")


def write_weights(path: str, tensors: Mapping[str, Any], bytes_of: Callable[[Any], memoryview]) -> None:
    """Writes one tensor at a time. A tied tensor is written under each of its names."""
    check_types(tensors)
    header = {}
    end = 0
    # With the widest types first, each tensor is aligned.
    for name in sorted(tensors, key=lambda name: -_TYPES[type_name(tensors[name])][1]):
        shape = list(tensors[name].shape)
        code, width = _TYPES[type_name(tensors[name])]
        start, end = end, end + width * math.prod(shape)
        header[name] = {"dtype": code, "shape": shape, "data_offsets": [start, end]}
    text = json.dumps(header).encode()
    text += b" " * (-len(text) % 8)
    with open(path, "wb") as file:
        file.write(len(text).to_bytes(8, "little") + text)
        file.writelines(bytes_of(tensors[name]) for name in header)


def read_types(path: str) -> dict[str, str]:
    """Returns the element type of each tensor in a file of `write_weights`, as in `float32`."""
    names = {code: name for name, (code, _) in _TYPES.items()}
    with open(path, "rb") as file:
        return {name: names[entry["dtype"]] for name, entry in _header(file).items()}


def _header(file: BinaryIO) -> Any:
    return json.loads(file.read(int.from_bytes(file.read(8), "little")))


def read_weights(path: str) -> Iterator[tuple[str, list[int], bytearray]]:
    """Yields the name, the shape and the bytes of each tensor in a file of `write_weights`."""
    with open(path, "rb") as file:
        for name, entry in _header(file).items():
            start, end = entry["data_offsets"]
            yield name, entry["shape"], bytearray(file.read(end - start))
