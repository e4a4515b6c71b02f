"""The steps of shrink(), in their order. Each returns a frozen value."""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Iterator
from time import monotonic

from .._client.status_line import step
from .._client.wording import relative
from .._job.copies import return_memory
from . import earlier, libraries, plan
from .deliver import delivery, remarks
from .distil.distillation import Teacher
from .distil.students import Students
from .job import Job
from .labelled.scoring import Scoring, task_of, without_tested
from .libraries import adapters, serving
from .plan import Plan
from .repair import least_squares, sharing
from .repair.calibration import readers_of
from .repair.least_squares import Repair
from .repair.shards import Shards
from .request import Request
from .results import SmallerModels
from .search import designs, launch, quality
from .search.designs import Start
from .search.latency import Timer
from .split.data import without_repeats
from .trace import amounts
from .trace.original import Original
from .trace.preparation import Prepared, prepare
from .vocabulary import choice

# Groups without a repair are ordered on so many batches, but in at most this share of the calibration's time.
_BATCHES_WITH_GRADIENTS, _TIME_FOR_GRADIENTS = 12, 0.15


def shrink(request: Request) -> SmallerModels:
    quiet = request.quiet
    with step("tracing and measuring the model", quiet):
        original, scoring = split(request)
        run = launch.Run.of(original, scoring)
        original, scoring, remark = with_vocabulary(original, scoring, run)
        prepared, timer = trace(original, run.place)
    if scoring:
        with step(f"scoring the original on {scoring.name}", quiet), _untimed(original):
            scoring.check()
    chosen = plan.make(
        prepared, launch.team(request, original.device), timer.export_seconds, continues=bool(run.place.earlier)
    )
    if request.formats:
        remarks.require_folder(prepared)
    remarks.warn_of_limits(prepared)
    if not run.place.is_finished:
        launch.announce(prepared, chosen, remark)

    if run.place.earlier:
        students, start = designs.continued(prepared, chosen, run.place.earlier)
        calibrated, notes = None, [f"The training has continued from the models in {relative(run.place.earlier.run)}."]
    else:
        with step("calibrating and repairing", quiet):
            students, calibrated = calibrate(prepared, chosen)
        with step("trying simple designs", quiet):
            start, notes = designs.choose(prepared, chosen, students, timer, scoring)

    # The workers need the device's memory. nas runs the trials, decides on all of valid, and distils.
    del original.module
    return_memory()
    trials, launched = launch.search(run, prepared, job_of(prepared, chosen, students, start, run))
    trained = launched.trained(trials)
    del students, launched  # the repair has the largest tensors

    with step("measuring the chosen models", quiet):
        return delivery.models(prepared, timer, scoring, start.space, trials, trained, calibrated, [*remark, *notes])


@contextlib.contextmanager
def _untimed(original: Original) -> Iterator[None]:
    """A larger test file must not give a worse model."""
    began = monotonic()
    yield
    original.request = dataclasses.replace(original.request, began=original.request.began + monotonic() - began)


def split(request: Request) -> tuple[Original, Scoring | None]:
    """Returns the model with its rows, and the labelled ones. Finds the faults that show without a trace."""
    request = serving.fitted(dataclasses.replace(request, model=adapters.merged(request.model)))
    library = libraries.of(request.model)
    request = library.with_defaults(request) if library else request
    data, task = without_repeats(request.data), task_of(request, request.head) if request.labelled else None
    data = {name: without_tested(rows, task) for name, rows in data.items()} if task else data
    original = Original(dataclasses.replace(request, data=data))
    original.check()
    remarks.warn_of_few_rows(original)
    return original, Scoring(original, task) if task else None


def with_vocabulary(
    original: Original, scoring: Scoring | None, run: launch.Run
) -> tuple[Original, Scoring | None, list[str]]:
    """Trims the vocabulary, or else finds out what that would gain. Returns a note on either."""
    if not original.request.trims_vocabulary:
        return original, scoring, [*filter(None, [choice.advice(original)])]
    _require_time(original, run.place)
    trimmed, note = choice.trimmed(original, earlier.layers_of(original.request, run.place))
    if scoring:
        scoring.trimming = trimmed.request.trimming
    return trimmed, scoring, [note]


