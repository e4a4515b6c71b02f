"""Resets what a worker's process must not share with the caller: random numbers, pools and thread counts."""

from __future__ import annotations

import contextlib
import ctypes
import functools
import importlib
import os
import random
import re
import secrets
import signal
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .._runtime.randomness import seed_all
from .module_state import own_modules

_THREAD_SETTERS = (
    "omp_set_num_threads",
    "MKL_Set_Num_Threads",
    *(f"{prefix}openblas_set_num_threads{suffix}" for prefix in ("", "scipy_") for suffix in ("", "64_")),
)
# Collecting a pool would tell the caller's processes to end.
_abandoned: list[object] = []


def reseed(function: object) -> None:
    """Seeds the global generators and those in the function's outer variables. Copies would draw the same numbers."""
    seed_all(secrets.randbits(64))
    numpy, torch = sys.modules.get("numpy.random"), sys.modules.get("torch")
    for value in list(_outer_values(function)):
        kind = type(value)
        if kind is random.Random or (torch and kind is torch.Generator):
            value.seed()
        elif numpy and kind in (numpy.Generator, numpy.RandomState):
            bits = value.bit_generator if kind is numpy.Generator else value._bit_generator
            bits.state = type(bits)().state


def _outer_values(function: object) -> Iterator[Any]:
    if isinstance(function, functools.partial):
        yield from (*function.args, *function.keywords.values())
        function = function.func
    for owner in (getattr(function, "__self__", function), *own_modules().values()):
        yield from getattr(owner, "__dict__", {}).values()
    for code in (function, type(function).__call__):
        yield from getattr(code, "__globals__", {}).values()
    yield from getattr(function, "__defaults__", None) or ()
    for cell in getattr(function, "__closure__", None) or ():
        with contextlib.suppress(ValueError):  # it has no value yet
            yield cell.cell_contents


def reset_fork() -> None:
    """Makes a fork resemble a process that was started with its environment."""
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    for name in ("joblib.externals.loky.reusable_executor", "loky.reusable_executor"):
        if loky := sys.modules.get(name):
            _abandoned.append(vars(loky).get("_executor"))
            vars(loky).update(_executor=None, _executor_kwargs=None)
    if server := sys.modules.get("multiprocessing.forkserver"):
        server._forkserver._forkserver_pid = None
    threads = os.environ.get("OMP_NUM_THREADS", "")
    if threads.isdecimal():
        _limit_threads(max(1, int(threads)))


def _limit_threads(count: int) -> None:
    """Tells the loaded libraries, which have read the variables in the caller."""
    if torch := sys.modules.get("torch"):
        torch.set_num_threads(count)
    try:
        importlib.import_module("threadpoolctl").threadpool_limits(count)
    except ImportError:
        with contextlib.suppress(OSError):
            maps = os.fsdecode(Path("/proc/self/maps").read_bytes())
            for path in set(re.findall(r"(?m)/.*/lib(?:[gi]?omp|mkl_rt|\w*openblas)[^/\s]*$", maps)):
                for name in _THREAD_SETTERS:
                    if setter := getattr(ctypes.CDLL(path), name, None):
                        setter(count)
