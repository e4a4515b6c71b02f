"""The user's data as shrink() reads it: in batches that suit the model, in 32 bits, and with rows for validation."""

from __future__ import annotations

import collections
import dataclasses
import functools
import math
from collections import UserDict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

import torch

from ..._job.task import Data
from ..._runtime.randomness import rows, seed_all
from ..._supernet import leakage
from ..._supernet.split import Batch, Job, RowKey, Split, like, parts_of
from ..._supernet.torch_tensors import COARSE

REPORT = "report"
_MOST_HIDDEN_BATCHES, _LEAST_QUERIES = 8, 20
# This number and that of the sorted minibatches have no common factor, so texts of all lengths are joined.
_JOINED_EVERY = 9
# The rows of so many minibatches are sorted by length together, and the parts follow each other in this order.
_SORTED_ORDER = 3, 6, 1, 4, 7, 2, 5, 0
# No run has this seed. With its own, the held-out rows would be its first minibatches.
_SEED = -(2**63) - 1


def widened(value: Any) -> Any:
    """Returns a tensor or a batch with 32 bits in the place of 16."""
    if torch.is_tensor(value):
        return value.float() if value.dtype in COARSE else value
    if isinstance(value, (tuple, list)):
        return getattr(value, "_make", type(value))([*map(widened, value)])
    parts = parts_of(value) or []
    changed = [*map(widened, parts)]
    if all(part is other for part, other in zip(parts, changed)):
        return value
    if isinstance(value, UserDict):  # the batches of transformers have their keys as attributes too
        return type(value)(dict(zip(value, changed)))
    return like(value, changed)


def without_repeats(parts: dict[str, Any]) -> dict[str, Any]:
    """Drops the repeated texts or pairs of a `train` of which a part validates. They would be in both parts."""
    train = parts["train"]
    if "valid" in parts:
        return parts
    return {**parts, "train": list(dict(zip(texts, train)).values())} if (texts := texts_in(train)) else parts


def texts_in(data: object) -> list[tuple[str, ...]]:
    """Returns the texts of each row, if the data is a list of texts or of pairs."""
    rows = [tuple(row) if isinstance(row, (list, tuple)) else (row,) for row in data] if isinstance(data, list) else []
    return rows if all(isinstance(text, str) for row in rows for text in row) else []


def plain(text: str) -> str:
    """Texts that differ only in their case and their spaces count as copies."""
    return " ".join(text.casefold().split())


@dataclasses.dataclass(frozen=True)
class Kin:
    """The rows of `train` that must not be in different parts.

    Attributes:
        followers: for some rows, the later ones that belong to them.
        are_copies: whether a held-out row stands for those. Otherwise they come along, as the pairs of a query do.
    """

    followers: Mapping[RowKey, list[RowKey]] = dataclasses.field(default_factory=dict)
    are_copies: bool = True

    @staticmethod
    def of(train: Split) -> Kin:
        if not (texts := texts_in(train.data)) or train.is_loader:
            return Kin(leakage.copies_in(train))
        groups = collections.defaultdict(list)
        for row, own in enumerate(texts):
            groups[plain(own[0])].append(row)
        are_pairs = len(texts[0]) > 1
        if are_pairs and len(groups) < _LEAST_QUERIES:
            return Kin()
        return Kin({first: others for first, *others in groups.values() if others}, not are_pairs)

    def leaders(self, train: Split) -> list[RowKey]:
        later = {row for rows in self.followers.values() for row in rows}
        return [row for row in dict.fromkeys(train.numbers()) if row not in later]

    def with_followers(self, rows: Iterable[RowKey]) -> list[RowKey]:
        return [row for first in rows for row in (first, *self.followers.get(first, ()))]


@dataclasses.dataclass
class Rows(Data):
    """Data of which a part of `train` may choose the model, and another part may report on it.

    Attributes:
        held_out: the rows of `train` that form `valid`.
        reported: those that form `report`. They come from the other end of one order, so more of either are the same
            and further ones.
        most: for some splits, the most rows that the model reads at once.
        widens: whether floats of 16 bits get 32.
        sorts: whether a minibatch of texts has rows of similar lengths, and so little padding.
        joins: whether some minibatches of texts have a few long rows.
    """

    held_out: int = 0
    reported: int = 0
    kin: Kin = dataclasses.field(default_factory=Kin)
    joins: bool = False
    most: Mapping[str, int] = dataclasses.field(default_factory=dict)
    widens: bool = False
    sorts: bool = False

    def splits(self, with_report: bool = False) -> dict[str, Split]:
        given = super().splits()
        found: dict[str, Split] = {
            name: _Reading(split, self.most.get(name), self.widens) for name, split in given.items()
        }
        if self.held_out:
            train = given["train"]
            counts = {"valid": self.held_out} | ({REPORT: self.reported} if self.reported else {})
            found |= {
                name: _HeldOut(train, self.widens, self._held(train, name, rows)) for name, rows in counts.items()
            }
            hidden = self.kin.with_followers(row for name in counts for row in found[name].numbers())
            found["train"] = _Reading(train, self.most.get("train"), self.widens, frozenset(hidden))
        if self.sorts and (texts := texts_in(self.parts["train"])):
            found["train"] = _Sorted(found["train"], [sum(map(len, row)) for row in texts])
        if self.joins and self.collate:
            found["train"] = _Joined(found["train"], self.collate)
        return {name: found[name] for name in ("train", "valid", "test", *[REPORT] * with_report) if name in found}

    def _held(self, train: Split, name: str, count: int) -> list[list[RowKey]]:
        """Returns the batches of a held-out part."""
        size = min(len(train.rows_of(0, 0, self.batch_size)), self.most.get("valid", train.size))
        has_sampler = getattr(self.parts["train"], "batch_size", 1) is None  # it knows which rows fit together
        units: list[Any] = train._all_rows(self.batch_size) if has_sampler else self.kin.leaders(train)
        if has_sampler or not self.kin.are_copies:
            count = math.ceil(count * len(units) / train.size)
        places = range(count) if name == "valid" else range(len(units) - 1, len(units) - 1 - count, -1)
        taken = [units[rows(_SEED, place, len(units), 1)[0]] for place in places]
        if has_sampler:
            return [piece for batch in taken for piece in _chunks(batch, size)]
        return _chunks(taken if self.kin.are_copies else self.kin.with_followers(taken), size)


