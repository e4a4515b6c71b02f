"""The model that search_model() returns, and its tables."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from .._client.launcher import ConfigurationError
from .._client.wording import counted
from .._job import screen, table
from .._job.folder import CHOICES, INFERENCE

_LEAST_PLACES = 6
_LONGEST_PLACE = 57


class FoundModel:
    """The chosen model, trained. Printing it shows its layers, and its numbers beside those of the baseline model.

    Attributes:
        choices: the option of each active decision.
        numbers: its `loss` and the numbers of `evaluate`, also as `test_*`, and its `flops` per row, `parameters` and
            `latency_ms`, each with its share of the baseline model's, as in `flops_share`. The result of your
            own function is `cost`.
        minibatches: the length of its training.
        kept: the minibatch after which it had these weights, which are the best validated ones.
        learning_rate: the highest rate of its training. None with your own optimizer.
        origin: `"your design"`, `"your design, scaled"`, a name in `designs`, `"simple design"`,
            `"baseline model"`, `"mixture of the leaders"` or `"strategy's proposal"`. Empty if no designs have
            competed.
        path: the file for `torch.export.load`, or that of the weights if PyTorch cannot export the model.
        folder: the run.
        baseline: the baseline model, which is your design with as much training. None if there is none.
        bound: its own one of a list of bounds. None without such a list.
    """

    learning_rate: float | None = None
    bound: float | None = None
    origin = ""
    _objective = "loss"
    _is_baseline = False
    _warnings: Sequence[str] = ()
    _cluster: str | None = None

    def __init__(self, folder: Path, path: Path, numbers: dict[str, float], minibatches: int, model: Any) -> None:
        self._description = json.loads(path.with_name(CHOICES).read_text(encoding="utf-8"))
        self._model = model
        self._notes: list[str] = []
        self.choices: dict[str, Any] = self._description["choices"]
        self.numbers = numbers
        self.minibatches = minibatches
        self.kept = minibatches
        self.learning_rate = self._description.get("learning_rate")
        self.path = path
        self.folder = folder
        self.baseline: FoundModel | None = None

    @property
    def inference_path(self) -> Path:
        """The graph without the argument `labels`, if `loss` passes that. Otherwise it is `path`."""
        return own if (own := self.path.with_name(INFERENCE)).exists() else self.path

    @property
    def method(self) -> str:
        """The name that shrink() has for `origin`."""
        return self.origin

    @property
    def original(self) -> dict[str, float] | None:
        """The numbers of `baseline`, under the name that shrink() has for them."""
        return self.baseline.numbers if self.baseline else None

    def load(self, device: Any = "cpu") -> Any:
        """Returns a new module of the model's class, in evaluation mode.

        Raises:
            ConfigurationError: Your code has changed, and computes something else than the trained model.
        """
        from . import files

        if self._model is None:
            raise ConfigurationError("A pickled result lacks the model. Use actornas.restore(result.path, model).")
        return files.read(self.path.parent, self._model, device)

    def __getstate__(self) -> dict[str, Any]:
        # The model has all candidates, and its class may have no name to pickle.
        return {**vars(self), "_model": None}

    def __repr__(self) -> str:
        return self._text(self._warnings)

    def _text(self, warnings: Sequence[str]) -> str:
        named = [("baseline model", self.baseline), ("baseline model" if self._is_baseline else "chosen model", self)]
        failure, rows = self._description["export_failure"], self._description["latency_rows"]
        rate = f" at the rate {self.learning_rate:g}" if self.learning_rate else ""
        kept = [f"{one.kept:,} for the {name}" for name, one in named[::-1] if one and one.kept < one.minibatches]
        notes = [
            (
                f"Trained for {counted(self.minibatches, 'minibatch')}{rate}. FLOPs are per row. "
                f"Latency is for a batch of {rows}."
            ),
            *[f"The best weights are from minibatch {', and '.join(kept)}."] * bool(kept),
            *self._notes,
            *[f"There is no model.pt2, because {failure}"] * bool(failure),
        ]
        lines = [
            "",
            *table.of_models([""], [([name], one.numbers) for name, one in named if one], self._objective),
            *(line for note in notes for line in screen.wrapped(note)),
        ]
        result = "result.baseline" if self._is_baseline else "result"
        graph = "path" if self.inference_path == self.path else "inference_path"
        steps = [
            "",
            f"Load the model:   {result}.load()" + f", or torch.export.load({result}.{graph})" * (not failure),
            f"See all choices:  {screen.show_command(self.folder, self._cluster)}",
        ]
        return _screen({"chosen": self}, lines, warnings, steps)


class FoundModels(list[FoundModel]):
    """A model for each bound, in the order of the bounds. Printing it shows their quality against their costs.

    Attributes:
        baseline: the baseline model. None if there is none.
        folder: the run.
    """

    _notes: Sequence[str] = ()
    _warnings: Sequence[str] = ()

    def __init__(self, models: Iterable[FoundModel]) -> None:
        super().__init__(models)
        self.baseline = self[0].baseline
        self.folder = self[0].folder

    @property
    def original(self) -> dict[str, float] | None:
        """The numbers of `baseline`, under the name that shrink() has for them."""
        return self[0].original

    def __repr__(self) -> str:
        return self._text(self._warnings)

    def _text(self, warnings: Sequence[str]) -> str:
        first, titles = self[0], {f"within {table.short(one.bound or 0)}": one for one in self}
        if len(titles) < len(self):
            titles = {f"within {one.bound:.12g}": one for one in self}
        named = {"baseline model": self.baseline, **titles}
        rows = first._description["latency_rows"]
        notes = [
            (
                f"Trained for {counted(first.minibatches, 'minibatch')}. FLOPs are per row. "
                f"Latency is for a batch of {rows}."
            ),
            " ".join(f"{title[0].upper()}{title[1:]}: {one.origin}." for title, one in titles.items() if one.origin),
            *self._notes,
        ]
        lines = [
            "",
            *table.of_models([""], [([name], one.numbers) for name, one in named.items() if one], first._objective),
            *(line for note in notes for line in screen.wrapped(note)),
        ]
        steps = [
            "",
            "Load a model:     result[0].load()",
            f"See all choices:  {screen.show_command(self.folder, first._cluster)}",
        ]
        return _screen(titles, lines, warnings, steps)


def _screen(models: Mapping[str, FoundModel], lines: list[str], warnings: Sequence[str], steps: list[str]) -> str:
    """Puts as many of the models' choices above the lines as there is room for."""
    noun = "decision" if any("function" in one._description for one in models.values()) else "place"
    room = screen.HEIGHT - len(lines) - len(steps)
    warned = screen.warnings(warnings, room - _LEAST_PLACES)
    return "\n".join(
        [*screen.first(_rows(noun, models), max(_LEAST_PLACES, room - len(warned)), noun), *lines, *warned, *steps]
    )


def _rows(noun: str, models: Mapping[str, FoundModel]) -> list[str]:
    columns = [
        {_place(one): one["chosen"] for one in model._description["places"] if one["chosen"]}
        for model in models.values()
    ]
    names = {place: screen.cut(place, _LONGEST_PLACE // min(2, len(columns))) for column in columns for place in column}
    width = max(5, (screen.WIDTH - max(map(len, [noun, *names.values()]))) // len(columns) - 2)
    rows = ([name, *(screen.cut(column.get(place, "-"), width) for column in columns)] for place, name in names.items())
    return table.aligned([[noun, *models], *rows])


def _place(one: dict[str, str]) -> str:
    return one["path"] if one["path"] == one["decision"] else f"{one['path']} ({one['decision']})"


def folder_of(given: Path) -> Path | None:
    """Returns the folder of a chosen model, from its run's name or folder, or from its own folder or file."""
    start = given if given.exists() else "runs" / given
    folders = [start.parent] if start.is_file() else [start / "best", start]
    return next((one for one in folders if (one / CHOICES).exists()), None)
