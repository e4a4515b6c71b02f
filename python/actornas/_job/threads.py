"""Keeps PyTorch's threads from waiting for cores that other programs use."""

from __future__ import annotations

import contextlib
import os
import sys
from collections.abc import Iterator
from time import perf_counter

import torch

from .._client.status_line import erase
from .._client.wording import counted

# A trial outlasts several time slices of the system, and gives each thread a few microseconds of work at a time.
_TRIAL_SECONDS, _NUMBERS_PER_THREAD = 0.04, 1 << 16
# On an idle machine, half of the threads are slower. They must be so many times as fast, in each round.
_GAIN, _ROUNDS = 1.3, 2


@contextlib.contextmanager
def free_threads(quiet: bool) -> Iterator[bool]:
    """Lowers their number in this process for a while, if that is faster and no variable sets it. Yields if it has.

    Each operation waits for all threads. If one of them shares its core, a small model takes up to 500 times as long.
    """
    usual = count = torch.get_num_threads()
    if usual == 1 or any(map(os.environ.get, ("OMP_NUM_THREADS", "MKL_NUM_THREADS"))):
        yield False
        return
    try:
        numbers = torch.zeros(usual * _NUMBERS_PER_THREAD, dtype=torch.float32, device="cpu")
        while count > 1 and all(_speed(numbers, count // 2) > _GAIN * _speed(numbers, count) for _ in range(_ROUNDS)):
            count //= 2
        torch.set_num_threads(count)
        if count < usual and not quiet:
            erase()
            taken = f"{counted(count, 'thread')} and not {usual}"
            print(f"The machine is busy, so this process computes and measures with {taken}.", file=sys.stderr)
        yield count < usual
    finally:
        torch.set_num_threads(usual)


def _speed(numbers: torch.Tensor, threads: int) -> float:
    """Returns the operations per second."""
    torch.set_num_threads(threads)
    began, done = perf_counter(), 0
    while (seconds := perf_counter() - began) < _TRIAL_SECONDS:
        numbers.add_(1)
        done += 1
    return done / seconds
