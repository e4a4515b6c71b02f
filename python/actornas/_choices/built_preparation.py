"""Tries the function of search_model(), and finds the designs with which its search begins."""

from __future__ import annotations

import contextlib
import functools
import math
import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from time import monotonic
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import checks
from .._supernet.recipe import Choices
from .bounds import MEMORY, listed, load, unmet
from .built import BuiltNet
from .decisions import Decisions, is_number
from .factory import DECAY, RATE, Factory, TooLargeError, architecture_in
from .own_cost import CostError
from .prepared import Prepared
from .scaling import Load, Scaling, Shapes
from .screening import Screen, memory_of, most_numbers
from .setup import Setup
from .unread import Effects

Bound = Mapping[str, float]
Fault = Callable[[Choices, Exception], ConfigurationError]
_SIMILAR_DESIGNS, _DRAWS = 100, 12
_LEAST_WIDTH, _HALVINGS = 16, 12


class BuiltPreparation(Prepared):
    """Trains nothing that is beyond the bounds.

    Attributes:
        design: the user's design. If that cannot be built or run, it is the most similar one that was found.
        scaled: for each bound that can be met, the loosest first, the design that fills it.
        variants: further designs that fill a bound.
        baseline: the design, or its scaled version if it is beyond the bounds.
    """

    _net: BuiltNet

    def __init__(
        self, job: Setup, decisions: Decisions, given: Mapping[str, Any] | None, bounds: Sequence[Bound], end: float
    ) -> None:
        """`bounds` has those of each model, the loosest first.

        After the time `end`, it looks only for what the search needs.
        """
        self._factory: Factory = job.model
        self._decisions, self._source, self._end = decisions, random.Random(0), end
        self._tries = 0 if given is not None else _SIMILAR_DESIGNS
        self._measured: list[Mapping[str, float]] = []
        self._failure: ConfigurationError | None = None
        self.design = self._working(decisions.design(given or {}), self._factory.sketch, _constructor_fails)
        sample = self._sample()
        device, splits = self._device_of(sample, bounds[0]), job.data.splits()
        super().__init__(job, device, splits, BuiltNet(job, device, splits))
        self._screen = Screen(job, self._net, device, bounds[0])
        self.design = self._working(self.design, self._screen.costs, _model_fails)
        self.scaled: list[Choices] = []
        self.variants: list[Choices] = []
        self._scale(bounds, sample)
        self.baseline = self.design if self._fits({}, self.design) else self.scaled[0]
        self.usual = self._net.choices = self.scaled[len(self.scaled) // 2]
        self._usual_costs = self._screen.costs(self.usual)
        self._net.build()
        self._check_functions(f"the choices {self.usual}")
        self._time(self.usual, self.usual)
        Effects(self._factory.sketch, self._step_of).require_read(decisions, self.usual)

    def _working(self, design: Choices, attempt: Callable[[Choices], Any], fault: Fault) -> Choices:
        """Returns the design, or else a similar one with which the attempt raises nothing."""
        try:
            attempt(design)
        except ConfigurationError:
            raise
        except Exception as error:
            draws = [self._decisions.draw(self._source) for _ in range(self._tries)]
            near = [self._decisions.nearest(design | {name: one[name]}) for one in draws for name in one]
            for other in {repr(one): one for one in [*near[: self._tries], *draws]}.values():
                with contextlib.suppress(Exception):
                    attempt(other)
                    return other
            raise fault(design, error) from error
        return design

    def shapes(self, choices: Choices) -> Shapes | None:
        with contextlib.suppress(Exception):  # the constructor rejects these choices, or the device meta
            return [tuple(one.shape) for one in self._factory.sketch(choices).parameters()]
        return None

    def _sample(self) -> Choices:
        """Returns the design, or a narrower one if it is large and cannot be built on the device meta."""
        sizes = {name: value for name, value in self.design.items() if is_number(value) and value >= _LEAST_WIDTH}
        halved = ({name: value / 2**times for name, value in sizes.items()} for times in range(_HALVINGS))
        return next(filter(self.shapes, (self._decisions.nearest(self.design | one) for one in halved)), self.design)

    def _device_of(self, sample: Choices, bounds: Bound) -> Any:
        """A function that moves its model fails on the device meta, so only a real model shows where it goes."""
        most = most_numbers({**bounds, MEMORY: memory_of(torch.device("cpu"))})
        model, source = self._factory.sketch(sample), random.Random(0)
        for choices in sample, *(self._decisions.draw(source) for _ in range(_DRAWS)):
            with contextlib.suppress(Exception, TooLargeError):
                model = self._factory.build(choices, most=most) if model is None else model
        device = torch.device("meta") if model is None else checks.only_device(model)
        return torch.get_default_device() if device.type == "meta" else device

    def _step_of(self, choices: Choices) -> Any:
        """A model beyond the bounds is not built. Its costs describe it."""
        if self._screen.missed(costs := self._screen.costs(choices)):
            return costs
        return self._net.step_of(choices)

    def _load(self, bounds: Bound, choices: Choices) -> float | None:
        try:
            self._measured.append(self._screen.costs(choices))
        except CostError:
            if self._job.cost and self._job.cost.has_worked():
                return None
            raise
        except Exception as error:  # noqa: BLE001 - a constructor may reject its arguments with any exception
            if not self._failure and self.shapes(choices):
                self._failure = _model_fails(choices, error)
            return None
        return load(self._measured[-1], {**self._screen.bounds, **bounds})

    def _scale(self, bounds: Sequence[Bound], sample: Choices) -> None:
        if not bounds[0] and self._fits({}, self.design):
            self.scaled = [self.design]
            return
        scaling = Scaling(self._decisions, self.design, sample, self.shapes)
        loads = [functools.partial(self._load, one) for one in bounds]
        for own, load_of in zip(bounds, loads):
            if not (found := scaling.scaled(load_of) or next(self._others_within(own, scaling), None)):
                raise (not self.scaled and self._failure) or unmet(
                    own or {MEMORY: self._screen.bounds[MEMORY]}, self._measured
                )
            self.scaled.append(found)

        def in_time(load_of: Load) -> Load:
            return lambda choices: load_of(choices) if monotonic() < self._end else math.inf

        self.scaled = [scaling.filled(one, in_time(load_of)) for one, load_of in zip(self.scaled, loads)]
        self.variants = [
            scaling.filled(one, own) for own in map(in_time, loads) for one in scaling.with_other_depths(own)
        ]

    def _fits(self, bounds: Mapping[str, float], choices: Choices) -> bool:
        return (own := self._load(bounds, choices)) is not None and own <= 1

    def _others_within(self, bounds: Mapping[str, float], scaling: Scaling) -> Iterator[Choices]:
        """The design may have no sizes, or another option that is too expensive."""
        draws = (scaling.smallest(self._decisions.draw(self._source)) for _ in range(_SIMILAR_DESIGNS))
        for one in self.design, *draws:
            if self._fits(bounds, one):
                yield scaling.scaled(functools.partial(self._load, bounds), one) or one

    def fault_of(self, choices: Choices) -> str:
        """Says why a design cannot compete, or returns an empty text."""
        try:
            costs = self._screen.costs(choices)
        except Exception as error:  # noqa: BLE001 - a constructor may reject its arguments with any exception
            return f"fails with {error!r:.300}"
        beyond = self._screen.missed(costs)
        return f"has {listed(costs, beyond)}, which is beyond the bounds" if beyond else ""

    def _large(self) -> Choices:
        self._net.choices = {name: value for name, value in self.scaled[0].items() if name != RATE}
        return self._net.choices


def _constructor_fails(choices: Choices, error: Exception) -> ConfigurationError:
    advice = "It receives one dict, as in lambda choices: Net(**choices)."
    if wanted := [name for name in (RATE, DECAY) if name in choices and name in str(error)]:
        advice = (
            f"The function does not get {wanted[0]}, because the call sets the optimizer with that decision. "
            "If the model needs such an argument, pass it a constant."
        )
    return ConfigurationError(
        f"The function fails with the choices {architecture_in(choices)}: {error!r:.300}. {advice}"
    )


def _model_fails(choices: Choices, error: Exception) -> ConfigurationError:
    hint = checks.hint(error) or "loss receives the model and one batch, as in loss(model, batch)."
    return ConfigurationError(f"The model or loss fails with the choices {choices}: {error!r:.300}. {hint}")
