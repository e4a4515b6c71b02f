"""The supernet of search_model(). A cluster's worker runs it with `python -m actornas._choices FILE`."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import hashlib
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import torch

from .._job.calls import calls_of
from .._job.scoring import Scorer
from .._job.server import JobServer
from .._job.task import Data, Task
from .._runtime.channel import Channel
from .._runtime.randomness import rows, seed_all
from .._supernet.recipe import Choices, Recipe
from .._supernet.server import Server
from .._supernet.split import Split
from .._supernet.torch_tensors import bytes_of, to_device, worker_device
from .._supernet.totals import Numbers
from . import files
from .costs import Estimate, Meter
from .space import Branch, ModelSpace

TRIALS_PER_EPOCH = 20
METRIC_BATCHES = 4
"""The batches of a trial if the objective is a number of evaluate, which is coarser than the loss."""
# Batches for the statistics of batch normalization: few in a trial, and more where the numbers are reported.
_IN_TRIALS, _IN_RESULTS = 1, 8


@dataclasses.dataclass
class Job:
    """All that a worker needs.

    Attributes:
        model: a copy of the user's model on the CPU.
        latency_rows: the rows of the batch with which costs are measured. None stands for a minibatch.
        costs: those that each result has. A trial takes the estimate if there is one. All others are measured.
        device: replaces the worker's device.
        rate: the learning rate of the optimizer, or 0 if that is the user's.
        objective: the number that ranks architectures.
    """

    model: Any
    task: Task
    data: Data
    optimizer: Callable[[Any], Any]
    max_gradient_norm: float | None
    latency_rows: int | None
    costs: Mapping[str, Estimate | None] = dataclasses.field(default_factory=dict)
    device: Any = None
    rate: float = 0.0
    objective: str = "loss"
    schedule: Callable[[float], float] | None = None

    def fixed_tensors(self) -> str:
        """Returns a digest of the tensors that no training changes. A continued search must have the same ones."""
        digest = hashlib.sha256()
        frozen = (one for one in self.model.parameters() if not one.requires_grad)
        for tensor in (*frozen, *files.constants_of(self.model).values()):
            digest.update(bytes_of(tensor))
        return digest.hexdigest()[:12]

    def server(self, channel: Channel) -> Server:
        return _Server(channel, self)


class Supernet:
    """Turns a job into the arguments of a supernet. They select the choices, which the user's functions do not get."""

    def __init__(
        self, job: Job, device: Any, splits: Mapping[str, Split], progress: Callable[[], None] = lambda: None
    ) -> None:
        self._job, self._device, self._train = job, device, splits["train"]
        self.task, self.scorer = job.task, Scorer(job.task, progress)
        self.rate = 0.0
        self.has_gradient = False
        self.rows = job.latency_rows or len(self._train.rows_of(0, 0, job.data.batch_size))
        self.space = ModelSpace(job.model)
        self._selected: tuple[Choices, list[Branch]] | None = None
        self.recipe = Recipe(
            model=lambda: self.build().model,
            optimizer=job.optimizer,
            loss=self._loss,
            step=None,
            evaluate=lambda model, choices, batch: self.scorer.of_batch(self._with(model, choices), batch),
            extract=None,
            batch_size=job.data.batch_size,
            eval_batch_size=2 * job.data.batch_size,
            calibration_batches=_IN_RESULTS,
            max_gradient_norm=job.max_gradient_norm,
            evaluate_saved=self.scorer.of_batch,
            save=self._save,
            device=device,
            used=lambda choices: [module for branch in self.select(choices) for module in branch.modules],
            schedule=job.schedule,
        )

    def build(self) -> ModelSpace:
        """Replaces the model by an untrained one."""
        self.space = ModelSpace(self._job.model)  # frees the old model first
        self._selected = None
        self.space = ModelSpace(self.space.copy_on(self._device))
        self.space.select(self.space.architecture({}))
        if not self.space.model.training:  # as from_pretrained returns it
            for module in self.space.model.train().modules():
                if hasattr(module, "running_mean") and {one.requires_grad for one in module.parameters()} == {False}:
                    module.eval()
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

    def runner(self, model: Any) -> Callable[[Any], Any]:
        """Returns the work whose cost counts: the first call of a model in loss, or all of loss if it has none."""
        batch, call = self._example(model, self.rows)
        return lambda one: one(*call.args, **call.kwargs) if call else self.task.loss(one, batch)

    def _example(self, model: Any, count: int) -> tuple[Any, Any]:
        """Returns a batch that is the same in all processes, and the call that loss makes with it."""
        numbers, order = self._train.numbers(), rows(0, 0, self._train.size, count)
        seed_all(0, 0)
        batch = to_device(self._train.take([numbers[order[row % len(order)]] for row in range(count)]), self._device)
        with calls_of(model) as calls, torch.no_grad():
            self.task.loss(model, batch)
        return batch, next(iter(calls), None)

    def failure(self, choices: Choices) -> Exception | None:
        """Returns what a copy of an architecture raises on a batch that the first choices can read."""
        try:
            self._selected = None
            self._example(self.space.plain(self.space.architecture(choices)).eval(), self.rows)
        except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
            # Memory that is full, or a device that has failed, says nothing about the architecture.
            is_own = not isinstance(error, (MemoryError, torch.OutOfMemoryError)) and not (choices and self.failure({}))
            return error if is_own or not choices else None
        return None

    def _save(self, model: Any, choices: Choices, folder: str) -> Any:
        # torch.export fixes each size that is 1.
        _, call = self._example(self._with(model, choices), max(3, self.rows))
        files.write(Path(folder), self.space, choices, call, self.rows, self.rate)
        return files.read(Path(folder), self._job.model, self._device)


