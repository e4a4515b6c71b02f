"""Finds what can shrink in a traced program, and what each smaller form costs."""

from __future__ import annotations

import copy
import dataclasses
import functools
import math
import operator
import os
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

import torch

from ..._job.calls import Call
from ..._supernet.flop_counter import counted
from . import channel_rules
from .channel_rules import Traced
from .dimensions import Dim
from .network import Network, Variant
from .tracing import Program, Ref, Step, names_in, needed, substitute

Layout = tuple[tuple[Any, int, int], ...]
"""The parts of a dimension. Each has the name of its group or None, its channels, and the elements of a channel."""


@dataclasses.dataclass(frozen=True)
class Shape:
    """An architecture: the width of each group of channels, and the blocks that it skips."""

    widths: dict[str, int]
    skipped: frozenset[str] = frozenset()

    def __hash__(self) -> int:
        return hash((frozenset(self.widths.items()), self.skipped))


@dataclasses.dataclass(frozen=True)
class _Block:
    """A residual block: the step that adds its branch, the value that passes it by, and its dimensions."""

    step: str
    shortcut: str
    rank: int = 0


class Elastic:
    """A program with its groups of channels and its residual blocks.

    Attributes:
        groups: the full width of each group, by the name of the first layer that has it.
        whole: the layers that have channels which cannot shrink, by the reason.
        unread: the places among the tensors of the result that may lose channels.
        kept: the tensors that the user wants as they are.
        sums: the steps that add a branch to a residual stream.
        streams: the groups of those steps.
    """

    kept: frozenset[str] = frozenset()
    sums: Sequence[str] = ()
    streams: frozenset[str] = frozenset()

    def __init__(self, program: Program, call: Call, unread: Collection[int] = ()) -> None:
        self.program, self.unread = program, frozenset(unread)
        self.whole: dict[str, list[str]] = {}
        dims, effects, flops = self._follow(call)
        names = self._name_groups(dims)
        self.groups = {name: group.size for group, name in names.items()}

        def layout(dim: Dim) -> Layout:
            return tuple((names.get(group), group.size, elements) for group, elements in dim.parts())

        self._layouts = {name: [layout(dim) for dim in dims[name].dims] for name in program.tensors}
        self._sizes = {
            step: {
                key: layout(one) if isinstance(one, Dim) else list(map(layout, one)) for key, one in of.sizes.items()
            }
            for step, of in effects.items()
            if of.sizes
        }
        self._terms = {
            "parameters": [
                _term(name, program.tensors[name].numel(), self._layouts[name]) for name in self._parameters()
            ],
            "flops": [
                _term(name, share * count, map(layout, factors))
                for name, count in flops.items()
                if count
                for share, factors in _products(dims[name], effects[name])
            ],
        }
        self._blocks: dict[str, _Block] = {}
        self._used: dict[frozenset[str], set[str]] = {}
        self._find_blocks(dims)
        self.sums = [block.step for block in self._blocks.values()]
        summed = (group for step in self.sums for dim in dims[step].dims for group, _ in dim.parts())
        self.streams = frozenset(names[group] for group in summed if group in names)
        skippable: list[str] = []
        for block in reversed(self._blocks):  # a model such as x + net(x) must keep a layer
            skippable += [block] if self.has_weights(frozenset([*skippable, block])) else []
        self.skip_only(skippable[::-1])

    def copy(self) -> Elastic:
        """Returns a copy whose groups and blocks may change."""
        made = copy.copy(self)
        made.groups, made.whole, made._blocks, made._used = *copy.deepcopy((self.groups, self.whole, self._blocks)), {}
        return made

    @property
    def blocks(self) -> list[str]:
        return list(self._blocks)

    @property
    def skips(self) -> Mapping[str, _Block]:
        return self._blocks

    def _parameters(self) -> list[str]:
        return [name for name in self.program.tensors if name in self.program.parameters]

    def _follow(self, call: Call) -> tuple[dict[str, Any], dict[str, channel_rules.Effects], dict[str, int]]:
        """Runs the program once, and applies the rule of each step."""
        program = self.program
        network = Network.sharing(program, call.tensors()[0].device)
        values = {**dict(zip(program.inputs, call.tensors())), **{one: network.tensor(one) for one in program.tensors}}
        dims = {name: _traced(value) for name, value in values.items()}
        effects, flops = {}, {}
        with counted() as total:
            for step, dead in zip(program.steps, Variant(program.steps, program.outputs, {}).last_uses):
                before = total()
                values[step.name] = network.apply_step(step, values)
                flops[step.name] = total() - before
                args = substitute(step.args, dims.__getitem__)
                if step.target is operator.getitem:
                    dims[step.name] = args[0][args[1]]
                else:
                    kwargs = {key: substitute(one, dims.__getitem__) for key, one in step.kwargs.items()}
                    dims[step.name] = _traced(values[step.name])
                    effects[step.name] = channel_rules.apply(step, args, kwargs, dims[step.name])
                for name in dead:
                    del values[name]
        read = (name for place, name in enumerate(names_in(program.outputs)) if place not in self.unread)
        outputs = [name for name in read if getattr(dims[name], "dims", ())]
        for name in [*program.inputs, *outputs]:
            for dim in getattr(dims[name], "dims", ()):
                dim.lock("a further output" if name in outputs[1:] else "")
        return dims, effects, flops

    def _name_groups(self, dims: Mapping[str, Any]) -> dict[Dim, str]:
        read = (name for step in self.program.steps for name in step.reads())
        weights = [name for name in dict.fromkeys(read) if name in self.program.parameters and len(dims[name].dims) > 1]
        names: dict[Dim, str] = {}
        for name in weights:
            layer = _layer(re.sub(r"\.parametrizations(\.\w+)\.original\d*$", r"\1", name))
            for group in (group for dim in dims[name].dims for group, _ in dim.parts() if group.size > 1):
                if group.reason and not any(layer in layers for layers in self.whole.values()):
                    self.whole.setdefault(group.reason, []).append(layer)
                elif group.reason is None and group not in names:
                    names[group] = _unique(layer, names.values())
        return names

    def _find_blocks(self, dims: Mapping[str, Any]) -> None:
        steps = self.program.steps
        for index, step in enumerate(steps):
            if step.target != "aten.add.Tensor" or step.kwargs or not all(isinstance(one, Ref) for one in step.args):
                continue
            for shortcut, branch in step.args, step.args[::-1]:
                sizes = [[dim.size for dim in getattr(dims[one], "dims", ())] for one in (shortcut.name, step.name)]
                if sizes[0] != sizes[1] or shortcut.name not in needed(steps[:index], [branch])[1]:
                    continue
                block = _Block(step.name, shortcut.name, len(sizes[0]))
                left = needed(*self._without([block]))[1]
                gone = [name for name in self._parameters() if name not in left and len(dims[name].dims) > 1]
                if gone:
                    path = os.path.commonprefix([_layer(name).split(".") for name in gone])
                    self._blocks[_unique(".".join(path) or _layer(gone[0]), self._blocks)] = block

    def _without(self, blocks: Iterable[_Block]) -> tuple[list[Step], list[Any]]:
        """Returns the steps and the outputs, in which each block's result is its shortcut."""
        places = {step.name: place for place, step in enumerate(self.program.steps)}
        # A layer may end with the same step as its last block. Then the longer shortcut counts.
        shortcuts = {one.step: one.shortcut for one in sorted(blocks, key=lambda one: -places.get(one.shortcut, -1))}

        def source(name: str) -> Ref:
            return source(shortcuts[name]) if name in shortcuts else Ref(name)

        steps = [
            dataclasses.replace(
                step,
                args=tuple(substitute(step.args, source)),
                kwargs={key: substitute(one, source) for key, one in step.kwargs.items()},
            )
            if shortcuts.keys() & step.reads()
            else step
            for step in self.program.steps
        ]
        return steps, substitute(self.program.outputs, source)

    def leave_whole(self, group: str, reason: str) -> None:
        del self.groups[group]
        self.whole.setdefault(reason, []).append(group)

    def keep(self, tensors: Collection[str]) -> None:
        """Leaves some tensors as they are: their groups stay whole, and their blocks stay."""
        met = {group for name in tensors for group in self.groups_of(name)}
        for group in [group for group in self.groups if group in met]:
            self.leave_whole(group, "keep")
        self.skip_only([block for block in self._blocks if self.tensors_of(block).isdisjoint(tensors)])
        self.kept = frozenset(tensors)

    def skip_only(self, blocks: Iterable[str]) -> None:
        self._blocks = {name: self._blocks[name] for name in blocks}

    def bypass(self, name: str, blocks: Sequence[_Block], tensors: Collection[str]) -> None:
        """Adds a block for a whole layer. It has some blocks, and may end with a normalization of its own tensors."""
        ends = {block.step for block in blocks}
        *_, last = (one for one in self.program.steps if one.name in ends or any(n in tensors for n in one.reads()))
        self._blocks[name] = _Block(last.name, blocks[0].shortcut)
        self._used.clear()

    def tensors_of(self, block: str) -> set[str]:
        """Returns the tensors that go with a block."""
        return self.program.tensors.keys() - self.used(frozenset([block]))

    def has_weights(self, skipped: frozenset[str]) -> bool:
        """Whether any matrix remains without some blocks, and all kept tensors do."""
        used = self.used(skipped)
        return self.kept <= used and any(name in used and len(self._layouts[name]) > 1 for name in self._parameters())

    def groups_of(self, tensor: str) -> set[str]:
        return {group for dim in self._layouts[tensor] for group, _, _ in dim if group in self.groups}

    def can_narrow(self, tensor: str, dim: int) -> bool:
        return any(group in self.groups for group, _, _ in self._layouts[tensor][dim])

    def channels(self, group: str, width: int) -> int:
        """Returns a width in channels of its first layer, if it counts the groups of a normalization or convolution."""
        counts = (own[key] for own in self._sizes.values() for key in ("groups", "num_groups") if key in own)
        if not any(part[0] == group for dim in counts for part in dim):
            return width
        parts = (part for name, dims in self._layouts.items() if _layer(name) == group for dim in dims for part in dim)
        return width * next((each for name, _, each in parts if name == group), self.elements(group))

    def elements(self, group: str) -> int:
        """Returns the number of elements that a channel of a group has at least, such as the size of a head."""
        parts = (part for dims in self._layouts.values() for dim in dims for part in dim)
        return math.gcd(*(each for name, _, each in parts if name == group))

    def sizes(self, groups: Collection[str], module: str | None) -> dict[int, Layout]:
        """Returns the sizes that change with some groups in a module's tensors, or in all, each with its meaning."""
        start = f"{module}." if module else ""
        dims = [dim for name, own in self._layouts.items() if name.startswith(start) for dim in own]
        parts = [part for dim in dims for part in dim if part[0] in groups]
        # The keys of attention may be shared by several heads, whose number no tensor has.
        stated = [one for own in self._sizes.values() for value in own.values() for one in _listed(value)]
        met = {group for group, _, _ in parts}
        meanings = [
            *(dim for dim in [*dims, *stated] if any(group in met for group, _, _ in dim)),
            *((part,) for part in parts),
            *(((group, size, 1),) for group, size, _ in parts),
        ]
        return {length(dim, {}): dim for dim in reversed(meanings)}

    def cuts_stream(self, shape: Shape) -> bool:
        return any(shape.widths[group] < self.groups[group] for group in self.streams if group in self.groups)

    def full(self) -> Shape:
        return Shape(dict(self.groups))

    def used(self, skipped: frozenset[str]) -> set[str]:
        """Returns the names of the steps and the tensors that remain without some blocks."""
        if skipped not in self._used:
            if len(self._used) > 1000:
                self._used.clear()
            self._used[skipped] = needed(*self._without(self._blocks[name] for name in skipped))[1]
        return self._used[skipped]

    def loses_input(self, skipped: frozenset[str]) -> bool:
        """Whether the first output depends on fewer inputs without some blocks, such as those of cross-attention."""

        def inputs(blocks: Iterable[str]) -> set[str]:
            steps, outputs = self._without(self._blocks[name] for name in blocks if name in self._blocks)
            # A size says nothing about an input's values.
            steps = [step for step in steps if step.kind != "sym_size"]
            return needed(steps, outputs[:1])[1] & set(self.program.inputs)

        return inputs(skipped) != inputs(())

    def groups_in(self, skipped: frozenset[str]) -> list[str]:
        """Returns the groups that remain without some blocks."""
        used = self.used(skipped)
        found = {part[0] for name, dims in self._layouts.items() if name in used for dim in dims for part in dim}
        return [name for name in self.groups if name in found]

    def cost(self, measure: str, shape: Shape) -> float:
        """Returns the `parameters` of an architecture, or its `flops` for the traced batch."""
        return math.fsum(self.costs(measure, shape).values())

    def costs(self, measure: str, shape: Shape) -> dict[str, float]:
        """Returns the cost of each tensor or step that has any, and that remains."""
        used, widths = self.used(shape.skipped), shape.widths
        cached = functools.cache(lambda dim: length(dim, widths))
        costs: dict[str, float] = {}
        for name, each, dims in self._terms[measure]:
            if name in used:
                costs[name] = costs.get(name, 0) + each * math.prod(map(cached, dims))
        return costs

    def variant(self, shape: Shape, orders: Mapping[str, list[int]] | None = None) -> Variant:
        """Each narrower group keeps its first channels, or the first of its order."""
        steps, outputs = self._without(self._blocks[name] for name in shape.skipped)
        steps, used = needed(steps, outputs)
        widths = shape.widths
        chosen = {group: sorted(order[: widths[group]]) for group, order in (orders or {}).items() if group in widths}
        kept = functools.cache(lambda dim: _kept(dim, widths, chosen))
        cuts = {
            name: [(place, kept(dim)) for place, dim in enumerate(dims) if _is_cut(dim, widths)]
            for name, dims in self._layouts.items()
            if name in used
        }
        return Variant([self._resized(step, widths) for step in steps], outputs, cuts)

    def layout(self, tensor: str, dim: int) -> Layout:
        return self._layouts[tensor][dim]

    def _resized(self, step: Step, widths: Mapping[str, int]) -> Step:
        """Corrects the arguments that name sizes."""

        def resized(value: Any, dim: Any) -> Any:
            if isinstance(dim, list):
                return [resized(*pair) for pair in zip(value, dim)]
            return length(dim, widths) if value != -1 and _is_cut(dim, widths) else value

        if step.name not in self._sizes:
            return step
        sizes = self._sizes[step.name]
        named = zip(channel_rules.argument_names(step), step.args)
        return dataclasses.replace(
            step,
            args=tuple(resized(one, sizes[key]) if key in sizes else one for key, one in named),
            kwargs={key: resized(one, sizes[key]) if key in sizes else one for key, one in step.kwargs.items()},
        )

    def by_channel(self, name: str, values: Any) -> Iterable[tuple[str, Any]]:
        """Adds up numbers in the shape of a tensor. Yields each of its groups, with the sum of each channel."""
        for place, dim in enumerate(self._layouts[name]):
            if any(group in self.groups for group, _, _ in dim):
                sums = values.movedim(place, 0).reshape(values.shape[place], -1).sum(1)
                for (group, channels, _), part in zip(dim, sums.split([size * each for _, size, each in dim])):
                    if group in self.groups:
                        yield group, part.view(channels, -1).sum(1)

    def reordered(self, orders: Mapping[str, list[int]]) -> Program:
        """Returns an equivalent program in which some groups have their channels in another order."""
        tensors = {}
        for name, tensor in self.program.tensors.items():
            for place, dim in enumerate(self._layouts[name]):
                if any(group in orders for group, _, _ in dim):
                    tensor = tensor.index_select(place, torch.tensor(_elements(dim, orders)))
            tensors[name] = tensor
        return dataclasses.replace(self.program, tensors=tensors)


