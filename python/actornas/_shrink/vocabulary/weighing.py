"""Divides a bound between the number of tokens, the width of their table, and the layers.

Three probes on a few batches each show what a loss of one kind costs. The search then divides what the tokens leave.
"""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import statistics
from collections.abc import Callable, Iterator
from typing import Any

import torch

from ..._supernet.split import Batch
from ..trace.original import Original
from ..user_types import IDS, MASK, Result
from . import tables
from .ranking import Ranking
from .resplitting import Resplit

ENOUGH = 0.005
"""No vocabulary needs more tokens than it takes to split only this share of those of a text."""
_SIZES, _WIDTHS = 24, 16
_PROBED_CHANNELS = 0.25
# The repair and the distillation leave about these shares of what a probe shows for the layers and for the table.
_LEFT_OF_LAYERS, _LEFT_OF_TABLE = 0.25, 0.8


@dataclasses.dataclass(frozen=True)
class Division:
    tokens: int
    narrows_table: bool = False


@torch.no_grad()
def divided(
    original: Original, batches: list[Batch], ranking: Ranking, splitting: Resplit, bound: float | None
) -> Division:
    """`bound` is a share of the parameters, or of the FLOPs if the model predicts tokens."""
    request, model, most = original.request, original.module, ranking.enough(ENOUGH)
    table, *others = tables.tensors_of(model)
    has_head = tables.inner(model).get_output_embeddings() is not None
    if bound is None or not (request.measure == "parameters" or has_head):
        return Division(most)
    layers = sum(own.numel() for own in model.parameters()) - sum(own.numel() for own in (table, *others))
    width = table.shape[1]
    per_token = width + sum(own[0].numel() for own in others) if request.measure == "parameters" else width
    room = bound * (layers + per_token * len(table))
    if layers + most * per_token <= room:
        return Division(most)

    probes = _Probes(original, batches)
    per_split, per_layer = probes.of_splits(splitting), _LEFT_OF_LAYERS * probes.of_layers(layers)
    widths = {width: 0.0}
    if not (has_head or request.wants_equal_layers):
        widths = {own: _LEFT_OF_TABLE * harm for own, harm in probes.of_table(table, ranking).items()}

    def harm(size: int, own: int) -> float:
        tokens = size * per_token if own == width else (size + width) * own
        left = min(1, (room - tokens) / layers)
        if left <= 0:
            return 1e30 * tokens
        return float(per_split * ranking.split_shares[size]) + widths[own] + per_layer * (1 - left) ** 2 / left

    sizes = {round(ranking.least + (most - ranking.least) * (step / _SIZES) ** 2) for step in range(_SIZES + 1)}
    best = min(sorted(sizes), key=lambda size: min(harm(size, own) for own in widths))
    return Division(best, narrows_table=len(widths) > 1)


class _Probes:
    """Changes the original for a moment, and measures its distance from itself."""

    def __init__(self, original: Original, batches: list[Batch]) -> None:
        self._original, self._model, self._comparison = original, original.module, original.goal.comparison
        self._batches = batches
        self._usual = [*map(self._run, self._batches)]

    def _run(self, batch: Batch) -> Result:
        return self._original.task.loss(self._model, batch)

    def _distance(self, run: Callable[[Batch], Result]) -> float:
        original = self._original
        masks = (original.goal.padding.masks(original.call(batch), batch) for batch in self._batches)
        found = map(self._comparison.distance, map(run, self._batches), self._usual, masks)
        return statistics.fmean(float(distance or 0) for distance in found)

    def of_splits(self, splitting: Resplit) -> float:
        """Returns the distance for each share of the tokens that is split."""
        shares = []

        def run(batch: Batch) -> Result:
            divided, ids = splitting(batch), batch[IDS]
            is_real = batch.get(MASK, torch.ones_like(ids)) != 0
            is_changed = divided.batch[IDS].gather(1, divided.firsts.to(ids.device)) != ids
            shares.append(float(is_changed[is_real].float().mean()))
            return divided.aligned(self._run(divided.batch), self._comparison)

        return self._distance(run) / max(statistics.fmean(shares), 1e-3)

    def of_table(self, table: torch.Tensor, ranking: Ranking) -> dict[int, float]:
        """Returns the distance for some widths. It grows with the square of the variance that they lose."""
        rows = ranking.order[ranking.order < len(table)]
        words = table[rows].float()
        weights = ranking.chances[rows].to(words)
        variances, directions = torch.linalg.eigh(((words.T * weights) @ words).double())
        lost, width = [0.0, *variances.cumsum(0).tolist()], len(variances)
        half = directions[:, width // 2 :].to(words)
        embedding = tables.inner(self._model).get_input_embeddings()
        with embedding.register_forward_hook(lambda _, args, result: result @ half @ half.T):
            slope = self._distance(self._run) / max(lost[width // 2], 1e-15) ** 2
        widths = {max(1, width * step // _WIDTHS) for step in range(1, _WIDTHS + 1)}
        return {own: slope * lost[width - own] ** 2 for own in sorted(widths, reverse=True)}

    def of_layers(self, parameters: int) -> float:
        """Returns the factor by which the distance grows with lost² / left, as shares of the layers' parameters."""
        narrowing = [*_narrowing_layers(self._model)]
        lost = min(0.9, _PROBED_CHANNELS * 2 * sum(layer.weight.numel() for layer, _ in narrowing) / parameters)
        with contextlib.ExitStack() as hooks:
            for layer, sizes in narrowing:
                hooks.enter_context(layer.register_forward_pre_hook(functools.partial(_without_least, sizes)))
            return self._distance(self._run) * (1 - lost) / lost**2 if lost else 1e6


def _narrowing_layers(model: torch.nn.Module) -> Iterator[tuple[Any, torch.Tensor]]:
    """Yields the second layer of each feed-forward block, with the size of the weights of each input."""
    for layer in model.modules():
        if isinstance(layer, torch.nn.Linear) or type(layer).__name__ == "Conv1D":
            weight: Any = layer.weight
            matrix = weight if isinstance(layer, torch.nn.Linear) else weight.T
            if matrix.shape[1] > len(matrix) > matrix.shape[1] / 16:
                yield layer, matrix.norm(dim=0)


def _without_least(sizes: torch.Tensor, _: object, args: tuple[torch.Tensor]) -> torch.Tensor:
    """Replaces the inputs that matter least by their means."""
    rows = args[0].flatten(0, -2)
    effects = rows.std(0, correction=0) * sizes
    return torch.where(effects <= effects.quantile(_PROBED_CHANNELS), rows.mean(0), args[0])
