"""Reads a folder of pictures for nas shrink."""

from __future__ import annotations

import io
from collections.abc import Callable
from pathlib import Path

from PIL import Image, ImageFile, ImageOps

from ..._client.diagnostics import warn
from ..._client.wording import counted
from ..._supernet.split import Batch

_MOST_SENT_BYTES = 1 << 30


def rows(files: list[str], travels: bool) -> list[str | bytes]:
    """Returns the files that are pictures. For a cluster, it returns the contents of as many as a job can take."""
    found: list[str | bytes] = []
    faults, size = [], 0
    for file in files:
        try:
            Image.open(file).close()
            found.append(Path(file).read_bytes() if travels else str(Path(file).absolute()))
        except (OSError, ValueError, Image.DecompressionBombError):
            faults.append(file)
        if travels and found and (size := size + len(found[-1])) > _MOST_SENT_BYTES:
            break
    if faults:
        warn(
            f"{counted(len(faults), 'file')} cannot be read as a picture, such as {faults[0]}. Such files are left out."
        )
    return found


def collate(prepare: Callable[[list[Image.Image]], Batch], chosen: list[str | bytes]) -> Batch:
    ImageFile.LOAD_TRUNCATED_IMAGES = True  # one such file must not end a training
    return prepare([*map(_picture, chosen)])


def _picture(row: str | bytes) -> Image.Image:
    with Image.open(io.BytesIO(row) if isinstance(row, bytes) else row) as file:
        picture = ImageOps.exif_transpose(file)
    if picture.mode.startswith("I;16"):  # a conversion would clip all but the darkest values
        picture = picture.convert("I").point(lambda value: value / 257)
    return picture.convert("RGB")
