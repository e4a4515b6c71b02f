"""Finds the fastest way in which a device multiplies matrices."""

from __future__ import annotations

import contextlib
import functools
import time
from collections.abc import Callable
from typing import Any

import torch
from torch.nn import functional as F

# A further way must be so many times as fast. The margin keeps a busy machine from changing the choice.
_MARGIN = 1.3
_TIMED_SIZE, _TIMINGS = 384, 4
# For fewer multiplications, calling oneDNN takes longer than it saves.
_LEAST_FOR_ONEDNN = 1 << 23


def has_fast_bfloat16(device: torch.device) -> bool:
    """Whether the device has units for it. Without them, PyTorch emulates it about ten times as slowly."""
    if device.type == "cuda":
        return torch.cuda.get_device_capability(device) >= (8, 0)
    return device.type == "cpu" and _is_faster(F.linear, torch.bfloat16)


def has_faster_onednn() -> bool:
    """Whether oneDNN beats the default kernels of 32 bits, which leave the AVX-512 of AMD's processors unused."""
    return _is_faster(_by_onednn, torch.float32)


def linear(inputs: torch.Tensor, weight: torch.Tensor, bias: torch.Tensor | None = None) -> torch.Tensor:
    """Computes a linear layer with the faster kernel."""
    is_plain = inputs.is_cpu and inputs.dtype == weight.dtype == torch.float32 and not torch.is_autocast_enabled("cpu")
    if not (is_plain and inputs.numel() * len(weight) >= _LEAST_FOR_ONEDNN and has_faster_onednn()):
        return F.linear(inputs, weight, bias)
    function: Any = _OneDnnLinear
    result: torch.Tensor = function.apply(inputs.reshape(-1, inputs.shape[-1]), weight)
    return (result if bias is None else result + bias).reshape(*inputs.shape[:-1], -1)


def product(left: torch.Tensor, right: torch.Tensor) -> torch.Tensor:
    """Multiplies two matrices of one type with the faster kernel."""
    return linear(left, right.T)


def summed_product(left: torch.Tensor, right: torch.Tensor, dtype: torch.dtype) -> torch.Tensor:
    """Multiplies the values of two matrices in a type, but keeps their sums in 32 bits.

    Rounded sums would make a covariance indefinite.
    """
    if dtype == torch.float32:
        return product(left, right)
    # Both settings accumulate in 32 bits, and TF32 holds any value of bfloat16. PyTorch has them from 2.9 on.
    backend, precision = (torch.backends.cuda, "tf32") if left.is_cuda else (torch.backends.mkldnn, "bf16")
    try:
        before = backend.matmul.fp32_precision
    except AttributeError:
        return product(left, right)
    backend.matmul.fp32_precision = precision
    try:
        return left.to(dtype).to(left.dtype) @ right.to(dtype).to(right.dtype)
    finally:
        backend.matmul.fp32_precision = before


def autocast(device: torch.device, dtype: torch.dtype) -> contextlib.AbstractContextManager[object]:
    """Gives the products within it a type. The weights keep theirs."""
    return contextlib.nullcontext() if dtype == torch.float32 else torch.autocast(device.type, dtype)


def description(device: torch.device, dtype: torch.dtype) -> str:
    if dtype == torch.bfloat16:
        return "bfloat16"
    return "32 bits through oneDNN" if device.type == "cpu" and has_faster_onednn() else "32 bits"


class _OneDnnLinear(torch.autograd.Function):
    @staticmethod
    def forward(context: Any, inputs: torch.Tensor, weight: torch.Tensor) -> torch.Tensor:
        context.save_for_backward(inputs if context.needs_input_grad[1] else None, weight)
        return _by_onednn(inputs, weight)

    @staticmethod
    def backward(context: Any, gradient: torch.Tensor) -> tuple[torch.Tensor | None, torch.Tensor | None]:
        inputs, weight = context.saved_tensors
        of_inputs = _by_onednn(gradient, weight.T) if context.needs_input_grad[0] else None
        of_weight = _by_onednn(gradient.T, inputs.T) if context.needs_input_grad[1] else None
        return of_inputs, of_weight


def _by_onednn(inputs: torch.Tensor, weight: torch.Tensor) -> torch.Tensor:
    dense = weight if weight.T.is_contiguous() else weight.contiguous()  # other strides get a slow kernel
    result: torch.Tensor = torch.ops.mkldnn._linear_pointwise(inputs, dense, None, "none", [], "")
    return result


@functools.cache
def _is_faster(layer: Callable[[torch.Tensor, torch.Tensor], torch.Tensor], dtype: torch.dtype) -> bool:
    try:
        return _MARGIN * _seconds(layer, dtype) < _seconds(F.linear, torch.float32)
    except (AttributeError, RuntimeError):  # this build of PyTorch lacks the kernel
        return False


def _seconds(layer: Callable[[torch.Tensor, torch.Tensor], torch.Tensor], dtype: torch.dtype) -> float:
    inputs, weight = (torch.ones(rows, 2 * _TIMED_SIZE, dtype=dtype, device="cpu") for rows in [_TIMED_SIZE] * 2)
    times = []
    with torch.autocast("cpu", enabled=False):
        for _ in range(_TIMINGS):
            began = time.thread_time()  # other programs do not count in it
            layer(inputs, weight)
            times.append(time.thread_time() - began)
    return min(times)
