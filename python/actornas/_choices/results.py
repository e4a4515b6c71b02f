"""The model that search_model() returns, and its tables."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from .._client.launcher import ConfigurationError
from .._job import table

CHOICES = "choices.json"


class FoundModel:
    """A trained model with only the chosen layers. Printing it shows them, and its numbers beside the baseline's.

    Attributes:
        choices: the option of each active decision.
        numbers: its `loss` and the numbers of `evaluate`, also as `test_*`, and its `flops` per row, `parameters` and
            `latency_ms`, each with its share of the baseline's, as in `flops_share`.
        minibatches: the length of its training.
        path: the file for `torch.export.load`, or that of the weights if PyTorch cannot export the model.
        folder: the run.
        baseline: the model with the first choices, trained as long. None if it has not been trained.
    """

    def __init__(self, folder: Path, path: Path, numbers: dict[str, float], minibatches: int, model: Any) -> None:
        self._description = json.loads(path.with_name(CHOICES).read_text(encoding="utf-8"))
        self._model = model
        self._notes: list[str] = []
        self.choices: dict[str, Any] = self._description["choices"]
        self.numbers = numbers
        self.minibatches = minibatches
        self.path = path
        self.folder = folder
        self.baseline: FoundModel | None = None

    def load(self, device: Any = "cpu") -> Any:
        """Returns a new module of the model's class, in evaluation mode. It has no part of this package."""
        from . import files

        if self._model is None:
            raise ConfigurationError("A pickled result lacks the model. Use actornas.restore(result.path, model).")
        return files.read(self.path.parent, self._model, device)

    def __getstate__(self) -> dict[str, Any]:
        # The model has all candidates, and its class may have no name to pickle.
        return {**vars(self), "_model": None}

    def __repr__(self) -> str:
        places = [one for one in self._description["places"] if one["chosen"]]
        is_first = all(one["chosen"] == one["first"] for one in places)
        named = [("first choices", self.baseline), ("found" if self.baseline or not is_first else "first choices", self)]
        failure, rows = self._description["export_failure"], self._description["latency_rows"]
        return "\n".join(
            [
                *table.aligned([["place", "chosen"], *([_place(one), one["chosen"]] for one in places)]),
                "",
                *table.of_models(["model"], [([name], one.numbers, one.path) for name, one in named if one]),
                f"Trained for {self.minibatches:,} minibatches. FLOPs are per row, and latency is for a batch of {rows}.",
                *["The search has found nothing better than the first choices."] * bool(is_first and self.baseline),
                *self._notes,
                *[f"There is no model.pt2, because {failure}"] * bool(failure),
            ]
        )


def _place(one: dict[str, str]) -> str:
    return one["path"] if one["path"] == one["decision"] else f"{one['path']} ({one['decision']})"


def folder_of(given: Path) -> Path | None:
    """Returns the folder of a found model, from its run's name or folder, or from its own folder or file."""
    start = given if given.exists() else "runs" / given
    folders = [start.parent] if start.is_file() else [start / "best", start]
    return next((one for one in folders if (one / CHOICES).exists()), None)