class _Server(JobServer):
    """Adds the costs to each result. The trials of an epoch read the same batch, so that they compare better."""

    def __init__(self, channel: Channel, job: Job) -> None:
        splits = job.data.splits()
        self._job = job
        self._net = Supernet(job, job.device or worker_device(), splits, self._progress)
        self._scorer, self._fingerprints = self._net.scorer, job.data.fingerprints
        self._impossible: dict[str, str] = {}
        self._costs: dict[str, float] = {}
        super().__init__(channel, self._net.recipe, splits)
        self._facts["frozen tensors"] = job.fixed_tensors()

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return _IN_TRIALS if is_trial else _IN_RESULTS

    def _train_step(self, choices: Choices, batch: Any, rate: float) -> float | None:
        with self._unless_impossible(choices):
            return super()._train_step(choices, batch, rate)
        return None

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        with self._unless_impossible(choices):
            return self._with_costs(choices, batch)
        return {"impossible": self._impossible[repr(choices)]}

    @contextlib.contextmanager
    def _unless_impossible(self, choices: Choices) -> Iterator[None]:
        """Suppresses the exception of an architecture that cannot run at all."""
        try:
            yield
        except Exception as error:
            if repr(choices) not in self._impossible:
                if not (cause := self._net.failure(choices)):
                    raise RuntimeError(f"With the choices {choices}: {error!r}") from error
                self._impossible[repr(choices)] = text = f"The model fails with the choices {choices!r:.400}: {cause!r:.200}"
                if len(self._impossible) == 1:
                    self._doubts[f"{text}. The search skips such architectures"] = None

    def _with_costs(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        job, net, is_trial = self._job, self._net, batch is not None
        with self._evaluating(choices, is_trial):
            evaluate = functools.partial(self._learner.evaluate, choices)
            numbers = self._measure(evaluate, "valid", batch and batch // TRIALS_PER_EPOCH)
            measures = job.costs if is_trial else dict.fromkeys(job.costs)
            for measure, estimate in measures.items():
                known = estimate and round(estimate.of(net.space.architecture(choices)))
                numbers[measure] = known or self._cost(measure, choices)
        return {"numbers": numbers}

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        split, size, objective = self._splits[data], self._recipe.eval_batch_size, self._job.objective
        if batch is None or (objective != "loss" and split.batches_per_pass(size) <= METRIC_BATCHES):
            return super()._measure(evaluate, data, None)
        if objective == "loss":  # a second pass through the model would cost time
            return self._scorer.numbers(evaluate, split, split.jobs(self._seed, size, [batch]), only_loss=True)
        jobs = split.jobs(self._seed, size, range(METRIC_BATCHES * batch, METRIC_BATCHES * (batch + 1)))
        return self._scorer.sample(evaluate, split, jobs, size, objective)

    def _validated_batches(self) -> float:
        return super()._validated_batches() * (2 if self._job.task.evaluate else 1)

    def _export(self, choices: Choices, folder: str) -> dict[str, Any]:
        self._net.rate = self._job.rate * self._request.get("rate", 0)
        return super()._export(choices, folder)

    def _cost(self, measure: str, choices: Choices) -> float:
        key = repr((measure, choices))
        if key not in self._costs:
            branches = self._net.select(choices)
            self._costs[key] = self._net.meter.total(measure, branches)
        return self._costs[key]
