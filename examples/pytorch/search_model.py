"""Searches the width and the depth of a network for digits: python search_model.py [TIME]

Needs the extra actornas[torch], and scikit-learn for its images.
"""

import sys
from typing import Any

import actornas
import torch
from sklearn.datasets import load_digits  # type: ignore[import-untyped]
from torch import Tensor, nn


def network(choices: dict[str, Any]) -> nn.Module:
    sizes = [64] + [choices["width"]] * choices["depth"]
    layers = [nn.Sequential(nn.Linear(sizes[at], sizes[at + 1]), nn.ReLU()) for at in range(choices["depth"])]
    return nn.Sequential(*layers, nn.Linear(sizes[-1], 10))


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    return nn.functional.cross_entropy(model(batch[0]), batch[1])


if __name__ == "__main__":
    images, labels = map(torch.tensor, load_digits(return_X_y=True))
    images = images.float() / 16
    found = actornas.search_model(
        network,
        space={"width": range(8, 129), "depth": [1, 2, 3]},
        loss=loss,
        train=(images[:1200], labels[:1200]),
        valid=(images[1200:1500], labels[1200:1500]),
        parameters=5000,
        time=sys.argv[1] if len(sys.argv) > 1 else "45s",
    )
    right = found.load()(images[1500:]).argmax(1) == labels[1500:]
    print(f"{right.sum()} of {len(right)} new digits are right")
