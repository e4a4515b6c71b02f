"""What a program calls during a trial."""

from __future__ import annotations

import contextlib
import json
import os
import queue
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any, ClassVar, SupportsFloat, TextIO

from .channel import Channel

# Linux starts no process with a longer variable.
_LONGEST_VARIABLE = (128 << 10) - 64


class TrialEnded(BaseException):
    """Ends a function whose result is no longer needed. `except Exception` does not catch it."""


class Current:
    """The trial of this process."""

    stop = threading.Event()
    # The trial's stdout and stderr, while search() runs a function.
    streams: tuple[TextIO, TextIO] | None = None
    decode: ClassVar[Callable[[Any], dict[str, Any]]] = dict
    # Whether nas reads only the reports in those streams.
    holds = False
    reported: ClassVar[dict[str, object]] = {}


def mark(word: str) -> str:
    """Returns a line that tells nas how to treat the output that follows. docs/protocol.md has the words."""
    return f"\0nas:{word}\n"


def text_stream(descriptor: int) -> TextIO:
    return open(descriptor, "w", buffering=1, encoding="utf-8", errors="backslashreplace", closefd=descriptor > 2)


def choices() -> dict[str, Any]:
    """Returns the value of each active decision of the current trial."""
    path = os.environ.get("NAS_ARCHITECTURE_FILE")
    text = _read(path) if path else os.environ.get("NAS_ARCHITECTURE")
    if not text:
        raise RuntimeError(
            "This process has no trial. Name the program in evaluation.command, with evaluation.kind = command. "
            """To try it alone, set a variable such as NAS_ARCHITECTURE='{"lr": 0.1}'."""
        )
    return Current.decode(json.loads(text))


def directory() -> Path:
    """Returns the current trial's own folder. Outside a search, it returns the current folder."""
    return Path(os.environ.get("NAS_TRIAL_DIRECTORY", "")).absolute()


def report(
    numbers: Mapping[str, SupportsFloat | str | Path] | None = None, /, **named: SupportsFloat | str | Path
) -> None:
    """Reports numbers, as in `report(loss=0.3, step=2)` or `report({"val/acc": 0.9})`.

    A value may be a NumPy scalar or a tensor with one element. A str or a path is recorded as a text.
    """
    if numbers is not None and not isinstance(numbers, Mapping):
        raise TypeError(f"report() got {numbers!r:.80}. Give each number a name, as in report(loss=0.3).")
    values = {name: _value(name, value) for name, value in {**(numbers or {}), **named}.items()}
    texts = {name: value for name, value in values.items() if isinstance(value, str)}
    lines = json.dumps({"texts": texts}) + "\n" if texts else ""
    if not texts or len(texts) < len(values):
        lines += json.dumps({name: value for name, value in values.items() if name not in texts}) + "\n"
    if Current.streams:
        if stopped():
            raise TrialEnded
        Current.reported.update(values)
        lines = mark("read") + lines + (mark("hold") if Current.holds else "")
    stream = _streams()[0] if "NAS_TRIAL_DIRECTORY" in os.environ else sys.stdout
    stream.write(lines)
    stream.flush()


def stopped() -> bool:
    """Whether nas has stopped the current trial of `trials()`. Leave the trial then, to keep the process."""
    return Current.stop.is_set()


def trials() -> Iterator[dict[str, Any]]:
    """Yields the choices of one trial, or of many with `evaluation.keep-alive = true`."""
    path = os.environ.pop("NAS_CHANNEL", None)  # child processes must not connect
    if not path:
        yield choices()
        return
    channel = Channel("trials", path)
    waiting: queue.SimpleQueue[dict[str, str] | None] = queue.SimpleQueue()
    Current.stop = threading.Event()
    threading.Thread(target=_listen, args=(channel, waiting, Current.stop), daemon=True).start()
    while trial := waiting.get():
        _enter(trial["folder"], trial["working_directory"])
        yield choices()
        sys.stdout.flush()
        sys.stderr.flush()
        try:
            for stream in _streams():
                stream.write(trial["mark"])
                stream.flush()
            channel.send("done")
        except OSError:
            return  # the worker has ended


def _listen(channel: Channel, waiting: queue.SimpleQueue[dict[str, str] | None], stop: threading.Event) -> None:
    with channel, contextlib.suppress(OSError):
        for message in channel:
            if message["type"] == "trial":
                stop.clear()
                waiting.put(message)
            elif message["type"] == "stop":
                stop.set()
    stop.set()
    waiting.put(None)


def _enter(folder: str, working: str) -> None:
    """Gives this process what a new one would get."""
    file = os.path.join(folder, "architecture.json")
    text = _read(file)
    os.environ.update(NAS_TRIAL_DIRECTORY=folder, NAS_ARCHITECTURE_FILE=file, NAS_ARCHITECTURE=text)
    if len(text.encode()) > _LONGEST_VARIABLE:
        del os.environ["NAS_ARCHITECTURE"]
    os.chdir(working)


def _streams() -> tuple[TextIO, TextIO]:
    """Returns the streams that nas reads, even if the program has replaced sys.stdout."""
    return Current.streams or (sys.__stdout__ or sys.stdout, sys.__stderr__ or sys.stderr)


def _read(path: str) -> str:
    with open(path, encoding="utf-8") as file:
        return file.read()


def _value(name: str, value: Any) -> float | str:
    if isinstance(value, (str, os.PathLike)) and name not in ("loss", "reward", "step"):
        return os.fsdecode(value)
    with contextlib.suppress(TypeError, ValueError, RuntimeError):
        plain = value.item() if hasattr(value, "item") else value
        if not isinstance(plain, (str, bytes)):
            return int(plain) if isinstance(plain, int) else float(plain)
    found = " ".join(repr(value).split())
    raise TypeError(f"{name} is {found:.80}. It must be a number, or a tensor with one element.")
