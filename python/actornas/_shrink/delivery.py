"""Loads the models of a finished search, measures their cost, and says what they have lost."""

from __future__ import annotations

import dataclasses
import functools
import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from .._client.diagnostics import warn
from .._client.results import Trials
from .._client.wording import counted
from .._job import front
from .._job.folder import GRAPH, LAYERS, write_latency
from .._job.launch import Launch
from .._job.outputs import agree, outputs
from .._job.reloading import is_pretrained
from .._job.table import with_shares
from .._supernet.flop_counter import flops
from . import blueprints, export, expressible
from .data import widened
from .distance import AGREEMENT, DISTANCE, LOGITS, SIMILARITY
from .elastic import Shape
from .network import Network
from .preparation import Prepared
from .rebuilding import member
from .restoring import read_module, read_tensors_in
from .results import SmallerModel, SmallerModels

_LATENCY_ROUNDS = 15
# A model is ruined if its agreement is nearer to chance than to the original's, or if its vectors are less similar.
_LEAST_AGREEMENT, _LEAST_SIMILARITY = 0.5, 0.7


def has_equal_layers(prepared: Prepared) -> bool:
    """Whether only the default has given all layers of a model of transformers the same sizes."""
    blueprint = prepared.job.blueprint
    return bool(blueprint and blueprint["by_config"]) and prepared.original.request.equal_layers is None


def warn_of_limits(prepared: Prepared) -> None:
    """Says before the search what its models will not be able to do."""
    job = prepared.job
    if prepared.obstacle:
        _warn_of_graph(prepared, prepared.obstacle)
    if not (job.blueprint and job.original):
        return
    if is_pretrained(prepared.original.pristine) and not (job.blueprint["by_config"] or job.blueprint.get("own_code")):
        warn(
            "The model differs from what its config builds, as after a layer was replaced. So the config of a "
            "smaller model stays as it is, and from_pretrained cannot load it. Use actornas.restore or torch.save."
        )
    if prepared.change_on_reload:
        _warn_of_reload("a smaller model", prepared.change_on_reload)
    sizes, model = job.space.elastic.sizes(job.space.elastic.groups, None), prepared.original.pristine
    affected = (name for name in job.original["unused"] if sizes.keys() & {*member(model, name).shape})
    if layers := list(dict.fromkeys(name.rpartition(".")[0] or name for name in affected)):
        warn(
            f"{'loss' if job.has_loss else 'The call of the model'} does not use "
            f"{', '.join(layers[:4])}{' and others' * (len(layers) > 4)}. Such a layer does not "
            "follow the channels that feed it. If you need it, name the layer before it in keep."
        )


def _warn_of_reload(model: str, change: str) -> None:
    warn(f"After save_pretrained and from_pretrained, {model} {change}. Use actornas.restore or torch.save.")


def _warn_of_graph(prepared: Prepared, reason: str) -> None:
    model = prepared.original.pristine
    warn(
        f"load() will return a graph and no {type(model).__name__}, because {reason}. "
        "A graph has no training mode and no other methods, and takes only the arguments of the traced call."
        + " So it lacks generate and save_pretrained."
        * is_pretrained(model)
    )


def _method(prepared: Prepared, calibrated_rows: int) -> Iterator[str]:
    """Says what was read and measured."""
    job, original = prepared.job, prepared.original
    if job.goal.comparison.outputs:
        held = (
            f", on {counted(original.splits['valid'].size, 'batch' if original.has_batches else 'row')} held out of train"
            * bool(original.data.held_out)
        )
        yield f"The distance compares {job.goal.comparison.text()}{held}. The repair has read {calibrated_rows:,} rows."
    bits = ", in 32 bits" * bool(original.types)
    yield f"FLOPs are per row. Latency is for {counted(prepared.timed_rows, 'row')} on {original.device}{bits}."


