"""Rejects a checkpoint that lacks weights, which its library has filled at random."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection

import torch

from ..._client.launcher import ConfigurationError
from ..._client.wording import counted
from ..._job.copies import copy_of, identity_of, member
from ..source import Source
from ..user_types import Model


@torch.no_grad()
def require_used_weights(
    source: Source, model: torch.nn.Module, missing: Collection[str], output: Callable[[Model], torch.Tensor]
) -> None:
    """Accepts missing tensors only if an output does not depend on them, so that it stays finite when they are NaN."""
    tensors = (member(model, name) for name in missing)
    filled = {identity_of(tensor) for tensor in tensors if torch.is_tensor(tensor) and tensor.is_floating_point()}

    def marked(tensor: torch.Tensor) -> torch.Tensor:
        return torch.full_like(tensor, math.nan) if identity_of(tensor) in filled else tensor

    if filled and output(copy_of(model, marked)).isnan().any():
        raise lack(source, missing)


def lack(source: Source, missing: Collection[str]) -> ConfigurationError:
    return ConfigurationError(
        f"The checkpoint of {source.name} lacks {counted(len(missing), 'tensor')} of its model, such as "
        f"{', '.join(sorted(missing)[:3])}. They would be random. "
        "Name a trained model whose config.json fits its weights."
    )
