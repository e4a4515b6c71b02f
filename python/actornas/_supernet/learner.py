"""The interface between the loop of requests and a framework."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from typing import Any, Protocol

from .recipe import Choices


class Learner(Protocol):
    """A model with the state of its training, seen as named blocks."""

    weights: dict[str, Any]
    """The tensors whose changes the store merges."""

    facts: dict[str, str]

    def layout(self) -> dict[str, str]:
        """Looks up the model's tensors again, and returns the type and shape of each."""

    def addresses(self) -> dict[str, int]:
        """Returns where the model's tensors are in memory, by the names of their blocks."""

    def blocks(self) -> list[str]:
        """Returns the names of all blocks."""

    def read(self, name: str) -> memoryview:
        """Returns a block's bytes, which are valid until the model changes."""

    def digest(self, name: str) -> bytes:
        """Returns a few bytes that change with a block."""

    def write(self, name: str, data: bytearray) -> None:
        """Replaces a block."""

    def train(self, choices: Choices, batch: Any, rate: float) -> float:
        """Takes one step and returns its loss, which is not finite if the step was skipped."""

    def learning_rate(self) -> float | None:
        """Returns that of the latest step, if it is known."""

    def add_to_average(self, choices: Choices, share: float) -> None:
        """Moves the average of the weights by this share towards them, if the learner keeps one."""

    def averaged(self) -> AbstractContextManager[None]:
        """Replaces the weights by their average, and restores them afterwards."""

    def evaluating(self, choices: Choices, calibration: Callable[[], Iterable[Any]]) -> AbstractContextManager[None]:
        """Prepares the model for `evaluate` and `export`, and restores it afterwards."""

    def evaluate(self, choices: Choices, batch: Any) -> Any:
        """Returns the result of the user's function."""

    def save(self, choices: Choices, folder: str) -> None:
        """Writes the architecture's weights, without the checks and the further files of `export`."""

    def export(self, choices: Choices, folder: str) -> Callable[[Any], Any]:
        """Writes the architecture's model, reads it again, and returns a function that evaluates it on a batch."""


class UnmeasurableError(Exception):
    """The user's `evaluate` does not work with the result of `extract`."""


def digest(*parts: bytes | bytearray | memoryview) -> bytes:
    hashed = hashlib.sha1(usedforsecurity=False)
    for part in parts:
        hashed.update(part)
    return hashed.digest()


def signature(tensor: Any) -> str:
    """Returns a text such as `float32[16, 64]`."""
    return f"{type_name(tensor)}{list(tensor.shape)}"


def type_name(tensor: Any) -> str:
    """Returns the name of the element type, which is the same in NumPy and PyTorch."""
    return str(tensor.dtype).removeprefix("torch.")
