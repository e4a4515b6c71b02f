"""The steps of shrink(), in their order."""

from __future__ import annotations

import dataclasses
import functools
import math
import statistics
from collections.abc import Iterable

from .._client.status_line import step
from .._job.copies import return_memory
from .._supernet.recipe import Choices
from .._supernet.split import Batch
from . import libraries
from .deliver import delivery, remarks
from .distil.distance import DISTANCE
from .distil.distillation import Part, Teacher
from .plan import Plan
from .repair import least_squares as repair
from .repair.calibration import Calibration
from .request import Request
from .results import SmallerModels
from .search import quality
from .search.designs import Designs
from .search.launch import Search
from .search.space import Space
from .split.data import without_repeats
from .trace import amounts
from .trace.network import Network
from .trace.original import Original
from .trace.preparation import Prepared, prepare
from .user_types import Result

_BATCHES_WITH_GRADIENTS = 12
# For more weights, the moments of AdamW would fill the memory here and in nas. Adafactor has none.
_WEIGHTS_WITH_MOMENTS = 100_000_000
# Below this size, whole streams leave the other groups too narrow for a long training, although they begin better.
_WHOLE_FROM = 1 / 3
# What a trial takes to build each group, and to propose its width.
_SECONDS_BESIDE_ROWS = 0.003


def shrink(request: Request) -> SmallerModels:
    quiet = request.quiet
    with step("tracing and measuring the model", quiet):
        prepared, plan = trace(request)
    if request.formats:
        remarks.require_folder(prepared)
    remarks.warn_of_limits(prepared)
    search = Search(prepared)
    search.announce()

    with step("calibrating and repairing", quiet):
        rows = calibrate(prepared, plan)
    with step("trying simple designs", quiet):
        starts, notes = try_designs(prepared, plan)

    # The workers need the device's memory. nas runs the trials, decides on all of valid, and distils.
    del prepared.original.module
    return_memory()
    found = search.run(starts, plan.left() - plan.closing(prepared))

    with step("measuring the chosen models", quiet):
        prepared.job.repair = repair.Repair()
        models = delivery.models(prepared, search.launch, found, rows, notes)
    return models


def trace(request: Request) -> tuple[Prepared, Plan]:
    """Finds what can shrink, and each fault of the call that shows before the calibration."""
    request = dataclasses.replace(request, data=without_repeats(request.data))
    library = libraries.of(request.model)
    original = Original(library.with_defaults(request) if library else request)
    original.check()
    if request.amounts and request.measure != "latency":
        amounts.resolve(original, amounts.count(original))
    plan = Plan(original)
    plan.require_time()
    prepared = prepare(original)
    prepared.job.at_least = quality.least_values(request.at_least, prepared.quality)
    if request.measure == "latency":
        if request.amounts:
            amounts.resolve(original, 1000 * prepared.timer.seconds([])[0])
            prepared.job.bounds = list(original.request.bounds)
        prepared.timer.fit_times()
    elif prepared.timer.is_onnx:  # a model that it cannot run must fail now
        prepared.timer.seconds([])
    Designs(prepared).require_reachable(quality.LARGEST if request.at_least else min(original.request.bounds))
    return prepared, plan


def calibrate(prepared: Prepared, plan: Plan) -> int:
    """Gives the job the order of each group and the fit of each reader. Returns the rows that it has read."""
    original, job = prepared.original, prepared.job
    elastic = job.space.elastic
    inner = [group for group in prepared.free.elastic.groups if group not in elastic.streams]
    inner = [group for group in inner if group in elastic.groups or remarks.has_equal_layers(prepared)]
    calibration = Calibration(elastic, inner, original.device)
    teacher = Teacher(elastic.program, job.goal, original.device)
    rows = 0
    for batch, count in plan.calibration(prepared):
        masks = job.padding.masks(call := original.call(batch), batch)
        calibration.read(call, masks, functools.partial(teacher.probe, batch, masks))
        rows += original.rows_in(call, count)
        if calibration.is_complete:
            break
    job.repair = repair.repair_of(prepared.free.elastic, calibration.moments, inner)

    def loss(network: Network, batch: Batch) -> Result:
        value = job.task.loss(part := Part(network, job.padding, batch), batch)
        return value if job.has_loss else teacher.probe(batch, part.passes[0].masks, part.passes[0].leaves)

    others = [group for group in elastic.groups if group not in job.repair.orders]
    batches = original.batches("train", range(_BATCHES_WITH_GRADIENTS), original.checked_rows)
    job.repair.orders.update(repair.orders_by_gradient(elastic, others, loss, batches, original.device))
    return rows


