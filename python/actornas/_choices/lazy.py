"""Gives lazy layers their sizes, by calling the user's loss."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Iterator

import torch

from .._client.launcher import ConfigurationError
from .._job.copies import own_generators
from .._job.task import Data, Task
from .._supernet.split import Batch
from .._supernet.torch_tensors import to_device
from .space import ModelSpace


def names_in(module: torch.nn.Module) -> Iterator[str]:
    tensors = (*module.named_parameters(), *module.named_buffers())
    return (name for name, tensor in tensors if torch.nn.parameter.is_lazy(tensor))


@dataclasses.dataclass
class Initializer:
    task: Task
    data: Data

    @functools.cached_property
    def _batch(self) -> Batch:
        with own_generators():
            return next(self.data.splits()["train"].minibatches(0, [0], self.data.batch_size))

    @torch.no_grad()
    def __call__(self, model: torch.nn.Module) -> None:
        """With choices, it runs each branch that has such a layer."""
        space, modes = ModelSpace(model), {module: module.training for module in model.modules()}
        for branch in space.branches:
            if any(any(names_in(module)) for module in branch.modules if not [*module.children()]) or not branch.when:
                space.select(space.architecture({}) | {name: min(places) for name, places in branch.when.items()})
                self.task.loss(model.eval(), to_device(self._batch, next(model.parameters()).device))
        for module, mode in modes.items():
            module.training = mode
        if name := next(names_in(model), None):
            raise ConfigurationError(f"{name} is lazy, and loss does not use it. Give that layer its size.")
