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
from ..._client.wording import counted, relative
from ..._job import front, reference
from ..._job.folder import GRAPH, OUTPUTS, write_latency
from ..._job.outputs import agree, outputs
from ..._job.table import with_shares
from ..._supernet.flop_counter import flops
from ..._supernet.torch_tensors import to_device
from .. import libraries
from ..modules import blueprints
from ..modules.restoring import read_module, write_unused
from ..results import SmallerModel, SmallerModels
from ..search import quality
from ..search.latency import Timer
from ..search.space import Space
from ..split.data import widened
from ..trace.network import Network
from ..trace.preparation import Prepared, traced_names
from ..user_types import Model
from . import export, model_files, remarks
from .last_numbers import LastNumbers
from .saving import Saver


def models(
    prepared: Prepared,
    timer: Timer,
    space: Space,
    trials: Trials,
    trained: tuple[Path, dict[str, Any]],
    calibrated_rows: int | None,
    notes: list[str],
) -> SmallerModels:
    """`calibrated_rows` is None if the models of an earlier run have trained on."""
    notes = [*notes, *remarks.method(prepared, calibrated_rows or 0)]
    original, program = prepared.original, prepared.space.elastic.program
    best, finals = trained
    read = functools.partial(export.load, output_form=program.output_form, attributes=program.attributes)
    at_least = prepared.at_least
    bounds = model_files.layers_in(best)["bounds"] if at_least or original.request.amounts else original.request.bounds
    by_bound = {bound: front.winner(finals["entrants"], bounds, bound) for bound in bounds}
    if at_least:
        bounds = [quality.chosen([(bound, winner["numbers"]) for bound, winner in by_bound.items()], at_least)]
        notes = [remarks.trained_sizes(by_bound, at_least), *notes]
    winners = [by_bound[bound] for bound in bounds]
    paths = [front.folder(best, winner["folder"]) / GRAPH for winner in winners]
    last, built, measured = LastNumbers(prepared), [], []
    for bound, winner, path in zip(bounds, winners, paths):
        build, loaded = _module(prepared, path.parent) or (None, read(path, device=original.device))
        measured.append(last.of(bound, loaded, not build, winner["numbers"]))
        built.append((build, original.as_traced(loaded, original.device) if build else loaded))
    costs = _costs(prepared, timer, [module for _, module in built], [path.parent for path in paths])
    found, concerned = [], dict[str, list[str]]()
    usual = with_shares({**last.of_original(), **costs[0]}, costs[0])
    saver = Saver(prepared, timer, usual, functools.partial(_traced, prepared))
    for bound, winner, path, own, cost, (build, _) in zip(bounds, winners, paths, measured, costs[1:], built):
        numbers = with_shares({**own, **cost}, costs[0])
        found.append(model := SmallerModel(bound, path, winner.get("name") or "searched", numbers, read))
        model._save = saver.save
        if build:
            model._build = build
        write_latency(path.parent, prepared.timed_rows, costs[0]["latency_ms"], cost["latency_ms"])
        for doubt in [
            *remarks.ruin(prepared, numbers, usual, calibrated_rows or 0),
            *remarks.doubts(prepared, model, winner["leader"]),
        ]:
            concerned.setdefault(doubt, []).append(f"{bound:g}")
        model.repaired = _repaired(space, trials, bound, path.parent)
        notes += remarks.gain(prepared, model)
        notes += remarks.changes(
            model,
            model_files.layers_in(path.parent).get("layers"),
            finals.get("kept", {}).get(winner["folder"]),
            finals["minibatches"],
            is_continued=calibrated_rows is None,
        )
    notes += (
        f"Within {bound:g}, {entrant['name']} was dropped after {counted(entrant['minibatches'], 'minibatch')}: "
        f"loss {entrant['numbers']['loss']:#.4g} against {entrant['leader']:#.4g}."
        for bound, winner in zip(bounds, winners)
        for entrant in finals["entrants"]
        if entrant.get("name")
        and entrant["bracket"] == winner["bracket"]
        and entrant["minibatches"]
        and not entrant["folder"]
    )
    result = SmallerModels(found, usual, prepared.whole_layers(), trials.folder, notes)
    warnings = last.warnings + [
        f"{'Each model for the bounds' if own[1:] else 'The model for the bound'} {', '.join(own)} {text}"
        for text, own in concerned.items()
    ]
    if at_least and quality.shortfall(found[0].numbers, at_least):
        warnings.insert(0, remarks.missed(found[0], usual, at_least))
    for text in warnings:
        warn(text)
    result._warnings, result._cluster = [*warnings, *trials.doubts], trials._cluster
    result._has_loss = prepared.goal.has_loss
    return result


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


def _traced(prepared: Prepared, folder: Path) -> Network:
    """Returns the model in a folder as its trace computes it. That loads far sooner than the file of its graph."""
    elastic, program, shape = prepared.free.elastic, prepared.free.elastic.program, model_files.shape_in(folder)
    elastic = prepared.space.elastic if shape.skipped <= {*prepared.space.elastic.blocks} else elastic
    variant, tensors = elastic.variant(shape), widened(model_files.tensors_in(folder))
    tensors = {name: tensors.get(name, program.tensors[name]) for name in variant.cuts}
    part = dataclasses.replace(program, tensors=tensors, steps=variant.steps, outputs=variant.outputs)
    return Network.sharing(part, prepared.original.device)
