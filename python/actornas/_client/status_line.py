"""Shows what a long call is doing: in place in a terminal or a notebook, and now and then in a pipe."""

from __future__ import annotations

import contextlib
import os
import sys
import threading
from collections.abc import Callable
from time import monotonic
from typing import TextIO

from .wording import duration

_REDRAW_SECONDS = 0.5
_FIRST_LINE_SECONDS = 15
_ERASE = "\r\033[K"
_TERMINALS: list[TextIO] = []


def in_notebook() -> bool:
    ipython = sys.modules.get("IPython")
    return bool(ipython and hasattr(ipython.get_ipython(), "kernel"))


def erase() -> None:
    """Makes room in a terminal for another line. The status returns below it."""
    for terminal in _TERMINALS:
        _write(terminal, _ERASE)


def step(doing: str, quiet: bool) -> contextlib.AbstractContextManager[object]:
    """Shows a step whose length is unknown."""
    if quiet:
        return contextlib.nullcontext()
    return contextlib.closing(StatusLine(lambda seconds: f"{doing}, {duration(seconds)} so far"))


def pause(seconds: float) -> float:
    """Returns the time until a pipe's next line. It grows to a minute, and further after an hour."""
    return max(_FIRST_LINE_SECONDS, min(seconds, 60), seconds / 60)


class StatusLine:
    """Shows a text until it is closed."""

    def __init__(
        self, text: Callable[[float], str], stays: bool = False, printing: threading.Lock | None = None
    ) -> None:
        """Starts a thread.

        Args:
            text: Returns the status after some seconds. Only a notebook gets more than its first line.
            stays: Whether the status is kept, because it stands among other output.
            printing: A lock that is held while the thread writes.
        """
        self._text, self._stays, self._printing = text, stays, printing or threading.Lock()
        self._stream, self._began, self._ended = sys.stderr, monotonic(), threading.Event()
        self._display, self._redraws = None, False
        if in_notebook():
            self._display = sys.modules["IPython"].display.display({"text/plain": text(0)}, raw=True, display_id=True)
        elif not stays and _columns(self._stream):
            self._redraws = True
            _TERMINALS.append(self._stream)
        self._thread = threading.Thread(target=self._follow, daemon=True)
        self._thread.start()

    def _follow(self) -> None:
        is_live = self._display or self._redraws
        while not self._ended.wait(_REDRAW_SECONDS if is_live else pause(monotonic() - self._began)):
            with self._printing:
                self._show(self._text(monotonic() - self._began))

    def _show(self, text: str) -> None:
        line = text.partition("\n")[0]
        if self._display:
            self._display.update({"text/plain": text}, raw=True)
        else:
            _write(self._stream, _ERASE + line[: _columns(self._stream) - 1] if self._redraws else line + "\n")

    def close(self) -> None:
        self._ended.set()
        self._thread.join()
        if self._display or self._redraws:
            self._show(self._text(monotonic() - self._began) if self._stays else "")
        if self._redraws:
            _TERMINALS.remove(self._stream)


def _columns(stream: TextIO) -> int:
    """Returns the width of a terminal that can redraw a line, and otherwise 0."""
    try:
        return 0 if os.environ.get("TERM") == "dumb" else os.get_terminal_size(stream.fileno()).columns or 80
    except (OSError, ValueError, AttributeError):
        return 0


def _write(stream: TextIO, text: str) -> None:
    with contextlib.suppress(OSError, ValueError):
        print(text, end="", file=stream, flush=True)
