"""Calls the user's `evaluate` on many batches at once, although no module sees more than one batch."""

from __future__ import annotations

import contextlib
import copy
import functools
import math
import threading
from collections.abc import Callable, Container, Iterator, MutableMapping, Sequence
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .._supernet.split import is_array, like, parts_of
from .._supernet.torch_tensors import checksum, eagerly, read_at_once

# The bytes over all batches of one column, and of all columns.
_LARGEST_COLUMN, _MOST_BYTES = 2**28, 2**30


class Replay:
    """Records batches with the outputs of modules. It then joins both, and the outputs answer the calls.

    A column that is too large, or whose shapes differ, has only a shape. Any use of its values raises an exception.

    Attributes:
        calls: the calls of modules after which `evaluate` can be ended. 0 if it then still restores the model.
    """

    def __init__(self, evaluate: Callable[[Any, Any], Any], counts: list[int]) -> None:
        self._evaluate, self._counts = evaluate, counts
        self._records: list[dict[int, Any]] = []
        self._room = 0
        self.calls: int | None = None
        self._model: Any = None

    def record(self, model: Any, batch: Any, calls: int | None = None) -> Any:
        """Returns the result of `evaluate` on the next batch, or ends it after so many calls of a module."""
        self._model, self._room = model, _MOST_BYTES
        record = {0: self._copied(batch)}
        self._records.append(record)
        states: list[Any] = []
        is_watched = calls is None and self.calls is None

        def call(forward: Callable[[], Any]) -> Any:
            output = forward()
            record[len(record)] = self._copied(output)
            if is_watched:
                states.append(_state(model))
            if len(record) - 1 == calls:
                raise _Recorded
            return output

        with _calls_through(call), contextlib.suppress(_Recorded):
            result = self._evaluate(model, batch)
            if is_watched:
                self.calls = len(states) if states[-1:] == [_state(model)] else 0
            return result

    def inspect(self, batch: int) -> tuple[bool, set[int]]:
        """Returns whether `evaluate` compares pairs of rows, and which of its calls of topk and the like choose rows.

        With pairs, a tensor grows with the square of the rows. It would fill the memory, and mean something else.
        """
        once, twice = _Guard(), _Guard()
        self.result([batch], once)
        self.result([batch, batch], twice)
        has_pairs = len(once.sizes) == len(twice.sizes) and any(b >= 4 * a > 0 for a, b in zip(once.sizes, twice.sizes))
        picks = enumerate(zip(once.picks, twice.picks))
        return has_pairs, {place for place, (one, other) in picks if other[0] > one[0] and other[1] == one[1]}

    def with_other_rows(self, batches: Sequence[int], picks: Container[int]) -> Any:
        """Returns the result if these calls choose the lowest rows instead of the highest, and vice versa."""
        return self.result(batches, _Guard(picks))

    def result(self, batches: Sequence[int], guard: _Guard | None = None) -> Any:
        """Returns the result of `evaluate` on the rows of these batches."""
        records = [self._records[one] for one in batches]
        if len(records[0]) == 1 or len({*map(len, records)}) > 1:
            raise ValueError("evaluate must call a module equally often for each batch.")
        device = next(self._model.parameters()).device
        join = functools.partial(_joined, [self._counts[one] for one in batches], device)
        batch, *outputs = _zipped(join, records).values()
        with _calls_through(lambda forward: outputs.pop(0)), guard or _Guard():
            return self._evaluate(self._model, batch)

    def _copied(self, tree: Any) -> Any:
        def leaf(values: Sequence[Any]) -> Any:
            [value] = values
            if not torch.is_tensor(value):  # any other object, such as a cache, may hold much memory
                return value if _is_plain(value) or _is_column(value) else ...
            size = value.numel() * value.element_size() * len(self._counts)
            fits = size <= min(self._room, _LARGEST_COLUMN)
            self._room -= size * fits
            return value.detach().to("cpu" if fits else "meta", copy=True)

        try:
            return _zipped(leaf, [tree])
        except Exception:  # noqa: BLE001 - a container of the user's may allow no copy
            return ...