def try_designs(prepared: Prepared, plan: Plan) -> tuple[dict[float, dict[str, Choices]], list[str]]:
    """Returns the designs of each bound, and notes. With a search, the first design is the one near which it begins."""
    job, original, designs = prepared.job, prepared.original, Designs(prepared)
    _choose_training(prepared, plan, designs)
    if job.at_least:
        _choose_bounds(prepared, plan, designs)

    def within(bound: float) -> dict[str, Choices]:
        if job.is_timed:
            return prepared.timer.corrected(bound, lambda size: designs.best_first(designs.within(size)))
        return designs.within(bound)

    middle = statistics.median_low(job.bounds)
    starts = {bound: within(bound) for bound in dict.fromkeys([middle, *job.bounds])}
    notes = _gain_of_unequal_layers(prepared, designs, starts[middle], middle)

    rows = min(job.trial_batches * original.batch_rows("valid"), original.splits["valid"].size)
    seconds = _SECONDS_BESIDE_ROWS * len(job.space.elastic.groups) + rows * original.row_seconds * middle
    job.has_search = plan.has_search(prepared, seconds, len(job.space.decisions(())))
    if job.has_search:
        starts[middle] = designs.best_first(starts[middle])
    else:  # the designs are then measured only once
        job.trial_batches = original.splits["valid"].size
    plan.size_steps(prepared)
    return starts, notes


def _choose_training(prepared: Prepared, plan: Plan, designs: Designs) -> None:
    """Gives the job its optimizer and its rate, and the space what the calibration has shown."""
    request, job = prepared.original.request, prepared.job
    job.is_brief, job.trial_batches = plan.is_brief(), plan.trial_batches()
    size = statistics.median_low(job.bounds)
    job.space.note(
        sensitivities=job.space.sensitivities(size, job.repair.harms), whole_from=0 if job.is_brief else _WHOLE_FROM
    )
    designs.sort_blocks()
    is_large = job.space.elastic.cost("parameters", job.space.elastic.full()) > _WEIGHTS_WITH_MOMENTS
    job.is_rate_relative = not request.learning_rate and (is_large or not (job.has_loss or prepared.original.is_cheap))
    job.learning_rate = request.learning_rate or (designs.usual_rate() if job.is_brief else designs.best_rate(size))
    job.rate_size = None if request.learning_rate or job.is_brief else size


def _choose_bounds(prepared: Prepared, plan: Plan, designs: Designs) -> None:
    """Gives the job the sizes around the least one that has the wanted quality after a short training."""
    job, space = prepared.job, prepared.job.space
    progress = plan.test_of_size(prepared, quality.TESTS)

    def has_quality(student: Network) -> bool:
        numbers = designs.numbers(student, prepared.original.splits["valid"].size, only_loss=False)
        return not quality.shortfall(numbers, job.at_least or {})

    def is_enough(size: float) -> bool:
        shape, rate = space.shape(designs.usual(size)), job.learning_rate * job.rate_factor(size)
        return has_quality(designs.student(shape)) or (
            not job.is_brief and has_quality(designs.trained(shape, rate, progress()))
        )

    job.bounds = quality.bounds(space.share(space.narrowest(space.dispensable)), is_enough)
    space.note(sensitivities=space.sensitivities(statistics.median_low(job.bounds), job.repair.harms))


def _gain_of_unequal_layers(
    prepared: Prepared, designs: Designs, starts: dict[str, Choices], bound: float
) -> list[str]:
    """Compares the simple designs of a model of transformers with those that need no equal layers."""
    inner = prepared.free.without_streams()
    if not remarks.has_equal_layers(prepared) or prepared.job.is_timed or inner.share(inner.narrowest(())) > bound:
        return []
    name = DISTANCE if prepared.job.goal.comparison.outputs else "loss"
    inner.note(sensitivities=inner.sensitivities(bound, prepared.job.repair.harms))
    free = [inner.design(bound), inner.design(bound, by_harm=True)]

    def least(choices: Iterable[Choices], space: Space) -> float:
        found = (designs.numbers(designs.student(space.shape(design), space), 1).get(name) for design in choices)
        return min((value for value in found if value is not None), default=math.inf)

    best, unequal = least(starts.values(), prepared.job.space), least(free, inner)
    if math.inf in (best, unequal):
        return []
    equal = f"Before distillation, a simple design within {bound:g} has the {name} {best:#.3g}."
    return [f"{equal} With equal_layers=False, it would have {unequal:#.3g}, and load with trust_remote_code."]
