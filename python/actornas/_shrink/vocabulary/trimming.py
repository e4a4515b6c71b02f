"""Relates a model with fewer tokens to the original."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Callable
from typing import Any

import torch

from ..._supernet.split import Batch
from ..distil.distance import Comparison, floats_in
from ..user_types import Model, Result, Row
from .resplitting import Resplit


@dataclasses.dataclass(frozen=True)
class Trimming:
    """The search takes the trimmed model for its original. Both compute the same on rows that have lost no token.

    Attributes:
        given: the original as the user has it, and `untrimmed` its copy with 32 bits on the CPU.
        collate: makes its batches.
        kept: the tokens, as layers.json has them.
        resplit: turns its batches into those of the trimmed model.
        teaching: divides further words of those, so that a distillation meets new splits.
        chances: how likely the user's texts have each kept token.
        narrows_table: whether the table should also get two factors.
    """

    given: Model
    untrimmed: Model
    collate: Callable[[list[Row]], Batch]
    kept: str
    tokenizer: Any
    resplit: Resplit
    teaching: Resplit
    chances: torch.Tensor
    narrows_table: bool

    def answer(self, run: Callable[[Batch], Result], batch: Batch, comparison: Comparison) -> dict[str, torch.Tensor]:
        """Runs a trimmed model on a batch of the original. Returns its outputs at the original's positions."""
        divided = self.resplit(batch)
        return divided.aligned(run(divided.batch), comparison)

    def expected(self, result: Result, comparison: Comparison) -> dict[str, torch.Tensor]:
        """Where the original predicts a token, a trimmed model should predict the first part of that."""
        found = floats_in(result)
        for name in (output.name or "" for output in comparison.outputs if output.has_words and output.has_tokens):
            if (logits := found[name]).dim() == 3 and logits.shape[2] >= len(self.chances):
                parts = self._first_parts[: logits.shape[2]].to(logits.device)
                given = logits[..., : len(parts)].float()
                # With sums, a common beginning would outweigh the token that the original really prefers.
                least = given.new_full((*given.shape[:2], len(self.chances)), -1e4)
                found[name] = least.scatter_reduce_(2, parts.expand_as(given), given, "amax")
        return found

    @functools.cached_property
    def _first_parts(self) -> torch.Tensor:
        return self.resplit.first_parts()
