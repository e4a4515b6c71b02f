"""Runs the original once, and notes what each layer reads, and how much its results affect the outputs."""

from __future__ import annotations

import collections
import dataclasses
import itertools
import math
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

import torch
from torch.nn import functional as F

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..split.data import widened
from ..trace import arithmetic
from ..trace.channel_rules import argument_names
from ..trace.elastic import Elastic
from ..trace.network import Network
from ..trace.padding import Masks
from ..trace.tracing import BATCH_NORM, Program, Ref, Step, names_in, substitute
from ..user_types import Leaf, Result

# The covariance of more inputs would take over 600 MB.
MOST_INPUTS = 12288
# Further samples hardly change a layer's covariance once it has this many for each input.
SAMPLES_PER_INPUT = 12
_LEAST_SAMPLES_OF_A_BATCH = 2048
_STRIPES = 4
# The gradients of a layer with more outputs count as uncorrelated.
_MOST_CORRELATED_OUTPUTS = 4096


@dataclasses.dataclass(frozen=True)
class Reader:
    """A linear layer or a convolution whose weights can be fitted again.

    Attributes:
        source: the value that it reads.
        dim: the dimension of the weight that has the channels of that value.
        offset: the tensor that can make up for a constant error, if any: its bias, or the mean of its normalization.
        sign: whether that tensor is added or subtracted.
    """

    step: str
    source: str
    weight: str
    dim: int
    offset: str | None
    sign: int

    def matrix(self, weight: torch.Tensor) -> torch.Tensor:
        """Returns a weight as [outputs, inputs]. The inputs of a convolution are its channels at each tap."""
        return weight.flatten(1) if self.dim else weight.T

    def inputs(self, program: Program) -> int:
        return self.matrix(program.tensors[self.weight]).shape[1]


@dataclasses.dataclass
class Moments:
    """The mean and the covariance of a layer's inputs, in which a position counts by its effect on the outputs.

    Attributes:
        mean: until `finish`, that of the first samples. Sums around it have small rounding errors.
        gradients: the sum of the products of the gradients of the layer's results, or only the diagonal of that matrix.
    """

    mean: torch.Tensor
    covariance: torch.Tensor
    gradients: Any
    _sum: torch.Tensor
    _weight: float = 0
    _squared_weight: float = 0

    @staticmethod
    def around(first: torch.Tensor) -> Moments:
        """The covariance lies on the CPU once a GPU has given away half of its memory."""
        size = first.shape[1]
        free, whole = torch.cuda.mem_get_info(first.device) if first.is_cuda else (1, 1)
        covariance = first.new_zeros(size, size, device=first.device if 2 * free > whole else "cpu")
        return Moments(first.mean(0), covariance, 0, first.new_zeros(size))

    def merge(self, other: Moments) -> None:
        """Adds the sums of other samples, which were taken around another mean."""
        shift = other.mean - self.mean
        moved = other._sum + other._weight * shift
        self.covariance.add_(other.covariance.to(self.covariance.device))
        self.covariance += (torch.outer(moved, shift).addr_(shift, other._sum)).to(self.covariance.device)
        self.gradients += other.gradients
        self._sum += moved
        self._weight += other._weight
        self._squared_weight += other._squared_weight

    def add(self, samples: torch.Tensor, weights: torch.Tensor, products: torch.dtype) -> None:
        roots, size = weights.sqrt(), len(self.mean)
        centred = (samples - self.mean).mul_(roots[:, None])
        for stripe in range(_STRIPES):  # the upper triangle is enough
            start, end = size * stripe // _STRIPES, size * (stripe + 1) // _STRIPES
            self.covariance[start:end, start:] += arithmetic.summed_product(
                centred[:, start:end].T, centred[:, start:], products
            ).to(self.covariance.device)
        self._sum += roots @ centred
        self._weight += float(weights.sum())
        self._squared_weight += float(weights.norm()) ** 2

    def add_gradients(self, gradients: torch.Tensor, products: torch.dtype) -> None:
        if gradients.shape[1] <= _MOST_CORRELATED_OUTPUTS:
            self.gradients += arithmetic.summed_product(gradients.T, gradients, products)
        else:
            self.gradients += gradients.square().sum(0)

    @property
    def count(self) -> float:
        """The number of equal samples that would be as good."""
        return self._weight**2 / (self._squared_weight or 1)

    def is_complete(self, parts: int) -> bool:
        """Whether so many parts like this one have enough samples."""
        return parts * self.count >= SAMPLES_PER_INPUT * len(self.mean)

    def finish(self) -> None:
        shift, upper = self._sum / self._weight, self.covariance.triu_().div_(self._weight)
        self.covariance = upper.add_(upper.triu(1).T).addr_(*[shift.to(upper.device)] * 2, alpha=-1)
        self.mean = (self.mean + shift).to(upper.device)


