"""Traces a model, checks the trace, and finds the architectures that the user's module can have."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import itertools
import math
import os
import tempfile
from collections.abc import Mapping
from time import monotonic
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import checks, reloading
from .._job.calls import Call
from .._job.copies import tensors_in, unwrapped, without_fast_path
from .._job.folder import GRAPH
from .._job.outputs import agree, outputs
from .._supernet.recipe import as_number
from .._supernet.totals import Numbers, Totals, differ
from . import (
    attention,
    blueprints,
    calibration,
    equivalence,
    export,
    expressible,
    layers,
    padding,
)
from .blueprints import Blueprint
from .distillation import Goal, Part, Teacher
from .elastic import Elastic
from .expressible import Subject
from .job import Job
from .network import Network
from .original import Original
from .rebuilding import member, rebuild
from .search_space import Space
from .setup import latency_share
from .tracing import Step, trace

# A space suits a bound if its smallest model has at most this share of it. Otherwise hardly a layer would be left.
_ROOM = 0.75
# The streams stay whole if the other groups alone can reach this share of the tightest bound.
_ROOM_BESIDE_STREAMS = 0.6
_BATCHES_WITH_PADDING = 8
_TOKENS_OF_AN_EXPERIMENT = 6


@dataclasses.dataclass
class Prepared:
    """A model whose search can begin, except for the repair.

    Attributes:
        free: the space of all graphs, of which the job's is a part.
        quality: the original's numbers on all validation and test data.
        timed: the call with which latency is measured.
        small: a call of few rows.
        distinctions: what else tells this call from others that have the same decisions.
        obstacle: why the results are only graphs, if they are.
        change_on_reload: what from_pretrained does to a smaller model, if it does not load the same one.
    """

    original: Original
    job: Job
    free: Space
    quality: dict[str, float]
    timed: Call
    timed_rows: int
    small: Call
    tracing_seconds: float
    distinctions: list[Any]
    obstacle: str | None
    change_on_reload: str | None

    def whole(self) -> str:
        return _whole(self.original.pristine, self.job.space.elastic)

    def whole_layers(self) -> dict[str, list[str]]:
        return _whole_layers(self.original.pristine, self.job.space.elastic)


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
    goal = _checked_goal(original, elastic)
    free = _free_space(original, elastic)
    choice = _Choice(original, free, small)
    space = choice.space
    [batch] = original.batches("train", [0], original.checked_rows)
    call = original.call(batch)
    space.dispensable = calibration.dispensable(space.elastic, call, goal.padding.masks(call, batch))

    on_host = functools.partial(Call.each, change=torch.Tensor.cpu)
    timed = original.call(original.rows(request.latency_batch_size)) if request.latency_batch_size else first
    job = Job(
        space,
        goal.task,
        original.data,
        on_host(example),
        on_host(timed) if request.measure == "latency" else None,
        None,
    )
    job.bounds, job.blueprint, job.rows = list(request.bounds), choice.blueprint, example_rows
    job.comparison, job.padding, job.has_loss = goal.comparison, goal.padding, goal.has_loss
    distinctions = [*["train"] * bool(original.training), *filter(None, [request.multiple_of])]
    distinctions += ["frozen"] * bool(elastic.program.frozen) + ["reloads"] * choice.reloads
    prepared = Prepared(
        original,
        job,
        free,
        original.numbers(),
        timed,
        original.rows_in(timed, request.latency_batch_size or rows),
        small,
        seconds,
        distinctions,
        choice.obstacle,
        choice.change_on_reload,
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
        one
        for path in layers.paths_of(unwrapped(original.request.model), original.request.keep)
        for one in tensors_in(member(original.pristine, path))
    ]
    # A tied tensor has only one name in the trace.
    elastic.keep([name for name in program.tensors if any(member(original.pristine, name) is one for one in kept)])
    equivalence.drop_fragile_groups(elastic, *examples[1])
    return elastic, calls[3]


@torch.no_grad()
def _checked_goal(original: Original, elastic: Elastic) -> Goal:
    """Runs the user's functions on the traced model, and finds out whether its layers may leave out the padding."""
    goal, few = original.goal, original.checked_rows
    goal = dataclasses.replace(goal, padding=padding.with_decoder(goal.padding, elastic.program))
    teacher = Teacher(elastic.program, goal, original.device)
    turned = _turned_steps(original, teacher.network, goal.padding)
    goal = dataclasses.replace(goal, padding=dataclasses.replace(goal.padding, turned=turned))

    def measured(batch: Any, skips: bool) -> tuple[Any, list[Any]]:
        part = Part(teacher.network, dataclasses.replace(goal.padding, is_skipped=skips), batch)
        numbers = _numbers(goal, part, batch)
        [first, *_] = part.passes
        result = teacher.outputs(first.leaves, batch)
        return numbers, [rows for _, rows, _ in goal.comparison.pairs(result, result, first.masks)]

    [batch] = original.batches("valid", [0], few)
    try:
        measured(batch, skips=False)
    except Exception as error:
        raise ConfigurationError(
            f"loss, outputs or evaluate fails on the traced model with {error!r:.300}. "
            "They must call model(...) in the same way, and use none of its layers or other methods."
        ) from error
    if goal.has_loss:
        with torch.enable_grad():
            network = Network(elastic.program, elastic.program.tensors).eval().to(original.device)
            value = goal.task.loss(Part(network, goal.padding, batch), batch)
        if not getattr(value, "requires_grad", False) or value.numel() != 1:
            raise ConfigurationError(
                f"loss returned {value!r:.80}. It must return a tensor of one number, without .item() or .detach()."
            )
    if goal.has_loss or goal.task.evaluate:
        checks.warn_of_own_draws(
            lambda name: _numbers(goal, original.module, *original.batches(name, [0], few)), original.splits
        )
    padded = (
        step
        for step in range(_BATCHES_WITH_PADDING * bool(few))  # a cheap model would gain nothing
        for batch in original.batches("train", [step], few)
        if goal.padding.masks(original.call(batch), batch).have_padding
    )
    for step in itertools.islice(padded, 1):
        # Each reading of the batch seeds the generators alike.
        (numbers, rows), (others, fewer) = (
            measured(next(original.batches("train", [step], few)), skips) for skips in (False, True)
        )
        if agree(fewer, rows) and not any(differ(numbers[name], others.get(name), 1e-3) for name in numbers):
            return dataclasses.replace(goal, padding=dataclasses.replace(goal.padding, is_skipped=True))
    return goal


