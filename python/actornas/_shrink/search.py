"""Runs the search of shrink() through nas, and measures its models."""

from __future__ import annotations

import contextlib
import functools
import hashlib
import json
from collections.abc import Callable, Iterator, Mapping
from datetime import timedelta
from pathlib import Path
from time import monotonic
from typing import Any

from .._client import configuration
from .._client.diagnostics import warn
from .._client.fingerprint import fingerprint
from .._client.launcher import SearchError
from .._client.results import Trials, load
from .._client.status_line import step
from .._client.wording import counted
from .._job import front, reloading, screen
from .._job.folder import GRAPH, LAYERS, write_latency
from .._job.launch import Kind, Launch
from .._job.outputs import agree, outputs
from .._job.reloading import is_pretrained
from .._job.table import with_shares
from .._supernet.flop_counter import flops
from .._supernet.torch_tensors import bytes_of
from . import blueprints, export
from .elastic import Shape
from .job import BOUND
from .preparation import SIZES, Preparation
from .restoring import read_module
from .results import SmallerModel, SmallerModels
from .search_space import SIZE

# The module is an alias, which stored searches and older nodes have too.
_KIND = Kind("shrink", "actornas.shrink_job")
_LATENCY_ROUNDS = 15
_TRIALS_PER_EPOCH = 20
# More trials would fit the one batch that all of them read, and leave less time for distillation.
_TRIALS_PER_DECISION = 10
_MOST_EPOCHS = 30


def stored_decisions(keys: Mapping[str, Any], cluster: str | None) -> set[str] | None:
    """Returns the names of the decisions of the run that a call names, if it exists."""
    name = keys.get("run.id")
    run = name if cluster else Path(keys.get("run.directory", "runs"), str(name)).absolute()
    if name and (cluster or Path(str(run)).exists()):
        with contextlib.suppress(SearchError, LookupError):
            return {one["name"] for one in load(str(run), cluster=cluster)._shown["decisions"]}
    return None


def _changes(model: SmallerModel) -> Iterator[str]:
    """Says what a model has lost, if its files list the layers."""
    if layers := json.loads(model.path.with_name(LAYERS).read_text(encoding="utf-8")).get("layers"):
        narrowed = sum(0 < after < before for before, after in layers.values())
        skipped = f", and skips {counted(len(model.skipped), 'block')}" * bool(model.skipped)
        yield f"Within {model.bound:g}, the chosen model narrows {narrowed} of {counted(len(layers), 'layer')}{skipped}."