def _traced(value: Any) -> Any:
    if torch.is_tensor(value):
        return Traced([Dim(size) for size in value.shape])
    return [_traced(part) for part in value] if isinstance(value, (list, tuple)) else value


def _listed(value: Any) -> list[Layout]:
    return value if isinstance(value, list) else [value]


def _products(result: Any, effects: channel_rules.Effects) -> list[tuple[float, list[Dim]]]:
    """Divides the FLOPs of a step. Returns each share with the dimensions by which it grows."""
    sizes = [math.prod(dim.size for dim in dims) for dims in effects.matrices]
    shares = [(size / sum(sizes), dims) for size, dims in zip(sizes, effects.matrices)]
    return shares or [(1, [*getattr(result, "dims", ()), *effects.summed])]


def _term(name: str, whole: float, dims: Iterable[Layout]) -> tuple[str, float, list[Layout]]:
    """Returns a part of a cost: whose it is, its factor, and the dimensions that can shrink and by which it grows."""
    free = [dim for dim in dims if any(group is not None for group, _, _ in dim)]
    return name, whole / math.prod(length(dim, {}) for dim in free), free


def _layer(tensor: str) -> str:
    return re.sub(r"\.[^.]*weight[^.]*$", "", tensor)


def _unique(name: str, taken: Iterable[str]) -> str:
    names = set(taken)
    return next(one for n in range(1, len(names) + 2) if (one := name if n == 1 else f"{name}-{n}") not in names)


def length(dim: Layout, widths: Mapping[str, int]) -> int:
    return sum(widths.get(group, size) * each for group, size, each in dim)


def _is_cut(dim: Layout, widths: Mapping[str, int]) -> bool:
    return any(widths.get(group, size) < size for group, size, _ in dim)


def _kept(dim: Layout, widths: Mapping[str, int], chosen: Mapping[str, list[int]]) -> int | list[int]:
    if not _is_cut(dim[:-1], widths) and dim[-1][0] not in chosen:
        return length(dim, widths)
    return _elements(dim, {group: chosen.get(group, range(widths[group])) for group, _, _ in dim if group in widths})


def _elements(dim: Layout, channels: Mapping[str, Iterable[int]]) -> list[int]:
    """Returns the indices of some channels of each group, and of all channels of the other groups."""
    indices: list[int] = []
    start = 0
    for group, size, each in dim:
        for channel in channels.get(group, range(size)):
            indices += range(start + channel * each, start + (channel + 1) * each)
        start += size * each
    return indices
