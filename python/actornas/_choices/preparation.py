"""Tries a model's choices before a search, and finds each reason against it at once."""

from __future__ import annotations

import contextlib
import math
import random
from collections.abc import Callable, Iterator, Mapping
from time import monotonic
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .._client.launcher import ConfigurationError
from .._job import checks
from .._supernet.recipe import Choices
from .._supernet.torch_tensors import to_device
from ..nn import _Choice
from . import lazy
from .bounds import COST, FLOPS, LATENCY, PARAMETERS, listed, load, unmet
from .costs import Estimate, Probe
from .job import Job
from .own_cost import CostError
from .prepared import Prepared
from .space import Architecture, ModelSpace, holds
from .supernet import Supernet
from .unread import requiring_calls

_LEAST_PROBES, _MOST_PROBES = 12, 150
_PROBES_OF_OWN_COST = 7
_PROBING_SECONDS = 5
_DESCENTS = 10
_DRAWS_FOR_RATE = 4


def initialized(model: Any, initialize: Callable[[Any], None]) -> Any:
    """Returns the model, or a copy in which its lazy layers have their sizes."""
    if isinstance(model, torch.nn.Module) and any(lazy.names_in(model)):
        try:
            initialize(model := ModelSpace(model).copy_on(None))
        except ConfigurationError:
            raise
        except Exception as error:
            raise ConfigurationError(
                f"loss fails while the lazy layers get their sizes: {error!r:.300}. "
                "Each keeps one size for all choices."
            ) from error
    return model


def device_of(model: Any) -> Any:
    """Checks that a model can be searched, and returns where it is."""
    space, known = ModelSpace(model), set(model.modules())
    for module in (one for owner in known for one in pytree.tree_leaves(vars(owner))):
        if isinstance(module, torch.nn.Module) and module not in known and ModelSpace(module).options:
            raise ConfigurationError(
                "The model keeps a choice in a plain list or dict. Use nn.ModuleList or ModuleDict."
            )
    if not space.options:
        raise ConfigurationError(
            "The model has nothing to choose. It needs a LayerChoice, InputChoice or Repeat of actornas.nn with "
            "several options, as an attribute or in a container of torch.nn."
        )
    if any(one._forward_hooks or one._forward_pre_hooks for one in model.modules() if isinstance(one, _Choice)):
        raise ConfigurationError("A choice has a hook, which the result would lose. Register it on the candidates.")
    return checks.only_device(model)


@contextlib.contextmanager
def guarded(model: Any) -> Iterator[None]:
    """Rejects each call of the choices in the user's own model, because the search trains only copies of it."""

    def reject(*_: Any) -> None:
        raise ConfigurationError(
            "loss, evaluate or forward calls your original model, but the search trains a copy. Let both functions use "
            "the model that they receive. In the model, replace each lambda or closure that uses self by a method."
        )

    with contextlib.ExitStack() as hooks:
        for module in model.modules():
            if module is model or isinstance(module, _Choice):
                hooks.enter_context(module.register_forward_pre_hook(reject))
        yield


