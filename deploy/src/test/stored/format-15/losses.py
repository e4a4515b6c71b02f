"""A job pickles this function by its name, and so holds no bytecode of one version of Python."""

from torch import nn


def loss(model, batch):
    return nn.functional.cross_entropy(model(batch[0]), batch[1])
