"""Notices a change of parameters, with few operations and one wait for the device."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import torch

from .torch_tensors import bits_of, checksum

# One operation copies all parameters up to this size. Each larger one is summed, which needs no memory.
_MOST_COPIED = 1 << 16


class Marks:
    """Compares the bits of parameters, because their versions miss edits through .data."""

    def __init__(self) -> None:
        self._views: dict[str, Any] = {}

    def watch(self, parameters: Mapping[str, Any]) -> Callable[[], str | None]:
        """Returns a function that names a parameter which has changed since this call."""
        if not parameters:
            return lambda: None
        versions = {name: one._version for name, one in parameters.items()}
        parts = [self._mark(*pair) for pair in parameters.items()]
        before, sizes = torch.cat(parts), [len(one) for one in parts]

        def changed() -> str | None:
            now = [self._mark(*pair) for pair in parameters.items()]
            if name := next((name for name, one in parameters.items() if one._version != versions[name]), None):
                return name
            if torch.equal(before, torch.cat(now)):
                return None
            return next(
                name for name, *pair in zip(parameters, torch.split(before, sizes), now) if not torch.equal(*pair)
            )

        return changed

    def _mark(self, name: str, parameter: Any) -> Any:
        """Returns the bits as a vector of integers, or their sum, which is the same in any order."""
        bits = self._views.get(name)
        if bits is None or bits.data_ptr() != parameter.data_ptr():
            bits = bits_of(parameter)
            if not bits.is_contiguous():
                return checksum(parameter).view(1)
            bits = self._views[name] = bits.view(-1)
        return bits if len(bits) <= _MOST_COPIED else bits.sum(0, keepdim=True, dtype=bits.dtype)
