"""Loads a model from the folder of a run."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from ._choices.results import folder_of


def restore(
    run: str | os.PathLike[str], model: Any, *, bound: float | None = None, device: Any = "cpu", space: Any = None
) -> Any:
    """Returns a model of search_model() or shrink(), as its `load()` does.

    If the training is unfinished, it warns, and returns the leading model with its best weights so far.

    Args:
        run: The run's name or folder, the folder of `nas fetch`, or the `path` of one model.
        model: The function of that call, or a module that is built like the one in it. It stays unchanged. After
            an unfinished shrink(), layers that `loss` does not use need their trained weights.
        bound: The bound of the model, if the run has several.
        device: The device of the result.
        space: That of the function. It is needed only if a choice is no JSON value, such as a class or a tuple.

    Raises:
        ConfigurationError: The run has no such model, or `model` differs from the original or computes something
            else.
    """
    from ._choices import files
    from ._job import front, unfinished
    from ._job.copies import unwrapped
    from ._shrink.modules import restoring

    run = unfinished.newest_copy(Path(run))
    if latest := unfinished.folder_of(Path(run), bound):
        run, bound = latest, None
    if best := folder_of(Path(run)):
        folder = front.within(best, bound, Path(run))
        if not Path(run).is_file():
            folder = files.result_folder(best, folder)
        return files.read(folder, files.builder(folder, unwrapped(model), space), device)
    return restoring.restore(Path(run), model, bound, device)
