"""A supernet of 64 MiB per layer, all of which each step changes: large.py LAYERS nas|plain"""

import functools
import sys

import actornas
import torch
from torch import nn

WIDTH, BATCH = 4096, 4


def build() -> nn.ModuleList:
    return nn.ModuleList(nn.Linear(WIDTH, WIDTH, bias=False) for _ in range(int(sys.argv[1])))


def loss(model: nn.ModuleList, choices: dict[str, str], x: torch.Tensor) -> torch.Tensor:
    for layer in model:
        x = x + getattr(torch, choices["activation"])(layer(x))
    return x.square().mean()


if __name__ == "__main__":
    data = torch.randn(BATCH, WIDTH, generator=torch.Generator().manual_seed(1))
    sgd = functools.partial(torch.optim.SGD, lr=0.01)
    if sys.argv[2] == "nas":
        actornas.supernet(
            model=build,
            optimizer=sgd,
            loss=loss,
            evaluate=lambda model, choices, batch: {"loss": loss(model, choices, batch)},
            train=data,
            valid=data,
            batch_size=BATCH,
        )
    else:
        network = build()
        optimizer = sgd(network.parameters())
        for activation in ("tanh", "sin", "tanh"):
            optimizer.zero_grad()
            torch.autograd.backward(loss(network, {"activation": activation}, data))
            optimizer.step()
