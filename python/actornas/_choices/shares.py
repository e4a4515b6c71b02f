"""Turns the bounds that are shares of the user's design into numbers."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from .._client.launcher import ConfigurationError
from .._job import checks
from .bounds import Bounds
from .setup import Setup
from .space import ModelSpace
from .supernet import Supernet

if TYPE_CHECKING:
    import torch


def resolved(job: Setup, kind: type[Supernet], design: Callable[[], torch.nn.Module]) -> Bounds:
    """`design` builds the plain module."""
    if not (bounds := job.bounds or Bounds()).shares:
        return bounds
    try:
        module = design().eval()
        net = kind(job, device := checks.only_device(module), job.data.splits())
        meter = net.meter_of(module, net.rows, device)
        return bounds.of_design({cost: meter.total(cost, ModelSpace(module).branches) for cost in bounds.shares})
    except ConfigurationError:
        raise
    except Exception as error:
        raise ConfigurationError(
            f"A bound below 1 is a share of your design, which fails with {error!r:.300}. {checks.hint(error)}".strip()
        ) from error
