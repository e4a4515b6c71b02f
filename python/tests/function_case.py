"""A constructor with sizes, which notes what happens to its models. Only a hidden layer can tell the class."""

import actornas
import torch
from choices_case import X, Y
from torch import nn
from torch.nn import functional as F

SPACE = {"width": [8, 4, 6, 12, 16, 24, 32, 1_000_000], "depth": [2, 1, 3]}
TRAINED, ALLOCATED = set(), set()


class Mlp(nn.Sequential):
    def __init__(self, width, depth=2, activation=nn.ReLU):
        if width % 4:
            raise ValueError(f"{width} is no multiple of 4")
        hidden = (one for _ in range(depth - 1) for one in (nn.Linear(width, width), activation()))
        super().__init__(nn.Linear(4, width), activation(), *hidden, nn.Linear(width, 2))
        self.width = width
        if not self[0].weight.is_meta:
            ALLOCATED.add(size(self))


def build(choices):
    return Mlp(**choices)


def size(model):
    return sum(one.numel() for one in model.parameters())


def loss(model, batch):
    if torch.is_grad_enabled():
        TRAINED.add(size(model))
    return F.cross_entropy(model(batch[0]), batch[1])


def search(function=build, **arguments):
    TRAINED.clear()
    ALLOCATED.clear()
    data = {"train": (X[:600], Y[:600]), "valid": (X[600:800], Y[600:800]), "test": (X[800:], Y[800:])}
    return actornas.search_model(
        function, **data | {"space": SPACE, "loss": loss, "minibatches": 200, "quiet": True} | arguments
    )