class _Reading(Split):
    """Reads another split without some of its rows, and in smaller batches."""

    def __init__(self, whole: Split, most: int | None, widens: bool, hidden: frozenset[RowKey] = frozenset()) -> None:
        self.data, self.size, self.is_loader = whole.data, whole.size - len(hidden), whole.is_loader
        self._whole, self._most, self._widens, self._hidden = whole, most, widens, hidden
        self.has_groups = whole.has_groups
        self._known_pieces: dict[int, int] = {}

    @functools.cached_property
    def _numbers(self) -> Sequence[RowKey]:
        numbers = self._whole.numbers()
        return [number for number in numbers if number not in self._hidden] if self._hidden else numbers

    def numbers(self) -> Sequence[RowKey]:
        return self._numbers

    def take(self, chosen: list[int]) -> Batch:
        batch = self._whole.take(chosen)
        return widened(batch) if self._widens else batch

    def fingerprint(self) -> str:
        return self._whole.fingerprint()

    def _pieces(self, batch_size: int) -> int:
        """Returns the parts into which a minibatch is divided. A loader would sample its first pass at each call."""
        if self._most and batch_size not in self._known_pieces:
            self._known_pieces[batch_size] = math.ceil(len(self._whole.rows_of(0, 0, batch_size)) / self._most)
        return self._known_pieces.get(batch_size, 1)

    def batches_per_pass(self, batch_size: int) -> int:
        return self._whole.batches_per_pass(batch_size) * self._pieces(batch_size)

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[RowKey]:
        pieces = self._pieces(batch_size)
        for later in range(_MOST_HIDDEN_BATCHES):
            batch = self._whole.rows_of(seed, step // pieces + later, batch_size)
            if batch := [number for number in batch if number not in self._hidden] if self._hidden else batch:
                return batch[step % pieces :: pieces] or batch[:1]
        return [self._numbers[step % len(self._numbers)]]

    def _all_rows(self, batch_size: int) -> list[list[RowKey]]:
        batches = (
            [number for number in batch if number not in self._hidden] for batch in self._whole._all_rows(batch_size)
        )
        return [piece for batch in batches for piece in _chunks(batch, self._most or len(batch) or 1)]

    def _read(self, jobs: list[Job]) -> Iterator[Batch]:
        batches = self._whole._read(jobs)
        return map(widened, batches) if self._widens else batches


class _Sorted(_Reading):
    """Has the rows of another split's minibatches, but those of similar lengths together."""

    def __init__(self, whole: Split, lengths: list[int]) -> None:
        super().__init__(whole, None, False)
        self._lengths = lengths

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[RowKey]:
        count = len(_SORTED_ORDER)
        if self.batches_per_pass(batch_size) < 4 * count:  # the same rows would meet again and again
            return self._whole.rows_of(seed, step, batch_size)
        first, part = step - step % count, _SORTED_ORDER[step % count]
        pool = [row for own in range(first, first + count) for row in self._whole.rows_of(seed, own, batch_size)]
        pool.sort(key=self._lengths.__getitem__)
        return pool[len(pool) * part // count : len(pool) * (part + 1) // count]


class _Joined(_Reading):
    """Joins the texts of some minibatches into two rows. A model that never trains on long texts forgets them."""

    def __init__(self, whole: Split, collate: Callable[[list[str]], Batch]) -> None:
        super().__init__(whole, None, False)
        self._collate_texts = collate

    def _read(self, jobs: list[Job]) -> Iterator[Batch]:
        for seed, step, chosen in jobs:
            if step % _JOINED_EVERY == _JOINED_EVERY - 1 and len(chosen) > 2:
                seed_all(seed, step)
                yield self._collate_texts([" ".join(self.data[row] for row in chosen[half::2]) for half in (0, 1)])
            else:
                yield from self._whole._read([(seed, step, chosen)])


class _HeldOut(_Reading):
    """Some batches of `train`."""

    def __init__(self, train: Split, widens: bool, batches: list[list[RowKey]]) -> None:
        super().__init__(train, None, widens)
        self._numbers, self._batches = [number for batch in batches for number in batch], batches
        self.size = len(self._numbers)

    def fingerprint(self) -> str:
        return "a part of train"

    def batches_per_pass(self, batch_size: int) -> int:
        return len(self._batches)

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[RowKey]:
        return self._batches[step % len(self._batches)]

    def _all_rows(self, batch_size: int) -> list[list[RowKey]]:
        return self._batches


def spread(jobs: list[Job], count: int) -> list[Job]:
    """Returns some batches from all over a split, which may be sorted."""
    return jobs[:: max(1, len(jobs) // count)][:count]


def _chunks(numbers: list[RowKey], size: int) -> list[list[RowKey]]:
    return [numbers[start : start + size] for start in range(0, len(numbers), size)]
