"""Finds out whether a model of transformers survives save_pretrained and from_pretrained."""

from __future__ import annotations

import contextlib
import io
import logging
import tempfile
import warnings
from collections.abc import Callable, Iterator
from typing import Any

import torch

from .calls import Call
from .copies import copy_of, member, replaced
from .outputs import agree, outputs


def is_pretrained(model: Any) -> bool:
    """Whether a module is a model of transformers."""
    return hasattr(model, "save_pretrained") and getattr(model, "config_class", None) is not None


def unsaved(model: Any) -> set[str]:
    """Returns the parameters that save_pretrained leaves out, such as a table of sines."""
    return {
        f"{path}.{name}".lstrip(".")
        for path, module in model.named_modules()
        for name in getattr(module, "_keys_to_ignore_on_save", None) or ()
    }


def difference(
    module: Any,
    call: Call,
    as_traced: Callable[[Any], Any],
    load: Callable[[Any, str], Any] | None = None,
    path: str = "",
) -> str | None:
    """Saves and loads a module on the CPU. Returns what has changed, if anything.

    Args:
        load: (model, folder) -> the loaded model, if its class cannot load it.
        path: where the model of transformers is, if the module only holds it.
    """
    try:
        with tempfile.TemporaryDirectory(prefix="actornas-") as folder, silence():
            model = member(copy := copy_of(module), path)
            model.save_pretrained(folder)  # it changes the config
            attention = model.config._attn_implementation
            loaded = load(model, folder) if load else type(model).from_pretrained(folder, attn_implementation=attention)
            loaded = replaced(copy, path, loaded)
            if agree(outputs(as_traced(loaded), call), outputs(as_traced(module), call)):
                return None
            ours, theirs = _tensors(module), _tensors(loaded)
            changed = [name for name, one in ours.items() if name in theirs and not torch.equal(one, theirs[name])]
    except Exception as error:  # noqa: BLE001 - the model's own class may raise anything
        return f"fails with {error!r:.200}"
    return "computes something else" + (f", because it does not save {', '.join(changed[:3])}" if changed else "")


def _tensors(module: Any) -> dict[str, Any]:
    return {**dict(module.named_parameters()), **dict(module.named_buffers())}


@contextlib.contextmanager
def silence() -> Iterator[None]:
    """Hides the progress bars and the log of transformers."""
    logger = logging.getLogger("transformers")
    level = logger.level
    logger.setLevel(logging.CRITICAL)
    try:
        with warnings.catch_warnings(), contextlib.redirect_stderr(io.StringIO()):
            warnings.simplefilter("ignore")
            yield
    finally:
        logger.setLevel(level)
