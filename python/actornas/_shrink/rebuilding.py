"""Builds a smaller model of the user's own class, from the original, the smaller tensors and a recipe.

A recipe is JSON:

    sizes       new values of attributes, by their paths, as in {"blocks.0.attention.heads": 3}
    replaced    what becomes of the modules of skipped blocks, by their paths: identity, zero or deleted
    by_config   whether the class builds the model from its config, as in transformers
    own_code    whether a model of transformers is saved with code for its sizes. A stored recipe may lack it
"""

from __future__ import annotations

import copy
import functools
import math
from collections.abc import Mapping
from typing import Any

import torch
from torch import nn
from torch.nn.utils.prune import BasePruningMethod
from torch.nn.utils.weight_norm import WeightNorm

from .._job.copies import copy_of, identity_of, like
from . import unequal_layers

IDENTITY, ZERO, DELETED = "identity", "zero", "deleted"


def member(owner: Any, path: str) -> Any:
    """Returns the attribute at a path such as `layers.0.weight`, or None."""
    return functools.reduce(lambda found, name: getattr(found, name, None), filter(None, path.split(".")), owner)


def rebuild(original: Any, tensors: Mapping[str, Any], recipe: Mapping[str, Any]) -> Any:
    """Returns a module in evaluation mode. It shares the parameters' memory with the arguments."""
    found = ((member(original, name), tensor) for name, tensor in tensors.items())
    smaller = {identity_of(own): tensor for own, tensor in found if torch.is_tensor(own)}
    made = copy_of(original, lambda tensor: smaller.get(identity_of(tensor), tensor))
    if recipe["by_config"]:
        made.config = explicit(made.config)
    for module, before in zip(made.modules(), original.modules()):
        correct_sizes(module, before)
    for path, value in recipe["sizes"].items():
        owner, _, name = path.rpartition(".")
        setattr(member(made, owner), name, type(member(made, path))(value))
    depths = _replace(made, recipe["replaced"])
    for module in made.modules():
        if isinstance(module, nn.TransformerEncoder) and any(one.self_attn.num_heads % 2 for one in module.layers):
            module.use_nested_tensor = False  # as its constructor decides
    if recipe.get("own_code"):
        _set_depths(made.config, depths)
        unequal_layers.save_with_code(made)
    return (_from_config(made, original.config, depths) if recipe["by_config"] else made).eval()


def correct_sizes(layer: Any, before: Any) -> bool:
    """Derives the sizes of one of PyTorch's layers from its tensors. Returns False for any other module."""
    for hook in layer._forward_pre_hooks.values():
        if isinstance(hook, (WeightNorm, BasePruningMethod)):
            with torch.no_grad():
                hook(layer, None)
    weight: Any = getattr(layer, "weight", None)
    shape: Any = weight.shape if torch.is_tensor(weight) else ()
    if isinstance(layer, nn.Linear):
        layer.out_features, layer.in_features = shape
    elif type(layer).__name__ == "Conv1D" and hasattr(layer, "nf") and len(shape) == 2:  # the linear layer of GPT-2
        layer.nx, layer.nf = shape
    elif isinstance(layer, nn.modules.conv._ConvTransposeNd):
        layer.in_channels, layer.out_channels = shape[0], shape[1] * layer.groups
    elif isinstance(layer, nn.modules.conv._ConvNd):
        layer.groups = 1 if before.groups == 1 else before.groups * shape[0] // before.out_channels
        layer.out_channels, layer.in_channels = shape[0], shape[1] * layer.groups
    elif isinstance(layer, nn.modules.batchnorm._NormBase) and (shape or layer.running_mean is not None):
        layer.num_features = shape[0] if shape else len(member(layer, "running_mean"))
    elif isinstance(layer, nn.GroupNorm) and shape:
        layer.num_groups = 1 if before.num_groups == 1 else before.num_groups * shape[0] // before.num_channels
        layer.num_channels = shape[0]
    elif isinstance(layer, (nn.LayerNorm, nn.RMSNorm)) and shape:
        layer.normalized_shape = tuple(shape)
    elif isinstance(layer, (nn.Embedding, nn.EmbeddingBag)):
        layer.embedding_dim = shape[1]
    elif isinstance(layer, nn.PReLU):
        layer.num_parameters = shape[0]
    elif isinstance(layer, nn.RNNBase) and not layer.proj_size:
        layer.input_size, layer.hidden_size = (member(layer, f"weight_{one}_l0").shape[1] for one in ("ih", "hh"))
    elif isinstance(layer, nn.RNNCellBase):
        layer.input_size, layer.hidden_size = layer.weight_ih.shape[1], layer.weight_hh.shape[1]
    elif isinstance(layer, nn.MultiheadAttention):
        layer.embed_dim = layer.out_proj.weight.shape[1]
        layer.num_heads = layer.embed_dim // layer.head_dim
        inputs = (layer.k_proj_weight, layer.v_proj_weight)
        layer.kdim, layer.vdim = (layer.embed_dim if one is None else one.shape[1] for one in inputs)
    else:
        return False
    return True


