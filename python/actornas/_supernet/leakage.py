"""Rejects validation and test data whose rows are also training rows."""

from __future__ import annotations

import array
import collections
import contextlib
import ctypes
import itertools
import math
import struct
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from time import monotonic
from typing import Any

from .split import Split, is_array, parts_of

# Data that may be on a disk is read for the first time, and then to its end if that takes less than the second one.
_SECONDS, _SECONDS_FOR_ALL = 0.5, 10
# Real data has a few duplicates.
_USUAL_SHARE = 0.02
_FEWEST_MEASURED_ROWS, _MOST_FEATURES = 100, 64
_SAMPLED_ROWS, _BYTES_AT_ONCE = 10_000, 1 << 24


def require_apart(splits: Mapping[str, Split]) -> None:
    """Raises ValueError if a held-out split has more rows of the training data than chance explains."""
    held_out = {name: split for name, split in splits.items() if name != "train"}
    known = _digests(splits["train"]) if held_out else ()
    may_repeat = not (known and _has_measurements(splits["train"]))
    for name, split in held_out.items():
        # Augmentation changes the content of a row, but not its number.
        if shared := _shared_numbers(split, splits["train"]) or _shared_rows(_digests(split), known, may_repeat):
            raise ValueError(
                f"{shared:,} of the {split.size:,} rows of {name} are also in train, so its numbers would be too good. "
                f"Take them out of train or {name}. If samplers split your data, pass the DataLoaders themselves."
            )


def copies_in(split: Split) -> dict[Any, list[Any]]:
    """Returns the later copies of each row that has any. Data that is slow to read has none."""
    digests, numbers = _digests(split), split.numbers()
    columns = _columns(_layers(split)[-1], split.is_loader)
    if len(digests) != len(numbers):
        return {}
    is_table = columns is not None and all(_is_dense(own) and type(own).__name__ != "memmap" for own in columns)
    found = collections.defaultdict(list)
    for number, digest in zip(numbers if is_table else _in_time(numbers, is_in_memory=True), digests):
        found[digest].append(number)
    return {first: others for first, *others in map(sorted, found.values()) if others}


def _shared_rows(own: Sequence[int], known: Sequence[int], may_repeat: bool) -> int:
    """Returns 0 if chance explains them."""
    if not (own and known):
        return 0
    common = set(own).intersection(known)
    shared = sum(digest in common for digest in own)
    repeats = max(_share_of_repeats(known), _share_of_repeats(own)) if may_repeat else 0
    chance = max(repeats, 1 / len(known))
    usual = (_USUAL_SHARE + chance) * len(own) + 3 * math.sqrt(chance * len(own))
    return shared if shared > usual else 0


