"""Watches a real step of training, and compares it with that of PyTorch's plain optimizer."""

from __future__ import annotations

import collections
import dataclasses
from typing import Any

import torch

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._supernet.recipe import Choices, Recipe
from .._supernet.split import Batch
from .._supernet.torch_learner import TorchLearner

_COMPARED_NUMBERS = 1024
# The first step of AdamW is about as long as the rate.
_SHARE_OF_RATE = 0.02


class FirstStep:
    """Has a learner, whose optimizer must not have trained before `check`."""

    def __init__(self, recipe: Recipe, model: torch.nn.Module, has_own_optimizer: bool) -> None:
        self._model, self._is_own, self._is_watching = model, has_own_optimizer, False
        self._before: dict[str, tuple[torch.Tensor, dict[str, Any]]] = {}
        self.learner = TorchLearner(dataclasses.replace(recipe, before_step=self._watch), model, lambda doubt: None)

    def check(self, choices: Choices, batch: Batch) -> None:
        trained = self.learner.optimized()
        omitted = [name for name, weight in self.learner.weights.items() if weight not in trained]
        if omitted and self._is_own:
            raise ConfigurationError(
                f"Your optimizer lacks {_listed(omitted)}, which would never train. Build it from all "
                "parameters, or call requires_grad_(False) on these."
            )
        self._is_watching = not self._is_own
        self.learner.train(choices, batch, 1.0)
        self._is_watching = False
        if wrong := [name for name in self._before if not self._has_moved_rightly(name)]:
            warn(
                f"A step of training moves {_listed(wrong)} in another way than PyTorch's plain AdamW, so the models "
                "may learn badly. Pass optimizer=lambda parameters: torch.optim.AdamW(parameters, 1e-3)."
            )

    def _watch(self, optimizer: torch.optim.Optimizer, *_: object) -> None:
        if not self._is_watching:
            return
        groups = {weight: group for group in optimizer.param_groups for weight in group["params"]}
        # Weights that share their memory get each other's steps from any optimizer.
        users = collections.Counter(weight.data_ptr() for weight in groups)
        for name, weight in (pair for pair in self._model.named_parameters() if pair[1] in groups):
            if not (weight.grad is None or weight.grad.is_sparse or users[weight.data_ptr()] > 1):
                sample = _sample(weight)
                sample.grad = _sample(weight.grad)
                self._before[name] = sample, {key: groups[weight][key] for key in ("lr", "weight_decay")}

    def _has_moved_rightly(self, name: str) -> bool:
        (expected, settings), weight = self._before[name], self._model.get_parameter(name)
        torch.optim.AdamW([expected], **settings, foreach=False).step()
        rounding = 2 * max(torch.finfo(weight.dtype).eps, torch.finfo(torch.float32).eps)
        return torch.allclose(_sample(weight), expected, rounding, _SHARE_OF_RATE * settings["lr"], equal_nan=True)


def _sample(tensor: torch.Tensor) -> torch.Tensor:
    return tensor.detach().flatten()[:: tensor.numel() // _COMPARED_NUMBERS | 1].to("cpu", torch.float32, copy=True)


def _listed(names: list[str]) -> str:
    return ", ".join(names[:4]) + f" and {len(names) - 4} more" * (len(names) > 4)
