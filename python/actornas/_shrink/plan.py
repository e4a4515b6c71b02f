"""Decides each mode and each time of a call, once. With one worker and no `time`, only kernels are timed."""

from __future__ import annotations

import dataclasses
import itertools
import math
import statistics
from collections.abc import Iterable, Iterator
from time import monotonic

import torch

from .._client.launcher import ConfigurationError
from .._client.wording import counted, duration
from .._job.timing import wait_for
from .distil import optimizers
from .distil.augmentation import Augmentation
from .distil.distillation import Teacher
from .distil.optimizers import Optimizer
from .repair.calibration import MOST_INPUTS, SAMPLES_PER_INPUT, readers_of
from .request import Request
from .trace import arithmetic
from .trace.network import Network
from .trace.original import Original
from .trace.preparation import Prepared

SEARCH_KEYS = frozenset({"run.strategy", "search.epochs", "search.controller-steps"})

# What tracing, checking and delivering take: at least, for each module, and for each weight. Only the refusal uses
# these, because it comes before they can be measured.
_FIXED_SECONDS, _SECONDS_PER_MODULE, _SECONDS_PER_WEIGHT = 8, 0.06, 2.5e-7
# The layers that get a repair have about this share of the work that all would have.
_SOLVED_SHARE = 0.75
# The shortest useful call calibrates on so many batches, and trains so many steps with a share of a batch's rows.
_LEAST_CALIBRATED, _LEAST_USEFUL_STEPS, _LEAST_SHARE_OF_A_BATCH = 4, 16, 0.25

# Further costs, as multiples of the time of the trace: writing and loading a model, saving a folder, adding its files
# of ONNX, and starting a worker's own process.
_DELIVERY, _FOLDER, _ONNX, _NEW_PROCESS = 0.8, 0.5, 2, 1
# As multiples of the original's pass: a row of the calibration, and a student's step for each share of the FLOPs.
_CALIBRATED_ROW, _STUDENT_STEP = 3.2, 4
# Solving takes so many FLOPs for the cube of a layer's inputs. The optimizer and the leases add this share to a step.
_SOLVING, _BESIDE_STEPS = 4, 0.3
# A step of a cheap model mostly waits for Python: so many seconds, and so many for each operation.
_STEP_SECONDS, _OPERATION_SECONDS = 3e-3, 1e-4
# A training validates about so many times.
_VALIDATIONS = 5

# The calibration gets the time for so many samples of each input, and for so many rows, because the positions of one
# are alike. A few steps of training would not make up for less. Its share of the rest stays between these two.
_SAMPLES_PER_INPUT, _CALIBRATED_ROWS, _LEAST_CALIBRATION, _MOST_CALIBRATION = 3, 256, 0.12, 0.6
# Without `time`, it reads this share of the minibatches.
_CALIBRATED_MINIBATCHES, _LEAST_CALIBRATED_BATCHES = 0.42, 8
# A worker's sums travel at about this speed, and all shards together have at most so many bytes.
_BYTES_PER_SECOND, _MOST_SENT_BYTES = 1e8, 2e9
# Their search needs the time for starting nas and Python. On a cluster, each shard is fetched by a command, and the
# model is written, packed, sent and read.
_SHARING_SECONDS, _FETCHING_SECONDS, _SENDINGS = 12, 1.5, 4
# Of a calibrated row, this share goes into the sums. The owners of layers divide only that.
_SUMMING = 0.4
# Comparing the simple designs may take this share of the rest. Then the best one so far stays.
_COMPARING = 0.15
# The trials get this share of the rest, unless that gives too few for each decision to find anything.
_SEARCH, _LEAST_TRIALS_PER_DECISION = 0.1, 3
# More trials would fit the rows that all of them read.
_TRIALS_PER_DECISION, _TRIALS_PER_BOUND, _MOST_TRIALS = 10, 20, 600
# The error of vectors varies less between rows than that of logits, so a trial needs fewer.
_TRIAL_ROWS, _TRIAL_ROWS_OF_VECTORS, _TRIAL_FLOPS = 128, 64, 4e11
# What a trial takes to build each group, and to propose its width.
_SECONDS_PER_GROUP = 0.003
# The short trainings that test a size for a quality take this share of the rest or of the minibatches, all together.
_TESTS = 0.3

