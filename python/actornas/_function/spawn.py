"""Runs the trials of one worker in the main thread of a new Python."""

from __future__ import annotations

import contextlib
import importlib
import json
import linecache
import os
import pickle
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NoReturn, TextIO

from .._runtime.trial import mark, text_stream
from .calls import Calls
from .module_state import ModuleState, edited_files, own_modules
from .pickling import HAS_CLOUDPICKLE, Pickler
from .process_reset import reseed
from .surroundings import Surroundings

# The caller's script never runs again, so it needs no main guard.
_START = (
    "import json, sys; sys.path[:] = json.loads(sys.argv[1]); "
    "__import__('actornas._function.spawn')._function.spawn.main(sys.argv[2])"
)


class FreshProcesses:
    """Starts the processes. They talk back through files in the folder."""

    def __init__(self, calls: Calls, folder: Path) -> None:
        self._folder = folder
        self.may_fork = calls.works_in_forks()
        try:
            self._save(calls)
        except Exception as error:  # noqa: BLE001 - an object's own methods may raise anything
            _record_obstacle(folder, error)

    def _save(self, calls: Calls) -> None:
        for path in edited_files(own_modules().values()):  # a fresh process would run other code than this one
            raise ImportError(f"{path} has changed since its import. Reload the module, or restart Python")
        state = ModuleState(self.may_fork)
        pickler = Pickler(state.places, self.may_fork)
        # The pickler fills its collections while it writes the calls.
        pickler.dump((calls, pickler.definitions, pickler.imports, pickler.sources))
        with (self._folder / "function").open("wb") as file:
            pickle.dump(Surroundings(state, sys.argv), file)
            file.write(pickler.buffer.getbuffer())

    def obstacle(self) -> str | None:
        """Returns why a fresh process cannot run the function, once that is known."""
        file = self._folder / "obstacle"
        return file.read_text(encoding="utf-8") if file.exists() else None

    def has_declined(self, pid: int) -> bool:
        """Whether a process has ended before it took a trial."""
        return (self._folder / f"declined-{pid}").exists()

    def start(self, variables: Mapping[str, str], out: TextIO, err: TextIO) -> subprocess.Popen[bytes]:
        path = json.dumps([*map(str, sys.path), str(Path(__file__).parents[2])])
        with contextlib.suppress(OSError):
            out.write(mark("load"))
            err.write(mark("load"))
        return subprocess.Popen(
            [sys.executable, *["-O"] * sys.flags.optimize, "-c", _START, path, str(self._folder)],
            env={"PYTHONHASHSEED": "0", **variables},  # all workers must order a set of texts alike
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=err,
            start_new_session=True,
        )


def main(scratch: str) -> NoReturn:
    folder = Path(scratch)
    out = sys.stdout = text_stream(1)
    err = sys.stderr = text_stream(2)
    try:
        calls = _load(folder)
    except BaseException as error:  # noqa: BLE001 - an import may also exit
        _record_obstacle(folder, error)
        (folder / f"declined-{os.getpid()}").touch()
        os._exit(1)
    reseed(calls.function)
    if calls.run(out, err):
        out.flush()
        os._exit(1)  # a thread of the failed trial must not delay the end
    sys.exit(0)


def _load(folder: Path) -> Calls:
    script = vars(sys.modules["__main__"])
    with (folder / "function").open("rb") as file:
        surroundings: Surroundings = pickle.load(file)
        saved: tuple[Calls, Any, set[str], Any] = surroundings.read(file)
    calls, definitions, imports, sources = saved
    # pickle, torch.save and multiprocessing look for the script's classes and functions here.
    script.update(definitions, **({"__file__": surroundings.script} if surroundings.script else {}))
    linecache.cache.update(sources)
    for name in imports & surroundings.state.variables.keys():
        importlib.import_module(name)
    surroundings.apply(lambda error: _record_obstacle(folder, error))

    def missing(name: str) -> NoReturn:
        error = AttributeError(f"module '__main__' has no attribute {name!r}")
        if name in surroundings.names and not name.startswith("__"):
            _record_obstacle(folder, error)  # the next attempt runs in a fork
        raise error

    script["__getattr__"] = missing
    return calls


def _record_obstacle(folder: Path, error: BaseException) -> None:
    text = f"{type(error).__name__}: {error!s:.300}" if HAS_CLOUDPICKLE else "cloudpickle is not installed"
    part = folder / f"part-{os.getpid()}"
    part.write_text(text, encoding="utf-8", errors="backslashreplace")
    part.replace(folder / "obstacle")
