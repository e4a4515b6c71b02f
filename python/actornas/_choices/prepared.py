"""What search_model() checks and measures before any search."""

from __future__ import annotations

import functools
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import checks, training_check
from .._job.copies import return_memory
from .._job.order_check import check_order
from .._job.timing import seconds_of
from .._runtime.randomness import seed_all
from .._supernet.recipe import Choices
from .._supernet.split import Split
from .._supernet.torch_gradients import NO_GRADIENT
from .._supernet.torch_tensors import to_device
from .._supernet.totals import Numbers
from . import files, learning_rate
from .bounds import COST, FLOPS, LATENCY, PARAMETERS
from .costs import LATENCY_ROUNDS
from .first_step import FirstStep
from .matrix_steps import affordable_size
from .plain_state import PlainState
from .setup import Setup
from .supernet import TIMED_STEPS, Supernet

_SMALL_MODEL, _LONG_STEP, _FLOPS_PER_WEIGHT = 2e6, 1e7, 200


class Prepared:
    """Tries the user's functions on the present model of a supernet.

    Attributes:
        step_seconds: the time of a training step of an architecture within the bounds.
        baseline_seconds: that for the baseline model.
        validation_seconds: the time of a pass over the validation data.
    """

    def __init__(self, job: Setup, device: Any, splits: Mapping[str, Split], net: Supernet) -> None:
        self._job, self.device, self.splits, self._net = job, device, splits, net
        self._usual_costs: Mapping[str, float] = {}

    def free(self) -> None:
        """Leaves the device's memory to the workers. Afterwards, only trained models can be measured."""
        self._net.free()
        return_memory()

    @torch.no_grad()
    def _numbers(self, model: Any, split: str = "valid") -> Numbers:
        scorer, rows, size = self._net.scorer, self.splits[split], self._job.data.batch_size
        model.eval()
        return scorer.sample(
            lambda batch: scorer.of_batch(model, to_device(batch, self.device)), rows, rows.jobs(0, size, [0]), size, ""
        )

    def _check_functions(self, choices: str) -> None:
        model, data = self._net.space.model, self._job.data
        self._plain_state = PlainState(model)
        training_check.check_data(data, self._accepts, self._job.objective == "loss")
        data.grouped = check_order(data, self._job.task, model.eval(), self.device, has_loss=True)
        self.splits = data.splits()
        try:
            numbers = self._numbers(model)
        except ConfigurationError:
            raise
        except Exception as error:
            hint = checks.hint(error) or "Each receives the model and one batch, as in loss(model, batch)."
            raise ConfigurationError(f"loss or evaluate fails with {choices}: {error!r:.300}. {hint}") from error
        if taken := numbers.keys() & {FLOPS, PARAMETERS, LATENCY, *[COST] * bool(self._job.cost)}:
            raise ConfigurationError(f"evaluate returns {min(taken)!r}, which the search measures. Use another name.")
        if self._job.objective not in numbers:
            raise ConfigurationError(
                f"The objective is {self._job.objective!r}, but the numbers are {list(numbers)}. "
                "Return it from evaluate."
            )
        checks.warn_of_own_draws(functools.partial(self._numbers, model), self.splits)

    def _accepts(self, batch: Any, trains: bool) -> bool:
        """In evaluation mode, the batch spoils no statistics, but cuDNN computes no gradient."""
        model = self._net.space.model.eval()
        with torch.set_grad_enabled(trains), torch.backends.cudnn.flags(enabled=False):
            loss = torch.as_tensor(self._job.task.loss(model, to_device(batch, self.device)))
            if loss.requires_grad and trains:
                torch.autograd.backward(loss)
        gradients = [one.grad for one in model.parameters() if one.grad is not None]
        model.zero_grad()
        return all(one.to_dense().isfinite().all() for one in (loss, *gradients))

    def _time(self, usual: Choices, first: Choices, others: Sequence[Choices] = ()) -> None:
        """The others take one step each, which shows that they can."""
        size, valid, model = self._job.data.batch_size, self.splits["valid"], self._net.space.model
        batches = self.splits["train"].minibatches(0, range(2 + len(others) + 2 * (TIMED_STEPS + 1)), size)
        rows = self.splits["train"].rows_of(0, 0, size)

        def step(one: Choices) -> None:
            learner.train(one, next(batches), 0.0)

        def loss(one: Choices) -> Any:
            self._net.select(one)
            seed_all(0)
            return self._job.task.loss(model, to_device(self.splits["train"].take(rows), self.device))

        try:
            check = FirstStep(self._net.recipe, model, has_own_optimizer=not self._job.rate)
            learner, batch = check.learner, to_device(next(batches), self.device)
            for one in usual, *others:
                training_check.require_own_weights(functools.partial(loss, one), [*model.parameters()], batch)
            check.check(usual, next(batches))
            for one in others:
                step(one)
            steps = [functools.partial(step, one) for one in (usual, first)]
            self.step_seconds, self.baseline_seconds = seconds_of(steps, self.device, TIMED_STEPS)
        except ConfigurationError:
            raise
        except Exception as error:
            hint = " Use sparse=False, or pass your own optimizer." * ("sparse gradients" in str(error))
            hint += f" {checks.hint(error)}".rstrip()
            raise ConfigurationError(f"A step of training fails: {str(error).rstrip('.')}.{hint}") from error
        if not self._net.has_gradient:
            raise ConfigurationError(NO_GRADIENT)
        model.eval()
        self._plain_state.require_no_effect(functools.partial(loss, usual))
        del self._plain_state  # it would keep the model in memory
        held_out = valid.minibatches(0, range(2), size)
        self._numbers(model)  # evaluate may call further choices
        with torch.no_grad():
            [seconds] = seconds_of([lambda: learner.evaluate(usual, next(held_out))], self.device, 1)
        self.validation_seconds = seconds * valid.size / len(valid.rows_of(0, 0, size))
        self.validation_seconds *= 2 if self._job.task.evaluate else 1

    def soap_size(self) -> int:
        """On a GPU, the eigenvectors could take longer than the steps."""
        flops, parameters = self._usual_costs[FLOPS], self._usual_costs[PARAMETERS]
        rows = len(self.splits["train"].rows_of(0, 0, self._job.data.batch_size))
        return affordable_size(rows * flops / 2 / max(1, parameters)) if self.device.type == "cpu" else 0

    def averages_cheaply(self) -> bool:
        """Whether an exchange of the weights takes far less time than twenty steps."""
        flops, parameters = self._usual_costs[FLOPS], self._usual_costs[PARAMETERS]
        work = flops * len(self.splits["train"].rows_of(0, 0, self._job.data.batch_size))
        return bool(
            self.device.type == "cpu"
            and parameters <= _SMALL_MODEL
            and work >= _LONG_STEP + _FLOPS_PER_WEIGHT * parameters
        )

    def learning_rate(self, steps: int, soap_size: int) -> tuple[float, float]:
        """Tries rates for some steps each. A large architecture within the bounds does that, as it diverges first."""
        self._net.matrix_steps.soap_size = soap_size
        return learning_rate.found(self._net, self.splits, self._large(), steps)

    def gain(self, module: Any) -> float:
        return self._net.gain(module, self.splits["valid"])

    def fault_of(self, choices: Choices) -> str:
        """Says why a design cannot compete, or returns an empty text."""
        raise NotImplementedError

    def _large(self) -> Choices:
        raise NotImplementedError

    @torch.no_grad()
    def milliseconds(self, folders: list[Path], load: Callable[[Path], Any]) -> list[float]:
        """Measures the latency of trained models side by side. Those with the same choices get the same one."""
        names = [repr(files.choices_in(one)) for one in folders]
        modules = {name: load(one) for name, one in zip(names, folders)}
        runs = [functools.partial(self._net.runner(one), one) for one in modules.values()]
        seconds = dict(zip(modules, seconds_of(runs, self.device, LATENCY_ROUNDS)))
        return [1000 * seconds[name] for name in names]
