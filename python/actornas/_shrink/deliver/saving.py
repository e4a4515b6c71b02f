"""Writes a smaller model as a folder that works without this package, loads it again, and measures each file."""

from __future__ import annotations

import dataclasses
import json
import math
import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch

from ..._client.diagnostics import warn
from ..._client.launcher import SearchError
from ..._client.wording import counted
from ..._job import reloading
from ..._job.copies import own_generators
from ..._job.folder import GRAPH
from ..._job.outputs import agree, outputs
from .. import libraries, packages
from ..libraries.source import Source
from ..report.assessment import Assessment
from ..report.assessor import Assessor
from ..results import SmallerModel
from ..search.latency import Timer
from ..trace.network import Network
from ..trace.preparation import Prepared
from . import card, destination
from .card import SavedModel
from .onnx_files import Served, Session

_ONNX, _ONNX_8 = "onnx/model.onnx", "onnx/model_int8.onnx"
_BATCHES_OF_RANGES = 4
_ORIGINAL, _SMALLER = "original", "smaller"


@dataclasses.dataclass(frozen=True)
class _File:
    """A model in one format, which is called like the original."""

    model: str
    format: str
    file: str | None
    bytes: int
    run: Any
    numbers: dict[str, Any]
    assessment: Assessment | None = None


