"""Runs the models that a function builds, one at a time."""

from __future__ import annotations

import contextlib
import copy
import dataclasses
import inspect
from collections.abc import Callable, Mapping
from typing import Any

import torch

from .._client.configuration import as_json
from .._job import task
from .._job.scoring import silent_metrics
from .._runtime.randomness import seed_all
from .._supernet.recipe import Choices
from .._supernet.split import Split
from .._supernet.torch_optimizer import Parameters
from .._supernet.torch_tensors import to_device
from .factory import DECAY, RATE, Factory, Noting, architecture_in
from .setup import Setup
from .space import Architecture, ModelSpace
from .supernet import Supernet, start_training


class BuiltSpace(ModelSpace):
    """One model, whose choices its constructor has made."""

    def __init__(self, model: Any, own: Choices, first: Choices) -> None:
        super().__init__(model)
        self._own, self._first = own, first

    def architecture(self, choices: Mapping[str, Any]) -> Architecture:
        return {}

    def places(self, architecture: Architecture) -> list[dict[str, str]]:
        return [
            {"path": name, "decision": name, "chosen": _text(self._own, name), "first": _text(self._first, name)}
            for name in {**self._own, **self._first}
        ]


def _text(choices: Choices, name: str) -> str:
    value = choices.get(name, "")
    return value if isinstance(value, str) else f"{value:.4g}" if isinstance(value, float) else as_json(value)


def reads_choices(optimizer: Any) -> bool:
    """Whether the user's function needs a second argument."""
    try:
        inspect.signature(optimizer).bind("parameters")
    except TypeError:
        return True
    except ValueError:  # a compiled function may have no signature
        pass
    return False


class BuiltNet(Supernet):
    """Stands in for a supernet.

    Attributes:
        choices: those of the model that `build` returns.
        seed: the one with which the server builds it.
    """

    def __init__(
        self, job: Setup, device: Any, splits: Mapping[str, Split], progress: Callable[[], Any] = lambda: None
    ) -> None:
        self.choices, self.seed = job.first or {}, 0
        self._factory: Factory = job.model
        super().__init__(job, device, splits, progress)
        self.recipe = dataclasses.replace(
            self.recipe, optimizer=lambda parameters: self._optimizer(parameters, self.choices)
        )

    def free(self) -> None:
        self.space, self._selected = BuiltSpace(torch.nn.Module(), {}, {}), None
        vars(self).pop("meter", None)  # the arguments of a model may depend on its sizes

    def build(self) -> ModelSpace:
        self.free()
        self.space = BuiltSpace(self._factory.build(self.choices, self._device), self.choices, self._job.first or {})
        start_training(self.space.model)
        return self.space

    def base_rate(self) -> float:
        return float(self._job.rate and self.choices.get(RATE, self._job.rate))

    def has_usual_decay(self) -> bool:
        return DECAY not in self.choices

    def _optimizer(self, parameters: Any, choices: Choices) -> Any:
        if not self._job.rate:
            own: Any = self._job.optimizer
            return own(parameters, self._factory.declared.decode(choices)) if reads_choices(own) else own(parameters)
        made = task.optimizer(parameters, choices.get(RATE, self._job.rate))
        if DECAY in choices:
            made.defaults[DECAY] = made.param_groups[0][DECAY] = choices[DECAY]
        return made

    def _plain(self, choices: Choices, device: Any = None) -> Any:
        return self._factory.build(choices, device or self._device)

    def own_cost(self, choices: Choices) -> float:
        assert self._job.cost
        return self._job.cost.of(self._factory.read(choices), lambda: self._plain(choices, "cpu"))

    def failure(self, choices: Choices) -> Exception | None:
        """A lack of memory counts too, unless the baseline model fails as well."""
        try:
            self._passes(choices)()
            self._optimizer(Parameters(self._plain(choices)), choices)
        except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
            first = self._job.first
            return error if first in (None, choices) or not self.failure(first or {}) else None
        return None

    def step_of(self, choices: Choices) -> str:
        """Describes the first step of a model's training, and its numbers in evaluation mode."""
        batches = [to_device(copy.deepcopy(self._first_batch), self._device) for _ in range(2)]
        seed_all(0)
        start_training(model := self._plain(choices))
        torch.autograd.backward(loss := self.task.loss(model, batches[0]))
        gradients = (one.grad for one in model.parameters() if one.grad is not None)
        tensors, numbers = (loss, *gradients, *model.buffers()), {}
        with torch.no_grad(), contextlib.suppress(Exception), silent_metrics():  # evaluate may reject this batch
            numbers = self.task.numbers(model.eval(), batches[1])
        rounded = [f"{number:.5g}" for number in numbers.values() if number is not None]
        sizes = [f"{float(one.detach().to_dense().float().abs().sum()):.5g}" for one in tensors]
        return repr((sizes, rounded, self._read_by_optimizer(model, choices)))

    def _read_by_optimizer(self, model: Any, choices: Choices) -> Choices:
        own: Any = self._job.optimizer
        if self._job.rate or not reads_choices(own):
            return {}
        given = Noting(self._factory.declared.decode(choices))
        with contextlib.suppress(Exception):  # it needs a real dict
            own(Parameters(model), given)
            return {name: choices[name] for name in sorted(given.read)}
        return choices

    def _facts(self, choices: Choices) -> dict[str, Any]:
        decoded = self._factory.declared.decode(choices)
        objects = [name for name in architecture_in(choices) if repr(decoded[name]) != repr(choices[name])]
        return {**super()._facts(choices), "function": {"seed": self.seed, "needs_space": objects}}
