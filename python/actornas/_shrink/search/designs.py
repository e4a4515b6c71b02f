"""The simple ways to meet a bound, and the short measurements that precede a search."""

from __future__ import annotations

import dataclasses
import functools
import itertools
import math
import statistics
from collections.abc import Iterable, Iterator, Mapping, Sequence
from time import monotonic

import torch

from ..._client.launcher import ConfigurationError
from ..._job.rates import best_rate
from ..._supernet.recipe import Choices
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import to_device
from ..deliver import model_files
from ..distil import optimizers
from ..distil.distance import DISTANCE
from ..distil.distillation import Answers, Runs, Teacher
from ..distil.judging import Judge, Measurement
from ..distil.students import Students
from ..earlier import Earlier
from ..labelled.scoring import Scoring
from ..plan import Effort, Plan
from ..repair.least_squares import Repair
from ..split.data import spread, widened
from ..trace.elastic import Shape
from ..trace.network import Network
from ..trace.preparation import Prepared
from . import quality
from .latency import Timer
from .space import Space

UNIFORM, INNER, BY_HARM, SHALLOW = "uniform pruning", "whole stream", "sensitivity", "fewer blocks"
# The calibration takes the errors of all positions for independent, and so underrates how much the groups differ.
_POWERS = 1.0, 1.5
_PROBE_STEPS = 25
_SENT_BYTES = 1 << 26
# The most numbers of skipped blocks that are tried for a bound.
_DEPTHS = 4
# Below this size, whole streams leave the other groups too narrow for a long training, although they begin better.
_WHOLE_FROM = 1 / 3
# The usual rate, as a share of the size of a weight. Vectors give steadier gradients than logits or labels.
_USUAL_RATE, _RATE_FOR_VECTORS = 0.0015, 0.008
# Vectors that begin nearer than this get a rate that is as much lower. The usual one would only move them away.
_NEAR, _LEAST_SHARE_OF_THE_RATE = 0.08, 0.05


@dataclasses.dataclass(frozen=True)
class Rate:
    """A learning rate. If it was found at one `size`, a smaller model gets more, because it has more to learn again."""

    value: float
    size: float | None = None

    def factor(self, size: float) -> float:
        return math.sqrt(self.size / size) if self.size else 1


@dataclasses.dataclass(frozen=True)
class Start:
    """What the search begins with.

    Attributes:
        designs: those of each bound, by name. The first is the usual one, which only a clearly better one replaces.
        usual: the measurement of that design, by the bound.
        measured: the architectures that no worker needs to measure again before their training.
        answers: the original's on valid, unless they are too large to send.
    """

    space: Space
    bounds: Sequence[float]
    designs: Mapping[float, Mapping[str, Choices]]
    rate: Rate
    usual: Mapping[float, Measurement] = dataclasses.field(default_factory=dict)
    measured: Mapping[Shape, Measurement] = dataclasses.field(default_factory=dict)
    answers: Answers | None = None


def require_reachable(prepared: Prepared, bound: float) -> None:
    space = prepared.space
    if not space.fits(bound, space.dispensable):
        least = space.share(space.narrowest(space.dispensable))
        raise ConfigurationError(
            f"The bound {bound} cannot be met. The smallest model has a share of {least:.3g} "
            f"of the {prepared.original.request.measure}. {prepared.whole() or 'Choose a larger bound.'}"
            + (" A busy machine distorts the times, so try again on a quiet one." if prepared.is_timed else "")
        )