class Shrinking:
    """One call of shrink(), after its preparation."""

    def __init__(self, prepared: Preparation, bounds: list[float], learning_rate: float | None, quiet: bool) -> None:
        self._prepared, self._job, self._bounds, self._quiet = prepared, prepared.job, bounds, quiet
        self._elastic = self._job.space.elastic
        self._yardsticks = {bound: prepared.yardsticks(bound) for bound in bounds}
        self._given_rate = learning_rate
        self._launch = Launch(_KIND, self._job, prepared.device, quiet)
        self._job.bounds = bounds
        if prepared.obstacle:
            self._warn_of_graph(prepared.obstacle)
        elif self._job.blueprint and self._job.original:
            self._warn_of_limits(self._job.blueprint, list(self._job.original["unused"]))

    def _warn_of_limits(self, blueprint: blueprints.Blueprint, unused: list[str]) -> None:
        if is_pretrained(self._prepared.pristine) and not blueprint["by_config"]:
            warn(
                "The model differs from what its config builds, as after a layer was replaced. So the config of a "
                "smaller model stays as it is, and from_pretrained cannot load it. Use actornas.restore or torch.save."
            )
        if self._prepared.change_on_reload:
            self._warn_of_reload("a smaller model", self._prepared.change_on_reload)
        if layers := list(dict.fromkeys(name.rpartition(".")[0] or name for name in unused)):
            warn(
                f"loss does not use {', '.join(layers[:4])}{' and others' * (len(layers) > 4)}. Such a layer does not "
                "follow the channels that feed it. If you need it, name the layer before it in keep."
            )

    @staticmethod
    def _warn_of_reload(model: str, change: str) -> None:
        warn(f"After save_pretrained and from_pretrained, {model} {change}. Use actornas.restore or torch.save.")

    def _warn_of_graph(self, reason: str) -> None:
        warn(
            f"load() will return a graph and no {type(self._prepared.pristine).__name__}, because {reason}. "
            "A graph has no training mode and no other methods, and takes only the arguments that loss passes."
            + " So it lacks generate and save_pretrained." * is_pretrained(self._prepared.pristine)
        )

    def run(self, given: Mapping[str, Any], deadline: float | None, cluster: str | None) -> SmallerModels:
        groups, blocks = counted(len(self._elastic.groups), "group"), counted(len(self._elastic.blocks), "block")
        scope = f"The search can narrow {groups} of channels, and skip {blocks}. {self._prepared.whole()}"
        self._launch.say("\n".join(screen.wrapped(scope, ending=" ... See result.whole.")))
        # Each model is traced again and loaded twice, which nas does not foresee.
        closing = len(self._bounds) * 0.6 * self._prepared.tracing_seconds + self._prepared.measuring_seconds / 2
        bound = sorted(self._bounds)[(len(self._bounds) - 1) // 2]
        # No measured time may choose the rate, because a repeated call must continue with the same one.
        *_, middle = [self._job.space.uniform(bound)] if self._job.timed else self._yardsticks[bound].values()
        with step("choosing the learning rate", self._quiet):
            self._job.learning_rate = self._given_rate or self._prepared.learning_rate(middle)
        self._job.rate_size = None if self._given_rate else middle[SIZE]
        keys = self._keys() | dict(given)
        stem = self._stem(keys, cluster)
        if deadline is not None:
            keys["budget.time"] = timedelta(seconds=max(1, round(deadline - monotonic() - closing)))
        recipe = f"with distill={self._job.task.distill!r} and learning_rate={self._job.learning_rate:g}"
        recipe += ". The training loss includes that of the distillation" * bool(self._job.task.distill)
        self._prepared.free()
        trials = self._launch.search(keys, stem, cluster, recipe)
        with step("measuring the chosen models", self._quiet):
            models = self._models(trials)
        if not self._quiet:
            print(models._text(warnings=()), flush=True)  # they have just been raised
        return models

    def _keys(self) -> dict[str, Any]:
        job, bounds = self._job, self._bounds
        starts = [
            {**choices, "nas": {"name": name}} for own in self._yardsticks.values() for name, choices in own.items()
        ]
        # The decisions depend on no measured time, so that a repeated call continues its run.
        decisions = job.space.decisions(SIZES if job.timed else bounds)
        return {
            "evaluation.kind": "supernet",
            "search-space.decisions": configuration.decisions(decisions),
            "objectives": configuration.goals({"loss": "min", BOUND: "min"}),
            "constraints": configuration.limits({job.share_name: {"max": max(bounds)}}),
            "yardstick": job.space.uniform(1.0),
            "start-with": starts,
            "search.pretrained": True,
            "search.controller-steps": _TRIALS_PER_EPOCH,
            "search.epochs": min(
                _MOST_EPOCHS, len(bounds) + len(decisions) * _TRIALS_PER_DECISION // _TRIALS_PER_EPOCH
            ),
            "search.final-samples": 1 + 6 * len(bounds),
            "finals.bounds": bounds,
            "finals.candidates": 4,
            "finals.halving-share": 0.2,
        }

    def _stem(self, keys: Mapping[str, Any], cluster: str | None) -> str:
        """Returns the beginning that the names of all runs of the same call share."""
        job = self._job
        fixed = {
            key: value for key, value in keys.items() if not key.startswith(("workers.", "start-with", "search-space"))
        }
        call = (configuration.hocon(fixed), fingerprint(job.task.loss), job.task.distill, self._given_rate, cluster)
        digest = hashlib.sha256(repr((call, job.data.batch_size, *self._prepared.distinctions)).encode())
        for split in self._prepared.splits.values():
            digest.update(split.fingerprint().encode())
        for tensor in self._prepared.original.parameters():
            digest.update(bytes_of(tensor))
        return f"shrink-{digest.hexdigest()[:8]}-"

    def _models(self, trials: Trials) -> SmallerModels:
        prepared, program = self._prepared, self._elastic.program
        best, finals = self._launch.trained(trials)
        entrants = finals["entrants"]
        read = functools.partial(export.load, output_form=program.output_form, attributes=program.attributes)
        winners = [front.winner(entrants, self._bounds, bound) for bound in self._bounds]
        paths = [front.folder(best, one["folder"]) / GRAPH for one in winners]
        graphs = [read(path, device=prepared.device) for path in paths]
        builders = [self._builder(path.parent, graph) for path, graph in zip(paths, graphs)]
        modules = [
            prepared.original,
            *(prepared.as_traced(own("cpu"), prepared.device) if own else one for own, one in zip(builders, graphs)),
        ]
        call = prepared.timed
        costs = [
            {
                "flops": flops(call.repeat, module) / prepared.timed_rows,
                "parameters": sum(one.numel() for one in module.parameters()),
                "latency_ms": 1000 * seconds,
            }
            for module, seconds in zip(modules, export.latencies(modules, call, _LATENCY_ROUNDS))
        ]
        timed = counted(prepared.timed_rows, "row")
        models, notes = [], [f"FLOPs are per row. Latency is for {timed} on {prepared.device}."]
        rivals: list[str] = []
        concerned: dict[str, list[str]] = {}
        for bound, winner, path, cost, build in zip(self._bounds, winners, paths, costs[1:], builders):
            numbers = with_shares({**winner["numbers"], **cost}, costs[0])
            models.append(SmallerModel(bound, path, winner.get("name") or "searched", numbers, read))
            if build:
                models[-1]._build = build
            write_latency(path.parent, prepared.timed_rows, costs[0]["latency_ms"], cost["latency_ms"])
            for doubt in self._doubts(models[-1], winner["leader"]):
                concerned.setdefault(doubt, []).append(f"{bound:g}")
            notes += _changes(models[-1])
            if (kept := finals.get("kept", {}).get(winner["folder"])) and kept < finals["minibatches"]:
                notes.append(f"It has the best validated weights, those of minibatch {kept:,} of {finals['minibatches']:,}.")
            rivals += (
                f"Within {bound:g}, {one['name']} was dropped after {counted(one['minibatches'], 'minibatch')}: "
                f"loss {one['numbers']['loss']:#.4g} against {one['leader']:#.4g}."
                for one in entrants
                if one.get("name") and one["bracket"] == winner["bracket"] and one["minibatches"] and not one["folder"]
            )
        whole = prepared.whole_layers(self._elastic)
        # A stored run may have measured in another way, and the rows of the table must compare.
        stored = json.loads((best / LAYERS).read_text(encoding="utf-8")).get("original", {}).get("numbers", {})
        original = with_shares({**{name: stored.get(name, one) for name, one in prepared.quality.items()}, **costs[0]}, costs[0])
        result = SmallerModels(models, original, whole, trials.folder, notes + rivals)
        warnings = [
            f"{'Each model for the bounds' if bounds[1:] else 'The model for the bound'} {', '.join(bounds)} {text}"
            for text, bounds in concerned.items()
        ]
        for text in warnings:
            warn(text)
        result._warnings, result._cluster = [*warnings, *trials.doubts], trials._cluster
        return result

    def _builder(self, folder: Path, graph: Any) -> Callable[[Any], Any] | None:
        """Returns the function that builds a result as a module, if that module computes what its graph does."""
        prepared = self._prepared
        if prepared.obstacle:
            return None
        layers = json.loads((folder / LAYERS).read_text(encoding="utf-8"))
        shape = Shape(layers["widths"], frozenset(layers["skipped"]))
        recipe = layers.get("module") or blueprints.recipe(self._job.blueprint or blueprints.empty(), shape)
        build = functools.partial(read_module, folder, prepared.pristine, recipe)
        call = self._job.example.each(lambda one: one.to(prepared.device))
        try:
            if agree(outputs(prepared.as_traced(build("cpu"), prepared.device), call), outputs(graph, call)):
                checks = recipe["by_config"] and not prepared.change_on_reload
                if checks and (change := reloading.difference(build("cpu"), self._job.example, prepared.as_traced)):
                    self._warn_of_reload(f"the model in {folder}", change)
                return build
            fault = "computes something else"
        except Exception as error:  # noqa: BLE001 - a wrong size may raise anything in the user's code
            fault = f"fails with {error!r:.200}"
        self._warn_of_graph(f"the module with the tensors in {folder} {fault}")
        return None

    def _doubts(self, model: SmallerModel, early_loss: float | None) -> Iterator[str]:
        numbers = model.numbers
        if self._elastic.loses_input(frozenset(model.skipped)):
            yield f"ignores one of its inputs, because it skips {model.skipped}. Name one of these blocks in keep."
        if self._job.timed and numbers["latency_share"] > 1.05 * model.bound:
            yield f"takes {numbers['latency_share']:.0%} of the time when it is measured again. Was the machine busy?"
        elif numbers["latency_share"] > 1.2:
            yield "is slower than the original. Each call has a fixed cost, and some widths suit the processor badly."
        if not self._job.timed and (share := numbers[self._job.share_name]) < model.bound / 2:
            yield f"has a share of only {share:.2g}, because its widths have few steps. See which channels stay whole."
        if early_loss and numbers["loss"] - early_loss > 0.1 * abs(early_loss):
            yield (
                f"ends with the loss {numbers['loss']:#.4g}, although a short training reached {early_loss:#.4g}. "
                "It overfits, or the original is a poor teacher. Train for less, or pass distill=None."
            )
