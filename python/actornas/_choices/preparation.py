"""Tries a model's choices before a search, and finds each reason against it at once."""

from __future__ import annotations

import contextlib
import functools
import math
import random
from collections.abc import Iterator, Mapping
from pathlib import Path
from time import monotonic
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .._client.launcher import ConfigurationError
from .._job import checks
from .._job.copies import return_memory
from .._job.table import short
from .._job.timing import seconds_of
from .._supernet.torch_gradients import NO_GRADIENT
from .._supernet.torch_learner import TorchLearner
from .._supernet.torch_tensors import to_device
from .._supernet.totals import Numbers
from ..nn import _Choice
from . import files, learning_rate
from .costs import FLOPS, LATENCY, PARAMETERS, Estimate, Probe
from .job import Job
from .matrix_steps import affordable_size
from .space import Architecture, ModelSpace, holds
from .supernet import Supernet

_LEAST_PROBES, _MOST_PROBES = 12, 150
_PROBING_SECONDS = 5
_DESCENTS = 10
_DRAWS_FOR_RATE = 4
_TIMED_STEPS = 3
_LATENCY_ROUNDS = 9
_SMALL_MODEL, _LONG_STEP, _FLOPS_PER_WEIGHT = 2e6, 1e7, 200


def device_of(model: Any) -> Any:
    """Checks that a model can be searched, and returns where it is."""
    space, known = ModelSpace(model), set(model.modules())
    for module in (one for owner in known for one in pytree.tree_leaves(vars(owner))):
        if isinstance(module, torch.nn.Module) and module not in known and ModelSpace(module).options:
            raise ConfigurationError("The model keeps a choice in a plain list or dict. Use nn.ModuleList or ModuleDict.")
    if not space.options:
        raise ConfigurationError(
            "The model has nothing to choose. It needs a LayerChoice, InputChoice or Repeat of actornas.nn with "
            "several options, as an attribute or in a container of torch.nn."
        )
    if any(map(torch.nn.parameter.is_lazy, model.parameters())):
        raise ConfigurationError("The model has lazy layers, whose shapes could depend on a choice. Give their sizes.")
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