def choose(
    prepared: Prepared, plan: Plan, students: Students, timer: Timer, scoring: Scoring | None = None
) -> tuple[Start, list[str]]:
    """Returns the start of a new run, and notes."""
    designs, bounds, harms = Designs(prepared, plan, students), prepared.original.request.bounds, students.repair.harms
    middle = statistics.median_low(bounds)
    space = designs.with_sorted_blocks(prepared.space).noting(
        sensitivities=prepared.space.sensitivities(middle, harms), whole_from=0 if plan.is_brief else _WHOLE_FROM
    )
    rate = designs.rate(space, middle)
    if prepared.original.request.seeks_quality:
        bounds = designs.bounds_for(scoring, space, rate)
        middle = statistics.median_low(bounds)
        space = space.noting(sensitivities=space.sensitivities(middle, harms))

    found = {}
    for bound in dict.fromkeys([middle, *bounds]):  # the strategy begins near the first design
        if prepared.is_timed:
            space, found[bound] = timer.corrected(space, bound, functools.partial(designs.within, bound=bound))
        else:
            found[bound] = designs.within(space, bound)
    usual = {bound: designs.measured(space.shape(next(iter(own.values())))) for bound, own in found.items()}
    notes = designs.gain_of_unequal_layers(space, found[middle].values(), middle)
    rate = designs.eased(rate, usual.values())
    return Start(space, bounds, found, rate, usual, designs.reusable(), designs.answers()), notes


def continued(prepared: Prepared, plan: Plan, earlier: Earlier) -> tuple[Students, Start]:
    """Returns the start of a run whose only architectures are the models of an earlier one."""
    space, models = prepared.space.restored(earlier.settings), earlier.models
    trained = {space.shape(model.choices): widened(model_files.tensors_in(model.folder)) for model in models.values()}
    students = Students(space.elastic, Repair(), plan.is_brief, trained)
    designs = Designs(prepared, plan, students)
    rate = designs.eased(designs.usual_rate(), map(designs.measured, trained))
    return students, Start(
        space, list(models), {bound: {one.method: one.choices} for bound, one in models.items()}, rate
    )


