"""Carries tracebacks and warnings from the processes of a function to the caller of search()."""

from __future__ import annotations

import os
import sys
import traceback
import warnings
import zlib
from pathlib import Path
from types import FrameType

from .status_line import erase

_MOST_TRACEBACKS = 5


def warn(text: str) -> None:
    """Raises a warning at the user's line that called this package. Python would show it only once for a loop."""
    stack = list(traceback.walk_stack(sys._getframe()))
    frame, line = next((one for one in stack if not _is_ours(one[0])), stack[0])
    erase()
    warnings.warn_explicit(text, UserWarning, frame.f_code.co_filename, line, frame.f_globals.get("__name__", ""))


def _is_ours(frame: FrameType) -> bool:
    return str(frame.f_globals.get("__package__")).partition(".")[0] == "actornas"


class Notes:
    """A folder with a file for each distinct note."""

    def __init__(self, folder: Path, quiet: bool) -> None:
        self._folder = folder
        self._quiet = quiet
        self._shown: set[Path] = set()
        self.tracebacks: list[str] = []

    def add_warning(self, text: str) -> None:
        self._add("warning", text, text)

    def add_exception(self, error: Exception) -> None:
        """Exceptions of one type from one place count as one note."""
        trace = error.__traceback__
        while trace and _is_ours(trace.tb_frame):
            trace = trace.tb_next
        place = [(one.filename, one.lineno) for one in traceback.extract_tb(trace)]
        text = "".join(traceback.format_exception(type(error), error, trace)).rstrip()
        choices = os.environ.get("NAS_ARCHITECTURE", "its choices").strip()
        self._add("traceback", f"{type(error)}{place}", f"The function failed for {choices:.500}:\n{text}")

    def _add(self, kind: str, identity: str, text: str) -> None:
        part = self._folder / f"part-{os.getpid()}"
        part.write_text(text, encoding="utf-8", errors="backslashreplace")
        part.replace(self._folder / f"note-{zlib.crc32(ascii(identity).encode())}.{kind}")

    def show_new(self) -> None:
        for file in sorted(set(self._folder.glob("note-*")) - self._shown):
            self._shown.add(file)
            text = file.read_text(encoding="utf-8")
            if file.suffix == ".warning":
                warn(text)
            elif len(self.tracebacks) < _MOST_TRACEBACKS:
                self.tracebacks.append(text)
                if not self._quiet:
                    erase()
                    print(text, file=sys.stderr, flush=True)
