"""Reads a file of labelled rows, and finds its texts and labels by their usual names."""

from __future__ import annotations

import ast
import contextlib
import dataclasses
import json
import math
import os
import re
from collections.abc import Iterator, Sequence
from typing import Any

from ..._client.launcher import call
from ..errors import DataError

TEXTS = (
    *("text", "question", "query", "sentence", "sentence1", "question1", "sentence_a", "text1", "premise", "anchor"),
)
# A file with one of the first names has pairs. The others may also be notes beside single texts.
SURE_PAIRS = "text_pair", "sentence2", "question2", "sentence_b", "text2", "hypothesis", "passage", "positive"
PAIRS = *SURE_PAIRS, "context", "document", "positives", "answer", "sentence"
LABELS = "label", "labels", "score", "relevance", "similarity_score", "is_duplicate", "class", "target"
_SHOWN = 12


@dataclasses.dataclass(frozen=True)
class Record:
    """One row of a file. The names of its fields are in lower case."""

    file: str
    line: int
    fields: dict[str, Any]

    def fault(self, text: str) -> DataError:
        return DataError(f"{self.file} line {self.line}: {text}")

    def value(self, name: str) -> Any:
        if (found := self.fields.get(name)) is None:
            raise self.fault(f"'{name}' is missing. Each row needs it.")
        return found

    def text(self, name: str) -> str:
        if not isinstance(found := self.value(name), str):
            raise self.fault(f"'{name}' is {found!r:.60}. It must be a text.")
        return found

    def number(self, name: str) -> float:
        if (found := number_in(self.value(name))) is None:
            raise self.fault(f"'{name}' is {self.value(name)!r:.60}. It must be a number, such as 1 or 3.5.")
        return found

    def items(self, name: str, separator: str = r"\s*[,;|]\s*") -> list[Any]:
        """Returns a list, which a table has in a cell."""
        if isinstance(found := self.parsed(name), str):
            if bracketed := re.fullmatch(r"\s*\[([\d.\s]*)\]\s*", found):  # as NumPy prints an array
                return bracketed[1].split()
            return [item for item in re.split(separator, found.strip()) if item]
        return found if isinstance(found, list) else [found]

    def parsed(self, name: str) -> Any:
        """Returns a value, or the list or the dict that pandas has written into its cell."""
        if isinstance(found := self.value(name), str) and found.lstrip().startswith(("[", "{")):
            plain = re.sub(r"array\((\[.*?\])(,\s*dtype=\w+)?\)", r"\1", found.strip(), flags=re.DOTALL)
            if re.fullmatch(r"\[(\s*('[^']*'|\"[^\"]*\"))+\s*\]", plain):  # NumPy writes no commas
                plain = re.sub(r"('[^']*'|\"[^\"]*\")", r"\1,", plain)
            with contextlib.suppress(ValueError, SyntaxError, TypeError):
                if isinstance(own := ast.literal_eval(plain), dict) or (
                    isinstance(own, list) and found.strip()[-1] == "]"
                ):
                    return own
        return found


def number_in(value: object) -> float | None:
    """A spreadsheet may write a comma for the point."""
    text = str(value).strip().lower().replace(",", ".")
    with contextlib.suppress(ValueError):
        if math.isfinite(number := float({"true": "1", "false": "0"}.get(text, text))):
            return number
    return None


@dataclasses.dataclass(frozen=True)
class File:
    """The rows of a table or of JSON. Any other file has a row with a `text` for each line.

    Attributes:
        used: the fields that have been asked for.
    """

    name: str
    records: list[Record]
    has_fields: bool
    used: dict[str, None] = dataclasses.field(default_factory=dict)

    @staticmethod
    def read(path: str | os.PathLike[str], has_lines: bool = False) -> File:
        """With `has_lines`, only JSON has fields."""
        name = os.fspath(path)
        if not os.path.isfile(name):
            raise DataError(f"{name} is no file. Name a table, JSON lines or a text.")
        printed = call("records", *["--lines"] * has_lines, "--", name)
        if printed.returncode:
            raise DataError(printed.stderr.strip().removeprefix("nas: "))
        [(kind, rows)] = json.loads(printed.stdout).items()
        found = {"table": _of_table, "json": _of_json, "lines": _of_lines}[kind](rows)
        records = [Record(name, line, {key.lower(): own for key, own in fields.items()}) for line, fields in found]
        if not records:
            raise DataError(f"{name} has no rows.")
        return File(name, records, kind != "lines")

    def find(self, usual: Sequence[str | None], other_than: str | None = None) -> str | None:
        """Returns the first of some names that the file has."""
        names = (name.lower() for name in usual if name)
        return next((name for name in names if name != other_than and name in self.records[0].fields), None)

    def field(self, usual: Sequence[str | None], what: str, option: str, other_than: str | None = None) -> str:
        if (found := self.find(usual, other_than)) and self.has_fields:
            self.used[found] = None
            return found
        has = f"Its first row has {listed([*self.records[0].fields])}" if self.has_fields else "It has plain lines"
        raise DataError(
            f"{self.name} has no column or field for {what}. {has}. "
            f"It must be a table with a header, or JSON lines. Call that column '{next(filter(None, usual))}', "
            f"or name it with {option}."
        )


def listed(names: Sequence[object]) -> str:
    return ", ".join(f"{name!s:.30}" for name in names[:_SHOWN]) + ", ..." * (len(names) > _SHOWN)


def _of_lines(rows: list[Any]) -> Iterator[tuple[int, dict[str, Any]]]:
    return ((line, {"text": text}) for line, text in rows)


def _of_table(rows: list[Any]) -> Iterator[tuple[int, dict[str, Any]]]:
    """A table without a header has a text or a pair, and then a number."""
    header = rows[0][1]
    if len(header) in (2, 3) and number_in(header[-1]) is not None and " " in header[0]:
        header = [*["text", "text_pair"][: len(header) - 1], "label"]
    else:
        rows = rows[1:]
    return ((line, dict(zip(header, cells))) for line, cells in rows if any(cells))


def _of_json(rows: list[Any]) -> Iterator[tuple[int, dict[str, Any]]]:
    """The files of SQuAD have all questions in one object."""
    for line, value in rows:
        if not isinstance(value, dict):
            yield line, {"text": value}
        elif isinstance(value.get("data"), list):
            for entry in value["data"]:
                paragraphs = entry.get("paragraphs", [{"qas": [{}]}])
                yield from ((line, {**entry, **one, **asked}) for one in paragraphs for asked in one["qas"])
        else:
            yield line, value


class Names:
    """The classes of a model. A label is the name of one, or its number, unless the names are other numbers."""

    def __init__(self, names: Sequence[str], aliases: Sequence[str] = ()) -> None:
        self.names = names
        known = [*enumerate(aliases), *((place, name.split(",")[0]) for place, name in enumerate(names))]
        self._places = {_plain(name): place for place, name in [*known, *enumerate(names)]}
        self._has_numbers = not any(name.isdecimal() for name in self._places)

    def place(self, label: object, record: Record) -> int:
        if (found := self._places.get(_plain(label))) is not None:
            return found
        if self._has_numbers and (number := number_in(label)) in range(len(self.names)):
            return int(number or 0)
        numbers = f", or its number from 0 to {len(self.names) - 1}" * self._has_numbers
        raise record.fault(
            f"the label {label!r:.40} is unknown. It must be a class of the model ({listed(self.names)}){numbers}."
        )


def _plain(label: object) -> str:
    """A table may have 1.0 for 1."""
    return re.sub(r"^(\d+)[.,]0*$", r"\1", str(label).strip().casefold().replace("_", " "))