class Preparation:
    """Runs each candidate and block of a copy of the model.

    Attributes:
        estimates: the cost of any architecture, by measure.
        usual: an architecture within the bounds.
        step_seconds: the time of its training step.
        baseline_seconds: that for the first choices.
        validation_seconds: the time of a pass over the validation data.
    """

    def __init__(self, job: Job, device: Any, bounds: Mapping[str, float], is_local: bool) -> None:
        self._job, self._device = job, device
        # Workers on other devices may meet a latency that this one misses.
        self._bounds = {measure: bound for measure, bound in bounds.items() if is_local or measure != LATENCY}
        self._source = random.Random(0)
        self.splits = job.data.splits()
        self._net = Supernet(job, device, self.splits)
        self._net.build()
        self._measures = [FLOPS, PARAMETERS, *[LATENCY] * (LATENCY in bounds)]
        self._check_functions()
        self._run = self._net.runner(self.space.model)
        self.estimates = self._estimate()
        self.usual = self._within_bounds()
        self._time(self.space.choices(self.usual))

    @property
    def space(self) -> ModelSpace:
        return self._net.space

    def free(self) -> None:
        """Leaves the device's memory to the workers. Afterwards, only trained models can be measured."""
        self._net.free()
        return_memory()

    @torch.no_grad()
    def _numbers(self, model: Any, split: str = "valid") -> Numbers:
        scorer, rows, size = self._net.scorer, self.splits[split], self._job.data.batch_size
        model.eval()
        return scorer.sample(
            lambda batch: scorer.of_batch(model, to_device(batch, self._device)), rows, rows.jobs(0, size, [0]), size, ""
        )

    def _check_functions(self) -> None:
        try:
            numbers = self._numbers(self.space.model)
        except ConfigurationError:
            raise
        except Exception as error:
            raise ConfigurationError(
                f"loss or evaluate fails with the first choices: {error!r:.300}. "
                + (checks.hint_on_types(error) or "Each receives the model and one batch, as in loss(model, batch).")
            ) from error
        if taken := numbers.keys() & {FLOPS, PARAMETERS, LATENCY}:
            raise ConfigurationError(f"evaluate returns {min(taken)!r}, which the search measures. Use another name.")
        if self._job.objective not in numbers:
            raise ConfigurationError(
                f"The objective is {self._job.objective!r}, but the numbers are {list(numbers)}. Return it from evaluate."
            )
        checks.warn_of_own_draws(functools.partial(self._numbers, self.space.model), self.splits)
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
        return estimates if all(estimates[measure].is_additive for measure in self._bounds) else fitted(_MOST_PROBES)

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

    def _within_bounds(self) -> Architecture:
        """Returns an architecture that really meets the bounds."""
        closest: list[dict[str, float]] = []
        for attempt in range(_DESCENTS):
            # An estimate can be too low, so each second attempt goes as far as it can.
            architecture = self._descend(self.space.draw(self._source), attempt % 2 == 0)
            if not self._works(architecture):
                architecture = self.space.architecture({})
            branches = self.space.select(architecture)
            closest.append({measure: self._net.meter.total(measure, branches) for measure in self._bounds})
            if self._load(closest[-1]) <= 1:
                return architecture
        raise ConfigurationError(
            f"No architecture was found within {listed(self._bounds)}. "
            f"The smallest one has {listed(min(closest, key=self._load))}. Choose a larger bound, or add cheaper options."
        )

    def fault_of(self, choices: Mapping[str, Any]) -> str:
        """Says why a design cannot compete, or returns an empty text."""
        if not self._works(architecture := self.space.architecture(choices)):
            return f"fails with {self._net.failure(dict(choices))!r:.300}"
        branches = self.space.select(architecture)
        costs = {measure: self._net.meter.total(measure, branches) for measure in self._bounds}
        return f"has {listed(costs)}, which is beyond the bounds" if self._load(costs) > 1 else ""

    def _load(self, costs: Mapping[str, float]) -> float:
        """Returns the highest ratio of a cost to its bound."""
        return max((costs[measure] / bound for measure, bound in self._bounds.items()), default=0)

    def _descend(self, architecture: Architecture, enough: float) -> Architecture:
        def load_of(one: Architecture) -> float:
            return self._load({measure: self.estimates[measure].of(one) for measure in self._bounds})

        moves = [(name, place) for name, options in self.space.options.items() for place in range(len(options))]
        before, load = math.inf, load_of(architecture)
        while enough < load < before:
            before = load
            for name, place in self._source.sample(moves, len(moves)):
                if load > enough and (lower := load_of({**architecture, name: place})) <= load:
                    architecture, load = {**architecture, name: place}, lower
        return architecture

    def _time(self, choices: dict[str, Any]) -> None:
        size, valid = self._job.data.batch_size, self.splits["valid"]
        covering = [*map(self.space.choices, self._covering())]
        batches = self.splits["train"].minibatches(0, range(len(covering) + 2 * (_TIMED_STEPS + 1)), size)

        def step(one: dict[str, Any]) -> None:
            learner.train(one, next(batches), 0.0)

        try:
            learner = TorchLearner(self._net.recipe, self.space.model, lambda doubt: None)
            for one in covering:
                step(one)
            steps = [functools.partial(step, one) for one in (choices, self.space.choices(self.space.architecture({})))]
            self.step_seconds, self.baseline_seconds = seconds_of(steps, self._device, _TIMED_STEPS)
        except Exception as error:
            hint = " Use sparse=False, or pass your own optimizer." * ("sparse gradients" in str(error))
            hint += f" {checks.hint_on_types(error)}".rstrip()
            raise ConfigurationError(f"A step of training fails: {str(error).rstrip('.')}.{hint}") from error
        if not self._net.has_gradient:
            raise ConfigurationError(NO_GRADIENT)
        self.space.model.eval()
        rows = valid.minibatches(0, range(2), size)
        with torch.no_grad():
            [seconds] = seconds_of([lambda: learner.evaluate(choices, next(rows))], self._device, 1)
        self.validation_seconds = seconds * valid.size / len(valid.rows_of(0, 0, size))
        self.validation_seconds *= 2 if self._job.task.evaluate else 1

    def soap_size(self) -> int:
        """On a GPU, the eigenvectors could take longer than the steps."""
        flops, parameters = (self.estimates[measure].of(self.usual) for measure in (FLOPS, PARAMETERS))
        rows = len(self.splits["train"].rows_of(0, 0, self._job.data.batch_size))
        return affordable_size(rows * flops / 2 / max(1, parameters)) if self._device.type == "cpu" else 0

    def averages_cheaply(self) -> bool:
        """Whether an exchange of the weights takes far less time than twenty steps."""
        flops, parameters = (self.estimates[measure].of(self.usual) for measure in (FLOPS, PARAMETERS))
        work = flops * len(self.splits["train"].rows_of(0, 0, self._job.data.batch_size))
        return bool(self._device.type == "cpu" and parameters <= _SMALL_MODEL and work >= _LONG_STEP + _FLOPS_PER_WEIGHT * parameters)

    def learning_rate(self, steps: int, soap_size: int) -> float:
        """Tries rates for some steps each. A large architecture within the bounds does that, as it diverges first."""
        drawn = (self._descend(self.space.draw(self._source), 1) for _ in range(_DRAWS_FOR_RATE))
        largest = max([self.usual, *filter(self._works, drawn)], key=self.estimates[FLOPS].of)
        self._net.matrix_steps.soap_size = soap_size
        return learning_rate.found(self._net, self.splits, self.space.choices(largest), steps)

    @torch.no_grad()
    def milliseconds(self, folders: list[Path]) -> list[float]:
        """Measures the latency of trained models side by side. Those with the same choices get the same one."""
        modules = [files.read(one, self._job.model, self._device) for one in folders]
        run = self._net.runner(modules[0])
        names = [repr(files.choices_in(one)) for one in folders]
        runs = {name: functools.partial(run, one) for name, one in zip(names, modules)}
        seconds = dict(zip(runs, seconds_of([*runs.values()], self._device, _LATENCY_ROUNDS)))
        return [1000 * seconds[name] for name in names]


def listed(costs: Mapping[str, float]) -> str:
    units = {FLOPS: "FLOPs", PARAMETERS: "parameters", LATENCY: "ms"}
    return " and ".join(f"{short(value)} {units[measure]}" for measure, value in costs.items())