def readers_of(elastic: Elastic, groups: Collection[str]) -> Iterator[Reader]:
    """Yields the layers that read some groups. A weight that is computed, or used twice, cannot be fitted."""
    program = elastic.program
    uses = collections.Counter([*(name for step in program.steps for name in step.reads()), *names_in(program.outputs)])
    norms = {step.args[0].name: step.args[3] for step in program.steps if step.target == BATCH_NORM}

    def own(argument: Any) -> str | None:
        is_own = isinstance(argument, Ref) and argument.name in program.tensors and uses[argument.name] == 1
        return argument.name if is_own and argument.name not in {*program.frozen, *elastic.kept} else None

    for step in program.steps:
        if not (found := _operands(step)):
            continue
        source, weight, bias, dim = found[0], own(found[1]), own(found[2]), found[3]
        if weight is None or weight not in program.parameters or (shape := program.tensors[weight].shape) == ():
            continue
        is_matrix = len(shape) == 2 or step.kind.startswith("conv")
        if not is_matrix or math.prod(shape) // shape[1 - dim] > MOST_INPUTS:
            continue
        if any(group in groups for group, _, _ in elastic.layout(weight, dim)):
            bias = bias if bias and program.tensors[bias].shape == (shape[1 - dim],) else None
            mean = own(norms.get(step.name)) if uses[step.name] == 1 and len(shape) > 2 else None
            yield Reader(step.name, source.name, weight, dim, bias or mean, 1 if bias else -1)


def _operands(step: Step) -> tuple[Any, Any, Any, int] | None:
    """Returns the input, the weight and the bias of a product, and the weight's dimension for that input."""
    if not str(step.target).startswith("aten.") or step.kwargs.keys() & {"alpha", "beta"}:
        return None
    given = dict(zip(argument_names(step), step.args)) | step.kwargs
    if step.kind in ("linear", "conv1d", "conv2d", "conv3d") and given.get("groups", 1) == 1:
        return given["input"], given["weight"], given.get("bias"), 1
    if step.kind == "addmm":
        return step.args[1], step.args[2], step.args[0], 0
    return (step.args[0], step.args[1], None, 0) if step.kind in ("mm", "matmul") else None


