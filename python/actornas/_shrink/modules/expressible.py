"""Restricts a search to the architectures that a copy of the user's module can have.

The trace knows which channels belong together, but not where the module's code takes its sizes from. So this file
experiments: it builds smaller copies, and compares their outputs with those of the graph.
"""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import itertools
import math
import random
import re
import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeVar

import torch
from torch import nn
from torch.utils import _pytree as pytree

from ..._job.calls import Call
from ..._job.copies import copy_of, member
from ..._job.outputs import agree, outputs
from ..._supernet.flop_counter import flops
from .. import libraries
from ..libraries import configs, serving, unequal_layers
from ..search.space import Space
from ..trace.elastic import Shape
from ..trace.equivalence import failing
from ..trace.layers import untraced
from ..trace.network import Network
from . import blueprints
from .blueprints import Blueprint, Slot
from .rebuilding import DELETED, IDENTITY, ZERO, correct_sizes, rebuild

# Attributes that may equal a width, but never mean one.
_NO_WIDTH = re.compile(r"^_|token|position|vocab|layers?$|layer_i|label|class|n_ctx|seq|length|window|block_size")
_NO_WIDTH_OF_A_CONFIG = re.compile(r"head_dim|d_kv|relative|patch|image|num_channels")
_WRITTEN = "a size that is written into the code"
_MOST_GUESSES = 60
_MIXTURES = 3
# A module with more residual blocks is a whole stack of layers.
_BLOCKS_OF_A_LAYER = 4
# The gradients of larger parameters would only take time.
_LARGE = 100_000

T = TypeVar("T")


@dataclasses.dataclass(frozen=True)
class Subject:
    """The user's module on the CPU, and how it was traced.

    Attributes:
        as_traced: returns a copy of a module that runs as the traced one did.
        as_used: returns a copy that runs as in the user's code.
        start: the blueprint with which the experiments begin. It says how models of transformers are described.
        keeps_heads: whether the heads must together stay as wide as the stream.
    """

    model: Any
    call: Call
    as_traced: Callable[[Any], Any]
    as_used: Callable[[Any], Any]
    start: Blueprint
    keeps_heads: bool = False


def restrict(space: Space, subject: Subject, reloads: bool = False) -> tuple[Space, Blueprint, str | None] | str:
    """Returns a part of a space, the blueprint of its modules, and what a library cannot do with a small one.

    If no copy works, it returns the reason instead.

    Args:
        reloads: whether each copy must also survive from_pretrained and its other uses, which takes longer.
    """
    with torch.no_grad(), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        experiments = _Experiments(dataclasses.replace(space, elastic=space.elastic.copy()), subject)
        if fault := experiments.fault_of_copy():
            return f"a copy of it {fault}"
        experiments.reloads = reloads
        experiments.fit_widths()
        experiments.fit_blocks()
        return experiments.space, experiments.blueprint, experiments.fault_in_use()


