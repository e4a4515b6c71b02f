"""Scores a decoder by its perplexity, on passages of joined texts or on conversations."""

from __future__ import annotations

import functools
from collections.abc import Sequence

import torch
from torch.nn import functional as F

from ..errors import DataError
from ..head import Head
from ..libraries import decoders
from ..report import scores
from ..report.scores import Score
from ..request import Fields
from .records import File, Record
from .task import Example, Runner, Scored, Task, text_field

_PIECE = 12


class Perplexity(Task):
    """An example is a conversation, or a passage, which has no line of the file.

    Attributes:
        texts: those of the file, unless it has conversations.
    """

    is_relative = True

    def __init__(self, head: Head, file: File, given: Fields) -> None:
        super().__init__(head)
        tokenizer, self.texts = head.tokenizer(), []
        if field := file.find(["messages"]):
            chats = [(record, record.value(field)) for record in file.records]
            rows = decoders.chats(tokenizer, head.tokens, [messages for _, messages in chats], distinct=False)
            records = [record for record, _ in chats]
        else:
            field = text_field(file, given) if file.has_fields else "text"
            self.texts = [text for record in file.records if (text := record.text(field).strip())]
            rows = decoders.passages(tokenizer, head.tokens, self.texts) if self.texts else []
            records = [Record(file.name, 0, {})] * len(rows)
        if not rows:
            raise DataError(f"{file.name} is shorter than one row of the model. Give it a few pages of text.")
        self.examples = [Example(one, (tokenizer.decode(row),), row.tolist()) for one, row in zip(records, rows)]

    def contains(self, tokens: list[int]) -> bool:
        """Passages begin at any token, so most of their pieces must occur. Conversations may share a long prompt."""
        if not self.texts:
            return tuple(tokens) in self._known
        pieces = [tuple(tokens[start : start + _PIECE]) for start in range(0, len(tokens) - _PIECE + 1, _PIECE)]
        return 2 * sum(piece in self._known for piece in pieces) >= max(1, len(pieces))

    @functools.cached_property
    def _known(self) -> set[tuple[int, ...]]:
        if not self.texts:
            return {tuple(one.label) for one in self.examples}
        ids = [token for one in self.examples for token in one.label]
        return {tuple(ids[start : start + _PIECE]) for start in range(len(ids) - _PIECE + 1)}

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        """A model with fewer tokens pays for all parts of each of the original's, so both scores compare."""
        rows, losses = [one.label for one in examples], torch.zeros(len(examples))
        ends = [[*range(len(row))] for row in rows]
        for place, (tokens, _, lasts) in enumerate(map(runner.resplit, rows) if runner.resplit else ()):
            ends[place] = [last for last in lasts if last < len(tokens)] or [0]
            rows[place] = tokens[: ends[place][-1] + 1]
        for place, (logits, *_) in runner.of_tokens({"input_ids": rows}, 0):
            wanted = torch.tensor(rows[place][ends[place][0] + 1 :], dtype=torch.int64)
            losses[place] = F.cross_entropy(logits[ends[place][0] : -1], wanted, reduction="sum")
        loss = scores.mean(losses, torch.tensor([len(own) - 1 for own in ends]))
        return Scored({"perplexity": Score(lambda weights: loss.of(weights).exp(), len(rows))})
