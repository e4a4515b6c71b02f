"""Describes what pickled code needs besides its pickle. Fresh processes and the nodes of a cluster begin with it."""

from __future__ import annotations

import os
import pickle
import sys
from collections.abc import Callable
from pathlib import Path, PurePath
from typing import Any, BinaryIO

from .module_state import LateImports, ModuleState


class Surroundings:
    """The caller's folder, import path, arguments and modules."""

    def __init__(self, state: ModuleState, arguments: list[str]) -> None:
        script = vars(sys.modules["__main__"])
        self.state, self.script, self.names = state, script.get("__file__"), set(script)
        self._folder = self._copy = os.getcwd()
        self._path = [os.path.abspath(entry) for entry in map(str, sys.path) if not _is_installed(entry)]
        self._arguments = arguments

    def move_to(self, copy: Path) -> None:
        """Lets a copy of the folder replace it. Folders outside come last in the import path."""
        self._copy = str(copy)
        os.chdir(copy)
        inside = [entry for entry in self._path if Path(entry).is_relative_to(self._folder)]
        sys.path[:0] = [str(copy / Path(entry).relative_to(self._folder)) for entry in inside]
        sys.path += [entry for entry in self._path if entry not in inside]

    def read(self, file: BinaryIO) -> Any:
        """Loads a pickle that may refer to the variables of modules, and to paths in the folder."""
        sys.argv = self._arguments
        self.state.prepare(self._unpickler)
        return self._unpickler(file).load()

    def apply(self, on_error: Callable[[Exception], None]) -> None:
        """Gives the modules their variables, now or at their import."""
        self.state.apply()
        sys.meta_path.insert(0, LateImports(self.state, on_error))

    def _unpickler(self, file: BinaryIO) -> pickle.Unpickler:
        surroundings = self

        class Unpickler(pickle.Unpickler):
            def persistent_load(self, place: str | tuple[Callable[[str], object], bytes]) -> object:
                if isinstance(place, str):
                    return surroundings.state.value_at(place)
                kind, inside = place[0], os.fsdecode(place[1])
                return kind(surroundings._folder_with(inside) + inside)

        return Unpickler(file)

    def _folder_with(self, inside: str) -> str:
        """Returns the folder that has more of a path, which may be a pattern. The caller's may be on a shared disk."""
        path = PurePath(inside.lstrip(os.sep))
        folders = ((folder, part) for part in (path, *path.parents) for folder in (self._folder, self._copy))
        return next(folder for folder, part in folders if os.path.exists(os.path.join(folder, part)))


def _is_installed(folder: str) -> bool:
    is_standard = folder.startswith(os.path.dirname(os.__file__)) or not os.path.isdir(folder or ".")
    return is_standard or not {"site-packages", "dist-packages"}.isdisjoint(Path(folder).parts)