class Saver:
    """Saves the models of one call."""

    def __init__(
        self,
        prepared: Prepared,
        timer: Timer,
        assessor: Assessor,
        usual: dict[str, float],
        traced: Callable[[Path], Network],
    ) -> None:
        """`traced` returns the network in a model's folder of the run."""
        self._prepared, self._original, self._usual, self._traced = prepared, prepared.original, usual, traced
        self._timer, self._assessor = timer, assessor
        self._library = libraries.of(self._original.given)

    def save(
        self, own: Assessment, model: SmallerModel, folder: Path, processor: Any, onnx: bool, overwrite: bool
    ) -> SavedModel:
        destination.require_free(folder, overwrite)
        packages.require("ONNX", *packages.ONNX * onnx)
        try:
            with own_generators(), torch.no_grad(), destination.replacing(folder) as staged:
                files, lines = self._fill(staged, model, own, processor or self._original.request.processor, onnx)
        except SearchError:
            raise
        except Exception as error:  # the libraries have their own types for a full disk
            raise SearchError(
                f"The model cannot be saved: {error!r:.300}. {folder} is unchanged, and {model.path} has the graph."
            ) from error
        return SavedModel(folder, files, lines(str(folder)))

    def _fill(
        self, staged: Path, model: SmallerModel, own: Assessment, processor: Any, onnx: bool
    ) -> tuple[list[dict[str, Any]], Callable[[str], list[str]]]:
        """Writes all files. Returns their measurements, and the lines that load them at any path."""
        loading, smaller = self._write(model, staged, processor)
        size = sum(parameter.nbytes for parameter in self._original.request.model.parameters())
        files = [_File(_ORIGINAL, "PyTorch", None, size, self._original.usual(), self._usual)]
        files.append(dataclasses.replace(smaller, assessment=own))
        record = self._record(model, own, staged)
        if onnx:
            try:
                files += self._write_onnx(model, staged)
            except Exception as error:
                raise SearchError(
                    f"The export to ONNX fails, so nothing is saved: {error!r:.300}. Try without ONNX."
                ) from error
            names = [*self._timer.format.outputs.values()]
            record["onnx"] = {"inputs": files[-1].run.inputs, "outputs": names}
            files.sort(key=lambda file: file.model)

        def lines(at: str) -> list[str]:
            session = f"session = onnxruntime.InferenceSession({_quoted(f'{at}/{files[-1].file}')})"
            return [*loading(at), "import onnxruntime", session] if onnx else loading(at)

        contents = {*destination.files_in(staged), "README.md", destination.RECORD}
        record.update(files=self._timed(files), contents=sorted(contents))
        (staged / "README.md").write_text(card.card(record, lines(staged.name)), encoding="utf-8")
        (staged / destination.RECORD).write_text(json.dumps(record, indent=2) + "\n", encoding="utf-8")
        return record["files"], lines

    # ---- PyTorch

    def _write(self, model: SmallerModel, staged: Path, processor: Any) -> tuple[Callable[[str], list[str]], _File]:
        """Returns the lines that load the folder at any path, and what they have loaded."""
        module, place = model.load(), "<folder>"

        def checked(lines: list[str]) -> tuple[Callable[[str], list[str]], torch.nn.Module]:
            names: dict[str, Any] = {}

            def lines_of(at: str) -> list[str]:
                return [line.replace(place, _quoted(at)[1:-1]) for line in lines]

            exec("\n".join(lines_of(str(staged))), names)  # noqa: S102 - they are our own
            return lines_of, names["model"]

        if self._library and model._build:
            with reloading.silence():
                self._library.save(module, staged)
                _save_processor(processor, staged)
                lines, loaded = checked(self._library.lines(module, staged, f'"{place}"'))
            found, expected = (self._original.as_traced(version, self._original.device) for version in (loaded, module))
            if not agree(outputs(found, self._prepared.small), outputs(expected, self._prepared.small)):
                raise ValueError(f"{self._library.name} loads a model that computes something else")
            size = sum(file.stat().st_size for file in staged.rglob("*.safetensors"))
            return lines, _File(_SMALLER, "PyTorch", "model.safetensors", size, found, model.numbers)
        shutil.copyfile(model.path, staged / GRAPH)
        _save_processor(processor, staged)
        with reloading.silence():
            lines, _ = checked(["import torch", f'model = torch.export.load("{place}/{GRAPH}").module()'])
        graph = model._load(staged / GRAPH, device=self._original.device)
        return lines, _File(_SMALLER, "PyTorch", GRAPH, model.path.stat().st_size, graph, model.numbers)

    def _record(self, model: SmallerModel, own: Assessment, staged: Path) -> dict[str, Any]:
        """Returns what shrink.json says in any case. Copies the files of the original's licence."""
        original, goal = self._original, self._prepared.goal
        name = original.request.origin or (self._library and self._library.origin(original.given))
        source = Source(name) if name and Source(name).is_here else None
        for file in source.licence_files() if source else ():
            shutil.copyfile(file, staged / file.name)
        is_published = bool(source and not source.is_folder)
        title = name if is_published else os.path.basename(os.path.abspath(name or type(original.given).__name__))
        licence = source.licence() if source else {}
        scored = (
            f" The scores are those of {counted(len(own.compared.examples), 'labelled row')}." if own.compared else ""
        )
        compared = f" The distance compares {goal.comparison.text()}." * bool(goal.comparison.outputs)
        threads = f"cpu with {counted(torch.get_num_threads(), 'thread')}"
        where = threads if original.device.type == "cpu" else f"{original.device}, and for ONNX on {threads}"
        return {
            "original": {
                "name": title,
                "is_published": is_published,
                "licence": licence,
                "numbers": self._shown(self._usual),
            },
            "library": self._library.name if self._library and not (staged / GRAPH).exists() else None,
            "bound": model.bound,
            "numbers": self._shown(model.numbers),
            "intervals": model.intervals,
            "changes": model.changes,
            "fault": model.fault,
            "method": f"{self._assessor.rows(own)}{scored}{compared} Times are on {where}.",
        }

    def _shown(self, numbers: dict[str, Any]) -> dict[str, float | None]:
        """Without a loss of the user's, `loss` only repeats the distance."""
        hidden = () if self._original.has_loss else ("loss", "test_loss")
        found = {name: value for name, value in numbers.items() if name not in hidden}
        return {name: None if value is None or not math.isfinite(value) else value for name, value in found.items()}

    # ---- ONNX

    def _write_onnx(self, model: SmallerModel, staged: Path) -> list[_File]:
        """The original with 8 bits is what a user would have without a smaller model."""
        original, form = self._original, self._timer.format
        calls = [
            original.call(batch) for batch in original.batches("train", range(_BATCHES_OF_RANGES), original.most_rows)
        ]
        (staged / _ONNX).parent.mkdir()
        form.write(self._traced(model.path.parent), staged / _ONNX)
        form.quantize(staged / _ONNX, staged / _ONNX_8, calls)
        with tempfile.TemporaryDirectory(dir=staged.parent) as scratch:
            form.write(self._timer.unchanged(), Path(scratch, "whole.onnx"))
            form.quantize(Path(scratch, "whole.onnx"), Path(scratch, "coarse.onnx"), calls)
            sessions = [
                Session(form, file) for file in (Path(scratch, "coarse.onnx"), staged / _ONNX, staged / _ONNX_8)
            ]
        program = self._prepared.space.elastic.program
        served = [Served(session, program) for session in sessions]
        kinds = [(_ORIGINAL, "ONNX, 8 bits", None), (_SMALLER, "ONNX", _ONNX), (_SMALLER, "ONNX, 8 bits", _ONNX_8)]
        if lack := self._assessor.lack_of_coarse(served[1], served[2], has_goal=not model.fault):
            warn(f"{_ONNX_8} is not written, because {lack}.")
            for file in (staged / _ONNX).parent.glob(f"{Path(_ONNX_8).name}*"):
                file.unlink()
            kinds.pop()
        assessed = (self._assessor.of(one, with_test=False) for one in served)
        return [
            _File(*kind, session.bytes, session, own.numbers, own)
            for kind, session, own in zip(kinds, sessions, assessed)
        ]

    def _timed(self, files: list[_File]) -> list[dict[str, Any]]:
        prepared, original, runs = self._prepared, self._original, [file.run for file in files]
        calls = {prepared.timed_rows: prepared.timed}
        if not original.has_batches and all(0 in dims for dims in prepared.space.elastic.program.dynamic):
            calls = {1: original.call(original.typical_rows(1))} | calls
        times = {rows: self._timer.in_turns(runs, call) for rows, call in calls.items()}
        return [
            {"model": file.model, "format": file.format, "file": file.file, "bytes": file.bytes}
            | {
                "numbers": {
                    name: value for name, value in self._shown(file.numbers).items() if not name.startswith("latency")
                }
            }
            | {name: getattr(file.assessment, name, {}) for name in ("intervals", "changes")}
            | {"latency_ms": {str(rows): 1000 * seconds[place] for rows, seconds in times.items()}}
            for place, file in enumerate(files)
        ]


def _save_processor(processor: Any, folder: Path) -> None:
    if processor is not None:
        processor.save_pretrained(folder)


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
