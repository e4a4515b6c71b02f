"""Reads the memory of a tensor, without importing PyTorch."""

import ctypes
from typing import Any


def bytes_of(tensor: Any) -> memoryview:
    """Returns the elements in row-major order. A contiguous tensor in main memory is not copied."""
    dense = tensor.detach().cpu().resolve_conj().contiguous()
    if not dense.numel():
        return memoryview(b"")
    memory: Any = (ctypes.c_ubyte * (dense.numel() * dense.element_size())).from_address(dense.data_ptr())
    memory.owner = dense  # keeps the memory alive as long as the view
    return memoryview(memory).cast("B")