class Calibration:
    """What the original has shown on some batches.

    Attributes:
        moments: those of each reader.
    """

    def __init__(
        self, program: Program, readers: Iterable[Reader], device: torch.device, products: torch.dtype, parts: int = 1
    ) -> None:
        """`parts` counts the calibrations whose moments are merged."""
        self._device, self._products, self._parts = device, products, parts
        self.moments: dict[Reader, Moments] = {}
        self._number = 0
        self._network = Network.sharing(program, device)
        self._readers = {reader.step: reader for reader in readers}
        self._generator = torch.Generator()

    def read(self, call: Call, masks: Masks, probe: Callable[[list[Leaf]], Result], number: int) -> None:
        """Adds a batch.

        Args:
            probe: turns the leaves of the result into a number whose gradient shows what affects the outputs.
            number: that of the batch in `train`.
        """
        self._number = number
        self._generator.manual_seed(number)
        seen: list[tuple[Reader, Step, dict[str, Any]]] = []

        def watch(step: Step, values: Mapping[str, Any]) -> None:
            if reader := self._readers.get(step.name):
                values[step.name].requires_grad_()
                seen.append((reader, step, {name: values[name] for name in (step.name, *step.reads())}))

        with arithmetic.autocast(self._device, self._products):
            leaves = self._network.run(self._network.whole, call, True, masks, watch)
        value = probe(widened(leaves))
        results = [values[step.name] for _, step, values in seen]
        has_gradient = bool(results) and getattr(value, "requires_grad", False)
        gradients = (
            torch.autograd.grad(value, results, materialize_grads=True)
            if has_gradient
            else map(torch.ones_like, results)
        )
        with torch.no_grad():
            for (reader, step, values), gradient in zip(seen, gradients):
                self._observe(reader, step, values, widened(gradient).nan_to_num(0, 0, 0), masks)

    @property
    def is_complete(self) -> bool:
        has_all = len(self.moments) == len(self._readers)
        return has_all and all(moments.is_complete(self._parts) for moments in self.moments.values())

    def _observe(
        self, reader: Reader, step: Step, values: Mapping[str, Any], gradient: torch.Tensor, masks: Masks
    ) -> None:
        inputs, weight = widened(values[reader.source]), values[reader.weight]
        if weight.dim() > 2:
            given = dict(zip(argument_names(step), substitute(step.args, values.__getitem__))) | step.kwargs
            inputs, gradient = (
                tensor if tensor.dim() == weight.dim() else tensor[None] for tensor in (inputs, gradient)
            )
            samples, places = self._windows(inputs, weight.shape[2:], given)
            gradients = gradient.movedim(1, -1).flatten(0, -2)
            effects = gradients[places].norm(dim=1)
        else:
            samples, gradients = (tensor.reshape(-1, tensor.shape[-1]) for tensor in (inputs, gradient))
            if (real := masks.real(step.name, inputs)) is not None:
                samples, gradients = samples[real], gradients[real]
            effects = gradients.norm(dim=1)
        if not samples.sum().isfinite():
            raise ConfigurationError(
                f"On batch {self._number + 1} of train, {reader.weight} reads NaN or infinite values. "
                "The data and all that the model computes from them must be finite."
            )
        # The squares of the effects would be right for small errors, but leave too few positions that count.
        if not (counting := effects > 0).all():
            samples, effects = samples[counting], effects[counting]
        if len(samples):
            moments = self.moments.get(reader) or self.moments.setdefault(reader, Moments.around(samples))
            moments.add_gradients(gradients, self._products)
            if not moments.is_complete(self._parts):
                moments.add(samples, effects, self._products)

    def _windows(
        self, inputs: torch.Tensor, kernel: Sequence[int], given: Mapping[str, Any]
    ) -> tuple[torch.Tensor, torch.Tensor]:
        """Returns some of the windows that a convolution reads, as [samples, channels * taps], and their places."""

        def each(name: str, usual: int) -> list[int]:
            return list(itertools.islice(itertools.cycle(given.get(name) or [usual]), len(kernel)))

        strides, dilations = each("stride", 1), each("dilation", 1)
        spans = [dilation * (size - 1) for dilation, size in zip(dilations, kernel)]
        if isinstance(padding := given.get("padding"), str):
            sides = [(span // 2, span - span // 2) if padding == "same" else (0, 0) for span in spans]
        else:
            sides = [(side, side) for side in each("padding", 0)]
        windows = F.pad(inputs, [side for pair in reversed(sides) for side in pair])
        for dim, (span, stride, dilation) in enumerate(zip(spans, strides, dilations), 2):
            windows = windows.unfold(dim, span + 1, stride)[..., ::dilation]
        windows = windows.movedim(1, len(kernel) + 1)  # [rows, *places, channels, *taps]
        places = windows.shape[: len(kernel) + 1]
        most = max(_LEAST_SAMPLES_OF_A_BATCH, inputs.shape[1] * math.prod(kernel))
        taken = torch.randperm(math.prod(places), generator=self._generator)[:most].to(inputs.device)
        return windows[torch.unravel_index(taken, places)].flatten(1), taken


@torch.no_grad()
def dispensable(elastic: Elastic, call: Call, masks: Masks) -> list[str]:
    """Returns the blocks, beginning with the one that turns its residual stream least (Men et al., 2024)."""
    network = Network.sharing(elastic.program, call.tensors()[0].device)
    seen = dict(zip(elastic.program.inputs, call.tensors()))
    readers = collections.Counter(block.shortcut for block in elastic.skips.values())
    turns: dict[str, float] = {}

    def watch(step: Step, values: Mapping[str, Any]) -> None:
        if readers[step.name]:
            seen[step.name] = values[step.name]
        for name, block in elastic.skips.items():
            if block.step == step.name and block.shortcut in seen:
                pair = [masks.positions(step.name, stream) for stream in (seen[block.shortcut], values[step.name])]
                turns[name] = 1 - float(F.cosine_similarity(pair[0], pair[1]).mean())
                readers[block.shortcut] -= 1
                if not readers[block.shortcut]:
                    del seen[block.shortcut]

    network.run(network.whole, call, True, masks, watch)
    return sorted(elastic.blocks, key=lambda name: turns.get(name, 1))
