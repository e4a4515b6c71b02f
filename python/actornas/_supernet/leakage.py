"""Finds validation rows that are also training rows."""

from __future__ import annotations

import collections
import ctypes
import hashlib
import math
import time
from collections.abc import Iterable, Iterator
from typing import Any

from .split import Split, is_array, parts_of

# Reading the rows of each split stops after this time.
_SECONDS = 0.5
# Real data has a few duplicates.
_USUAL_SHARE = 0.02


def doubts(splits: dict[str, Split]) -> Iterator[str]:
    """Yields a sentence for each held-out split that shares rows with the training data."""
    train = splits["train"]
    known = collections.Counter(_digests(train))
    # Discrete data repeats itself. A fresh row is new about as often as a training row is unique (Good, 1953).
    chance = 1 - sum(count == 1 for count in known.values()) / sum(known.values()) if known else 0
    for name, split in splits.items():
        if split is train:
            continue
        seen = [digest in known for digest in _digests(split)]
        usual = (_USUAL_SHARE + chance) * len(seen) + 3 * math.sqrt(chance * len(seen))
        # Augmentation changes the content of a row, but not its number.
        if sum(seen) > usual or _shares_numbers(split, train):
            yield (
                f"Rows of {name} are also in train, so its numbers are too good. "
                "Pass data without the same rows. If samplers split your data, pass the DataLoaders themselves"
            )


def _shares_numbers(split: Split, train: Split) -> bool:
    if _layers(split)[-1] is not _layers(train)[-1]:
        return False
    numbers = _numbers(split)
    return len(numbers & _numbers(train)) > _USUAL_SHARE * len(numbers)


def _layers(split: Split) -> list[Any]:
    """Returns the Subsets of a split, and last the data below them."""
    layers = [split.data]
    while type(layers[-1]).__name__ == "Subset":
        layers.append(layers[-1].dataset)
    return layers


def _numbers(split: Split) -> set[Any]:
    """Returns the numbers of the split's rows in the data below any Subsets."""
    numbers = list(_plain(split.numbers())) if split.size < 1e7 else []
    for subset in _layers(split)[:-1]:
        numbers = list(_plain([subset.indices[number] for number in numbers]))
    return set(numbers)


def _plain(numbers: Iterable[Any]) -> Iterator[Any]:
    for number in numbers:
        if isinstance(number, list):  # a sampler may yield whole batches
            yield from _plain(number)
        else:
            yield int(number) if hasattr(number, "__index__") else repr(number)


def _digests(split: Split) -> Iterator[bytes]:
    """Yields a hash of each row. It reads from both ends, where people cut their data."""
    numbers, data = split.numbers(), split.data
    columns = parts_of(data)
    deadline = time.monotonic() + _SECONDS
    for count in range(split.size):
        row = numbers[count // 2 if count % 2 == 0 else -1 - count // 2]
        parts = list(_bytes(data[row] if columns is None else [column[row] for column in columns]))
        if None in parts:
            return
        yield hashlib.sha1(b"|".join(filter(None, parts)), usedforsecurity=False).digest()
        if time.monotonic() > deadline:
            return


def _bytes(value: Any) -> Iterable[bytes | None]:
    """Yields the content of a row, and None for a part that cannot be compared."""
    if hasattr(value, "tobytes"):
        yield value.tobytes()
    elif is_array(value) and hasattr(value, "data_ptr") and not value.is_sparse:
        dense = value.detach().cpu().contiguous()
        yield ctypes.string_at(dense.data_ptr(), dense.numel() * dense.element_size())
    elif value is None or isinstance(value, (str, bytes, int, float)):
        yield repr(value).encode()
    elif (parts := value if isinstance(value, list) else parts_of(value)) is not None:
        for part in parts:
            yield from _bytes(part)
    else:
        yield None
