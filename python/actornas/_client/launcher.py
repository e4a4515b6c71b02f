"""Finds and runs the command nas."""

from __future__ import annotations

import collections
import contextlib
import functools
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import threading
import weakref
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from pathlib import Path
from typing import IO, NoReturn, TextIO
from urllib.parse import unquote

from .._version import __version__
from . import bundled
from .nas_warnings import NasWarnings
from .progress import Progress
from .status_line import StatusLine, erase

# Reads a pipe, which the system closes if the caller is killed.
_GUARD = 'read -r _ || { kill -s TERM -- "-$1"; rm -rf -- "$2"; }'
_WRONG_SETTINGS = (2, 3)
_CONSTRAINTS_MISSED = 13
_PACKAGES = Path(__file__).resolve().parents[2]
_AWAITED = re.compile(r"search \S+: (.+)")
_LEFT_OUT = re.compile(r"node \S+ cannot work: ")
# The steps of a build begin alike, but end in dots.
_LAST_MESSAGE = re.compile(r"nas: (?!.* \.\.\.$)")
_WARNING_SECONDS = 0.5
_GUARD_PIPES: weakref.WeakSet[IO[bytes]] = weakref.WeakSet()


def _close_guard_pipes() -> None:
    for pipe in _GUARD_PIPES:
        pipe.close()


# No fork may keep nas alive. Those of a function's own pool can outlive a killed caller.
os.register_at_fork(after_in_child=_close_guard_pipes)


def close_in_forks(process: subprocess.Popen[bytes]) -> None:
    """Makes this process the only one that holds the input of a child open."""
    if process.stdin:
        _GUARD_PIPES.add(process.stdin)


class SearchError(RuntimeError):
    """nas has failed, or cannot be found."""

    _exit_code: int | None = None


class ConfigurationError(SearchError, ValueError):
    """The settings of a search are wrong."""


def find() -> str:
    """Returns the path of nas, which must have the version of this package."""
    nas = _located()
    # Asking takes a start of Java, and in a clone it would hide the progress of a build.
    beside = [_PACKAGES.parent / "bin/nas", _PACKAGES.parent / "nas"] if _PACKAGES.name == "python" else []
    if Path(nas) not in (bundled.HOME / "bin/nas", *beside):
        _require_own_version(nas)
    return nas


@functools.cache
def _require_own_version(nas: str) -> None:
    """A nas that cannot start says why at its next command."""
    shown = subprocess.run([nas, "--version"], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if (version := re.search(r"(?m)^nas (\S+)", shown.stdout)) and version[1] != __version__:
        raise SearchError(
            f"The package actornas has version {__version__}, but {nas} has version {version[1]}. "
            "Install the same version of both, or set NAS_HOME to a distribution of the package's version."
        )


def _located() -> str:
    given = os.environ.get("NAS_HOME")
    for home in [Path(given)] if given else [bundled.HOME, *_homes()]:
        if found := shutil.which(str(home.absolute() / "bin/nas")) or shutil.which(str(home.absolute() / "nas")):
            return found
    if not given and (found := shutil.which("nas")):
        return found
    problem = f"NAS_HOME is {given}, which has no nas" if given else "The command nas is not on the PATH"
    raise SearchError(f"{problem}. Set NAS_HOME to the folder of a clone or a distribution of actor-nas.")


def _homes() -> Iterator[Path]:
    """Yields the folder that has this package, and the one from which pip installed it."""
    if _PACKAGES.name == "python":
        yield _PACKAGES.parent
    for record in _PACKAGES.glob("actornas-*.dist-info/direct_url.json"):
        origin = json.loads(record.read_bytes())
        if "dir_info" in origin:
            yield Path(unquote(origin["url"].removeprefix("file://"))).parent


def failure(code: int, stderr: str) -> SearchError:
    """Returns the exception for an exit code, with the message that follows the log."""
    message = re.split(r"(?m)^(?:nas|error): ", stderr)[-1].strip()
    if code < 0 or code > 128:
        first = message.partition("\n")[0]
        cause = first + " " if "NAS_JAVA_OPTS" in first else ""
        message = f"{cause}nas was ended by signal {abs(code) % 128}. Repeat the call to continue."
    error = (ConfigurationError if code in _WRONG_SETTINGS else SearchError)(message or f"nas ended with code {code}.")
    error._exit_code = 128 - code if code < 0 else code
    return error


def call(*arguments: str) -> subprocess.CompletedProcess[str]:
    """Runs a command of nas to its end."""
    command = [find(), *arguments]
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=False)


def checked(ended: subprocess.CompletedProcess[str]) -> subprocess.CompletedProcess[str]:
    """Raises SearchError unless the command has succeeded."""
    if ended.returncode:
        raise failure(ended.returncode, ended.stderr)
    return ended


