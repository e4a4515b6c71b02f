"""The rows of a decoder, from texts and conversations, and its cache."""

from __future__ import annotations

import importlib
import inspect
from collections.abc import Mapping, Sequence
from typing import Any

import torch

from ..errors import DataError
from ..user_types import Model

_TOKENS_OF_A_PASSAGE, _TOKENS_OF_A_CHAT = 128, 256
_MOST_CHARACTERS = 8_000_000
# Prose and code repeat some lines. More repeats are copies, and would be in the held-out rows too.
_MOST_REPEATED = 0.1


def distinct_texts(texts: list[str]) -> list[str]:
    once = list(dict.fromkeys(texts))
    return once if sum(map(len, once)) < (1 - _MOST_REPEATED) * sum(map(len, texts)) else texts


def passages(tokenizer: Any, length: int | None, texts: list[str]) -> list[torch.Tensor]:
    """Joins the texts, and cuts them into rows of one length. Each begins as a prompt does."""
    length = length or min(_TOKENS_OF_A_PASSAGE, tokenizer.model_max_length)
    start = tokenizer("a").input_ids[:1] if tokenizer("a").input_ids[0] == tokenizer.bos_token_id else []
    texts = texts[:: 1 + sum(map(len, texts)) // _MOST_CHARACTERS]
    rows = tokenizer([f"{text}\n" for text in texts], add_special_tokens=False, verbose=False).input_ids
    ids, step = [token for row in rows for token in row], max(1, length - len(start))
    return [torch.tensor(start + ids[place : place + step]) for place in range(0, len(ids) - step + 1, step)]


def chats(
    tokenizer: Any, length: int | None, conversations: Sequence[Sequence[Mapping[str, str]]], distinct: bool = True
) -> list[torch.Tensor]:
    """Writes each conversation in the tokenizer's template, as a row of its own."""
    length, texts = length or min(_TOKENS_OF_A_CHAT, tokenizer.model_max_length), []
    for number, messages in enumerate(conversations, 1):
        try:
            texts.append(tokenizer.apply_chat_template(messages, tokenize=False))
        except Exception as error:
            raise DataError(f"The model's chat template rejects conversation {number}: {error!s:.200}") from error
    texts = list(dict.fromkeys(texts)) if distinct else texts
    return [
        *map(torch.tensor, tokenizer(texts, add_special_tokens=False, truncation=True, max_length=length).input_ids)
    ]


def have_template(tokenizer: Any, texts: Sequence[str]) -> bool:
    """Whether some text has the words with which the template begins an answer."""
    messages = [{"role": "user", "content": "\x01"}, {"role": "assistant", "content": "\x02"}]
    between = tokenizer.apply_chat_template(messages, tokenize=False).partition("\x01")[2].partition("\x02")[0]
    marks = [line.strip() for line in between.splitlines() if line.strip()]
    return not marks or any(mark in text for mark in marks for text in texts)


def padded(rows: list[torch.Tensor]) -> dict[str, torch.Tensor]:
    ids, mask = (torch.nn.utils.rnn.pad_sequence(own, True) for own in (rows, [*map(torch.ones_like, rows)]))
    return {"input_ids": ids, "attention_mask": mask}


def cache_argument(model: Model) -> str:
    return "cache" if "cache" in inspect.signature(model.forward).parameters else "past_key_values"


def new_cache() -> Any:
    return importlib.import_module("transformers").DynamicCache()


def tensors_in(cache: Any) -> list[torch.Tensor]:
    return [tensor for layer in cache.layers for tensor in (layer.keys, layer.values)]


@torch.no_grad()
def cached_shapes(model: Model) -> list[tuple[int, int]]:
    """Returns the heads and their size for the keys and the values of each layer. Other kinds of caches have none."""
    ids, argument = torch.ones(1, 2, dtype=torch.int64, device=model.device), cache_argument(model)
    own = getattr(model(input_ids=ids, use_cache=True), argument, None)
    kinds = {type(layer).__name__ for layer in getattr(own, "layers", [None])}
    if not kinds <= {"DynamicLayer", "DynamicSlidingWindowLayer"}:
        return []
    model(input_ids=ids, use_cache=True, **{argument: (cache := new_cache())})
    return [(tensor.shape[1], tensor.shape[3]) for tensor in tensors_in(cache)]
