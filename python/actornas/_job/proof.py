"""Lets a node show that it computes the same loss as the caller, on one seeded batch."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Callable, Mapping
from typing import Any, Protocol

import torch
from torch.overrides import TorchFunctionMode

from .._runtime.randomness import seed_all
from .._supernet.split import Batch, Split
from .._supernet.torch_tensors import to_device
from .task import Data

# The shares by which rounding may change a loss: with 32 bits on CPUs, and otherwise.
_EXACT, _ROUGH = 1e-4, 2e-2


class Provable(Protocol):
    """The part of a job that a proof needs."""

    @property
    def data(self) -> Data: ...

    def probe(self, device: torch.device, splits: Mapping[str, Split]) -> Callable[[Batch], torch.Tensor]:
        """Returns the loss of a fixed model, as a function of a batch."""


@dataclasses.dataclass(frozen=True)
class Proof:
    """The caller's loss.

    Attributes:
        is_exact: whether a CPU has computed it, with at least 32 bits.
        is_random: whether it depends on the seed, and so on the generator of a device.
    """

    loss: float
    is_on_cpu: bool
    is_exact: bool
    is_random: bool

    @staticmethod
    def of(job: Provable, device: torch.device) -> Proof | None:
        """Returns None if the loss does not repeat in this process, as with a generator of the user's own."""
        try:
            loss = _loss(job, device)
            with Precision() as precision:
                again = _loss(job, device)
            is_random = not _agree(loss, _loss(job, device, seed=1), _EXACT)
        except Exception:  # noqa: BLE001 - the search reports a fault of the user's code with its choices
            return None
        is_on_cpu = device.type == "cpu"
        is_exact = is_on_cpu and not precision.has_16_bits and torch.get_float32_matmul_precision() == "highest"
        return Proof(loss, is_on_cpu, is_exact, is_random) if _agree(loss, again, _EXACT) else None

    def other_loss(self, job: Provable, device: torch.device) -> float | None:
        """Returns the loss of this process, if rounding does not explain its difference."""
        loss, is_on_cpu = _loss(job, device), device.type == "cpu"
        if self.is_random and not (self.is_on_cpu and is_on_cpu):
            return None
        return None if _agree(loss, self.loss, _EXACT if self.is_exact and is_on_cpu else _ROUGH) else loss


@torch.no_grad()
def _loss(job: Provable, device: torch.device, seed: int = 0) -> float:
    splits = job.data.splits()
    [(batch, _)] = splits["valid"].counted(splits["valid"].jobs(0, job.data.batch_size, [0]))
    seed_all(0)
    loss_of = job.probe(device, splits)
    seed_all(seed)
    return float(loss_of(to_device(batch, device)))


def _agree(loss: float, other: float, share: float) -> bool:
    return math.isclose(loss, other, rel_tol=share, abs_tol=share / 100)


class Precision(TorchFunctionMode):
    """Notes whether a result within this context has had only 16 bits."""

    has_16_bits = False

    def __torch_function__(
        self, function: Callable[..., object], types: object, args: Any = (), kwargs: Any = None
    ) -> object:
        result = function(*args, **kwargs or {})
        self.has_16_bits |= isinstance(result, torch.Tensor) and result.dtype in (torch.float16, torch.bfloat16)
        return result
