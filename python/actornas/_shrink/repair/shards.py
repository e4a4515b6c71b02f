"""Divides the calibration into shards, whose sums add. A cluster's worker runs it as a module, with the job's file."""

from __future__ import annotations

import copy
import dataclasses
import functools
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.task import Task
from ..._job.worker import serve_trials
from ..._runtime.trial import directory
from ..._supernet.split import Batch, Split
from ..._supernet.torch_tensors import to_device, worker_device
from ..distil.distillation import Goal, Teacher
from ..plan import Division, Effort
from ..split.data import Rows
from ..trace.tracing import Program
from .calibration import Calibration, Moments, Reader

SHARD, FILE = "shard", "sums.pt"
_CHECKED_ROWS = 2


@dataclasses.dataclass(frozen=True)
class Sums:
    """What some rows have shown about some layers."""

    moments: dict[Reader, Moments]
    rows: int


@dataclasses.dataclass(frozen=True)
class Shards:
    """A calibration that needs none of the model's code. A shard has a part of the rows, and one owner's layers.

    Attributes:
        effort: the length of each shard.
        most_rows: those of a batch that are read.
        has_batches: whether each row of the data is a whole batch.
        may_round: whether a worker looks for a faster type than 32 bits.
        device: replaces the worker's device.
    """

    program: Program
    readers: Sequence[Reader]
    goal: Goal
    data: Rows
    seed: int
    division: Division
    effort: Effort
    most_rows: int
    has_batches: bool
    may_round: bool
    device: torch.device | None = None

    @property
    def task(self) -> Task:
        return self.goal.task

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Batch], torch.Tensor]:
        return Teacher(self.program, self.goal, device).proof

    def read(self, shard: int, teacher: Teacher) -> Sums:
        """Reads at least one batch. All parts together read at most one pass."""
        owner, part = divmod(shard, parts := self.division.parts)
        train = self.data.splits()["train"]
        calibration = Calibration(self.program, self._layers_of(owner), teacher.device, teacher.products, parts)
        steps, rows = range(part, max(parts, train.batches_per_pass(self.data.batch_size)), parts), 0
        for step, _ in zip(steps, self.effort.numbers()):
            batch, count = self._batch(train, step, self.most_rows, teacher.device)
            masks = self.goal.padding.masks(call := teacher.call(batch), batch)
            calibration.read(call, masks, functools.partial(teacher.probe, batch, masks), step)
            rows += len(call.tensors()[0]) if self.has_batches else count
            if calibration.is_complete:
                break
        return Sums(calibration.moments, rows)

    def _layers_of(self, owner: int) -> list[Reader]:
        """Each owner gets some of the widest layers, because those take nearly all of the time."""
        widest = sorted(self.readers, key=lambda reader: -reader.inputs(self.program))
        return widest[owner :: self.division.owners]

    def _batch(self, train: Split, step: int, most: int, device: torch.device) -> tuple[Batch, int]:
        [(seed, _, rows)] = train.jobs(self.seed, self.data.batch_size, [step])
        [(batch, count)] = train.counted([(seed, step, rows[:most])])
        return to_device(batch, device), count

    # ---- on workers

    def trial(self, choices: Mapping[str, Any]) -> dict[str, Any]:
        """Leaves the sums of a shard in the trial's folder. Another attempt would not mend the user's data."""
        try:
            sums = self.read(choices[SHARD], self._teacher)
        except ConfigurationError as error:
            torch.save({"fault": str(error)}, directory() / FILE)
        else:
            layers = {reader.step: vars(moments) for reader, moments in sums.moments.items()}
            torch.save({SHARD: choices[SHARD], "rows": sums.rows, "layers": layers}, directory() / FILE)
        return {"loss": choices[SHARD]}  # nas needs a number

    @functools.cached_property
    def _teacher(self) -> Teacher:
        """Each worker finds the fastest type of its own device."""
        device, train = self.device or worker_device(), self.data.splits()["train"]
        batches = (self._batch(train, step, _CHECKED_ROWS, device)[0] for step in range(2))
        teacher = Teacher(self.program, self.goal, device)
        return teacher.in_fastest_type(batches) if self.may_round else teacher

    def added(self, folders: Iterable[Path], device: torch.device) -> Sums:
        """Adds the sums in the folders of all trials. Only one of them is in memory at a time."""
        readers, moments = {reader.step: reader for reader in self.readers}, dict[Reader, Moments]()
        rows = [0] * self.division.owners
        for folder in folders:
            saved = torch.load(folder / FILE, device, weights_only=True, mmap=True)
            if "fault" in saved:
                raise ConfigurationError(saved["fault"])
            rows[saved[SHARD] // self.division.parts] += saved["rows"]
            for step, state in saved["layers"].items():
                if readers[step] in moments:
                    moments[readers[step]].merge(Moments(**state))
                else:
                    moments[readers[step]] = copy.deepcopy(Moments(**state))  # the file will be deleted
        # The harms of all layers must compare, although a faster owner has read more.
        for owner, reader in ((own, reader) for own in range(len(rows)) for reader in self._layers_of(own)):
            if reader in moments:
                moments[reader].gradients *= max(rows) / rows[owner]
        return Sums({reader: moments[reader] for reader in self.readers if reader in moments}, max(rows))


if __name__ == "__main__":
    serve_trials(sys.argv[1], "shrink")
