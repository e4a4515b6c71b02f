"""Measures a finished model as its user would. These are the numbers that a call reports."""

from __future__ import annotations

import contextlib
import math
import statistics
from collections.abc import Callable, Container, Mapping
from typing import Any

import torch

from .._runtime.randomness import seed_all
from .._supernet.split import Split
from .._supernet.torch_tensors import has_coarse_weights, to_device
from .._supernet.totals import Numbers, Totals, differ, mean
from .scoring import Scorer, silent_metrics

# Below the first share, a difference is rounding, and the run's files and the result keep one value.
_ROUNDING, _NOTABLE = 1e-5, 0.01
# Rows are mixed among at most so many batches. Two means differ if they are so many standard errors apart.
_MIXED_BATCHES, _LEAST_BATCHES, _STANDARD_ERRORS = 256, 4, 4


class Measurement:
    """Runs `loss` and `evaluate` on all batches of valid and test.

    Attributes:
        warnings: what the user should know about the numbers so far.
    """

    def __init__(
        self, scorer: Callable[[], Scorer], splits: Mapping[str, Split], batch_size: int, seed: int, device: Any
    ) -> None:
        self.warnings: list[str] = []
        self._scorer, self._size, self._seed, self._device = scorer, batch_size, seed, device
        self._splits = {name: split for name, split in splits.items() if name != "train"}
        self._grouped: set[str] = set()

    @torch.no_grad()
    def corrected(
        self, title: str, build: Callable[[], Any], seen: Mapping[str, float], silent: Container[str] = ()
    ) -> dict[str, float]:
        """Returns the numbers that the search has seen, with the values of the module that a function builds.

        It warns if they differ, except for the `silent` ones.
        """
        try:
            module = build()
            found = self._numbers(module)
        except Exception as error:  # noqa: BLE001 - the user's code may raise anything, and the model must not be lost
            self.warnings.append(
                f"The {title} has only the numbers of the search, because it fails with {error!r:.300}."
            )
            return dict(seen)
        changed = {name: found[name] for name in seen if name in found and differ(found[name], seen[name], _ROUNDING)}
        notable = [name for name in changed if name not in silent and differ(found[name], seen[name], _NOTABLE)]
        if name := next((name for name in notable if self._is_steady(module, name)), None):
            self.warnings.append(
                f"The {title} has {name} {_or_nan(found[name]):#.4g} when it is loaded, but had {seen[name]:#.4g} in "
                f"the search, whose choice may therefore be wrong. {_cause(module)}"
            )
        return {**seen, **{name: _or_nan(value) for name, value in changed.items()}}

    def _numbers(self, module: Any) -> Numbers:
        numbers: Numbers = {}
        for part, split in self._splits.items():
            scorer = self._scorer()
            own = self._read(scorer, module, split, None)
            numbers |= {name if part == "valid" else f"test_{name}": value for name, value in own.items()}
            for name in sorted(scorer.of_batches.keys() - self._grouped):
                self._doubt_all_rows(module, split, name, own[name], scorer.of_batches[name])
        return numbers

    def _read(self, scorer: Scorer, module: Any, split: Split, count: int | None) -> Numbers:
        jobs = split.jobs(self._seed, self._size)[:count]
        return scorer.numbers(lambda batch: scorer.of_batch(module, to_device(batch, self._device)), split, jobs)

    def _is_steady(self, module: Any, name: str) -> bool:
        """A time differs between any two measurements."""
        with contextlib.suppress(Exception):
            first, second = (self._read(self._scorer(), module, self._splits["valid"], 1) for _ in range(2))
            return not differ(first[name := name.removeprefix("test_")], second[name], _ROUNDING)
        return True

    def _doubt_all_rows(
        self, module: Any, split: Split, name: str, whole: float | None, batches: list[tuple[float, int]]
    ) -> None:
        """The value of all rows is the wanted one, unless the rows of a batch belong together."""
        own = [value for value, _ in batches]
        if len(own) < _LEAST_BATCHES or not differ(whole, usual := mean(own, [rows for _, rows in batches]), _NOTABLE):
            return
        if len(mixed := self._of_mixed_rows(module, split, name)) >= _LEAST_BATCHES:
            error = math.sqrt(statistics.variance(own) / len(own) + statistics.variance(mixed) / len(mixed))
            if abs(statistics.fmean(own) - statistics.fmean(mixed)) > _STANDARD_ERRORS * error + _ROUNDING:
                self._grouped.add(name)
                self.warnings.append(
                    f"The result has {name} {_or_nan(whole):#.4g} for all rows at once, but the mean over your batches "
                    f"is {_or_nan(usual):#.4g}, and depends on which rows share a batch. If you want that "
                    f'mean, let evaluate return {{"{name}": (statistics.fmean, [float(value)])}}.'
                )

    def _of_mixed_rows(self, module: Any, split: Split, name: str) -> list[float]:
        evaluate = self._scorer().task.evaluate
        assert evaluate
        batches = [rows for _, _, rows in split.jobs(self._seed, self._size)]
        rows, values = [row for batch in batches for row in batch], []
        seed_all(self._seed)
        for places in torch.randperm(len(rows), device="cpu").split(len(batches[0]))[:_MIXED_BATCHES]:
            with contextlib.suppress(Exception), silent_metrics():  # such a batch may lack a class
                batch = to_device(split.take([rows[place] for place in places.tolist()]), self._device)
                values.append(Totals().add(evaluate(module, batch)).numbers()[name])
        return [value for value in values if value is not None]


def _or_nan(value: float | None) -> float:
    return math.nan if value is None else value


def _cause(module: Any) -> str:
    if has_coarse_weights(module):
        return "Its weights of 16 bits are the likely cause."
    return (
        "Probably the model, its function or loss reads something that has changed since then, such as a global "
        "variable or an attribute that is no buffer."
    )
