"""Loads the models of a finished search, and measures their cost."""

from __future__ import annotations

import dataclasses
import functools
import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch

from ..._client.diagnostics import warn
from ..._client.launcher import SearchError
from ..._client.results import Trials
from ..._client.wording import relative
from ..._job import front, reference
from ..._job.folder import GRAPH, OUTPUTS, write_latency
from ..._job.outputs import agree, outputs
from ..._job.table import with_shares
from ..._supernet.flop_counter import flops
from ..._supernet.torch_tensors import to_device
from .. import libraries
from ..labelled.scoring import Scoring
from ..modules import blueprints
from ..modules.restoring import read_module, write_unused
from ..report.assessor import Assessor
from ..results import SmallerModel, SmallerModels
from ..search.latency import Timer
from ..search.space import Space
from ..split.data import widened
from ..trace.network import Network
from ..trace.preparation import Prepared, traced_names
from ..user_types import Model
from . import export, model_files, remarks
from .last_numbers import LastNumbers
from .saving import Saver


@dataclasses.dataclass(frozen=True)
class _Loaded:
    """The winner of one bound.

    Attributes:
        entrant: its entry of finals.json.
        build: builds it as a module of the user's class, unless it is only a graph.
        traced: the module as the trace runs it.
    """

    bound: float
    entrant: dict[str, Any]
    path: Path
    build: Callable[[torch.device | str], torch.nn.Module] | None
    module: torch.nn.Module
    traced: torch.nn.Module


def models(
    prepared: Prepared,
    timer: Timer,
    scoring: Scoring | None,
    space: Space,
    trials: Trials,
    trained: tuple[Path, dict[str, Any]],
    calibrated_rows: int | None,
    notes: list[str],
) -> SmallerModels:
    """`calibrated_rows` is None if the models of an earlier run have trained on."""
    request, program, (best, finals) = prepared.original.request, prepared.space.elastic.program, trained
    layers = model_files.layers_in(best)
    read = functools.partial(export.load, output_form=program.output_form, attributes=program.attributes)
    bounds = layers["bounds"] if request.seeks_quality or request.amounts else request.bounds
    winners = {bound: front.winner(finals["entrants"], bounds, bound) for bound in bounds}
    folders = {bound: front.folder(best, winner["folder"]) for bound, winner in winners.items()}
    assessor = Assessor(prepared, scoring, layers)
    choice = assessor.choice(winners, lambda bound: _traced(prepared, folders[bound]))
    if choice:
        bounds = [choice.bound]
        choice.write(best)
    loaded = [_load(prepared, bound, winners[bound], folders[bound] / GRAPH, read) for bound in bounds]
    costs = _costs(prepared, timer, [one.traced for one in loaded], [one.path.parent for one in loaded])

    last, found, first, concerned = LastNumbers(prepared, assessor.examiner), [], [], dict[str, list[str]]()
    assessed = [assessor.of(one.traced, last.as_measured(one.module, not one.build)) for one in loaded]
    usual = with_shares({**assessed[0].of_original(), **last.of_original(), **costs[0]}, costs[0])
    saver = Saver(prepared, timer, assessor, usual, functools.partial(_traced, prepared))
    notes = [assessor.rows(assessed[0]), *notes, *remarks.method(prepared, calibrated_rows or 0)]
    for one, own, cost in zip(loaded, assessed, costs[1:]):
        measured, folder = last.of(one.bound, one.module, not one.build, one.entrant["numbers"], own), one.path.parent
        numbers = with_shares({**measured, **cost}, costs[0])
        found.append(model := SmallerModel(one.bound, one.path, one.entrant.get("name") or "searched", numbers, read))
        model._save, model.intervals, model.changes = functools.partial(saver.save, own), own.intervals, own.changes
        if one.build:
            model._build = one.build
        if request.trimming:
            model.tokenizer = request.trimming.tokenizer
            _store_tokenizer(model.tokenizer, folder)
        model.repaired = _repaired(space, trials, one.bound, folder)
        model.fault = assessor.fault(own, model, one.entrant["numbers"], choice, calibrated_rows or 0)
        write_latency(folder, prepared.timed_rows, costs[0]["latency_ms"], cost["latency_ms"])
        of_original = {name: usual[name] for name in own.numbers | prepared.quality if name in usual}
        first += assessor.write(folder, own, model, measured, of_original)
        for doubt in [*assessor.doubts(own, model), *remarks.doubts(prepared, model, one.entrant["leader"])]:
            concerned.setdefault(doubt, []).append(f"{one.bound:g}")
        kept, sizes = finals.get("kept", {}).get(one.entrant["folder"]), model_files.layers_in(folder).get("layers")
        notes += remarks.gain(prepared, model)
        notes += remarks.changes(model, sizes, kept, finals["minibatches"], is_continued=calibrated_rows is None)
    notes += (note for one in loaded for note in remarks.dropped(one.bound, one.entrant, finals["entrants"]))

    notes = [*first[:1], *([choice.note] if choice else []), *first[1:], *notes]
    result = SmallerModels(found, usual, prepared.whole_layers(), trials.folder, notes)
    warnings = last.warnings + [
        f"{'Each model for the bounds' if own[1:] else 'The model for the bound'} {', '.join(own)} {text}"
        for text, own in concerned.items()
    ]
    if not (request.formats or all(model.fault for model in found)):  # or else an error names the faults
        warnings[:0] = [model.fault for model in found if model.fault]
    for text in warnings:
        warn(text)
    result._warnings, result._cluster = [*warnings, *trials.doubts], trials._cluster
    result._has_loss = prepared.goal.has_loss
    return result


