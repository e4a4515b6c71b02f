"""Scores a model that gives each row a class, or several labels."""

from __future__ import annotations

import collections
import functools
from collections.abc import Sequence
from pathlib import Path

import torch

from ..distil.distance import two_classes
from ..errors import DataError
from ..head import Head
from ..report import scores
from ..report.scores import Counts
from ..request import Fields
from .records import LABELS, File, Names, Record, number_in
from .task import Example, Runner, Scored, Task, inputs_in, label_field


class Classes(Task):
    def __init__(self, head: Head, file: File, given: Fields, has_pairs: bool) -> None:
        super().__init__(head)
        inputs, field = inputs_in(file, given, has_pairs), label_field(file, given)
        names = Names(head.classes, head.aliases)
        self.examples = [
            Example(record, own, names.place(record.value(field), record)) for record, own in zip(file.records, inputs)
        ]

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        found = two_classes(runner.of_rows(self.head.collate, [one.row for one in examples])).argmax(1)
        expected, count = torch.tensor([one.label for one in examples]), len(examples)
        counts = Counts.of_classes(expected, found, torch.arange(count), count)
        accuracy = scores.mean(found == expected, answers=count)
        return Scored({"accuracy": accuracy, "f1": counts.macro_f1()}, counts, self.head.classes)

    def chance(self, examples: Sequence[Example]) -> float:
        return max(collections.Counter(one.label for one in examples).values()) / len(examples)


class Pictures(Classes):
    """Each class has a subfolder."""

    def __init__(self, head: Head, folder: Path) -> None:
        from ..split import pictures

        if head.pictures is None or not folder.is_dir():
            raise DataError(f"{folder} must be a folder of pictures, with a subfolder for each class.")
        self.head = head.reading(functools.partial(pictures.collate, head.pictures))
        files = pictures.in_subfolders(folder)
        if not files:
            raise DataError(f"{folder} has no pictures in subfolders. It needs one for each class, with its name.")
        labels = [Path(file).relative_to(folder.absolute()).parts[0] for file in files]
        names = Names(head.classes, head.aliases)
        records = [_Folder(str(folder / label), 0, {"class": label}) for label in labels]
        self.examples = [
            Example(one, (file,), names.place(one.value("class"), one)) for one, file in zip(records, files)
        ]


class _Folder(Record):
    def fault(self, text: str) -> DataError:
        return DataError(f"{self.file}: {text}")


class Labels(Task):
    """A row lists its labels, or has 0 or 1 for each: in a list, or in a column with its name."""

    def __init__(self, head: Head, file: File, given: Fields, has_pairs: bool) -> None:
        super().__init__(head)
        columns = [name.lower() for name in head.classes]
        if not file.find([given.label, *LABELS]) and all(file.find([name]) for name in columns):
            lists = [[record.number(name) for name in columns] for record in file.records]
        else:
            lists = [record.items(label_field(file, given)) for record in file.records]
        are_flags = all(len(own) == len(columns) and {*map(number_in, own)} <= {0, 1} for own in lists)
        names = Names(head.classes)

        def places(record: Record, own: list[float]) -> list[int]:
            if are_flags:
                return [place for place, flag in enumerate(own) if number_in(flag)]
            return [names.place(label, record) for label in own]

        rows = zip(file.records, inputs_in(file, given, has_pairs), lists)
        self.examples = [Example(record, inputs, places(record, own)) for record, inputs, own in rows]

    def scored(self, examples: Sequence[Example], runner: Runner) -> Scored:
        found, count = runner.of_rows(self.head.collate, [one.row for one in examples]) > 0, len(examples)
        expected = torch.zeros_like(found)
        for row, one in enumerate(examples):
            expected[row, one.label] = True
        counts = Counts.of_labels(expected, found, torch.arange(count), count)
        accuracy = scores.mean((found == expected).all(1), answers=count)
        return Scored({"f1": counts.micro_f1(), "accuracy": accuracy}, counts, self.head.classes)
