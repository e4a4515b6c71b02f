"""Writes a smaller model as a folder that works without this package, loads it again, and measures each file."""

from __future__ import annotations

import dataclasses
import json
import math
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch

from ..._client.diagnostics import warn
from ..._client.launcher import SearchError
from ..._client.wording import counted
from ..._job.copies import own_generators
from ..._job.folder import GRAPH
from ..._job.threads import free_threads
from .. import libraries, packages, runtimes
from ..libraries import folders, layout, serving, unequal_layers
from ..report.assessment import Assessment
from ..report.assessor import Assessor
from ..results import SmallerModel
from ..search.latency import Timer
from ..source import Source
from ..trace.network import Network
from ..trace.preparation import Prepared
from . import card, destination
from .card import SavedModel
from .onnx_files import Served, Session, weights_of

# The hub has the file with 8 bits under both names. Transformers.js asks for the second.
_ONNX, _ONNX_8, _QUANTIZED = "onnx/model.onnx", "onnx/model_int8.onnx", "onnx/model_quantized.onnx"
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
        request = self._original.request
        destination.require_free(folder, overwrite)
        onnx = onnx or request.needs_onnx
        packages.require("ONNX", *packages.ONNX * onnx)
        processor = request.reader if request.trimming or processor is None else processor
        try:
            with (
                own_generators(),
                free_threads(request.quiet),
                torch.no_grad(),
                destination.replacing(folder) as staged,
            ):
                files, lines = self._fill(staged, model, own, processor, onnx)
        except SearchError:
            raise
        except Exception as error:  # the libraries have their own types for a full disk
            raise SearchError(
                f"The model cannot be saved: {error!r:.300}. {folder} is unchanged, and {model.path} has the graph."
            ) from error
        return SavedModel(folder, files, folders.lines_at(lines, folder))

    def _fill(
        self, staged: Path, model: SmallerModel, own: Assessment, processor: Any, onnx: bool
    ) -> tuple[list[dict[str, Any]], list[str]]:
        """Writes all files. Returns their measurements, and the lines that load them."""
        original, source = self._original, self._source()
        module, trimming = model.load(), original.request.trimming
        lines, smaller = self._write(model, module, staged, processor, source)
        size = sum(
            parameter.nbytes for parameter in (trimming.given if trimming else original.request.model).parameters()
        )
        files = [_File(_ORIGINAL, "PyTorch", None, size, original.usual(), self._usual)]
        files.append(dataclasses.replace(smaller, assessment=own))
        record = self._record(model, own, staged, source)
        if onnx:
            try:
                files += self._write_onnx(model, module, staged, processor)
            except Exception as error:
                raise SearchError(
                    f"The export to ONNX fails, so nothing is saved: {error!r:.300}. Try without ONNX."
                ) from error
            files.sort(key=lambda file: file.model)
            record["onnx"] = {"inputs": [*files[-1].run.inputs], "outputs": files[-1].run.outputs}
            session = f'session = onnxruntime.InferenceSession("{folders.PLACE}/{files[-1].file}")'
            lines = [*lines, "import onnxruntime", session]

        served = self._served(module, staged, record)
        runtimes.require(original.request.runtimes, served)
        record["runtimes"] = [runtime.name for runtime in runtimes.ALL if not runtime.obstacle(served)]
        contents = {*destination.files_in(staged), "README.md", destination.RECORD}
        record.update(files=self._timed(files), contents=sorted(contents))
        text = card.card(record, folders.lines_at(lines, staged.name), served, source.card() if source else {})
        (staged / "README.md").write_text(text, encoding="utf-8")
        (staged / destination.RECORD).write_text(json.dumps(record, indent=2) + "\n", encoding="utf-8")
        return record["files"], lines

    def _source(self) -> Source | None:
        """Returns the original's files, if this machine still has them."""
        request = self._original.request
        source = request.origin or (self._library and self._library.origin(self._original.given))
        return source if source and source.is_here else None

    def _served(self, module: torch.nn.Module, staged: Path, record: dict[str, Any]) -> runtimes.Folder:
        original = self._original
        return dataclasses.replace(
            serving.described(module, bool(original.request.trimming)),
            library=record["library"],
            has_equal_layers=not unequal_layers.are_in(staged),
            has_code=any(staged.glob("*.py")),
            keeps_heads=serving.keeps_heads(module, original.given),
            onnx=record.get("onnx", {}).get("inputs"),
            path=staged.name,
        )

    # ---- PyTorch

    def _write(
        self, model: SmallerModel, module: torch.nn.Module, staged: Path, processor: Any, source: Source | None
    ) -> tuple[list[str], _File]:
        """Returns the lines that load the folder, and what they have loaded."""
        original, call = self._original, self._prepared.small.each(torch.Tensor.cpu)
        if self._library and model._build:
            writer = folders.Writer(self._library, processor, call, original.as_traced, bool(original.request.trimming))
            lines, loaded = writer.write(module, staged, source)
            size = sum(file.stat().st_size for file in staged.rglob("*.safetensors"))
            found = original.as_traced(loaded, original.device)
            return lines, _File(_SMALLER, "PyTorch", "model.safetensors", size, found, model.numbers)
        shutil.copyfile(model.path, staged / GRAPH)
        if processor is not None:
            processor.save_pretrained(staged)
            layout.clean(staged, bool(original.request.trimming))
        layout.copy_terms(source.small_files() if source else {}, staged)
        folders.run(lines := ["import torch", f'model = torch.export.load("{folders.PLACE}/{GRAPH}").module()'], staged)
        graph = model._load(staged / GRAPH, device=original.device)
        return lines, _File(_SMALLER, "PyTorch", GRAPH, model.path.stat().st_size, graph, model.numbers)

    def _record(self, model: SmallerModel, own: Assessment, staged: Path, source: Source | None) -> dict[str, Any]:
        """Returns what shrink.json says in any case."""
        original, goal = self._original, self._prepared.goal
        title = original.title
        licence = {key: value for key, value in (source.card() if source else {}).items() if key.startswith("license")}
        scored = (
            f" The scores are those of {counted(len(own.compared.examples), 'labelled row')}." if own.compared else ""
        )
        compared = f" The distance compares {goal.comparison.text()}." * bool(goal.comparison.outputs)
        threads = f"cpu with {counted(torch.get_num_threads(), 'thread')}"
        where = threads if original.device.type == "cpu" else f"{original.device}, and for ONNX on {threads}"
        return {
            "original": {
                "name": title,
                "is_published": bool(source and not source.is_folder),
                "revision": source.commit if source else None,
                "base": source.base.title if source and source.base is not source else None,
                "licence": licence,
                "numbers": self._shown(self._usual),
            },
            "library": self._library.name if self._library and not (staged / GRAPH).exists() else None,
            "command": original.request.text(title),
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

    def _write_onnx(self, model: SmallerModel, module: torch.nn.Module, staged: Path, processor: Any) -> list[_File]:
        """The original's files are what a user would have without a smaller model."""
        original, form = self._original, self._timer.format
        calls = [
            original.call(batch) for batch in original.batches("train", range(_BATCHES_OF_RANGES), original.most_rows)
        ]

        def written(own: torch.nn.Module, network: Callable[[], Network], folder: Path) -> list[Session]:
            (folder / _ONNX).parent.mkdir()
            if form.has_interface and model._build:
                form.write_module(original.as_traced(own), folder / _ONNX, processor)
            else:
                form.write(network(), folder / _ONNX)
            form.quantize(folder / _ONNX, folder / _ONNX_8, calls)
            return [Session(form, folder / name) for name in (_ONNX, _ONNX_8)]

        with tempfile.TemporaryDirectory(dir=staged.parent) as scratch:
            sessions = written(original.untrimmed, self._timer.unchanged, Path(scratch))
        sessions += written(module, lambda: self._traced(model.path.parent), staged)
        served = [Served(session, self._prepared.space.elastic.program) for session in sessions]
        kinds: list[tuple[str, str, str | None]] = [(_ORIGINAL, "ONNX", None), (_ORIGINAL, "ONNX, 8 bits", None)]
        kinds += [(_SMALLER, "ONNX", _ONNX), (_SMALLER, "ONNX, 8 bits", _ONNX_8)]
        if lack := self._assessor.lack_of_coarse(served[2], served[3], has_goal=not model.fault):
            warn(f"{_ONNX_8} is not written, because {lack}.")
            for file in (staged / _ONNX).parent.glob(f"{Path(_ONNX_8).name}*"):
                file.unlink()
            kinds.pop()
        _prepare_for_browsers(staged)
        assessed = (
            self._assessor.of(one, with_test=False, is_original=kind[0] == _ORIGINAL)
            for kind, one in zip(kinds, served)
        )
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


def _prepare_for_browsers(folder: Path) -> None:
    """Unless its part of the config says otherwise, Transformers.js loads one file with 8 bits."""
    large = {file.name: 1 for file in (folder / _ONNX, folder / _ONNX_8) if weights_of(file).exists()}
    settings: dict[str, Any] = {"use_external_data_format": large} if large else {}
    if (folder / _ONNX_8).exists() and Path(_ONNX_8).name not in large:
        folders.link(folder / _ONNX_8, folder / _QUANTIZED)
    else:
        settings["dtype"] = "int8" if (folder / _ONNX_8).exists() else "fp32"
    layout.edit(folder / "config.json", lambda own: own | ({layout.OF_BROWSERS: settings} if settings else {}))
