"""Chooses the search space: what the user's module can express, or else what a graph can."""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Iterable

import torch

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._job.outputs import outputs
from ..._supernet.flop_counter import flops
from .. import libraries
from ..libraries import configs, folders
from ..search import quality
from ..search.space import ROOM, Space
from ..trace import layers
from ..trace.elastic import Elastic
from ..trace.network import Network
from ..trace.original import Original
from . import blueprints, expressible
from .blueprints import Blueprint
from .expressible import Subject
from .rebuilding import rebuild

# A space suits a bound if its smallest model has at most this share of it. Otherwise hardly a layer would be left.
_ROOM = 0.75
_TOKENS_OF_AN_EXPERIMENT = 6


def free_space(original: Original, elastic: Elastic) -> Space:
    request = original.request
    counted = "flops" if request.measure == "latency" else request.measure
    traced = elastic.cost(counted, elastic.full())
    total = sum(parameter.numel() for parameter in original.untrimmed.parameters())
    total = total if counted == "parameters" else traced / trimmed_share(original)
    if not total:
        raise ConfigurationError("The model has no matrix products or convolutions. Bound its parameters instead.")
    space = Space(elastic, counted, total, [], multiple_of=request.multiple_of)
    if original.tables:  # at their full width, the factors have a few more parameters than the table
        space = space.noting(limits={"1.0": 2.0})
    for group in list(elastic.groups) if space.multiple_of else []:
        if len(set(space.grid([group]))) == 1:
            elastic.leave_whole(group, "multiple_of")
    return space


def trimmed_share(original: Original) -> float:
    """Returns the share of the original's FLOPs that is left with fewer tokens. A head that predicts them has many."""
    if not original.request.trimming:
        return 1
    call = original.call(original.rows(2))
    return flops(call.repeat, original.module) / flops(call.repeat, original.usual())


def has_model_within(original: Original, free: Space) -> bool:
    request = original.request
    is_known = not (request.seeks_quality or request.measure == "latency")
    return not is_known or free.share(free.narrowest(free.elastic.blocks)) <= min(request.bounds)


def needs_smaller_tables(original: Original, free: Space) -> bool:
    """Whether a bound on parameters leaves the layers no room. With equal layers, the streams are cut first."""
    request = original.request
    if request.measure != "parameters" or (request.equal_layers and configs.roots(original.pristine)):
        return False
    if request.trimming and request.trimming.narrows_table:
        return True
    if request.wants_equal_layers:
        return free.share(free.narrowest(free.elastic.blocks)) > _ROOM * min(request.bounds)
    return free.share(free.narrowest((), whole_streams=True)) > ROOM * min(request.bounds)


