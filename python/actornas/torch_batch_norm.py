# mypy: disable-error-code="import-not-found", allow-subclassing-any
"""Computes the statistics of batch normalization again for one architecture."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import torch


class Calibration(torch.overrides.TorchFunctionMode):
    """While this is active, F.batch_norm averages the statistics of its inputs into the given buffers.

    It intercepts the function and not the modules, because supernets call it on slices with their own flags.
    """

    def __init__(self, buffers: Iterable[Any], batch_size: int) -> None:
        super().__init__()
        self._storages = {_storage(buffer) for buffer in buffers}
        self._batch_size = batch_size
        self.calls: dict[tuple[int, int], int] = {}

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        kwargs = kwargs or {}
        if function is torch.nn.functional.batch_norm:
            inputs, mean, variance = args
            # A single row is a probe, for example to measure latency, and says nothing about the data.
            probe = len(inputs) == 1 < self._batch_size
            if mean is not None and not probe and _storage(mean) in self._storages:
                key = mean.data_ptr(), mean.numel()
                self.calls[key] = self.calls.get(key, 0) + 1
                if self.calls[key] == 1:
                    mean.zero_()
                    variance.fill_(1)
                kwargs = {**kwargs, "training": True, "momentum": 1 / self.calls[key]}
        return function(*args, **kwargs)


def _storage(tensor: Any) -> int:
    return int(tensor.untyped_storage().data_ptr())