class _Experiments:
    def __init__(self, space: Space, subject: Subject) -> None:
        self.space, self._elastic, self._subject = space, space.elastic, subject
        self.blueprint = dict(subject.start)
        self._roots = configs.roots(subject.model) if blueprints.has_configs(self.blueprint) else []
        self.reloads = False
        self._hopeless: set[tuple[Any, ...]] = set()
        self._network = Network(self._elastic.program).eval()
        # Small or zero weights would hide a wrong size, such as that of the heads in a nearly uniform attention.
        generator = torch.Generator().manual_seed(0)
        for matrix in (one for one in self._network.parameters() if one.dim() == 2 and one.requires_grad):
            matrix.add_(torch.randn(matrix.shape, generator=generator) / math.sqrt(matrix.shape[1]))
        self._usual_uses = self._uses()
        self._expected: tuple[Shape, list[Any]] | None = None

    def _uses(self) -> list[Callable[[Any], None]]:
        """Returns what a user can do with the original. It may need other arguments in another mode."""
        possible: list[Callable[[Any], None]] = []
        for use in self._predict, self._train:
            with contextlib.suppress(Exception):
                use(self._subject.model)
                possible.append(use)
        return possible

    def _predict(self, module: Any) -> None:
        self._subject.as_used(module)(*self._subject.call.args, **self._subject.call.kwargs)

    def _train(self, module: Any) -> None:
        call = self._subject.call
        copy = self._subject.as_used(copy_of(module, torch.clone)).train()  # training may change parameters
        for parameter in (one for one in copy.parameters() if one.numel() >= _LARGE):
            parameter.requires_grad_(False)
        with torch.enable_grad():
            leaves = pytree.tree_leaves(copy(*call.args, **call.kwargs))
            if sums := [one.sum() for one in leaves if getattr(one, "requires_grad", False)]:
                torch.autograd.backward(sums)

    def _fault(self, shape: Shape, **changes: Any) -> str | None:
        """Builds an architecture by a changed blueprint. Returns what is wrong with the module, if anything."""
        subject, variant = self._subject, self._elastic.variant(shape)
        try:
            module = self._build(shape, **changes)
            if subject.keeps_heads and not serving.keeps_heads(module, subject.model):
                return "has heads that are not as wide as the stream"
            found = outputs(subject.as_traced(module), subject.call)
            if self._expected is None or self._expected[0] != shape:
                self._expected = (
                    shape,
                    [one for one in self._network.run(variant, subject.call) if torch.is_tensor(one)],
                )
            if not agree(found, self._expected[1]):
                return "computes something else than the traced model"
            for use in self._usual_uses:
                use(module)
            if shape.skipped and self._surplus(module, shape) > self._usual_surplus:
                return "still computes a skipped block"
        except Exception as error:  # noqa: BLE001 - a wrong size may raise anything
            return f"fails with {error!r:.200}"
        if not self.reloads:
            return None
        return libraries.fault(module, subject.model, subject.call, subject.as_traced, bool(self._roots))

    def _build(self, shape: Shape, **changes: Any) -> Any:
        tensors = {name: tensor.contiguous() for name, tensor in self._network.cut(self._elastic.variant(shape))}
        recipe = blueprints.recipe({**self.blueprint, **changes}, shape)
        module = rebuild(self._subject.model, tensors, recipe)
        if recipe["own_code"] and (shape.skipped or shape == self._elastic.full()):
            for root in self._roots:
                unequal_layers.sizes_of(member(module, root))  # the config must build the same layers
        return module

    def fault_in_use(self) -> str | None:
        """Saves, loads and uses a model that is narrower everywhere, and lacks its last block."""
        if not any(libraries.models_in(self._subject.model)):
            return None
        narrow = self._narrowed(self.space.units().values())
        self.reloads = True
        change = self._fault(Shape(narrow.widths, frozenset(self._elastic.blocks[-1:])))
        # A config may describe its layers in further fields. Sizes of their own can make up for keeping them all.
        if change and self.blueprint.get("own_code") and self._elastic.blocks and not self._fault(narrow):
            self._elastic.skip_only([])
            return None
        return change

    def _surplus(self, module: Any, shape: Shape) -> float:
        """Returns the FLOPs and parameters that a module has beyond those of its graph."""
        call, variant = self._subject.call, self._elastic.variant(shape)
        computed = flops(self._subject.as_traced(module), *call.args, **call.kwargs)
        stored: float = sum(one.numel() for one in module.parameters()) - self._elastic.cost("parameters", shape)
        return int(computed) - flops(self._network.run, variant, call) + round(stored)

    @functools.cached_property
    def _usual_surplus(self) -> float:
        return max(0, self._surplus(self._subject.model, self._elastic.full()))

    def fault_of_copy(self) -> str | None:
        return self._fault(self._elastic.full())

    def _has_config(self, path: str) -> bool:
        """Whether a module or a tensor belongs to a model of transformers whose config follows its changes."""
        return any(configs.is_within(path, root) for root in self._roots)

    # ---- widths

    def fit_widths(self) -> None:
        """Frees each group if it can. Otherwise it ties the group to others, or leaves it whole."""
        groups = list(self._elastic.groups)

        def works(some: Iterable[str]) -> bool:
            return not self._fault(self._narrowed([[group] for group in some]))

        alike = {kind[0]: kind for kind in _by_kind(groups)}
        faulty = failing(list(alike), lambda firsts: works(group for first in firsts for group in alike[first]))
        unsolved = [alike[first] for first in alike if first in faulty and not self._frees_alike(alike[first])]
        stuck = [group for kind in unsolved for group in (kind if len(kind) == 1 else failing(kind, works))]
        ties: list[list[str]] = []
        for kind in _by_kind([group for group in groups if group in stuck]):
            freed = list(itertools.takewhile(lambda group: self._finds_sizes([group]), kind))
            rest = kind[len(freed) :]
            if len(rest) > 1 and self._finds_sizes(rest):
                ties.append(rest)
                freed = kind
            stuck = [group for group in stuck if group not in freed]
        if self.blueprint["by_config"]:  # an encoder and a decoder may share a field
            for size in dict.fromkeys(self._elastic.groups[group] for group in stuck):
                equal = [group for group in groups if group in stuck and self._elastic.groups[group] == size]
                if len(_by_kind(equal)) > 1 and self._finds_sizes(equal):
                    ties.append(equal)
                    stuck = [group for group in stuck if group not in equal]
        for cluster in self._clusters([group for group in groups if group in stuck]):
            kinds = _by_kind(cluster)
            parts = [cluster, *([one for one in cluster if one not in kind] for kind in kinds[:6])]
            if tie := next((part for part in parts if len(part) > 1 and self._finds_sizes(part)), None):
                ties.append(tie)
                stuck = [group for group in stuck if group not in tie]
        tied = {group for tie in ties for group in tie}
        units = [*([group] for group in groups if group not in stuck and group not in tied), *ties]
        units = _most(units, lambda some: not any(self._fault(self._narrowed(some, n)) for n in range(_MIXTURES)))
        reason = "a config that has one size for many layers" if self.blueprint["by_config"] else _WRITTEN
        reason += " or a tensor that save_pretrained leaves out" if self.reloads else ""
        reason += " or an unused layer" if untraced(self._subject.model, self._elastic.program.tensors) else ""
        for group in groups:
            if not any(group in unit for unit in units):
                self._elastic.leave_whole(group, reason)
        self.space = dataclasses.replace(self.space, ties=[unit for unit in units if len(unit) > 1])

    def _frees_alike(self, kind: list[str]) -> bool:
        """Finds the attributes of one layer, and tries the same ones in all others at once."""
        known = self.blueprint["slots"]
        if len(kind) > 2 and not self.blueprint["by_config"] and (wanted := self._needed_sizes(kind[:1])):
            own = [
                slot for group in kind for key, slots in self._slots([group]).items() if key in wanted for slot in slots
            ]
            is_apart = len({(path, place) for path, _, place, _ in own}) == len(own)
            if is_apart and not self._fault(self._narrowed([[group] for group in kind]), slots=[*known, *own]):
                self.blueprint["slots"] = [*known, *own]
                return True
        return False

    def _narrowed(self, units: Iterable[Sequence[str]], seed: int | None = None) -> Shape:
        """Narrows each of some ties to about a half, or at random."""
        widths, generator = dict(self._elastic.groups), random.Random(seed)
        for unit in units:
            count, step = self.space.grid(unit)
            steps = math.ceil(count / step)
            # An odd number reveals what must be divisible.
            taken = min(steps // 2 | 1, steps - 1) if seed is None else generator.randint(math.ceil(steps / 4), steps)
            widths.update(self.space.widths(unit, min(count, max(1, taken) * step)))
        return Shape(widths)

    def _finds_sizes(self, unit: Sequence[str]) -> bool:
        """Looks for the attributes that must change with some tied groups, and adds them to the blueprint."""
        found = self._needed_sizes(unit)
        self.blueprint["slots"] = [*self.blueprint["slots"], *(slot for own in (found or {}).values() for slot in own)]
        return found is not None

    def _needed_sizes(self, unit: Sequence[str]) -> dict[Any, list[Slot]] | None:
        """Returns those attributes by their class and name, or None if none make the groups work."""
        shape, known = self._narrowed([unit]), self.blueprint["slots"]
        if shape == self._elastic.full() or (*unit, len(known)) in self._hopeless:
            return None
        candidates = self._slots(unit)

        def slots(kinds: Iterable[Any]) -> list[Slot]:
            return [*known, *(slot for kind in kinds for slot in candidates[kind])]

        # Most attributes that equal a width mean it. The others are few.
        guesses = (wrong for count in range(3) for wrong in itertools.combinations(candidates, count))
        for wrong in itertools.islice(guesses, _MOST_GUESSES):
            kinds = [kind for kind in candidates if kind not in wrong]
            if not self._fault(shape, slots=slots(kinds)):
                for kind in list(kinds):  # what this call does not need may mean something else
                    if not self._fault(shape, slots=slots(fewer := [one for one in kinds if one != kind])):
                        kinds = fewer
                return {kind: candidates[kind] for kind in kinds}
        self._hopeless.add((*unit, len(known)))
        return None

    def _slots(self, unit: Sequence[str]) -> dict[Any, list[Slot]]:
        """Returns the attributes that equal a size of some groups, by their class and name."""
        found: dict[Any, list[Slot]] = {}
        for path, holder, module in self._holders:
            sizes, is_config = self._elastic.sizes(unit, module), self.blueprint["by_config"] and self._has_config(path)
            for name, value in vars(holder).items():
                if _NO_WIDTH.search(name) or (is_config and _NO_WIDTH_OF_A_CONFIG.search(name)):
                    continue
                for place, one in enumerate(value) if isinstance(value, (list, tuple)) else [(None, value)]:
                    if type(one) is int and one in sizes:
                        own = value if place is None else list(value)
                        kind = type(holder), name, place, module is None and path
                        found.setdefault(kind, []).append((f"{path}.{name}".lstrip("."), own, place, sizes[one]))
        return found

    @functools.cached_property
    def _holders(self) -> list[tuple[str, Any, str | None]]:
        """The objects that may have sizes, each with its path and its module. None is a module without tensors."""
        model = copy_of(self._subject.model)
        found: list[tuple[str, Any, str | None]] = []
        for root in self._roots if self.blueprint["by_config"] else ():
            for name, config in configs.parts(member(model, root).config).items():
                configs.make_explicit(config)
                found.append((f"{root}.{name}".lstrip("."), config, root))
        for path, module in model.named_modules():
            if not (self.blueprint["by_config"] and self._has_config(path)) and not correct_sizes(module, module):
                owner = path if self._tensors(path) else None
                if owner is not None or not type(module).__module__.startswith("torch.nn.modules.pooling"):
                    found.append((path, module, owner))
                found += (
                    (f"{path}.{name}", value, owner)
                    for name, value in vars(module).items()
                    if hasattr(value, "__dict__") and not callable(value) and not torch.is_tensor(value)
                    if not (name.endswith("config") and self._roots)
                )
        return found

    def _clusters(self, groups: list[str]) -> list[list[str]]:
        """Joins the groups that are of one kind or meet in a tensor."""
        clusters = [set(kind) for kind in _by_kind(groups)]
        for name in self._elastic.program.tensors:
            if met := [cluster for cluster in clusters if cluster & self._elastic.groups_of(name)]:
                clusters = [cluster for cluster in clusters if cluster not in met] + [set().union(*met)]
        return [[group for group in groups if group in cluster] for cluster in clusters]

    # ---- blocks

    def fit_blocks(self) -> None:
        """Finds how to take out each block. If that fails, a whole layer around it may take its place."""
        elastic, blocks = self._elastic, dict(self._elastic.skips)
        narrow = self._narrowed(self.space.units().values()).widths
        removals: dict[str, Mapping[str, str]] = {}
        known: dict[Any, int] = {}

        def works(skipped: Iterable[str], ways: Mapping[str, Mapping[str, str]], widths: dict[str, int]) -> bool:
            shape = Shape(widths, frozenset(skipped))
            return elastic.has_weights(shape.skipped) and not self._fault(shape, removals=ways)

        def is_removable(name: str) -> bool:
            """A block is taken out like the last one of its kind. All of them are then checked together."""
            kind = tuple(sorted({re.sub(r"\d+(?=\.)", "", tensor) for tensor in elastic.tensors_of(name)}))
            ways = list(self._ways(name))
            place = known.get((kind, len(ways)))
            if place is None:
                place = next((n for n, way in enumerate(ways) if works([name], {name: way}, narrow)), None)
            if place is not None:
                removals[name], known[kind, len(ways)] = ways[place], place
            return place is not None

        gone = {name: elastic.tensors_of(name) for name in blocks}
        layers: dict[str, bool] = {}
        for name in [name for name in blocks if not is_removable(name)]:
            for layer in self._around(gone[name]):
                inside = [blocks[one] for one in blocks if gone[one] <= self._tensors(layer)]
                # A bias that several layers add to their attention looks like a shortcut too.
                inside = [block for block in inside if block.rank <= max(3, min(one.rank for one in inside))]
                if layer not in layers and len(inside) <= _BLOCKS_OF_A_LAYER:
                    own = f"{layer}-layer" if layer in removals else layer
                    elastic.bypass(own, inside, self._tensors(layer))
                    layers[layer] = is_removable(own)
                if layers.get(layer, True):
                    break
        if self.blueprint["by_config"]:
            moving = functools.partial(configs.moves_kinds, self._subject.model)
            removals = {name: way for name, way in removals.items() if not any(map(moving, way))}
        both = narrow, elastic.groups
        # Without its last layer, a model often fails.
        *_, first = names = list(removals)[::-1] or [""]
        kept = _most(names[:-1], lambda some: all(works(some, removals, one) for one in both))
        kept = (kept + [first] * bool(first and all(works([*kept, first], removals, one) for one in both)))[::-1]
        elastic.skip_only(kept)
        self.blueprint["removals"] = {name: removals[name] for name in kept}

    @functools.cached_property
    def _modules(self) -> dict[str, set[str]]:
        """The traced tensors of each module that has any. Outer modules come first."""
        found: dict[str, set[str]] = {}
        for name in self._elastic.program.tensors:
            parts = name.split(".")
            for end in range(len(parts)):
                found.setdefault(".".join(parts[:end]), set()).add(name)
        return found

    def _tensors(self, module: str) -> set[str]:
        return self._modules.get(module, set())

    def _around(self, tensors: set[str]) -> list[str]:
        """Returns the modules that have these tensors and others, from the inside out."""
        return [path for path, own in reversed(self._modules.items()) if path and tensors < own]

    def _ways(self, block: str) -> Iterator[dict[str, str]]:
        """Yields the ways in which a block's modules might be replaced."""
        gone = self._elastic.tensors_of(block)
        inside = [path for path, own in self._modules.items() if path and own <= gone]
        outermost = [path for path in inside if not any(path.startswith(other + ".") for other in inside)]
        if not outermost:
            return
        read = [name for step in self._elastic.program.steps for name in step.reads() if name in gone]
        last = max(outermost, key=lambda path: max(map(read.index, self._tensors(path))))
        nested = [path for path in inside if self._tensors(path) == self._tensors(last)]
        others = {path: IDENTITY for path in outermost if path != last}
        for how in [DELETED] if self._has_config(last) else [ZERO] if others else [IDENTITY, DELETED, ZERO]:
            for path in reversed(nested):
                if how != DELETED or isinstance(member(self._subject.model, path.rpartition(".")[0]), nn.ModuleList):
                    yield {**others, path: how}
        if others:  # behind an identity, an activation in place would change the shortcut
            yield {**dict.fromkeys(others, ZERO), last: ZERO}


def _by_kind(groups: Iterable[str]) -> list[list[str]]:
    """Joins the groups that have the same role in different layers."""
    kinds: dict[str, list[str]] = {}
    for group in groups:
        kinds.setdefault(re.sub(r"\d+(?=\.)", "", group), []).append(group)
    return list(kinds.values())


def _most(items: list[T], works: Callable[[list[T]], bool]) -> list[T]:
    """Returns all items if they work together. Otherwise it leaves out each that fails with those before it."""
    if not items or works(items):
        return items
    if len(items) == 1:
        return []
    kept = _most(items[: len(items) // 2], works)
    return kept + _most(items[len(items) // 2 :], lambda some: works([*kept, *some]))
