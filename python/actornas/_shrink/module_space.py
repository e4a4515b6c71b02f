"""Chooses the search space: what the user's module can express, or else what a graph can."""

from __future__ import annotations

import contextlib
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job.calls import Call
from .._job.outputs import outputs
from . import (
    expressible,
    layers,
)
from .blueprints import Blueprint
from .elastic import Elastic
from .expressible import Subject
from .original import Original
from .search_space import ROOM, Space

# A space suits a bound if its smallest model has at most this share of it. Otherwise hardly a layer would be left.
_ROOM = 0.75
_TOKENS_OF_AN_EXPERIMENT = 6


def free_space(original: Original, elastic: Elastic) -> Space:
    request = original.request
    counted = "flops" if request.measure == "latency" else request.measure
    traced = elastic.cost(counted, elastic.full())
    total = sum(one.numel() for one in original.pristine.parameters()) if counted == "parameters" else traced
    if not total:
        raise ConfigurationError("The model has no matrix products or convolutions. Bound its parameters instead.")
    space = Space(elastic, counted, total, [], multiple_of=request.multiple_of)
    for group in list(elastic.groups) if space.multiple_of else []:
        if len(set(space.grid([group]))) == 1:
            elastic.leave_whole(group, "multiple_of")
    return space


class ModuleSpace:
    """The space of the user's own modules if they can meet the bounds, and otherwise that of graphs.

    Attributes:
        reloads: whether the space is restricted to what from_pretrained loads.
    """

    def __init__(self, original: Original, free: Space, call: Call) -> None:
        self.space, self.reloads = free, False
        self.blueprint: Blueprint | None = None
        self.obstacle: str | None = None
        self.change_on_reload: str | None = None
        self._free, request = free, original.request
        self._bound = min(request.bounds, default=1)
        equal = request.wants_equal_layers
        subject = Subject(original.pristine, _shortened(original, call), original.as_traced, original.as_used, equal)
        inner = free.without_streams()
        is_enough = request.measure != "latency" and inner.share(inner.narrowest(())) <= ROOM * self._bound
        found = expressible.restrict(inner, subject) if is_enough and not equal else ""
        if isinstance(found, str) or self._least(found[0], ()) > _ROOM * self._bound:
            found = expressible.restrict(free, subject)
        if isinstance(found, str):
            self.obstacle = found
        elif (least := self._least(found[0])) > self._bound >= free.share(free.narrowest(free.elastic.blocks)):
            whole = whole_text(original.pristine, found[0].elastic)
            self.obstacle = f"the smallest such module has a share of {least:.3g}. {whole}".rstrip(". ")
        else:
            self.space, self.blueprint, self.change_on_reload = found
            if self.change_on_reload:
                self._prefer_reloading(subject, request.measure)

    def _least(self, space: Space, skipped: Any = None) -> float:
        free = self._free  # a module keeps the layers that are not traced
        space.fixed = space.total - free.elastic.cost(free.measure, free.elastic.full())
        return space.share(space.narrowest(space.elastic.blocks if skipped is None else skipped))

    def _prefer_reloading(self, subject: Subject, measure: str) -> None:
        elastic = self.space.elastic
        if not subject.has_equal_layers and elastic.streams.isdisjoint(elastic.groups):
            return  # only a narrower stream changes the tensors that from_pretrained computes anew
        safe = expressible.restrict(self._free, subject, reloads=True)
        if isinstance(safe, str) or safe[2]:
            return
        if (least := self._least(safe[0])) <= _ROOM * self._bound and measure != "latency":
            self.space, self.blueprint, self.change_on_reload, self.reloads = *safe, True
        elif least < _ROOM:
            self.change_on_reload = (
                f"{self.change_on_reload}. With {self._free.measure}={least / _ROOM + 0.005:.2f} or more, it would not"
            )


def _shortened(original: Original, call: Call) -> Call:
    """Returns a call on the CPU for the many experiments. That of a costly model has few tokens, or one row."""
    if not original.is_cheap:
        has_tokens = all(one.dim() == 2 and not one.is_floating_point() for one in call.tensors())
        shorter = call.each(lambda one: (one[:, :_TOKENS_OF_AN_EXPERIMENT] if has_tokens else one[:1]).contiguous())
        with contextlib.suppress(Exception):
            if all(one.isfinite().all() for one in outputs(original.module, shorter)):
                call = shorter
    return call.each(torch.Tensor.cpu)


def whole_layers(model: Any, elastic: Elastic) -> dict[str, list[str]]:
    """Returns the layers whose width cannot shrink, by the reason. It omits those that only keep their inputs."""
    widths = layers.widths(model, elastic.program.tensors)
    free = {layer for layer, (tensor, dim) in widths if elastic.can_narrow(tensor, dim)}
    found = {reason: [one for one in listed if one not in free] for reason, listed in elastic.whole.items()}
    return {reason: listed for reason, listed in found.items() if listed}


def whole_text(model: Any, elastic: Elastic) -> str:
    """Lists the layers that have channels which cannot shrink."""
    fixed = whole_layers(model, elastic)
    return " ".join(
        f"Because of {reason}, channels stay whole in {'a part of ' * (reason not in fixed)}{', '.join(listed[:4])}"
        + (f" and {len(listed) - 4} more." if len(listed) > 4 else ".")
        for reason, listed in (elastic.whole | fixed).items()
    )
