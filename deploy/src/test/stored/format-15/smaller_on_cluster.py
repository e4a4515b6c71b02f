"""Usage: smaller_on_cluster.py NAME CORE. Shrinks a small network on a cluster, and prints facts about the result."""

import sys

import actornas
import torch
from losses import loss
from torch import nn


class Residual(nn.Sequential):
    def forward(self, x):
        return x + super().forward(x)


torch.set_num_threads(1)
torch.manual_seed(0)
blocks = [Residual(nn.Conv1d(16, 16, 1), nn.BatchNorm1d(16), nn.ReLU(), nn.Conv1d(16, 16, 1)) for _ in range(2)]
model = nn.Sequential(nn.Conv1d(2, 16, 1), *blocks, nn.Flatten(), nn.Linear(64, 16), nn.ReLU(), nn.Linear(16, 3)).eval()
x = torch.randint(-8, 9, (192, 2, 4)) / 4
y = x[:, 0, :3].argmax(1)
[small] = actornas.shrink(
    model,
    loss=loss,
    train=(x[:128].clone(), y[:128].clone()),
    valid=(x[128:].clone(), y[128:].clone()),
    flops=0.5,
    learning_rate=0.01,
    minibatches=300,
    name=sys.argv[1],
    cluster=sys.argv[2],
    quiet=True,
    settings={"search.epochs": 1, "checkpoint.interval": "100 ms", "finals.minibatches-per-lease": 50},
)
print(small.numbers["flops_share"] <= 0.5, tuple(small.load()(x[:5]).shape))
