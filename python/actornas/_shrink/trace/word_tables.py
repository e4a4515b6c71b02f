"""Factorizes a table of embeddings into a narrower table and a projection (Lan et al., 2020).

At first both have the full width, and compute what the table does. The width between them is then a group like any
other. Each word keeps its row, so the model accepts any text.
"""

from __future__ import annotations

import collections
import contextlib
from collections.abc import Iterable, Mapping

import torch
from torch import nn

from ..._job.calls import Call
from ..._job.copies import copy_of, identity_of, member
from ..libraries.resizing import resize

# A smaller table would save too little.
_LEAST_SHARE, _LEAST_WORDS_PER_CHANNEL = 0.1, 2
# The words of the user's data count so much in the choice of the directions. The others count for the rest.
_SHARE_OF_THE_DATA = 0.5


def candidates(model: nn.Module, free: Iterable[str]) -> list[str]:
    """Returns the paths of the large tables among some tensors. A table that is tied to another layer stays whole."""
    uses = collections.Counter(
        identity_of(parameter) for _, parameter in model.named_parameters(remove_duplicate=False)
    )
    least, names = _LEAST_SHARE * sum(parameter.numel() for parameter in model.parameters()), set(free)
    return [
        path
        for path, table in model.named_modules()
        if type(table) is nn.Embedding and table.max_norm is None and f"{path}.weight" in names
        if uses[identity_of(table.weight)] == 1 and table.weight.numel() >= least
        if table.num_embeddings >= _LEAST_WORDS_PER_CHANNEL * table.embedding_dim
    ]


class _Read(BaseException):
    """Ends a call when the table has been read."""


@torch.no_grad()
def counts(model: nn.Module, path: str, calls: Iterable[Call]) -> torch.Tensor:
    """Returns how often some calls read each row of a table."""
    table = member(model, path)
    found = torch.zeros(table.num_embeddings)

    def count(_: nn.Module, args: tuple[torch.Tensor, ...]) -> None:
        found.add_(args[0].flatten().cpu().bincount(minlength=len(found)))
        raise _Read

    with table.register_forward_pre_hook(count):
        for call in calls:
            with contextlib.suppress(_Read):
                call.repeat(model)
    return found


def with_factors(model: nn.Module, paths: Iterable[str]) -> nn.Module:
    """Returns a model in which some tables have two factors, whose values mean nothing yet."""
    tables = {path: table for path in paths if isinstance(table := member(model, path), nn.Embedding)}
    made = copy_of(model) if tables else model
    for path, table in tables.items():
        resize(made, {path: "factorized"})
        member(made, path).to(table.weight.dtype).requires_grad_(table.weight.requires_grad).eval()
    return made


@torch.no_grad()
def factorized(model: nn.Module, read: Mapping[str, torch.Tensor], chances: torch.Tensor | None = None) -> nn.Module:
    """Returns a copy whose tables hold their principal components.

    Args:
        read: the counts of each table.
        chances: how likely other texts have each token, if that is known.
    """
    made = with_factors(model, read)
    for path, times in read.items():
        words = member(model, path).weight
        # The root keeps the most frequent words, and the padding, from taking all.
        weights = _SHARE_OF_THE_DATA * times.sqrt() / times.sqrt().sum().clamp(min=1)
        others = chances if chances is not None and len(chances) == len(words) else torch.ones(len(words))
        weights += (1 - _SHARE_OF_THE_DATA) * others / others.sum()
        directions = torch.linalg.eigh(((words.T * weights) @ words).double()).eigenvectors.flip(1).to(words.dtype)
        table, projection = member(made, path)
        table.weight.copy_(words @ directions)
        projection.weight.copy_(directions)
    return made
