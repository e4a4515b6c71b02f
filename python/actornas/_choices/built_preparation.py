"""Tries the function of search_model(), and finds the designs with which its search begins."""

from __future__ import annotations

import contextlib
import functools
import random
from collections.abc import Iterator, Mapping
from time import monotonic
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import checks
from .._supernet.recipe import Choices
from .bounds import MEMORY, Bounds, listed, load, unmet
from .built import BuiltNet
from .decisions import Decisions, is_number
from .factory import RATE, Factory
from .own_cost import CostError
from .prepared import Prepared
from .scaling import Scaling, Shapes
from .screening import Screen
from .setup import Setup

_DRAWS_FOR_DESIGN, _DRAWS_FOR_BOUND, _DRAWS_FOR_SHARE = 200, 30, 12


class BuiltPreparation(Prepared):
    """Trains nothing that is beyond the bounds.

    Attributes:
        design: the user's design. If the constructor rejects it, it is the most similar one that was found.
        scaled: for each bound that can be met, the loosest first, the design that fills it.
        variants: further designs that fill a bound.
        baseline: the design, or its scaled version if it is beyond the bounds.
    """

    _net: BuiltNet

    def __init__(self, job: Setup, decisions: Decisions, given: Mapping[str, Any] | None, end: float) -> None:
        """After the time `end`, it looks only for the designs that the search needs."""
        self._factory: Factory = job.model
        self._decisions, self._source, self._end = decisions, random.Random(0), end
        self._measured: list[Mapping[str, float]] = []
        self.design = self._buildable(decisions.design(given or {}), is_given=given is not None)
        device, splits = self._device_of(self.design), job.data.splits()
        super().__init__(job, device, splits, BuiltNet(job, device, splits))
        self._screen = Screen(job, self._net, device)
        self._require_costs(self.design)
        self.scaled: list[Choices] = []
        self.variants: list[Choices] = []
        self._scale(job.bounds or Bounds())
        self.baseline = self.design if load(self._screen.costs(self.design), self._screen.bounds) <= 1 else self.scaled[0]
        self.usual = self._net.choices = self.scaled[len(self.scaled) // 2]
        self._usual_costs = self._screen.costs(self.usual)
        self._net.build()
        self._check_functions(f"the choices {self.usual}")
        self._time(self.usual, self.usual)

    def _buildable(self, design: Choices, is_given: bool) -> Choices:
        try:
            self._factory.sketch(design)
        except ConfigurationError:
            raise
        except Exception as error:
            draws = [] if is_given else [self._decisions.draw(self._source) for _ in range(_DRAWS_FOR_DESIGN)]
            near = [self._decisions.nearest(design | {name: one[name]}) for one in draws for name in one]
            different = {repr(one): one for one in [*near[:_DRAWS_FOR_DESIGN], *draws]}
            if other := next(filter(self.shapes, different.values()), None):
                return other
            raise ConfigurationError(
                f"The function fails with the choices {design}{', and with all others that were tried' * bool(draws)}: "
                f"{error!r:.300}. It receives one dict, as in lambda choices: Net(**choices)."
            ) from error
        return design

    def shapes(self, choices: Choices) -> Shapes | None:
        with contextlib.suppress(Exception):  # the constructor rejects these choices
            return [tuple(one.shape) for one in self._factory.sketch(choices).parameters()]
        return None

    def _device_of(self, design: Choices) -> Any:
        """A large design that cannot be built on meta may name a device, which the smallest one then shows."""
        model = self._factory.sketch(design)
        if model is None:
            least = {name: 0 for name, value in design.items() if is_number(value)}
            with contextlib.suppress(Exception):
                model = self._factory.sketch(self._decisions.nearest(design | least))
        device = torch.device("meta") if model is None else checks.only_device(model)
        return torch.get_default_device() if device.type == "meta" else device

    def _require_costs(self, design: Choices) -> None:
        try:
            self._screen.costs(design)
        except ConfigurationError:
            raise
        except Exception as error:
            hint = checks.hint_on_types(error) or "It receives the model and one batch, as in loss(model, batch)."
            raise ConfigurationError(f"The model or loss fails with the choices {design}: {error!r:.300}. {hint}") from error

    def _load(self, bounds: Mapping[str, float], choices: Choices) -> float | None:
        try:
            self._measured.append(self._screen.costs(choices))
        except Exception as error:  # a constructor may reject its arguments with any exception
            if isinstance(error, CostError) and not self.scaled:
                raise
            return None
        return load(self._measured[-1], self._screen.bounds | dict(bounds))

    def _scale(self, bounds: Bounds) -> None:
        if not bounds.loosest and self._fits({}, self.design):
            self.scaled = [self.design]
            return
        scaling = Scaling(self._decisions, self.design, self.shapes)
        loads = [functools.partial(self._load, one) for one in bounds.each()]
        for own, load_of in zip(bounds.each(), loads):
            if not (found := scaling.scaled(load_of) or next(self._others_within(own, scaling), None)):
                raise unmet(own or {MEMORY: self._screen.bounds[MEMORY]}, self._measured)
            self.scaled.append(found)

        def in_time(load_of: Any) -> Any:
            return lambda choices: load_of(choices) if monotonic() < self._end else 2

        self.scaled = [scaling.filled(one, in_time(load_of)) for one, load_of in zip(self.scaled, loads)]
        self.variants = [scaling.filled(one, own) for own in map(in_time, loads) for one in scaling.with_other_depths(own)]

    def _fits(self, bounds: Mapping[str, float], choices: Choices) -> bool:
        return (own := self._load(bounds, choices)) is not None and own <= 1

    def _others_within(self, bounds: Mapping[str, float], scaling: Scaling) -> Iterator[Choices]:
        """The design may have no sizes, or another option that is too expensive."""
        draws = (scaling.smallest(self._decisions.draw(self._source)) for _ in range(_DRAWS_FOR_BOUND))
        for one in self.design, *draws:
            if self._fits(bounds, one):
                yield scaling.scaled(functools.partial(self._load, bounds), one) or one

    def fault_of(self, choices: Choices) -> str:
        """Says why a design cannot compete, or returns an empty text."""
        try:
            costs = self._screen.costs(choices)
        except Exception as error:  # noqa: BLE001 - a constructor may reject its arguments with any exception
            return f"fails with {error!r:.300}"
        beyond = [name for name, bound in self._screen.bounds.items() if costs.get(name, 0) > bound]
        return f"has {listed(costs, beyond)}, which is beyond the bounds" if beyond else ""

    def accepted_share(self) -> float:
        """Estimates the share of the space that the constructor accepts."""
        draws = (self._decisions.draw(self._source) for _ in range(_DRAWS_FOR_SHARE) if monotonic() < self._end)
        accepted = [True, *(self.shapes(one) is not None for one in draws)]
        return sum(accepted) / len(accepted)

    def _large(self) -> Choices:
        self._net.choices = {name: value for name, value in self.scaled[0].items() if name != RATE}
        return self._net.choices
