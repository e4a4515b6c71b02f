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
import subprocess
import sys
import threading
import traceback
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NoReturn

from .._client.launcher import ConfigurationError, NasProcess
from .._runtime.trial import Current, TrialEnded, mark, text_stream
from .calls import Calls
from .process_reset import reseed, reset_fork
from .spawn import FreshProcesses

# A resumed search keeps its command, so all paths are in a variable.
COMMAND = ["sh", "-c", 'eval "${ACTORNAS_RELAY:?only actornas.search can continue the search of a function}"']

_VARIABLES = ("NAS_CHANNEL", "NAS_ARCHITECTURE", "NAS_ARCHITECTURE_FILE", "NAS_TRIAL_DIRECTORY", "NAS_DEVICE")
_SECRETS = ("NAS_TOKEN", "NAS_API_KEY", "NAS_TLS_KEY")  # nas gives a trial none of them
_TICK_SECONDS = 0.05
_SIGN_SECONDS = 0.5


class _Relay:
    """The connection to one process of relay.py."""

    def __init__(self, connection: socket.socket) -> None:
        self.connection = connection
        connection.settimeout(None)
        self.streams = [text_stream(number) for number in socket.recv_fds(connection, 1, 2)[1]]
        with connection.makefile("rb") as reader:
            line = reader.readline()
        # empty if nas has already ended the relay
        self.variables: dict[str, str] = json.loads(line) if line.endswith(b"\n") else {}
        self.process: subprocess.Popen[bytes] | None = None

    def tell(self, kind: str, number: int) -> None:
        with contextlib.suppress(OSError):
            self.connection.sendall(f"{kind} {number}\n".encode())

    def close(self) -> None:
        for stream in self.streams:
            with contextlib.suppress(OSError):
                stream.close()
        self.connection.close()


