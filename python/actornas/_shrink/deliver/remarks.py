"""Says what the models of a call have gained and lost, and warns of their limits."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ..._client.diagnostics import warn
from ..._client.launcher import ConfigurationError, SearchError
from ..._client.wording import counted, relative
from ..._job.folder import GRAPH
from ..._job.reloading import is_pretrained
from ..distil.distance import AGREEMENT, DISTANCE
from ..libraries import configs
from ..modules import blueprints
from ..report.examination import Findings
from ..request import ONNX_RUNTIME
from ..results import SmallerModel
from ..search import quality
from ..search.designs import UNIFORM
from ..trace.original import Original
from ..trace.preparation import Prepared

_FEW_MINIBATCHES = 100


def require_folder(prepared: Prepared) -> None:
    """Rejects a search whose models the library of the original could not load or use."""
    blueprint, request = prepared.blueprint, prepared.original.request
    is_described = blueprint and (blueprints.has_configs(blueprint) or not configs.roots(request.model))
    if prepared.obstacle or prepared.fault_in_use or not is_described:
        reason = prepared.fault_in_use or "Its config cannot describe a model of that size"
        remedy = " or no --equal-layers" * bool(request.equal_layers)
        raise ConfigurationError(
            f"No {type(request.model).__name__} within this bound would load from a folder. {reason}. "
            f"Try a looser bound{remedy}. In Python, actornas.shrink can return a graph."
        )


def reject_folder(prepared: Prepared, fault: str, model: Path) -> None:
    """Ends the command if a fault shows only in its trained model. In Python, that model is still of use."""
    if prepared.original.request.formats:
        raise SearchError(
            f"No folder is written, because its model would not work: {fault}. "
            f"Try another bound. {relative(model / GRAPH)} has the model as a graph."
        )


def warn_of_limits(prepared: Prepared) -> None:
    """Says before the search what its models will not be able to do."""
    if prepared.obstacle:
        warn_of_graph(prepared, prepared.obstacle)
    if not prepared.blueprint:
        return
    if configs.roots(prepared.original.pristine) and not blueprints.has_configs(prepared.blueprint):
        warn(
            "The model differs from what its config builds, as after a layer was replaced, or the bound needs that. "
            "So the config of a smaller model stays as it is, and from_pretrained cannot load it. "
            "Use actornas.restore or torch.save."
        )
    elif prepared.blueprint.get("own_code") and prepared.original.request.wants_equal_layers:
        warn(
            "No config describes a model within this bound, so its layers get sizes of their own. "
            "After saving, load it by an Auto class with trust_remote_code=True."
        )
    if prepared.fault_in_use:
        warn(f"{prepared.fault_in_use}.")


def warn_of_few_rows(original: Original) -> None:
    rows, needed = original.splits["valid"].size, original.rows_for_goal()
    if rows < needed and not original.has_batches:
        warn(
            f"Only {counted(rows, 'row')} can choose the model, which is too few to see an agreement of "
            f"{original.request.at_least[AGREEMENT]:g}. That needs {needed:,}"
            + (f", and so about {10 * needed:,} different rows in train." if original.data.held_out else " in valid.")
        )


def warn_of_graph(prepared: Prepared, reason: str) -> None:
    model = prepared.original.pristine
    warn(
        f"load() will return a graph and no {type(model).__name__}, because {reason}. "
        "A graph has no training mode and no other methods, and takes only the arguments of the traced call."
        + " So it lacks generate and save_pretrained."
        * is_pretrained(model)
    )


def measured_rows(prepared: Prepared, found: Findings, are_fresh: bool, size: int) -> str:
    """Says on which rows the numbers are measured."""
    rows = counted(size, "batch" if prepared.original.has_batches else "row")
    least = f"{min(found.lengths):,} to " if len({*found.lengths}) > 1 else ""
    lengths = f" of {least}{counted(max(found.lengths), 'token')}" if found.lengths else ""
    role = "have neither trained nor chosen the model" if are_fresh else "have also chosen the model"
    return f"The numbers are those of {rows}{lengths}, which {role}."


def method(prepared: Prepared, calibrated_rows: int) -> Iterator[str]:
    """Says what was read and measured."""
    original = prepared.original
    if prepared.goal.comparison.outputs:
        repair = f" The repair has read {calibrated_rows:,} rows." if calibrated_rows else ""
        yield f"The distance compares {prepared.goal.comparison.text()}.{repair}"
    where = "in ONNX Runtime on cpu" if original.request.latency_runtime == ONNX_RUNTIME else f"on {original.device}"
    bits = ", in 32 bits" * bool(original.types)
    yield f"FLOPs are per row. Latency is for {counted(prepared.timed_rows, 'row')} {where}{bits}."


def gain(prepared: Prepared, model: SmallerModel) -> Iterator[str]:
    if len(model.repaired) == 2 and model.method != UNIFORM:
        name = "loss" if prepared.goal.has_loss else DISTANCE
        yield (
            f"Within {model.bound:g}, the chosen sizes had the {name} {model.repaired['chosen']:#.3g} before "
            f"distillation, and uniform sizes {model.repaired['uniform']:#.3g}."
        )


def listed(numbers: Mapping[str, float | None], names: Iterable[str]) -> str:
    return " and ".join(f"{name} {math.nan if numbers.get(name) is None else numbers[name]:.4g}" for name in names)


def trained_sizes(winners: Mapping[float, Mapping[str, Any]], at_least: Mapping[str, float]) -> str:
    sizes = "; ".join(
        f"{bound:g} of the FLOPs has {listed(winner['numbers'], at_least)}" for bound, winner in winners.items()
    )
    is_least = not quality.shortfall(winners[min(winners)]["numbers"], at_least)
    return f"Of the trained sizes, {sizes}." + " To try a smaller one, pass flops." * is_least


def missed(numbers: Mapping[str, float], usual: Mapping[str, float], at_least: Mapping[str, float]) -> str:
    closest = f"No model has {listed(at_least, at_least)}. The closest one has {listed(numbers, at_least)}."
    if quality.shortfall(usual, at_least):
        return f"{closest} The original has only {listed(usual, at_least)}."
    return f"{closest} Ask for less, or give the call more rows."


def changes(
    model: SmallerModel, layers: Mapping[str, list[int]] | None, kept: int | None, minibatches: int, is_continued: bool
) -> Iterator[str]:
    """Says what a model has lost, if its files list the layers, and which weights it has."""
    if layers:
        narrowed = sum(0 < after < before for before, after in layers.values())
        skipped = f", and skips {counted(len(model.skipped), 'block')}" * bool(model.skipped)
        yield (
            f"Within {model.bound:g}, the chosen model narrows {narrowed} of {counted(len(layers), 'layer')}{skipped}."
        )
    if kept == 0:
        first = "earlier" if is_continued else "repaired"
        yield (
            f"It has the {first} weights, because {counted(minibatches, 'minibatch')} of training gave no better ones."
        )
    elif minibatches < _FEW_MINIBATCHES:
        yield f"It has trained for only {counted(minibatches, 'minibatch')}. More time would give a better model."
    elif kept and kept < minibatches:
        yield f"It has the best validated weights, those of minibatch {kept:,} of {minibatches:,}."


def dropped(bound: float, winner: Mapping[str, Any], entrants: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    for one in entrants:
        if one.get("name") and one["bracket"] == winner["bracket"] and one["minibatches"] and not one["folder"]:
            yield (
                f"Within {bound:g}, {one['name']} was dropped after {counted(one['minibatches'], 'minibatch')}: "
                f"loss {one['numbers']['loss']:#.4g} against {one['leader']:#.4g}."
            )


def remedies(prepared: Prepared, calibrated_rows: int) -> str:
    """Returns those for a ruined model."""
    lacks_rows = calibrated_rows >= 0.9 * prepared.original.splits["train"].size
    found = ["a looser bound", "more time" if prepared.original.request.seconds else "more minibatches"]
    found += ["more rows in train"] * lacks_rows + ["equal_layers=False"] * prepared.has_equal_layers
    return f"Try {', '.join(found[:-1])} or {found[-1]}."


def doubts(prepared: Prepared, model: SmallerModel, early_loss: float | None) -> Iterator[str]:
    numbers = model.numbers
    if prepared.space.elastic.loses_input(frozenset(model.skipped)):
        yield f"ignores one of its inputs, because it skips {model.skipped}. Name one of these blocks in keep."
    if prepared.is_timed and numbers["latency_share"] > 1.05 * model.bound:
        yield (
            f"takes {numbers['latency_share']:.0%} of the time when it is measured again. Its estimate was too low, "
            "or the machine was busy. Try a lower bound."
        )
    elif numbers["latency_share"] > 1.2:
        yield "is slower than the original. Each call has a fixed cost, and some widths suit the processor badly."
    if not prepared.is_timed and (share := numbers[prepared.share_name]) < model.bound / 2:
        yield f"has a share of only {share:.2g}, because its widths have few steps. See which channels stay whole."
    if prepared.goal.has_loss and early_loss and numbers["loss"] - early_loss > 0.1 * abs(early_loss):
        yield (
            f"ends with the loss {numbers['loss']:#.4g}, although a short training reached {early_loss:#.4g}. "
            "It overfits, or the original is a poor teacher. Train for less, or pass distill=None."
        )
