"""Finds the costs of a function's model before it trains, and before a large one is allocated."""

from __future__ import annotations

import contextlib
import json
import math
import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import torch
from torch import nn

from .._supernet.recipe import Choices
from .bounds import COST, FLOPS, LATENCY, MEMORY, PARAMETERS, load
from .built import BuiltNet
from .factory import SMALL, Factory, TooLargeError, architecture_in
from .setup import Setup
from .space import ModelSpace

# For a parameter, its gradient, the optimizer's moments, the average, and copies of the weights.
_BYTES = 32
# A rough count of the FLOPs, or a comparison with another model, must exceed a bound by this factor.
_CLEARLY = 4
_FEW_ROWS = 2
_MATRICES = nn.Linear, nn.modules.conv._ConvNd, nn.RNNBase, nn.MultiheadAttention


class Screen:
    """Measures the cheapest costs first, and stops at one that is beyond its loosest bound."""

    def __init__(self, job: Setup, net: BuiltNet, device: Any, bounds: Mapping[str, float]) -> None:
        self._factory: Factory = job.model
        self._net, self._device = net, device
        self._known = job.screened if job.screened is not None else {}
        self.bounds = {**bounds, MEMORY: memory_of(device)}

    def costs(self, choices: Choices) -> dict[str, float]:
        """Raises whatever the user's code raises for these choices."""
        if (key := json.dumps(architecture_in(choices), sort_keys=True)) not in self._known:
            self._known[key] = self._measure(choices)
        return self._known[key]

    def _measure(self, choices: Choices) -> dict[str, float]:
        model = self._factory.sketch(choices)
        if model is not None and self._is_beyond(costs := self._rough(model.eval())):
            return costs
        if model is None or _is_meta(model):
            try:
                model = self._factory.build(choices, most=most_numbers(self.bounds)).eval()
            except TooLargeError:
                return {PARAMETERS if PARAMETERS in self.bounds else MEMORY: math.inf}
            if self._is_beyond(costs := self._rough(model)):
                return costs
        branches = ModelSpace(model.to(self._device)).branches
        meter = self._net.meter_of(model, self._net.rows, self._device)
        costs[FLOPS] = meter.total(FLOPS, branches)
        for measure in (LATENCY, COST):
            if measure in self.bounds and not self._is_beyond(costs):
                costs[measure] = self._net.own_cost(choices) if measure == COST else meter.total(LATENCY, branches)
        return costs

    def missed(self, costs: Mapping[str, float]) -> list[str]:
        """Returns the measures whose bounds some costs exceed."""
        return [name for name, bound in self.bounds.items() if costs.get(name, 0) > bound]

    def _is_beyond(self, costs: Mapping[str, float]) -> bool:
        return load(costs, self.bounds) > 1

    def _rough(self, model: Any) -> dict[str, float]:
        """Returns the size, and the other costs only if they are clearly too high."""
        parameters = float(sum(one.numel() for one in model.parameters()))
        costs = {PARAMETERS: parameters, MEMORY: _BYTES * parameters}
        if self._is_beyond(costs) or not self.bounds.keys() & {FLOPS, LATENCY, COST}:
            return costs
        flops = self._few_flops(model)
        if flops > _CLEARLY * self.bounds.get(FLOPS, math.inf):
            return {**costs, FLOPS: flops}
        smaller = [
            one
            for one in self._known.values()
            if _CLEARLY * one.get(FLOPS, math.inf) < flops and _CLEARLY * one[PARAMETERS] < parameters
        ]
        return costs | {name: math.inf for one in smaller for name in self.missed(one)}

    def _few_flops(self, model: Any) -> float:
        device = torch.device("meta") if _is_meta(model) else self._device
        with contextlib.suppress(Exception):  # the model may read the values of its tensors, or need more rows
            return self._net.meter_of(model.to(device), _FEW_ROWS, device).total(FLOPS, ModelSpace(model).branches)
        layers = (one for one in model.modules() if isinstance(one, _MATRICES))
        return 2.0 * sum(one.numel() for layer in layers for one in layer.parameters(recurse=False))


def _is_meta(model: Any) -> bool:
    return any(one.is_meta for one in model.parameters())


def most_numbers(bounds: Mapping[str, float]) -> float:
    """A constructor may allocate more than it keeps."""
    return SMALL + min(_CLEARLY * bounds.get(PARAMETERS, math.inf), bounds[MEMORY] / _BYTES)


def memory_of(device: Any, root: Path = Path("/")) -> float:
    if device.type == "cuda":
        return float(torch.cuda.get_device_properties(device).total_memory)
    return min([os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES"), *_limits(root)])


def _limits(root: Path) -> Iterator[int]:
    """Yields those of the control groups around this process, as a container or Slurm sets them."""
    with contextlib.suppress(OSError):
        for group in (
            Path(line.split(":", 2)[2].lstrip("/")) for line in (root / "proc/self/cgroup").read_text().splitlines()
        ):
            for folder in group, *group.parents:
                for file in folder / "memory.max", "memory" / folder / "memory.limit_in_bytes":
                    with contextlib.suppress(OSError, ValueError):
                        yield int((root / "sys/fs/cgroup" / file).read_text())
