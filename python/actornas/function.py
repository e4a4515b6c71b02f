"""Runs the function of search() on behalf of the relays that nas starts."""

from __future__ import annotations

import contextlib
import json
import os
import pkgutil
import selectors
import shlex
import signal
import socket
import sys
import threading
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NoReturn, TextIO

from .launcher import NasProcess
from .trial import Current, TrialEnded, report, trials

# A resumed search keeps its command, so all paths are in a variable.
COMMAND = ["sh", "-c", 'eval "${ACTORNAS_RELAY:?only actornas.search can continue the search of a function}"']

_VARIABLES = ("NAS_CHANNEL", "NAS_ARCHITECTURE", "NAS_ARCHITECTURE_FILE", "NAS_TRIAL_DIRECTORY", "NAS_DEVICE")
_TICK_SECONDS = 0.05


class _Relay:
    """The connection to one process of relay.py."""

    def __init__(self, connection: socket.socket) -> None:
        self.connection = connection
        connection.settimeout(None)
        self.streams = [_text(number) for number in socket.recv_fds(connection, 1, 2)[1]]
        with connection.makefile("rb") as reader:
            line = reader.readline()
        # empty if nas has already ended the relay
        self.variables: dict[str, str] = json.loads(line) if line.endswith(b"\n") else {}

    def tell(self, kind: str, number: int) -> None:
        with contextlib.suppress(OSError):
            self.connection.sendall(f"{kind} {number}\n".encode())

    def close(self) -> None:
        for stream in self.streams:
            with contextlib.suppress(OSError):
                stream.close()
        self.connection.close()


