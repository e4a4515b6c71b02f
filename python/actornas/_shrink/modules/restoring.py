"""Turns the files of a smaller model into a module of the user's class."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from copy import deepcopy
from pathlib import Path
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job import reference
from ..._job.copies import copy_of, identity_of, member, tensors_in, unwrapped
from ..._job.folder import LAYERS
from ..._runtime.tensor_bytes import bytes_of
from ..._supernet.torch_saved import read_tensors
from ..._supernet.weights_file import write_weights
from ..deliver import model_files
from ..libraries import adapters
from ..results import folder_of
from ..split.data import widened
from ..trace.layers import digest, untraced
from ..vocabulary import tables
from .rebuilding import rebuild

_UNUSED = "unused.safetensors"


def write_unused(folder: Path, original: torch.nn.Module, traced: Collection[str]) -> None:
    """Stores the layers that the traced call does not use, so that `restore` needs no trained original."""
    if (folder / _UNUSED).exists() or not (parameters := untraced(original, traced)):
        return
    used = {name.rpartition(".")[0] for name in traced}
    state = original.state_dict(keep_vars=True)
    buffers = {name: own for name, own in original.named_buffers() if name in state}
    tensors = parameters | {name: own for name, own in buffers.items() if name.rpartition(".")[0] not in used}
    part = folder / f"{_UNUSED}.part"
    write_weights(str(part), {name: tensor.detach() for name, tensor in tensors.items()}, bytes_of)
    part.replace(folder / _UNUSED)


def read_module(folder: Path, original: Any, recipe: Mapping[str, Any], device: Any) -> Any:
    """Returns a module that shares nothing with the original."""
    tensors = model_files.tensors_in(folder)
    types = model_files.layers_in(folder).get("types", {})
    # The files have all tensors that are traced. The others need the type that they had in the original.
    coarse = {
        identity_of(own): getattr(torch, one)
        for name, one in types.items()
        if (own := member(original, name)) is not None
    }
    original = copy_of(
        original, lambda one: one.to(coarse[identity_of(one)]) if identity_of(one) in coarse else widened(one)
    )
    reference.check(folder, module := rebuild(original, tensors, recipe))
    return copy_of(module, lambda one: one.to(device, copy=True), tokenizers=deepcopy)


def restore(run: Path, model: Any, bound: float | None, device: Any) -> Any:
    if not isinstance(model, torch.nn.Module):
        raise ConfigurationError(
            f"model is {model!r:.80}. It must be a torch.nn.Module that is built like the original."
        )
    folder = folder_of(run, bound)
    layers = model_files.layers_in(folder)
    if "module" not in layers:
        raise ConfigurationError(
            f"{folder / LAYERS} does not say how to change your module. The model is only a graph, or an earlier "
            "version of actornas wrote it. Use torch.export.load on model.pt2, or repeat the call of shrink() with "
            "the run's name and use load()."
        )
    original = unwrapped(model)
    if not any(".base_layer." in name for name in layers["original"]["shapes"]):  # or else the run has kept an adapter
        original = adapters.merged(original)
    if "vocabulary" in layers:
        original = tables.trimmed(original, tables.unpacked(layers["vocabulary"]))[0]
    for name, shape in layers["original"]["shapes"].items():
        tensor = member(original, name)
        found = list(tensor.shape) if torch.is_tensor(tensor) else None
        if found != shape:
            raise ConfigurationError(
                f"model has {'no' if found is None else f'the shape {found} in'} {name}, but the original had the "
                f"shape {shape} there. Build the model as you built the one that you passed to shrink()."
            )
    if any(one.is_meta for one in tensors_in(original)):
        raise ConfigurationError("model has tensors on the device meta. Build it on the CPU.")
    return read_module(folder, _with_unused(folder, original, layers["original"]["unused"]), layers["module"], device)


def _with_unused(folder: Path, original: torch.nn.Module, digests: Mapping[str, float]) -> Any:
    """Returns the original with the trained values of its unused layers. An unfinished run has only their digests."""
    if (folder / _UNUSED).exists():
        stored = ((member(original, name), tensor) for name, tensor in read_tensors(folder / _UNUSED).items())
        values = {
            identity_of(own): tensor.to(own.device)
            for own, tensor in stored
            if torch.is_tensor(own) and own.shape == tensor.shape
        }
        original = copy_of(original, lambda own: values.get(identity_of(own), own))
    unused = ((name, member(original, name), given) for name, given in digests.items())
    if others := [
        name for name, own, given in unused if own is not None and not math.isclose(digest(own), given, rel_tol=1e-4)
    ]:
        raise ConfigurationError(
            f"The traced call did not use {', '.join(others[:4])}, and model has other values there than the "
            "original. Pass the trained original, or delete these layers from model."
        )
    return original
