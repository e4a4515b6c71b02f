"""Runs a model with choices as a supernet."""

from __future__ import annotations

import copy
import functools
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import torch

from .._job import reference
from .._job.calls import calls_of
from .._job.scoring import Scorer
from .._job.timing import seconds_of
from .._runtime.randomness import rows, seed_all
from .._supernet.recipe import Choices, Recipe
from .._supernet.split import Split
from .._supernet.torch_tensors import to_device
from . import chance, files
from .costs import Meter
from .matrix_steps import MatrixSteps
from .setup import Setup
from .space import Branch, ModelSpace

SAMPLED_BATCHES = 8
"""So many batches stand for all, as in the statistics of batch normalization."""
TIMED_STEPS = 3


class Supernet:
    """Turns a job into the arguments of a supernet. They select the choices, which the user's functions do not get."""

    def __init__(
        self, job: Setup, device: Any, splits: Mapping[str, Split], progress: Callable[[], Any] = lambda: None
    ) -> None:
        self._job, self._device, self._train = job, device, splits["train"]
        self.task, self.scorer = job.task, Scorer(job.task, progress)
        self.rate = 0.0
        self.matrix_steps = MatrixSteps()
        self._slowness: dict[str, float] = {}
        self.has_gradient = False
        self.rows = job.latency_rows or len(self._train.rows_of(0, 0, job.data.batch_size))
        self._selected: tuple[Choices, list[Branch]] | None
        self.free()
        self.recipe = Recipe(
            model=lambda: self.build().model,
            optimizer=job.optimizer,
            loss=self._loss,
            step=None,
            evaluate=lambda model, choices, batch: self.scorer.of_batch(self._with(model, choices), batch),
            extract=None,
            batch_size=job.data.batch_size,
            eval_batch_size=job.data.batch_size,
            calibration_batches=SAMPLED_BATCHES,
            max_gradient_norm=job.max_gradient_norm,
            evaluate_saved=self.scorer.of_batch,
            save=self._save,
            save_weights=lambda _, choices, folder: self._save_weights(choices, Path(folder)),
            device=device,
            used=lambda choices: [module for branch in self.select(choices) for module in branch.modules],
            schedule=job.schedule,
            before_step=self.matrix_steps if job.rate else None,
            has_masters=True,
        )

    def free(self) -> None:
        self.space, self._selected = ModelSpace(self._job.model), None

    def build(self) -> ModelSpace:
        """Replaces the model by an untrained one."""
        self.free()
        self.space = ModelSpace(self.space.copy_on(self._device))
        self.space.select(self.space.architecture({}))
        start_training(self.space.model)
        return self.space

    def select(self, choices: Choices) -> list[Branch]:
        if self._selected is None or self._selected[0] != choices:
            self._selected = choices, self.space.select(self.space.architecture(choices))
        return self._selected[1]

    def _loss(self, model: Any, choices: Choices, batch: Any) -> Any:
        """Any architecture may have nothing to train. The preparation checks that some have."""
        loss = self.task.loss(self._with(model, choices), batch)
        self.has_gradient |= getattr(loss, "requires_grad", False)
        return torch.as_tensor(loss).float().requires_grad_()

    def _with(self, model: Any, choices: Choices) -> Any:
        self.select(choices)
        return model

    @functools.cached_property
    def meter(self) -> Meter:
        run = self.runner(self.space.model)
        return Meter(lambda: run(self.space.model), self.rows, self._device)

    def meter_of(self, model: Any, rows: int, device: Any) -> Meter:
        return Meter(functools.partial(self.runner(model, rows, device), model), rows, device)

    def own_cost(self, choices: Choices) -> float:
        assert self._job.cost
        return self._job.cost.of(choices, lambda: self._plain(choices, "cpu"))

    def base_rate(self) -> float:
        """Returns the learning rate before any factor, or 0 for the user's optimizer."""
        return self._job.rate

    def has_usual_decay(self) -> bool:
        """False if the user's space sets the weight decay."""
        return True

    def gain(self, model: Any, split: Split) -> float:
        """Returns the share by which a model's loss is below chance. The data may be sorted."""
        size = self._job.data.batch_size
        steps = sorted({split.batches_per_pass(size) * part // SAMPLED_BATCHES for part in range(SAMPLED_BATCHES)})

        def loss() -> float:
            batches = (batch for batch, _ in split.counted(split.jobs(0, size, steps)))
            return sum(float(self.task.loss(model, to_device(batch, self._device))) for batch in batches)

        return chance.gain(model, loss)

    def _plain(self, choices: Choices, device: Any = None) -> Any:
        self._selected = None
        return self.space.plain(self.space.architecture(choices), device)

    def runner(self, model: Any, rows: int = 0, device: Any = None) -> Callable[[Any], Any]:
        """Returns the work whose cost counts: the first call of a model in loss, or all of loss if it has none."""
        batch, call = self._example(model, rows or self.rows, device)
        return lambda one: call.repeat(one) if call else self.task.loss(one, batch)

    def _example(self, model: Any, count: int, device: Any = None) -> tuple[Any, Any]:
        """Returns a batch that is the same in all processes, and the call that loss makes with it."""
        numbers, order = self._train.numbers(), rows(0, 0, self._train.size, count)
        seed_all(0, 0)
        batch = to_device(
            self._train.take([numbers[order[row % len(order)]] for row in range(count)]), device or self._device
        )
        with calls_of(model) as calls, torch.no_grad():
            self.task.loss(model, batch)
        return batch, next(iter(calls), None)

    def slowness(self, choices: Choices) -> float:
        """Returns the time of a forward and a backward pass, as a multiple of that of the job's usual architecture."""
        if repr(choices) not in self._slowness:
            runs = [self._passes(one) for one in (choices, self._job.usual or {})]
            own, usual = seconds_of(runs, self._device, TIMED_STEPS)
            self._slowness[repr(choices)] = own / usual
        return self._slowness[repr(choices)]

    def _passes(self, choices: Choices) -> Callable[[], None]:
        """Returns a forward and a backward pass through a copy of an architecture."""
        [batch] = self._train.minibatches(0, [0], self._job.data.batch_size)
        model = self._plain(choices)
        start_training(model)

        @torch.enable_grad()
        def run() -> None:
            loss = self.task.loss(model, to_device(batch, self._device))
            torch.autograd.backward(torch.as_tensor(loss).float().requires_grad_())

        return run

    def failure(self, choices: Choices) -> Exception | None:
        """Returns what a copy of an architecture raises on a batch that the first choices can read."""
        try:
            self._passes(choices)()
        except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
            # Memory that is full, or a device that has failed, says nothing about the architecture.
            is_own = not isinstance(error, (MemoryError, torch.OutOfMemoryError)) and not (choices and self.failure({}))
            return error if is_own or not choices else None
        return None

    def _save_weights(self, choices: Choices, folder: Path) -> None:
        module = files.write_module(folder, self.space, choices, self._facts(choices))
        reference.write(folder, module, self._use)

    def _use(self, module: Any) -> None:
        self.task.loss(module, to_device(copy.deepcopy(self._first_batch), torch.device("cpu")))

    @functools.cached_property
    def _first_batch(self) -> Any:
        return next(self._train.minibatches(0, [0], self._job.data.batch_size))

    def _save(self, model: Any, choices: Choices, folder: str) -> Any:
        # torch.export fixes each size that is 1.
        _, call = self._example(self._with(model, choices), max(3, self.rows))
        facts = {**self._facts(choices), "learning_rate": float(f"{self.rate:.3g}") or None}
        module = files.write(Path(folder), self.space, choices, call, self.rows, facts)
        loaded = files.read(Path(folder), self._job.model, self._device)
        reference.write(Path(folder), module, self._use)
        return loaded

    def _facts(self, choices: Choices) -> dict[str, Any]:
        """Returns what `restore` needs besides the choices."""
        bounds = self._job.bounds
        return {"bounds": bounds.stated.front} if bounds and bounds.front else {}


def start_training(model: Any) -> None:
    if not model.training:  # as from_pretrained returns it
        for module in model.train().modules():
            if hasattr(module, "running_mean") and {one.requires_grad for one in module.parameters()} == {False}:
                module.eval()
