"""Writes the tokens of a batch with a smaller vocabulary, and finds the former positions in the result."""

from __future__ import annotations

import dataclasses
import itertools
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import torch

from ..._supernet.split import Batch
from ..distil.distance import Comparison, floats_in
from ..user_types import IDS, MASK, Result, Row
from .pieces import WORDPIECE, Pieces


@dataclasses.dataclass(frozen=True)
class Divided:
    """A batch with other tokens. `firsts` and `lasts` have the places of each former token's first and last part."""

    batch: dict[str, Any]
    firsts: torch.Tensor
    lasts: torch.Tensor
    is_causal: bool

    def aligned(self, result: Result, comparison: Comparison) -> dict[str, torch.Tensor]:
        """Returns the outputs that matter, at the former positions. A decoder has read a token after its last part."""
        tensors, found = floats_in(result), {}
        for output in comparison.outputs:
            name = output.name or ""
            found[name] = tensor = tensors[name]
            if output.has_tokens:
                places = self.lasts if self.is_causal or name.startswith("end") else self.firsts
                found[name] = tensor[torch.arange(len(places))[:, None], places]
        return found


class Resplit:
    """Divides each word again that has lost a token, as the smaller tokenizer does."""

    def __init__(self, pieces: Pieces, kept: Sequence[int], renumbers: bool, longest: int, is_causal: bool) -> None:
        """Without `renumbers`, the kept tokens keep their numbers. `longest` is the most tokens of a row."""
        self._model, self._longest, self._is_causal = pieces.model(kept), longest, is_causal
        self._texts, self._fixed, self._prefix = pieces.texts, pieces.fixed, pieces.prefix
        self._kind, self._reads_bytes = pieces.kind, pieces.reads_bytes
        self._new = [*range(len(kept))] if renumbers else list(kept)
        self._numbers = torch.full([len(pieces.texts)], -1).index_put_([torch.tensor(kept)], torch.tensor(self._new))
        self._padding = 0 if pieces.padding is None else max(0, int(self._numbers[pieces.padding]))
        self._pads_left = pieces.pads_left

    def collate(self, collate: Callable[[list[Row]], Batch], rows: list[Row]) -> Batch:
        """Rows without a mask keep their length, because their padding would count."""
        batch = collate(rows)
        return self(batch, None if MASK in batch else batch[IDS].shape[1]).batch

    def __call__(self, batch: Mapping[str, Any], longest: int | None = None) -> Divided:
        ids = batch[IDS].cpu()
        firsts, numbers = torch.arange(ids.shape[1]).repeat(len(ids), 1), self._numbers[ids]
        if (numbers >= 0).all():
            return Divided({**batch, IDS: numbers.to(batch[IDS])}, firsts, firsts, self._is_causal)
        masks = batch[MASK].cpu() != 0 if MASK in batch else torch.ones_like(ids, dtype=torch.bool)
        most = longest or max(self._longest, ids.shape[1])
        rows = [self.row(row[real].tolist(), most) for row, real in zip(ids, masks)]
        width, pads_left = max(len(row[0]) for row in rows), self._pads_left and MASK in batch
        new, sources = torch.full((len(ids), width), self._padding), torch.zeros(len(ids), width, dtype=torch.int64)
        mask, firsts, lasts = torch.zeros_like(new), torch.zeros_like(firsts), torch.zeros_like(firsts)
        for at, ((tokens, *places), real) in enumerate(zip(rows, masks)):
            start = (width - len(tokens)) * pads_left
            span, (first, last) = slice(start, start + len(tokens)), (torch.tensor(own).long() for own in places)
            new[at, span], mask[at, span] = torch.tensor(tokens), 1
            firsts[at, real], lasts[at, real] = (own.clamp(max=len(tokens) - 1) + start for own in (first, last))
            former = torch.searchsorted(last, torch.arange(len(tokens))).clamp(max=len(last) - 1)
            sources[at, span] = real.nonzero()[former, 0]
        changed = {
            name: {IDS: new, MASK: mask}.get(name, own.cpu().gather(1, sources)).to(own)
            for name, own in batch.items()
            if torch.is_tensor(own) and own.shape == ids.shape
        }
        return Divided({**batch, **changed}, firsts, lasts, self._is_causal)

    def row(self, ids: list[int], longest: int | None = None) -> tuple[list[int], list[int], list[int]]:
        """Returns the new tokens, and the places of each former one's first and last part, which may be cut off."""
        tokens, firsts, lasts = list[int](), list[int](), list[int]()
        numbers = dict(zip(ids, self._numbers[ids].tolist()))
        for word in self._words(ids):
            own = [numbers[number] for number in word]
            spans = [(place, place) for place in range(len(word))]
            if min(own) < 0:
                own, spans = self._divided(word)
            firsts += (len(tokens) + first for first, _ in spans)
            lasts += (len(tokens) + last for _, last in spans)
            tokens += own
        if len(tokens) > (most := longest or max(self._longest, len(ids))):
            closing = tokens[-1:] * (ids[-1] in self._fixed and not self._is_causal)
            tokens = tokens[: most - len(closing)] + closing
        return tokens, firsts, lasts

    def first_parts(self) -> torch.Tensor:
        """Returns the token with which each former one now begins."""
        numbers = self._numbers.tolist()
        return torch.tensor(
            [own if own >= 0 or not self._texts[at] else self._divided([at])[0][0] for at, own in enumerate(numbers)]
        ).clamp(min=0)

    def _words(self, ids: list[int]) -> Iterator[list[int]]:
        starts = [at for at in range(len(ids)) if not at or not self._continues(ids[at - 1], ids[at])]
        return (ids[start:end] for start, end in itertools.pairwise([*starts, len(ids)]))

    def _continues(self, before: int, number: int) -> bool:
        if before in self._fixed or number in self._fixed:
            return False
        left, right = self._texts[before][-1:], self._texts[number]
        if self._kind == WORDPIECE:
            return right.startswith(self._prefix)
        if not self._reads_bytes:
            return not right.startswith("▁")
        # Such a tokenizer writes white space as Ġ, Ċ and ĉ, and divides a text between letters and other signs.
        are_letters = all(own.isalpha() or not own.isascii() for own in (left, right[0]))
        return are_letters and right[0] not in "ĠĊĉ" and left not in "Ċĉ"

    def _divided(self, word: list[int]) -> tuple[list[int], list[tuple[int, int]]]:
        texts = [self._texts[word[0]], *(self._texts[number].removeprefix(self._prefix) for number in word[1:])]
        parts = self._model.tokenize("".join(texts))
        ends = [*itertools.accumulate(len(text.encode()) for text in texts)]
        starts = [part.offsets[0] for part in parts]

        def part_at(byte: int) -> int:
            return max(0, sum(start <= byte for start in starts) - 1)

        spans = [(part_at(start), part_at(end - 1)) for start, end in itertools.pairwise([0, *ends])]
        return [self._new[part.id] for part in parts], spans
