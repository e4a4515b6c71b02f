"""Raises the warnings of nas in the caller's thread."""

from __future__ import annotations

import collections
import contextlib
import json
import re
from collections.abc import Iterable
from pathlib import Path

from .diagnostics import warn

# The doubts at the end of the search say these in one sentence.
_SUMMARIZED = ("evaluation-failed", "evaluation-repeated", "result-poor", "policy-collapsed")
# The caller has already seen the traceback of such a trial.
_HAS_TRACEBACK = "The function raised an exception"
# The names of the other events say enough.
_TITLES = {
    "winner-missing": "The search has no chosen model",
    "training-unstable": "Many minibatches were skipped, because their loss or gradient was not finite",
    "step-dropped": "A worker has skipped minibatches whose loss or gradient was not finite",
}
_COMMON_KEYS = {"time", "level", "event", "message", "logger", "thread", "role", "node", "run", "actor"}
_DATA_NOT_SENT = re.compile(r"(warning|note): the data is not sent")
_LOGGED = re.compile(r"\d\d:\d\d:\d\d warn (\S+)")


class NasWarnings:
    """Collects them from the standard error of nas and from its log, and raises each once.

    Attributes:
        is_data_left: whether nas has said that a cluster's nodes read `evaluation.data` in the caller's folder.
    """

    def __init__(self, log: Path | None = None) -> None:
        """Only the lines that the log gets from now on count."""
        self.is_data_left = False
        self._log = log
        self._position = log.stat().st_size if log and log.exists() else 0
        self._printed: collections.deque[str] = collections.deque()
        self._raised: set[str] = set()

    def takes(self, line: str) -> bool:
        """Reads a line of standard error in any thread. Returns whether a warning or a traceback replaces it."""
        self.is_data_left |= bool(_DATA_NOT_SENT.match(line))
        if line.startswith("warning: "):
            self._printed.append(line.removeprefix("warning: ").strip())
            return True
        logged = _LOGGED.match(line)
        return bool(self._log and logged and (logged[1] not in _SUMMARIZED or _HAS_TRACEBACK in line))

    def raise_new(self) -> None:
        while self._printed:
            text = self._printed.popleft()
            self._raise(text, text)
        for entry in self._new_entries():
            event = entry.get("event")
            if event == "setting-doubtful":
                # The package has set the command itself.
                self._raise(
                    entry["reason"], f"{entry['setting']}: {entry['reason']}".removeprefix("evaluation.command: ")
                )
            elif event and event not in _SUMMARIZED:
                self._raise(event, _sentences(entry))

    def raise_doubts(self, doubts: Iterable[str]) -> None:
        """Raises the doubts about a result, except those that trials have raised on the way."""
        for doubt in doubts:
            if re.sub(r"^First in trial \d+: |\.$", "", doubt) not in self._raised:
                warn(doubt)

    def _raise(self, identity: str, text: str) -> None:
        if (identity := identity.removesuffix(".")) not in self._raised:
            self._raised.add(identity)
            warn(text)

    def _new_entries(self) -> list[dict[str, str]]:
        entries = []
        if self._log:
            with contextlib.suppress(OSError), self._log.open("rb") as file:
                if self._log.stat().st_size < self._position:  # a new file has begun
                    self._position = 0
                file.seek(self._position)
                while (line := file.readline()).endswith(b"\n"):
                    self._position += len(line)
                    with contextlib.suppress(ValueError):
                        entries += [json.loads(line)] if b'"level":"warn"' in line.lower() else []
        return entries


def _sentences(entry: dict[str, str]) -> str:
    """Words an event, as in "Lease lost (task 3, worker a). The worker has left."."""
    fields = {key: value for key, value in entry.items() if key not in _COMMON_KEYS}
    texts = [str(fields.pop(key, "")) for key in ("reason", "remedy")]
    details = ", ".join(f"{key.replace('_', ' ')} {value}" for key, value in fields.items())
    title = _TITLES.get(entry["event"], entry["event"].replace("-", " ")) + (f" ({details})" if details else "")
    return " ".join(text[0].upper() + text[1:].removesuffix(".") + "." for text in (title, *texts) if text)
