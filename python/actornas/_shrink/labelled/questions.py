"""Scores a model that marks the answer to a question in its context, as SQuAD does."""

from __future__ import annotations

import importlib
import math
from collections.abc import Sequence

import torch

from .. import packages
from ..head import Head
from ..report import scores
from ..request import Fields
from .records import File, Record
from .task import Example, Runner, Scored, Task, label_field

# A long context is read in windows. The numbers are those of BERT's own evaluation.
_WINDOW, _OVERLAP, _LONGEST_ANSWER = 384, 128, 30


class Questions(Task):
    """If some question has no answer, the model may give none."""

    def __init__(self, head: Head, file: File, given: Fields) -> None:
        super().__init__(head)
        packages.require("The score of answers", "torchmetrics")
        question = file.field([given.text, "question"], "the question", "--text-field")
        context = file.field([given.pair, "context", "passage"], "the context", "--pair-field")
        answers = label_field(file, given, ("answers", "answer"))
        self.examples = [
            Example(record, (record.text(question).strip(), record.text(context)), _answers(record, answers))
            for record in file.records
        ]
        self._may_decline = not all(one.label for one in self.examples)

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        squad = importlib.import_module("torchmetrics.functional.text").squad
        each = [
            squad({"prediction_text": answer, "id": ""}, {"answers": {"text": one.label or [""]}, "id": ""})
            for one, answer in zip(examples, self._found(examples, runner))
        ]
        means = {name: torch.stack([own[name] for own in each]) / 100 for name in ("f1", "exact_match")}
        return Scored({name: scores.mean(values, answers=len(each)) for name, values in means.items()})

    def _found(self, examples: Sequence[Example], runner: Runner) -> list[str]:
        tokenizer, window = self.head.tokenizer(), min(_WINDOW, self.head.longest())
        encoded = tokenizer(
            *map(list, zip(*(one.inputs for one in examples))),
            truncation="only_second",
            max_length=window,
            stride=window * _OVERLAP // _WINDOW,
            return_overflowing_tokens=True,
            return_offsets_mapping=True,
        )
        best, none = [(-math.inf, "")] * len(examples), [math.inf] * len(examples)
        for piece, (starts, ends, *_) in runner.of_tokens(encoded, tokenizer.pad_token_id or 0):
            row, offsets = encoded["overflow_to_sample_mapping"][piece], encoded["offset_mapping"][piece]
            inside = torch.tensor([side == 1 for side in encoded.sequence_ids(piece)])
            allowed = (inside[:, None] & inside).triu().tril(_LONGEST_ANSWER - 1)
            sums = (starts[:, None] + ends).masked_fill(~allowed, -math.inf)
            first, last = divmod(int(sums.argmax()), len(sums))
            answer = examples[row].inputs[1][offsets[first][0] : offsets[last][1]]
            best[row] = max(best[row], (float(sums[first, last]), answer))
            none[row] = min(none[row], float(starts[0] + ends[0]))
        return ["" if self._may_decline and empty > score else answer for (score, answer), empty in zip(best, none)]


def _answers(record: Record, name: str) -> list[str]:
    """The hub has an object of lists, and SQuAD a list of objects."""
    value = record.parsed(name)
    if isinstance(value, list) and not all(isinstance(one, (str, dict)) for one in value):
        value = record.value(name)  # an answer such as "[1]"
    value = value.get("text", value) if isinstance(value, dict) else value
    found = [
        one.get("text") if isinstance(one, dict) else one for one in (value if isinstance(value, list) else [value])
    ]
    if not all(isinstance(one, str) for one in found):
        raise record.fault(f"'{name}' is {value!r:.60}. It must be a text, or a list of texts.")
    return [one for one in found if one]
