"""Loads a model from the folder of a run."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from ._choices.results import folder_of


def restore(run: str | os.PathLike[str], model: Any, *, bound: float | None = None, device: Any = "cpu") -> Any:
    """Returns a model of search_model() or shrink(), as its `load()` does.

    If the training is unfinished, it warns, and returns the leading model with its best weights so far.

    Args:
        run: The run's name or folder, the folder of `nas fetch`, or the `path` of one model.
        model: A module that is built like the one in that call. It stays unchanged. After shrink(), layers that `loss`
            does not use need their trained weights.
        bound: The bound of the model, if a run of shrink() has several.
        device: The device of the result.

    Raises:
        ConfigurationError: The run has no such model, or `model` differs from the original.
    """
    from ._choices import files
    from ._job import unfinished
    from ._job.copies import unwrapped
    from ._shrink import restoring

    if latest := unfinished.folder_of(Path(run), bound):
        run, bound = latest, None
    if folder := folder_of(Path(run)):
        return files.read(folder, unwrapped(model), device)
    return restoring.restore(Path(run), model, bound, device)
