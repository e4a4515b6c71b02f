"""Checks the user's model and functions before a search."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Container
from typing import Any

import torch

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._supernet import totals
from .._supernet.totals import Numbers

_ROUNDING = 1e-4
_READINGS = 3


def only_device(model: Any) -> Any:
    devices = {one.device for one in model.parameters()}
    if len(devices) != 1:
        raise ConfigurationError(f"The model has parameters on {len(devices)} devices. They must be on one.")
    return devices.pop()


@torch.no_grad()
def warn_of_own_draws(measure: Callable[[str], Numbers], splits: Container[str]) -> None:
    """Each batch seeds the global generators, so only another one can change the numbers of a split's first batch."""
    for name in ("valid", "test") if "test" in splits else ("valid",):
        first, *others = (measure(name) for _ in range(_READINGS))
        if changed := [key for key in first if any(totals.differ(first[key], one[key], _ROUNDING) for one in others)]:
            warn(
                f"The same model gives different values of {changed[0]} on the same batch of {name}, so noise "
                "affects the comparison of the models. If loss, evaluate or the data draw random numbers, take "
                "them from the global generators of torch, numpy.random or random, which the search seeds."
            )
            return


def hint(error: Exception) -> str:
    """Returns advice on a usual fault in the user's functions, and otherwise an empty text."""
    if re.search("does not require grad|must require grad", str(error)):
        return (
            "Validation runs without gradients. "
            "If the function needs those of its input, put @torch.enable_grad() above it."
        )
    is_about_types = isinstance(error, RuntimeError) and re.search(r"(?i)\b(double|float64|long)\b", str(error))
    return bool(is_about_types) * (
        "Inputs need the model's type, and classes int64. Convert the data, as in x.astype('float32') or x.float()."
    )


def differ(one: float, other: float, share: float = _ROUNDING) -> bool:
    return not math.isclose(one, other, rel_tol=share, abs_tol=1e-7) and not (math.isnan(one) and math.isnan(other))
