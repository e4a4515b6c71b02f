"""Reads the rows of a table that a spreadsheet or a program has saved as CSV."""

from __future__ import annotations

import codecs
import csv
import io
import re
from collections.abc import Callable
from pathlib import Path

from .launcher import ConfigurationError

_MARKS = {
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}
_TOP_LINES = 50
_INTEGER = re.compile(r"[-+]?\d+([eE][-+]?\d+)?")
_THOUSANDS = re.compile(r"[-+]?[1-9]\d{0,2}[.,]\d{3}")
_WITH_COMMA = re.compile(r"[-+]?\d*,\d+([eE][-+]?\d+)?")
_WITH_POINT = re.compile(r"[-+]?\d*\.\d+([eE][-+]?\d+)?")


class Cell(str):
    """A field. `number` is its value, if it has one."""

    number: float | None = None


def read(file: Path, matches: Callable[[list[str]], int]) -> dict[str, dict[str, Cell]]:
    """Returns the rows below the header, by names such as `line 3`.

    Args:
        matches: counts the wanted columns in a line. The first line with the most is the header.
    """
    text = _text(file)
    tables = {delimiter: _lines(file, text, delimiter) for delimiter in ",;\t"}
    places = [(delimiter, place) for delimiter, lines in tables.items() for place in range(min(len(lines), _TOP_LINES))]
    if not places:
        return {}
    scores = {one: (matches(fields := tables[one[0]][one[1]][0]), -one[1], len(fields)) for one in places}
    delimiter, start = max(places, key=scores.__getitem__)
    header, body = tables[delimiter][start][0], [line for line in tables[delimiter][start + 1 :] if any(line[0])]
    # 1,234 may be a thousand and more, so other numbers must show which sign the file has.
    clear = [field for row, _ in body for field in row if not _THOUSANDS.fullmatch(field)]
    commas, points = (sum(bool(one.fullmatch(field)) for field in clear) for one in (_WITH_COMMA, _WITH_POINT))
    has_commas = commas > points and not (points and delimiter == ",")  # there, "64,32" is a list
    decimals = _WITH_COMMA if has_commas else _WITH_POINT if points or delimiter != ";" else _INTEGER
    # Unquoted decimal commas would shift the columns.
    return {f"line {number}": {} if any(row[len(header) :]) else _cells(header, row, decimals) for row, number in body}


def _lines(file: Path, text: str, delimiter: str) -> list[tuple[list[str], int]]:
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter)
    try:
        return [([field.strip() for field in fields], reader.line_num) for fields in reader]
    except csv.Error as error:
        raise ConfigurationError(f"results: {file}, line {reader.line_num}, is no CSV: {error}.") from None


def _cells(header: list[str], fields: list[str], decimals: re.Pattern[str]) -> dict[str, Cell]:
    cells = {name: Cell(field) for name, field in zip(header, fields + [""] * len(header))}
    for cell in cells.values():
        if _INTEGER.fullmatch(cell) or decimals.fullmatch(cell):
            cell.number = float(cell.replace(",", "."))
    return cells


def _text(file: Path) -> str:
    try:
        data = file.read_bytes()
    except OSError as error:
        raise ConfigurationError(f"results is {file}, which cannot be read: {error.strerror}.") from None
    encoding = next((name for mark, name in _MARKS.items() if data.startswith(mark)), "utf-8-sig")
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError as error:
        text = error.object[: error.start].decode(error.encoding) + "\0"  # no text has a NUL either
    if "\0" in text:
        line = len(text[: text.index("\0") + 1].splitlines())
        likely = "UTF-16LE" if b"\0" in data else "WINDOWS-1252"
        raise ConfigurationError(
            f"results: {file}, line {line}, is not UTF-8. Save the sheet as CSV in UTF-8, "
            f"or convert it from its encoding, such as: iconv -f {likely} -t UTF-8 OLD > NEW"
        )
    return text