def _turned_steps(original: Original, network: Network, rule: padding.Padding) -> frozenset[str]:
    """Returns the steps whose results begin with [tokens, rows]. A batch with other numbers of both shows them."""
    found = set()
    for count in 2, 3:
        call = original.call(batch := original.rows(count))
        if (shape := rule.masks(call, batch).shape) and shape[0] != shape[1]:

            def watch(step: Step, values: Mapping[str, Any], turned: Any = shape[::-1]) -> None:
                if getattr(values[step.name], "shape", ())[:-1] == turned:
                    found.add(step.name)

            network.run(network.whole, call, watch=watch)
            break
    return frozenset(found)


def _numbers(goal: Goal, model: Any, batch: Any) -> Numbers:
    """Returns the numbers of the user's functions on a few rows, which may lack a class that `evaluate` needs."""
    loss, others = goal.task.loss(model, batch), {}
    if goal.task.evaluate:
        with contextlib.suppress(ValueError, ZeroDivisionError):
            others = Totals().add(goal.task.evaluate(model, batch)).numbers()
    return others | ({"loss": as_number(loss, "The result of loss")} if goal.has_loss else {})


def _free_space(original: Original, elastic: Elastic) -> Space:
    request = original.request
    counted = "flops" if request.measure == "latency" else request.measure
    traced = elastic.cost(counted, elastic.full())
    total = sum(one.numel() for one in original.pristine.parameters()) if counted == "parameters" else traced
    if not total:
        raise ConfigurationError("The model has no matrix products or convolutions. Bound its parameters instead.")
    space = Space(elastic, counted, total, [], multiple_of=request.multiple_of)
    for group in list(elastic.groups) if space.multiple_of else []:
        if len(set(space.grid([group]))) == 1:
            elastic.leave_whole(group, "multiple_of")
    return space