class Designs:
    """Builds and measures architectures in the caller's process."""

    def __init__(self, prepared: Prepared, plan: Plan, students: Students) -> None:
        self._prepared, self._original, self._plan, self._students = prepared, prepared.original, plan, students
        self._teacher = Teacher(students.elastic.program, prepared.goal, self._original.device, plan.products)
        self._measured: dict[Shape, Measurement] = {}
        self._end, self._ends = math.inf, dict[float, float]()

    def with_sorted_blocks(self, space: Space) -> Space:
        """Replaces the estimated order of the blocks by the loss without each, if measuring it takes no time."""
        if not self._original.is_cheap:
            return space
        shapes = {block: Shape(space.elastic.groups, frozenset([block])) for block in space.dispensable}
        harms = {block: self._measure(self._student(shape), 1).loss for block, shape in shapes.items()}
        return dataclasses.replace(space, dispensable=sorted(harms, key=harms.__getitem__))

    def within(self, space: Space, bound: float) -> dict[str, Choices]:
        """Returns the simple ways to meet a bound, by name. The first is the usual one, or has clearly beaten it."""
        self._end = self._ends.setdefault(bound, monotonic() + self._plan.comparing)
        is_whole = space.fits(bound, (), whole_streams=True)
        powers = _POWERS if self._trusts_harms else _POWERS[:1]
        by_harm = [space.design(bound, (), is_whole, power) for power in powers if space.fits(bound, ())]
        found = {
            UNIFORM: _fitted(space, bound, []),
            INNER: _fitted(space, bound, [], whole=True),
            BY_HARM: self._clearly_best(space, by_harm) if by_harm else None,
            SHALLOW: self._shallow(space, bound),
        }
        distinct: dict[Shape, tuple[str, Choices]] = {}
        for name, choices in found.items():
            if choices:
                distinct.setdefault(space.shape(choices), (name, choices))
        usual = BY_HARM if self._trusts_harms else UNIFORM
        usual_first = sorted(distinct.values(), key=lambda design: design[0] != usual)
        best = self._clearly_best(space, [choices for _, choices in usual_first])
        is_late = monotonic() > self._end  # then no worker should measure the others either
        compared = (one for shape, one in distinct.items() if not is_late or shape in self._measured or one[1] is best)
        return dict(sorted(compared, key=lambda design: design[1] is not best))

    @property
    def _trusts_harms(self) -> bool:
        """The estimates beat uniform sizes for linear layers, but not for the overlapping windows of convolutions."""
        tensors, fits = self._students.elastic.program.tensors, self._students.repair.fits
        return 2 * sum(tensors[fit.reader.weight].dim() == 2 for fit in fits) > len(fits)

    def _clearly_best(self, space: Space, designs: Sequence[Choices]) -> Choices:
        """A later design replaces the best so far only if its lead exceeds the error of that lead."""
        best, *others = designs
        for choices in others:
            if monotonic() > self._end and space.shape(choices) not in self._measured:
                continue
            rival, own = self.measured(space.shape(best)), self.measured(space.shape(choices))
            if own.loss + own.paired_error(rival) < rival.loss:
                best = choices
        return best

    def _shallow(self, space: Space, bound: float) -> Choices | None:
        blocks, is_brief, is_timed = space.dispensable, self._plan.is_brief, self._prepared.is_timed
        # Each block has a fixed time, so a bound on latency has a best number of them.
        parts = len(blocks) if is_timed else _DEPTHS
        counts = sorted({math.ceil(len(blocks) * part / parts) for part in range(1, parts + 1)} - {0})
        # A brief training cannot make up for a cut stream, which has no repair.
        for whole in (True, False) if is_brief else (False,):
            if found := [own for count in counts if (own := _fitted(space, bound, blocks[:count], whole, is_brief))]:
                if is_brief and not is_timed:
                    return found[0]
                return self._clearly_best(space, found[:: math.ceil(len(found) / _DEPTHS / 2)][:_DEPTHS])
        return None

    def gain_of_unequal_layers(self, space: Space, designs: Iterable[Choices], bound: float) -> list[str]:
        """Compares the simple designs of a model of transformers with those that need no equal layers."""
        prepared, inner = self._prepared, self._prepared.free.without_streams()
        if not prepared.has_equal_layers or prepared.is_timed or inner.share(inner.narrowest(())) > bound:
            return []
        name = DISTANCE if prepared.goal.comparison.outputs else "loss"
        inner = inner.noting(sensitivities=inner.sensitivities(bound, self._students.repair.harms))

        def least(own: Space, choices: Iterable[Choices]) -> float:
            students = dataclasses.replace(self._students, elastic=own.elastic)
            found = (self._measure(self._student(own.shape(one), students), 1).numbers.get(name) for one in choices)
            return min((value for value in found if value is not None), default=math.inf)

        best, unequal = least(space, designs), least(inner, [inner.design(bound), inner.design(bound, power=1)])
        if math.inf in (best, unequal):
            return []
        equal = f"Before distillation, a simple design within {bound:g} has the {name} {best:#.3g}."
        return [f"{equal} With equal_layers=False, it would have {unequal:#.3g}, and load with trust_remote_code."]

    # ---- measuring

    def measured(self, shape: Shape) -> Measurement:
        """Returns the numbers of an untrained architecture on all of valid."""
        if shape not in self._measured:
            self._measured[shape] = self._measure(self._student(shape), only_loss=False)
        return self._measured[shape]

    def reusable(self) -> dict[Shape, Measurement]:
        """Returns the measurements that a worker would only repeat."""
        return {shape: found for shape, found in self._measured.items() if self._students.has_statistics(shape)}

    def answers(self) -> Answers | None:
        answers = self._teacher.answers
        return answers if answers.size <= _SENT_BYTES and not self._original.is_cheap else None

    def _student(self, shape: Shape, students: Students | None = None) -> Network:
        """If a normalization needs new statistics, the model takes those of each batch."""
        students = students or self._students
        return students.network(self._teacher.network, shape).train(not students.has_statistics(shape))

    @torch.no_grad()
    def _measure(self, student: Network, batches: int | None = None, only_loss: bool = True) -> Measurement:
        """Measures on some batches of valid, or on all."""
        original, judge = self._original, Judge(self._teacher)
        split = original.splits["valid"]

        def score(rows: Batch) -> dict[str, float]:
            return judge.of_network(student, to_device(rows, original.device))

        jobs = split.jobs(original.seed, original.data.batch_size)
        return Measurement(judge.numbers(score, split, spread(jobs, batches or len(jobs)), only_loss), judge.losses)

    # ---- short trainings

    def rate(self, space: Space, size: float) -> Rate:
        """A long training with AdamW tries some rates. No measured time takes part, so a repeated call has the same."""
        if self._original.request.learning_rate or self._plan.is_brief or self._plan.optimizer.is_relative:
            return self.usual_rate()
        plain = space.restored({})
        shape = plain.shape(plain.design(size, whole=not self._original.has_loss))

        def loss_at(rate: float) -> float:
            return self._measure(self._trained(shape, rate, Effort(_PROBE_STEPS)), 2).loss

        return Rate(best_rate(loss_at, 1e-3), size)

    def usual_rate(self) -> Rate:
        if given := self._original.request.learning_rate:
            return Rate(given)
        goal = self._prepared.goal
        share = _USUAL_RATE if goal.has_loss or not goal.comparison.has_vectors else _RATE_FOR_VECTORS
        if self._plan.optimizer.is_relative:
            return Rate(share)
        return Rate(float(f"{share * optimizers.typical_size(self._students.elastic.program):.2g}"))

    def eased(self, rate: Rate, starts: Iterable[Measurement]) -> Rate:
        """Lowers a usual rate if all models begin near the original's vectors."""
        goal = self._prepared.goal
        if rate.size or self._original.request.learning_rate or goal.has_loss or not goal.comparison.has_vectors:
            return rate
        share = max(start.loss for start in starts) / _NEAR
        return Rate(float(f"{rate.value * min(1, max(_LEAST_SHARE_OF_THE_RATE, share)):.2g}"))

    def bounds_for(self, scoring: Scoring | None, space: Space, rate: Rate) -> list[float]:
        """Returns the sizes around the least one that has a quality after a short training."""
        tests = self._plan.size_tests
        effort = Effort(tests.batches / quality.TESTS, tests.seconds / quality.TESTS)

        def has_quality(student: Network) -> bool:
            if scoring and (most := self._original.request.max_loss):
                return scoring.compared(Runs(student, self._prepared.goal.padding), chooses=True).meets(
                    most, is_sure=True
                )
            return not quality.shortfall(self._measure(student, only_loss=False).numbers, self._prepared.at_least)

        def is_enough(size: float) -> bool:
            shape = space.shape(space.design(size, whole=True, power=1))
            if has_quality(self._student(shape)):
                return True
            return not self._plan.is_brief and has_quality(self._trained(shape, rate.value * rate.factor(size), effort))

        return quality.bounds(space.share(space.narrowest(space.dispensable)), is_enough)

    def _trained(self, shape: Shape, rate: float, effort: Effort) -> Network:
        student, elastic = self._student(shape).train(), self._students.elastic
        optimizer = self._plan.optimizer.of(dict(student.named_parameters()), elastic.program, rate)
        rates = [group["lr"] for group in optimizer.param_groups]
        has_streams = not (self._original.has_loss or elastic.cuts_stream(shape))
        for done, batch in zip(_progress(effort), self._original.batches("train", itertools.count())):
            for group, highest in zip(optimizer.param_groups, rates):
                group["lr"] = highest * (1 - done)
            optimizer.zero_grad()
            self._teacher.step(student, batch, optimizer, elastic.sums if has_streams else ())
        return student


def _fitted(space: Space, bound: float, skipped: list[str], whole: bool = False, power: float = 0) -> Choices | None:
    return space.design(bound, skipped, whole, power) if space.fits(bound, skipped, whole) else None


def _progress(effort: Effort) -> Iterator[float]:
    """Yields the share that is done before each step."""
    began = monotonic()
    for step in itertools.count():
        if (done := max(step / effort.batches, (monotonic() - began) / max(effort.seconds, 1e-9))) >= 1:
            return
        yield done
