"""What shrink() asks of a library of models."""

from __future__ import annotations

import dataclasses
import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._job.calls import Call
from ..._supernet.split import Batch
from ..request import Request
from ..source import Source
from ..user_types import Row

if TYPE_CHECKING:
    import torch
    from PIL.Image import Image

TEXTS, PAIRS, PICTURES = "texts", "pairs", "pictures"
CLASSES, LABELS, SCORES, VECTORS = "classes", "labels", "scores", "vectors"
OF_TOKENS = TAGS, ANSWERS, TEXT = "tags", "answers", "text"
PROBE = "A Café,  中文."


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

    def origin(self, module: torch.nn.Module) -> Source | None:
        """Returns the place from which a model was loaded."""
        raise NotImplementedError

    def save(self, module: torch.nn.Module, folder: Path) -> None:
        raise NotImplementedError

    def lines(self, module: torch.nn.Module, folder: Path, shown: str) -> list[str]:
        """Returns the Python code that loads a saved folder as `model`. It names the folder as `shown`."""
        raise NotImplementedError

    def settings(self, module: torch.nn.Module) -> object:
        """Returns what a folder's small files say about a model, apart from its config."""
        return None

    def onnx_names(self, module: torch.nn.Module) -> Mapping[str, str]:
        """Returns the names that inputs and outputs have in the ONNX files on the hub, where those differ."""
        return {}

    def publishes(self, source: Source) -> bool:
        raise NotImplementedError

    def open(self, source: Source, tokens: int | None) -> Published:
        """Loads a model. `tokens` is the user's limit on the length of a text."""
        raise NotImplementedError


def settings_of(processor: Any) -> object:
    """Returns all that decides what a tokenizer or a processor does, but not the limits of its last call."""
    if hasattr(processor, "get_vocab"):
        names = "special_tokens_map", "chat_template", "model_max_length", "padding_side", "truncation_side"
        return processor.get_vocab(), processor(PROBE)["input_ids"], [getattr(processor, name, None) for name in names]
    parts = (getattr(processor, name, None) for name in ("tokenizer", "image_processor", "feature_extractor"))
    own = json.loads(processor.to_json_string()) if hasattr(processor, "to_json_string") else {}
    return own, [settings_of(part) for part in parts if part is not None]


def in_grey(read: Callable[[list[Image]], Batch], pictures: list[Image]) -> Batch:
    return read([picture.convert("L") for picture in pictures])


def has_class_of(module: object, package: str) -> bool:
    return any(kind.__module__.partition(".")[0] == package for kind in type(module).__mro__)
