"""Trains a smaller model to do what the original does."""

from __future__ import annotations

import copy
import dataclasses
import hashlib
import operator
from collections.abc import Collection, Iterable, Mapping
from typing import Any

import torch

from ..._job.calls import Call
from ..._job.task import Task
from ..._runtime.tensor_bytes import bytes_of
from ..._supernet.split import Batch
from ..split.data import widened
from ..trace import arithmetic
from ..trace.mappings import plain_call
from ..trace.network import Network
from ..trace.padding import Masks, Padding
from ..trace.tracing import Program, Step, call_of
from ..user_types import Leaf, Result
from ..vocabulary.resplitting import Divided, Resplit
from .augmentation import Augmentation
from .distance import Comparison
from .optimizers import steps_of

_WARM_UP = 10
_SPLIT_EVERY = 4
_CACHED_BYTES = 1 << 28
# With a loss, the streams guide only the first steps. Later ones can use the outputs that the teacher remembers.
_STEPS_WITH_STREAMS = 300
# A few rows make up most of the distance of logits. The streams keep the gradient steady.
_STREAMS_BESIDE_LOGITS = 10
# 16 bits disturb a model if they move it by this distance, or its loss by this share.
_DISTURBED = 0.005


@dataclasses.dataclass(frozen=True)
class Goal:
    """What a smaller model should do.

    Attributes:
        task: without a loss of the user's, its `loss` only calls the model.
        splitting: divides some words of a batch, as a smaller vocabulary does with those that the data lacks.
    """

    task: Task
    comparison: Comparison
    padding: Padding = dataclasses.field(default_factory=Padding)
    has_loss: bool = True
    splitting: Resplit | None = None

    def weight_of_streams(self, done: int) -> float:
        if self.has_loss:
            return max(0, 1 - done / _STEPS_WITH_STREAMS)
        return 1 if self.comparison.has_vectors else _STREAMS_BESIDE_LOGITS


@dataclasses.dataclass(frozen=True)
class Pass:
    """One call of a network.

    Attributes:
        streams: the residual sums that were asked for, as [positions, channels].
    """

    call: Call
    masks: Masks
    leaves: list[Leaf]
    streams: dict[str, torch.Tensor]


def run(
    network: Network, call: Call, masks: Masks, sums: Collection[str] = (), products: torch.dtype = torch.float32
) -> Pass:
    """Whatever type the products have, the results get 32 bits."""
    streams = {}

    def watch(step: Step, values: Mapping[str, Any]) -> None:
        if step.name in sums:
            streams[step.name] = widened(masks.positions(step.name, values[step.name]))

    with arithmetic.autocast(call.tensors()[0].device, products):
        leaves = network.run(network.whole, call, True, masks, watch if sums else None)
    return Pass(call, masks, leaves if products == torch.float32 else widened(leaves), streams)


class _StandIn(torch.nn.Module):
    """Has the attributes of a network, so that the user's functions take it for the model."""

    def __init__(self, network: Network) -> None:
        super().__init__()
        self.network = network
        self.training = network.training

    def __getattr__(self, name: str) -> Any:
        network = self._modules["network"]
        return network if name == "network" else getattr(network, name)

    def train(self, mode: bool = True) -> _StandIn:
        return self


class Part(_StandIn):
    """Runs a network on one batch, and remembers its passes."""

    def __init__(
        self,
        network: Network,
        padding: Padding,
        batch: Batch,
        sums: Collection[str] = (),
        products: torch.dtype = torch.float32,
    ) -> None:
        super().__init__(network)
        self._padding, self._batch, self._sums, self._products = padding, batch, sums, products
        self.passes: list[Pass] = []

    def forward(self, *args: Any, **kwargs: Any) -> Result:
        call = plain_call(args, kwargs)
        for earlier in self.passes:  # loss and evaluate need only one pass
            if earlier.call.form() == call.form() and all(
                a is b for a, b in zip(earlier.call.tensors(), call.tensors())
            ):
                return self.network.result(earlier.leaves)
        masks = self._padding.masks(call, self._batch)
        if self.passes:  # a further call may have other inputs than the batch's masks describe
            masks.are_skipped = False
        made = run(self.network, _for(self.network, call), masks, () if self.passes else self._sums, self._products)
        self.passes.append(dataclasses.replace(made, call=call))
        return self.network.result(made.leaves)


class Runs(_StandIn):
    """Runs a network on any number of batches, without their padding."""

    def __init__(self, network: Network, padding: Padding) -> None:
        super().__init__(network)
        self._padding = padding

    def forward(self, *args: Any, **kwargs: Any) -> Result:
        call = _for(self.network, plain_call(args, kwargs))
        masks = None if self._padding.given else self._padding.masks(call, None)
        return self.network.result(self.network.run(self.network.whole, call, True, masks))


def _for(network: Network, call: Call) -> Call:
    """The user's functions may give the inputs the 16 bits that the original has had."""
    return call.each(widened) if network.widens else call


