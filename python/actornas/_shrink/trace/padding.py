"""Finds the positions of a batch that are padding. They count neither in the repair nor in the distance."""

from __future__ import annotations

import contextlib
import dataclasses
import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence

import torch
from torch.utils import _pytree as pytree

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._supernet.split import Batch
from .tracing import Program, names_in

_IGNORED = -100
"""The label that PyTorch's losses ignore."""
_OF_A_DECODER = ("decoder_input_ids", "decoder_inputs_embeds", "labels")


def named(value: object, path: str = "") -> Iterator[tuple[str, torch.Tensor]]:
    """Yields the tensors in a batch or a result, each with a path such as `logits` or `1.boxes`."""
    if torch.is_tensor(value):
        yield path, value
        return
    if hasattr(value, "_asdict"):
        value = value._asdict()
    elif dataclasses.is_dataclass(value) and not isinstance(value, Mapping):
        value = vars(value)
    if isinstance(value, (Mapping, list, tuple)):
        for key, part in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from named(part, f"{path}.{key}".lstrip("."))
    elif (leaves := pytree.tree_leaves(value)) and leaves[0] is not value:
        yield from named(leaves, path)


class Masks:
    """The real positions of one batch. A mask has the shape [rows, tokens], or is None without any padding."""

    def __init__(self, rule: Padding, of_input: torch.Tensor | None, of_decoder: torch.Tensor | None) -> None:
        self.are_skipped = rule.is_skipped
        self._decoder, self._turned = rule.decoder, rule.turned
        self._masks = [None if mask is None or bool(mask.all()) else mask for mask in (of_input, of_decoder)]
        self.have_padding = any(mask is not None for mask in self._masks)
        self.shape = None if of_input is None else of_input.shape
        self._places: dict[tuple[bool, bool], torch.Tensor] = {}

    @property
    def real_share(self) -> float:
        """The share of the input's positions that are no padding."""
        return 1 if (mask := self._masks[False]) is None else max(float(mask.float().mean()), 0.01)

    def lengths(self) -> list[int]:
        """Returns the real positions of each row of the input, or nothing without a mask."""
        mask = self._masks[False]
        return [] if self.shape is None else [self.shape[1]] * self.shape[0] if mask is None else mask.sum(1).tolist()

    def of_input(self, tokens: torch.Tensor) -> torch.Tensor:
        mask = self._masks[False]
        return mask if mask is not None and mask.shape == tokens.shape else torch.ones_like(tokens, dtype=torch.bool)

    def of_output(self, name: str) -> torch.Tensor | None:
        return self._masks[bool(self._decoder) and not name.startswith("encoder_")]

    def positions(self, step: str, stream: torch.Tensor) -> torch.Tensor:
        """Returns a value of a step as [positions, channels], without the padding. Images have their channels first."""
        rows = stream.movedim(1 if stream.dim() > 3 else -1, -1).reshape(
            -1, stream.shape[1 if stream.dim() > 3 else -1]
        )
        real = self.real(step, stream)
        return rows if real is None else rows.index_select(0, real)

    def real(self, step: str, tensor: torch.Tensor) -> torch.Tensor | None:
        """Returns the real rows of `tensor.flatten(0, -2)` in a step, or None if it has no padding."""
        side = step in self._decoder
        if (mask := self._masks[side]) is None:
            return None
        leading = tensor.shape[:-1]
        if leading not in (mask.shape, mask.shape[::-1], (mask.numel(),)):
            return None
        is_turned = step in self._turned or leading not in (mask.shape, (mask.numel(),))
        if (side, is_turned) not in self._places:
            self._places[side, is_turned] = (mask.T if is_turned else mask).flatten().nonzero()[:, 0]
        return self._places[side, is_turned]


@dataclasses.dataclass(frozen=True)
class Padding:
    """Says where the batches of one model have their masks.

    Attributes:
        given: the user's function of a batch, if any.
        arguments: the name of each tensor in a call of the model.
        decoder: the steps that work on the positions of a decoder, if the model has an encoder too.
        turned: the steps that have the tokens before the rows. A batch with as many of both does not show that.
        is_skipped: whether a check has shown that linear layers may leave out the padding.
    """

    given: Callable[[Batch], torch.Tensor] | None = None
    arguments: Sequence[str] = ()
    decoder: frozenset[str] = frozenset()
    turned: frozenset[str] = frozenset()
    is_skipped: bool = False

    def masks(self, call: Call, batch: Batch) -> Masks:
        if self.given:
            mask = self.given(batch)
            if not torch.is_tensor(mask) or mask.dim() != 2:
                found = f"the shape {list(mask.shape)}" if torch.is_tensor(mask) else f"{mask!r:.80}"
                raise ConfigurationError(
                    f"mask returned {found}. It must return a tensor [rows, tokens] that is 0 or False for padding."
                )
        pairs = (*named(batch), *zip(self.arguments, call.tensors()))
        tables = {_last(path): tensor for path, tensor in pairs if tensor.dim() == 2}
        marked = (
            table != _IGNORED for table in tables.values() if table.dtype == torch.int64 and (table == _IGNORED).any()
        )

        def mask_in(name: str, may_use_labels: bool) -> torch.Tensor | None:
            return tables[name] != 0 if name in tables else next(marked, None) if may_use_labels else None

        has_decoder = bool(self.decoder)
        of_input = mask != 0 if self.given else mask_in("attention_mask", not has_decoder)
        return Masks(self, of_input, mask_in("decoder_attention_mask", has_decoder))


def rule_for(model: torch.nn.Module, call: Call, given: Callable[[Batch], torch.Tensor] | None) -> Padding:
    """Names the arguments of a call, also those that are given by position."""
    bound: Mapping[str, object] = call.kwargs
    with contextlib.suppress(TypeError, ValueError):
        bound = inspect.signature(model.forward).bind(*call.args, **call.kwargs).arguments
    names = {id(tensor): _last(path) for path, tensor in named(bound)}
    return Padding(given, [names.get(id(tensor), "") for tensor in call.tensors()])


def with_decoder(rule: Padding, program: Program) -> Padding:
    """Adds the steps that depend on a decoder's input. Labels are such an input only if more than a loss reads them."""
    found = {own for own, name in zip(program.inputs, rule.arguments) if name in _OF_A_DECODER}
    has_layers = False
    for step in program.steps:
        if step.kind != "sym_size" and not found.isdisjoint(step.reads()):
            found.add(step.name)
            has_layers |= not program.parameters.isdisjoint(step.reads())
    is_decoder = has_layers and not found.isdisjoint(names_in(program.outputs))
    return dataclasses.replace(rule, decoder=frozenset(found)) if is_decoder else rule


def _last(path: str) -> str:
    return path.rpartition(".")[2]
