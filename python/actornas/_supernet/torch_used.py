"""The part of a supernet that one architecture uses."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import torch

from .torch_tensors import assign


class Used:
    """Lists the tensors of some modules once, because loops over modules would slow each step of a small model."""

    def __init__(self, modules: list[Any], optimizer: Any) -> None:
        self.modules = modules
        by_id = {id(p): p for module in modules for p in module._parameters.values() if p is not None}
        self.parameters = list(by_id.values())
        self._groups = [(group, [p for p in group["params"] if id(p) in by_id]) for group in optimizer.param_groups]
        embeddings = (one for one in modules if isinstance(one, (torch.nn.Embedding, torch.nn.EmbeddingBag)))
        self.renormed = [one for one in embeddings if one.max_norm is not None]
        """The embeddings that change their weights in the forward pass."""
        places = [(one._parameters, "weight") for one in self.renormed] + [
            (one._buffers, name)
            for one in modules
            for name in one._buffers
            if name not in one._non_persistent_buffers_set
        ]
        self._places: dict[Any, list[tuple[Any, str]]] = {}
        for owner, name in places:
            if (tensor := owner[name]) is not None:
                self._places.setdefault(tensor.dtype, []).append((owner, name))

    @contextmanager
    def alone(self) -> Iterator[None]:
        """Hides all other parameters from the optimizer."""
        clear_gradients(self.parameters)  # a penalty on all parameters has also reached them while they were unused
        whole = [(group, group["params"]) for group, _ in self._groups]
        for group, own in self._groups:
            group["params"] = own
        try:
            yield
        finally:
            for group, parameters in whole:
                group["params"] = parameters

    def snapshot(self) -> Callable[[], None]:
        """Copies the tensors of the state_dict that a forward pass may change. The result restores them."""
        saved = []
        for dtype, places in self._places.items():
            tensors = [owner[name] for owner, name in places]
            with torch.no_grad():
                at_once = dtype in (torch.float32, torch.int64)  # one kernel on a GPU
                saved.append(
                    (places, tensors, torch._foreach_mul(tensors, 1) if at_once else [*map(torch.clone, tensors)])
                )

        def restore() -> None:
            for places, tensors, values in saved:
                if any(0 in one.stride() for one in tensors):
                    for pair in zip(tensors, values):
                        assign(*pair)
                else:
                    with torch.no_grad():
                        torch._foreach_copy_(tensors, values)
                for (owner, name), tensor in zip(places, tensors):
                    owner[name] = tensor

        return restore


def clear_gradients(parameters: Iterable[Any]) -> None:
    # With a gradient of zero, momentum and weight decay would move the blocks that an architecture does not use.
    for parameter in parameters:
        parameter.grad = None
