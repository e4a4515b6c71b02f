"""Keeps a step whose loss or gradients are not finite away from the weights."""

from __future__ import annotations

import math
from typing import Any

import torch

from .torch_tensors import read_at_once


class NotFiniteError(Exception):
    """Ends a step before the optimizer has changed anything."""


class Guard:
    """Checks and clips the gradients. As a hook of the optimizer, it also guards a step that the user wrote."""

    def __init__(self, max_norm: float | None) -> None:
        self._max_norm = max_norm
        self.loss: Any = 0.0
        """A tensor here is replaced by its value. So a step waits only once for the device."""

    def backward(self, loss: Any) -> None:
        self.loss = loss.detach()
        try:
            loss.backward()
        except Exception as error:  # anomaly detection, or a hook of the user's, may reject a NaN
            if math.isfinite(self.loss):
                raise
            raise NotFiniteError from error

    def __call__(self, optimizer: Any, *_: Any) -> None:
        used = [p for group in optimizer.param_groups for p in group["params"] if p.grad is not None]
        sizes = []
        if used:
            sizes = _sizes([p.grad for p in used]) if self._max_norm is None else [_clip(used, self._max_norm)]
        if torch.is_tensor(self.loss):
            *sizes, self.loss = read_at_once([*sizes, self.loss.squeeze() if self.loss.dim() else self.loss])
        else:
            sizes = read_at_once(sizes)
        if not all(map(math.isfinite, [*sizes, self.loss])):
            raise NotFiniteError


def _sizes(gradients: list[Any]) -> list[Any]:
    """Returns numbers that are finite only if the gradients are."""
    dense = [one._values() if one.is_sparse else one for one in gradients]
    if all(one.dtype is torch.float32 for one in dense):
        return list(torch._foreach_norm(dense))
    return [one.sum(dtype=torch.float32) for one in dense]


def _clip(used: list[Any], max_norm: float) -> Any:
    if not any(p.grad.is_sparse for p in used):
        return torch.nn.utils.clip_grad_norm_(used, max_norm)
    gradients = (p.grad.coalesce().values() if p.grad.is_sparse else p.grad for p in used)
    total = torch.stack([gradient.float().norm() for gradient in gradients]).norm()
    for parameter in used:
        parameter.grad.mul_((max_norm / (total + 1e-6)).clamp(max=1))
    return total
