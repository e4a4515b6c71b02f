"""Measures a finished model as its user would. These are the numbers that a call reports."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Callable, Container, Mapping

import torch

from .._client.launcher import SearchError
from .._supernet.split import Split
from .._supernet.torch_tensors import has_coarse_weights, to_device
from .._supernet.totals import Numbers, differ
from .scoring import Scorer

# Below the first share, a difference is rounding, and the run's files and the result keep one value.
_ROUNDING, _NOTABLE = 1e-5, 0.01


class Measurement:
    """Runs `loss` and `evaluate` on all batches of valid and test.

    Attributes:
        warnings: what the user should know about the numbers so far.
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

    @torch.no_grad()
    def corrected(
        self, title: str, build: Callable[[], torch.nn.Module], seen: Mapping[str, float], silent: Container[str] = ()
    ) -> dict[str, float]:
        """Returns the numbers that the search has seen, with the values of the module that a function builds.

        It warns if they differ, except for the `silent` ones.

        Raises:
            SearchError: The module cannot be built or measured.
        """
        try:
            module = build()
            found = self._numbers(module)
        except SearchError:
            raise
        except Exception as error:
            raise SearchError(
                f"The {title} cannot be measured, because it fails with {error!r:.300}. "
                "The run keeps it: repeat the call with the run's name, or load it with actornas.restore."
            ) from error
        changed = {name: found[name] for name in seen if name in found and differ(found[name], seen[name], _ROUNDING)}
        notable = [name for name in changed if name not in silent and differ(found[name], seen[name], _NOTABLE)]
        if name := next((name for name in notable if self._is_steady(module, name)), None):
            self.warnings.append(
                f"The {title} has {name} {_or_nan(found[name]):#.4g} when it is loaded, but had {seen[name]:#.4g} in "
                f"the search. The result has the first value. {_cause(module)}"
            )
        return {**seen, **{name: _or_nan(value) for name, value in changed.items()}}

    def _numbers(self, module: torch.nn.Module) -> Numbers:
        numbers: Numbers = {}
        for part, split in self._splits.items():
            own = self._read(module, split, None)
            numbers |= {name if part == "valid" else f"test_{name}": value for name, value in own.items()}
        return numbers

    def _read(self, module: torch.nn.Module, split: Split, count: int | None) -> Numbers:
        scorer, jobs = self._scorer(), split.jobs(self._seed, self._size)[:count]
        return scorer.numbers(lambda batch: scorer.of_batch(module, to_device(batch, self._device)), split, jobs)

    def _is_steady(self, module: torch.nn.Module, name: str) -> bool:
        """A time differs between any two measurements."""
        with contextlib.suppress(Exception):
            first, second = (self._read(module, self._splits["valid"], 1) for _ in range(2))
            return not differ(first[name := name.removeprefix("test_")], second[name], _ROUNDING)
        return True


def _or_nan(value: float | None) -> float:
    return math.nan if value is None else value


def _cause(module: torch.nn.Module) -> str:
    if has_coarse_weights(module):
        return "Its weights of 16 bits are the likely cause."
    return "Probably loss or evaluate reads something that has changed since then, such as a global variable."