def wrong_argument(error: SearchError, file: Path) -> ConfigurationError:
    """Rewords an error about the file that search() has written, which the user has never seen."""
    message = re.sub(re.escape(str(file)) + r"(: ?\d+)?", "search()", str(error))
    return ConfigurationError(re.sub(r"the (\w+) in line \d+", r"one \1", message))


class NasProcess:
    """A running nas, which ends with this process at the latest."""

    def __init__(
        self,
        arguments: Sequence[str],
        variables: Mapping[str, str],
        scratch: Path,
        quiet: bool,
        warnings: NasWarnings,
        may_draw: bool = False,
    ) -> None:
        """With `may_draw`, nas gets the terminal. Its progress then erases whatever this process prints there."""
        self.warnings = warnings
        self._errors: collections.deque[str] = collections.deque(maxlen=500)
        self._printing = threading.Lock()
        self._status = contextlib.ExitStack()
        self._awaited = "waiting for the cluster"
        self._is_closing = False
        is_live = may_draw and not quiet and sys.stdout is sys.__stdout__ and os.isatty(1)
        # In a session of its own, nas gets Ctrl-C only from us. A second signal would end it at once.
        self._process = subprocess.Popen(
            [find(), *arguments],
            env={**os.environ, **variables},
            stdin=subprocess.DEVNULL,
            stdout=None if is_live else subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
            errors="replace",
            start_new_session=True,
        )
        self._guard = subprocess.Popen(
            ["/bin/sh", "-c", _GUARD, "nas-guard", str(self._process.pid), str(scratch)],
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        close_in_forks(self._guard)
        self._readers = [
            threading.Thread(target=self._show, args=(lines, None if quiet else stream), daemon=True)
            for lines, stream in ((self._process.stdout, sys.stdout), (self._process.stderr, sys.stderr))
            if lines
        ]
        for reader in self._readers:
            reader.start()

    def _show(self, lines: Iterable[str], stream: TextIO | None) -> None:
        for line in lines:
            if lines is self._process.stderr:
                self._errors.append(line)
                if _LAST_MESSAGE.match(line) and not self._is_closing:
                    stream = None  # wait() raises the rest
                if self.warnings.takes(line):
                    continue
            elif state := _AWAITED.match(line):
                self._awaited = state[1]
            elif not stream and _LEFT_OUT.match(line):
                self.warnings.takes(f"warning: {line}")
            if stream:
                self._print(line, stream)

    def _print(self, line: str, stream: TextIO) -> None:
        with self._printing, contextlib.suppress(OSError, ValueError):
            erase()
            print(line, end="", file=stream, flush=True)

    def show_progress(self, progress: Progress, stays: bool) -> None:
        """Shows how far the search is."""
        self._status.callback(StatusLine(progress.text, stays, self._printing).close)

    def show_awaited(self) -> None:
        """Shows the latest state that a quiet nas has received from a cluster."""
        self._status.callback(StatusLine(lambda _: self._awaited).close)

    def runs(self) -> bool:
        return self._process.poll() is None

    def exit_code(self) -> int:
        return self._process.wait()

    def fork(self, run: Callable[[], NoReturn]) -> int:
        """Calls a function in the main thread of a fork, and returns the fork's id. It inherits no locked stream."""
        forked: Future[int] = Future()

        def fork() -> None:
            try:
                with self._printing:
                    pid = os.fork()
                forked.set_result(pid or run())
            except Exception as error:  # noqa: BLE001 - the waiting thread raises it
                forked.set_exception(error)

        sys.stdout.flush()
        sys.stderr.flush()
        # The forking thread becomes the main one. In a used thread, GNU OpenMP would wait for the caller's helpers.
        threading.Thread(target=fork, daemon=False).start()
        return forked.result()

    def wait(self) -> None:
        """Waits for the end, and raises SearchError unless the run has a result, which may miss its constraints."""
        while self.runs():
            self.warnings.raise_new()
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(_WARNING_SECONDS)
        code = self._process.wait()
        self._status.close()
        for reader in self._readers:
            reader.join()
        self.warnings.raise_new()
        if code not in (0, _CONSTRAINTS_MISSED):
            raise failure(code, "".join(self._errors))

    def close(self) -> None:
        """Lets nas save the search and end. A further Ctrl-C kills it."""
        self._is_closing = True
        try:
            self._status.close()
            self._end(signal.SIGTERM)
        finally:
            self._end(signal.SIGKILL)
            self._guard.communicate(b"\n")
            with self._process:
                for reader in self._readers:
                    reader.join()

    def _end(self, how: signal.Signals) -> None:
        if self.runs():
            os.killpg(self._process.pid, how)
            self._process.wait()
