"""Records the arguments with which the user's functions call the model."""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Callable, Iterator
from typing import Any

import torch
from torch.utils import _pytree as pytree


@dataclasses.dataclass(frozen=True)
class Call:
    """The arguments of one call of the model."""

    args: tuple[Any, ...]
    kwargs: dict[str, Any]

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
        return Call(*pytree.tree_map_only(torch.Tensor, change, (self.args, self.kwargs)))


@contextlib.contextmanager
def calls_of(model: Any) -> Iterator[list[Call]]:
    """Records the calls of a model."""
    calls: list[Call] = []
    with model.register_forward_pre_hook(lambda _, args, kwargs: calls.append(Call(args, kwargs)), with_kwargs=True):
        yield calls
