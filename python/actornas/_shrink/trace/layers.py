"""Reads the names, the widths and the device of the layers of the user's module."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterator, Sequence
from typing import Any

import torch
from torch import nn

from ..._client.launcher import ConfigurationError
from ..._job.checks import only_device
from ..._job.copies import identity_of, member


def paths_of(model: Any, keep: Sequence[Any]) -> list[str]:
    """Returns the paths of the modules that the user names."""
    modules = dict(model.named_modules(remove_duplicate=False))
    paths = [next((path for path, own in modules.items() if own is one), one) for one in keep]
    for path in paths:
        if not isinstance(path, str) or path not in modules:
            similar = difflib.get_close_matches(str(path), modules, cutoff=0.5) or [*modules][1:4]
            raise ConfigurationError(
                f"keep has {path!r:.80}, which is no module of the model. "
                f"It must list modules or their names in named_modules(), such as {similar}."
            )
    return paths


def untraced(model: Any, traced: Collection[str]) -> dict[str, Any]:
    """Returns the parameters that loss does not use, by name."""
    known = {identity_of(own) for name in traced if torch.is_tensor(own := member(model, name))}
    return {name: one for name, one in model.named_parameters() if identity_of(one) not in known}


def digest(tensor: Any) -> float:
    """Returns a number that tells trained values from others."""
    return float(tensor.detach().abs().nan_to_num().sum(dtype=torch.float64))


def widths(model: Any, traced: Collection[str]) -> Iterator[tuple[str, tuple[str, int]]]:
    """Yields each layer with the tensor and the dimension that have the width of its output."""
    for path, layer in model.named_modules():
        # Conv1D is the linear layer of GPT-2.
        is_second = (
            isinstance(layer, (nn.Embedding, nn.EmbeddingBag, nn.modules.conv._ConvTransposeNd))
            or type(layer).__name__ == "Conv1D"
        )
        for name, dim in (
            *((one, int(is_second)) for one in ("weight", "weight_v", "parametrizations.weight.original1")),
            *((one, int(is_second)) for one in ("weight_orig", "parametrizations.weight.original")),
            ("weight_hh_l0", 1),
            ("weight_hh", 1),
        ):
            if (own := f"{path}.{name}".lstrip(".")) in traced and member(layer, name).dim() > 1:
                yield path, (own, dim)


def device_of(model: Any) -> Any:
    if not isinstance(model, torch.nn.Module):
        raise ConfigurationError(f"model is {model!r:.80}. It must be a trained torch.nn.Module.")
    if any(map(nn.parameter.is_lazy, model.parameters())):
        raise ConfigurationError("The model has lazy layers without a shape. It must be trained, or at least called.")
    return only_device(model)