class ModuleSpace:
    """The space of the user's own modules if they can meet the bounds, and otherwise that of graphs.

    Attributes:
        reloads: whether the space is restricted to what from_pretrained loads, and the libraries can use.
        fault_in_use: what only the original can do, if anything.
    """

    def __init__(self, original: Original, free: Space, call: Call) -> None:
        self.space, self.reloads = free, False
        self.blueprint: Blueprint | None = None
        self.obstacle: str | None = None
        self.fault_in_use: str | None = None
        self._original, self._free, self._call = original, free, _shortened(original, call)
        self._bound = min(original.request.bounds, default=1)
        self._without_folder: tuple[Space, Blueprint, str] | None = None
        for start in _starts(original):
            if self._without_folder and not blueprints.has_configs(start):
                break
            keeps_heads = original.request.keeps_heads
            self.obstacle = self._try(
                Subject(original.pristine, self._call, original.as_traced, original.as_used, start, keeps_heads)
            )
            if not self.obstacle:
                break
        if self.obstacle and self._without_folder:  # in Python, such a model is still of use
            self.space, self.blueprint, self.fault_in_use, self.obstacle = *self._without_folder, None
        if self.obstacle and original.request.equal_layers and configs.roots(original.pristine):
            remedy = "another runtime" if original.request.runtimes else "equal_layers=False"
            raise ConfigurationError(
                f"No {type(original.pristine).__name__} with equal layers meets the bound, because {self.obstacle}. "
                f"Try a looser bound or {remedy}."
            )

    def _try(self, subject: Subject) -> str | None:
        """Takes the space of one kind of modules, or returns why they do not suit."""
        request, free = self._original.request, self._free
        inner = free.without_streams()
        is_enough = request.measure != "latency" and inner.share(inner.narrowest(())) <= ROOM * self._bound
        found = self._restricted(inner, subject) if is_enough and not request.wants_equal_layers else ""
        if isinstance(found, str) or self._least(found[0], ()) > _ROOM * self._bound:
            found = self._restricted(free, subject)
        if isinstance(found, str):
            return found
        bound = quality.LARGEST if request.seeks_quality else self._bound
        if (least := self._least(found[0])) > bound >= free.share(free.narrowest(free.elastic.blocks)):
            whole = whole_text(subject.model, found[0].elastic)
            return f"the smallest such module has a share of {least:.3g}. {whole}".rstrip(". ")
        if not found[2] and (fault := self._fault_of_folder(found[0], found[1])):
            self._without_folder = self._without_folder or (
                found[0],
                found[1],
                f"A smaller model cannot be saved: {fault}",
            )
            return fault
        self.space, self.blueprint, self.fault_in_use = found
        if self.fault_in_use:
            self._prefer_usable(subject, request.measure)
        return None

    def _fault_of_folder(self, space: Space, blueprint: Blueprint) -> str | None:
        """Writes the smallest model as `save` will, and loads it. In Python, nobody may want a folder of timm."""
        original, request, library = self._original, self._original.request, libraries.of(self._original.pristine)
        if not library or not (
            blueprints.has_configs(blueprint) or (request.formats and not configs.roots(original.given))
        ):
            return None
        shape = space.narrowest(space.elastic.blocks[-1:])
        tensors = Network.sharing(space.elastic.program).part(space.elastic.variant(shape)).tensors
        tensors = {name: tensor.clone() for name, tensor in tensors.items()}  # safetensors saves no part of a tensor
        module = rebuild(original.pristine, tensors, blueprints.recipe(blueprint, shape))
        writer = folders.Writer(library, request.reader, self._call, original.as_traced, bool(request.trimming))
        return writer.fault(module)

    def _restricted(
        self, space: Space, subject: Subject, reloads: bool = False
    ) -> tuple[Space, Blueprint, str | None] | str:
        found = expressible.restrict(space, subject, reloads)
        if isinstance(found, str) or space.measure != "parameters":
            return found
        # A module keeps the layers that are not traced.
        elastic = self._free.elastic
        stored = sum(parameter.numel() for parameter in self._original.pristine.parameters())
        return dataclasses.replace(found[0], fixed=stored - elastic.cost("parameters", elastic.full())), *found[1:]

    def _least(self, space: Space, skipped: Iterable[str] | None = None) -> float:
        return space.share(space.narrowest(space.elastic.blocks if skipped is None else skipped))

    def _prefer_usable(self, subject: Subject, measure: str) -> None:
        elastic = self.space.elastic
        if subject.start.get("own_code") and elastic.streams.isdisjoint(elastic.groups):
            return  # only a narrower stream changes the tensors that from_pretrained computes anew
        safe = self._restricted(self._free, subject, reloads=True)
        if isinstance(safe, str) or safe[2]:
            return
        if (least := self._least(safe[0])) <= _ROOM * self._bound and measure != "latency":
            self.space, self.blueprint, self.fault_in_use, self.reloads = *safe, True
        elif least < _ROOM:
            self.fault_in_use = (
                f"{self.fault_in_use}. With {self._free.measure}={least / _ROOM + 0.005:.2f} or more, that is not so"
            )


def _starts(original: Original) -> list[Blueprint]:
    """Returns the ways to describe the models of transformers in a module, beginning with the wanted one."""
    request, plain = original.request, blueprints.empty() | ({"tables": original.tables} if original.tables else {})
    ways = ["by_config", "own_code"] if request.wants_equal_layers else ["own_code", "by_config"]
    excluded = "own_code" if request.equal_layers else "by_config" if original.tables else None
    described = [plain | {way: True} for way in ways if way != excluded and configs.roots(original.pristine)]
    return described if request.equal_layers and described else [*described, plain]


def _shortened(original: Original, call: Call) -> Call:
    """Returns a call on the CPU for the many experiments. That of a costly model has few tokens, or one row."""
    if not original.is_cheap:
        has_tokens = all(tensor.dim() == 2 and not tensor.is_floating_point() for tensor in call.tensors())
        shorter = call.each(
            lambda tensor: (tensor[:, :_TOKENS_OF_AN_EXPERIMENT] if has_tokens else tensor[:1]).contiguous()
        )
        with contextlib.suppress(Exception):
            if all(output.isfinite().all() for output in outputs(original.module, shorter)):
                call = shorter
    return call.each(torch.Tensor.cpu)


def whole_layers(model: torch.nn.Module, elastic: Elastic) -> dict[str, list[str]]:
    """Returns the layers whose width cannot shrink, by the reason. It omits those that only keep their inputs."""
    widths = layers.widths(model, elastic.program.tensors)
    free = {layer for layer, (tensor, dim) in widths if elastic.can_narrow(tensor, dim)}
    found = {reason: [layer for layer in listed if layer not in free] for reason, listed in elastic.whole.items()}
    return {reason: listed for reason, listed in found.items() if listed}


def whole_text(model: torch.nn.Module, elastic: Elastic) -> str:
    """Lists the layers that have channels which cannot shrink."""
    fixed = whole_layers(model, elastic)
    return " ".join(
        f"Because of {reason}, channels stay whole in {'a part of ' * (reason not in fixed)}{', '.join(listed[:4])}"
        + (f" and {len(listed) - 4} more." if len(listed) > 4 else ".")
        for reason, listed in (elastic.whole | fixed).items()
    )
