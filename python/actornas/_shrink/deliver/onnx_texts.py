"""Gives a model of tokens the interface that the ONNX files on the hub have, whichever arguments the trace has had."""

from __future__ import annotations

import inspect
from collections.abc import Mapping, Sequence
from typing import Any

import torch

from ..._job.calls import Call
from ..._job.copies import member
from ..libraries import configs, decoders
from ..trace.padding import named
from ..user_types import IDS, MASK, Model

TYPES, POSITIONS = "token_type_ids", "position_ids"
PAST, PRESENT = "past_key_values.", "present."


class Interface(torch.nn.Module):
    """Takes tensors in the order of `inputs`, and returns those of `outputs`. A decoder's cache comes last in both."""

    def __init__(self, model: Model, call: Call, inputs: list[str], outputs: Mapping[str, str], caches: bool) -> None:
        """`outputs` has the names of the file by their paths in the model's result."""
        super().__init__()
        self.model, self._plain_inputs, self._paths = model, inputs, [*outputs]
        self._takes_dict = bool(call.args) and isinstance(call.args[0], Mapping)
        given = call.args[0] if self._takes_dict else call.kwargs
        self._options = {name: value for name, value in given.items() if not torch.is_tensor(value)}
        self._cache, self._heads = decoders.cache_argument(model), decoders.cached_shapes(model) if caches else []
        layers = [f"{place // 2}.{('key', 'value')[place % 2]}" for place in range(len(self._heads))]
        if layers and POSITIONS in inspect.signature(model.forward).parameters:
            self._plain_inputs = [*dict.fromkeys([*inputs, POSITIONS])]
        self.inputs = [*self._plain_inputs, *(PAST + name for name in layers)]
        self.outputs = [*outputs.values(), *(PRESENT + name for name in layers)]

    @staticmethod
    def suits(model: Model, call: Call, names: Sequence[str]) -> bool:
        """Whether it is a model of transformers for one text, or wraps one, and the call has only the usual tensors."""
        inner = [member(model, path) for path in configs.roots(model)]
        is_plain = len(inner) == 1 and inner[0].main_input_name == IDS and not hasattr(inner[0], "decoder")
        are_usual = IDS in names and {*names} <= {IDS, MASK, TYPES, POSITIONS, "labels"}
        return is_plain and are_usual and all(own.dim() == 2 for own, name in zip(call.tensors(), names) if name == IDS)

    def forward(self, tensors: list[torch.Tensor]) -> list[torch.Tensor]:
        given = self._options | dict(zip(self._plain_inputs, tensors))
        if past := tensors[len(self._plain_inputs) :]:
            given |= {self._cache: (cache := decoders.new_cache()), "use_cache": True}
            for layer in range(len(past) // 2):
                cache.update(past[2 * layer], past[2 * layer + 1], layer)
        found = dict(named(self.model(given) if self._takes_dict else self.model(**given)))
        return [*(found[path] for path in self._paths), *(decoders.tensors_in(cache) if past else ())]

    def example(self, rows: int, tokens: int, past: int) -> list[torch.Tensor]:
        """Returns inputs of which the last row has padding, as a batch has it: for a decoder at its beginning."""
        generator, past = torch.Generator().manual_seed(0), past * bool(self._heads)
        mask = torch.ones(rows, past + tokens, dtype=torch.int64)
        mask[-1, 0 if self._heads else -1] = int(past + tokens == 1)
        words = member(self.model, configs.roots(self.model)[0]).config.vocab_size
        plain = {
            IDS: torch.randint(words // 2, words, (rows, tokens), generator=generator),
            MASK: mask,
            TYPES: torch.zeros(rows, tokens, dtype=torch.int64),
            POSITIONS: (mask.cumsum(1) - 1).clamp(min=0)[:, past:].contiguous(),
        }
        cache = (torch.randn(rows, heads, past, size, generator=generator) for heads, size in self._heads)
        return [*(plain[name] for name in self._plain_inputs), *cache]

    def exported(self) -> Any:
        tensors = self.example(2, 3, 4)
        shapes = [dict.fromkeys((0, tensor.dim() // 2), torch.export.Dim.DYNAMIC) for tensor in tensors]
        return torch.export.export(self, (tensors,), dynamic_shapes=(shapes,), strict=False)


def usual_value(name: str, shape: Sequence[Any], ids: torch.Tensor) -> torch.Tensor:
    """Returns the input of a file that a call lacks."""
    if name.startswith(PAST):
        return torch.zeros(len(ids), shape[1], 0, shape[3])
    positions = torch.arange(ids.shape[1]).repeat(len(ids), 1)
    return positions if name == POSITIONS else torch.full_like(positions, name == MASK)
