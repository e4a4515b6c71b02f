"""Measures the time of work on a device."""

from __future__ import annotations

import math
import statistics
import time
from collections.abc import Callable, Sequence
from typing import Any

import torch


def seconds_of(runs: Sequence[Callable[[], Any]], device: Any, rounds: int, enough: float = math.inf) -> list[float]:
    """Returns the median seconds of each function. They take turns, so that a busy machine slows all alike.

    Args:
        enough: the seconds after which no further round begins, once two are done.
    """
    times: list[list[float]] = [[] for _ in runs]
    for _ in range(rounds + 1):
        for run, own in zip(runs, times):
            start = time.perf_counter()
            run()
            wait_for(device)
            own.append(time.perf_counter() - start)
        if len(times[0]) > 1 and sum(map(sum, times)) > enough:
            break
    return [statistics.median(own[1:]) for own in times]


def wait_for(device: Any) -> None:
    if device.type != "cpu":
        getattr(torch, device.type).synchronize(*[] if device.type == "mps" else [device])
