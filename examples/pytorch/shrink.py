"""Trains a network for digits, and shrinks it to a quarter of its FLOPs without labels: python shrink.py [TIME]

Needs the extra actornas[torch], and scikit-learn for its images.
"""

import sys

import actornas
import torch
from sklearn.datasets import load_digits  # type: ignore[import-untyped]
from torch import Tensor, nn


def trained(images: Tensor, labels: Tensor) -> nn.Module:
    torch.manual_seed(0)
    model = nn.Sequential(nn.Linear(64, 256), nn.ReLU(), nn.Linear(256, 256), nn.ReLU(), nn.Linear(256, 10))
    optimizer = torch.optim.AdamW(model.parameters(), 3e-3)
    for rows in torch.randint(len(images), (500, 64)):
        optimizer.zero_grad()
        torch.autograd.backward(nn.functional.cross_entropy(model(images[rows]), labels[rows]))
        optimizer.step()
    return model.eval()


if __name__ == "__main__":
    images, labels = map(torch.tensor, load_digits(return_X_y=True))
    images = images.float() / 16
    original = trained(images[:1500], labels[:1500])
    [small] = actornas.shrink(
        original, train=images[:1500], distill="logits", flops=0.25, time=sys.argv[1] if len(sys.argv) > 1 else "45s"
    )
    for name, model in {"original": original, "smaller": small.load()}.items():
        right = model(images[1500:]).argmax(1) == labels[1500:]
        print(f"{name}: {right.sum()} of {len(right)} new digits are right")
