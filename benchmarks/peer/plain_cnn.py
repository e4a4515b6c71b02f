"""Trains the networks of examples/supernet/cnn.py in a plain PyTorch loop."""

import copy
import importlib
import statistics
from typing import Any

import actornas
import torch

# by name, because the example is on the path only while a benchmark runs
cnn = importlib.import_module("cnn")
TRAIN, VALID, TEST = cnn.splits()


class Loop:
    """A network with the initial weights and the minibatches that a search with this seed has."""

    def __init__(self, seed: int, stand_alone: dict[str, int] | None = None) -> None:
        actornas.seed_all(seed)
        self.seed = seed
        self.model = cnn.extract(cnn.Supernet(), stand_alone) if stand_alone else cnn.Supernet()
        self.optimizer = cnn.optimizer(self.model.parameters())

    def logits(self, images: torch.Tensor, choices: dict[str, int]) -> Any:
        return self.model(images, choices) if isinstance(self.model, cnn.Supernet) else self.model(images)

    def minibatch(self, data: Any, step: int, size: int) -> list[torch.Tensor]:
        rows = actornas.rows(self.seed, step, len(data[0]), size)
        return [part[rows] for part in data]

    def train(self, step: int, rate: float, choices: dict[str, int]) -> None:
        self.optimizer.param_groups[0]["lr"] = rate * self.optimizer.defaults["lr"]
        self.optimizer.zero_grad()
        cnn.loss(self.logits, choices, self.minibatch(TRAIN, step, cnn.BATCH)).backward()
        self.optimizer.step()

    @torch.no_grad()
    def accuracy(self, choices: dict[str, int], data: Any) -> float:
        """Computes the statistics of batch normalization again, and then measures."""
        shared = isinstance(self.model, cnn.Supernet)
        network = cnn.extract(self.model, choices) if shared else copy.deepcopy(self.model)
        calibration = (self.minibatch(TRAIN, step, cnn.BATCH) for step in range(cnn.CALIBRATION_BATCHES))
        torch.optim.swa_utils.update_bn(calibration, network)
        network.eval()
        return statistics.fmean(
            (network(images).argmax(1) == labels).float().mean().item()
            for images, labels in zip(*(part.split(cnn.EVAL_BATCH) for part in data))
        )


def is_final_sample(request: dict[str, Any]) -> bool:
    """Shared training is over when an architecture is first scored on the whole validation split."""
    return request["type"] == "evaluate" and request.get("batch") is None