class _Choice:
    """The space of the user's own modules if they can meet the bounds, and otherwise that of graphs.

    Attributes:
        reloads: whether the space is restricted to what from_pretrained loads.
    """

    def __init__(self, original: Original, free: Space, call: Call) -> None:
        self.space, self.reloads = free, False
        self.blueprint: Blueprint | None = None
        self.obstacle: str | None = None
        self.change_on_reload: str | None = None
        self._free, request = free, original.request
        self._bound = min(request.bounds, default=1)
        equal = request.wants_equal_layers
        subject = Subject(original.pristine, _shortened(original, call), original.as_traced, original.as_used, equal)
        inner = free.without_streams()
        is_enough = (
            request.measure != "latency" and inner.share(inner.narrowest(())) <= _ROOM_BESIDE_STREAMS * self._bound
        )
        found = expressible.restrict(inner, subject) if is_enough and not equal else ""
        if isinstance(found, str) or self._least(found[0], ()) > _ROOM * self._bound:
            found = expressible.restrict(free, subject)
        if isinstance(found, str):
            self.obstacle = found
        elif (least := self._least(found[0])) > self._bound >= free.share(free.narrowest(free.elastic.blocks)):
            whole = _whole(original.pristine, found[0].elastic)
            self.obstacle = f"the smallest such module has a share of {least:.3g}. {whole}".rstrip(". ")
        else:
            self.space, self.blueprint, self.change_on_reload = found
            if self.change_on_reload:
                self._prefer_reloading(subject, request.measure)

    def _least(self, space: Space, skipped: Any = None) -> float:
        free = self._free  # a module keeps the layers that are not traced
        space.fixed = space.total - free.elastic.cost(free.measure, free.elastic.full())
        return space.share(space.narrowest(space.elastic.blocks if skipped is None else skipped))

    def _prefer_reloading(self, subject: Subject, measure: str) -> None:
        elastic = self.space.elastic
        if not subject.has_equal_layers and elastic.streams.isdisjoint(elastic.groups):
            return  # only a narrower stream changes the tensors that from_pretrained computes anew
        safe = expressible.restrict(self._free, subject, reloads=True)
        if isinstance(safe, str) or safe[2]:
            return
        if (least := self._least(safe[0])) <= _ROOM * self._bound and measure != "latency":
            self.space, self.blueprint, self.change_on_reload, self.reloads = *safe, True
        elif least < _ROOM:
            self.change_on_reload = (
                f"{self.change_on_reload}. With {self._free.measure}={least / _ROOM + 0.005:.2f} or more, it would not"
            )


def _shortened(original: Original, call: Call) -> Call:
    """Returns a call on the CPU for the many experiments. That of a costly model has few tokens, or one row."""
    if not original.is_cheap:
        has_tokens = all(one.dim() == 2 and not one.is_floating_point() for one in call.tensors())
        shorter = call.each(lambda one: (one[:, :_TOKENS_OF_AN_EXPERIMENT] if has_tokens else one[:1]).contiguous())
        with contextlib.suppress(Exception):
            if all(one.isfinite().all() for one in outputs(original.module, shorter)):
                call = shorter
    return call.each(torch.Tensor.cpu)


def _describe(prepared: Prepared) -> None:
    """Gives the job what layers.json says about the original."""
    job, model = prepared.job, prepared.original.pristine
    elastic, program = job.space.elastic, job.space.elastic.program
    costs = {
        "flops": elastic.cost("flops", elastic.full()) / job.rows,
        "parameters": sum(one.numel() for one in model.parameters()),
    }
    shapes = {name: list(one.shape) for name, one in model.named_parameters() if name in program.tensors}
    finite = {name: value for name, value in prepared.quality.items() if math.isfinite(value)}
    unused = {name: layers.digest(one) for name, one in layers.untraced(model, program.tensors).items()}
    job.original = {"numbers": finite | costs, "shapes": shapes, "unused": unused}
    job.layers = dict(layers.widths(model, program.tensors))


def _try_result(prepared: Prepared, samples: Mapping[str, Call]) -> None:
    """Saves a smaller model and runs its file on each size of batch, as the end of the search will."""
    original, job = prepared.original, prepared.job
    elastic, whole = job.space.elastic, Network.sharing(job.space.elastic.program, original.device)
    shape = job.space.shape(job.space.uniform(0.25))
    # Each further layer of a costly model would take time, and show nothing new.
    tried = shape if original.is_cheap else job.space.narrowest(elastic.blocks[1:])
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
    if job.timed:  # trials measure the graph, step by step
        variant = elastic.variant(shape)
        result = whole.extract(variant)
        if job.blueprint:
            module = rebuild(original.pristine, whole.part(variant).tensors, blueprints.recipe(job.blueprint, shape))
            result = original.as_traced(module, original.device)
        part, usual = export.latencies([result, original.module], prepared.timed, 15)
        job.latency_offset = part / usual - latency_share(whole, variant, prepared.timed, 0)


def _whole_layers(model: Any, elastic: Elastic) -> dict[str, list[str]]:
    """Returns the layers whose width cannot shrink, by the reason. It omits those that only keep their inputs."""
    widths = layers.widths(model, elastic.program.tensors)
    free = {layer for layer, (tensor, dim) in widths if elastic.can_narrow(tensor, dim)}
    found = {reason: [one for one in listed if one not in free] for reason, listed in elastic.whole.items()}
    return {reason: listed for reason, listed in found.items() if listed}


def _whole(model: Any, elastic: Elastic) -> str:
    """Lists the layers that have channels which cannot shrink."""
    fixed = _whole_layers(model, elastic)
    return " ".join(
        f"Because of {reason}, channels stay whole in {'a part of ' * (reason not in fixed)}{', '.join(listed[:4])}"
        + (f" and {len(listed) - 4} more." if len(listed) > 4 else ".")
        for reason, listed in (elastic.whole | fixed).items()
    )
