"""Computes the statistics of batch normalization again for one architecture."""

from __future__ import annotations

from typing import Any

import torch


class Calibration(torch.overrides.TorchFunctionMode):
    """While this is active, F.batch_norm averages the statistics of its inputs into the given buffers.

    It intercepts the function and not the modules, because supernets call it on slices with their own flags.
    """

    def __init__(self, buffers: list[Any], batch_size: int) -> None:
        super().__init__()
        self._buffers = buffers
        self._other_means: list[Any] = []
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
            elif mean is not None and not probe:
                self._other_means.append(mean)
        return function(*args, **kwargs)

    def reject_copies(self) -> None:
        """Raises an error if a call used a copy of the buffers, which calibration cannot reach."""
        for mean in self._other_means:
            if mean.any() and any(torch.equal(buffer[: len(mean)].to(mean), mean) for buffer in self._buffers):
                raise RuntimeError(
                    "evaluate uses a copy of the statistics of batch normalization, so they cannot be computed again. "
                    "Call the model itself, or pass calibration_batches=0 to keep the shared statistics."
                )


def _storage(tensor: Any) -> int:
    return int(tensor.untyped_storage().data_ptr())
