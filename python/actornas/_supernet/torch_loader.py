"""Reads the minibatches of a DataLoader by their numbers, so that any worker can take any step."""

from __future__ import annotations

import copy
import itertools
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

import torch
from torch.utils.data import BatchSampler, DataLoader, Dataset

from .._runtime.randomness import rows, seed_all
from .split import Batch, Job, Split, parts_of, require_rows

_COMPARED_BATCHES = 8


class LoaderSplit(Split):
    """Uses the loader's sampler, batch size, collate function and loading processes."""

    is_loader = True

    def __init__(self, name: str, loader: DataLoader[Any]) -> None:
        require_rows(f"The dataset of {name}", loader.dataset)
        self.data = loader.dataset
        self._loader = loader
        self._is_training = name == "train"
        self._pass: tuple[tuple[int, int], list[list[Any]]] | None = None
        self._jobs: list[Job] = []
        self._processes: DataLoader[Any] | None = None
        self._batches = self._sampled(0, 0)
        self._numbers = [row for batch in self._batches for row in batch]
        self.size = len(self._numbers)
        if self.size == 0:
            raise ValueError(f"{name} yields no batch. With drop_last, its batch_size must not exceed its rows.")

    def numbers(self) -> Sequence[Any]:
        return self._numbers

    def take(self, chosen: list[int]) -> Any:
        return _Batches(self._loader).take(chosen)

    def fingerprint(self) -> str:
        """Describes the whole dataset, because a sampler may draw other rows in another version of PyTorch."""
        return Split("The dataset", self.data, list).fingerprint()

    def _sampled(self, seed: int, epoch: int) -> list[list[Any]]:
        """Returns the batches of one pass. They depend on the seed, and not on earlier passes."""
        if self._pass is None or self._pass[0] != (seed, epoch):
            loader = self._loader
            seed_all(seed, -1 - epoch)
            for sampler in (loader.batch_sampler, getattr(loader.batch_sampler, "sampler", None), loader.sampler):
                if sampler is not None and hasattr(sampler, "set_epoch"):
                    sampler.set_epoch(epoch)
                if isinstance(generator := getattr(sampler, "generator", None), torch.Generator):
                    generator.manual_seed(torch.initial_seed())
            batches = [[row] for row in loader.sampler] if loader.batch_sampler is None else loader.batch_sampler
            self._pass = (seed, epoch), [list(batch) for batch in batches]
        return self._pass[1]

    def rows_of(self, seed: int, step: int, batch_size: int) -> list[Any]:
        if not self._is_training:
            # A short last batch would make some trials noisier than the others.
            usual = len(self._batches) - (len(self._batches[-1]) < len(self._batches[0]))
            return self._batches[rows(seed, step, usual, 1)[0]]
        epoch, position = divmod(step, len(self._batches))
        batches = self._sampled(seed, epoch)
        position %= len(batches)
        if position and len(batches[position]) == 1 and type(self._loader.batch_sampler) is BatchSampler:
            # Batch normalization rejects a single row, so rows of the batch before fill a last batch of one.
            return [*batches[position - 1][1:], *batches[position]]
        return batches[position]

    def batches_per_pass(self, batch_size: int) -> int:
        return len(self._batches)

    def in_order(self, batch_size: int) -> list[list[Any]]:
        return self._sampled(0, 0)

    def _all_rows(self, batch_size: int) -> list[list[Any]]:
        return self._batches

    def _read(self, jobs: list[Job]) -> Iterator[Any]:
        loader = self._loader
        if loader.num_workers == 0:
            yield from super()._read(jobs)
            return
        if self._processes is None:
            self._processes = DataLoader(
                _Batches(loader),
                batch_size=None,
                sampler=self._jobs,
                collate_fn=_unchanged,
                num_workers=loader.num_workers,
                pin_memory=loader.pin_memory,
                timeout=loader.timeout,
                worker_init_fn=loader.worker_init_fn,
                multiprocessing_context=loader.multiprocessing_context,
                prefetch_factor=loader.prefetch_factor,
                persistent_workers=True,
            )
        self._jobs[:] = jobs
        for (seed, step, _), batch in zip(jobs, self._processes):
            seed_all(seed, step)
            yield batch


def require_plain_iteration(name: str, loader: DataLoader[Any]) -> None:
    """Raises ValueError if a subclass yields other batches than its dataset, sampler and collate function give."""
    kind = type(loader)
    if kind.__iter__ is DataLoader.__iter__ and kind._get_iterator is DataLoader._get_iterator:
        return
    batches = LoaderSplit(name, loader).in_order(0)
    if name == "train":
        batches = batches[:_COMPARED_BATCHES]
    own, plain = copy.copy(loader), object.__new__(DataLoader)
    order = {"sampler": [rows[0] for rows in batches]} if loader.batch_sampler is None else {"batch_sampler": batches}
    vars(own).update(order, num_workers=0, persistent_workers=False, generator=torch.Generator())
    vars(plain).update(vars(own))
    try:
        pairs = itertools.zip_longest(_seeded(own), _seeded(plain))
        is_same = all(_are_equal(*pair) for pair in pairs)
    except Exception:  # noqa: BLE001 - the user's class may need what the copy lacks
        is_same = False
    if not is_same:
        raise ValueError(
            f"{name} is a {kind.__name__} whose own __iter__ changes its batches. Workers take any step, so they use "
            "only its dataset, its sampler and its collate_fn. Make the change in one of these."
        )


def _seeded(loader: Iterable[Batch]) -> Iterator[Batch]:
    seed_all(0, 0)
    for step, batch in enumerate(loader, 1):
        yield batch
        seed_all(0, step)


def _are_equal(one: Batch, other: Batch) -> bool:
    """The device does not count."""
    if torch.is_tensor(one) and torch.is_tensor(other):
        return one.dtype == other.dtype and torch.equal(one.cpu().nan_to_num(), other.cpu().nan_to_num())
    parts, others = (own if isinstance(own, list) else parts_of(own) for own in (one, other))
    if parts is None or others is None:
        return bool(torch.as_tensor(one == other).all())
    return len(parts) == len(others) and all(map(_are_equal, parts, others))


class _Batches(Dataset[Any]):
    """The dataset of the loading processes. Each item is a whole batch."""

    def __init__(self, loader: DataLoader[Any]) -> None:
        self._data = loader.dataset
        self._collate = loader.collate_fn
        self._is_batched = loader.batch_sampler is not None

    def __getitem__(self, job: Job) -> Any:
        seed, step, chosen = job
        seed_all(seed, step)
        return self.take(chosen)

    def take(self, chosen: list[Any]) -> Any:
        if not self._is_batched:
            return self._collate(self._data[chosen[0]])
        many = getattr(self._data, "__getitems__", None)
        return self._collate(many(chosen) if many else [self._data[row] for row in chosen])


def _unchanged(batch: Any) -> Any:
    return batch
