"""Reads minibatches from the user's training, validation or test data."""

from __future__ import annotations

import copy
import dataclasses
import hashlib
import importlib
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

from .._runtime.randomness import rows, seed_all

_READINGS = 8
_SAMPLED_ROWS = 32
_SAMPLED_NUMBERS = 20_000

Batch = Any
"""Some rows of the user's data, in any form that the user's functions take."""
RowKey = Any
"""The index of a row. It is a number, unless the user's sampler yields something else."""
Job = tuple[int, int, list[RowKey]]
"""The seed, the number and the rows of a batch."""


class Split:
    """A Dataset, an array, or a tuple, dict or dataclass of arrays with one row per example."""

    is_loader = False
    has_groups = False
    """Whether the rows of a batch belong together, so that no number may join those of several batches."""

    def __init__(self, name: str, data: Any, collate: Callable[[list[Any]], Any] | None) -> None:
        if type(data).__name__ == "TensorDataset" and collate is None:
            data = tuple(data.tensors)
        data = _without_frames(name, data)
        parts = parts_of(data)
        if parts is not None:
            if not parts or not all(map(is_array, parts)):
                found = [type(part).__name__ for part in parts]
                raise TypeError(
                    f"{name} is a {type(data).__name__} of {found}. Its parts must be tensors or NumPy arrays."
                    + ' Tokenize with padding=True and return_tensors="pt".' * (type(data).__name__ == "BatchEncoding")
                )
            sizes = [len(part) for part in parts]
            if len(set(sizes)) > 1:
                raise ValueError(f"The parts of {name} have {sizes} rows. They must have the same number.")
        else:
            require_rows(name, data)
        self.size = len(parts[0] if parts else data)
        if self.size == 0:
            raise ValueError(f"{name} is empty. It needs at least one row.")
        self.data: Any = data
        self._collate = collate

    def numbers(self) -> Sequence[Any]:
        """Returns the numbers of the rows that belong to this split."""
        return range(self.size)

    def take(self, chosen: list[int]) -> Any:
        """Returns a copy of these rows as one batch."""
        data = self.data
        if (parts := parts_of(data)) is not None:
            columns = _rows_of(parts, chosen)
            if isinstance(data, tuple):
                return self._collate(list(zip(*columns))) if self._collate else tuple(columns)
            return self._collate([like(data, row) for row in zip(*columns)]) if self._collate else like(data, columns)
        if is_array(data):
            [batch] = _rows_of([data], chosen)
            return self._collate(list(batch)) if self._collate else batch
        return (self._collate or _collated)([data[row] for row in chosen])

    def minibatches(self, seed: int, steps: Iterable[int], batch_size: int) -> Iterator[Any]:
        """Yields these minibatches. Before each, it seeds all generators, which a Dataset may use too."""
        return self._read(self.jobs(seed, batch_size, steps))

    def jobs(self, seed: int, batch_size: int, steps: Iterable[int] | None = None) -> list[Job]:
        """Describes these minibatches, or else batches that have each row once."""
        if steps is None:
            return [(seed, step, chosen) for step, chosen in enumerate(self._all_rows(batch_size))]
        return [(seed, step, self.rows_of(seed, step, batch_size)) for step in steps]

    def counted(self, jobs: list[Job]) -> Iterator[tuple[Any, int]]:
        """Yields batches with their sizes."""
        return zip(self._read(jobs), (len(chosen) for _, _, chosen in jobs))

    def batches_per_pass(self, batch_size: int) -> int:
        return max(1, self.size // batch_size)

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[Any]:
        return rows(seed, step, self.size, batch_size)

    def in_order(self, batch_size: int) -> list[list[Any]]:
        """Returns the rows of each batch that a plain loop over the data reads."""
        return [list(range(start, min(start + batch_size, self.size))) for start in range(0, self.size, batch_size)]

    def _all_rows(self, batch_size: int) -> list[list[Any]]:
        # Data is often sorted by class, and a batch of one class misleads whatever uses the batch's statistics.
        numbers = self.numbers()
        order = [numbers[row] for row in rows(0, 0, self.size, self.size)]
        return [order[start : start + batch_size] for start in range(0, self.size, batch_size)]

    def _read(self, jobs: list[Job]) -> Iterator[Any]:
        for seed, step, chosen in jobs:
            seed_all(seed, step)
            yield self.take(chosen)

    def fingerprint(self) -> str:
        """Describes a sample of the rows. Columns that change between readings, like augmented images, are ignored."""
        chosen = [self.numbers()[row] for row in rows(0, 0, self.size, _SAMPLED_ROWS)]
        readings = []
        for step in range(_READINGS):
            seed_all(0, step)
            columns = _columns(self.take(chosen), len(chosen))
            readings.append([tuple(_summaries(column, _SAMPLED_NUMBERS)) for column in columns])
        stable = [versions[0] for versions in zip(*readings) if len(set(versions)) == 1]
        return f"{self.size} rows, sample {hashlib.sha256(repr(stable).encode()).hexdigest()[:12]}"


def _rows_of(parts: list[Any], chosen: list[int]) -> list[Any]:
    """PyTorch would convert the list for each tensor, and wait for a GPU while it copies the list there."""
    torch = sys.modules.get("torch")
    if not (torch and all(type(part) is torch.Tensor for part in parts)):
        return [part[chosen] for part in parts]
    numbers = torch.tensor(chosen, dtype=torch.int64, device="cpu")
    return [part[numbers.to(part.device, non_blocking=True) if part.is_cuda else numbers] for part in parts]


def _without_frames(name: str, data: Any) -> Any:
    """Turns each DataFrame or Series among the parts into an array: int64 if it has only integers, or else float32."""

    def array(part: Any) -> Any:
        if not hasattr(part, "iloc"):
            return part
        types = dict(part.dtypes) if part.ndim == 2 else {part.name: part.dtype}
        for column, own in types.items():
            if own.kind not in "biuf":
                raise TypeError(f"The column {column!r} of {name} has the type {own}. Encode it as numbers.")
        if missing := int(part.isna().to_numpy().sum()):
            raise ValueError(f"{name} lacks {missing} of its values. Use fillna or dropna.")
        return part.to_numpy("int64" if all(own.kind in "iu" for own in types.values()) else "float32")

    parts = parts_of(data) or []
    if not any(hasattr(part, "iloc") for part in parts):
        return data
    return tuple(map(array, parts)) if isinstance(data, tuple) else like(data, map(array, parts))


def require_rows(name: str, data: Any) -> None:
    """Rejects data whose rows cannot be chosen by number."""
    kinds = {kind.__name__ for kind in type(data).__mro__}
    if (
        isinstance(data, str)
        or kinds & {"IterableDataset", "DataFrame"}
        or not (hasattr(data, "__len__") and hasattr(data, "__getitem__"))
    ):
        raise TypeError(
            f"{name} is a {type(data).__name__}. It must be a tuple or a dict of tensors, "
            "a Dataset with a length and numbered rows, or a DataLoader of one."
            + " Pass its inputs and targets as a tuple, as in (frame[columns], frame['target'])."
            * ("DataFrame" in kinds)
        )


def is_array(value: Any) -> bool:
    return hasattr(value, "dtype") and hasattr(value, "reshape")


def parts_of(value: Any) -> list[Any] | None:
    """Returns the values in a tuple, a mapping or a dataclass that is no Dataset, or else None."""
    if isinstance(value, tuple):
        return list(value)
    if isinstance(value, Mapping):
        return list(value.values())
    if dataclasses.is_dataclass(value) and not hasattr(value, "__getitem__"):
        return [getattr(value, field.name) for field in dataclasses.fields(value)]
    return None


def like(pattern: Any, parts: Iterable[Any]) -> Any:
    """Returns a dict with the keys of a mapping, or a copy of a dataclass, that has other values."""
    if isinstance(pattern, Mapping):
        return dict(zip(pattern, parts))
    made = copy.copy(pattern)
    for field, part in zip(dataclasses.fields(pattern), parts):
        object.__setattr__(made, field.name, part)  # it may be frozen
    return made


def _collated(examples: list[Any]) -> Any:
    if "torch" not in sys.modules:
        return examples
    first = examples[0]
    if dataclasses.is_dataclass(first) and not isinstance(first, Mapping):
        columns = ([getattr(one, field.name) for one in examples] for field in dataclasses.fields(first))
        return like(first, (None if column[0] is None else _collated(column) for column in columns))
    return importlib.import_module("torch.utils.data").default_collate(examples)


def _columns(batch: Any, count: int) -> list[Any]:
    """Splits a batch into parts that span all rows, because augmentation may spare any single row."""
    if isinstance(batch, Mapping):
        return [batch[key] for key in sorted(batch, key=str)]
    return list(batch) if isinstance(batch, (tuple, list)) and len(batch) != count else [batch]


def _summaries(batch: Any, most: int) -> Iterator[str]:
    if is_array(batch):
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