class _Recorded(BaseException):
    """Passes the handlers in the user's code."""


class _Guard(torch.overrides.TorchFunctionMode):
    """Notes the size of each result. Rejects values that come from a mere shape, which some operations invent."""

    def __init__(self, turned: Container[int] = ()) -> None:
        super().__init__()
        self.sizes: list[int] = []
        self.picks: list[tuple[int, int]] = []
        """The sizes of the argument and of the result in each call of topk and the like."""
        self._turned = turned

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name = getattr(function, "__name__", "")
        if name in ("to", "cuda", "cpu") and args[0].is_meta:
            return args[0]
        is_pick = name in ("topk", "argmax", "argmin") and args and args[0].is_floating_point()
        if is_pick and len(self.picks) in self._turned:
            args = (-args[0], *args[1:])
        result = function(*args, **kwargs or {})
        if is_pick:
            self.picks.append((args[0].numel(), (result[0] if name == "topk" else result).numel()))
        if torch.is_tensor(made := args[0] if name == "__setitem__" else result) and not made.is_meta:
            self.sizes.append(made.numel())
            if any(torch.is_tensor(one) and one.is_meta for one in pytree.tree_leaves((args, kwargs))):
                raise ValueError("evaluate needs values that were not recorded.")
        return result


def _state(model: Any) -> list[Any]:
    """Returns what `evaluate` may change before it calls a model, and restore afterwards."""
    values = (value for module in model.modules() for value in vars(module).values())
    shallow = [[*map(id, one.values())] if isinstance(one, dict) else id(one) for one in values]
    return [*shallow, *read_at_once([checksum(one) for one in model.parameters()])]


def _is_plain(value: Any) -> bool:
    return value is None or isinstance(value, (int, float, str))


def _is_column(value: Any) -> bool:
    return is_array(value) or (isinstance(value, (list, tuple)) and all(map(_is_plain, value)))


def _zipped(leaf: Callable[[Sequence[Any]], Any], trees: Sequence[Any]) -> Any:
    """Returns a tree like the given ones, in which a function has combined their leaves."""
    first = trees[0]
    if isinstance(first, MutableMapping):
        made = copy.copy(first)
        for key in first:
            made[key] = _zipped(leaf, [one[key] for one in trees])
        return made
    if _is_column(first) or not (isinstance(first, list) or parts_of(first)):
        return leaf(trees)
    parts = [_zipped(leaf, column) for column in zip(*(parts_of(one) or one for one in trees))]
    return getattr(first, "_make", type(first))(parts) if isinstance(first, (list, tuple)) else like(first, parts)


def _joined(counts: list[int], device: Any, values: Sequence[Any]) -> Any:
    """Returns `...` for values that are neither constant nor one for each row."""
    first = values[0]
    if not _is_column(first):
        return first if all(one == first for one in values) else ...
    if getattr(first, "ndim", 1) == 0:  # it need not be a mean, so it spoils the numbers that use it
        return first * math.nan
    if [*map(len, values)] != counts:
        return ...
    if not torch.is_tensor(first):
        return [row for one in values for row in one]
    if any(one.is_meta or one.shape[1:] != first.shape[1:] for one in values):
        return first.new_empty((sum(counts), *first.shape[1:]), device="meta")
    return torch.cat(list(values)).to(device)


@contextlib.contextmanager
def _calls_through(answer: Callable[[Callable[[], Any]], Any]) -> Iterator[None]:
    """Lets a function answer each outermost call of a module with parameters. A hook could not skip the call."""
    kind: Any = torch.nn.Module
    usual, thread = kind.__call__, threading.get_ident()

    def call(module: Any, /, *args: Any, **kwargs: Any) -> Any:
        if threading.get_ident() != thread or next(module.parameters(), None) is None:
            return usual(module, *args, **kwargs)
        kind.__call__ = usual
        try:
            return answer(lambda: usual(module, *args, **kwargs))
        finally:
            kind.__call__ = call

    kind.__call__ = call
    try:
        with eagerly():
            yield
    finally:
        kind.__call__ = usual
