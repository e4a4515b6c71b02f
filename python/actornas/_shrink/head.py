"""What a library knows about the task of a model."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from typing import Any

from .._client.launcher import ConfigurationError

MOST_TOKENS = 512


@dataclasses.dataclass(frozen=True)
class Head:
    """What a model is for, by its config.

    Attributes:
        task: None if it has no usual score.
        kind: that of its output, unless the user has named one.
        reads_outputs: whether `outputs` is the library's own function, so that all of its results have that kind.
        aliases: other names of the `classes`.
        collate: turns texts or pairs into a batch. `queries` and `passages` do so with an embedder's prompts.
        pictures: turns pictures into a batch, if the model `reads_pictures` and its processor is known.
        tokens: the user's limit on the length of a text.
        positions: the most tokens that the model takes, if `collate` is known to cut a longer text.
    """

    task: str | None
    kind: str | None
    classes: Sequence[str] = ()
    aliases: Sequence[str] = ()
    collate: Any = None
    queries: Any = None
    passages: Any = None
    reads_pictures: bool = False
    pictures: Any = None
    processor: Any = None
    tokens: int | None = None
    positions: int | None = None
    reads_outputs: bool = False

    def reading(self, collate: Any) -> Head:
        return dataclasses.replace(self, collate=collate)

    def tokenizer(self) -> Any:
        if self.processor is None:
            raise ConfigurationError("The labelled rows of this model need its tokenizer, as in processor=tokenizer.")
        return self.processor

    def longest(self) -> int:
        return int(self.positions or min(self.tokenizer().model_max_length, MOST_TOKENS))
