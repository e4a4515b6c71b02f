"""The libraries of published models. The method itself knows none of them."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from ..._job import reloading
from ..._job.calls import Call
from ..._job.copies import member
from . import configs, unequal_layers
from .library import Library
from .sentence_transformers import SentenceTransformers
from .timm import Timm
from .transformers import Transformers

if TYPE_CHECKING:
    import torch

ALL = SentenceTransformers(), Timm(), Transformers()


def of(module: torch.nn.Module) -> Library | None:
    return next((library for library in ALL if library.owns(module)), None)


def models_in(module: torch.nn.Module) -> Iterator[tuple[str, Library]]:
    """Yields the path of each outermost model of each library."""
    found: list[tuple[str, Library]] = []
    for path, part in module.named_modules():
        library = of(part)
        if library and not any(own is library and configs.is_within(path, root) for root, own in found):
            found.append((path, library))
            yield path, library


def fault(
    module: torch.nn.Module,
    original: torch.nn.Module,
    call: Call,
    as_traced: Callable[[torch.nn.Module], torch.nn.Module],
    reloads: bool,
    name: str = "a smaller model",
) -> str | None:
    """Uses the libraries' models in a module on the CPU. Returns a sentence about what only the original can do.

    Args:
        reloads: whether the configs of transformers describe the module, so that from_pretrained should load it.
    """
    for path in configs.roots(module) if reloads else ():
        if change := reloading.difference(module, call, as_traced, unequal_layers.load, path):
            return f"After save_pretrained and from_pretrained, {name} {change}. Use actornas.restore or torch.save"
    with reloading.silence():
        for path, library in models_in(module):
            for verb, use in library.uses(member(as_traced(module), path).eval(), call).items():
                try:
                    use()
                except Exception as error:  # noqa: BLE001 - a wrong size may raise anything
                    with contextlib.suppress(Exception):
                        library.uses(member(as_traced(original), path).eval(), call)[verb]()
                        return f"Unlike the original, {name} cannot {verb}: it fails with {error!r:.200}"
    return None
