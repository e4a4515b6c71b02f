"""The model, the functions and the data of a call of search_model()."""

from __future__ import annotations

import dataclasses
import hashlib
from collections.abc import Callable, Mapping
from typing import Any

from .._job.task import Data, Task
from .._runtime.channel import Channel
from .._runtime.tensor_bytes import bytes_of
from .._supernet.recipe import Choices
from .._supernet.server import Server
from .._supernet.split import Split
from . import files
from .bounds import Bounds
from .costs import Estimate
from .factory import Factory
from .own_cost import OwnCost


@dataclasses.dataclass
class Setup:
    """All that a worker needs.

    Attributes:
        model: a copy of the user's model on the CPU, or a Factory.
        latency_rows: the rows of the batch with which costs are measured. None stands for a minibatch.
        costs: those that each result has. A trial takes the estimate if there is one. All others are measured.
        device: replaces the worker's device.
        usual: an architecture within the bounds, against which finalists are timed. None if time does not count.
        rate: the learning rate of the optimizer, or 0 if that is the user's.
        objective: the number that ranks architectures.
        first: the choices of a function's baseline model.
        screened: the costs of the function's models that the preparation has measured.
    """

    model: Any
    task: Task
    data: Data
    optimizer: Callable[[Any], Any]
    max_gradient_norm: float | None
    latency_rows: int | None
    costs: Mapping[str, Estimate | None] = dataclasses.field(default_factory=dict)
    device: Any = None
    usual: Choices | None = None
    rate: float = 0.0
    objective: str = "loss"
    schedule: Callable[[float], float] | None = None
    bounds: Bounds | None = None
    cost: OwnCost | None = None
    first: Choices | None = None
    screened: dict[str, dict[str, float]] | None = None

    def server(self, channel: Channel) -> Server:
        raise NotImplementedError

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        raise NotImplementedError

    def fixed_tensors(self) -> str:
        """Returns a digest of the tensors that no training changes. A continued search must have the same ones."""
        if isinstance(self.model, Factory):  # each model is saved whole
            return ""
        digest = hashlib.sha256()
        frozen = (one for one in self.model.parameters() if not one.requires_grad)
        for tensor in (*frozen, *files.constants_of(self.model).values()):
            digest.update(bytes_of(tensor))
        return digest.hexdigest()[:12]
