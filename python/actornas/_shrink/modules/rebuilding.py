"""Builds a smaller model of the user's own class, from the original, the smaller tensors and a recipe.

A recipe is JSON:

    sizes       new values of attributes, by their paths, as in {"blocks.0.attention.heads": 3}
    replaced    what becomes of the modules of skipped blocks, by their paths: identity, zero or deleted
    by_config   whether each model of transformers in the module is built from its config
    own_code    whether each is saved with code for its sizes instead. A stored recipe may lack it
    tables      the paths of the factorized tables of embeddings, if there are any
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import torch
from torch import nn
from torch.nn.utils.prune import BasePruningMethod
from torch.nn.utils.weight_norm import WeightNorm

from ..._job.copies import copy_of, identity_of, member, replaced
from .. import libraries
from ..libraries import configs, unequal_layers
from ..trace import word_tables

IDENTITY, ZERO, DELETED = "identity", "zero", "deleted"


def rebuild(original: Any, tensors: Mapping[str, Any], recipe: Mapping[str, Any]) -> Any:
    """Returns a module in evaluation mode. It shares the parameters' memory with the arguments."""
    original = word_tables.with_factors(original, recipe.get("tables", ()))
    found = ((member(original, name), tensor) for name, tensor in tensors.items())
    smaller = {identity_of(own): tensor for own, tensor in found if torch.is_tensor(own)}
    made = copy_of(original, lambda tensor: smaller.get(identity_of(tensor), tensor))
    roots = configs.roots(made) if recipe["by_config"] or recipe.get("own_code") else []
    for root in roots if recipe["by_config"] else ():
        for config in configs.parts(member(made, root).config).values():
            configs.make_explicit(config)
    for module, before in zip(made.modules(), original.modules()):
        correct_sizes(module, before)
    for path, value in recipe["sizes"].items():
        owner, _, name = path.rpartition(".")
        setattr(member(made, owner), name, type(member(made, path))(value))
    depths = _replace(made, recipe["replaced"])
    for module in made.modules():
        if isinstance(module, nn.TransformerEncoder) and any(one.self_attn.num_heads % 2 for one in module.layers):
            module.use_nested_tensor = False  # as its constructor decides
    for path, library in libraries.models_in(made):
        if library.owns(before := member(original, path)):  # or else layers before it are gone
            library.settle(member(made, path), before)
    for root in roots:
        model, before = member(made, root), member(original, root)
        own = {path[len(root) :].lstrip("."): one for path, one in depths.items() if configs.is_within(path, root)}
        configs.set_depths(model, own)
        if recipe["by_config"]:
            made = replaced(made, root, model := configs.built_from_config(model, before))
        else:
            unequal_layers.save_with_code(model)
        configs.correct_alignment(model, before, own)
    return made.eval()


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


def _replace(model: Any, changes: Mapping[str, str]) -> configs.Depths:
    """Takes out skipped blocks."""
    deleted: dict[str, list[int]] = {}
    for path, how in changes.items():
        if any(path.startswith(outer + ".") for outer in changes):
            continue
        owner, _, name = path.rpartition(".")
        if how == DELETED:
            deleted.setdefault(owner, []).append(int(name))
        else:  # with PyTorch's own modules, a saved model loads without this package
            setattr(member(model, owner), name, nn.Identity() if how == IDENTITY else nn.Hardshrink(math.inf))
    depths = {}
    for owner, layers in {owner: member(model, owner) for owner in deleted}.items():
        depths[owner] = len(layers), [place for place in range(len(layers)) if place not in deleted[owner]]
        for place in sorted(deleted[owner], reverse=True):
            del layers[place]
        for place, layer in enumerate(layers):
            for part in layer.modules():
                if type(getattr(part, "layer_idx", None)) is int:  # its place in the cache of transformers
                    part.layer_idx = place
    return depths