def _share_of_repeats(digests: Sequence[int]) -> float:
    """A small table repeats itself. A fresh row is known about as often as one of its rows has a twin (Good, 1953)."""
    sample = digests[:: len(digests) // _SAMPLED_ROWS + 1]
    counts = collections.Counter(filter(set(sample).__contains__, digests))
    return sum(counts[digest] > 1 for digest in sample) / len(sample)


def _has_measurements(split: Split) -> bool:
    """Whether several features of a table differ in most of its distinct rows. Equal rows are then copies."""
    numbers = list(_numbers(split)[:_SAMPLED_ROWS])
    for column in filter(_is_dense, _columns(_layers(split)[-1], split.is_loader) or ()):
        if column.ndim == 2:
            rows = set(map(tuple, column[:, :_MOST_FEATURES][numbers].tolist()))
            telling = sum(2 * len(set(feature)) > len(rows) for feature in zip(*rows))
            if len(rows) >= _FEWEST_MEASURED_ROWS and telling > 2:
                return True
    return False


def _shared_numbers(split: Split, train: Split) -> int:
    if _layers(split)[-1] is not _layers(train)[-1]:
        return 0
    numbers = set(_numbers(split))
    shared = len(numbers.intersection(_numbers(train)))
    return shared if shared > _USUAL_SHARE * len(numbers) else 0


def _layers(split: Split) -> list[Any]:
    """Returns the Subsets of a split, and last the data below them."""
    layers = [split.data]
    while type(layers[-1]).__name__ == "Subset":
        layers.append(layers[-1].dataset)
    return layers


def _numbers(split: Split) -> Sequence[Any]:
    """Returns the numbers of the split's rows in the data below any Subsets."""
    numbers = split.numbers()
    if split.is_loader:  # its sampler may draw a row several times
        numbers = list(dict.fromkeys(_plain(numbers)))
    for subset in _layers(split)[:-1]:
        numbers = list(_plain([subset.indices[number] for number in numbers]))
    return numbers


def _plain(numbers: Iterable[Any]) -> Iterator[Any]:
    for number in numbers:
        if isinstance(number, (list, range)) or getattr(number, "shape", None):  # a sampler may yield whole batches
            yield from _plain(number)
        elif hasattr(number, "__index__"):
            yield int(number)
        else:
            yield number if isinstance(number, Hashable) else repr(number)


def _digests(split: Split) -> Sequence[int]:
    """Returns a hash of each row. It holds only within this process."""
    data, numbers = _layers(split)[-1], _numbers(split)
    columns = _columns(data, split.is_loader)
    if columns is None or not all(map(_is_dense, columns)):
        rows = _single_rows(data, columns, _in_time(numbers, is_in_memory=isinstance(data, (list, tuple, dict))))
    elif any(type(column).__name__ == "memmap" for column in columns):
        rows = _single_rows(data, columns, _in_time(numbers, is_in_memory=False))
    else:
        rows = _rows_of_table(columns, numbers)
    return array.array("q", map(hash, rows))


def _columns(data: Any, is_of_loader: bool) -> list[Any] | None:
    """Returns None for data that yields its rows one by one."""
    if type(data).__name__ == "TensorDataset":
        return list(data.tensors)
    if is_array(data):
        return [data]
    return None if is_of_loader else parts_of(data)


def _is_dense(column: Any) -> bool:
    if not is_array(column):
        return False
    return not (getattr(column, "is_sparse", False) or getattr(column.dtype, "hasobject", False))


def _rows_of_table(columns: list[Any], numbers: Sequence[int]) -> Iterator[tuple[bytes, ...]]:
    widths = [len(_memory(column[:1])) for column in columns]
    count = _BYTES_AT_ONCE // max(1, sum(widths)) + 1
    for start in range(0, len(numbers), count):
        chosen = numbers[start : start + count]
        index = slice(chosen.start, chosen.stop) if isinstance(chosen, range) else chosen
        cells = (
            itertools.chain.from_iterable(struct.iter_unpack(f"{width}s", _memory(column[index])))
            for column, width in zip(columns, widths)
            if width
        )
        yield from zip(*cells)


def _single_rows(data: Any, columns: list[Any] | None, numbers: Iterable[Any]) -> Iterator[tuple[bytes | None, ...]]:
    with contextlib.suppress(Exception):  # a dataset may yield only whole batches
        for number in numbers:
            row = tuple(_bytes(data[number] if columns is None else [column[number] for column in columns]))
            if None in row:
                return
            yield row


def _in_time(numbers: Sequence[Any], is_in_memory: bool) -> Iterator[Any]:
    """Yields them from both ends, where people cut their data."""
    began = monotonic()
    for count in range(len(numbers)):
        seconds = monotonic() - began
        if not is_in_memory and seconds > _SECONDS and seconds * len(numbers) > _SECONDS_FOR_ALL * count:
            return
        yield numbers[count // 2 if count % 2 == 0 else -1 - count // 2]


def _memory(values: Any) -> bytes:
    if hasattr(values, "tobytes"):
        return bytes(values.tobytes())
    dense = values.detach().cpu().contiguous()
    return ctypes.string_at(dense.data_ptr(), dense.numel() * dense.element_size())


def _bytes(value: Any) -> Iterable[bytes | None]:
    """Yields the content of a row, and None for a part that cannot be compared."""
    if hasattr(value, "tobytes") or (_is_dense(value) and hasattr(value, "data_ptr")):
        yield _memory(value)
    elif value is None or isinstance(value, (str, bytes, int, float)):
        yield repr(value).encode()
    elif (parts := value if isinstance(value, list) else parts_of(value)) is not None:
        for part in parts:
            yield from _bytes(part)
    else:
        yield None
