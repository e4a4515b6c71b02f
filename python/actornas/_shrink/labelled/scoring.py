"""Reads the user's labelled rows, divides them, and compares any model with the original on them."""

from __future__ import annotations

import dataclasses
import functools
import hashlib
import random
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import torch

from ..._client.diagnostics import warn
from ..._client.launcher import ConfigurationError
from ..._client.wording import counted
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import to_device
from ..distil.distance import floats_in
from ..errors import DataError
from ..head import Head
from ..libraries import library
from ..report.scores import Estimate, Score
from ..request import Request
from ..split.data import texts_in, widened
from ..trace.original import Original, call_with
from ..vocabulary.trimming import Trimming
from . import rankings, tags
from .classes import Classes, Labels, Pictures
from .perplexity import Perplexity
from .questions import Questions
from .records import PAIRS, SURE_PAIRS, TEXTS, File, listed
from .task import Example, Runner, Scored, Task, key_of

# For a loss of one point, the choice needs so many rows. With fewer than the second number, its error is as large.
_LEAST_ROWS, _ENOUGH_ROWS = 100, 400
_LEAST_LEAD = 0.1
# The normal distribution has 90 % below so many standard errors.
_SURE = 1.28


def task_of(request: Request, head: Head | None) -> Task:
    """Reads the file. Each of its faults shows here, before any work."""
    path, given = Path(request.labelled or ""), request.fields
    if request.loss or head is None or head.task is None:
        raise ConfigurationError(
            f"{path} cannot be scored: a usual score needs a classifier, tagger, reranker, embedder, decoder or model "
            "for questions of transformers, sentence-transformers or timm, and no loss. "
            "For any other score, call actornas.shrink with evaluate, and pass rows as test."
        )
    if head.reads_pictures:
        return Pictures(head, path)
    has_lines = head.task == library.TEXT and ".txt" in path.suffixes
    file = tags.file_in(path) if head.task == library.TAGS else File.read(path, has_lines)
    if head.task not in library.OF_TOKENS and head.collate is None:
        raise ConfigurationError(f"The texts of {path} need collate, or the tokenizer as processor.")
    sides = len((texts_in(train[:1]) or [()])[0]) if isinstance(train := request.data["train"], list) else 0
    has_pairs = sides == 2 or bool(
        file.find([given.pair, *(SURE_PAIRS if sides else PAIRS)], file.find([given.text, *TEXTS]))
    )
    tasks: dict[str, Callable[[], Task]] = {
        library.CLASSES: lambda: Classes(head, file, given, has_pairs),
        library.LABELS: lambda: Labels(head, file, given, has_pairs),
        library.TAGS: lambda: tags.Tags(head, file, given),
        library.ANSWERS: lambda: Questions(head, file, given),
        library.TEXT: lambda: Perplexity(head, file, given),
    }
    task = tasks.get(head.task, lambda: rankings.of(head, file, given, has_pairs))()
    if not task.examples:
        raise DataError(f"{path} has no rows.")
    task.columns = [*file.used]
    return task


def without_tested(rows: object, task: Task) -> object:
    """Drops the texts and pictures that are tested too. The passages of a ranking may stay, but not its queries."""
    if not isinstance(rows, list) or not rows:
        return rows
    if isinstance(task, Pictures):
        from ..split.pictures import digest

        seen = {digest(one.row) for one in task.examples}
        kept = [row for row in rows if not isinstance(row, (str, bytes)) or digest(row) not in seen]
    elif texts := texts_in(rows):
        inputs = [(text,) for text in task.texts] if isinstance(task, Perplexity) else [e.inputs for e in task.examples]
        tested = {tuple(map(key_of, own)) for own in inputs}
        tested |= {(text,) for own in tested for text in own} if len(texts[0]) == 1 else set()
        kept = [row for row, own in zip(rows, texts) if tested.isdisjoint([(key := tuple(map(key_of, own))), key[:1]])]
    else:
        kept = [row for row in rows if not (_is_tokens(row) and task.contains(row.tolist()))]
    if len(kept) < len(rows) / 10:
        raise DataError(
            f"{len(rows) - len(kept):,} of the {len(rows):,} rows of the data are also in the test file, so its score "
            "would be too good. Give other rows as the data. They need no labels."
        )
    return kept if len(kept) < len(rows) else rows


def _is_tokens(row: object) -> bool:
    return torch.is_tensor(row) and row.dim() == 1 and not row.is_floating_point()


@dataclasses.dataclass(frozen=True)
class Compared:
    """A model beside the original, on some examples. `chance` is the main score of a constant answer."""

    examples: Sequence[Example]
    own: Scored
    original: Scored
    is_relative: bool
    chance: float

    @functools.cached_property
    def estimates(self) -> dict[str, Estimate]:
        units, most = [one.unit for one in self.examples], [1] * (not self.is_relative)
        return {name: Estimate.of(score, units, *most) for name, score in self.own.scores.items()}

    @functools.cached_property
    def changes(self) -> dict[str, Estimate]:
        """The paired differences in points, or for a perplexity in percent."""
        found, units = {}, [one.unit for one in self.examples]
        for name in self.own.scores:
            change = Estimate.of(self._change(name), units)
            found[name] = Estimate(*(100 * value for value in dataclasses.astuple(change)))
        return found

    @property
    def name(self) -> str:
        """That of the main score."""
        return next(iter(self.own.scores))

    @property
    def loss(self) -> Estimate:
        """What the main score has lost."""
        change = self.changes[self.name]
        return change if self.is_relative else Estimate(-change.value, -change.high, -change.low)

    def kept(self) -> float | None:
        """Returns the share of the original's lead over a constant answer that remains; None if it has no lead."""
        own, original = self.own.main.value(), self.original.main.value()
        if self.is_relative:
            return original / own
        has_lead = original - self.chance > _LEAST_LEAD * (1 - self.chance)
        return (own - self.chance) / (original - self.chance) if has_lead else None

    def meets(self, most: float, is_sure: bool = False) -> bool:
        """To be sure, the loss must be within its limit with a confidence of 90 %. Or else a lucky size would win."""
        margin = 0.0
        if is_sure:  # only the answers that differ count, or else few rows would rule out even the original
            change = dataclasses.replace(self._change(self.name), answers=0)
            margin = 100 * _SURE * Estimate.of(change, [one.unit for one in self.examples]).error
        return self.loss.value + margin <= most + 1e-4

    def _change(self, name: str) -> Score:
        own, original = self.own.scores[name], self.original.scores[name]
        return own.beyond(original) if self.is_relative else own.minus(original)