class FunctionServer:
    """Calls a function in this thread, or in one process for each worker."""

    def __init__(self, calls: Calls, folder: Path, in_processes: bool) -> None:
        self._calls = calls
        self._fresh = FreshProcesses(calls, folder) if in_processes else None
        if self._fresh:
            _obstacle_of(self._fresh)
        self._children: dict[int, _Relay] = {}
        self._listener = socket.socket(socket.AF_UNIX)
        self._listener.bind(str(folder / "socket"))
        self._listener.listen()
        (folder / "relay.py").write_bytes(pkgutil.get_data("actornas._function", "relay.py") or b"")
        command = ["exec", sys.executable, "-I", "-S", str(folder / "relay.py"), str(folder / "socket")]
        self.variables = {"ACTORNAS_RELAY": shlex.join(command)}

    def serve(self, nas: NasProcess) -> None:
        """Returns when nas has ended."""
        while nas.runs():
            with selectors.PollSelector() as selector:
                for one in (self._listener, *(relay.connection for relay in self._children.values())):
                    selector.register(one, selectors.EVENT_READ)
                readable = [key.fileobj for key, _ in selector.select(_TICK_SECONDS)]
            for pid, relay in list(self._children.items()):
                if self._fresh and relay.process and self._fresh.has_declined(pid):
                    _kill_group(pid)
                    relay.process.wait()
                    self._start(self._children.pop(pid), self._fresh, nas)
                else:
                    self._reap(pid, kill=relay.connection in readable)
            if self._listener in readable:
                relay = _Relay(self._listener.accept()[0])
                if not relay.variables:
                    relay.close()
                elif self._fresh:
                    self._start(relay, self._fresh, nas)
                else:
                    self._run_here(relay, nas)
            self._warn(nas)

    def _warn(self, nas: NasProcess) -> None:
        self._calls.notes.show_new()
        nas.warnings.raise_new()

    def close(self) -> None:
        self._listener.close()
        for pid in list(self._children):
            self._reap(pid, kill=True)

    def _run_here(self, relay: _Relay, nas: NasProcess) -> None:
        variables, folder = dict(os.environ), os.getcwd()
        # The caller may itself be a trial.
        outer = Current.streams, Current.stop, Current.decode, Current.holds, Current.reported
        try:
            _set_variables(relay.variables)
            with contextlib.suppress(TrialEnded), _ending_with(relay) as done, self._signs_of_life(relay):
                code = self._calls.run(relay.streams[0], relay.streams[1], lambda: self._warn(nas))
                done.set()
                relay.tell("exit", code)
        finally:
            Current.streams, Current.stop, Current.decode, Current.holds, Current.reported = outer
            relay.close()
            _set_variables(variables)
            os.chdir(folder)

    @contextlib.contextmanager
    def _signs_of_life(self, relay: _Relay) -> Iterator[None]:
        """nas does not see what a function prints in this process, so it must not count as silent."""
        ended = threading.Event()

        def beat() -> None:
            while not ended.wait(_SIGN_SECONDS) and not self._calls.has_patterns:
                with contextlib.suppress(OSError, ValueError):
                    os.write(relay.streams[1].fileno(), mark("hold").encode())  # no file gets this line

        thread = threading.Thread(target=beat, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join(_SIGN_SECONDS)

    def _start(self, relay: _Relay, fresh: FreshProcesses, nas: NasProcess) -> None:
        if obstacle := _obstacle_of(fresh):
            self._calls.notes.add_warning(
                f"The function cannot move to a fresh process ({obstacle}), so it runs in forks of this one. "
                "CUDA, TensorFlow, JAX and your own pools or threads may fail or hang there if you have used them. "
                "For fresh processes, install cloudpickle, and create what cannot move inside the function."
            )
            relay.process = None
            pid = nas.fork(lambda: self._run_in_fork(relay))
            with contextlib.suppress(OSError):
                os.setpgid(pid, pid)  # the fork does so too, because either process may run first
        else:
            relay.process = fresh.start(self._calls.environment(relay.variables), *relay.streams)
            pid = relay.process.pid
        self._children[pid] = relay
        relay.tell("fork", pid)

    def _run_in_fork(self, relay: _Relay) -> NoReturn:
        code = 1
        try:
            os.setpgid(0, 0)
            os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
            for number, stream in enumerate(relay.streams, 1):
                os.dup2(stream.fileno(), number)
            self._listener.close()
            for one in (relay, *self._children.values()):
                one.close()
            os.environ.update(relay.variables)
            _set_variables(relay.variables)
            out, err = text_stream(1), text_stream(2)
            with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
                reset_fork()
                reseed(self._calls.function)
                code = self._calls.run(out, err)
                out.flush()
        except Exception:  # noqa: BLE001 - the exit below would hide it
            traceback.print_exc(file=text_stream(2))
        finally:
            os._exit(code)

    def _reap(self, pid: int, kill: bool) -> None:
        relay = self._children[pid]
        if kill:
            _kill_group(pid)
        if relay.process:
            code = relay.process.wait() if kill else relay.process.poll()
            if not kill and self._fresh and self._fresh.has_declined(pid):
                return  # a fork takes over
        else:
            ended, status = os.waitpid(pid, 0 if kill else os.WNOHANG)
            code = os.waitstatus_to_exitcode(status) if ended else None
        if code is not None:
            del self._children[pid]
            _kill_group(pid)
            if not kill:
                relay.tell("exit", code if code >= 0 else 128 - code)
            relay.close()


def _obstacle_of(fresh: FreshProcesses) -> str | None:
    """Returns why forks must replace the fresh processes. Raises ConfigurationError if they cannot."""
    if (obstacle := fresh.obstacle()) and not fresh.may_fork:
        raise ConfigurationError(
            f"The model, the data or a function cannot move to a worker's own process ({obstacle}). A fork of this "
            "process computes no gradient, because PyTorch has seen a GPU. Remove that obstacle, or use one worker "
            "without workers.devices. It runs in this process, on the model's device."
        )
    return obstacle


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
    for name in _VARIABLES + _SECRETS:
        if name in source:
            os.environ[name] = source[name]
        else:
            os.environ.pop(name, None)


def _kill_group(pid: int) -> None:
    with contextlib.suppress(OSError):
        os.killpg(pid, signal.SIGKILL)
