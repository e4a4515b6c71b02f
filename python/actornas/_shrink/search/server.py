"""Answers a worker's requests: builds repaired models, measures them, and distils the finalists."""

from __future__ import annotations

import dataclasses
import functools
import math
import os
from collections.abc import Callable
from typing import Any

import torch

from ..._job.copies import reusing_memory
from ..._job.folder import GRAPH
from ..._job.server import JobServer
from ..._runtime.channel import Channel
from ..._supernet.recipe import Choices, Recipe
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import to_device, worker_device
from ..._supernet.totals import Numbers
from ..deliver import export
from ..distil.distillation import Teacher
from ..distil.judging import Judge, Measurement
from ..repair.least_squares import Known
from ..split.data import spread
from ..trace.elastic import Shape
from ..trace.network import Network
from ..user_types import Result
from .setup import BOUND, Setup
from .space import SIZE

# Batches for the statistics of batch normalization: few in a trial, and more where the numbers are reported.
_IN_TRIALS, _IN_RESULTS = 1, 16
_KNOWN_BYTES = 1 << 28
_CHECKED_ROWS = 2


class ShrinkServer(JobServer):
    """Holds one small model at a time. All trials read the same batches, so that they compare better."""

    def __init__(self, channel: Channel, job: Setup) -> None:
        self._job, self._own_space = job, job.start.space
        self._elastic = job.students.elastic
        self._device = job.device or worker_device()
        self._teacher = Teacher(self._elastic.program, job.goal, self._device)
        if answers := job.start.answers:
            self._teacher.answers = dataclasses.replace(answers, rows=dict(answers.rows))
        self._known = Known()
        self._held: Shape | None = None
        self._is_untrained = True
        self._latest: tuple[Choices, Shape] | None = None
        self._untrained = {(shape, True): found for shape, found in job.start.measured.items()}
        self._scorer = self._judge = Judge(self._teacher, self._progress)
        self._fingerprints = job.data.fingerprints
        recipe = Recipe(
            model=self._model,
            optimizer=self._optimizer,
            loss=None,
            step=self._step,
            evaluate=lambda network, choices, batch: self._judge.of_network(network, batch),
            extract=None,
            batch_size=job.data.batch_size,
            eval_batch_size=job.data.batch_size,
            calibration_batches=_IN_RESULTS,
            max_gradient_norm=None if job.goal.has_loss else 1.0,
            evaluate_saved=self._judge.of_network,
            save=self._save,
            save_weights=self._write,
            device=self._device,
        )
        super().__init__(channel, recipe, job.data.splits())

    # ---- the model

    def _reset(self, seed: int) -> dict[str, Any]:
        self._latest = None
        self._job = self._job.restored(self._request.get("settings"))
        self._known = Known(_KNOWN_BYTES if self._job.plan.trials and not self.choices else 0)
        self._held = self._shape(self.choices) if self.choices else None
        return super()._reset(seed) | {"facts": {**self._facts, "original": self._job.layout}}

    def _model(self) -> torch.nn.Module:
        self._is_untrained = True
        if self._held is None:
            return torch.nn.Linear(1, 1)
        return self._job.students.network(self._teacher.network, self._held, self._known)

    def _optimizer(self, parameters: Any) -> torch.optim.Optimizer:
        return self._job.plan.optimizer.of(parameters.named, self._elastic.program, self._job.start.rate.value)

    def _receive(self, name: str, size: int) -> None:
        self._is_untrained = False
        super()._receive(name, size)

    def _shape(self, choices: Choices) -> Shape:
        if self._latest is None or self._latest[0] != choices:
            self._latest = choices, self._job.start.space.shape(choices)
        return self._latest[1]

    # ---- training

    @functools.cached_property
    def _trainer(self) -> Teacher:
        """Each worker finds the fastest type of its own device."""
        if self._job.plan.is_cheap:
            return self._teacher
        train = self._splits["train"]
        jobs = train.jobs(self._seed, self._recipe.batch_size, range(2))
        batches = train.counted([(seed, step, rows[:_CHECKED_ROWS]) for seed, step, rows in jobs])
        return self._teacher.in_fastest_type(to_device(batch, self._device) for batch, _ in batches)

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        self._is_untrained = False
        self._trainer  # noqa: B018 - it reads batches, which must not come between a step and its seed
        with reusing_memory():
            return super()._train(steps)

    def _step(self, network: Network, choices: Choices, batch: Batch, optimizer: torch.optim.Optimizer) -> Result:
        for group in optimizer.param_groups:
            group["lr"] *= self._job.start.rate.factor(choices[SIZE])
        sums = () if self._elastic.cuts_stream(self._shape(choices)) else self._elastic.sums
        return self._trainer.step(network, batch, optimizer, sums, self._job.plan.augmentation)

    # ---- measuring

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        shape, students = self._shape(choices), self._job.students
        if (self._is_untrained and students.has_statistics(shape)) or students.fixes_statistics(shape):
            return 0
        return _IN_TRIALS if is_trial else _IN_RESULTS

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        job, shape = self._job, self._shape(choices)
        is_original = choices[SIZE] == 1 and shape == self._elastic.full()
        found = self._of_original() if is_original and batch is None else self._measured(choices, batch)
        share = 1.0 if is_original else self._share(shape, choices[SIZE])
        # Models within one bound count as equally large, so that only their loss ranks them.
        bound = min((limit for limit in job.start.bounds if share <= limit), default=1.0)
        numbers = {**found.numbers, BOUND: bound, job.share_name: share}
        if batch is None and "trained" not in self._request and bound in job.start.usual:  # a final candidate
            numbers["paired_error"] = found.paired_error(job.start.usual[bound])
        return {"numbers": numbers, "batches": [loss if math.isfinite(loss) else None for loss in found.batches]}

    def _of_original(self) -> Measurement:
        numbers = self._job.description.original["numbers"].items()
        of_valid = {name: value for name, value in numbers if not name.startswith("test_")}
        return Measurement({name: value for name, value in of_valid.items() if name not in ("flops", "parameters")})

    def _measured(self, choices: Choices, batch: int | None) -> Measurement:
        """Without a search, a trial reads all of valid, so that each design is measured only once."""
        shape = self._shape(choices)
        reads_all = batch is None or (not self._job.plan.trials and self._job.students.has_statistics(shape))
        found = self._untrained.get((shape, reads_all)) if self._is_untrained else None
        if found and "folder" not in self._request:
            return found
        if shape != self._held:
            self._held = shape
            self._replace_model()
        with self._evaluating(choices, is_trial=batch is not None):  # this also fills the folder
            if not found:
                evaluate = functools.partial(self._learner.evaluate, choices)
                found = Measurement(self._measure(evaluate, "valid", None if reads_all else batch), self._judge.losses)
        if self._is_untrained:
            self._untrained[shape, reads_all] = found
        return found

    def _measure(self, evaluate: Callable[[Batch], Any], data: str, batch: int | None) -> Numbers:
        jobs = self._splits[data].jobs(self._seed, self._recipe.eval_batch_size)
        return self._numbers(evaluate, data, jobs if batch is None else spread(jobs, self._job.plan.trial_batches))

    def _share(self, shape: Shape, size: float) -> float:
        """The caller has measured the latency of each layer, so no trial measures it."""
        space = self._job.start.space
        if space.measured.times:
            return size * (space.share(shape) / space.limit(size))
        return self._own_space.share(shape)  # this call has the times that a stored run may lack

    # ---- files

    def _write(self, network: Network, choices: Choices, folder: str) -> Network:
        return self._job.write(network.part(network.whole), choices, folder)

    def _save(self, network: Network, choices: Choices, folder: str) -> Network:
        """Returns a network with the written tensors. The preparation has shown that a graph computes the same."""
        small = self._write(network, choices, folder)
        export.save(small.extract(small.whole), self._elastic.program, self._job.example, os.path.join(folder, GRAPH))
        return small

    def _saved(self, choices: Choices, folder: str, batch: int | None) -> tuple[Callable[[Batch], Any], Numbers]:
        """The validation has measured these very tensors, unless they get 16 bits or new statistics."""
        evaluate = self._learner.export(choices, folder)
        has_new_statistics = self._job.students.has_norms and self._calibration_batches(choices, is_trial=False)
        if not (self._elastic.program.types or has_new_statistics or self._job.task.evaluate):
            return evaluate, {}
        return evaluate, self._measure(evaluate, "valid", batch)
