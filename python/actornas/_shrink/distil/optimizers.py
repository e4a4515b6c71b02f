"""The optimizers of a distillation."""

from __future__ import annotations

import dataclasses
import math
import statistics
from collections.abc import Iterable, Mapping
from typing import Any

import torch

from ..._job import task
from ..._supernet.torch_optimizer import Several
from ..trace import arithmetic
from ..trace.tracing import Program

_MOMENTUM = 0.9
_ITERATIONS, _COEFFICIENTS = 4, (3.4445, -4.775, 2.0315)
# An orthogonal update harms less than one of Adafactor, and comes less often.
_RATE_OF_MUON = 2.5
# A thinner matrix, such as that of a few classes, has nothing to gain.
_LEAST_SIDE = 8
_PRODUCTS = ("linear", "addmm", "mm", "matmul", "conv1d", "conv2d", "conv3d")


@dataclasses.dataclass(frozen=True)
class Optimizer:
    """Says what trains a smaller model.

    Attributes:
        is_relative: whether the rate is a share of each tensor's size, as in Adafactor. Otherwise AdamW trains.
        muon_period: the minibatches of one update of Muon, which then takes the matrices from Adafactor. 0 for none.
    """

    is_relative: bool = False
    muon_period: int = 0

    @property
    def name(self) -> str:
        return "Muon" if self.muon_period else "Adafactor" if self.is_relative else "AdamW"

    def of(self, parameters: Mapping[str, torch.nn.Parameter], program: Program, rate: float) -> torch.optim.Optimizer:
        if not self.is_relative:
            made: torch.optim.Optimizer = task.optimizer(parameters.values(), rate)
            return made
        if not self.muon_period:
            return torch.optim.Adafactor(parameters.values(), rate)
        names, own = matrices_of(program), dict(parameters)
        matrices = [own.pop(name) for name in list(own) if name in names and _is_wide(own[name].shape)]
        others = torch.optim.Adafactor([{"params": list(own.values())}], rate)
        return Several([Muon(matrices, _RATE_OF_MUON * rate, self.muon_period), others])


class Muon(torch.optim.Optimizer):
    """Momentum that is made orthogonal (Jordan et al., 2024). An update is a share of the matrix's size.

    PyTorch's own always multiplies in bfloat16, which many processors only emulate, and takes no convolutions.
    This one also collects the gradients of several minibatches in its momentum, because an update is costly.
    """

    def __init__(self, matrices: list[torch.nn.Parameter], rate: float, period: int) -> None:
        super().__init__([{"params": matrices}], {"lr": rate})
        self._period = period

    @torch.no_grad()
    def step(self, closure: Any = None) -> Any:
        [group] = self.param_groups
        for weight in (weight for weight in group["params"] if weight.grad is not None):
            state = self.state[weight]
            if not state:
                state.update(step=0, momentum=torch.zeros_like(weight))
            state["step"] += 1
            momentum = state["momentum"].add_(weight.grad)
            if state["step"] % self._period == 0:
                update = _orthogonal(momentum.flatten(1))
                size = weight.norm().clamp(min=1e-3) / update.norm().clamp(min=1)
                weight.addcmul_(update.reshape(weight.shape), size, value=-group["lr"])
                momentum.mul_(_MOMENTUM**2)  # this forgets as soon as Nesterov's form, without the last gradients


def _orthogonal(matrix: torch.Tensor) -> torch.Tensor:
    """Moves all singular values near 1, by the iteration of Newton and Schulz."""
    is_tall = len(matrix) > matrix.shape[1]
    wide = (matrix.T if is_tall else matrix) / matrix.norm().clamp(min=1e-30)
    if arithmetic.has_fast_bfloat16(matrix.device):
        wide = wide.bfloat16()
    first, third, fifth = _COEFFICIENTS
    for _ in range(_ITERATIONS):
        gram = arithmetic.product(wide, wide.T)
        polynomial = arithmetic.product(gram, gram).mul_(fifth).add_(gram, alpha=third)
        wide = arithmetic.product(polynomial, wide).add_(wide, alpha=first)
    update: torch.Tensor = wide.T if is_tall else wide
    return update.to(matrix.dtype)


def matrices_of(program: Program) -> set[str]:
    """Returns the trained weights of the products and convolutions, unless they are also tables of embeddings."""
    read = {name for step in program.steps if step.kind in _PRODUCTS for name in step.reads()}
    tables = {step.reads()[0] for step in program.steps if step.kind.startswith("embedding")}
    return (read & program.parameters) - tables - program.frozen


def flops_of_muon(shapes: Iterable[torch.Size]) -> float:
    """Returns the FLOPs of one update of these weights."""
    sides = (sorted((shape[0], math.prod(shape[1:]))) for shape in shapes if _is_wide(shape))
    return _ITERATIONS * sum(4 * short**2 * long + 2 * short**3 for short, long in sides)


def _is_wide(shape: torch.Size) -> bool:
    return len(shape) > 1 and min(shape[0], math.prod(shape[1:])) >= _LEAST_SIDE


def typical_size(program: Program) -> float:
    """Returns the median over the matrices and kernels of their root mean square."""
    weights = (tensor for name, tensor in program.tensors.items() if name in program.parameters and tensor.dim() > 1)
    return (
        statistics.median([float(weight.norm()) / math.sqrt(weight.numel() or 1) for weight in weights] or [1]) or 1.0
    )


def steps_of(optimizer: torch.optim.Optimizer) -> int:
    return next((int(state["step"]) for state in optimizer.state.values() if "step" in state), 0)
