"""Trains a dict of NumPy arrays with the user's own step."""

from __future__ import annotations

import math
import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Any

import numpy as np

from .learner import UnmeasurableError, digest, signature
from .recipe import Choices, Recipe, as_number
from .weights_file import FILE, check_types, read_weights, write_weights


class NumpyLearner:
    """A Learner whose arrays of floats are weights. Other arrays are state."""

    def __init__(self, recipe: Recipe, arrays: dict[str, Any]) -> None:
        if recipe.step is None or recipe.optimizer or recipe.max_gradient_norm:
            raise TypeError(
                "The model is a dict of arrays. It needs step(model, choices, batch, rate), "
                "and takes no loss, optimizer or max_gradient_norm."
            )
        self._recipe = recipe
        self._step = recipe.step
        self._arrays = arrays
        self._round()
        check_types(arrays)
        self.weights = {name: array for name, array in arrays.items() if array.dtype.kind == "f" and array.size}
        self.facts: dict[str, str] = {}

    def layout(self) -> dict[str, str]:
        return {name: signature(array) for name, array in self._arrays.items()}

    def addresses(self) -> dict[str, int]:
        return {name: self._arrays[name].ctypes.data for name in self.blocks()}

    def blocks(self) -> list[str]:
        return [name for name, array in self._arrays.items() if array.size]

    def read(self, name: str) -> memoryview:
        array = self._arrays[name]
        return _bytes_of(array.astype("<f4", copy=False) if name in self.weights else array)

    def digest(self, name: str) -> bytes:
        return digest(self.read(name))

    def write(self, name: str, data: bytearray) -> None:
        array = self._arrays[name]
        array[...] = np.frombuffer(data, "<f4" if name in self.weights else array.dtype).reshape(array.shape)

    def train(self, choices: Choices, batch: Any, rate: float) -> float:
        before = self._snapshot()
        loss = as_number(self._step(self._arrays, choices, batch, rate), "The result of step")
        self._round()
        if math.isfinite(loss) and all(np.isfinite(array).all() for array in self._arrays.values()):
            return loss
        self._restore(before)
        return math.nan

    def learning_rate(self) -> None:
        """Only the user's step knows it."""

    def add_to_average(self, choices: Choices, share: float) -> None:
        """Keeps no average, because the arrays may be statistics or the state of the user's optimizer."""

    def averaged(self) -> AbstractContextManager[None]:
        return nullcontext()

    @contextmanager
    def evaluating(self, choices: Choices, calibration: Callable[[], Iterable[Any]]) -> Iterator[None]:
        before = self._snapshot()
        yield
        self._restore(before)

    def evaluate(self, choices: Choices, batch: Any) -> Any:
        return self._recipe.evaluate(self._arrays, choices, batch)

    def save(self, choices: Choices, folder: str) -> None:
        write_weights(os.path.join(folder, FILE), self._extracted(choices), _bytes_of)

    def _extracted(self, choices: Choices) -> dict[str, Any]:
        arrays = self._recipe.extract(self._arrays, choices) if self._recipe.extract else self._arrays
        if not isinstance(arrays, dict):
            raise TypeError(f"extract returned {arrays!r:.80}. It must return a dict of arrays.")
        return arrays

    def export(self, choices: Choices, folder: str) -> Callable[[Any], Any]:
        recipe, path, arrays = self._recipe, os.path.join(folder, FILE), self._extracted(choices)
        write_weights(path, arrays, _bytes_of)
        read = {
            name: np.frombuffer(data, arrays[name].dtype).reshape(shape) for name, shape, data in read_weights(path)
        }
        saved = {name: read[name] for name in arrays}

        def evaluate(batch: Any) -> Any:
            if recipe.evaluate_saved:
                return recipe.evaluate_saved(saved, batch)
            try:
                return recipe.evaluate(saved, choices, batch)
            except Exception as error:
                raise UnmeasurableError(f"evaluate fails on it with {error!r:.200}") from error

        return evaluate

    def _round(self) -> None:
        """Drops the bits that the store lacks, so that a restart changes nothing."""
        for name, value in self._arrays.items():
            array = self._arrays[name] = np.asarray(value)
            if array.dtype == np.float64:
                array[...] = array.astype(np.float32)

    def _snapshot(self) -> list[tuple[str, Any, Any]]:
        return [(name, array, array.copy()) for name, array in self._arrays.items()]

    def _restore(self, snapshot: list[tuple[str, Any, Any]]) -> None:
        for name, array, values in snapshot:
            array[...] = values
            self._arrays[name] = array


def _bytes_of(array: Any) -> memoryview:
    return memoryview(np.ascontiguousarray(array).reshape(-1).view(np.uint8))
