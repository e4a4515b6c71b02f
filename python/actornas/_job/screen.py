"""Fits the result of a call into one screen."""

from __future__ import annotations

import shlex
import textwrap
from collections.abc import Sequence
from pathlib import Path

from .._client.wording import counted, relative

WIDTH, HEIGHT = 100, 30
_MOST_LINES_OF_TEXT = 3


def wrapped(text: str, most: int = _MOST_LINES_OF_TEXT, ending: str = " ...") -> list[str]:
    return textwrap.wrap(
        text, WIDTH, subsequent_indent="  ", break_on_hyphens=False, max_lines=most, placeholder=ending
    )


def cut(text: str, width: int) -> str:
    """Leaves out the middle of a long name, because similar names often differ at their ends."""
    text = " ".join(text.split())
    half = (width - 3) // 2
    return text if len(text) <= width else f"{text[:half]}...{text[-half:]}"


def first(texts: Sequence[str], room: int, noun: str) -> list[str]:
    """Returns the lines of as many texts as there is room for, and counts the others."""
    blocks = [wrapped(text) for text in texts]
    while blocks and sum(map(len, blocks)) + (len(blocks) < len(texts)) > room:
        blocks.pop()
    rest = len(texts) - len(blocks)
    return [line for block in blocks for line in block] + [f"... and {counted(rest, f'more {noun}')}"] * bool(rest)


def warnings(texts: Sequence[str], room: int) -> list[str]:
    return first([f"warning: {text}" for text in texts], room, "warning")


def show_command(folder: Path, cluster: str | None) -> str:
    """Returns the command that prints what the screen leaves out."""
    return shlex.join(["nas", "show", *([folder.name, "--core", cluster] if cluster else [relative(folder)])])
