"""Trains a part of a network to do what the whole one did."""

from __future__ import annotations

import hashlib
from typing import Any

import torch
from torch.nn import functional as F

from .._job.calls import Call
from .._job.task import Task
from .._job.task import (
    optimizer as optimizer,  # noqa: PLC0414 - stored pickles look for it here
)
from .._supernet.torch_tensors import bytes_of
from .network import Network, Variant
from .tracing import Program

_TEMPERATURE = 2.0
_WARM_UP = 10
_CACHED_BYTES = 1 << 28


class Part(torch.nn.Module):
    """A variant of a network, as the user's functions see it. It remembers its calls."""

    def __init__(self, network: Network, variant: Variant) -> None:
        super().__init__()
        self._network, self._variant = network, variant
        self.training = network.training
        self.calls: list[tuple[Call, list[Any]]] = []

    def __getattr__(self, name: str) -> Any:
        network = self._modules["_network"]
        return network if name == "_network" else getattr(network, name)

    def train(self, mode: bool = True) -> Part:
        return self

    def forward(self, *args: Any, **kwargs: Any) -> Any:
        call = Call(args, kwargs)
        for earlier, leaves in self.calls:  # loss and evaluate need only one pass
            if earlier.form() == call.form() and all(a is b for a, b in zip(earlier.tensors(), call.tensors())):
                return self._network.result(leaves)
        self.calls.append((call, self._network.run(self._variant, call, fast=True)))
        return self._network.result(self.calls[-1][1])


class Teacher:
    """The whole program. On a CPU it remembers its output for each row, because it is slower than its students."""

    def __init__(self, program: Program, task: Task, device: Any) -> None:
        self.network = Network(program).eval().requires_grad_(False).to(device)
        self._task = task
        self._rows: dict[bytes, Any] = {}
        self._bytes = 0
        # Unpacking pads a row to the longest one of its batch.
        self._may_remember = not any(step.kind == "_pad_packed_sequence" for step in program.steps)

    def step(self, student: Part, batch: Any, optimizer: Any) -> Any:
        """Trains on a batch. The learning rate rises over the first steps, while Adam's moments are still rough."""
        loss = self._task.loss(student, batch)
        for call, leaves in student.calls[:1] if self._task.distill else []:
            if (output := main_output(leaves)) is not None:
                loss = (loss + _distance(self._task.distill, output, self._output(call))) / 2
        loss.backward()
        done = next((int(state["step"]) for state in optimizer.state.values() if "step" in state), 0)
        for group in optimizer.param_groups:
            group["lr"] *= min(1, (done + 1) / _WARM_UP)
        optimizer.step()
        return loss.detach()

    def _output(self, call: Call) -> Any:
        inputs = call.tensors()
        has_rows = all(one.is_cpu and one.dim() and len(one) == len(inputs[0]) for one in inputs)
        keys = _keys(inputs) if has_rows and self._may_remember else []
        if keys and all(key in self._rows for key in keys):
            return torch.stack([self._rows[key] for key in keys])
        with torch.no_grad():
            output = main_output(self.network.run_whole(call))
        if keys and self._bytes == 0 and not self._has_own_rows(call, output):
            self._may_remember = False
        elif keys and self._bytes < _CACHED_BYTES:
            self._rows.update(zip(keys, output))
            self._bytes += output.nbytes + 1000 * len(keys)
        return output

    def _has_own_rows(self, call: Call, output: Any) -> bool:
        """Whether each row of the output depends only on that row of the inputs, and not on its place."""
        rows = len(call.tensors()[0])
        order = list(range(rows - 1, max(0, rows // 2 - 1), -1))
        if len(output) != rows or len(order) < 2:
            return False
        try:
            with torch.no_grad():
                shuffled = main_output(self.network.run_whole(call.each(lambda one: one[order])))
        except RuntimeError:  # the first dimension has a fixed size, so it has no rows
            return False
        return output[order].shape == shuffled.shape and bool(
            torch.allclose(output[order], shuffled, rtol=1e-3, atol=1e-4)
        )


def main_output(leaves: list[Any]) -> Any:
    """Returns the first output that has floats and is no single number, such as a loss."""
    return next((one for one in leaves if torch.is_tensor(one) and one.is_floating_point() and one.dim()), None)


def _keys(inputs: list[Any]) -> list[bytes]:
    digests = [hashlib.sha1(repr([one.shape[1:] for one in inputs]).encode(), usedforsecurity=False)]
    digests += [digests[0].copy() for _ in range(len(inputs[0]) - 1)]
    for tensor in inputs:
        data = bytes_of(tensor)
        length = len(data) // len(digests)
        for row, digest in enumerate(digests):
            digest.update(data[row * length : (row + 1) * length])
    return [digest.digest() for digest in digests]


def _distance(kind: str | None, student: Any, teacher: Any) -> Any:
    if kind == "values":
        return F.mse_loss(student, teacher)
    classes = 1 if student.dim() > 3 else -1
    if student.dim() == 1 or student.shape[classes] == 1:
        soft = F.binary_cross_entropy_with_logits(student / _TEMPERATURE, (teacher / _TEMPERATURE).sigmoid())
    else:
        logs = (student / _TEMPERATURE).log_softmax(classes)
        soft = -((teacher / _TEMPERATURE).softmax(classes) * logs).sum(classes).mean()
    return _TEMPERATURE**2 * soft