def _replace(model: Any, replaced: Mapping[str, str]) -> list[tuple[int, list[int]]]:
    """Takes out skipped blocks. Returns the former length and the remaining places of each shortened list."""
    deleted: dict[Any, list[int]] = {}
    for path, how in replaced.items():
        if any(path.startswith(outer + ".") for outer in replaced):
            continue
        owner, _, name = path.rpartition(".")
        if how == DELETED:
            deleted.setdefault(member(model, owner), []).append(int(name))
        else:  # with PyTorch's own modules, a saved model loads without this package
            setattr(member(model, owner), name, nn.Identity() if how == IDENTITY else nn.Hardshrink(math.inf))
    depths = [(len(own), [n for n in range(len(own)) if n not in places]) for own, places in deleted.items()]
    for layers, places in deleted.items():
        for place in sorted(places, reverse=True):
            del layers[place]
        for place, layer in enumerate(layers):
            for part in layer.modules():
                if type(getattr(part, "layer_idx", None)) is int:  # its place in the cache of transformers
                    part.layer_idx = place
    return depths


def explicit(config: Any) -> Any:
    """Returns a config in which no size follows from `hidden_size`, as far as it has fields for them."""
    made = copy.deepcopy(config)
    if getattr(made, "n_inner", 0) is None:
        made.n_inner = 4 * made.hidden_size
    if getattr(made, "head_dim", None) is None and (size := _head_size(made)):
        made.head_dim = size
    return made


def _head_size(config: Any) -> float | None:
    hidden, heads = (getattr(config, name, None) for name in ("hidden_size", "num_attention_heads"))
    if not isinstance(hidden, int) or not isinstance(heads, int):
        return None
    return hidden / heads if hidden % heads else hidden // heads


def _set_depths(config: Any, depths: list[tuple[int, list[int]]]) -> None:
    for depth, remaining in depths:
        if not remaining:
            raise ValueError("A cache needs at least one layer.")
        config.num_hidden_layers = len(remaining)
        for name, value in vars(config).items():
            if "layer" in name and isinstance(value, list) and len(value) == depth:
                setattr(config, name, [value[place] for place in remaining])


def _from_config(edited: Any, original: Any, depths: list[tuple[int, list[int]]]) -> Any:
    """Builds a model as from_pretrained would, and gives it the tensors of the edited copy."""
    config = edited.config
    _set_depths(config, depths)
    if "head_dim" in vars(config) and config.head_dim == _head_size(config) and not hasattr(original, "head_dim"):
        del config.head_dim
    if _head_size(config) != _head_size(original):
        # Some classes insist that the heads divide the hidden size, which only a part of the widths would do.
        type(config).from_dict({**config.to_dict(), "hidden_size": config.hidden_size + 1})
    with torch.device("meta"):
        made = type(edited)(config)
    given: dict[int, Any] = {}
    for path, module in made.named_modules():
        for table in module._parameters, module._buffers, vars(module):
            for name, own in table.items():
                if torch.is_tensor(own):
                    tensor = member(edited, f"{path}.{name}")
                    if tensor.shape != own.shape:
                        raise ValueError(f"The config gives {path}.{name} the shape {own.shape}, not {tensor.shape}.")
                    table[name] = given.setdefault(id(tensor), like(tensor, tensor))
    for name in "generation_config", "loss_type", "_loss_function":
        if name in vars(edited):
            vars(made)[name] = vars(edited)[name]
    return made
