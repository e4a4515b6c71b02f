"""Scores a tagger by its entities, as conlleval does, or else by its tags."""

from __future__ import annotations

import bisect
import collections
import importlib
import itertools
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

import torch

from .. import packages
from ..head import Head
from ..report import scores
from ..report.scores import Counts
from ..request import Fields
from .records import File, Names, Record, listed, number_in
from .task import Example, Runner, Scored, Task, label_field

_WORDS, _TAGS = ("tokens", "words"), ("ner_tags", "tags", "labels", "label", "upos", "pos_tags")
_OUTSIDE = "O"
# The prefixes of IOB, BIOES and BILOU that begin an entity.
_PREFIX, _BEGINNING = re.compile(r"([BIESLU])-(.+)"), "BSU"
_COMMENT = re.compile(r"# (id |\S+ ?= )")


class Tags(Task):
    """The first token of a word has its tag."""

    def __init__(self, head: Head, file: File, given: Fields) -> None:
        super().__init__(head)
        self._has_entities = _OUTSIDE in head.classes
        self._types = list(dict.fromkeys(_as_bio(name)[2:] for name in head.classes if name != _OUTSIDE))
        packages.require("The score of entities", *["seqscore"] * self._has_entities)
        sentences = list(_of_records(file, given) if file.has_fields else _of_columns(file))
        self._names = Names(head.classes)
        self.examples = [
            Example(tags[0][0], (" ".join(words),), (words, [self._tag(*tag) for tag in tags]))
            for words, tags in sentences
        ]

    def _tag(self, record: Record, tag: object) -> str:
        """A file may have another scheme than the model."""
        if not self._has_entities or number_in(tag) is not None or tag == _OUTSIDE:
            return self.head.classes[self._names.place(tag, record)]
        if _as_bio(str(tag))[2:] not in self._types:
            raise record.fault(f"the tag {tag!r:.40} is unknown. The model has {listed(self.head.classes)}.")
        return str(tag)

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        expected, found = [one.label[1] for one in examples], self._tags([one.label[0] for one in examples], runner)
        if not self._has_entities:
            rows = torch.tensor([row for row, tags in enumerate(expected) for _ in tags])
            places = {name: place for place, name in enumerate(self.head.classes)}
            right, own = (torch.tensor([places[tag] for tags in side for tag in tags]) for side in (expected, found))
            counts = Counts.of_classes(right, own, rows, len(examples))
            sums = (scores.summed(values, rows, len(examples)) for values in (right == own, torch.ones(len(rows))))
            accuracy = scores.mean(next(sums), next(sums), len(rows))
            return Scored({"accuracy": accuracy, "f1": counts.macro_f1()}, counts, self.head.classes)
        tables = torch.zeros(3, len(examples), len(self._types))
        for row, (wanted, given) in enumerate(zip(map(_entities, expected), map(_entities, found))):
            for table, entities in zip(tables, (wanted, given, wanted & given)):
                for kind, _, _ in entities:
                    table[row, self._types.index(kind)] += 1
        counts = Counts(tables[0], tables[1], tables[2], int(tables[0].sum()))
        return Scored({"f1": counts.micro_f1()}, counts, self._types)

    def chance(self, examples: Sequence[Example]) -> float:
        counts = collections.Counter(tag for one in examples for tag in one.label[1])
        return 0 if self._has_entities else max(counts.values()) / counts.total()

    def _tags(self, sentences: list[list[str]], runner: Runner) -> list[list[str]]:
        """A sentence that is too long is read in pieces."""
        tokenizer, names = self.head.tokenizer(), self.head.classes
        limits = {"truncation": True, "max_length": self.head.longest(), "return_overflowing_tokens": True}
        # Some tokenizers would drop the spaces between separate words, which the model reads in any text.
        encoded = tokenizer([" ".join(words) for words in sentences], return_offsets_mapping=True, **limits)
        ends = [[*itertools.accumulate(len(word) + 1 for word in words)] for words in sentences]
        pieces = dict(runner.of_tokens(encoded, tokenizer.pad_token_id or 0))
        found: list[dict[int, str]] = [{} for _ in sentences]
        for piece, row in enumerate(encoded["overflow_to_sample_mapping"]):
            for (_, end), place in zip(encoded["offset_mapping"][piece], pieces[piece][0].argmax(1).tolist()):
                if end:  # or else it is a special token
                    found[row].setdefault(bisect.bisect(ends[row], end), names[place])
        none = _OUTSIDE if self._has_entities else names[0]  # a word may have no token
        return [[tags.get(word, none) for word in range(len(words))] for tags, words in zip(found, sentences)]


def file_in(path: Path) -> File:
    """CoNLL's columns look like a table, but have no header."""
    file = File.read(path, has_lines=True)
    header = "" if file.has_fields else file.records[0].text("text").lower()
    return File.read(path) if {*_WORDS} & {*re.findall(r"\w+", header)} and re.search("tags|label", header) else file


def _as_bio(tag: str) -> str:
    if tag == _OUTSIDE:
        return tag
    prefix, kind = parts.groups() if (parts := _PREFIX.fullmatch(tag)) else ("I", tag)
    return f"{'B' if prefix in _BEGINNING else 'I'}-{kind}"


def _entities(tags: list[str]) -> set[tuple[str, int, int]]:
    scheme = importlib.import_module("seqscore.encoding").get_encoding("BIO")
    mentions = scheme.decode_labels(scheme.repair_labels([*map(_as_bio, tags)], "conlleval"))
    return {(one.type, one.span.start, one.span.end) for one in mentions}


def _of_records(file: File, given: Fields) -> Iterator[tuple[list[str], list[tuple[Record, object]]]]:
    """Yields the words of each sentence, and their tags with the places of these."""
    words, tags = file.field([*_WORDS, given.text], "the words", "--text-field"), label_field(file, given, _TAGS)
    for record in file.records:
        own, labels = record.items(words, r"\s+"), record.items(tags, r"\s+")
        if len(own) != len(labels):
            raise record.fault(f"there are {len(own)} words and {len(labels)} tags. Each word needs one.")
        if own:
            yield [*map(str, own)], [(record, tag) for tag in labels]


def _of_columns(file: File) -> Iterator[tuple[list[str], list[tuple[Record, object]]]]:
    """A line of CoNLL begins with a word, and ends with its tag. An empty line ends a sentence."""
    lines = ((record, record.text("text").split()) for record in file.records)
    lines = ((record, cells) for record, cells in lines if not _COMMENT.match(record.text("text")))
    for has_words, group in itertools.groupby(lines, lambda line: line[1][:1] not in ([], ["-DOCSTART-"])):
        if has_words:
            sentence = list(group)
            if short := next((record for record, cells in sentence if len(cells) < 2), None):
                raise short.fault("there is only one column. A line needs a word and its tag, as in: Paris B-LOC")
            yield [cells[0] for _, cells in sentence], [(record, cells[-1]) for record, cells in sentence]
