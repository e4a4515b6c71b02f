"""The folder that receives a model. Nothing in it changes unasked, and a stop leaves no half of a file."""

from __future__ import annotations

import contextlib
import json
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .._client.launcher import ConfigurationError

RECORD = "shrink.json"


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


@contextlib.contextmanager
def staging(folder: Path) -> Iterator[Path]:
    """Yields an empty folder of the same name, on the same disk."""
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".partial-", dir=folder) as scratch:
        (made := Path(scratch, folder.resolve().name)).mkdir()
        yield made


def files_in(folder: Path) -> list[str]:
    found = (path for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts)
    return sorted(path.relative_to(folder).as_posix() for path in found)


def _contents(folder: Path) -> set[str]:
    with contextlib.suppress(FileNotFoundError, ValueError, KeyError):
        return set(json.loads((folder / RECORD).read_bytes())["contents"])
    return set()


def move(staged: Path, folder: Path) -> None:
    """Deletes the files that only an earlier model has, and no others.

    The record comes first, and names the new ones.
    """
    for name in (_contents(folder) - _contents(staged)).intersection(files_in(folder)):
        (folder / name).unlink()
    for name in sorted(files_in(staged), key=lambda name: name != RECORD):
        (folder / name).parent.mkdir(exist_ok=True, parents=True)
        (staged / name).chmod(
            (staged / RECORD if name == RECORD else folder / RECORD).stat().st_mode
        )  # safetensors is private
        (staged / name).replace(folder / name)
