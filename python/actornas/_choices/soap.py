"""SOAP (Vyas et al., 2024, arXiv 2409.11321): Adam in the eigenbases of a gradient's row and column covariances."""

from __future__ import annotations

import math
from typing import Any

import torch

_MOMENTUM, _MEMORY = 0.93, 0.99
_EPSILON, _DAMPING, _NEGLIGIBLE = 1e-8, 1e-6, 1e-25
# The steps between two updates of the covariances, and of the bases. These change fast in the first steps.
_PER_COVARIANCE, _PER_BASIS, _PER_EARLY_BASIS, _EARLY = 2, 50, 10, 100


def step(matrices: list[Any], state: dict[Any, Any], rate: float, size: int) -> None:
    """Updates the float32 matrices that have a side of at most `size`, and removes their gradients.

    Matrices of one shape form a stack, which needs no more operations than one of them.
    """
    stacks: dict[tuple[int, ...], list[Any]] = {}
    for one in matrices:
        if one.dtype is torch.float32:
            stacks.setdefault(tuple(one.shape), []).append(one)
    for shape, stack in stacks.items():
        if 0 < min(shape[0], math.prod(shape[1:])) <= size:
            gradients = torch.stack([torch.zeros_like(one) if one.grad is None else one.grad for one in stack])
            own = state.setdefault((size, len(stack), *shape), {})
            update = _update(gradients.flatten(2).contiguous(), own, size).view(-1, *shape)
            correction = math.sqrt(1 - _MEMORY ** own["steps"]) / (1 - _MOMENTUM ** own["steps"])
            torch._foreach_add_(stack, update.unbind(), alpha=-rate * correction)
            for one in stack:
                one.grad = None


def _update(gradients: Any, state: dict[str, Any], size: int) -> Any:
    if not state:
        state.update(_initial(gradients, size))
    steps = state["steps"] = state["steps"] + 1
    bases = state["bases"]
    rotated = _rotated(gradients, bases)
    state["mean"].lerp_(rotated, 1 - _MOMENTUM)
    state["square"].lerp_(rotated.square(), 1 - _MEMORY)
    scaled = state["mean"] / state["square"].sqrt().add_(_EPSILON)
    update = _rotated(scaled, {side: basis.mT for side, basis in bases.items()})
    if steps % _PER_COVARIANCE == 0:
        for side, covariance in state["covariances"].items():
            own, kept = gradients.transpose(1, side), _MEMORY**_PER_COVARIANCE
            covariance.baddbmm_(own, own.mT, beta=kept, alpha=1 - kept)
    if steps % (_PER_EARLY_BASIS if steps < _EARLY else _PER_BASIS) == 0:
        _renew_bases(state)
    # A rotation would move weights that never have a gradient, such as masked ones or an embedding's padding.
    return update.mul_(state["reached"].add_(gradients.abs()).sign_())


def _initial(gradients: Any, size: int) -> dict[str, Any]:
    sides = {side: gradients.transpose(1, side) for side in (1, 2) if gradients.shape[side] <= size}
    covariances = {side: (1 - _MEMORY) * torch.bmm(one, one.mT) for side, one in sides.items()}
    bases = {side: _eigenvectors(one) for side, one in covariances.items()}
    zeros = {name: torch.zeros_like(gradients) for name in ("mean", "square", "reached")}
    return {"steps": 0, "bases": bases, "covariances": covariances, **zeros}


def _rotated(stack: Any, bases: dict[int, Any]) -> Any:
    for side, basis in bases.items():
        stack = torch.bmm(basis.mT, stack) if side == 1 else torch.bmm(stack, basis)
    return stack


def _renew_bases(state: dict[str, Any]) -> None:
    """Also carries Adam's moments over to the new bases."""
    # The averages of a dead unit would decay into subnormal numbers, which slow a CPU down.
    for one in state["mean"], state["square"], *state["covariances"].values():
        one.copy_(one.hardshrink(_NEGLIGIBLE))
    bases = {side: _eigenvectors(one) for side, one in state["covariances"].items()}
    turns = {side: torch.bmm(old.mT, bases[side]) for side, old in state["bases"].items()}
    state["bases"], state["mean"] = bases, _rotated(state["mean"], turns)
    state["square"] = _rotated(state["square"], {side: one.square() for side, one in turns.items()})


def _eigenvectors(covariances: Any) -> Any:
    scaled = (covariances / covariances.amax((1, 2), keepdim=True)).nan_to_num_().cpu()  # Apple's GPUs have no eigh
    scaled.diagonal(dim1=1, dim2=2).add_(_DAMPING)
    try:
        vectors = torch.linalg.eigh(scaled).eigenvectors
    except RuntimeError:  # it has not converged, and any orthogonal basis works
        vectors = torch.eye(scaled.shape[1]).expand_as(scaled)
    # Restored state is contiguous, and another layout would round differently.
    return vectors.contiguous().to(covariances.device)