def _require_time(original: Original, place: earlier.Place | None) -> None:
    """A finished run needs no training, so no time is too short for it."""
    if not (place and place.is_finished):
        plan.require_time(original)


def trace(original: Original, place: earlier.Place | None = None) -> tuple[Prepared, Timer]:
    """Finds what can shrink, and each further fault of the call."""
    request = original.request
    if place and (before := place.earlier):
        original.hold_out(before.held_out, before.settings.get("reported", 0))
    if request.amounts and request.measure != "latency":
        amounts.resolve(original, amounts.count(original))
    _require_time(original, place)
    prepared = prepare(original)
    timer = Timer(prepared)
    if request.measure == "latency":
        if request.amounts:
            amounts.resolve(original, 1000 * timer.seconds([])[0])
        prepared = dataclasses.replace(prepared, space=timer.with_times(prepared.space))
    elif timer.is_onnx:  # a model that it cannot run must fail now
        timer.seconds([])
    designs.require_reachable(prepared, quality.LARGEST if request.seeks_quality else min(original.request.bounds))
    return prepared, timer


def calibrate(prepared: Prepared, chosen: Plan) -> tuple[Students, int]:
    """Returns the repair of any architecture, and the rows that it has read."""
    original, elastic = prepared.original, prepared.space.elastic
    inner = [group for group in prepared.free.elastic.groups if group not in elastic.streams]
    inner = [group for group in inner if group in elastic.groups or prepared.has_equal_layers]
    teacher = Teacher(elastic.program, prepared.goal, original.device, chosen.products)
    shards = shards_of(prepared, chosen, inner)
    if chosen.division.shards > 1:
        keys = launch.own_gpus(original.request, original.device) | dict(original.request.keys)
        sums = sharing.sums_of(shards, original.device, keys, original.request.cluster)
    else:
        sums = shards.read(0, teacher)
    fitted = least_squares.repair_of(prepared.free.elastic, sums.moments, inner)

    others = [group for group in elastic.groups if group not in fitted.orders]
    seconds = _TIME_FOR_GRADIENTS * chosen.calibration.seconds * chosen.division.speed
    numbers = plan.Effort(_BATCHES_WITH_GRADIENTS, seconds).numbers()
    batches = original.batches("train", numbers, original.checked_rows)
    orders = least_squares.orders_by_gradient(elastic, others, teacher.effect, batches, original.device)
    return Students(elastic, Repair(fitted.orders | orders, fitted.harms, fitted.fits), chosen.is_brief), sums.rows


def shards_of(prepared: Prepared, chosen: Plan, groups: list[str]) -> Shards:
    original, elastic = prepared.original, prepared.space.elastic
    return Shards(
        program=elastic.program,
        readers=list(readers_of(elastic, groups)),
        goal=prepared.goal,
        data=original.data,
        seed=original.seed,
        division=chosen.division,
        effort=chosen.division.of_a_shard(chosen.calibration),
        most_rows=original.most_rows,
        has_batches=original.has_batches,
        may_round=not chosen.is_cheap,
    )


def job_of(prepared: Prepared, chosen: Plan, students: Students, start: Start, run: launch.Run) -> Job:
    original = prepared.original
    data = dataclasses.replace(original.data, fingerprints=run.fingerprints, sorts=not original.has_loss)
    if chosen.rows < original.batch_rows():
        data = dataclasses.replace(data, most={**data.most, "train": chosen.rows})
    call = {
        "seconds": chosen.seconds,
        "held_out": data.held_out,
        "inputs": run.inputs.text(),
        "trainings": run.trainings,
    }
    return Job(
        prepared.goal,
        data,
        prepared.example,
        prepared.share_name,
        prepared.description,
        call,
        chosen,
        students,
        start,
        data.reported,
    )
