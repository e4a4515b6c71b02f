"""Describes what a model computes from an invented input, so that another version of transformers can be checked."""

import hashlib
from typing import Any

import torch

_TOKENS, _USUAL_SIDE, _SAMPLES = 12, 224, 48


def digest_of(base: Any) -> str:
    """Identifies the weights, in any order and with 16 or 32 bits."""
    weights = (own for name, own in base.named_parameters() if not (own.is_meta or name.startswith("pooler.")))
    ends = (weight.detach().flatten()[-8:].bfloat16().tolist() for weight in weights)
    return hashlib.sha256(repr(sorted(ends)).encode()).hexdigest()[:16]


@torch.no_grad()
def probed(base: Any) -> list[float]:
    """Returns some numbers of the first output, or none for a model that reads neither tokens nor pictures."""
    weight, config = next(base.parameters()), base.config
    if base.main_input_name == "input_ids":
        ids = (torch.arange(_TOKENS, device=weight.device)[None] * 7 + 5) % config.vocab_size
        inputs = {"input_ids": ids} | ({"decoder_input_ids": ids} if hasattr(base, "decoder") else {})
    elif base.main_input_name == "pixel_values":
        side = getattr(config, "image_size", _USUAL_SIDE)
        shape = 1, config.num_channels, *(side if isinstance(side, (list, tuple)) else (side, side))
        inputs = {"pixel_values": torch.arange(float(torch.Size(shape).numel())).sin().view(shape).to(weight)}
    else:
        return []
    found = base(**inputs)[0].flatten().float()
    return [float(f"{value:.4g}") for value in found[:: len(found) // _SAMPLES | 1].tolist()]
