"""Answers a worker's requests: builds repaired models, measures them, and distils the finalists."""

from __future__ import annotations

import functools
import os
from collections.abc import Callable
from typing import Any

import torch

from ..._job.folder import GRAPH
from ..._job.server import JobServer
from ..._runtime.channel import Channel
from ..._supernet.recipe import Choices, Recipe
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import worker_device
from ..._supernet.totals import Numbers
from ..deliver import export
from ..distil import distillation
from ..distil.distillation import Judge, Part, Teacher
from ..repair.least_squares import Known
from ..setup import BOUND, Setup
from ..split.data import spread
from ..trace.elastic import Shape
from ..trace.network import Network
from ..user_types import Result
from .space import SIZE

# Batches for the statistics of batch normalization: few in a trial, and more where the numbers are reported.
_IN_TRIALS, _IN_RESULTS = 1, 16
_KNOWN_BYTES = 1 << 28


class ShrinkServer(JobServer):
    """Holds one small model at a time. All trials read the same batches, so that they compare better."""

    def __init__(self, channel: Channel, job: Setup) -> None:
        self._job, self._own_space = job, job.space
        self._elastic = job.space.elastic
        self._device = job.device or worker_device()
        self._teacher = Teacher(self._elastic.program, job.goal, self._device)
        self._known = Known()
        self._held: Shape | None = None
        self._is_untrained = True
        self._latest: tuple[Choices, Shape] | None = None
        self._untrained: dict[str, Numbers] = {}
        self._scorer, self._fingerprints = Judge(self._teacher, self._progress), job.data.fingerprints
        recipe = Recipe(
            model=self._model,
            optimizer=lambda parameters: job.optimizer(parameters, job.learning_rate),
            loss=None,
            step=self._step,
            evaluate=lambda network, choices, batch: self._numbers_of(network, batch),
            extract=None,
            batch_size=job.data.batch_size,
            eval_batch_size=job.data.batch_size,
            calibration_batches=_IN_RESULTS,
            max_gradient_norm=None if job.has_loss else 1.0,
            evaluate_saved=self._numbers_of,
            save=self._save,
            save_weights=self._write,
            device=self._device,
        )
        super().__init__(channel, recipe, job.data.splits())

    # ---- the model

    def _reset(self, seed: int) -> dict[str, Any]:
        self._latest = None
        self._job = self._job.restored(self._request.get("settings"))
        self._known = Known(_KNOWN_BYTES if self._job.has_search and not self.choices else 0)
        self._held = self._shape(self.choices) if self.choices else None
        return super()._reset(seed) | {"facts": {**self._facts, "original": self._job.layout}}

    def _model(self) -> torch.nn.Module:
        self._is_untrained = True
        if self._held is None:
            return torch.nn.Linear(1, 1)
        return self._job.student(self._teacher.network, self._held, known=self._known)

    def _receive(self, name: str, size: int) -> None:
        self._is_untrained = False
        super()._receive(name, size)

    def _shape(self, choices: Choices) -> Shape:
        if self._latest is None or self._latest[0] != choices:
            self._latest = choices, self._job.space.shape(choices)
        return self._latest[1]

    # ---- training

    def _step(self, network: Network, choices: Choices, batch: Batch, optimizer: torch.optim.Optimizer) -> Result:
        self._is_untrained = False
        optimizer.param_groups[0]["lr"] *= self._job.rate_factor(choices[SIZE])
        sums = self._job.sums(self._shape(choices), distillation.steps_of(optimizer))
        return self._teacher.step(Part(network, self._job.padding, batch, sums), batch, optimizer)

    # ---- measuring

    def _numbers_of(self, network: Network, batch: Batch) -> Any:
        return self._scorer.of_batch(Part(network, self._job.padding, batch), batch)

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        """The repair has corrected the statistics, unless the stream has changed."""
        shape = self._shape(choices)
        is_repaired = self._is_untrained and not shape.skipped and not self._job.space.cuts_stream(shape)
        if is_repaired or self._job.fixes_statistics(shape):
            return 0
        return _IN_TRIALS if is_trial else _IN_RESULTS

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        job, shape = self._job, self._shape(choices)
        is_original = choices[SIZE] == 1 and shape == self._elastic.full()
        key = repr((shape.widths, sorted(shape.skipped), batch is None or self._trial_reads_all))
        is_known = self._is_untrained and key in self._untrained
        if is_original and job.original and batch is None:
            numbers = {name: value for name, value in job.original["numbers"].items() if not name.startswith("test_")}
            numbers = {name: value for name, value in numbers.items() if name not in ("flops", "parameters")}
        elif is_known and "folder" not in self._request:
            numbers = self._untrained[key]
        else:
            if shape != self._held:
                self._held = shape
                self._replace_model()
            with self._evaluating(choices, is_trial=batch is not None):
                evaluate = functools.partial(self._learner.evaluate, choices)
                numbers = self._untrained[key] if is_known else self._measure(evaluate, "valid", batch)
            if self._is_untrained:
                self._untrained[key] = numbers
        share = 1.0 if is_original else self._share(shape, choices[SIZE])
        # Models within one bound count as equally large, so that only their loss ranks them.
        bound = min((limit for limit in job.bounds if share <= limit), default=1.0)
        return {"numbers": {**numbers, BOUND: bound, job.share_name: share}}

    @functools.cached_property
    def _trial_reads_all(self) -> bool:
        return self._job.is_brief and self._job.trial_batches >= len(
            self._splits["valid"].jobs(0, self._recipe.eval_batch_size)
        )

    def _measure(self, evaluate: Callable[[Batch], Any], data: str, batch: int | None) -> Numbers:
        jobs = self._splits[data].jobs(self._seed, self._recipe.eval_batch_size)
        return self._numbers(evaluate, data, jobs if batch is None else spread(jobs, self._job.trial_batches))

    def _share(self, shape: Shape, size: float) -> float:
        """The caller has measured the latency of each layer, so no trial measures it."""
        space = self._job.space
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
        evaluate = self._learner.export(choices, folder)
        return evaluate, self._measure(evaluate, "valid", batch)