# A training of fewer steps is brief.
_STEPS_WITH_TIME, _STEPS_WITHOUT_TIME = 2000, 1000
# Batches get smaller if the training would have fewer steps.
_LEAST_STEPS = 50
# Muon's updates have at most this share of the other FLOPs. They need several minibatches each, and enough of them.
_SHARE_OF_MUON, _LEAST_PERIOD, _LEAST_UPDATES = 0.45, 3, 12
# For more weights, the moments of AdamW would fill the memory here and in nas.
_WEIGHTS_WITH_MOMENTS = 100_000_000
# From so many passes over the data, its rows are varied.
_PASSES_BY_HEART = 3
# The share of one worker's steps that no team saves. nas counts the minibatches of a team so.
_SERIAL = 0.2


@dataclasses.dataclass(frozen=True)
class Effort:
    """The length of some work. It ends at the first of its two limits."""

    batches: float = math.inf
    seconds: float = math.inf

    def numbers(self) -> Iterator[int]:
        """Counts the batches of the work, of which there is at least one."""
        end = monotonic() + self.seconds
        for number in itertools.count():
            yield number
            if number + 1 >= self.batches or monotonic() > end:
                return


@dataclasses.dataclass(frozen=True)
class Team:
    """The workers of a call. `readers` counts those that would each calibrate as fast as the caller, if several do."""

    workers: int = 1
    readers: int = 1


