"""Takes rows out of a model's table of tokens, and out of a head that predicts tokens."""

from __future__ import annotations

import base64
import zlib
from collections.abc import Iterator, Sequence
from typing import Any

import torch

from ..._job.copies import copy_of, identity_of, member
from ..libraries import configs
from ..user_types import Model
from .pieces import Pieces


def inner(model: Model) -> Model:
    """Returns the model of transformers."""
    return member(model, configs.roots(model)[0])


def tensors_of(model: Model) -> list[torch.Tensor]:
    """Returns those with a row for each token, beginning with the table. Tied ones count once."""
    table, head = inner(model).get_input_embeddings().weight, inner(model).get_output_embeddings()
    biases = (own for own in model.parameters() if head is not None and own.shape == table.shape[:1])
    return [*{identity_of(own): own for own in (table, *([head.weight] if head is not None else ()), *biases)}.values()]


def named_tokens(model: Model) -> set[int]:
    """Returns those that the configs name."""
    return {number for _, _, value in _settings(model) for number in _numbers(value)}


def trimmed(
    model: Model, kept: Sequence[int], pieces: Pieces | None = None, tokenizer: Any = None
) -> tuple[Model, Any]:
    """Returns a copy that shares all other weights, and its tokenizer, if that is given or a part of the model."""
    tensors = tensors_of(model)
    rows = torch.tensor([number for number in kept if number < len(tensors[0])])  # an added token may have no row
    chosen, numbers = {*map(identity_of, tensors)}, {number: place for place, number in enumerate(kept)}
    if (tokenizer := getattr(model, "tokenizer", None) or tokenizer) is not None:
        tokenizer = (pieces or Pieces(tokenizer)).tokenizer(tokenizer, kept)
    made = copy_of(model, lambda own: own[rows] if identity_of(own) in chosen else own, lambda _: tokenizer)
    for holder, name, value in [*_settings(made)]:
        setattr(holder, name, _renumbered(value, numbers))
    for holder in (*made.modules(), inner(made).config):
        names = (
            ("vocab_size", "num_embeddings") if holder is not inner(made).get_output_embeddings() else ["out_features"]
        )
        for name in (name for name in names if vars(holder).get(name) == len(tensors[0])):
            setattr(holder, name, len(rows))
    table = inner(made).get_input_embeddings()
    table.padding_idx = numbers.get(table.padding_idx)
    return made, tokenizer


def _settings(model: Model) -> Iterator[tuple[Any, str, Any]]:
    for holder in filter(None, (inner(model).config, vars(inner(model)).get("generation_config"))):
        for name, value in vars(holder).items():
            if name.endswith(("_token_id", "suppress_tokens", "words_ids")) and not name.startswith("_"):
                yield holder, name, value


def _numbers(value: object) -> list[int]:
    if isinstance(value, (list, tuple)):
        return [number for own in value for number in _numbers(own)]
    return [value] if isinstance(value, int) else []


def _renumbered(value: Any, numbers: dict[int, int]) -> Any:
    return (
        [_renumbered(own, numbers) for own in value] if isinstance(value, (list, tuple)) else numbers.get(value, value)
    )


def packed(kept: Sequence[int]) -> str:
    """Returns some token numbers as a short text: a byte for each number, compressed, in Base64."""
    chosen = {*kept}
    return base64.b64encode(zlib.compress(bytes(number in chosen for number in range(max(kept) + 1)), 9)).decode()


def unpacked(text: str) -> list[int]:
    return [number for number, is_kept in enumerate(zlib.decompress(base64.b64decode(text))) if is_kept]
