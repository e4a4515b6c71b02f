"""Reads minibatches from the user's training, validation or test data."""

from __future__ import annotations

import hashlib
import importlib
import sys
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .randomness import rows, seed_all

_READINGS = 8
_SAMPLED_ROWS = 32
_SAMPLED_NUMBERS = 20_000


class Split:
    """A Dataset, an array, or a tuple of arrays with one row per example."""

    def __init__(self, name: str, data: Any, collate: Callable[[list[Any]], Any] | None) -> None:
        kinds = {kind.__name__ for kind in type(data).__mro__}
        if "DataLoader" in kinds:
            raise TypeError(f"{name} is a DataLoader. Pass its .dataset, because the search chooses the rows.")
        if type(data).__name__ == "TensorDataset" and collate is None:
            data = tuple(data.tensors)
        if isinstance(data, tuple):
            if not data or not all(map(_is_array, data)):
                found = [type(part).__name__ for part in data]
                raise TypeError(f"{name} is a tuple of {found}. Its parts must be tensors or NumPy arrays.")
            sizes = [len(part) for part in data]
            if len(set(sizes)) > 1:
                raise ValueError(f"The parts of {name} have {sizes} rows. They must have the same number.")
        elif (
            isinstance(data, (str, Mapping))
            or kinds & {"IterableDataset", "DataFrame"}
            or not (hasattr(data, "__len__") and hasattr(data, "__getitem__"))
        ):
            raise TypeError(
                f"{name} is a {type(data).__name__}. It must be a tuple of tensors, "
                "or a Dataset with a length and numbered rows."
            )
        self.size = len(data[0] if isinstance(data, tuple) else data)
        if self.size == 0:
            raise ValueError(f"{name} is empty. It needs at least one row.")
        self._data: Any = data
        self._collate = collate

    def take(self, chosen: list[int]) -> Any:
        """Returns a copy of these rows as one batch."""
        data = self._data
        if isinstance(data, tuple):
            if self._collate:
                return self._collate(list(zip(*(part[chosen] for part in data))))
            return tuple(part[chosen] for part in data)
        if _is_array(data):
            return self._collate(list(data[chosen])) if self._collate else data[chosen]
        examples = [data[row] for row in chosen]
        if self._collate:
            return self._collate(examples)
        if "torch" in sys.modules:
            return importlib.import_module("torch.utils.data").default_collate(examples)
        return examples

    def minibatch(self, seed: int, step: int, batch_size: int) -> Any:
        """Seeds all generators, which a Dataset may use too, and returns that minibatch."""
        seed_all(seed, step)
        return self.take(rows(seed, step, self.size, batch_size))

    def whole(self, seed: int, batch_size: int) -> Iterator[tuple[Any, int]]:
        """Yields all rows, as batches with their sizes."""
        # Data is often sorted by class, and a batch of one class misleads whatever uses the batch's statistics.
        order = rows(0, 0, self.size, self.size)
        for step, start in enumerate(range(0, self.size, batch_size)):
            seed_all(seed, step)
            chosen = order[start : start + batch_size]
            yield self.take(chosen), len(chosen)

    def fingerprint(self) -> str:
        """Describes a sample of the rows. Columns that change between readings, like augmented images, are ignored."""
        chosen = rows(0, 0, self.size, _SAMPLED_ROWS)
        readings = []
        for step in range(_READINGS):
            seed_all(0, step)
            columns = _columns(self.take(chosen), len(chosen))
            readings.append([tuple(_summaries(column, _SAMPLED_NUMBERS)) for column in columns])
        stable = [versions[0] for versions in zip(*readings) if len(set(versions)) == 1]
        return f"{self.size} rows, sample {hashlib.sha256(repr(stable).encode()).hexdigest()[:12]}"


def _is_array(value: Any) -> bool:
    return hasattr(value, "dtype") and hasattr(value, "reshape")


def _columns(batch: Any, count: int) -> list[Any]:
    """Splits a batch into parts that span all rows, because augmentation may spare any single row."""
    if isinstance(batch, Mapping):
        return [batch[key] for key in sorted(batch, key=str)]
    return list(batch) if isinstance(batch, (tuple, list)) and len(batch) != count else [batch]


def _summaries(batch: Any, most: int) -> Iterator[str]:
    if _is_array(batch):
        flat = batch.reshape(-1)
        numbers = flat[:: len(flat) // most + 1].tolist()
        # Processors differ in the last bits of computed data, so floats count only through a rounded sum.
        total = sum((i % 97 + 1) * max(x, -x / 2) for i, x in enumerate(numbers) if isinstance(x, float))
        yield f"{tuple(batch.shape)} {total:.4g} {[x for x in numbers if isinstance(x, int)]}"
    elif isinstance(batch, Mapping):
        yield from _summaries([batch[key] for key in sorted(batch, key=str)], most)
    elif isinstance(batch, (tuple, list)):
        for part in batch:
            yield from _summaries(part, most // len(batch) + 1)
    elif isinstance(batch, (int, float)):
        yield f"{batch:.4g}"
