"""Tells whether a model has learned, without knowing its task."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Callable

import torch
from torch.utils import _pytree as pytree

CLEAR_GAIN, SLIGHT_GAIN = 0.4, 0.1
"""A model with the first one has clearly learned, and one below the second one hardly."""


@torch.no_grad()
def gain(model: torch.nn.Module, loss: Callable[[], float]) -> float:
    """Returns the share by which a loss is below that of the model's mean output.

    It is NaN if that cannot be told, as for a negative loss or a model that computes its own.
    """
    means: dict[torch.Size, torch.Tensor] = {}

    def constant(output: torch.Tensor) -> torch.Tensor:
        if not output.is_floating_point():
            return output
        if output.dim() == 0 or len(output) == 1:
            raise ValueError("The output has no rows")
        # The rows of one batch may be alike, so they get the mean of the batch before.
        own, shape = output.mean(0), output.shape[1:]
        earlier, means[shape] = means.get(shape, own), own
        return earlier.to(output.dtype).expand_as(output).clone()

    with contextlib.suppress(Exception):  # the user's loss need not accept other outputs
        with model.register_forward_hook(lambda _, args, output: pytree.tree_map_only(torch.Tensor, constant, output)):
            guessed = loss()
        if means and (own := loss()) >= 0 and guessed > 0:
            return 1 - own / guessed
    return math.nan
