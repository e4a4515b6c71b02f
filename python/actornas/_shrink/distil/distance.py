"""Measures how far the outputs of a smaller model are from those of the original."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Iterator, Mapping, Sequence

import torch
from torch.nn import functional as F

from ..._client.launcher import ConfigurationError
from ..._supernet.split import Batch
from ..trace.padding import Masks, named
from ..user_types import Model, Result

KINDS = LOGITS, TOKENS, LABELS, VALUES, DIRECTIONS = "logits", "tokens", "labels", "values", "directions"
AUTO = "auto"
DISTANCE, AGREEMENT, SIMILARITY = "distance", "agreement", "similarity"
_TEMPERATURE = 2.0
# With more classes, such as words, a higher temperature would let the unlikely ones decide.
_SOFTENED_CLASSES = 1000
_OF_EACH_LAYER = ("hidden_states", "attentions")


@dataclasses.dataclass(frozen=True)
class Output:
    """One output that matters.

    Attributes:
        name: its path in the result, which is empty for a single tensor. None stands for the first one.
        scale: divides the squared error of values.
        has_tokens: whether its second dimension is that of the padding.
        channels: its numbers at each position, such as the classes.
    """

    name: str | None
    kind: str
    scale: float = 1.0
    has_tokens: bool = False
    channels: int = 2

    @property
    def title(self) -> str:
        name = self.name or ""
        return f"output {name}" if name[:1].isdecimal() else name or "the output"

    @property
    def has_classes(self) -> bool:
        return self.kind in (LOGITS, TOKENS)

    @property
    def has_words(self) -> bool:
        """Whether its classes are tokens, of which most occur once or never."""
        return self.kind == TOKENS or (self.kind == LOGITS and self.has_tokens and self.channels > _SOFTENED_CLASSES)

    @property
    def has_vectors(self) -> bool:
        return not self.has_classes and self.channels > 1

    def rows(self, tensors: Mapping[str, torch.Tensor], masks: Masks) -> torch.Tensor:
        """Returns the output as [positions, channels], without the padding."""
        tensor = self._tensor(tensors)
        tensor = tensor.to(torch.promote_types(tensor.dtype, torch.float32))
        if (mask := self._mask(tensor, masks)) is not None:
            if self._has_tokens_as_classes(tensor):
                return tensor.masked_fill(~mask, -1e4 if self.has_classes else 0)
            tensor = tensor[mask]
        if tensor.dim() == 1 or (tensor.dim() == 2 and mask is None and self.has_tokens and self.kind == VALUES):
            return tensor.reshape(-1, 1)
        return tensor.movedim(1 if tensor.dim() > 3 else -1, -1).flatten(0, -2)

    def row_numbers(self, tensors: Mapping[str, torch.Tensor], masks: Masks, positions: int, rows: int) -> torch.Tensor:
        """Returns the row of the batch for each of those positions."""
        mask = self._mask(tensor := self._tensor(tensors), masks)
        if mask is not None and len(mask) == rows and not self._has_tokens_as_classes(tensor):
            return mask.nonzero()[:, 0].cpu().repeat_interleave(positions // max(1, int(mask.sum())))
        return torch.arange(positions) * rows // positions

    def _tensor(self, tensors: Mapping[str, torch.Tensor]) -> torch.Tensor:
        return next(iter(tensors.values())) if self.name is None else tensors[self.name]

    def _mask(self, tensor: torch.Tensor, masks: Masks) -> torch.Tensor | None:
        mask = masks.of_output(self.name or "") if self.has_tokens else None
        return mask if mask is not None and tensor.shape[:2] == mask.shape else None

    def _has_tokens_as_classes(self, tensor: torch.Tensor) -> bool:
        return tensor.dim() == 2 and self.kind not in (VALUES, LABELS)

    def distances(self, own: torch.Tensor, original: torch.Tensor) -> torch.Tensor:
        """Returns that of each position."""
        if self.kind == DIRECTIONS:
            return 1 - F.cosine_similarity(own, original)
        if not self.has_classes:
            return F.mse_loss(own, original, reduction="none").mean(1) / self.scale
        temperature = _temperature(own)
        own, original = two_classes(own), two_classes(original)
        if not original.sum().isfinite():  # a class may be ruled out by a logit of minus infinity
            own, original = own.clamp(min=-1e9), original.clamp(min=-1e9)
        logs = (original / temperature).log_softmax(1)
        return temperature**2 * (logs.exp() * (logs - (own / temperature).log_softmax(1))).sum(1)

    def probe(self, rows: torch.Tensor) -> torch.Tensor:
        """Projects the original's rows on a random direction, in which the distance would notice a change."""
        signs = torch.randn_like(rows).sign()
        if not self.has_classes:
            return ((F.normalize(rows) if self.kind == DIRECTIONS else rows / self.scale**0.5) * signs).sum()
        if rows.shape[1] == 1:
            return (rows * signs).sum()
        chances = (rows.detach() / _temperature(rows)).softmax(1).clamp(min=1e-12)
        direction = chances.sqrt() * signs
        return (rows.clamp(min=-1e9) * F.normalize(direction - chances * direction.sum(1, keepdim=True))).sum()