def models(prepared: Prepared, launch: Launch, trials: Trials, calibrated_rows: int, notes: list[str]) -> SmallerModels:
    notes = [*notes, *_method(prepared, calibrated_rows)]
    original, bounds = prepared.original, prepared.original.request.bounds
    program = prepared.job.space.elastic.program
    best, finals = launch.trained(trials)
    read = functools.partial(export.load, output_form=program.output_form, attributes=program.attributes)
    winners = [front.winner(finals["entrants"], bounds, bound) for bound in bounds]
    paths = [front.folder(best, one["folder"]) / GRAPH for one in winners]
    built = [_module(prepared, path.parent) or (None, read(path, device=original.device)) for path in paths]
    costs = _costs(prepared, [original.module, *(module for _, module in built)])
    found, concerned = [], dict[str, list[str]]()
    # A stored run may have measured in another way, and the rows of the table must compare.
    stored = _layers(best).get("original", {}).get("numbers", {})
    usual = with_shares(
        {**{name: stored.get(name, one) for name, one in prepared.quality.items()}, **costs[0]}, costs[0]
    )
    for bound, winner, path, cost, (build, _) in zip(bounds, winners, paths, costs[1:], built):
        numbers = with_shares({**winner["numbers"], **cost}, costs[0])
        found.append(model := SmallerModel(bound, path, winner.get("name") or "searched", numbers, read))
        if build:
            model._build = build
        write_latency(path.parent, prepared.timed_rows, costs[0]["latency_ms"], cost["latency_ms"])
        for doubt in [*_ruin(prepared, numbers, usual, calibrated_rows), *_doubts(prepared, model, winner["leader"])]:
            concerned.setdefault(doubt, []).append(f"{bound:g}")
        notes += _changes(model, finals.get("kept", {}).get(winner["folder"]), finals["minibatches"])
    notes += (
        f"Within {bound:g}, {one['name']} was dropped after {counted(one['minibatches'], 'minibatch')}: "
        f"loss {one['numbers']['loss']:#.4g} against {one['leader']:#.4g}."
        for bound, winner in zip(bounds, winners)
        for one in finals["entrants"]
        if one.get("name") and one["bracket"] == winner["bracket"] and one["minibatches"] and not one["folder"]
    )
    result = SmallerModels(found, usual, prepared.whole_layers(), trials.folder, notes)
    warnings = [
        f"{'Each model for the bounds' if own[1:] else 'The model for the bound'} {', '.join(own)} {text}"
        for text, own in concerned.items()
    ]
    for text in warnings:
        warn(text)
    result._warnings, result._cluster = [*warnings, *trials.doubts], trials._cluster
    result._has_loss = prepared.job.has_loss
    return result


def _layers(folder: Path) -> Any:
    return json.loads((folder / LAYERS).read_text(encoding="utf-8"))


def _costs(prepared: Prepared, modules: list[Any]) -> list[dict[str, float]]:
    call = prepared.timed
    return [
        {
            "flops": flops(call.repeat, module) / prepared.timed_rows,
            "parameters": sum(one.numel() for one in module.parameters()),
            "latency_ms": 1000 * seconds,
        }
        for module, seconds in zip(modules, export.latencies(modules, call, _LATENCY_ROUNDS))
    ]


def _module(prepared: Prepared, folder: Path) -> tuple[Callable[[Any], Any], Any] | None:
    """Returns the function that builds a result as a module, and a working copy, if that computes what its trace does."""
    original, layers = prepared.original, _layers(folder)
    if prepared.obstacle:
        return None
    shape = Shape(layers["widths"], frozenset(layers["skipped"]))
    recipe = layers.get("module") or blueprints.recipe(prepared.job.blueprint or blueprints.empty(), shape)
    build = functools.partial(read_module, folder, original.pristine, recipe)
    try:
        module = build("cpu")
        copy = original.as_traced(module, original.device)
        if agree(outputs(copy, prepared.small), outputs(_traced(prepared, folder, shape), prepared.small)):
            checks = (recipe["by_config"] or recipe.get("own_code")) and not prepared.change_on_reload
            call = prepared.small.each(lambda one: one.cpu())
            if checks and (change := expressible.reloaded(module, call, original.as_traced, recipe)):
                _warn_of_reload(f"the model in {folder}", change)
            return build, copy
        fault = "computes something else"
    except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
        fault = f"fails with {error!r:.200}"
    _warn_of_graph(prepared, f"the module with the tensors in {folder} {fault}")
    return None


