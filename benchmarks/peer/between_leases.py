"""Divides the time of a search_model() with 25 million parameters: between_leases.py FOLDER SECONDS WIDTH

Prints a JSON line for the shared training, one for the finals, and one for both. All time in which the worker neither
takes a step nor measures a model counts as work between leases.
"""

from __future__ import annotations

import collections
import json
import os
import sys
import time
from collections.abc import Callable, Mapping
from typing import Any
from unittest import mock

import actornas
import torch
from actornas._supernet.server import Server
from actornas._supernet.torch_learner import TorchLearner
from actornas.nn import LayerChoice
from torch import nn

LAYERS, BATCH = 4, 64
SECONDS: dict[str, dict[str, float]] = collections.defaultdict(lambda: collections.defaultdict(float))


class Clock:
    """Books each request, and the wait before it, to the phase of the latest training."""

    def __init__(self) -> None:
        self.phase, self.last = "", 0.0

    def book(self, what: str) -> None:
        before, self.last = self.last, time.perf_counter()
        for phase in (self.phase, "whole search") if self.phase else ():
            SECONDS[phase][what] += self.last - before

    def handling(self, handle: Callable[..., None]) -> Callable[..., None]:
        def timed(server: Server, message: Mapping[str, Any]) -> None:
            self.book("wait")
            if message["type"] == "train":
                self.phase = "finals" if "trained" in message else "shared training"
            handle(server, message)
            self.book(message["type"])

        return timed

    def saving(self, save: Callable[..., None]) -> Callable[..., None]:
        def timed(*arguments: Any) -> None:
            self.book("evaluate")
            save(*arguments)
            self.book("save")

        return timed


def loss(model: nn.Module, batch: Any) -> torch.Tensor:
    return nn.functional.mse_loss(model(batch[0]), batch[1])


def main(seconds: int, width: int) -> None:
    torch.manual_seed(1)
    x = torch.randn(40_000, 32)
    y = (x @ torch.randn(32, 64) / 3).sin() @ torch.randn(64, 1) / 6
    blocks = (
        nn.Sequential(nn.Linear(width, width), LayerChoice([nn.ReLU(), nn.GELU(), nn.Tanh()])) for _ in range(LAYERS)
    )
    model = nn.Sequential(nn.Linear(32, width), *blocks, nn.Linear(width, 1))
    clock = Clock()
    with (
        mock.patch.object(Server, "handle", clock.handling(Server.handle)),
        mock.patch.object(TorchLearner, "save", clock.saving(TorchLearner.save)),
    ):
        train, valid = (x[512:], y[512:]), (x[:512], y[:512])
        actornas.search_model(
            model,
            loss=loss,
            train=train,
            valid=valid,
            batch_size=BATCH,
            time=seconds,
            learning_rate=3e-4,
            baseline=False,
            quiet=True,
        )
    for phase, own in SECONDS.items():
        useful = own["train"] + own["evaluate"] + own["export"]
        print(
            json.dumps(
                {"phase": phase, "seconds": sum(own.values()), "between": sum(own.values()) - useful, "parts": own}
            )
        )


if __name__ == "__main__":
    os.chdir(sys.argv[1])
    main(*map(int, sys.argv[2:]))
