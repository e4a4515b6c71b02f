"""Finds the variables of modules that a new import would not give. Only those go to a cluster.

So a node keeps what a module derives from its machine, such as its device or a variable of the environment.
"""

from __future__ import annotations

import ctypes
import functools
import hashlib
import importlib
import json
import os
import pickle
import subprocess
import sys
import tempfile
from collections.abc import Collection
from pathlib import Path
from typing import Any, NoReturn

from .._client.diagnostics import warn
from .module_state import Variable, variables_of
from .pickling import ClusterPickler

_START = (
    "import json, sys; sys.path[:], *given = json.loads(sys.argv[1]); "
    "__import__('actornas._function.changed_variables')._function.changed_variables.main(*given)"
)
_UNPICKLABLE = "a "
_SECONDS = 120


def changed_variables(modules: Collection[str]) -> set[Variable]:
    """Imports the modules in a new process, and warns of the changes that cannot be sent."""
    if not modules:
        return set()
    try:
        imported = _imported(sorted(modules))
    except ImportError as error:
        warn(f"The nodes import {', '.join(sorted(modules))} anew, without your changes to variables, because {error}.")
        return set()
    changed = {variable: digest for variable, digest in _digests(modules).items() if imported.get(variable) != digest}
    changed = {variable: digest for variable, digest in changed.items() if not _is_temporary(value_of(variable))}
    lost = {variable for variable, digest in changed.items() if digest.startswith(_UNPICKLABLE)}
    for variable in sorted(lost):
        warn(f"The nodes do not get {'.'.join(filter(None, variable))}, because {changed[variable]} cannot be sent.")
    return changed.keys() - lost


def value_of(variable: Variable) -> object:
    module, owner, key = variable
    return getattr(getattr(sys.modules[module], owner) if owner else sys.modules[module], key)


def _is_temporary(value: object) -> bool:
    """Whether a value is a path of tempfile, which each import makes anew."""
    return (
        isinstance(value, (str, Path))
        and str(value).startswith(tempfile.gettempdir() + os.sep)
        and not Path(value).is_relative_to(Path.cwd())
    )


def node_arguments() -> list[str]:
    """Returns the sys.argv of a node. The caller's may hold secrets."""
    return [os.path.basename(script) for script in sys.argv[:1]]


def _imported(modules: list[str]) -> dict[Variable, str]:
    with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
        file = Path(scratch, "digests")
        given = json.dumps(
            [[*map(str, sys.path), str(Path(__file__).parents[2])], modules, node_arguments(), str(file)]
        )
        with (errors := Path(scratch, "errors")).open("wb") as output:
            command = [sys.executable, "-B", "-c", _START, given]
            try:
                subprocess.run(
                    command,
                    stdin=subprocess.DEVNULL,
                    stdout=subprocess.DEVNULL,
                    stderr=output,
                    timeout=_SECONDS,
                    check=False,
                )
            except subprocess.TimeoutExpired:
                raise ImportError(f"another import here takes over {_SECONDS} s") from None
        if not file.exists():
            last = errors.read_text(errors="replace").strip().rpartition("\n")[2]
            raise ImportError(f"another import here ends early: {last:.300}")
        return dict(pickle.loads(file.read_bytes()))


def main(modules: list[str], arguments: list[str], file: str) -> NoReturn:
    sys.argv = arguments
    sys.addaudithook(functools.partial(_protect, os.stat(os.path.dirname(file)).st_mtime))
    for name in modules:
        importlib.import_module(name)
    Path(file).write_bytes(pickle.dumps(_digests(modules)))
    os._exit(0)  # a module may have started a thread


def _protect(start: float, event: str, arguments: tuple[Any, ...]) -> None:
    """Ends this process before an import empties or deletes a file of the caller's, such as its log."""
    if (event == "open" and arguments[2] & os.O_TRUNC) or event in (
        "os.remove",
        "os.rename",
        "os.truncate",
        "shutil.rmtree",
    ):
        for path in arguments[: 2 if event == "os.rename" else 1]:
            is_file = not isinstance(path, int) and (os.path.isfile(path) or os.path.isdir(path))
            if is_file and os.stat(path).st_ctime <= start:
                os.write(2, os.fsencode(f"\nit would replace or delete {path}"))
                os._exit(1)


def _digests(modules: Collection[str]) -> dict[Variable, str]:
    return {
        (name, owner, key): _digest(value) for name in modules for owner, key, value in variables_of(sys.modules[name])
    }


def _digest(value: object) -> str:
    digest = _Digest()
    try:
        _StablePickler(digest).dump(value)
    except Exception:  # noqa: BLE001 - an object's own methods may raise anything
        return _UNPICKLABLE + type(value).__name__
    return digest.hash.hexdigest()


class _Digest:
    def __init__(self) -> None:
        self.hash = hashlib.sha256()
        self.write = self.hash.update


class _StablePickler(ClusterPickler):
    """Leaves out the order of sets, and the addresses of storages. It rejects a tensor that needs a GPU."""

    def persistent_id(self, value: object) -> object:
        return sorted(map(_digest, value)) if isinstance(value, (set, frozenset)) else None

    def reducer_override(self, value: object) -> object:
        torch = sys.modules.get("torch")
        if torch and isinstance(value, torch.Tensor) and value.layout == torch.strided:
            if not value.is_cpu:
                raise pickle.PicklingError("a node may lack its device")
            whole = value.detach().contiguous()
            memory = (ctypes.c_char * (whole.numel() * whole.element_size())).from_address(whole.data_ptr())
            return tuple, ([str(value.dtype), [*value.shape], hashlib.sha256(memory).digest()],)
        return super().reducer_override(value)
