"""A small model with each kind of choice. Only its second input tells the class, and no linear layer can read it."""

import actornas
import torch
from actornas.nn import InputChoice, LayerChoice, Repeat
from torch import nn
from torch.nn import functional as F

X = torch.randn(900, 4, generator=torch.Generator().manual_seed(0))
Y = (X[:, 2] * X[:, 3] > 0).long()


def block(index):
    wide = {n: nn.Sequential(nn.Linear(8, n), nn.BatchNorm1d(n), nn.ReLU(), nn.Linear(n, 8)) for n in (16, 128, 256)}
    return LayerChoice({"none": nn.Identity(), **wide})


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.half_used = InputChoice(2)
        self.stem, self.body, self.head = nn.Linear(2, 8), Repeat(block, (1, 3)), nn.Linear(8, 2)

    def forward(self, x):
        return self.head(self.body(self.stem(self.half_used([x[:, :2], x[:, 2:]]))))


def loss(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1])


def search(model=None, **arguments):
    torch.manual_seed(0)
    data = {"train": (X[:600], Y[:600]), "valid": (X[600:800], Y[600:800]), "test": (X[800:], Y[800:])}
    usual = {"loss": loss, "parameters": 700, "minibatches": 300, "learning_rate": 0.02, "quiet": True}
    return actornas.search_model(model or Net(), **data | usual | arguments)
