"""Finds before a search what would spoil each of its trainings."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Callable, Collection, Iterator
from time import monotonic

import torch

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._client.wording import counted
from .._runtime.randomness import rows as drawn_rows
from .._supernet.server import check_splits
from .._supernet.split import Batch, RowKey, Split
from .._supernet.torch_gradients import leaves, untrained_text
from .._supernet.torch_tensors import tensors_of, to_device
from .task import Data

Accepts = Callable[[Batch, bool], bool]
"""Whether the loss on a batch is finite, and for a batch of the training also its gradient."""
_SECONDS_PER_SPLIT, _PASSES, _TRIED_BATCHES = 0.25, 2, 3
# nas ends a training that skips more of its steps.
_MOST_SKIPPED = 0.1


def require_own_weights(loss: Callable[[], object], own: Collection[torch.Tensor], batch: Batch) -> None:
    """Rejects weights that get a gradient, but are not the model's.

    An input may get one too, but is new each time.
    """
    first, second = (leaves([loss()]) for _ in range(2))
    weights = {leaf for leaf in first if leaf in second or isinstance(leaf, torch.nn.Parameter)}
    if outer := weights - {*own} - leaves(tensors_of(batch)):
        text = untrained_text(outer)
        if not all(isinstance(weight, torch.nn.Parameter) for weight in outer):
            text += " For the gradient of an input, call detach().requires_grad_() on it within loss."
        raise ConfigurationError(text)


def check_data(data: Data, accepts: Accepts, needs_valid: bool) -> None:
    """Rejects data that is not held out, that would be misread, or on which the loss is not finite."""
    splits = data.splits()
    try:
        check_splits(data.parts, splits)
    except ValueError as error:
        raise ConfigurationError(str(error)) from None
    for name, split in splits.items():
        _check_loss(name, split, data.batch_size, accepts, is_needed=name == "valid" and needs_valid)


def _check_loss(name: str, split: Split, size: int, accepts: Accepts, is_needed: bool) -> None:
    bad, count = _with_gaps(split, _batches(name, split, size))
    due = bad[:_TRIED_BATCHES]
    if name != "train":  # a batch of sorted rows may lack what the loss needs
        given = [*_batches(name, split, size)]
        due += [given[0], given[-1]]
    if not (rows := next((rows for rows in due if _verdict(accepts, name, split, rows) is False), [])):
        return
    if name != "train" and _verdict(accepts, name, split, [*rows, *_some_rows(split, size)]):
        text = (
            f"The loss is not finite on the batch of {name} that begins with row {rows[0]}, but it is with further "
            f"rows. Let loss return 0 for a batch without targets, or shuffle {name}."
        )
    elif (row := row_with_gaps(split, rows)) is not None:
        text = (
            f"{name} has NaN or infinite values, as in row {row}, and the loss or its gradient is then not finite. "
            f"Such rows are in {len(bad) or 1:,} of {counted(count, 'checked batch')}. "
            "Fill in or drop the missing values."
        )
    else:
        return
    if is_needed or (name == "train" and len(bad) > _MOST_SKIPPED * count):
        raise ConfigurationError(text)
    warn(f"{text} The training skips these batches." if name == "train" else text)


def _verdict(accepts: Accepts, name: str, split: Split, rows: list[RowKey]) -> bool | None:
    with contextlib.suppress(Exception):  # other checks explain a batch that fails
        return accepts(split.take(rows), name == "train")
    return None


def _some_rows(split: Split, count: int) -> list[RowKey]:
    numbers = split.numbers()
    return [numbers[place] for place in drawn_rows(0, 0, len(numbers), count)]


def _batches(name: str, split: Split, size: int) -> Iterator[list[RowKey]]:
    """Each pass over the training data leaves out other rows."""
    if name != "train":
        return (rows for _, _, rows in split.jobs(0, size))
    return map(functools.partial(split.rows_of, 0, batch_size=size), range(_PASSES * split.batches_per_pass(size)))


def _with_gaps(split: Split, batches: Iterator[list[RowKey]]) -> tuple[list[list[RowKey]], int]:
    """Reads for a moment. Returns the batches with NaN or infinite values, and the number of all."""
    bad, count, end = [], 0, monotonic() + _SECONDS_PER_SPLIT
    for rows in batches:
        floats, count = _floats(split, rows), count + 1
        bad += [rows] * _have_gaps(floats)
        if not floats or monotonic() > end:
            break
    return bad, count


def row_with_gaps(split: Split, rows: list[RowKey]) -> RowKey | None:
    """Returns the number of a row with NaN or infinite values, or None."""
    if not _have_gaps(_floats(split, rows)):
        return None
    return next((row for row in rows if _have_gaps(_floats(split, [row]))), rows[0])


def _floats(split: Split, rows: list[RowKey]) -> list[torch.Tensor]:
    with contextlib.suppress(Exception):  # other checks explain a batch that cannot be built
        return [
            tensor
            for tensor in tensors_of(to_device(split.take(rows), torch.device("cpu")))
            if tensor.is_floating_point()
        ]
    return []


def _have_gaps(floats: list[torch.Tensor]) -> bool:
    return not all(tensor.isfinite().all() for tensor in floats)