@dataclasses.dataclass(frozen=True)
class Division:
    """How some workers share the calibration. With one shard, the caller reads it.

    Attributes:
        parts: those of the rows. The sums of each travel.
        owners: how many shards divide the layers of each part.
    """

    workers: int = 1
    parts: int = 1
    owners: int = 1

    @staticmethod
    def among(workers: int, size: float, batches: int, layers: int) -> Division:
        """`size` is the bytes of the sums. With two shards for each worker, a new or faster one gets more."""
        parts = max(1, min(2 * workers, int(_MOST_SENT_BYTES // max(1, size)), batches))
        parts -= parts % workers if parts > workers else 0
        return Division(workers, parts, max(1, min(layers, workers // parts)))

    @property
    def shards(self) -> int:
        return self.parts * self.owners

    @property
    def _rounds(self) -> int:
        return math.ceil(self.shards / self.workers)

    @property
    def speed(self) -> float:
        """How many times as fast it reads as one process."""
        return self.parts / self._rounds / (1 - _SUMMING + _SUMMING / self.owners)

    def of_a_shard(self, whole: Effort) -> Effort:
        return Effort(whole.batches / self.parts, whole.seconds / self._rounds)


@dataclasses.dataclass(frozen=True)
class Plan:
    """How a call spends its time.

    Attributes:
        seconds: the time of the call, if it has any.
        is_cheap: whether a batch takes so little time that no faster type is worth it.
        products: the type in which this process multiplies.
        calibration: its length. It also ends after one pass, or when further rows would change nothing.
        comparing: the most seconds for comparing the simple designs of one bound.
        size_tests: the length of all short trainings that find the size for a quality.
        trials: the most proposals of the strategy. With 0, the simple designs are all.
        trial_batches: the batches of valid that a trial reads.
        is_brief: whether each model gets so few steps that they must all go to the one that begins best.
        steps: the minibatches of each model. With `seconds`, this is an estimate.
        rows: the most rows of each.
        augmentation: varies the rows, if the training reads them often.
        closing: the seconds for delivering the models, which nas does not foresee.
    """

    seconds: float | None
    workers: int
    sizes: int
    is_cheap: bool
    products: torch.dtype
    calibration: Effort
    division: Division
    comparing: float
    size_tests: Effort
    trials: int
    trial_batches: int
    is_brief: bool
    steps: int
    rows: int
    optimizer: Optimizer
    augmentation: Augmentation | None
    closing: float

    def text(self, device: torch.device) -> str:
        parts = []
        calibrate = f"calibrate {self.division.shards} shards" if self.division.shards > 1 else "calibrate"
        if self.calibration.batches and self.seconds:
            parts.append(f"{calibrate} for up to {duration(self.calibration.seconds)}")
        elif self.calibration.batches:
            parts.append(f"{calibrate} on up to {counted(int(self.calibration.batches), 'batch')}")
        if self.size_tests.batches:
            parts.append("test sizes")
        if self.trials:
            parts.append(f"try up to {counted(self.trials, 'architecture')}")
        models = "one model" if self.is_brief else "up to four finalists"
        models += " of each size" * (self.sizes > 1)
        length = f"about {self.steps:,}" if self.seconds else f"{self.steps:,}"
        rows = counted(self.rows, "varied row" if self.augmentation else "row")
        parts.append(f"distil {models} with {self.optimizer.name} for {length} steps of {rows}")
        products = arithmetic.description(device, self.products)
        return f"Plan for {counted(self.workers, 'worker')}: {', then '.join(parts)}. Products have {products}."


def left(request: Request) -> float:
    """Returns the seconds until the call must end."""
    return math.inf if request.seconds is None else request.began + request.seconds - monotonic()


def require_time(original: Original) -> None:
    """Rejects a time that allows no useful training."""
    request = original.request
    if request.seconds is None or _needed(original, request.seconds) <= left(request):
        return
    # The next call measures again, may hold out more rows, and must not be rejected too.
    spent, least = monotonic() - request.began, 0
    while (enough := 5 * math.ceil(1.25 * (_needed(original, max(least, request.seconds)) + spent) / 5)) > least:
        least = enough
    raise ConfigurationError(
        f"time is {request.seconds:g} s, which is too short for this model and these data on this machine. "
        f'The shortest useful training needs time="{least}s". For a good model, pass about "{3 * least}s". '
        "If other programs use the processor, end them first, or set OMP_NUM_THREADS=1."
    )


def _needed(original: Original, seconds: float) -> float:
    """Returns the least time for the data of a call with this time."""
    request, model = original.request, original.pristine
    weights: int = sum(parameter.numel() for parameter in model.parameters())
    handling = _SECONDS_PER_MODULE * len([*model.modules()]) + _SECONDS_PER_WEIGHT * weights
    rows, size = original.batch_rows(), statistics.fmean(request.bounds)
    calibrated = _LEAST_CALIBRATED * rows * _CALIBRATED_ROW
    trained = _LEAST_USEFUL_STEPS * max(1, _LEAST_SHARE_OF_A_BATCH * rows) * (1 + _STUDENT_STEP * size)
    measured = original.valid_rows(seconds) * (3 + (2 + _VALIDATIONS) * size) + 3 * _tested_rows(original)
    models = len(request.bounds)
    passes = original.row_seconds * (calibrated + models * (trained + measured))
    solving = _solving_seconds(original, original.row_seconds / max(1, original.row_flops), _guessed_inputs(model))
    passes += _SOLVED_SHARE * solving
    return _FIXED_SECONDS + handling * (1 + models) / 2 + _saving(original, handling / 2) + passes


def _guessed_inputs(model: torch.nn.Module) -> Iterator[int]:
    """Yields the inputs of each layer, of which the trace will show that some need no repair."""
    for layer in model.modules():
        weight = dict(layer.named_parameters(recurse=False)).get("weight")
        if weight is not None and weight.dim() > 1 and (inputs := math.prod(weight.shape[1:])) <= MOST_INPUTS:
            yield inputs


def make(prepared: Prepared, team: Team, export_seconds: float, continues: bool) -> Plan:
    """Divides the time that is left.

    Args:
        export_seconds: what an export for a bound on latency has taken.
        continues: whether the models of an earlier run train on, so that nothing else is due.
    """
    original, request, workers = prepared.original, prepared.original.request, team.workers
    products, row_seconds = _speed(prepared)
    closing = _closing(prepared, export_seconds)
    rest = max(0, left(request) - closing - _before_training(prepared, workers))
    if not continues:
        flops = _for_a_row(prepared, prepared.space.elastic.cost("flops", prepared.space.elastic.full()))
        inputs = (inputs for inputs, _ in _readers(prepared))
        rest = max(0, rest - _solving_seconds(original, row_seconds / max(1, flops), inputs))
    division, sharing = (Division(), 0.0) if continues else _division(prepared, team.readers, rest, row_seconds)
    rest = max(0, rest - sharing)
    calibration = Effort(0, 0) if continues else _calibration(prepared, rest, row_seconds, division.speed)
    trial_batches = _trial_batches(original)
    trial_seconds = _trial_seconds(prepared, trial_batches)
    trials = 0 if continues else _trials(prepared, rest * workers / trial_seconds)

    rows = original.batch_rows()
    if request.seconds is None:
        steps = request.keys["finals.minibatches"]
    else:
        searching = min(_SEARCH * rest, trials * trial_seconds / workers)
        training = max(0, rest - calibration.seconds - searching)
        steps = training / _step_seconds(prepared, workers, rows * row_seconds)
    is_brief = not original.is_cheap and steps < (_STEPS_WITH_TIME if request.seconds else _STEPS_WITHOUT_TIME)
    size_tests = _size_tests(request, rest) if request.seeks_quality and not (continues or is_brief) else Effort(0, 0)
    if request.seconds and size_tests.seconds:
        steps *= max(0, 1 - size_tests.seconds / max(training, 1e-9))
    passes = steps * rows / original.splits["train"].size
    # A loss may need its whole batch.
    if request.seconds and steps < _LEAST_STEPS and not (original.is_cheap or original.has_loss):
        fewer = max(min(2, rows), int(rows * steps / _LEAST_STEPS))
        steps, rows = steps * rows / fewer, fewer
    is_varied = passes >= _PASSES_BY_HEART and not original.has_loss
    return Plan(
        seconds=request.seconds,
        workers=workers,
        sizes=len(request.bounds),
        is_cheap=original.is_cheap,
        products=products,
        calibration=calibration,
        division=division,
        comparing=math.inf if original.is_cheap else _COMPARING * rest / len(request.bounds),
        size_tests=size_tests,
        trials=trials,
        trial_batches=trial_batches,
        is_brief=is_brief,
        steps=max(1, round(steps)),
        rows=rows,
        optimizer=_optimizer(prepared, steps, rows),
        augmentation=Augmentation.of(prepared.space.elastic.program, prepared.example) if is_varied else None,
        closing=closing,
    )


def _speed(prepared: Prepared) -> tuple[torch.dtype, float]:
    """Returns the fastest type that suits the model, and the original's seconds for a row in it."""
    original = prepared.original
    if original.is_cheap:
        return torch.float32, original.row_seconds
    teacher = Teacher(prepared.space.elastic.program, prepared.goal, original.device)
    teacher = teacher.in_fastest_type(original.batches("train", range(2), original.checked_rows))
    if original.request.seconds is None:
        return teacher.products, original.row_seconds
    [batch] = original.batches("train", [0])
    began = monotonic()
    teacher.answer(batch)
    wait_for(original.device)
    return teacher.products, (monotonic() - began) / original.batch_rows()


def _tested_rows(original: Original) -> int:
    return original.splits["test"].size if "test" in original.splits else 0


def _closing(prepared: Prepared, export_seconds: float) -> float:
    original = prepared.original
    models, valid, tested = len(original.request.bounds), original.splits["valid"].size, _tested_rows(original)
    rows: float = (1 + models) * prepared.timed_rows + 2 * models * tested
    reported = original.data.reported or valid
    rows += (1 + sum(original.request.bounds)) * reported
    if original.has_loss or original.task.evaluate or original.types:  # the last measurement
        rows += (models + 2 * bool(original.types)) * (reported + tested)
    delivery = models * (export_seconds + _DELIVERY * prepared.seconds) + rows * original.row_seconds
    return delivery + _saving(original, prepared.seconds)


def _saving(original: Original, trace_seconds: float) -> float:
    """Returns the time in which nas shrink writes and measures its folders."""
    request = original.request
    if not request.formats:
        return 0
    seconds = _FOLDER * trace_seconds + 4 * original.batch_rows() * original.row_seconds
    if request.formats > 1:
        seconds += (
            _ONNX * trace_seconds + 2 * (original.splits["valid"].size + original.data.reported) * original.row_seconds
        )
    return seconds * (1 if request.seeks_quality else len(request.bounds))


def _before_training(prepared: Prepared, workers: int) -> float:
    """Returns the time of the measurements on valid, and of starting the workers."""
    original, request = prepared.original, prepared.original.request
    passes = 1 + (3 + _VALIDATIONS) * sum(request.bounds)
    starting = _NEW_PROCESS * prepared.seconds if workers > 1 or request.cluster else 0
    return passes * original.splits["valid"].size * original.row_seconds + starting


def _calibration(prepared: Prepared, rest: float, row_seconds: float, speed: float) -> Effort:
    request = prepared.original.request
    if request.seconds is None:
        return Effort(max(_LEAST_CALIBRATED_BATCHES, int(_CALIBRATED_MINIBATCHES * request.keys["finals.minibatches"])))
    return Effort(seconds=min(_calibrating(prepared, rest, row_seconds) / speed, _MOST_CALIBRATION * rest))


def _calibrating(prepared: Prepared, rest: float, row_seconds: float) -> float:
    """Returns the seconds that one process should read. It ends at one pass."""
    original, row = prepared.original, _CALIBRATED_ROW * row_seconds
    size = original.splits["train"].size
    wanted = min(size, max(_CALIBRATED_ROWS, _SAMPLES_PER_INPUT * _rows_for_a_sample(prepared))) * row
    if original.request.seconds is None:
        return min(wanted, _calibration(prepared, rest, row_seconds, 1).batches * original.batch_rows() * row)
    return max(wanted, _LEAST_CALIBRATION * rest)


def _division(prepared: Prepared, workers: int, rest: float, row_seconds: float) -> tuple[Division, float]:
    """Returns the workers' division and the time for starting and collecting it, unless the caller is done sooner."""
    original, readers = prepared.original, _readers(prepared)
    if workers < 2 or original.is_cheap or not readers:
        return Division(), 0.0
    train, size = original.splits["train"], 4 * sum(inputs**2 for inputs, _ in readers)
    division = Division.among(workers, size, train.batches_per_pass(original.data.batch_size), len(readers))
    cost = _SHARING_SECONDS + division.parts * size / _BYTES_PER_SECOND
    if original.request.cluster:
        weights = sum(tensor.nbytes for tensor in prepared.space.elastic.program.tensors.values())
        cost += _FETCHING_SECONDS * division.shards + _SENDINGS * weights / _BYTES_PER_SECOND
    # One process ends after a pass, or when each layer has enough samples.
    rows = min(train.size, SAMPLES_PER_INPUT * max(inputs / positions for inputs, positions in readers))
    alone = min(_calibrating(prepared, rest, row_seconds), rows * _CALIBRATED_ROW * row_seconds)
    pays = cost < min(alone * (1 - 1 / division.speed), _MOST_CALIBRATION * rest / 2)
    return (division, cost) if pays else (Division(), 0.0)


def _readers(prepared: Prepared) -> list[tuple[int, float]]:
    """Returns the inputs of each layer that the repair fits, and its positions in a row."""
    elastic, found = prepared.space.elastic, []
    flops = elastic.costs("flops", elastic.full())
    for reader in readers_of(elastic, elastic.groups.keys() - elastic.streams):
        outputs, inputs = reader.matrix(elastic.program.tensors[reader.weight]).shape
        if reader.step in flops:
            found.append((inputs, _for_a_row(prepared, flops[reader.step]) / (2 * inputs * outputs)))
    return found


def _for_a_row(prepared: Prepared, traced_flops: float) -> float:
    return traced_flops * prepared.real_share / prepared.description.rows


def _rows_for_a_sample(prepared: Prepared) -> float:
    """Returns the rows in which a layer has as many positions as inputs. A wide layer counts most."""
    readers = _readers(prepared)
    rows, weights = [inputs / positions for inputs, positions in readers], [inputs**2 for inputs, _ in readers]
    return statistics.fmean(rows, weights) if readers else 0


def _solving_seconds(original: Original, per_flop: float, inputs: Iterable[int]) -> float:
    """The time of a cheap model says nothing about that of a FLOP."""
    return 0 if original.is_cheap else _SOLVING * per_flop * sum(count**3 for count in inputs)


def _size_tests(request: Request, rest: float) -> Effort:
    if request.seconds is None:
        return Effort(_TESTS * len(request.bounds) * request.keys["finals.minibatches"])
    return Effort(seconds=_TESTS * rest)


def _trial_batches(original: Original) -> int:
    usual = _TRIAL_ROWS if original.has_loss or not original.goal.comparison.has_vectors else _TRIAL_ROWS_OF_VECTORS
    # The other rows of valid show whether a proposal has only fitted these.
    rows = min(usual, _TRIAL_FLOPS / max(1, original.row_flops), original.splits["valid"].size / 2)
    return max(1, int(rows / original.batch_rows("valid")))


def _trial_seconds(prepared: Prepared, batches: int) -> float:
    original = prepared.original
    reading = batches * original.batch_rows("valid") * original.row_seconds * statistics.fmean(original.request.bounds)
    return _SECONDS_PER_GROUP * (1 + len(prepared.space.elastic.groups)) + reading


def _trials(prepared: Prepared, in_all_the_rest: float) -> int:
    """A user who names a strategy or a length gets a search in any case, and so does a model that costs nothing."""
    request, decisions = prepared.original.request, len(prepared.space.decisions(()))
    usual = min(_MOST_TRIALS, _TRIALS_PER_BOUND * len(request.bounds) + _TRIALS_PER_DECISION * decisions)
    if prepared.original.is_cheap or not SEARCH_KEYS.isdisjoint(request.keys):
        return usual
    least = _LEAST_TRIALS_PER_DECISION * decisions
    if request.seconds is None:
        return usual if request.keys["finals.minibatches"] >= min(least, _STEPS_WITHOUT_TIME) else 0
    affordable = int(_SEARCH * in_all_the_rest)
    return min(usual, affordable) if affordable >= least else 0


def _step_seconds(prepared: Prepared, workers: int, pass_seconds: float) -> float:
    """Returns the time in which each model gets one further minibatch."""
    bounds = prepared.original.request.bounds
    models = len(bounds)
    alone = (1 + _BESIDE_STEPS) * pass_seconds * (1 + _STUDENT_STEP * statistics.fmean(bounds))
    if prepared.original.is_cheap:
        alone += _STEP_SECONDS + _OPERATION_SECONDS * len(prepared.space.elastic.program.steps)
    team = max(1, workers // models)
    return alone * math.ceil(models / workers) * (_SERIAL + (1 - _SERIAL) / team)


def _optimizer(prepared: Prepared, steps: float, rows: int) -> Optimizer:
    original, request, space = prepared.original, prepared.original.request, prepared.space
    elastic = space.elastic
    is_large = elastic.cost("parameters", elastic.full()) > _WEIGHTS_WITH_MOMENTS
    if request.learning_rate or (not is_large and (original.has_loss or original.is_cheap)):
        return Optimizer()
    shape = space.shape(space.design(statistics.median_low(request.bounds), whole=True))
    student = dict(Network.sharing(elastic.program).cut(elastic.variant(shape)))
    update = optimizers.flops_of_muon(
        student[name].shape for name in student.keys() & optimizers.matrices_of(elastic.program)
    )
    traced = elastic.cost("flops", elastic.full()) + 3 * elastic.cost("flops", shape)
    step = max(1, _for_a_row(prepared, traced) * rows)
    period = max(_LEAST_PERIOD, math.ceil(update / step / _SHARE_OF_MUON))
    return Optimizer(True, period if steps >= _LEAST_UPDATES * period and not original.has_loss else 0)
