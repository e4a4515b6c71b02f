"""Finds out whether the user's loss means the same in training mode and in evaluation mode."""

from __future__ import annotations

import itertools
import random
import sys
from collections.abc import Callable
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.checks import differ
from ..._job.copies import own_generators, working_copy
from ..._runtime.randomness import seed_all
from ..._supernet.recipe import as_number

# Rare stochastic depth scales its branch, which changes a loss by less than this share.
_CLEAR = 0.1


def training_classes(model: Any, loss: Callable[[Any], Any], device: Any, mode: str | None) -> frozenset[type]:
    """Returns the classes whose modules are traced in training mode. Empty stands for evaluation mode.

    Args:
        loss: the user's loss of a model, on a fixed batch.
        mode: the user's choice, if any.
    """

    def on_same_draws(copy: Any) -> float:
        with own_generators(), torch.no_grad():
            return as_number(loss(copy), "The result of loss")

    @torch.no_grad()
    def losses(classes: frozenset[type]) -> list[float] | Exception:
        copy = working_copy(model, classes, device)
        _give_own_draws(copy)
        try:
            return [on_same_draws(copy) for _ in range(2)]
        except Exception as error:  # noqa: BLE001 - the user's code may raise anything in the wrong mode
            return error

    def draws(classes: frozenset[type]) -> Any:
        copy = working_copy(model, classes, device)
        with own_generators(), torch.no_grad():
            try:
                loss(copy)
            except Exception:  # noqa: BLE001 - as above
                return None
            return _generators(device)

    def is_unsteady(found: list[float] | Exception) -> bool:
        return isinstance(found, list) and differ(*found)

    if mode == "eval":
        return frozenset()
    # The training mode of PyTorch's own layers adds only dropout and the statistics of a batch.
    classes = own = frozenset(type(one) for one in model.modules() if _is_users(one))
    has_changed = False
    evaluated, trained = losses(frozenset()), losses(classes)
    if is_unsteady(trained) and not is_unsteady(evaluated):  # as with stochastic depth
        classes = frozenset(one for one in classes if not is_unsteady(losses(frozenset([one]))))
        trained = losses(classes)
    # At a low rate, two calls often drop nothing. They still draw random numbers.
    if (usual := draws(frozenset())) is not None and draws(classes) not in (None, usual):
        classes = frozenset(one for one in classes if draws(frozenset([one])) in (None, usual))
        before, trained = trained, losses(classes)
        has_changed = isinstance(before, list) and isinstance(trained, list) and differ(before[0], trained[0], _CLEAR)
    if has_changed or (mode == "train" and _is_users(model) and type(model) not in classes):
        raise ConfigurationError(
            f"The forward of {', '.join(sorted(one.__name__ for one in own - classes))} is random in training mode, "
            "which shrink cannot trace. If loss needs training mode, give the random part a module of its own. "
            'Otherwise pass mode="eval".'
        )
    if isinstance(trained, Exception):
        if mode == "train":
            raise ConfigurationError(f"loss fails in training mode, with {trained!r:.300}.") from trained
        return frozenset()
    if mode == "train" or isinstance(evaluated, Exception):
        return classes
    if differ(trained[0], evaluated[0]) and not is_unsteady(evaluated):
        raise ConfigurationError(
            f"Apart from dropout, loss is {trained[0]:#.4g} in training mode and {evaluated[0]:#.4g} in evaluation "
            "mode, as when a model applies softmax only for predictions. "
            'If loss is that of your training loop, pass mode="train". Otherwise pass mode="eval".'
        )
    return frozenset()


def _give_own_draws(model: Any) -> None:
    """Gives each call of a working copy new random numbers, while those of the loss around it stay the same."""
    inner, calls = model.forward, itertools.count()

    def forward(*args: Any, **kwargs: Any) -> Any:
        has_gradients = torch.is_grad_enabled()
        with own_generators(), torch.set_grad_enabled(has_gradients):
            seed_all(0, next(calls))
            return inner(*args, **kwargs)

    vars(model)["forward"] = forward


def _generators(device: Any) -> Any:
    """Returns the states of the random generators."""
    numpy = sys.modules.get("numpy")
    states = [torch.get_rng_state(), *([torch.cuda.get_rng_state(device)] if device.type == "cuda" else [])]
    arrays = numpy and numpy.random.get_state()
    return [one.tolist() for one in states], random.getstate(), arrays and (arrays[1].tolist(), arrays[2])


def _is_users(module: Any) -> bool:
    return not type(module).forward.__module__.startswith("torch.") and not hasattr(module, "running_mean")