class _Answer(_StandIn):
    """Answers the first call with a known result, and computes that of any further one."""

    def __init__(self, network: Network, leaves: list[Leaf]) -> None:
        super().__init__(network)
        self._known = [leaves]

    def forward(self, *args: Any, **kwargs: Any) -> Result:
        network, call = self.network, _for(self.network, plain_call(args, kwargs))
        return network.result(self._known.pop() if self._known else network.run(network.whole, call, True))


@dataclasses.dataclass
class Answers:
    """The outputs of the original for some rows, by the digests of their inputs.

    Attributes:
        form: the leaves of a result, with ... in the place of those that have rows.
    """

    rows: dict[bytes, list[torch.Tensor]] = dataclasses.field(default_factory=dict)
    form: list[Leaf] = dataclasses.field(default_factory=list)
    size: int = 0


class Teacher:
    """The whole program. On a CPU it can remember its output for each row, because it is slower than its students."""

    def __init__(
        self, program: Program, goal: Goal, device: torch.device, products: torch.dtype = torch.float32
    ) -> None:
        """`products` is the type in which it trains. Whatever is measured has 32 bits."""
        self.network = Network.sharing(program, device)
        self.goal, self.products, self.device = goal, products, device
        self.answers = Answers()
        # Unpacking pads a row to the longest one of its batch.
        self._may_remember = not any(step.kind == "_pad_packed_sequence" for step in program.steps)

    def in_fastest_type(self, batches: Iterable[Batch]) -> Teacher:
        """Returns a teacher in bfloat16 if the device has units for it, and it disturbs none of some batches."""
        if not arithmetic.has_fast_bfloat16(self.device):
            return self
        coarse = copy.copy(self)
        coarse.products = torch.bfloat16
        try:
            return coarse if all(self._disturbance(coarse, batch) < _DISTURBED for batch in batches) else self
        except RuntimeError:  # an operation lacks that type, or needs one type for all its arguments
            return self

    def _disturbance(self, coarse: Teacher, batch: Batch) -> float:
        with torch.random.fork_rng(
            [self.device] if self.device.type == "cuda" else []
        ):  # a loss may draw random numbers
            exact_loss, exact = self.answer(batch)
        loss, own = coarse.answer(batch)
        found, expected = self.outputs(own.leaves, batch), self.outputs(exact.leaves, batch)
        if (distance := self.goal.comparison.distance(found, expected, own.masks)) is not None:
            return float(distance)
        return float(abs(loss / exact_loss - 1)) if self.goal.has_loss else 0

    @torch.no_grad()
    def answer(self, batch: Batch) -> tuple[Result, Pass]:
        """Returns the original's loss, if the user has any, and its pass."""
        original = Part(self.network, self.goal.padding, batch, (), self.products)
        return self.goal.task.loss(original, batch), original.passes[0]

    def call(self, batch: Batch) -> Call:
        """Returns how the user's functions call the model."""
        return _for(self.network, call_of(_StandIn(self.network), self.goal.task.loss, batch))

    def proof(self, batch: Batch) -> Result:
        """Returns a number that each node must reproduce: the user's loss, or else the size of the outputs."""
        loss, made = self.answer(batch)
        outputs = (leaf for leaf in made.leaves if torch.is_tensor(leaf))
        return loss if self.goal.has_loss else sum(leaf.float().nan_to_num(0, 0, 0).abs().mean() for leaf in outputs)

    def step(
        self,
        student: Network,
        batch: Batch,
        optimizer: torch.optim.Optimizer,
        sums: Collection[str] = (),
        augmentation: Augmentation | None = None,
    ) -> Result:
        """Trains on a batch. The learning rate rises over the first steps, while Adam's moments are still rough.

        Args:
            sums: the residual sums that both models have.
        """
        goal, done = self.goal, steps_of(optimizer)
        distils = goal.task.distill and goal.comparison.outputs
        sums = frozenset(sums if distils and goal.weight_of_streams(done) > 0 else ())
        if goal.has_loss:
            loss = goal.task.loss(part := Part(student, goal.padding, batch, sums, self.products), batch)
            if distils and (distance := self._distance(part.passes[0], batch, done)) is not None:
                loss = (loss + distance) / 2
        elif goal.splitting and done % _SPLIT_EVERY == _SPLIT_EVERY - 1:
            if (loss := self._split_distance(student, batch, goal.splitting(batch))) is None:
                return 0.0
        else:
            masks = goal.padding.masks(call := self.call(batch), batch)
            own = run(student, augmentation(call, masks) if augmentation else call, masks, sums, self.products)
            if (loss := self._distance(own, batch, done)) is None:  # the batch has only padding
                return 0.0
        loss.backward()
        for group in optimizer.param_groups:
            group["lr"] *= min(1, (done + 1) / _WARM_UP)
        optimizer.step()
        return loss.detach()

    def _distance(self, own: Pass, batch: Batch, done: int) -> Result:
        """Returns how far a student's outputs and streams are from the original's."""
        with torch.no_grad():
            if own.streams or not self.goal.has_loss or self.products != torch.float32:
                original = run(self.network, _for(self.network, own.call), own.masks, own.streams, self.products)
            else:
                original = dataclasses.replace(own, leaves=self.leaves(own.call, own.masks))
            target = self.outputs(original.leaves, batch)
        distance = self.goal.comparison.distance(self.outputs(own.leaves, batch), target, own.masks)
        if distance is None:
            return None
        return distance + self.goal.weight_of_streams(done) * _stream_error(own.streams, original.streams)

    def _split_distance(self, student: Network, batch: Batch, divided: Divided) -> Result:
        """The student reads the parts of the words that the original reads whole."""

        def answer(network: Network, given: Batch) -> tuple[Result, Masks]:
            masks = self.goal.padding.masks(call := self.call(given), given)
            return self.outputs(run(network, call, masks, (), self.products).leaves, given), masks

        with torch.no_grad():
            target, masks = answer(self.network, batch)
        own = divided.aligned(answer(student, divided.batch)[0], self.goal.comparison)
        return self.goal.comparison.distance(own, target, masks)

    def effect(self, network: Network, batch: Batch) -> Result:
        """Returns the user's loss of a network with the original's weights, or else its `probe`."""
        loss = self.goal.task.loss(part := Part(network, self.goal.padding, batch), batch)
        return loss if self.goal.has_loss else self.probe(batch, part.passes[0].masks, part.passes[0].leaves)

    def outputs(self, leaves: list[Leaf], batch: Batch) -> Result:
        """Returns what the comparison reads of a result."""
        read = self.goal.comparison.read
        return read(_Answer(self.network, leaves), batch) if read else self.network.result(leaves)

    def probe(self, batch: Batch, masks: Masks, leaves: list[Leaf]) -> Result:
        """Returns a number whose gradient shows what affects the outputs that matter, or else the user's loss."""
        if self.goal.comparison.outputs:
            return self.goal.comparison.probe(self.outputs(leaves, batch), masks)
        return self.goal.task.loss(_Answer(self.network, leaves), batch)

    @torch.no_grad()
    def leaves(self, call: Call, masks: Masks) -> list[Leaf]:
        """Returns the original's result.

        If it is remembered, a single number such as a loss is that of another batch.
        """
        call = _for(self.network, call)
        inputs = call.tensors()
        has_rows = all(tensor.is_cpu and tensor.dim() and len(tensor) == len(inputs[0]) for tensor in inputs)
        keys = _keys(inputs) if has_rows and self._may_remember else []
        if keys and all(key in self.answers.rows for key in keys):
            known = map(torch.stack, zip(*(self.answers.rows[key] for key in keys)))
            return [next(known) if leaf is ... else leaf for leaf in self.answers.form]
        leaves = self.network.run(self.network.whole, call, True, masks)
        if len(keys) > 1 and not self.answers.rows:  # a single row cannot show that
            self._may_remember = self._has_own_rows(call)
        if len(keys) > 1 and self._may_remember and self.answers.size < _CACHED_BYTES:
            columns = _columns(leaves)
            self.answers.form = [... if any(leaf is column for column in columns) else leaf for leaf in leaves]
            self.answers.rows.update(zip(keys, map(list, zip(*columns))))
            self.answers.size += sum(column.nbytes + 1000 * len(keys) for column in columns)
        return leaves

    def _has_own_rows(self, call: Call) -> bool:
        """Whether each row of the result depends only on that row of the inputs, and not on its place."""
        rows = min(4, len(call.tensors()[0]))
        order = list(range(rows - 1, rows // 2 - 1, -1))
        try:
            some, shuffled = (
                _columns(self.network.run(self.network.whole, call.each(operator.itemgetter(own)), True))
                for own in (list(range(rows)), order)
            )
        except RuntimeError:  # the first dimension has a fixed size, so it has no rows
            return False
        return bool(some) and all(
            len(column) == rows
            and column[order].shape == other.shape
            and torch.allclose(column[order], other, 1e-3, 1e-3)
            for column, other in zip(some, shuffled)
        )


def _columns(leaves: list[Leaf]) -> list[torch.Tensor]:
    return [leaf for leaf in leaves if torch.is_tensor(leaf) and leaf.dim()]


def _stream_error(own: Mapping[str, torch.Tensor], original: Mapping[str, torch.Tensor]) -> torch.Tensor | float:
    """Returns the squared error of the streams, relative to each position's variance. A few are far larger than all."""
    errors = [
        ((own[name] - target).square().mean(1) / _spread(target)).mean()
        for name, target in original.items()
        if len(target)
    ]
    return sum(errors) / len(errors) if errors else 0


def _spread(stream: torch.Tensor) -> torch.Tensor:
    spread = (
        (stream - stream[:: len(stream) // 32 + 1].median(0).values if len(stream) > 1 else stream).square().mean(1)
    )
    return torch.maximum(spread, spread.median()) + 1e-12


def _keys(inputs: list[torch.Tensor]) -> list[bytes]:
    digests = [hashlib.sha1(repr([tensor.shape[1:] for tensor in inputs]).encode(), usedforsecurity=False)]
    digests += [digests[0].copy() for _ in range(len(inputs[0]) - 1)]
    for tensor in inputs:
        data = bytes_of(tensor)
        length = len(data) // len(digests)
        for row, digest in enumerate(digests):
            digest.update(data[row * length : (row + 1) * length])
    return [digest.digest() for digest in digests]
