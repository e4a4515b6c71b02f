"""Reads the search space from the choices in a model, and sets the model to one of its architectures."""

from __future__ import annotations

import copy
import dataclasses
import json
import random
from collections.abc import Collection, Mapping
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job.copies import deep_copy, like, tensors_in
from .._supernet.recipe import Choices
from ..nn import _Choice

Condition = dict[str, frozenset[int]]
"""The places of the options that some decisions must have."""
Architecture = dict[str, int]
"""The place of each decision's option, whether the decision is active or not."""


@dataclasses.dataclass(eq=False)
class Branch:
    """The whole model, a candidate or a block.

    Attributes:
        when: the condition under which it runs.
        modules: its root and all modules in it, except those of inner branches.
    """

    path: str
    when: Condition
    modules: list[Any] = dataclasses.field(default_factory=list)


@dataclasses.dataclass
class Site:
    """A choice at one place of the model."""

    path: str
    decision: str
    choice: _Choice
    branch: Branch


def holds(condition: Condition, architecture: Architecture) -> bool:
    return all(architecture[name] in places for name, places in condition.items())


class ModelSpace:
    """The decisions of one model.

    Attributes:
        options: those of each decision, in the order of the model. An outer choice comes before the inner ones.
        branches: all that can run, beginning with the whole model.
        sites: all its choices.
    """

    def __init__(self, model: Any) -> None:
        if not isinstance(model, torch.nn.Module):
            raise ConfigurationError(f"model is {model!r:.80}. It must be an instance of torch.nn.Module.")
        self.model = model
        self.options: dict[str, list[Any]] = {}
        self.branches = [Branch("", {})]
        self.sites: list[Site] = []
        self._names: dict[str, str] = {}
        self._labels = {one.label for one in model.modules() if isinstance(one, _Choice)}
        self._visit(model, "", self.branches[0])
        self._conditions = {name: self._condition_of(name) for name in self.options}

    def _visit(self, module: Any, path: str, branch: Branch) -> None:
        branch.modules.append(module)
        prefix = f"{path}." if path else ""
        if not isinstance(module, _Choice):
            for name, child in module._modules.items():
                if child is not None:
                    self._visit(child, prefix + name, branch)
            return
        site = Site(path or "model", self._name(module, path or "model"), module, branch)
        self._add(site)
        options = self.options.get(site.decision, module._options)
        everything = frozenset(range(len(options)))
        for name, part, own in module._parts():
            places = branch.when.get(site.decision, everything) & {options.index(module._options[one]) for one in own}
            if places:
                when = branch.when if places == everything else {**branch.when, site.decision: places}
                self.branches.append(Branch(prefix + name, when))
                self._visit(part, prefix + name, self.branches[-1])

    def _name(self, choice: _Choice, path: str) -> str:
        if choice.label is None and choice._identity not in self._names:
            while path in self._labels or path in self._names.values():
                path += "_"
            self._names[choice._identity] = path
        return choice.label or self._names[choice._identity]

    def _add(self, site: Site) -> None:
        self.sites.append(site)
        first = next(one for one in self.sites if one.decision == site.decision)
        if sorted(map(json.dumps, first.choice._options)) != sorted(map(json.dumps, site.choice._options)):
            raise ConfigurationError(
                f"The label {site.decision!r} has the options {first.choice._options} at {first.path}, but "
                f"{site.choice._options} at {site.path}. Choices with one label must have the same options."
            )
        if len(first.choice._options) > 1:
            self.options[site.decision] = first.choice._options

    def _condition_of(self, name: str) -> Condition:
        """Returns what all places of a decision require.

        Exact alternatives would each become a decision of their own.
        """
        ways = [one.branch.when for one in self.sites if one.decision == name]
        common = (other for other in ways[0] if all(other in way for way in ways))
        allowed = {other: frozenset(place for way in ways for place in way[other]) for other in common}
        return {other: places for other, places in allowed.items() if len(places) < len(self.options[other])}

    def when(self, condition: Condition) -> dict[str, list[Any]]:
        """Returns a condition as the configuration has it."""
        return {name: [self.options[name][place] for place in sorted(places)] for name, places in condition.items()}

    def decisions(self) -> list[dict[str, Any]]:
        """Returns the value of `search-space.decisions`."""
        return [
            {"name": name, "choices": self.options[name], **({"when": self.when(condition)} if condition else {})}
            for name, condition in self._conditions.items()
        ]

    def draw(self, source: random.Random) -> Architecture:
        return {name: source.randrange(len(options)) for name, options in self.options.items()}

    def choices(self, architecture: Architecture) -> Choices:
        """Returns the options of the active decisions."""
        return {
            name: self.options[name][architecture[name]]
            for name, condition in self._conditions.items()
            if holds(condition, architecture)
        }

    def architecture(self, choices: Mapping[str, Any]) -> Architecture:
        """A decision that the choices lack gets its first option."""
        for name, option in choices.items():
            if name not in self.options:
                raise ConfigurationError(f"The model has no decision {name!r}. It has {list(self.options)!r:.300}.")
            if option not in self.options[name]:
                raise ConfigurationError(f"The choice for {name!r} is {option!r}. It must be in {self.options[name]}.")
        return {name: own.index(choices[name]) if name in choices else 0 for name, own in self.options.items()}

    def select(self, architecture: Architecture) -> list[Branch]:
        """Makes the model compute an architecture. Returns the branches that then run."""
        for site in self.sites:
            if options := self.options.get(site.decision):
                vars(site.choice)["_chosen"] = site.choice._options.index(options[architecture[site.decision]])
        return [one for one in self.branches if holds(one.when, architecture)]

    def plain(self, architecture: Architecture, device: Any = None) -> Any:
        """Returns a copy of the model in which the chosen layers replace each choice."""
        running = self.select(architecture)
        memo = _copied_tensors(self.model, device, self._idle_parameters(running))
        for site in reversed(self.sites):
            if site.branch in running and id(site.choice) not in memo:
                made = memo[id(site.choice)] = site.choice._plain(lambda module: copy.deepcopy(module, memo))
                made.training &= site.choice.training
        return deep_copy(self.model, memo)

    def _idle_parameters(self, running: list[Branch]) -> set[Any]:
        def of(branches: list[Branch]) -> set[Any]:
            return {one for branch in branches for module in branch.modules for one in module._parameters.values()}

        return of(self.branches) - of(running)

    def copy_on(self, device: Any) -> Any:
        """Returns a copy of the model with all its choices, and with the modes of its modules."""
        return deep_copy(self.model, _copied_tensors(self.model, device))

    def places(self, architecture: Architecture) -> list[dict[str, str]]:
        """Says what an architecture has at each place, beside the first choices. An absent place has an empty text."""

        def texts(one: Architecture) -> list[str]:
            running = self.select(one)
            return [site.choice._text(site.choice._chosen) * (site.branch in running) for site in self.sites]

        return [
            {"path": site.path, "decision": site.decision, "chosen": chosen, "first": first}
            for site, first, chosen in zip(self.sites, texts(self.architecture({})), texts(architecture))
            if site.decision in self.options and (chosen or first)
        ]


def _copied_tensors(model: Any, device: Any, omitted: Collection[Any] = frozenset()) -> dict[int, Any]:
    # deepcopy itself rejects a tensor that has a gradient function, such as a stored attention map.
    return {id(one): _copied(one, device) for one in tensors_in(model) if one not in omitted}


def _copied(tensor: Any, device: Any) -> Any:
    kind: Any = type(tensor)
    if torch.nn.parameter.is_lazy(tensor):
        return kind(tensor.requires_grad, device or tensor.device, tensor.dtype)
    return like(tensor, tensor.detach().to(device, copy=True))