def _load(prepared: Prepared, bound: float, entrant: dict[str, Any], path: Path, read: Callable[..., Any]) -> _Loaded:
    original = prepared.original
    build, module = _module(prepared, path.parent) or (None, read(path, device=original.device))
    return _Loaded(
        bound, entrant, path, build, module, original.as_traced(module, original.device) if build else module
    )


def _costs(prepared: Prepared, timer: Timer, modules: list[Model], folders: list[Path]) -> list[dict[str, float]]:
    """Returns the costs of the original, and of some results."""
    original = prepared.original
    networks = (_traced(prepared, folder) if timer.is_onnx else module for module, folder in zip(modules, folders))
    return [
        {
            "flops": flops(prepared.timed.repeat, module) / prepared.timed_rows,
            "parameters": sum(parameter.numel() for parameter in module.parameters()),
            "latency_ms": 1000 * seconds,
        }
        for module, seconds in zip([original.usual(), *modules], timer.seconds(zip(modules, networks)))
    ]


def _repaired(space: Space, trials: Trials, bound: float, folder: Path) -> dict[str, float]:
    """Returns the loss of two final candidates."""
    wanted = {"chosen": json.loads((folder / "architecture.json").read_text(encoding="utf-8"))}
    wanted |= {"uniform": space.design(bound)} if space.fits(bound, ()) else {}
    return {
        name: row["loss"]
        for name, choices in wanted.items()
        for row in trials
        if row["stage"] == "derivation" and row.get("loss") is not None and choices.items() <= row.items()
    }


def _module(
    prepared: Prepared, folder: Path
) -> tuple[Callable[[torch.device | str], torch.nn.Module], torch.nn.Module] | None:
    """Returns the function that builds a result as a module, and that module, if that computes what its trace does."""
    original, layers = prepared.original, model_files.layers_in(folder)
    if prepared.obstacle:
        return None
    recipe = layers.get("module") or blueprints.recipe(
        prepared.blueprint or blueprints.empty(), model_files.shape_in(folder)
    )
    build = functools.partial(read_module, folder, original.given, recipe)
    try:
        module = build("cpu")
        found = outputs(original.as_traced(module, original.device), prepared.small)
        fault = "" if agree(found, outputs(_traced(prepared, folder), prepared.small)) else "computes something else"
    except (SearchError, OSError, MemoryError):
        raise
    except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
        fault = f"fails with {error!r:.200}"
    if fault:
        reason = f"the module with the tensors in {relative(folder)} {fault}"
        remarks.reject_folder(prepared, reason, folder)
        remarks.warn_of_graph(prepared, reason)
        return None
    call, name = prepared.small.each(lambda tensor: tensor.cpu()), f"the model in {relative(folder)}"
    has_configs = blueprints.has_configs(recipe)
    if not prepared.fault_in_use and (
        limit := libraries.fault(module, original.given, call, original.as_traced, has_configs, name)
    ):
        remarks.reject_folder(prepared, limit, folder)
        warn(f"{limit}.")
    if os.access(folder, os.W_OK):  # a stored run may be read-only
        _store_outputs(prepared, folder, module)
        write_unused(folder, original.given, traced_names(original, prepared.space.elastic))
    return build, module.to(original.device)


def _store_outputs(prepared: Prepared, folder: Path, module: torch.nn.Module) -> None:
    """A worker cannot do that, because it lacks the model's class."""
    original = prepared.original
    if not (folder / OUTPUTS).exists():
        train = dataclasses.replace(original.data, widens=False).splits()["train"]
        batch = to_device(
            train.take(train.rows_of(0, 0, original.data.batch_size)[: original.checked_rows]), torch.device("cpu")
        )
        reference.write(folder, module, lambda copy: original.task.loss(copy, batch))


def _store_tokenizer(tokenizer: Any, folder: Path) -> None:
    """A model from `restore` needs it. A stored run may be read-only."""
    if os.access(folder, os.W_OK) and not (folder / "tokenizer" / "tokenizer.json").exists():
        tokenizer.save_pretrained(folder / "tokenizer")


def _traced(prepared: Prepared, folder: Path) -> Network:
    """Returns the model in a folder as its trace computes it. That loads far sooner than the file of its graph."""
    elastic, program, shape = prepared.free.elastic, prepared.free.elastic.program, model_files.shape_in(folder)
    elastic = prepared.space.elastic if shape.skipped <= {*prepared.space.elastic.blocks} else elastic
    variant, tensors = elastic.variant(shape), widened(model_files.tensors_in(folder))
    tensors = {name: tensors.get(name, program.tensors[name]) for name in variant.cuts}
    part = dataclasses.replace(program, tensors=tensors, steps=variant.steps, outputs=variant.outputs)
    return Network.sharing(part, prepared.original.device)
