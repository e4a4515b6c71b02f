"""Traces a model, checks the trace, and finds the architectures that the user's module can have."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import os
import tempfile
from collections.abc import Collection, Mapping
from time import monotonic
from typing import Any

import torch

from ..._client.diagnostics import warn
from ..._client.launcher import ConfigurationError
from ..._job import reloading
from ..._job.calls import Call
from ..._job.copies import member, tensors_in, unwrapped, without_fast_path
from ..._job.folder import GRAPH
from ..._job.outputs import outputs
from ..deliver import export
from ..deliver.model_files import Description
from ..distil.distillation import Goal
from ..modules.blueprints import Blueprint
from ..modules.module_space import (
    ModuleSpace,
    free_space,
    has_model_within,
    needs_smaller_tables,
    trimmed_share,
    whole_layers,
    whole_text,
)
from ..repair import calibration
from ..search import quality
from ..search.space import Space
from . import attention, equivalence, layers, unused_layers, word_tables
from .elastic import Elastic
from .goal_check import checked_goal, unread_outputs
from .network import Network
from .original import Original
from .tracing import Program, trace


@dataclasses.dataclass(frozen=True)
class Prepared:
    """A traced model with the architectures that it can have.

    Attributes:
        free: the space of all graphs, of which `space` is a part.
        unchanged: the original's trace, whose tables are not factorized.
        quality: the original's numbers on all validation and test data.
        at_least: the numbers that the user wants, if there is no bound.
        example: the traced call, on the CPU.
        real_share: the share of its positions that are no padding.
        timed: the call with which latency is measured.
        small: a call of few rows.
        seconds: the time that all this has taken, without measuring the quality.
        obstacle: why the results are only graphs, if they are.
        fault_in_use: what the libraries of the model can do only with the original, if anything.
    """

    original: Original
    goal: Goal
    space: Space
    free: Space
    unchanged: Program
    description: Description
    quality: dict[str, float]
    at_least: dict[str, float]
    example: Call
    real_share: float
    timed: Call
    timed_rows: int
    small: Call
    seconds: float
    obstacle: str | None
    fault_in_use: str | None

    @property
    def blueprint(self) -> Blueprint | None:
        return self.description.blueprint

    @property
    def is_timed(self) -> bool:
        return self.original.request.measure == "latency"

    @property
    def share_name(self) -> str:
        return f"{self.original.request.measure}_share"

    @property
    def has_equal_layers(self) -> bool:
        """Whether only the default has given all layers of a model of transformers the same sizes."""
        return bool(self.blueprint and self.blueprint["by_config"]) and self.original.request.equal_layers is None

    def whole(self) -> str:
        return whole_text(self.original.pristine, self.space.elastic)

    def whole_layers(self) -> dict[str, list[str]]:
        return whole_layers(self.original.pristine, self.space.elastic)


def traced_names(original: Original, elastic: Elastic) -> set[str]:
    """Returns the tensors that the call uses, also by their names in the user's model."""
    return {*elastic.program.tensors, *(f"{path}.weight" for path in original.tables)}


def prepare(original: Original) -> Prepared:
    with original.with_causes():
        return _prepare(original)


def _prepare(original: Original) -> Prepared:
    began, samples = monotonic(), original.samples()
    [first] = original.batches("train", [0])
    # torch.export fixes each size that is 1.
    rows = original.rows_in(original.call(first), original.batch_rows())
    batch, rows = (first, rows) if rows > 1 else (original.rows(3), 3)
    example = original.call(batch)
    elastic, small = _traced(original, example, samples)
    unchanged = elastic.program
    if needs_smaller_tables(original, free_space(original, elastic.copy())):
        elastic = _with_smaller_tables(original, elastic, example, samples)
    if not has_model_within(original, free_space(original, elastic.copy())) and (unread := unread_outputs(original)):
        elastic = _traced(original, example, samples, unread)[0]
        warn(f"To meet the bound, the model may get narrower in {' and '.join(unread.values())}, which nothing reads.")
    goal = checked_goal(original, elastic)
    free = free_space(original, elastic)
    choice = ModuleSpace(original, free, small)
    [few] = original.batches("train", [0], original.checked_rows)
    call = original.call(few)
    blocks = calibration.dispensable(choice.space.elastic, call, goal.padding.masks(call, few))
    space = dataclasses.replace(choice.space, dispensable=blocks)
    on_cpu = example.each(torch.Tensor.cpu)
    _try_result(original, space, on_cpu, samples)
    seconds = monotonic() - began

    numbers = original.numbers()
    at_least = quality.least_values(original.request.at_least, numbers)
    timed, timed_rows = original.timed_call()
    return Prepared(
        original=original,
        goal=goal,
        space=space,
        free=free,
        unchanged=unchanged,
        description=_description(original, space.elastic, choice.blueprint, rows, numbers, at_least),
        quality=numbers,
        at_least=at_least,
        example=on_cpu,
        real_share=goal.padding.masks(example, batch).real_share,
        timed=timed,
        timed_rows=timed_rows,
        small=small,
        seconds=seconds,
        obstacle=choice.obstacle,
        fault_in_use=choice.fault_in_use,
    )


