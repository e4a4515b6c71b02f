"""Reads a folder of pictures for nas shrink."""

from __future__ import annotations

import hashlib
import io
import math
import os
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from pathlib import Path
from typing import cast

from PIL import Image, ImageOps

from ..._client.diagnostics import warn
from ..._client.wording import counted
from ..._supernet.split import Batch

_MOST_SENT_BYTES, _COMPARED_BYTES = 1 << 30, 1 << 20
# No model reads more, and a processor needs a dozen bytes for each.
_MOST_PIXELS, _ONE_LARGE = 1 << 24, threading.Lock()
_NAMED = 5


def rows(files: list[str], travels: bool) -> list[str | bytes]:
    """Returns the files that are pictures, without copies. A cluster gets the contents of as many as a job takes."""
    found: list[str | bytes] = []
    faults, size, seen = [], 0, set()
    with ThreadPoolExecutor(os.cpu_count()) as threads:
        for file, content in zip(files, threads.map(_checked, files)):
            if content is None:
                faults.append(file)
            elif content not in seen:
                seen.add(content)
                found.append(Path(file).read_bytes() if travels else str(Path(file).absolute()))
                if travels and (size := size + len(found[-1])) > _MOST_SENT_BYTES:
                    break
        threads.shutdown(cancel_futures=True)
    if faults:
        named = ", ".join(sorted(faults)[:_NAMED]) + f" and {len(faults) - _NAMED:,} more" * (len(faults) > _NAMED)
        warn(f"{counted(len(faults), 'file')} cannot be read as a picture: {named}. Such files are left out.")
    return found


def _checked(file: str) -> bytes | None:
    """Decodes a picture, because a sound header may precede damaged pixels. Returns its digest, or else None."""
    try:
        with Image.open(file) as picture, _ONE_LARGE if math.prod(picture.size) > _MOST_PIXELS else nullcontext():
            picture.draft(None, (1, 1))
            picture.load()
        return digest(file)
    except Exception:  # noqa: BLE001 - each decoder has its own errors
        return None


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
    return prepare([*map(_picture, chosen)])


def _picture(row: str | bytes) -> Image.Image:
    """Returns what a viewer shows, in RGB."""
    with Image.open(io.BytesIO(row) if isinstance(row, bytes) else row) as file:
        picture = _with_8_bits(file) if file.mode[0] in "IF" else file
        if (share := math.sqrt(_MOST_PIXELS / math.prod(picture.size))) < 1:
            picture.thumbnail((share * picture.width + 1, share * picture.height + 1), reducing_gap=1)
        picture = ImageOps.exif_transpose(picture)
    if picture.has_transparency_data:
        picture = Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture.convert("RGBA"))
    return picture.convert("RGB")


def _with_8_bits(picture: Image.Image) -> Image.Image:
    """A conversion would clip all but the darkest values. Floats and 32 bits get the least usual range that fits."""
    wide, has_16_bits = picture.convert("F"), "16" in picture.mode or (picture.format, picture.mode) == ("PPM", "I")
    most = 65535 if has_16_bits else cast(float, wide.getextrema()[1])
    white = next((own for own in (1, 255, 65535) if most <= own), most)
    return wide.point(lambda value: value * (255 / white) + 0.5).convert("L")
