"""Times the checks within a call of three minutes, and the start and the end of a tiny call.

    python call_checks.py FOLDER all|smoke

Each line of the output is JSON. The calls have one thread.
"""

import contextlib
import functools
import json
import os
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from time import monotonic
from typing import Any
from unittest import mock

import actornas
import torch
from actornas._choices.first_step import FirstStep
from actornas._choices.server import ChoiceServer
from actornas._choices.unread import Effects
from actornas._job import reference, training_check
from actornas._job.measuring import Measurement
from function_tasks import FUNCTION_TASKS
from shrinking import Rows, loss, resnet
from torch import nn

CHECKS = [
    (Measurement, "corrected"),
    (FirstStep, "check"),
    (Effects, "require_read"),
    (reference, "write"),
    (reference, "check"),
    (training_check, "check_data"),
    (training_check, "require_own_weights"),
]


@contextlib.contextmanager
def timed(places: Iterable[tuple[object, str]]) -> Iterator[list[tuple[float, float]]]:
    """Yields the beginning and the end of each outermost call of some functions."""
    spans: list[tuple[float, float]] = []

    def noting(function: Callable[..., object]) -> Callable[..., object]:
        @functools.wraps(function)
        def call(*args: object, **kwargs: object) -> object:
            began, earlier = monotonic(), len(spans)
            result = function(*args, **kwargs)
            spans[earlier:] = [(began, monotonic())]
            return result

        return call

    with contextlib.ExitStack() as patches:
        for owner, name in places:
            patches.enter_context(mock.patch.object(owner, name, noting(getattr(owner, name))))
        yield spans


def accuracy(model: nn.Module, batch: Rows) -> dict[str, torch.Tensor]:
    return {"accuracy": (model(batch[0]).argmax(1) == batch[1]).float().mean()}


def long_calls(seconds: float) -> None:
    task = FUNCTION_TASKS["widths"]
    data = dict(zip(("train", "valid", "test"), task.data(Path())))
    usual: dict[str, Any] = {**data, "loss": loss, "evaluate": accuracy, "time": seconds, "quiet": True}
    calls: dict[str, Callable[[], object]] = {
        "search_model": lambda: actornas.search_model(task.build, space=task.space, flops=task.flops, **usual),
        "shrink": lambda: actornas.shrink(resnet().eval(), flops=0.25, **usual),
    }
    for name, call in calls.items():
        with timed(CHECKS) as spans:
            began = monotonic()
            call()
        whole, checks = monotonic() - began, sum(end - start for start, end in spans)
        report("The checks of a call", name, {"call, s": whole, "checks, s": checks, "share": checks / whole})


def tiny_call() -> None:
    def mlp(choices: dict[str, int]) -> nn.Module:
        return nn.Sequential(nn.Linear(8, choices["width"]), nn.ReLU(), nn.Linear(choices["width"], 8))

    x = torch.randn(3000, 8)
    data = {"train": (x[600:], x[600:].argmax(1)), "valid": (x[:600], x[:600].argmax(1))}
    with timed([(ChoiceServer, "_train")]) as spans:
        began = monotonic()
        actornas.search_model(mlp, space={"width": [32, 64]}, loss=loss, minibatches=200, quiet=True, **data)
    print(spans[0][0] - began, monotonic() - spans[-1][1])


def report(table: str, row: str, numbers: dict[str, float]) -> None:
    print(json.dumps({"table": table, "row": row, "numbers": numbers}), flush=True)


def main(folder: str, length: str) -> None:
    script = os.path.abspath(__file__)
    os.chdir(folder)
    torch.set_num_threads(1)
    if length == "tiny":
        tiny_call()
        return
    times = [subprocess.check_output([sys.executable, script, ".", "tiny"]).split() for _ in range(5)]
    before, after = (statistics.median(map(float, own)) for own in zip(*times))
    report(
        "A tiny call in a new process", "search_model", {"before its first step, s": before, "after its last, s": after}
    )
    long_calls(40 if length == "smoke" else 180)


if __name__ == "__main__":
    main(*sys.argv[-2:])
