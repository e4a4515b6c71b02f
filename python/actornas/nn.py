"""Modules that leave a decision to a search. Until then, each takes its first choice. See docs/supernet.md."""

from __future__ import annotations

import copy
import functools
import itertools
import operator
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

import torch
from torch import fx, nn

from ._client.launcher import ConfigurationError

__all__ = ["InputChoice", "LayerChoice", "Repeat"]

_MOST_SUBSETS = 1024
_REDUCTIONS: dict[str, Callable[[list[Any]], Any]] = {
    "sum": lambda inputs: functools.reduce(operator.add, inputs),
    "mean": lambda inputs: functools.reduce(operator.add, inputs) / len(inputs),
    "concat": lambda inputs: torch.cat(inputs, 1),
    "none": list,
}


class _Choice(nn.Module):
    """A decision among some options, of which the one at `_chosen` applies."""

    def __init__(self, options: Iterable[Any], label: str | None) -> None:
        super().__init__()
        if label is not None and not (isinstance(label, str) and label):
            raise ConfigurationError(f'label is {label!r:.80}. It must be a text such as "kernel", or None.')
        self.label = label
        self._options = list(options)
        self._chosen = 0
        # Copies keep it, so they go together as if they had one label.
        self._identity = uuid.uuid4().hex

    def _parts(self) -> Iterator[tuple[str, nn.Module, Iterable[int]]]:
        """Yields the name of each inner module, the module, and the places of the options that use it."""
        return iter(())

    def _plain(self, copied: Callable[[nn.Module], nn.Module]) -> nn.Module:
        """Returns a module without this package that computes the chosen option."""
        raise NotImplementedError

    def _text(self, place: int) -> str:
        """Describes an option for people."""
        raise NotImplementedError

    def extra_repr(self) -> str:
        return f"label={self.label!r}, options={self._options}"


class LayerChoice(_Choice):
    """Calls one of several modules.

    Args:
        candidates: A list of modules, or a dict of them by name.
        label: The name of the decision. Choices with one label go together. The default is the module's path.
    """

    def __init__(self, candidates: Iterable[nn.Module] | Mapping[Any, nn.Module], *, label: str | None = None) -> None:
        given: Any = candidates
        is_named = isinstance(given, (Mapping, nn.ModuleDict))
        modules = _modules("The candidates of LayerChoice", given.values() if is_named else given)
        names = list(given if is_named else range(len(modules)))
        super().__init__((name if type(name) in (int, float, bool) else str(name) for name in names), label)
        self._is_named = is_named
        self.candidates = modules

    def forward(self, *args: Any, **kwargs: Any) -> Any:
        return self.candidates[self._chosen](*args, **kwargs)

    def __getattr__(self, name: str) -> Any:
        """Has the attributes of the chosen module, which takes this one's place in the result."""
        try:
            return super().__getattr__(name)
        except AttributeError:
            if name.startswith("_") or name == "candidates":
                raise
            return getattr(self.candidates[self._chosen], name)

    def _parts(self) -> Iterator[tuple[str, nn.Module, Iterable[int]]]:
        return ((str(self._options[place]), one, [place]) for place, one in enumerate(self.candidates))

    def _plain(self, copied: Callable[[nn.Module], nn.Module]) -> nn.Module:
        return copied(self.candidates[self._chosen])

    def _text(self, place: int) -> str:
        if self._is_named:
            return str(self._options[place])
        module = self.candidates[place]
        inner = ", ".join(type(one).__name__ for one in module.children())
        details = "" if isinstance(module, _Choice) else module.extra_repr() or inner
        return f"{place}: {type(module).__name__}({details})"


