"""Checks the user's model and functions before a search."""

from __future__ import annotations

import math
from collections.abc import Callable, Container
from typing import Any

import torch

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError

_ROUNDING = 1e-4
_READINGS = 3


def only_device(model: Any) -> Any:
    devices = {one.device for one in model.parameters()}
    if len(devices) != 1:
        raise ConfigurationError(f"The model has parameters on {len(devices)} devices. They must be on one.")
    return devices.pop()


@torch.no_grad()
def warn_of_own_draws(measure: Callable[[str], dict[str, float]], splits: Container[str]) -> None:
    """Each batch seeds the global generators, so only another one can change the numbers of a split's first batch."""
    for name in ("valid", "test") if "test" in splits else ("valid",):
        first, *others = (measure(name) for _ in range(_READINGS))
        if changed := [key for key in first if any(differ(first[key], one[key]) for one in others)]:
            warn(
                f"The same model gives different values of {changed[0]} on the same batch of {name}, so noise "
                "affects the comparison of the models. If loss, evaluate or the data draw random numbers, take "
                "them from the global generators of torch, numpy.random or random, which the search seeds."
            )
            return


def differ(one: float, other: float, share: float = _ROUNDING) -> bool:
    return not math.isclose(one, other, rel_tol=share, abs_tol=1e-7) and not (math.isnan(one) and math.isnan(other))
