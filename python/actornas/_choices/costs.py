"""Measures what an architecture costs, and estimates the cost of any other one from its branches."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import itertools
import statistics
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import torch

from .._job.timing import seconds_of, wait_for
from .._supernet.flop_counter import counted
from .bounds import FLOPS, LATENCY
from .space import Architecture, Branch, Condition, ModelSpace, holds

LATENCY_ROUNDS = 7


class Meter:
    """Measures the selected architecture, which `run` computes for some rows. The model must be in evaluation mode."""

    def __init__(self, run: Callable[[], Any], rows: int, device: Any) -> None:
        self._run, self._rows, self._device = run, rows, device

    @torch.no_grad()
    def total(self, measure: str, branches: Sequence[Branch]) -> float:
        if measure == LATENCY:
            return 1000 * seconds_of([self._run], self._device, LATENCY_ROUNDS)[0]
        return round(sum(self.by_branch(measure, branches).values()))

    @torch.no_grad()
    def by_branch(self, measure: str, branches: Sequence[Branch]) -> dict[Branch, float]:
        """Returns the cost of each running branch, without that of the branches in it."""
        if measure == LATENCY:
            self._run()  # the first call chooses kernels
            return self._divided(branches, self._milliseconds)
        if measure == FLOPS:
            with counted() as total:
                return {branch: count / self._rows for branch, count in self._divided(branches, total).items()}
        costs, seen = {}, set[Any]()
        for branch in branches:
            own = {one for module in branch.modules for one in module.parameters(recurse=False)} - seen
            costs[branch] = float(sum(one.numel() for one in own))
            seen |= own
        return costs

    def _milliseconds(self) -> float:
        wait_for(self._device)
        return 1000 * time.perf_counter()

    def _divided(self, branches: Sequence[Branch], read: Callable[[], float]) -> dict[Branch, float]:
        costs, entered, last = dict.fromkeys(branches, 0.0), [branches[0]], 0.0

        def turn(inner: Branch | None, *_: Any) -> None:
            nonlocal last
            now = read()
            costs[entered[-1]] += now - last
            last = now
            if inner:
                entered.append(inner)
            else:
                entered.pop()

        with contextlib.ExitStack() as hooks:
            for branch in (one for one in branches[1:] if not isinstance(one.modules[0], torch.jit.ScriptModule)):
                hooks.enter_context(branch.modules[0].register_forward_pre_hook(functools.partial(turn, branch)))
                hooks.enter_context(branch.modules[0].register_forward_hook(functools.partial(turn, None)))
            last = read()
            self._run()
            turn(None)
        return costs


@dataclasses.dataclass
class Probe:
    """The measured costs of an architecture's branches, by measure."""

    architecture: Architecture
    active: frozenset[str]
    costs: Mapping[str, Mapping[Branch, float]]


class Estimate:
    """A sum of conditional terms.

    A branch usually has one cost. If other decisions change it, as an earlier stride does, a regression tree finds
    them.

    Attributes:
        is_additive: whether each branch has had one cost.
    """

    def __init__(self, space: ModelSpace, measure: str, probes: Sequence[Probe]) -> None:
        self.terms: list[tuple[Condition, float]] = []
        counted_measure = FLOPS if measure == LATENCY else measure  # times are too noisy to tell what changes them
        for branch in space.branches:
            own = [(one, one.costs[counted_measure][branch]) for one in probes if branch in one.costs[measure]]
            for when, leaf in _leaves(space, branch.when, own):
                self.terms.append((when, statistics.median(one.costs[measure][branch] for one, _ in leaf)))
        self.is_additive = len(self.terms) == len(space.branches)

    def of(self, architecture: Architecture) -> float:
        return sum(value for when, value in self.terms if holds(when, architecture))

    @staticmethod
    def of_own_cost(
        space: ModelSpace, parts: Sequence[Estimate], samples: Sequence[tuple[Architecture, float]]
    ) -> Estimate:
        """Fits a sum of a constant, the number of modules and other estimates to measured costs.

        No factor is negative.
        """
        modules = [(one.when, float(len(one.modules))) for one in space.branches]
        tables: list[list[tuple[Condition, float]]] = [[({}, 1.0)], modules, *(one.terms for one in parts)]
        rows = [[sum(value for when, value in table if holds(when, one)) for table in tables] for one, _ in samples]
        features, costs = (
            torch.tensor(one, dtype=torch.float64, device="cpu") for one in (rows, [[cost] for _, cost in samples])
        )
        scales = features.amax(0).clamp(min=1)
        fits = []
        for used in (
            list(one) for count in range(len(tables)) for one in itertools.combinations(range(len(tables)), count + 1)
        ):
            factors = torch.linalg.lstsq((features / scales)[:, used], costs).solution.clamp(min=0) / scales[used, None]
            fits.append((float((features[:, used] @ factors - costs).norm()), used, factors.flatten().tolist()))
        _, used, found = min(fits)
        fitted = Estimate.__new__(Estimate)
        fitted.terms = [(when, factor * value) for place, factor in zip(used, found) for when, value in tables[place]]
        fitted.is_additive = True
        return fitted


_Samples = list[tuple[Probe, float]]


def _leaves(space: ModelSpace, when: Condition, samples: _Samples) -> Iterator[tuple[Condition, _Samples]]:
    def sides(split: tuple[str, int]) -> list[_Samples]:
        name, place = split
        return [[one for one in samples if (one[0].architecture[name] == place) == side] for side in (True, False)]

    differ = len({cost for _, cost in samples}) > 1
    names = [name for name in space.options if differ and all(name in one.active for one, _ in samples)]
    places = {name: sorted({one.architecture[name] for one, _ in samples}) for name in names}
    splits = [(name, place) for name in names if len(places[name]) > 1 for place in places[name]]
    if not splits:
        yield when, samples
        return
    name, place = min(splits, key=lambda split: sum(map(_squared_error, sides(split))))
    others = when.get(name, frozenset(range(len(space.options[name])))) - {place}
    for allowed, side in zip((frozenset([place]), others), sides((name, place))):
        yield from _leaves(space, {**when, name: allowed}, side)


def _squared_error(samples: _Samples) -> float:
    mean = statistics.fmean(cost for _, cost in samples)
    return sum((cost - mean) ** 2 for _, cost in samples)
