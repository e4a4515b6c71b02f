"""Measures a finished model as its user would. These are the numbers that a call reports."""

from __future__ import annotations

import contextlib
import math
import random
import statistics
from collections.abc import Callable, Container, Mapping

import torch

from .._runtime.randomness import seed_all
from .._supernet.split import Batch, Split
from .._supernet.torch_tensors import has_coarse_weights, to_device
from .._supernet.totals import Numbers, Totals, differ, mean
from .scoring import Scorer, silent_metrics

# Below the first share, a difference is rounding, and the run's files and the result keep one value.
_ROUNDING, _NOTABLE, _BY_ORDER = 1e-5, 0.01, 0.1
# Rows are mixed among at most so many batches. Two means differ if they are so many standard errors apart.
_MIXED_BATCHES, _LEAST_BATCHES, _STANDARD_ERRORS = 64, 4, 3


class Measurement:
    """Runs `loss` and `evaluate` on all batches of valid and test.

    Attributes:
        warnings: what the user should know about the numbers so far.
        doubted: the numbers whose batches need no further look.
    """

    def __init__(
        self,
        scorer: Callable[[], Scorer],
        splits: Mapping[str, Split],
        batch_size: int,
        seed: int,
        device: torch.device,
    ) -> None:
        self.warnings: list[str] = []
        self._scorer, self._size, self._seed, self._device = scorer, batch_size, seed, device
        self._splits = {name: split for name, split in splits.items() if name != "train"}
        self.doubted: set[str] = set()

    @torch.no_grad()
    def corrected(
        self, title: str, build: Callable[[], torch.nn.Module], seen: Mapping[str, float], silent: Container[str] = ()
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

    def _numbers(self, module: torch.nn.Module) -> Numbers:
        numbers: Numbers = {}
        for part, split in self._splits.items():
            scorer = self._scorer()
            own = self._read(scorer, module, split, None)
            numbers |= {name if part == "valid" else f"test_{name}": value for name, value in own.items()}
            for name in sorted(scorer.of_batches.keys() - self.doubted):
                self._doubt_all_rows(module, split, scorer, name, own[name])
        if "loss" not in self.doubted and (loss := numbers["loss"]):
            self.doubted.add("loss")
            self._doubt_order(module, loss)
        return numbers

    def _read(self, scorer: Scorer, module: torch.nn.Module, split: Split, count: int | None) -> Numbers:
        jobs = split.jobs(self._seed, self._size)[:count]
        return scorer.numbers(lambda batch: scorer.of_batch(module, to_device(batch, self._device)), split, jobs)

    def _is_steady(self, module: torch.nn.Module, name: str) -> bool:
        """A time differs between any two measurements."""
        with contextlib.suppress(Exception):
            first, second = (self._read(self._scorer(), module, self._splits["valid"], 1) for _ in range(2))
            return not differ(first[name := name.removeprefix("test_")], second[name], _ROUNDING)
        return True

    def _doubt_all_rows(
        self, module: torch.nn.Module, split: Split, scorer: Scorer, name: str, whole: float | None
    ) -> None:
        """The value of all rows is the wanted one, unless it is a rank, or the batches of a loader are groups."""
        own, counts = ([*column] for column in zip(*scorer.of_batches[name]))
        if not differ(whole, usual := mean(own, counts), _NOTABLE):
            return
        # The best rows of all may simply be those of one batch.
        # A largest error is that of one batch too, but no round one.
        is_of_a_batch = whole is not None and whole in own and (whole.is_integer() or own.count(whole) > 1)
        if not (name in scorer.inexact or is_of_a_batch):
            if not split.is_loader:
                return
            evaluate = scorer.task.evaluate
            assert evaluate
            mixed = self._of_mixed_rows(split, lambda batch: Totals().add(evaluate(module, batch)).numbers()[name])
            if not _are_apart(own, mixed, own):
                return
        self.doubted.add(name)
        self.warnings.append(
            f"The result has {name} {_or_nan(whole):#.4g} for all rows at once, and the mean over your batches is "
            f"{_or_nan(usual):#.4g}. Say which you want: let evaluate return (function, targets, outputs) for all "
            "rows, or (statistics.fmean, [float(value)]) if each batch is a group, such as a query."
        )

    def _doubt_order(self, module: torch.nn.Module, loss: float) -> None:
        """Weights of classes cancel in a batch of one class."""
        function = self._scorer().task.loss
        mixed = self._of_mixed_rows(self._splits["valid"], lambda batch: float(function(module, batch)))
        if _are_apart([loss], mixed, mixed) and differ(loss, other := statistics.fmean(mixed), _BY_ORDER):
            self.warnings.append(
                f"The loss is {loss:#.4g} on the batches of valid, but {other:#.4g} if its rows are mixed. If their "
                "order has no meaning, as when they are sorted by class, shuffle them: the search has ranked by the "
                "first value."
            )

    def _of_mixed_rows(self, split: Split, measure: Callable[[Batch], float | None]) -> list[float]:
        batches = [rows for _, _, rows in split.jobs(self._seed, self._size)]
        rows, size, values = [row for batch in batches for row in batch], len(batches[0]), []
        seed_all(self._seed)
        random.shuffle(rows)
        for start in range(0, len(rows), size)[:_MIXED_BATCHES]:
            with contextlib.suppress(Exception), silent_metrics():  # such a batch may lack a class
                values.append(measure(to_device(split.take(rows[start : start + size]), self._device)))
        return [value for value in values if value is not None and math.isfinite(value)]


def _are_apart(own: list[float], mixed: list[float], like_own: list[float]) -> bool:
    """Whether two means differ by more than chance. `like_own` varies as the first values do."""
    if min(len(mixed), len(like_own)) < _LEAST_BATCHES:
        return False
    error = math.sqrt(sum(statistics.variance(values) / len(values) for values in (mixed, like_own)))
    return abs(statistics.fmean(own) - statistics.fmean(mixed)) > _STANDARD_ERRORS * error + _ROUNDING


def _or_nan(value: float | None) -> float:
    return math.nan if value is None else value


def _cause(module: torch.nn.Module) -> str:
    if has_coarse_weights(module):
        return "Its weights of 16 bits are the likely cause."
    return (
        "Probably the model, its function or loss reads something that has changed since then, such as a global "
        "variable or an attribute that is no buffer."
    )
