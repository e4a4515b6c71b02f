"""The folder that receives a model. Its model is replaced whole or not at all, and its other files stay."""

from __future__ import annotations

import contextlib
import ctypes
import json
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from ..._client.launcher import ConfigurationError

RECORD = "shrink.json"
_PARTIAL = ".partial-"
_WEIGHTS = ".safetensors", ".pt2"
# The arguments of renameat2 in Linux.
_AT_FDCWD, _RENAME_EXCHANGE = -100, 2


def require_free(folder: Path, overwrite: bool) -> None:
    existing = next(path for path in (folder.absolute(), *folder.absolute().parents) if os.path.lexists(path))
    if not existing.is_dir():
        raise ConfigurationError(f"{existing} exists, and is no folder. Name another folder.")
    if not os.access(existing, os.W_OK | os.X_OK):
        raise ConfigurationError(f"You may not write in {existing}. Name another folder.")
    if folder.is_dir() and any(not entry.name.startswith(".") for entry in folder.iterdir()):
        if not (folder / RECORD).exists():
            raise ConfigurationError(f"{folder} has files, and they are no smaller model. Name a new folder.")
        if not overwrite:
            raise ConfigurationError(f"{folder} has a model already. Name another folder, or pass overwrite=True.")
        _model_files(folder)


def files_in(folder: Path) -> list[str]:
    found = (path for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts)
    return sorted(path.relative_to(folder).as_posix() for path in found)


def _model_files(folder: Path) -> set[str]:
    """Returns the files of the model that a folder has, if any."""
    if not (folder / RECORD).exists():
        return set()
    try:
        return {RECORD, *json.loads((folder / RECORD).read_bytes())["contents"]}.intersection(files_in(folder))
    except (ValueError, KeyError, TypeError) as error:
        raise ConfigurationError(
            f"{folder / RECORD} is damaged, so the files of its model are unknown. Name another folder."
        ) from error


@contextlib.contextmanager
def replacing(folder: Path) -> Iterator[Path]:
    """Yields an empty folder of the same name. Its files become the model of `folder`, unless the block fails."""
    folder = folder.resolve()
    folder.mkdir(parents=True, exist_ok=True)
    beside = folder.parent / f"{_PARTIAL}{folder.name}"
    for leftover in [beside, *folder.glob(f"{_PARTIAL}*")]:  # of a process that was killed
        shutil.rmtree(leftover, ignore_errors=True)
    with tempfile.TemporaryDirectory(prefix=_PARTIAL, dir=folder) as scratch:
        staged = Path(scratch, "new", folder.name)
        staged.mkdir(parents=True)
        yield staged
        _persist(staged)
        if not _swap(staged, folder, beside):
            _move_files(staged, folder, Path(scratch, "earlier"))


def _persist(staged: Path) -> None:
    """Some file systems report a full disk only now."""
    mode = (staged / RECORD).stat().st_mode
    for name in files_in(staged):
        (staged / name).chmod(mode)  # safetensors writes private files
        with open(staged / name, "rb") as file:
            os.fsync(file.fileno())


def _swap(staged: Path, folder: Path, beside: Path) -> bool:
    """Builds the new folder from links, and exchanges both in one step. Returns False if the system cannot."""
    exchange = getattr(ctypes.CDLL(None), "renameat2", None) if sys.platform == "linux" else None
    if exchange is None or Path.cwd().is_relative_to(folder):
        return False
    replaced = _model_files(folder).union(files_in(staged))

    def left_out(parent: str, names: list[str]) -> list[str]:
        inside = Path(parent).relative_to(folder)
        return [name for name in names if (inside / name).as_posix() in replaced or name.startswith(_PARTIAL)]

    try:
        shutil.copytree(folder, beside, symlinks=True, ignore=left_out, copy_function=os.link)
        for name in files_in(staged):
            (beside / name).parent.mkdir(parents=True, exist_ok=True)
            os.link(staged / name, beside / name)
        return not exchange(_AT_FDCWD, bytes(beside), _AT_FDCWD, bytes(folder), _RENAME_EXCHANGE)
    except OSError:  # as for a mount point
        return False
    finally:
        shutil.rmtree(beside, ignore_errors=True)


def _move_files(staged: Path, folder: Path, earlier: Path) -> None:
    """Undoes its moves after a failure. The weights go first and come last, so no mixture loads after a kill."""
    new = sorted(files_in(staged), key=lambda name: (name.endswith(_WEIGHTS), name != RECORD))
    old = _model_files(folder).union(name for name in new if os.path.lexists(folder / name))
    outwards = sorted(old, key=lambda name: (not name.endswith(_WEIGHTS), name == RECORD))
    moves = [(folder / name, earlier / name) for name in outwards] + [(staged / name, folder / name) for name in new]
    with contextlib.ExitStack() as undo:
        for source, target in moves:
            target.parent.mkdir(parents=True, exist_ok=True)
            source.rename(target)
            undo.callback(target.rename, source)
        undo.pop_all()