class Scoring:
    """With `max_loss`, half of the rows choose the model, and the others report. Otherwise all report.

    Attributes:
        trimming: translates the rows for the smaller models, if those have fewer tokens.
    """

    trimming: Trimming | None = None

    def __init__(self, original: Original, task: Task) -> None:
        self.task, self.name, self._original = task, Path(original.request.labelled or "").name, original
        self._example = original.call(original.rows(2))
        units = list(dict.fromkeys(one.unit for one in task.examples))
        random.Random(0).shuffle(units)
        choosing = set(units[: len(units) // 2]) if original.request.max_loss else set()
        self.choosing = [one for one in task.examples if one.unit in choosing]
        self.reporting = [one for one in task.examples if one.unit not in choosing]
        if most := original.request.max_loss:
            self._require_rows(len(choosing), most)
        fields, request = task.examples[0].record.fields, original.request
        if (group := request.fields.group) and not request.by and group.lower() not in fields:
            raise DataError(f"{self.name} has no column or field '{group}'. Its first row has {listed([*fields])}.")

    def _require_rows(self, count: int, most: float) -> None:
        has = f"{self.name} has {counted(len(self.task.examples), 'row')}, of which half choose the model"
        least, enough = (8, 8) if self.task.is_relative else (_LEAST_ROWS / most, _ENOUGH_ROWS / most**2)
        if count < least:
            raise DataError(
                f"{has}. That is too few to see a loss of {most:g}. It needs at least {2 * least:,.0f} different "
                f"rows, and better {2 * max(least, enough):,.0f}. Or allow a larger loss."
            )
        if count < enough:
            warn(f"{has}. So few leave a loss of {most:g} uncertain. About {2 * enough:,.0f} rows would do.")

    @property
    def title(self) -> str:
        """Names the file, and the columns that are read."""
        return self.name + f" ({', '.join(self.task.columns)})" * bool(self.task.columns)

    def digest(self) -> str:
        """Identifies the rows that choose."""
        return hashlib.sha256(repr([(one.inputs, one.label) for one in self.choosing]).encode()).hexdigest()

    @functools.cached_property
    def _usual(self) -> dict[bool, Scored]:
        parts = {False: self.reporting, True: self.choosing}
        return {chooses: self._scored(self._original.usual(), own) for chooses, own in parts.items() if own}

    def check(self) -> None:
        """Scores the original."""
        value, name = self._usual[False].main.value(), next(iter(self._usual[False].scores))
        if self.compared(None).kept() is None:
            numbers = f" The model counts its classes as {', '.join(self.task.head.classes[:9])}."
            warn(
                f"The original has the {name} {value:.3f} on {self.name}, which is hardly better than a "
                "constant answer. Probably the labels mean something else, or the wrong columns are read."
                + numbers
                * bool(self.task.head.classes)
            )

    def compared(self, model: torch.nn.Module | None, chooses: bool = False, is_original: bool = False) -> Compared:
        """Runs a model that is called like the original. None stands for the original itself, and not a file of it."""
        examples, usual = self.choosing if chooses else self.reporting, self._usual[chooses]
        own = usual if model is None else self._scored(model, examples, None if is_original else self.trimming)
        return Compared(examples, own, usual, self.task.is_relative, self.task.chance(examples))

    @torch.no_grad()
    def _scored(self, model: torch.nn.Module, examples: Sequence[Example], trimming: Trimming | None = None) -> Scored:
        original, comparison = self._original, self._original.goal.comparison

        answer = functools.partial(comparison.read or call_with, model)
        # A perplexity needs the chance of each part of a token.
        resplit = trimming.resplit.row if trimming and isinstance(self.task, Perplexity) else None

        def outputs(batch: Batch) -> list[torch.Tensor]:
            batch = to_device(batch, original.device)
            result = trimming.answer(answer, batch, comparison) if trimming and not resplit else answer(batch)
            result = floats_in(widened(result))
            return [result[output.name or ""].cpu() for output in comparison.outputs]

        takes_padding = self.task.head.task not in library.OF_TOKENS or "attention_mask" in self._example.kwargs
        size = min(original.request.batch_size, original.most_rows) if takes_padding else 1
        return self.task.scored(examples, Runner(outputs, self._fitted, size, resplit))

    def _fitted(self, tokens: Mapping[str, torch.Tensor]) -> Batch:
        given = self._example.kwargs
        if self._example.args or (
            lacking := [n for n, one in given.items() if torch.is_tensor(one) and n not in tokens]
        ):
            needed = "arguments by position" if self._example.args else lacking[0]
            raise ConfigurationError(f"The batches of train have {needed}, but those of {self.name} have only tokens.")
        return {name: tokens.get(name, value) for name, value in given.items()}
