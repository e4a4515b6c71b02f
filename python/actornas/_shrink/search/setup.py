"""All that a worker needs to build, train and write the models of shrink()."""

from __future__ import annotations

import dataclasses
import hashlib
import json
from collections.abc import Mapping
from typing import Any

import torch

from ..._job.calls import Call
from ..._job.task import Task
from ..._supernet.recipe import Choices
from ..deliver import model_files
from ..distil.distillation import Goal
from ..distil.students import Students
from ..plan import Plan
from ..split.data import Rows
from ..trace.network import Network
from ..trace.tracing import Program
from .designs import Start
from .space import SIZE

BOUND = "bound"
"""The second objective: the tightest bound that an architecture meets."""


@dataclasses.dataclass(frozen=True)
class Setup:
    """The results of the steps before the search. It has none of the model's code.

    Attributes:
        example: a call of the model, on the CPU.
        share_name: the name of the number that the bounds limit.
        call: what a later call with more time must know of this one.
        reported: the rows that no call of this run has trained on, beside those of `valid`.
        device: replaces the worker's device.
    """

    goal: Goal
    data: Rows
    example: Call
    share_name: str
    description: model_files.Description
    call: Mapping[str, Any]
    plan: Plan
    students: Students
    start: Start
    reported: int = 0
    device: torch.device | None = None

    @property
    def task(self) -> Task:
        return self.goal.task

    def stored(self) -> dict[str, Any]:
        """Returns what a run must remember of this call, because the next one measures other things."""
        start = self.start
        own = {"bounds": list(start.bounds), "muon_period": self.plan.optimizer.muon_period}
        return own | {"reported": self.reported, **start.space.stored()}

    def restored(self, text: str | None) -> Setup:
        """Returns the job of a run, which an earlier call may have begun."""
        stored, start = json.loads(text or "{}"), self.start
        start = dataclasses.replace(
            start, space=start.space.restored(stored), bounds=stored.get("bounds", start.bounds)
        )
        optimizer = dataclasses.replace(self.plan.optimizer, muon_period=stored.get("muon_period", 0))
        plan, reported = (
            dataclasses.replace(self.plan, optimizer=optimizer),
            min(self.reported, stored.get("reported", 0)),
        )
        return dataclasses.replace(self, start=start, plan=plan, reported=reported)

    @property
    def layout(self) -> str:
        """Describes the original, so that a run does not continue with another one."""
        shapes = sorted((name, list(tensor.shape)) for name, tensor in self.students.elastic.program.tensors.items())
        described = repr(shapes) + (self.description.vocabulary or "")
        return f"{len(shapes)} tensors, shapes {hashlib.sha256(described.encode()).hexdigest()[:12]}"

    def write(self, part: Program, choices: Choices, folder: str) -> Network:
        """Writes the files from which an architecture's module is built. Returns a network with their values."""
        elastic, shape = self.students.elastic, self.start.space.shape(choices)
        call = {**self.call, "settings": self.stored()}
        layers = {SIZE: choices[SIZE], "bounds": list(self.start.bounds), "call": call}
        return model_files.write(
            part, elastic.program, layers | self.description.of(elastic, shape, part.tensors), folder
        )