def _temperature(logits: torch.Tensor) -> float:
    return _TEMPERATURE if logits.shape[1] <= _SOFTENED_CLASSES else 1.0


def two_classes(logits: torch.Tensor) -> torch.Tensor:
    return F.pad(logits, (1, 0)) if logits.shape[1] == 1 else logits


@dataclasses.dataclass(frozen=True)
class Comparison:
    """The outputs that matter.

    Attributes:
        read: the user's function (model, batch) -> outputs, if any. It replaces the result of the model.
    """

    outputs: Sequence[Output] = ()
    read: Callable[[Model, Batch], Result] | None = None

    @property
    def has_vectors(self) -> bool:
        """Whether all outputs are vectors. They give steadier errors and gradients than logits and single scores."""
        return all(output.has_vectors for output in self.outputs)

    def pairs(self, own: Result, original: Result, masks: Masks) -> Iterator[tuple[Output, torch.Tensor, torch.Tensor]]:
        """Yields each output of two results that has any real position."""
        results = floats_in(own), floats_in(original)
        for output in self.outputs if results[0] else ():
            rows = [output.rows(result, masks) for result in results]
            if len(rows[0]):
                yield output, rows[0], rows[1]

    def distance(self, own: Result, original: Result, masks: Masks) -> torch.Tensor | float | None:
        """Returns the mean over the outputs, or None if there are none."""
        each = [output.distances(*rows).mean() for output, *rows in self.pairs(own, original, masks)]
        return sum(each) / len(each) if each else None

    def probe(self, result: Result, masks: Masks) -> torch.Tensor:
        """Returns a number whose gradient stands in for that of the distance, which is 0 at the original."""
        return sum((output.probe(rows) for output, rows, _ in self.pairs(result, result, masks)), torch.zeros(()))

    def ideal(self) -> dict[str, float]:
        """Returns the original's own numbers."""
        has_similarity = any(output.has_vectors and output.kind != LABELS for output in self.outputs)
        return {DISTANCE: 0.0, AGREEMENT: 1.0} | ({SIMILARITY: 1.0} if has_similarity else {}) if self.outputs else {}

    def text(self) -> str:
        """Says what was read, as in `start_logits and end_logits as logits`."""
        by_kind: dict[str, list[str]] = {}
        for output in self.outputs:
            by_kind.setdefault(output.kind, []).append(output.title)
        return ", and ".join(
            f"the {kind}" if names == [kind] else f"{' and '.join(names)} as {kind}" for kind, names in by_kind.items()
        )


@dataclasses.dataclass(frozen=True)
class Known:
    """The kinds of outputs for which `distill` names none.

    Attributes:
        logits: that of an output with this word in its name.
        unnamed: that of a plain tensor, if any is known.
        others: that of any other name.
    """

    logits: str = LOGITS
    unnamed: str | None = None
    others: str = VALUES


def floats_in(result: Result) -> dict[str, torch.Tensor]:
    """Returns the outputs that have floats and are no single number, such as a loss."""
    return {name: tensor for name, tensor in named(result) if tensor.is_floating_point() and tensor.dim()}


def chosen(
    result: Result,
    names: Sequence[str] | None,
    kinds: str | Mapping[str, str],
    has_loss: bool,
    known: Known | None = None,
) -> list[Output]:
    """Returns the outputs of a result that the user has named, or else the usual ones."""
    known = known or Known()
    tensors = floats_in(result)

    def below(name: str) -> list[str]:
        found = [own for own in tensors if own == name or own.startswith(f"{name}.")]
        if not found:
            raise ConfigurationError(
                f"The model has no output {name!r}. Its outputs with floats are {list(tensors)}. "
                "outputs and distill must name some of these."
            )
        return found

    given = {own: kind for name, kind in kinds.items() for own in below(name)} if not isinstance(kinds, str) else {}
    if names is not None:
        wanted = [own for name in names for own in below(name)]
    else:
        usual = [name for name in tensors if not name.partition(".")[0].endswith(_OF_EACH_LAYER)]
        logits = [name for name in usual if name.endswith(LOGITS)]
        if has_loss:  # distill describes the first output, and a further one must be of its kind
            first = list(tensors)[:1]
            alike = [name for name in usual if tensors[name].shape == tensors[first[0]].shape]
            usual, logits = [*first, *alike, *logits * (kinds in (AUTO, LOGITS))], []
        wanted = list(given) or logits or usual

    def kind_of(name: str) -> str:
        if isinstance(kinds, str) and kinds != AUTO:
            return kinds
        usual = known.logits if LOGITS in name else known.others if name[:1].isalpha() else known.unnamed
        if not (kind := given.get(name) or usual):
            raise ConfigurationError(
                f"Nothing says what {Output(name, AUTO).title} of the model is, so no number could be trusted. "
                'Pass distill="logits" for classes, "labels" for several labels, "values" for a regression or a '
                'score, or "directions" for embeddings.'
            )
        return LOGITS if kind == LABELS and tensors[name].shape[1:] in ((), (1,)) else kind

    return [Output(name, kind_of(name)) for name in dict.fromkeys(wanted)]
