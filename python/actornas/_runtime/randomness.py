"""Derives seeds and the order of the data from a minibatch's number, so that any worker can take any step."""

from __future__ import annotations

import functools
import hashlib
import math
import random
import sys
from typing import Any


def seed_all(seed: int, step: int | None = None) -> None:
    """Seeds random, NumPy and PyTorch as a search does before that step, or before it builds the model."""
    number = int.from_bytes(hashlib.sha256(f"{seed} {step}".encode()).digest()[:4], "little")
    random.seed(number)
    if numpy := sys.modules.get("numpy"):
        numpy.random.seed(number)
    if torch := sys.modules.get("torch"):
        # torch.manual_seed records a stack trace for each kind of unused device, which is slow.
        torch.default_generator.manual_seed(number)
        if step is None or torch.cuda.is_initialized():
            torch.cuda.manual_seed_all(number)
        if has_mps(torch):  # a worker of the CPU may use the device of the user's model
            torch.mps.manual_seed(number)


def has_mps(torch: Any) -> bool:
    """Whether this process can use Apple's GPU."""
    return bool(torch.backends.mps.is_available() and not torch.mps._is_in_bad_fork())


def rows(seed: int, step: int, size: int, batch_size: int) -> list[int]:
    """Returns the rows of minibatch number `step` in data with `size` rows.

    Each pass over the data has a new order, and leaves out the rows that do not fill a minibatch.
    """
    if size < 1 or batch_size < 1:
        raise ValueError(f"size is {size} and batch_size is {batch_size}. Both must be at least 1.")
    count = min(batch_size, size)
    epoch, position = divmod(step, size // count)
    side = math.isqrt(size - 1) + 1
    shifts = _shifts(seed, epoch, side)
    chosen = []
    # A Feistel network permutes a square, so no list of all rows is needed. Cells beyond the data move again.
    for row in range(position * count, (position + 1) * count):
        left, right = divmod(row, side)
        while True:
            for shift in shifts:
                left, right = right, (left + shift[right]) % side
            if left * side + right < size:
                break
        chosen.append(left * side + right)
    return chosen


@functools.lru_cache(maxsize=8)
def _shifts(seed: int, epoch: int, side: int) -> list[list[int]]:
    # Only random() is promised to give the same numbers in all versions of Python.
    source = random.Random(f"{seed} {epoch}")
    return [[int(source.random() * side) for _ in range(side)] for _ in range(4)]
