"""The steps of shrink(), in their order."""

from __future__ import annotations

import functools
import math
from collections.abc import Iterable
from time import monotonic
from typing import Any

from .._client.status_line import step
from .._job.copies import return_memory
from .._supernet.recipe import Choices
from . import delivery, repair
from .calibration import Calibration
from .designs import Designs
from .distance import DISTANCE
from .distillation import Part, Teacher
from .network import Network
from .original import Original
from .plan import Plan
from .preparation import Prepared, prepare
from .request import Request
from .results import SmallerModels
from .search import Search
from .search_space import SIZE, Space

_BATCHES_WITH_GRADIENTS = 12
# For more weights, the moments of AdamW would fill the memory here and in nas. Adafactor has none.
_WEIGHTS_WITH_MOMENTS = 100_000_000


def shrink(request: Request) -> SmallerModels:
    quiet = request.quiet
    with step("tracing and measuring the model", quiet):
        original = Original(request)
        original.check()
        plan = Plan(original)
        plan.require_time()
        prepared = prepare(original)
        Designs(prepared).require_reachable(min(request.bounds))
    delivery.warn_of_limits(prepared)
    search = Search(prepared)
    search.announce()

    with step("calibrating and repairing", quiet):
        rows = calibrate(prepared, plan)
    with step("trying simple designs", quiet):
        starts, trials, notes = try_designs(prepared, plan)

    # The workers need the device's memory. nas runs the trials, decides on all of valid, and distils.
    del original.module
    return_memory()
    found = search.run(starts, trials, plan.left() - plan.closing(prepared))

    with step("measuring the chosen models", quiet):
        prepared.job.repair = repair.Repair()
        models = delivery.models(prepared, search.launch, found, rows, notes)
    plan.warn_if_late()
    if not quiet:
        print(models._text(warnings=()), flush=True)  # they have just been raised
    return models


def calibrate(prepared: Prepared, plan: Plan) -> int:
    """Gives the job the order of each group and the fit of each reader. Returns the rows that it has read."""
    original, job = prepared.original, prepared.job
    elastic = job.space.elastic
    inner = [group for group in prepared.free.elastic.groups if group not in elastic.streams]
    inner = [group for group in inner if group in elastic.groups or delivery.has_equal_layers(prepared)]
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

    def loss(network: Network, batch: Any) -> Any:
        value = job.task.loss(part := Part(network, job.padding, batch), batch)
        return value if job.has_loss else teacher.probe(batch, part.passes[0].masks, part.passes[0].leaves)

    others = [group for group in elastic.groups if group not in job.repair.orders]
    batches = original.batches("train", range(_BATCHES_WITH_GRADIENTS), original.checked_rows)
    job.repair.orders.update(repair.orders_by_gradient(elastic, others, loss, batches, original.device))
    return rows


def try_designs(prepared: Prepared, plan: Plan) -> tuple[dict[float, dict[str, Choices]], float, list[str]]:
    """Gives the job its training. Returns the designs of each bound, the trials that there is time for, and notes."""
    request, job = prepared.original.request, prepared.job
    job.is_brief, job.trial_batches = plan.is_brief(), plan.trial_batches()
    designs = Designs(prepared)
    designs.sort_blocks()
    starts = {bound: designs.within(bound) for bound in request.bounds}
    bound = sorted(request.bounds)[(len(request.bounds) - 1) // 2]
    # No measured latency may choose the rate, because a repeated call without a time continues with the same one.
    middle = job.space.uniform(bound) if job.timed else next(iter(starts[bound].values()))

    began = monotonic()
    student = designs.student(middle)
    trial_rows = min(job.trial_batches * prepared.original.batch_rows("valid"), prepared.original.splits["valid"].size)
    seconds = monotonic() - began + trial_rows * prepared.original.row_seconds * bound
    del student
    notes = _gain_of_unequal_layers(prepared, designs, starts[bound], bound)

    is_large = job.space.elastic.cost("parameters", job.space.elastic.full()) > _WEIGHTS_WITH_MOMENTS
    job.is_rate_relative = not request.learning_rate and (is_large or not (job.has_loss or prepared.original.is_cheap))
    job.learning_rate = request.learning_rate or (designs.usual_rate() if job.is_brief else designs.best_rate(middle))
    job.rate_size = None if request.learning_rate or job.is_brief else middle[SIZE]
    trials = plan.trials(prepared, seconds, len(job.space.decisions(request.bounds)))
    if not trials:  # the designs are then measured only once
        job.trial_batches = prepared.original.splits["valid"].size
    plan.size_steps(prepared)
    return starts, trials, notes


def _gain_of_unequal_layers(
    prepared: Prepared, designs: Designs, starts: dict[str, Choices], bound: float
) -> list[str]:
    """Compares the simple designs of a model of transformers with those that need no equal layers."""
    inner = prepared.free.without_streams()
    if not delivery.has_equal_layers(prepared) or prepared.job.timed or inner.share(inner.narrowest(())) > bound:
        return []
    name = DISTANCE if prepared.job.goal.comparison.outputs else "loss"
    free = filter(None, [inner.uniform(bound), inner.by_harm(bound, prepared.job.repair.harms)])

    def least(choices: Iterable[Choices], space: Space | None) -> float:
        found = (designs.numbers(designs.student(one, space), 1).get(name) for one in choices)
        return min((one for one in found if one is not None), default=math.inf)

    best, unequal = least(starts.values(), None), least(free, inner)
    if math.inf in (best, unequal):
        return []
    equal = f"Before distillation, a simple design within {bound:g} has the {name} {best:#.3g}."
    return [f"{equal} With equal_layers=False, it would have {unequal:#.3g}, and load with trust_remote_code."]
