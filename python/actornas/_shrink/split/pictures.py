"""Reads a folder of pictures for nas shrink."""

from __future__ import annotations

import hashlib
import io
import os
from collections.abc import Callable
from pathlib import Path

from PIL import Image, ImageFile, ImageOps

from ..._client.diagnostics import warn
from ..._client.wording import counted
from ..._supernet.split import Batch

_MOST_SENT_BYTES, _COMPARED_BYTES = 1 << 30, 1 << 20


def rows(files: list[str], travels: bool) -> list[str | bytes]:
    """Returns the files that are pictures, without copies. A cluster gets the contents of as many as a job takes."""
    found: list[str | bytes] = []
    faults, size, seen = [], 0, set()
    for file in files:
        try:
            Image.open(file).close()
            if (content := digest(file)) in seen:
                continue
            seen.add(content)
            found.append(Path(file).read_bytes() if travels else str(Path(file).absolute()))
        except (OSError, ValueError, Image.DecompressionBombError):
            faults.append(file)
            continue
        if travels and (size := size + len(found[-1])) > _MOST_SENT_BYTES:
            break
    if faults:
        warn(
            f"{counted(len(faults), 'file')} cannot be read as a picture, such as {faults[0]}. Such files are left out."
        )
    return found


def digest(row: str | bytes) -> bytes:
    """Identifies a file by its size and its beginning."""
    with io.BytesIO(row) if isinstance(row, bytes) else open(row, "rb") as file:
        return hashlib.sha256(file.read(_COMPARED_BYTES) + str(file.seek(0, io.SEEK_END)).encode()).digest()


def in_subfolders(folder: Path) -> list[str]:
    """Returns the pictures in and below the visible subfolders."""
    walked = (Path(place, name) for place, _, names in os.walk(folder.absolute(), followlinks=True) for name in names)
    inside = ((file, file.relative_to(folder.absolute()).parts) for file in sorted(walked))
    files = (file for file, parts in inside if parts[1:] and not any(part.startswith(".") for part in parts))
    return [
        str(file) for file in files if file.suffix.lower() in Image.registered_extensions() and rows([str(file)], False)
    ]


def collate(prepare: Callable[[list[Image.Image]], Batch], chosen: list[str | bytes]) -> Batch:
    ImageFile.LOAD_TRUNCATED_IMAGES = True  # one such file must not end a training
    return prepare([*map(_picture, chosen)])


def _picture(row: str | bytes) -> Image.Image:
    with Image.open(io.BytesIO(row) if isinstance(row, bytes) else row) as file:
        picture = ImageOps.exif_transpose(file)
    if picture.mode.startswith("I;16"):  # a conversion would clip all but the darkest values
        picture = picture.convert("I").point(lambda value: value / 257)
    return picture.convert("RGB")
