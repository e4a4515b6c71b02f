"""Finds before a search what would spoil each of its trainings."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
from collections.abc import Callable, Collection, Iterator, Mapping
from time import monotonic

import torch
from torch.utils.data import DataLoader

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._client.wording import counted
from .._supernet.split import Batch, RowKey, Split
from .._supernet.torch_tensors import tensors_of, to_device
from .task import Data

Accepts = Callable[[Batch, bool], bool]
"""Whether the loss on a batch is finite, and for a batch of the training also its gradient."""
_SECONDS_PER_SPLIT, _PASSES, _TRIED_BATCHES = 0.25, 2, 3
# nas ends a training that skips more of its steps.
_MOST_SKIPPED = 0.1


def warn_of_outer_weights(loss: Callable[[], object], own: Collection[torch.Tensor], batch: Batch) -> None:
    """Names the weights that get a gradient, but are not the model's.

    An input may get one too, but is new each time.
    """
    first, second = (_leaves([loss()]) for _ in range(2))
    weights = {leaf for leaf in first if leaf in second or isinstance(leaf, torch.nn.Parameter)}
    if outer := weights - {*own} - _leaves([*tensors_of(batch)]):
        shapes = ", ".join(sorted(str(list(weight.shape)) for weight in outer)[:4])
        warn(
            f"loss uses {counted(len(outer), 'trainable weight')} outside the model's parameters, of the shapes "
            f"{shapes}. Nothing trains or saves them. Make them parameters of the model, and keep layers in a "
            "ModuleList and not in a list. If they should stay as they are, call requires_grad_(False) on them."
        )


def _leaves(results: list[object]) -> set[torch.Tensor]:
    """Returns the tensors in which a backward pass would end."""
    tensors = [result for result in results if torch.is_tensor(result) and result.requires_grad]
    due = [tensor.grad_fn for tensor in tensors if tensor.grad_fn]
    seen = set(due)
    while due:
        new = {node for node, _ in due.pop().next_functions if node is not None} - seen
        seen |= new
        due += new
    return {node.variable for node in seen if hasattr(node, "variable")} | {
        tensor for tensor in tensors if tensor.is_leaf
    }


def warn_of_own_iteration(parts: Mapping[str, object]) -> None:
    for name, data in parts.items():
        if isinstance(data, DataLoader) and type(data).__iter__ is not DataLoader.__iter__:
            warn(
                f"{name} is a {type(data).__name__} with its own __iter__, which the call does not run. It uses only "
                "the dataset, the sampler and collate_fn, so change the batches in one of these."
            )


def check_data(data: Data, accepts: Accepts, needs_valid: bool) -> frozenset[str]:
    """Names the data on which the loss is not finite. Returns the splits whose rows must be mixed to get one."""
    mixed = set()
    for name, split in data.splits().items():
        bad, count = _with_gaps(split, _batches(name, split, data.batch_size))
        due = bad[:_TRIED_BATCHES]
        if name != "train":  # a batch of sorted rows may lack what the loss needs
            given = [*_batches(name, split, data.batch_size)]
            due += [given[0], given[-1]]
        if not (rows := next((rows for rows in due if _verdict(accepts, name, split, rows) is False), [])):
            continue
        row = row_with_gaps(split, rows)
        if name != "train" and _accepts_mixed(data, accepts, name, rows[0] if row is None else row):
            mixed.add(name)
            warn(
                f"The loss is not finite on the batch of {name} that begins with row {rows[0]}, so the call mixes the "
                f"rows of {name}, and reads other batches than yours. Shuffle that data to choose them yourself."
            )
        elif row is not None:
            text = (
                f"{name} has NaN or infinite values, as in row {row}, and the loss or its gradient is then not finite. "
                f"Such rows are in {len(bad) or 1:,} of {counted(count, 'checked batch')}. "
                "Fill in or drop the missing values."
            )
            if len(bad) > _MOST_SKIPPED * count if name == "train" else name == "valid" and needs_valid:
                raise ConfigurationError(text)
            warn(text + " The training skips these batches." * (name == "train"))
    return frozenset(mixed)


def _verdict(accepts: Accepts, name: str, split: Split, rows: list[RowKey]) -> bool | None:
    with contextlib.suppress(Exception):  # other checks explain a batch that fails
        return accepts(split.take(rows), name == "train")
    return None


def _accepts_mixed(data: Data, accepts: Accepts, name: str, row: RowKey) -> bool:
    split = dataclasses.replace(data, mixed=frozenset([name])).splits()[name]
    *others, last = _batches(name, split, data.batch_size)
    return all(_verdict(accepts, name, split, rows) for rows in [*(other for other in others if row in other), last])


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