class FunctionServer:
    """Calls a function in this thread, or in one fork for each worker."""

    def __init__(self, function: Callable[[dict[str, Any]], object], objectives: Sequence[str], folder: Path) -> None:
        self._function = function
        self._objectives = objectives
        self._forks: dict[int, _Relay] = {}
        self._listener = socket.socket(socket.AF_UNIX)
        self._listener.bind(str(folder / "socket"))
        self._listener.listen()
        (folder / "relay.py").write_bytes(pkgutil.get_data("actornas", "relay.py") or b"")
        command = ["exec", sys.executable, "-I", "-S", str(folder / "relay.py"), str(folder / "socket")]
        self.variables = {"ACTORNAS_RELAY": shlex.join(command)}

    def serve(self, nas: NasProcess, forks: bool) -> None:
        """Returns when nas has ended."""
        while nas.runs():
            with selectors.PollSelector() as selector:
                for one in (self._listener, *(relay.connection for relay in self._forks.values())):
                    selector.register(one, selectors.EVENT_READ)
                readable = [key.fileobj for key, _ in selector.select(_TICK_SECONDS)]
            for pid, relay in list(self._forks.items()):
                self._reap(pid, kill=relay.connection in readable)
            if self._listener in readable:
                relay = _Relay(self._listener.accept()[0])
                if not relay.variables:
                    relay.close()
                elif forks:
                    self._fork(relay, nas)
                else:
                    self._run_here(relay)

    def close(self) -> None:
        self._listener.close()
        for pid in list(self._forks):
            self._reap(pid, kill=True)

    def _run_here(self, relay: _Relay) -> None:
        variables, folder = dict(os.environ), os.getcwd()
        outer = Current.streams, Current.stop  # the caller may itself be a trial
        try:
            _set_variables(relay.variables)
            with contextlib.suppress(TrialEnded), _ending_with(relay) as done:
                code = self._run_trials(relay.streams[0], relay.streams[1])
                done.set()
                relay.tell("exit", code)
        finally:
            Current.streams, Current.stop = outer
            relay.close()
            _set_variables(variables)
            os.chdir(folder)

    def _fork(self, relay: _Relay, nas: NasProcess) -> None:
        pid = nas.fork()
        if pid == 0:
            self._run_in_fork(relay)
        self._forks[pid] = relay
        with contextlib.suppress(OSError):
            os.setpgid(pid, pid)  # the fork does so too, because either process may run first
        relay.tell("fork", pid)

    def _run_in_fork(self, relay: _Relay) -> NoReturn:
        codes = [1]
        try:
            os.setpgid(0, 0)
            os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
            for number, stream in enumerate(relay.streams, 1):
                os.dup2(stream.fileno(), number)
            self._listener.close()
            for one in (relay, *self._forks.values()):
                one.close()
            os.environ.update(relay.variables)
            with contextlib.redirect_stdout(_text(1)) as out, contextlib.redirect_stderr(_text(2)) as err:

                def run() -> None:
                    threads = os.environ.get("OMP_NUM_THREADS", "")
                    if "torch" in sys.modules and threads.isdigit():
                        sys.modules["torch"].set_num_threads(max(1, int(threads)))
                    codes.append(self._run_trials(out, err))

                # In the forked thread, GNU OpenMP would wait for ever for the caller's helper threads.
                thread = threading.Thread(target=run, daemon=False)
                thread.start()
                thread.join()
                out.flush()
        finally:
            os._exit(codes[-1])

    def _reap(self, pid: int, kill: bool) -> None:
        if kill:
            _kill_group(pid)
        ended, status = os.waitpid(pid, 0 if kill else os.WNOHANG)
        if ended:
            relay = self._forks.pop(pid)
            _kill_group(pid)
            code = os.waitstatus_to_exitcode(status)
            if not kill:
                relay.tell("exit", code if code >= 0 else 128 - code)
            relay.close()

    def _run_trials(self, out: TextIO, err: TextIO) -> int:
        """Returns the exit code that a program would have."""
        Current.streams = out, err
        try:
            for choices in trials():
                with contextlib.suppress(TrialEnded):
                    self._report(self._function(choices))
        except Exception:  # noqa: BLE001 - any failure of the user's function is that of one trial
            with contextlib.suppress(OSError):
                traceback.print_exc(file=err)
            return 1
        return 0

    def _report(self, result: Any) -> None:
        if isinstance(result, Mapping):
            report(result)
        elif isinstance(result, (tuple, list)):
            if len(result) != len(self._objectives):
                raise ValueError(f"The function returned {len(result)} values for the objectives {self._objectives}.")
            report(dict(zip(self._objectives, result)))
        elif result is not None:
            report({self._objectives[0]: result})


@contextlib.contextmanager
def _ending_with(relay: _Relay) -> Iterator[threading.Event]:
    """Raises TrialEnded in the main thread if nas ends the relay before the event is set."""
    done = threading.Event()
    if threading.current_thread() is not threading.main_thread():
        yield done
        return
    main = threading.get_ident()

    def interrupt(*_: object) -> None:
        if not done.is_set():
            raise TrialEnded

    def watch() -> None:
        with contextlib.suppress(OSError):
            relay.connection.recv(1)
        if not done.is_set():
            signal.pthread_kill(main, signal.SIGURG)

    # Hardly any program uses this signal, and by default a late one is ignored.
    before = signal.signal(signal.SIGURG, interrupt)
    watcher = threading.Thread(target=watch, daemon=True)
    try:
        watcher.start()
        yield done
    finally:
        done.set()
        with contextlib.suppress(OSError):
            relay.connection.shutdown(socket.SHUT_RDWR)
        watcher.join()
        signal.signal(signal.SIGURG, before or signal.SIG_DFL)


def _set_variables(source: Mapping[str, str]) -> None:
    for name in _VARIABLES:
        if name in source:
            os.environ[name] = source[name]
        else:
            os.environ.pop(name, None)


def _kill_group(pid: int) -> None:
    with contextlib.suppress(OSError):
        os.killpg(pid, signal.SIGKILL)


def _text(descriptor: int) -> TextIO:
    return open(descriptor, "w", buffering=1, encoding="utf-8", errors="backslashreplace", closefd=descriptor > 2)
