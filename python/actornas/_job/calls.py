"""Records the arguments with which the user's functions call the model."""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Callable, Iterator
from typing import Any

import torch
from torch.utils import _pytree as pytree

_DEVICE_TYPES = ("cpu", "cuda", "mps", "xpu")


@dataclasses.dataclass(frozen=True)
class Call:
    """The arguments of one call of the model.

    Attributes:
        autocast: each kind of device for which torch.autocast was on, with its type.
    """

    args: tuple[Any, ...]
    kwargs: dict[str, Any]
    autocast: tuple[tuple[str, Any], ...] = ()

    def repeat(self, model: Any) -> Any:
        """Calls a model with these arguments, in the same precision."""
        with contextlib.ExitStack() as contexts:
            for kind, dtype in self.autocast:
                contexts.enter_context(torch.autocast(kind, dtype))
            return model(*self.args, **self.kwargs)

    def leaves(self) -> tuple[list[Any], Any]:
        return pytree.tree_flatten((self.args, dict(sorted(self.kwargs.items()))))

    def tensors(self) -> list[Any]:
        return [leaf for leaf in self.leaves()[0] if torch.is_tensor(leaf)]

    def form(self) -> str:
        """Describes all that is fixed by tracing, as in `model(tensor, causal=True)`."""
        args, kwargs = pytree.tree_map_only(torch.Tensor, lambda _: ..., (self.args, self.kwargs))
        words = [*map(repr, args), *(f"{key}={value!r}" for key, value in sorted(kwargs.items()))]
        return f"model({', '.join(words)})".replace("Ellipsis", "tensor")

    def each(self, change: Callable[[Any], Any]) -> Call:
        """Returns the call with other tensors."""
        args, kwargs = pytree.tree_map_only(torch.Tensor, change, (self.args, self.kwargs))
        return Call(args, kwargs, self.autocast)


@contextlib.contextmanager
def calls_of(model: Any) -> Iterator[list[Call]]:
    """Records the calls of a model."""
    calls: list[Call] = []

    def record(_: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> None:
        kinds = filter(torch.is_autocast_enabled, _DEVICE_TYPES)
        calls.append(Call(args, kwargs, tuple((kind, torch.get_autocast_dtype(kind)) for kind in kinds)))

    with model.register_forward_pre_hook(record, with_kwargs=True):
        yield calls
