"""What shrink() asks of a library of models."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._job.calls import Call
from ..request import Request
from ..user_types import Row
from .source import Source

if TYPE_CHECKING:
    import torch

TEXTS, PAIRS, PICTURES = "texts", "pairs", "pictures"
CLASSES, LABELS, SCORES, VECTORS = "classes", "labels", "scores", "vectors"
OF_TOKENS = TAGS, ANSWERS, TEXT = "tags", "answers", "text"


@dataclasses.dataclass(frozen=True)
class Published:
    """A model as `nas shrink` has loaded it.

    Attributes:
        reads: the kinds of rows that it takes, beginning with the usual one.
        arguments: those of shrink() that suit it, such as `collate`.
        processor: the tokenizer or the processor of pictures, unless the model has its own.
        arranged: turns the user's rows into those of `train`.
        is_decoder: whether it continues texts, and with a chat template in its tokenizer conversations.
    """

    model: torch.nn.Module
    reads: tuple[str, ...]
    arguments: Mapping[str, Any]
    processor: Any = None
    arranged: Callable[[list[Row]], list[Row]] = list
    is_decoder: bool = False


class Library:
    """No method imports the library before it has met one of its models."""

    name: str
    """The name by which pip installs it."""

    def owns(self, module: torch.nn.Module) -> bool:
        raise NotImplementedError

    # ---- any call of shrink()

    def with_defaults(self, request: Request) -> Request:
        """Says how the model is called, if the user has not, and adds its `head`."""
        return request

    def settle(self, smaller: torch.nn.Module, original: torch.nn.Module) -> None:
        """Corrects the sizes that the model's other methods read."""

    def uses(self, module: torch.nn.Module, call: Call) -> dict[str, Callable[[], object]]:
        """Returns what users do with a model besides calling it, by a verb. Each raises an error if it goes wrong."""
        return {}

    # ---- a folder

    def origin(self, module: torch.nn.Module) -> str | None:
        """Returns the name or the folder from which a model was loaded."""
        raise NotImplementedError

    def save(self, module: torch.nn.Module, folder: Path) -> None:
        raise NotImplementedError

    def lines(self, module: torch.nn.Module, folder: Path, shown: str) -> list[str]:
        """Returns the Python code that loads a saved folder as `model`. It names the folder as `shown`."""
        raise NotImplementedError

    def publishes(self, source: Source) -> bool:
        raise NotImplementedError

    def open(self, source: Source, tokens: int | None) -> Published:
        """Loads a model. `tokens` is the user's limit on the length of a text."""
        raise NotImplementedError


def has_class_of(module: object, package: str) -> bool:
    return any(kind.__module__.partition(".")[0] == package for kind in type(module).__mro__)
