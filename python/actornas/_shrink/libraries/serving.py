"""Describes a model as the programs that serve it see it, and fits a call to them."""

from __future__ import annotations

import dataclasses

import torch

from ..._client.launcher import ConfigurationError
from ..._job.copies import copy_of, member, unwrapped
from .. import libraries, runtimes
from ..request import Request
from ..user_types import Model
from . import configs, decoders


def described(model: Model, is_trimmed: bool) -> runtimes.Folder:
    library = libraries.of(model)
    folder = runtimes.Folder(library.name if library else None, None, is_trimmed=is_trimmed)
    if library is None or not (roots := configs.roots(model)):
        return folder
    inner = member(model, roots[0])
    _, *parts = [model] if inner is model or not hasattr(model, "encode") else model.children()
    kinds, pooling = [type(part).__name__ for part in parts], None
    if kinds in (["Pooling"], ["Pooling", "Normalize"]) and getattr(parts[0], "include_prompt", True):
        pooling = getattr(parts[0], "pooling_mode", None) or parts[0].get_pooling_mode_str()
    task, config = _task(inner), inner.config
    return dataclasses.replace(
        folder,
        task=task,
        pooling=pooling,
        normalizes="Normalize" in kinds,
        projects=any(True for part in parts for _ in part.parameters()),
        ranks=task == runtimes.CLASSIFIES and config.num_labels == 1 and config.problem_type != "regression",
        width=getattr(config, "hidden_size", 0),
    )


def _task(model: Model) -> str | None:
    name = type(model).__name__.replace("LMHeadModel", "ForCausalLM")
    if (getattr(model.config, "is_encoder_decoder", False) and "Encoder" not in name) or hasattr(model, "vision_model"):
        return None
    if "For" in name.replace("Former", ""):
        return next((task for task, head in runtimes.HEADS.items() if name.endswith(head)), None)
    return {"input_ids": runtimes.EMBEDS, "pixel_values": runtimes.EMBEDS_PICTURES}.get(model.main_input_name)


def fitted(request: Request) -> Request:
    """Returns the call that keeps to what its runtimes load."""
    if not request.runtimes:
        return request
    folder = described(unwrapped(request.model), request.trims_vocabulary)
    if (
        folder.task == runtimes.WRITES
        and request.needs_onnx
        and not decoders.cached_shapes(copy_of(unwrapped(request.model)))
    ):
        folder = dataclasses.replace(folder, onnx=())
    runtimes.require(request.runtimes, folder)
    # transformers itself loads any layers, but only equal ones without trust_remote_code.
    strict = [own for own in request.runtimes if folder.task in own.builds or own.name == "transformers"]
    if strict and request.equal_layers is False:
        raise ConfigurationError(f"{strict[0].title} needs equal layers. Leave out equal_layers=False.")
    return dataclasses.replace(
        request,
        equal_layers=True if strict else request.equal_layers,
        keeps_heads=any(folder.task in own.builds for own in request.runtimes),
        multiple_of=request.multiple_of or max(own.multiple_of or 0 for own in request.runtimes) or None,
    )


def keeps_heads(smaller: torch.nn.Module, original: torch.nn.Module) -> bool:
    """Most servers take the size of a head for the stream's divided by the heads, if the original has that size."""

    def have_it(model: torch.nn.Module) -> list[bool]:
        return [configs.has_usual_heads(member(model, path).config) for path in configs.roots(model)]

    return all(after or not before for after, before in zip(have_it(smaller), have_it(original)))
