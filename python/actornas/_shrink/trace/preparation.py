"""Traces a model, checks the trace, and finds the architectures that the user's module can have."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import os
import tempfile
from collections.abc import Mapping
from time import monotonic

import torch

from ..._client.launcher import ConfigurationError
from ..._job import reloading
from ..._job.calls import Call
from ..._job.copies import member, tensors_in, unwrapped, without_fast_path
from ..._job.folder import GRAPH
from ..._job.outputs import outputs
from ..deliver import export
from ..job import Job
from ..modules.module_space import ModuleSpace, free_space, needs_smaller_tables, whole_layers, whole_text
from ..repair import calibration
from ..search.latency import Timer
from ..search.space import Space
from . import attention, equivalence, layers, unused_layers, word_tables
from .elastic import Elastic
from .goal_check import checked_goal
from .network import Network
from .original import Original
from .tracing import trace


@dataclasses.dataclass
class Prepared:
    """A model whose search can begin, except for the repair.

    Attributes:
        free: the space of all graphs, of which the job's is a part.
        quality: the original's numbers on all validation and test data.
        timed: the call with which latency is measured.
        timer: measures with that call.
        small: a call of few rows.
        obstacle: why the results are only graphs, if they are.
        fault_in_use: what the libraries of the model can do only with the original, if anything.
    """

    original: Original
    job: Job
    free: Space
    quality: dict[str, float]
    timed: Call
    timed_rows: int
    timer: Timer
    small: Call
    tracing_seconds: float
    obstacle: str | None
    fault_in_use: str | None

    def traced_names(self) -> set[str]:
        """Returns the tensors that the call uses, also by their names in the user's model."""
        return {*self.job.space.elastic.program.tensors, *(f"{path}.weight" for path in self.original.tables)}

    def whole(self) -> str:
        return whole_text(self.original.pristine, self.job.space.elastic)

    def whole_layers(self) -> dict[str, list[str]]:
        return whole_layers(self.original.pristine, self.job.space.elastic)


def prepare(original: Original) -> Prepared:
    with original.with_causes():
        return _prepare(original)


def _prepare(original: Original) -> Prepared:
    request, samples = original.request, original.samples()
    first = original.call(*original.batches("train", [0]))
    rows = original.rows_in(first, original.batch_rows())
    # torch.export fixes each size that is 1.
    example, example_rows = (first, rows) if rows > 1 else (original.call(original.rows(3)), 3)
    began = monotonic()
    elastic, small = _traced(original, example, samples)
    seconds = monotonic() - began
    whole = elastic.program
    if needs_smaller_tables(original, free_space(original, elastic.copy())):
        elastic = _with_smaller_tables(original, elastic, example, samples)
    goal = checked_goal(original, elastic)
    free = free_space(original, elastic)
    choice = ModuleSpace(original, free, small)
    space = choice.space
    [batch] = original.batches("train", [0], original.checked_rows)
    call = original.call(batch)
    space.dispensable = calibration.dispensable(space.elastic, call, goal.padding.masks(call, batch))

    timed, timed_rows = original.timed_call()
    job = Job(
        space,
        goal.task,
        original.data,
        example.each(torch.Tensor.cpu),
        goal.comparison,
        goal.padding,
        goal.has_loss,
        is_timed=request.measure == "latency",
    )
    job.bounds, job.blueprint, job.rows = list(request.bounds), choice.blueprint, example_rows
    job.amounts = list(request.amounts)
    prepared = Prepared(
        original,
        job,
        free,
        original.numbers(),
        timed,
        timed_rows,
        Timer(original, job, timed, whole),
        small,
        seconds,
        choice.obstacle,
        choice.fault_in_use,
    )
    _describe(prepared)
    _try_result(prepared, samples)
    return prepared


def _traced(original: Original, example: Call, samples: Mapping[str, Call]) -> tuple[Elastic, Call]:
    """Returns the checked trace, and a call of few rows."""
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
    elastic = Elastic(dataclasses.replace(program, frozen=frozen, types=original.types), example)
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


def _describe(prepared: Prepared) -> None:
    """Gives the job what layers.json says about the original."""
    job, model, given = prepared.job, prepared.original.pristine, prepared.original.given
    elastic, program = job.space.elastic, job.space.elastic.program
    costs = {
        "flops": elastic.cost("flops", elastic.full()) / job.rows,
        "parameters": sum(parameter.numel() for parameter in given.parameters()),
    }
    traced = prepared.traced_names()
    shapes = {name: list(parameter.shape) for name, parameter in given.named_parameters() if name in traced}
    finite = {name: value for name, value in prepared.quality.items() if math.isfinite(value)}
    unused = {name: layers.digest(tensor) for name, tensor in layers.untraced(model, program.tensors).items()}
    job.original = {"numbers": finite | costs, "shapes": shapes, "unused": unused}
    job.added = sum(parameter.numel() for parameter in model.parameters()) - round(costs["parameters"])
    job.layers = dict(layers.widths(model, program.tensors))


def _try_result(prepared: Prepared, samples: Mapping[str, Call]) -> None:
    """Saves a smaller model and runs its file on each size of batch, as the end of the search will."""
    original, job = prepared.original, prepared.job
    elastic, whole = job.space.elastic, Network.sharing(job.space.elastic.program, original.device)
    # Each further layer of a costly model would take time, and show nothing new.
    tried = job.space.shape(job.space.uniform(0.25)) if original.is_cheap else job.space.narrowest(elastic.blocks[1:])
    doing = "be saved"
    try:
        with tempfile.TemporaryDirectory() as folder, torch.no_grad():
            path = os.path.join(folder, GRAPH)
            export.save(whole.extract(elastic.variant(tried)), elastic.program, job.example, path)
            result = export.load(path, elastic.program.output_form, elastic.program.attributes, original.device)
            for name, call in samples.items():
                doing = f"read a batch of {name}"
                result(*call.args, **call.kwargs)
    except Exception as error:
        raise ConfigurationError(
            f"A smaller model cannot {doing}: PyTorch {torch.__version__} raises {error!r:.300}. "
            "If the trace has fixed a size, pad or crop all batches to it."
        ) from error
