"""What the tasks share: their rows, how a model reads them, and the scores that result."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from typing import Any

import torch

from ..._supernet.split import Batch
from ..head import Head
from ..report.scores import Counts, Score
from ..request import Fields
from ..user_types import Row
from .records import LABELS, PAIRS, TEXTS, File, Record

_COMPARED_CHARACTERS = 1000


@dataclasses.dataclass(frozen=True)
class Example:
    """A row that gets one score.

    Attributes:
        inputs: its text, its pair of texts or its picture. For a ranking, that is the query.
    """

    record: Record
    inputs: tuple[str, ...]
    label: Any

    @property
    def row(self) -> Row:
        """The inputs, as `train` has them."""
        return self.inputs[0] if len(self.inputs) == 1 else list(self.inputs)

    @property
    def unit(self) -> Hashable:
        """Copies of a row are no independent evidence."""
        return tuple(map(key_of, self.inputs)) if self.record.line else self.inputs


@dataclasses.dataclass(frozen=True)
class Scored:
    """A model on some examples. The first score is the main one."""

    scores: dict[str, Score]
    counts: Counts | None = None
    classes: Sequence[str] = ()

    @property
    def main(self) -> Score:
        return next(iter(self.scores.values()))


@dataclasses.dataclass(frozen=True)
class Runner:
    """Runs one model.

    Attributes:
        outputs: returns those that matter, on the CPU.
        fitted: gives a batch of tokens the arguments of the traced call.
        size: the rows of a batch.
        resplit: for a decoder with fewer tokens, returns its own for a row, and where each former one begins and ends.
    """

    outputs: Callable[[Batch], list[torch.Tensor]]
    fitted: Callable[[Mapping[str, torch.Tensor]], Batch]
    size: int
    resplit: Callable[[list[int]], tuple[list[int], list[int], list[int]]] | None = None

    def batches(self, lengths: Sequence[int]) -> Iterator[list[int]]:
        """Yields the places of rows, those of similar lengths together."""
        order = sorted(range(len(lengths)), key=lengths.__getitem__)
        return (order[start : start + self.size] for start in range(0, len(order), self.size))

    def of_rows(self, collate: Callable[[list[Row]], Batch], rows: Sequence[Row]) -> torch.Tensor:
        """Returns the first output for each row."""
        found: dict[int, torch.Tensor] = {}
        for places in self.batches([len(str(row)) for row in rows]):
            found.update(zip(places, self.outputs(collate([rows[place] for place in places]))[0]))
        return torch.stack([found[place] for place in range(len(rows))]).reshape(len(rows), -1)

    def of_tokens(self, encoded: Mapping[str, list[list[int]]], pad: int) -> Iterator[tuple[int, list[torch.Tensor]]]:
        """Yields the place of each row of tokens with its outputs, without the padding."""
        lengths = [*map(len, encoded["input_ids"])]
        columns = {"attention_mask": [[1] * length for length in lengths], "input_ids": encoded["input_ids"]}
        columns["token_type_ids"] = encoded.get("token_type_ids") or [[0] * length for length in lengths]
        for places in self.batches(lengths):
            batch = {
                name: torch.nn.utils.rnn.pad_sequence(
                    [torch.tensor(rows[place]) for place in places], True, pad if name == "input_ids" else 0
                )
                for name, rows in columns.items()
            }
            outputs = self.outputs(self.fitted(batch))
            for row, place in enumerate(places):
                yield place, [output[row, : lengths[place]] for output in outputs]


class Task:
    """The labelled rows for one kind of model.

    Attributes:
        is_relative: whether a loss is a share of the original's score, which should be low.
    """

    examples: list[Example]
    columns: Sequence[str] = ()
    is_relative = False

    def __init__(self, head: Head) -> None:
        self.head = head

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        raise NotImplementedError

    def chance(self, examples: Sequence[Example]) -> float:
        """Returns the main score of the best constant answer, or about that."""
        return 0

    def contains(self, tokens: list[int]) -> bool:
        """Whether a row of a decoder's data is tested too."""
        return False


def key_of(text: str) -> str:
    """Copies of a text may differ in their case, in their spaces, and in where they are cut."""
    return "".join(text.casefold().split())[:_COMPARED_CHARACTERS]


def text_field(file: File, given: Fields) -> str:
    return file.field([given.text, *TEXTS], "the text", "--text-field")


def pair_field(file: File, given: Fields) -> str:
    return file.field([given.pair, *PAIRS], "the second text", "--pair-field", text_field(file, given))


def label_field(file: File, given: Fields, usual: Sequence[str] = LABELS) -> str:
    return file.field([given.label] if given.label else usual, "the label", "--label-field")


def inputs_in(file: File, given: Fields, has_pairs: bool) -> list[tuple[str, ...]]:
    names = [text_field(file, given), *([pair_field(file, given)] if has_pairs else [])]
    return [tuple(map(record.text, names)) for record in file.records]
