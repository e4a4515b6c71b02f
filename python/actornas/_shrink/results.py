"""The models that shrink() returns, and their table."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._job import front, screen, table
from .._job.folder import CHOSEN, LAYERS, read_json
from .deliver.card import SavedModel
from .errors import QualityError
from .search import quality


class SmallerModel:
    """A trained model within one bound.

    Attributes:
        bound: the share of the original that it may cost.
        numbers: its `distance` from the original, its `agreement`, for vectors its `similarity`, its `loss` and the
            numbers of `evaluate`. Those of `test` are `test_*`. Without a loss of yours, `loss` is the distance. It
            also has its `flops` per row, `parameters` and `latency_ms`, each with a share, as in `flops_share`.
        intervals: the ends of 95 % for the numbers that compare it with the original, and for usual scores.
        changes: for each usual score, the `points` that it differs from the original's, with their `interval`.
        fault: says why it should not be used, if it is ruined or misses the wanted quality.
        tokenizer: with `trim_vocabulary`, the one that it needs.
        path: the file for `torch.export.load`.
        method: `searched`, or the name of the baseline model that was better, such as `uniform pruning`.
        widths: the channels or heads that each group has kept, by the name of its first layer.
        skipped: the blocks that it lacks.
        repaired: the `loss` on `valid` before distillation, for its sizes as `chosen`, and for `uniform` ones.
    """

    _build: Callable[[Any], Any] | None = None
    _save: Callable[..., SavedModel] | None = None

    def __init__(
        self, bound: float, path: Path, method: str, numbers: dict[str, float], load: Callable[..., Any]
    ) -> None:
        layers = json.loads(path.with_name(LAYERS).read_text(encoding="utf-8"))
        self.bound = bound
        self.path = path
        self.method = method
        self.numbers = numbers
        self.widths: dict[str, int] = layers.get("channels", layers["widths"])
        self.skipped: list[str] = layers["skipped"]
        self.repaired: dict[str, float] = {}
        self.intervals: dict[str, list[float]] = {}
        self.changes: dict[str, dict[str, Any]] = {}
        self.fault: str | None = None
        self.tokenizer: Any = None
        self._load = load

    @property
    def origin(self) -> str:
        """The name that search_model() has for `method`."""
        return self.method

    def load(self, device: Any = "cpu") -> Any:
        """Returns a new module of the original's class, in evaluation mode. If shrink() has warned, it is a graph."""
        if self._build:
            return self._build(device)
        if "_build" in vars(self):
            warn("A pickled result loads only the graph. For a module of your class, use actornas.restore.")
        return self._load(self.path, device=device)

    def save(
        self,
        folder: str | os.PathLike[str],
        processor: Any = None,
        *,
        onnx: bool = False,
        overwrite: bool = False,
        force: bool = False,
    ) -> SavedModel:
        """Writes a folder that loads without actornas, with a model card. Returns its files, as loaded and measured.

        Args:
            folder: A new or empty folder.
            processor: The tokenizer or the processor of a model of transformers, which is saved beside it.
            onnx: Whether to add ONNX files with 32 and with 8 bits. A `runtime` that reads them gets them anyway.
            overwrite: Whether to replace a model that `save` has written there. After a failure, that model remains.
            force: Whether to write a model that has a `fault`. Its card then says so.
        """
        if self._save is None:
            raise ConfigurationError("A pickled result cannot save. Repeat the call of shrink() with the run's name.")
        if self.fault and not force:
            raise QualityError(f"{self.fault} To write it all the same, pass force=True.")
        if not (processor is None or hasattr(processor, "save_pretrained")):
            raise ConfigurationError(f"processor is {processor!r:.80}. It must be a tokenizer or processor, or None.")
        return self._save(self, Path(folder), processor, bool(onnx), overwrite)

    def __getstate__(self) -> dict[str, Any]:
        # The original model may be large, and its class may have no name to pickle.
        return {name: None if name in ("_build", "_save") else value for name, value in vars(self).items()}

    def __repr__(self) -> str:
        return f"<model within {self.bound:g} in {self.path}: {self.numbers}>"


class SmallerModels(list[SmallerModel]):
    """A model for each bound, in the order of the bounds, or the one model that has a quality.

    Printing it shows the table.

    Attributes:
        original: the numbers of the original.
        whole: the layers that have channels which could not shrink, by the reason.
        folder: the run.
    """

    _warnings: Sequence[str] = ()
    _cluster: str | None = None
    _has_loss = True

    def __init__(
        self,
        models: Iterable[SmallerModel],
        original: dict[str, float],
        whole: dict[str, list[str]],
        folder: Path,
        notes: list[str],
    ) -> None:
        super().__init__(models)
        self.original = original
        self.whole = whole
        self.folder = folder
        self._notes = notes

    @property
    def baseline(self) -> SimpleNamespace:
        """Has `original` as its `numbers`, like the baseline model of search_model()."""
        return SimpleNamespace(numbers=self.original)

    def __repr__(self) -> str:
        return self._text(self._warnings)

    def _table(self) -> list[str]:
        models = [([f"{one.bound:g}", one.method], one.numbers) for one in self]
        hidden = {"similarity", "test_similarity", "neighbours", "order"}  # a note or nas show has them
        hidden |= set() if self._has_loss else {"loss", "test_loss"}  # they repeat the distance
        rows = [
            (names, {name: value for name, value in numbers.items() if name not in hidden})
            for names, numbers in [(["", "original"], self.original), *models]
        ]
        return table.of_models(["bound", "model"], rows, "loss" if self._has_loss else "distance")

    def _text(self, warnings: Sequence[str]) -> str:
        lines = self._table()
        steps = [
            "",
            "Load a model:     result[0].load(), or torch.export.load(result[0].path)",
            f"See what it lost: {screen.show_command(self.folder, self._cluster)}",
        ]
        room = screen.HEIGHT - len(lines) - len(steps)
        warned = screen.warnings(warnings, room - 2)
        return "\n".join([*lines, *screen.first(self._notes, room - len(warned), "note"), *warned, *steps])


def folder_of(given: Path, bound: float | None) -> Path:
    """Returns the folder of a bound's model, from a run, its folder `best`, or a model's own folder or file."""
    if not given.exists() and not (given := "runs" / given).exists():
        raise ConfigurationError(f"There is no run {given}. Pass the name or the folder of a run.")
    folder = given.parent if given.is_file() else given
    best = folder / "best" if (folder / "best").is_dir() else folder
    if not (best / LAYERS).exists():
        raise ConfigurationError(
            f"{given} has no model. It must be a run of shrink() or search_model(), as in runs/NAME."
        )
    layers = json.loads((best / LAYERS).read_text(encoding="utf-8"))
    if bound is None and (best / CHOSEN).exists() and best not in (given, given.parent):
        bound = read_json(best / CHOSEN)["bound"]
    if bound is None and layers.get("at_least") and best not in (given, given.parent):
        entrants = json.loads((best / "finals.json").read_text(encoding="utf-8"))["entrants"]
        winners = [(own, front.winner(entrants, layers["bounds"], own)["numbers"]) for own in layers["bounds"]]
        bound = quality.chosen(winners, layers["at_least"])
    return front.within(best, bound, given)