class InputChoice(_Choice):
    """Takes a list of inputs, and passes some of them on.

    Args:
        n_candidates: The length of the list.
        n_chosen: How many are chosen. With None, any number above 0.
        reduction: How they are joined: `"sum"`, `"mean"`, `"concat"` along dimension 1, or `"none"` for a list.
        label: The name of the decision. Choices with one label go together. The default is the module's path.
    """

    def __init__(
        self, n_candidates: int, n_chosen: int | None = 1, reduction: str = "sum", *, label: str | None = None
    ) -> None:
        if not isinstance(n_candidates, int) or n_candidates < 1:
            raise ConfigurationError(f"n_candidates is {n_candidates!r:.80}. It must be the number of inputs.")
        sizes = range(1, n_candidates + 1)
        if n_chosen is not None and n_chosen not in sizes:
            raise ConfigurationError(f"n_chosen is {n_chosen!r:.80}. It must be 1 to {n_candidates}, or None.")
        if reduction not in _REDUCTIONS:
            raise ConfigurationError(f"reduction is {reduction!r:.80}. It must be one of {list(_REDUCTIONS)}.")
        ways = (itertools.combinations(range(n_candidates), size) for size in sizes if n_chosen in (None, size))
        subsets = [list(one) for one in itertools.islice(itertools.chain(*ways), _MOST_SUBSETS + 1)]
        if len(subsets) > _MOST_SUBSETS:
            raise ConfigurationError(
                f"InputChoice({n_candidates}, {n_chosen}) has more than {_MOST_SUBSETS} options. "
                "Use several smaller ones."
            )
        super().__init__(range(n_candidates) if n_chosen == 1 else subsets, label)
        self._count, self._subsets, self._reduction = n_candidates, subsets, reduction

    def forward(self, inputs: Sequence[Any]) -> Any:
        if len(inputs) != self._count:
            raise ValueError(f"InputChoice has received a list of {len(inputs)}. It needs a list of {self._count}.")
        return self._joined(inputs)

    def _joined(self, inputs: Any) -> Any:
        return _REDUCTIONS[self._reduction]([inputs[place] for place in self._subsets[self._chosen]])

    def _plain(self, copied: Callable[[nn.Module], nn.Module]) -> nn.Module:
        # torch.nn has no layer that picks from a list, and a class of ours would tie the result to this package.
        graph = fx.Graph()
        result = self._joined(fx.Proxy(graph.placeholder("inputs")))
        graph.output([one.node for one in result] if isinstance(result, list) else result.node)
        return fx.GraphModule(nn.Module(), graph)

    def _text(self, place: int) -> str:
        subset = self._subsets[place]
        return f"input{'s' * (len(subset) > 1)} {', '.join(map(str, subset))}"


class Repeat(_Choice):
    """Calls the first blocks one after another, as nn.Sequential does. The search chooses how many.

    Args:
        blocks: A function that builds the block with an index, a list of blocks, or one block. The copies of one block
            have weights of their own, but all make the same choices.
        depth: The least and the most blocks as in `(1, 4)`, a list of numbers, or one number.
        label: The name of the decision. Choices with one label go together. The default is the module's path.
    """

    def __init__(
        self,
        blocks: Callable[[int], nn.Module] | Iterable[nn.Module] | nn.Module,
        depth: int | Sequence[int],
        *,
        label: str | None = None,
    ) -> None:
        super().__init__(_depths(depth), label)
        most = max(self._options)
        if callable(blocks) and not isinstance(blocks, nn.ModuleList):
            blocks = [copy.deepcopy(blocks) if isinstance(blocks, nn.Module) else blocks(one) for one in range(most)]
        self.blocks = _modules("The blocks of Repeat", blocks)[:most]
        if len(self.blocks) < most:
            raise ConfigurationError(f"Repeat has {len(self.blocks)} blocks. Its depth {depth} needs {most}.")

    def forward(self, x: Any) -> Any:
        for block in self:
            x = block(x)
        return x

    def __len__(self) -> int:
        return int(self._options[self._chosen])

    def __iter__(self) -> Iterator[nn.Module]:
        return itertools.islice(self.blocks, len(self))

    def __getitem__(self, index: int | slice) -> nn.Module:
        return nn.Sequential(*self)[index]

    def _parts(self) -> Iterator[tuple[str, nn.Module, Iterable[int]]]:
        for index, block in enumerate(self.blocks):
            yield str(index), block, [place for place, depth in enumerate(self._options) if depth > index]

    def _plain(self, copied: Callable[[nn.Module], nn.Module]) -> nn.Module:
        return nn.Sequential(*map(copied, self))

    def _text(self, place: int) -> str:
        return f"{self._options[place]} block{'s' * (self._options[place] != 1)}"


def _modules(what: str, given: Any) -> nn.ModuleList:
    modules = list(given) if isinstance(given, Iterable) else []
    if not modules or not all(isinstance(one, nn.Module) for one in modules):
        raise ConfigurationError(
            f"{what} are {modules or given!r:.200}. They must be modules, as in [nn.ReLU(), nn.Identity()]."
        )
    return nn.ModuleList(modules)


def _depths(depth: Any) -> list[int]:
    given = list(depth) if isinstance(depth, (tuple, list, range)) else [depth]
    if all(isinstance(one, int) and one >= 0 for one in given):
        is_span = isinstance(depth, tuple) and len(given) == 2
        if any(depths := range(given[0], given[1] + 1) if is_span else given):
            return list(dict.fromkeys(depths))
    raise ConfigurationError(
        f"depth is {depth!r:.80}. It must be the least and the most blocks as in (1, 4), a list, or a number above 0."
    )
