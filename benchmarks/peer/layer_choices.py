"""Compares actornas.search_model with the best uniform design within a bound, in the same total time.

    python layer_choices.py enas-memory|random|uniform SEED SECONDS FOLDER
    python layer_choices.py designs SEED SECONDS FOLDER    trains each uniform design that the bound allows

The last line of the output is JSON. The images are Fashion-MNIST (Xiao, Rasul and Vollgraf, 2017; copyright Zalando SE,
MIT licence).
"""

import itertools
import json
import random
import sys
import time
from pathlib import Path
from typing import Any

import actornas
import torch
from actornas.nn import LayerChoice, Repeat
from shrinking import Rows, convolution, images, lasting, loss, quality, train
from torch import Tensor, nn

WIDTH, SIDES, DEPTHS = 32, [8, 4, 2], [1, 2, 3]
OPTIONS = {f"{kernel}x{kernel}, 1/{part}": (kernel, part) for kernel in (3, 1, 5) for part in (4, 8, 2, 1)}
BOUND = 260_000
BATCH_SIZE = 64
RATE = 1e-2
# The best of the designs on the validation data, with seed 0.
UNIFORM = "3x3, 1/8", 1


class Block(nn.Module):
    """A convolution to a part of the channels, and a pointwise one back."""

    def __init__(self, kernel: int, part: int) -> None:
        super().__init__()
        inner = WIDTH // part
        self.branch = nn.Sequential(*convolution(WIDTH, inner, kernel, 1), nn.ReLU(), *convolution(inner, WIDTH, 1, 1))
        nn.init.zeros_(self.branch[-1].get_parameter("weight"))  # the block begins as the identity

    def forward(self, x: Tensor) -> Tensor:
        result: Tensor = x + self.branch(x)
        return result


def block(index: int) -> nn.Module:
    return LayerChoice({name: Block(*sizes) for name, sizes in OPTIONS.items()})


def network() -> Any:
    stages = [Repeat(block, DEPTHS), nn.MaxPool2d(2), Repeat(block, DEPTHS), nn.MaxPool2d(2), Repeat(block, DEPTHS)]
    head = [nn.ReLU(), nn.Flatten(), nn.Linear(WIDTH * SIDES[-1] ** 2, 10)]
    model: Any = nn.Sequential(*convolution(1, WIDTH, 3, 2), nn.ReLU(), *stages, *head)
    return model.to(memory_format=torch.channels_last)


def uniform(option: str, depth: int) -> Any:
    """Returns the network that has one option in all blocks, and one depth in all stages."""
    model = network()
    stages = [name for name, one in model.named_children() if isinstance(one, Repeat)]
    options = {f"{stage}.{index}": option for stage in stages for index in range(depth)}
    return actornas.freeze(model, {**dict.fromkeys(stages, depth), **options})


def size(module: nn.Module, channels: int = 1, side: int = 2 * SIDES[0]) -> int:
    return actornas.flops(module.eval(), torch.zeros(1, channels, side, side))


def share_within_bound(draws: int = 100_000) -> float:
    """Draws each decision uniformly. Deep networks are more numerous, so the share of all networks is lower still."""
    sizes = [[size(Block(*one), WIDTH, side) for one in OPTIONS.values()] for side in SIDES]
    fixed = size(actornas.freeze(network())) - sum(own[0] for own in sizes)
    totals = (sum(sum(random.choices(own, k=random.choice(DEPTHS))) for own in sizes) for _ in range(draws))
    return sum(fixed + total <= BOUND for total in totals) / draws


def report(model: Any, data: list[Rows], start: float, **facts: Any) -> None:
    spent = time.monotonic() - start
    errors = {"valid": quality(model, data[1]), "test": quality(model, data[2])}
    print(json.dumps({**facts, "seconds": spent, "flops": size(model), **errors}), flush=True)


def main(method: str, seed: int, seconds: float, folder: Path) -> None:
    data = images(folder)
    torch.manual_seed(seed)
    if method in ("uniform", "designs"):
        for design in [UNIFORM] if method == "uniform" else itertools.product(OPTIONS, DEPTHS):
            if size(model := uniform(*design)) <= BOUND:
                start = time.monotonic()
                train(model, data[0], BATCH_SIZE, RATE, lasting(seconds), None)
                report(model, data, start, design=design, share=share_within_bound())
        return
    start = time.monotonic()
    found = actornas.search_model(
        network(),
        loss=loss,
        train=data[0],
        valid=data[1],
        flops=BOUND,
        time=seconds,
        batch_size=BATCH_SIZE,
        learning_rate=RATE,
        baseline=False,
        strategy=method,
        seed=seed,
        settings={"run.directory": str(folder / "runs")},
    )
    report(found.load(), data, start, minibatches=found.minibatches)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), float(sys.argv[3]), Path(sys.argv[4]))
