"""Traces nn.MultiheadAttention in a form whose heads can shrink. PyTorch's own merges them with the rows."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Iterator
from types import MethodType
from typing import Any

import torch
from torch import nn
from torch.nn import functional as F


@contextlib.contextmanager
def traceable(model: Any) -> Iterator[None]:
    """Replaces the attention of a working copy."""
    for module in model.modules():
        if type(module).forward is nn.MultiheadAttention.forward and module.bias_k is None and not module.add_zero_attn:
            vars(module)["forward"] = MethodType(_attend, module)
    # The layers look at the values of a mask, but only to choose a faster way to apply it.
    functions = vars(nn.modules.transformer)
    detect = functions["_detect_is_causal_mask"]
    functions["_detect_is_causal_mask"] = lambda mask, is_causal=None, size=None: is_causal is True
    try:
        yield
    finally:
        functions["_detect_is_causal_mask"] = detect


def _attend(
    self: Any,
    query: Any,
    key: Any,
    value: Any,
    key_padding_mask: Any = None,
    need_weights: bool = True,
    attn_mask: Any = None,
    average_attn_weights: bool = True,
    is_causal: bool = False,
) -> Any:
    if query.dim() != 3 or (attn_mask is not None and attn_mask.dim() != 2):
        options = key_padding_mask, need_weights, attn_mask, average_attn_weights, is_causal
        return nn.MultiheadAttention.forward(self, query, key, value, *options)
    is_packed = self.in_proj_weight is not None
    matrices = (
        self.in_proj_weight.chunk(3) if is_packed else (self.q_proj_weight, self.k_proj_weight, self.v_proj_weight)
    )
    biases = (None,) * 3 if self.in_proj_bias is None else self.in_proj_bias.chunk(3)
    split, merged = ((0, 2, 1, 3), (0, 2, 1, 3)) if self.batch_first else ((1, 2, 0, 3), (2, 0, 1, 3))
    q, k, v = (  # [rows, heads, places, channels]
        torch.unflatten(F.linear(*parts), -1, (-1, self.head_dim)).permute(split)
        for parts in zip((query, key, value), matrices, biases)
    )
    mask = None
    for one in attn_mask, None if key_padding_mask is None else key_padding_mask[:, None, None]:
        if one is not None:
            added = one if one.is_floating_point() else torch.zeros_like(one, dtype=q.dtype).masked_fill(one, -math.inf)
            mask = added if mask is None else mask + added
    if not need_weights:
        return self.out_proj(F.scaled_dot_product_attention(q, k, v, mask).permute(merged).flatten(2)), None
    scores = q @ k.transpose(2, 3) / math.sqrt(self.head_dim)
    weights = (scores if mask is None else scores + mask).softmax(-1)
    return self.out_proj((weights @ v).permute(merged).flatten(2)), weights.mean(1) if average_attn_weights else weights