def _traced(
    original: Original, example: Call, samples: Mapping[str, Call], unread: Collection[int] = ()
) -> tuple[Elastic, Call]:
    """Returns the checked trace, and a call of few rows. `unread` has the places of outputs that may shrink."""
    module, few = original.module, original.checked_rows
    batches = [*original.batches("train", range(2), few), *original.batches("valid", [0], few)]
    calls = [original.call(batch) for batch in [*batches, original.rows(2), original.rows(3)]]
    traced = calls[4] if few else example
    if len(forms := {call.form() for call in [example, *calls, *samples.values()]}) > 1:
        first, second, *_ = sorted(forms)
        raise ConfigurationError(
            f"The model is called in several ways, such as {first:.100} and {second:.100}. "
            "Only tensors may differ between batches, so leave texts and other values out of the call."
        )
    copy = original.as_traced(original.pristine)
    with attention.traceable(copy), without_fast_path():
        program = trace(copy, [traced, example, *calls, *samples.values()])
    frozen = frozenset(reloading.unsaved(original.pristine) & program.parameters)
    elastic = Elastic(dataclasses.replace(program, frozen=frozen, types=original.types), example, unread)
    examples = [(call, outputs(module, call)) for call in ([traced, calls[2]] if few else [traced, calls[2], calls[4]])]
    equivalence.require_same(elastic, examples)
    equivalence.require_same_sizes(elastic, module, samples)
    kept = [
        tensor
        for path in layers.paths_of(unwrapped(original.request.model), original.request.keep)
        for tensor in tensors_in(member(original.pristine, path))
    ]
    unused = unused_layers.possible_inputs(elastic, original.pristine, module, calls[3])
    # A tied tensor has only one name in the trace.
    elastic.keep(
        [name for name in program.tensors if any(member(original.pristine, name) is tensor for tensor in kept)]
    )
    unused_layers.keep_whole(elastic, unused)
    equivalence.drop_fragile_groups(elastic, *examples[1])
    return elastic, calls[3]


def _with_smaller_tables(original: Original, whole: Elastic, example: Call, samples: Mapping[str, Call]) -> Elastic:
    """Traces the model again with its large tables factorized, unless its code reads their weights itself."""
    if paths := word_tables.candidates(original.pristine, whole.program.parameters - whole.kept - whole.program.frozen):
        original.factorize(paths)
        with contextlib.suppress(Exception):
            return _traced(original, example, samples)[0]
        original.factorize([])
    return whole


def _description(
    original: Original,
    elastic: Elastic,
    blueprint: Blueprint | None,
    rows: int,
    numbers: Mapping[str, float],
    at_least: Mapping[str, float],
) -> Description:
    model, given, tensors = original.pristine, original.given, elastic.program.tensors
    costs = {
        "flops": elastic.cost("flops", elastic.full()) / rows / trimmed_share(original),
        "parameters": sum(parameter.numel() for parameter in original.untrimmed.parameters()),
    }
    traced = traced_names(original, elastic)
    facts = {
        "name": original.title,
        "numbers": {name: value for name, value in numbers.items() if math.isfinite(value)} | costs,
        "shapes": {name: list(parameter.shape) for name, parameter in given.named_parameters() if name in traced},
        "unused": {name: layers.digest(tensor) for name, tensor in layers.untraced(model, tensors).items()},
    }
    untraced = sum(parameter.numel() for parameter in model.parameters()) - elastic.cost("parameters", elastic.full())
    goal: dict[str, Any] = {"amounts": list(original.request.amounts), "at_least": at_least}
    goal["max_loss"] = original.request.max_loss
    stated = {name: value for name, value in goal.items() if value}
    vocabulary = original.request.trimming.kept if original.request.trimming else None
    return Description(blueprint, facts, dict(layers.widths(model, tensors)), rows, untraced, stated, vocabulary)


def _try_result(original: Original, space: Space, example: Call, samples: Mapping[str, Call]) -> None:
    """Saves a smaller model and runs its file on each size of batch, as the end of the search will."""
    elastic, whole = space.elastic, Network.sharing(space.elastic.program, original.device)
    # Each further layer of a costly model would take time, and show nothing new.
    tried = space.shape(space.uniform(0.25)) if original.is_cheap else space.narrowest(elastic.blocks[1:])
    doing = "be saved"
    try:
        with tempfile.TemporaryDirectory() as folder, torch.no_grad():
            path = os.path.join(folder, GRAPH)
            export.save(whole.extract(elastic.variant(tried)), elastic.program, example, path)
            result = export.load(path, elastic.program.output_form, elastic.program.attributes, original.device)
            for name, call in samples.items():
                doing = f"read a batch of {name}"
                result(*call.args, **call.kwargs)
    except Exception as error:
        raise ConfigurationError(
            f"A smaller model cannot {doing}: PyTorch {torch.__version__} raises {error!r:.300}. "
            "If the trace has fixed a size, pad or crop all batches to it."
        ) from error
