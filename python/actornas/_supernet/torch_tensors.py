"""Moves PyTorch's tensors between bytes and devices, without NumPy."""

from __future__ import annotations

import contextlib
import dataclasses
import os
import sys
from collections.abc import Iterator, Mapping
from typing import Any

import torch

from .._runtime.tensor_bytes import bytes_of
from .split import like, parts_of

COARSE = (torch.float16, torch.bfloat16)
_SUMMED_COLUMNS = 512


def worker_device() -> Any:
    """Returns the device that the worker was given."""
    name = os.environ.get("NAS_DEVICE", "cpu")
    if name == "mps":
        if not torch.backends.mps.is_available():
            raise RuntimeError(
                f"The worker has mps, but PyTorch {torch.__version__} finds no Apple GPU. Set workers.devices = cpu."
            )
        return torch.device("mps")
    if not name.startswith("gpu"):
        return torch.device("cpu")
    if not torch.cuda.is_available():
        raise RuntimeError(
            f"The worker has {name}, but PyTorch {torch.__version__} finds no GPU. Install a CUDA build."
        )
    # CUDA shows only the worker's GPUs, and numbers them from 0.
    return torch.device("cuda", 0)


def to_device(batch: Any, device: Any) -> Any:
    """Moves all tensors of a batch, and turns NumPy's numeric arrays into tensors."""
    if type(batch) is torch.Tensor and device.type == "cuda":
        return batch.to(device, non_blocking=True)  # or else each tensor would wait for all earlier work
    if hasattr(batch, "to"):
        return batch.to(device)
    if hasattr(batch, "dtype") and batch.dtype.kind in "biufc":
        return to_device(torch.as_tensor(batch), device)
    if isinstance(batch, Mapping):
        return {key: to_device(part, device) for key, part in batch.items()}
    if isinstance(batch, (tuple, list)):
        return getattr(batch, "_make", type(batch))([to_device(part, device) for part in batch])
    if dataclasses.is_dataclass(batch) and not isinstance(batch, type):
        return like(batch, (to_device(getattr(batch, field.name), device) for field in dataclasses.fields(batch)))
    return batch


def tensors_of(value: Any) -> Iterator[Any]:
    """Yields the tensors of a batch or a result."""
    if torch.is_tensor(value):
        yield value
    else:
        for part in value if isinstance(value, list) else parts_of(value) or ():
            yield from tensors_of(part)


def has_coarse_weights(module: Any) -> bool:
    return any(one.dtype in COARSE for one in module.parameters())


def summary(tensor: Any) -> memoryview:
    """Returns bytes that change with a tensor. Those of a large one are sums, so it need not leave its device.

    Its bits form a table of integers. The sums of both rows and columns also change if two elements swap places.
    """
    row = 8 * _SUMMED_COLUMNS
    if tensor.numel() * tensor.element_size() < 16 * row:
        return bytes_of(tensor)
    data = tensor.detach().resolve_conj().reshape(-1).contiguous().view(torch.uint8)
    whole = len(data) // row * row
    table = (data.clone() if data.storage_offset() % 8 else data)[:whole].view(torch.int64).view(-1, _SUMMED_COLUMNS)
    return bytes_of(torch.cat([table.sum(0).view(torch.uint8), table.sum(1).view(torch.uint8), data[whole:]]))


def checksum(tensor: Any) -> Any:
    """Adds the elements' bits as integers, which needs no copy and gives the same sum in any order."""
    bits = bits_of(tensor)
    return bits.sum(dtype=bits.dtype).long()


def bits_of(tensor: Any) -> Any:
    """Returns a view of the elements as integers."""
    return tensor.detach().view({1: torch.int8, 2: torch.int16, 4: torch.int32, 8: torch.int64}[tensor.element_size()])


def read_at_once(scalars: list[Any]) -> list[Any]:
    """Returns the values of scalar tensors. The caller waits once for the device, and not once for each."""
    return list(torch.stack([one.to(scalars[0].device) for one in scalars]).tolist()) if scalars else []


def from_bytes(data: bytearray | memoryview, dtype: Any, shape: Any) -> Any:
    """Returns a tensor that shares the memory of `data`."""
    return (torch.frombuffer(data, dtype=dtype) if len(data) else torch.empty(0, dtype=dtype)).reshape(shape)


def assign(tensor: Any, values: Any) -> None:
    """Overwrites a tensor in place, even one that `expand` made."""
    target = tensor.detach()
    for dimension, stride in enumerate(target.stride()):
        if stride == 0 and target.numel():
            target, values = target.narrow(dimension, 0, 1), values.narrow(dimension, 0, 1)
    target.copy_(values)


@contextlib.contextmanager
def eagerly() -> Iterator[None]:
    """Turns torch.compile off, because compiled code hides its operations."""
    stance = getattr(getattr(torch, "compiler", None), "set_stance", None)
    with stance("force_eager") if stance and "torch._dynamo" in sys.modules else contextlib.nullcontext():
        yield