class Preparation(Prepared):
    """Runs each candidate and block of a copy of the model.

    Attributes:
        estimates: the cost of any architecture, by measure.
        usual: an architecture within the bounds.
    """

    def __init__(self, job: Job, device: Any, bounds: Mapping[str, float], is_local: bool) -> None:
        splits = job.data.splits()
        super().__init__(job, device, splits, Supernet(job, device, splits))
        # Workers on other devices may meet a latency that this one misses.
        self._bounds = {measure: bound for measure, bound in bounds.items() if is_local or measure != LATENCY}
        self._source = random.Random(0)
        self._net.build()
        self._measures = [FLOPS, PARAMETERS, *[LATENCY] * (LATENCY in bounds)]
        self._check_functions("the first choices")
        self._check_plain_module()
        self._run = self._net.runner(self.space.model)
        self.estimates = self._estimate()
        if job.cost:
            self.estimates[COST] = self._estimate_own_cost()
        self.usual = self._within(self._bounds)
        self._usual_costs = {measure: one.of(self.usual) for measure, one in self.estimates.items()}
        choices = self.space.choices
        with requiring_calls(self.space, self._run_all_branches):
            self._time(choices(self.usual), choices(self.space.architecture({})), [*map(choices, self._covering())])

    @property
    def space(self) -> ModelSpace:
        return self._net.space

    @torch.no_grad()
    def _run_all_branches(self, step: int) -> None:
        """Odd steps are in training mode, and the others also call `evaluate`."""
        [batch] = self.splits["train"].minibatches(0, [step], self._job.data.batch_size)
        for architecture in self._covering():
            self._net.select(self.space.choices(architecture))
            with contextlib.suppress(Exception):  # the search names each such architecture that it meets
                if step % 2:
                    self._job.task.loss(self.space.model.train(), to_device(batch, self.device))
                else:
                    self._job.task.numbers(self.space.model.eval(), to_device(batch, self.device))
        self.space.model.eval()

    def _check_plain_module(self) -> None:
        try:
            self._numbers(self.space.plain(self.space.architecture({})))
        except Exception as error:
            raise ConfigurationError(
                f"The model fails when the chosen layers replace its choices: {error!r:.300}. "
                "Call a choice, and do not read its candidates, blocks or label."
            ) from error

    def _estimate(self) -> dict[str, Estimate]:
        probes = [self._probe(one) for one in self._covering()]

        def fitted(count: int) -> dict[str, Estimate]:
            end = monotonic() + _PROBING_SECONDS
            while len(probes) < count and monotonic() < end:
                if self._runs(drawn := self.space.draw(self._source)):
                    probes.append(self._probe(drawn))
            return {measure: Estimate(self.space, measure, probes) for measure in self._measures}

        estimates = fitted(_LEAST_PROBES)
        is_exact = all(one.is_additive for measure, one in estimates.items() if measure in self._bounds)
        return estimates if is_exact else fitted(_MOST_PROBES)

    def _estimate_own_cost(self) -> Estimate:
        """The function may be slow, so it sees only a few architectures from the smallest to the largest."""
        first = self.space.architecture({})
        samples = [(first, self._net.own_cost(self.space.choices(first)))]
        drawn = sorted((self.space.draw(self._source) for _ in range(_MOST_PROBES)), key=self.estimates[FLOPS].of)
        for one in (
            drawn[place * (len(drawn) - 1) // (_PROBES_OF_OWN_COST - 1)] for place in range(_PROBES_OF_OWN_COST)
        ):
            with contextlib.suppress(CostError):  # the search names each such architecture that it meets
                if self._runs(one):
                    samples.append((one, self._net.own_cost(self.space.choices(one))))
        return Estimate.of_own_cost(self.space, [self.estimates[FLOPS], self.estimates[PARAMETERS]], samples)

    def _covering(self) -> Iterator[Architecture]:
        """Yields a few architectures that run all branches between them."""
        missing = [one.when for one in self.space.branches]
        while missing:
            self._source.shuffle(missing)
            allowed = {name: frozenset(range(len(options))) for name, options in self.space.options.items()}
            for when in missing:
                if all(allowed[name] & places for name, places in when.items()):
                    allowed |= {name: allowed[name] & places for name, places in when.items()}
            architecture = {name: self._source.choice(sorted(places)) for name, places in allowed.items()}
            if not self._works(architecture):
                architecture = self.space.architecture({}) | {name: min(places) for name, places in missing[0].items()}
            missing = [when for when in missing if not holds(when, architecture)]
            yield architecture

    def _works(self, architecture: Architecture) -> bool:
        """A layer that works in place may spoil only the backward pass."""
        return self._runs(architecture) and not self._net.failure(self.space.choices(architecture))

    def _runs(self, architecture: Architecture) -> bool:
        try:
            self.space.select(architecture)
            with torch.no_grad():
                self._run(self.space.model.eval())
        except Exception:  # noqa: BLE001 - the search names each such architecture that it meets
            return False
        return True

    def _probe(self, architecture: Architecture) -> Probe:
        try:
            branches = self.space.select(architecture)
            costs = {measure: self._net.meter.by_branch(measure, branches) for measure in self._measures}
        except Exception as error:
            raise self._failure(architecture, error) from error
        return Probe(architecture, frozenset(self.space.choices(architecture)), costs)

    def _failure(self, architecture: Architecture, error: Exception) -> ConfigurationError:
        """Returns to the first choices wherever the model still fails with them, so that only the cause remains."""
        for name in (name for name, place in architecture.items() if place):
            try:
                branches = self.space.select({**architecture, name: 0})
                self._net.meter.total(FLOPS, branches)
            except Exception as again:  # noqa: BLE001 - a wrong size may raise anything in the user's code
                architecture, error = {**architecture, name: 0}, again
        cause = {name: option for name, option in self.space.choices(architecture).items() if architecture[name]}
        return ConfigurationError(
            f"The model fails with the choices {cause}: {error!r:.300}. "
            "Each option must work among the first choices. If two choices depend on each other, give them one label."
        )

    def _within(self, bounds: Mapping[str, float], start: Architecture | None = None) -> Architecture:
        """Returns an architecture that really meets the bounds."""
        closest: list[dict[str, float]] = []
        for attempt in range(_DESCENTS):
            origin = start if start and attempt < _DESCENTS / 2 else self.space.draw(self._source)
            # An estimate can be too low, so each second attempt goes as far as it can.
            architecture = self._descend(origin, bounds, attempt % 2 == 0)
            if not self._works(architecture):
                architecture = self.space.architecture({})
            with contextlib.suppress(*[CostError] * (attempt < _DESCENTS - 1)):
                closest.append(self._costs(architecture))
                if load(closest[-1], bounds) <= 1:
                    return architecture
        raise unmet(bounds, closest)

    def scaled(self, bounds: Mapping[str, float]) -> Architecture:
        """Returns the first choices, with cheaper options as far as the bounds need them."""
        first = self.space.architecture({})
        known = {measure: bound for measure, bound in bounds.items() if measure in self._bounds}
        return first if load(self._costs(first), known) <= 1 else self._within(known, first)

    def _costs(self, architecture: Architecture) -> dict[str, float]:
        own = {COST: self._net.own_cost(self.space.choices(architecture))} if COST in self._bounds else {}
        branches = self.space.select(architecture)
        self.space.model.eval()
        return {measure: self._net.meter.total(measure, branches) for measure in self._bounds if measure != COST} | own

    def fault_of(self, choices: Mapping[str, Any]) -> str:
        """Says why a design cannot compete, or returns an empty text."""
        if not self._works(architecture := self.space.architecture(choices)):
            return f"fails with {self._net.failure(dict(choices))!r:.300}"
        costs = self._costs(architecture)
        return f"has {listed(costs)}, which is beyond the bounds" if load(costs, self._bounds) > 1 else ""

    def _descend(self, architecture: Architecture, bounds: Mapping[str, float], enough: float) -> Architecture:
        def load_of(one: Architecture) -> float:
            return load({measure: self.estimates[measure].of(one) for measure in bounds}, bounds)

        moves = [(name, place) for name, options in self.space.options.items() for place in range(len(options))]
        before, now = math.inf, load_of(architecture)
        while enough < now < before:
            before = now
            for name, place in self._source.sample(moves, len(moves)):
                if now > enough and (lower := load_of({**architecture, name: place})) <= now:
                    architecture, now = {**architecture, name: place}, lower
        return architecture

    def _large(self) -> Choices:
        drawn = (self._descend(self.space.draw(self._source), self._bounds, 1) for _ in range(_DRAWS_FOR_RATE))
        return self.space.choices(max([self.usual, *filter(self._works, drawn)], key=self.estimates[FLOPS].of))
