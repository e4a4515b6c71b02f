"""Turns bounds that are FLOPs, parameters or milliseconds into shares of the original's."""

from __future__ import annotations

import dataclasses
import math

from ..._client.launcher import ConfigurationError
from ..._job.table import short
from ..._supernet.flop_counter import flops
from .original import Original

_LEAST_SHARE = 0.001


def count(original: Original) -> float:
    """Returns the FLOPs or the parameters, as the table has them."""
    if original.request.measure == "parameters":
        return float(sum(parameter.numel() for parameter in original.untrimmed.parameters()))
    call, rows = original.timed_call()
    return flops(call.repeat, original.usual()) / rows


def resolve(original: Original, whole: float) -> None:
    """Gives the original's request its shares."""
    request = original.request
    shares = [math.floor(1e4 * amount / (whole or 1)) / 1e4 for amount in request.amounts]
    if not all(_LEAST_SHARE <= share < 1 for share in shares) or len({*shares}) < len(shares):
        name = "latency_ms" if request.measure == "latency" else request.measure
        raise ConfigurationError(
            f"{name} is {list(request.amounts)}, and the model has {short(whole)}. The bounds must differ, and lie "
            f"between a thousandth of that and all of it. For a share, pass {request.measure}=0.5."
        )
    original.request = dataclasses.replace(request, bounds=shares)