def _traced(prepared: Prepared, folder: Path, shape: Shape) -> Any:
    """Returns the model in a folder as its trace computes it. That loads far sooner than the file of its graph."""
    elastic, program = prepared.free.elastic, prepared.free.elastic.program
    elastic = prepared.job.space.elastic if shape.skipped <= {*prepared.job.space.elastic.blocks} else elastic
    variant, tensors = elastic.variant(shape), widened(read_tensors_in(folder))
    tensors = {name: tensors.get(name, program.tensors[name]) for name in variant.cuts}
    part = dataclasses.replace(program, tensors=tensors, steps=variant.steps, outputs=variant.outputs)
    return Network.sharing(part, prepared.original.device)


def _changes(model: SmallerModel, kept: int | None, minibatches: int) -> Iterator[str]:
    """Says what a model has lost, if its files list the layers, and which weights it has."""
    if layers := _layers(model.path.parent).get("layers"):
        narrowed = sum(0 < after < before for before, after in layers.values())
        skipped = f", and skips {counted(len(model.skipped), 'block')}" * bool(model.skipped)
        yield f"Within {model.bound:g}, the chosen model narrows {narrowed} of {counted(len(layers), 'layer')}{skipped}."
    if kept == 0:
        yield f"It has the repaired weights, because {counted(minibatches, 'minibatch')} of training gave no better ones."
    elif kept and kept < minibatches:
        yield f"It has the best validated weights, those of minibatch {kept:,} of {minibatches:,}."


def _ruin(
    prepared: Prepared, numbers: dict[str, float], usual: dict[str, float], calibrated_rows: int
) -> Iterator[str]:
    """A model whose own loss is as good as the original's may differ from it."""
    job = prepared.job
    if job.has_loss and numbers["loss"] <= usual["loss"] + 0.1 * abs(usual["loss"]):
        return
    chance = 1 / max([2, *(one.channels for one in job.goal.comparison.outputs if one.kind == LOGITS)])
    if (numbers.get(AGREEMENT, 1) - chance) / (1 - chance) < _LEAST_AGREEMENT:
        lost = f"it agrees with the original in only {numbers[AGREEMENT]:.0%} of its answers"
    elif numbers.get(SIMILARITY, 1) < _LEAST_SIMILARITY:
        lost = f"its vectors have a similarity of only {numbers[SIMILARITY]:.2f} with the original's"
    elif not (job.has_loss or {AGREEMENT, SIMILARITY} & numbers.keys()) and numbers.get(DISTANCE, 0) > 0.5:
        lost = f"its squared error is {numbers[DISTANCE]:.0%} of the variance of the original's values"
    else:
        return
    lacks_rows = calibrated_rows >= 0.9 * prepared.original.splits["train"].size
    remedies = ["a looser bound", "more time" if prepared.original.request.seconds else "more minibatches"]
    remedies += ["more rows in train"] * lacks_rows + ["equal_layers=False"] * has_equal_layers(prepared)
    yield f"is probably ruined: {lost}. Try {', '.join(remedies[:-1])} or {remedies[-1]}."


def _doubts(prepared: Prepared, model: SmallerModel, early_loss: float | None) -> Iterator[str]:
    job, numbers = prepared.job, model.numbers
    if job.space.elastic.loses_input(frozenset(model.skipped)):
        yield f"ignores one of its inputs, because it skips {model.skipped}. Name one of these blocks in keep."
    if job.timed and numbers["latency_share"] > 1.05 * model.bound:
        yield f"takes {numbers['latency_share']:.0%} of the time when it is measured again. Was the machine busy?"
    elif numbers["latency_share"] > 1.2:
        yield "is slower than the original. Each call has a fixed cost, and some widths suit the processor badly."
    if not job.timed and (share := numbers[job.share_name]) < model.bound / 2:
        yield f"has a share of only {share:.2g}, because its widths have few steps. See which channels stay whole."
    if job.has_loss and early_loss and numbers["loss"] - early_loss > 0.1 * abs(early_loss):
        yield (
            f"ends with the loss {numbers['loss']:#.4g}, although a short training reached {early_loss:#.4g}. "
            "It overfits, or the original is a poor teacher. Train for less, or pass distill=None."
        )
