"""Keeps the configs of a model of transformers true to its smaller layers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import torch

from ..._job.copies import member
from ..._job.reloading import is_pretrained
from ..user_types import Model

Depths = Mapping[str, tuple[int, list[int]]]
"""For each shortened list of layers, by its path: its former length, and the places that remain."""

Config = Any
"""A config of transformers. Each kind of model has its own fields."""


def roots(model: torch.nn.Module) -> list[str]:
    """Returns the paths of the outermost models of transformers in a module."""
    found: list[str] = []
    for path, module in model.named_modules():
        if is_pretrained(module) and not any(is_within(path, root) for root in found):
            found.append(path)
    return found


def is_within(path: str, root: str) -> bool:
    return not root or f"{path}.".startswith(f"{root}.")


def parts(config: Config) -> dict[str, Config]:
    """Returns a config and those in it, such as the two of a model for texts and pictures, by their paths."""
    inner = ((name, getattr(config, name, None)) for name in getattr(config, "sub_configs", ()))
    return {"config": config} | {f"config.{name}": own for name, own in inner if own is not None}


def make_explicit(config: Config) -> None:
    """Lets no size follow from `hidden_size`, as far as the config has fields for them."""
    if getattr(config, "n_inner", 0) is None:
        config.n_inner = 4 * config.hidden_size
    if getattr(config, "head_dim", None) is None and (size := _head_size(config)):
        config.head_dim = size


def has_usual_heads(config: Config) -> bool:
    return getattr(config, "head_dim", None) in (None, _head_size(config))


def _head_size(config: Config) -> float | None:
    hidden, heads = (getattr(config, name, None) for name in ("hidden_size", "num_attention_heads"))
    if not isinstance(hidden, int) or not isinstance(heads, int):
        return None
    return hidden / heads if hidden % heads else hidden // heads


def set_depths(model: Model, depths: Depths) -> None:
    """Tells each config above a shortened list its length."""
    for path, (depth, remaining) in depths.items():
        if not remaining:
            raise ValueError("A cache needs at least one layer.")
        steps = path.split(".")
        above = (member(model, ".".join([*steps[:end], "config"])) for end in range(len(steps)))
        for config in {id(candidate): candidate for candidate in above if hasattr(candidate, "to_dict")}.values():
            _set_depth(config, "decoder" if "decoder" in steps else "encoder", depth, remaining)
    config = model.config
    # transformers sizes the cache of a decoder by this field, or else by the depth of the encoder.
    if depths and _has_two_sides(config) and getattr(config, "num_decoder_layers", None):
        config.decoder_layers = config.num_decoder_layers


def _has_two_sides(config: Config) -> bool:
    return bool(getattr(config, "is_encoder_decoder", False))


def _set_depth(config: Config, side: str, depth: int, remaining: list[int]) -> None:
    names = [f"{side}_layers", f"num_{side}_layers"]
    names += ["num_hidden_layers"] * (side == "encoder" or not _has_two_sides(config))
    for name in [name for name in names if getattr(config, name, None) == depth]:
        setattr(config, name, len(remaining))
    for name, value in vars(config).items():
        if "layer" in name and isinstance(value, list) and len(value) == depth:
            setattr(config, name, [value[place] for place in remaining])
    if len(getattr(config, "stage_names", ())) == depth + 1:  # a backbone names its stem, and then each layer
        stages = {sum(place < stage % (depth + 1) for place in remaining) for stage in config.out_indices}
        config.stage_names = config.stage_names[: len(remaining) + 1]
        config.set_output_features_output_indices(out_features=None, out_indices=sorted(stages))


def _kinds(config: Config) -> list[str]:
    """Returns the kind of each layer. A list of the class, as that of a ResNet, only names the possible ones."""
    is_constant = isinstance(getattr(type(config), "layer_types", None), list)
    return [] if is_constant else getattr(config, "layer_types", None) or []


def moves_kinds(model: Model, layer: str) -> bool:
    """Whether deleting a layer moves one of another kind. Older readers take that kind from a layer's place."""
    place = layer.rpartition(".")[2]
    kinds = (_kinds(own) for root in roots(model) for own in parts(member(model, root).config).values())
    return place.isdecimal() and any(len({*own[int(place) :]}) > 1 for own in kinds)


def has_own_kinds(config: Config) -> bool:
    """Whether the kinds of its layers differ from those that follow from their places."""
    kinds = _kinds(config)
    return bool(kinds) and kinds != type(config).from_dict(config.to_dict() | {"layer_types": None}).layer_types


def correct_alignment(model: Model, original: Model, depths: Depths) -> None:
    """Renumbers the heads from which a transcriber takes its times. Of a narrowed layer, it takes all heads."""
    pairs = getattr(getattr(model, "generation_config", None), "alignment_heads", None)
    if not pairs:
        return
    after, before = (
        [layer.encoder_attn.num_heads for layer in version.get_decoder().layers] for version in (model, original)
    )
    remaining = next((own for path, (_, own) in depths.items() if "decoder" in path), range(len(before)))
    heads = [(place, former, head) for place, former in enumerate(remaining) for head in range(after[place])]
    named = {(layer, head) for layer, head in pairs}
    model.generation_config.alignment_heads = [
        [place, head]
        for place, former, head in heads
        if (former, head) in named or (after[place] < before[former] and former in dict(named))
    ] or [[place, head] for place, _, head in heads if place >= len(after) // 2]


def built_from_config(edited: Model, original: Model) -> torch.nn.Module:
    """Builds a model as from_pretrained would, and gives it the tensors of the edited copy."""
    for config, before in zip(parts(edited.config).values(), parts(original.config).values()):
        if "head_dim" in vars(config) and config.head_dim == _head_size(config) and not hasattr(before, "head_dim"):
            del config.head_dim
        if _head_size(config) != _head_size(before):
            # Some classes insist that the heads divide the hidden size, which only a part of the widths would do.
            for own, surplus in (config, 0), (before, 1):
                type(own).from_dict({**own.to_dict(), "hidden_size": own.hidden_size + surplus})
    with torch.device("meta"):
        made: torch.nn.Module = type(edited)(edited.config)
    for path, module in made.named_modules():
        for table in module._parameters, module._buffers, vars(module):
            for name, own in table.items():
                if torch.is_tensor(own):
                    table[name] = tensor = member(edited, f"{path}.{name}")
                    if tensor.shape != own.shape:
                        raise ValueError(f"The config gives {path}.{name} the shape {own.shape}, not {tensor.shape}.")
    for name in "generation_config", "loss_type", "_loss_function":
        if name in vars(edited):
            vars(made)[name] = vars(edited)[name]
    return made
