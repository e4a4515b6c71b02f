"""The simple ways to meet a bound, and the short measurements that precede a search."""

from __future__ import annotations

import itertools
import math
from collections.abc import Iterable

import torch

from ..._client.launcher import ConfigurationError
from ..._job.rates import best_rate
from ..._supernet.recipe import Choices
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import to_device
from ..._supernet.totals import Numbers
from ..distil import distillation
from ..distil.distillation import Judge, Part, Teacher
from ..split.data import spread
from ..trace.elastic import Shape
from ..trace.network import Network
from ..trace.preparation import Prepared
from .space import Space

UNIFORM, INNER, BY_HARM, SHALLOW = "uniform pruning", "whole stream", "sensitivity", "fewer blocks"
_PROBE_STEPS = 25
# The most numbers of skipped blocks that are tried for a bound.
_DEPTHS = 4
# The rate of a brief training, as a share of the size of a weight.
# Vectors give steadier gradients than logits or labels.
_USUAL_RATE, _RATE_FOR_VECTORS = 0.0015, 0.008


class Designs:
    """Builds and measures architectures in the caller's process."""

    def __init__(self, prepared: Prepared) -> None:
        self._prepared, self._job, self._space = prepared, prepared.job, prepared.job.space
        self._original = prepared.original
        self._teacher = Teacher(self._space.elastic.program, self._job.goal, self._original.device)
        self._losses: dict[str, float] = {}

    def require_reachable(self, bound: float) -> None:
        blocks = self._space.dispensable
        if not self._space.fits(bound, blocks):
            least = self._space.share(self._space.narrowest(blocks))
            raise ConfigurationError(
                f"The bound {bound} cannot be met. The smallest model has a share of {least:.3g} "
                f"of the {self._job.share_name.removesuffix('_share')}. "
                f"{self._prepared.whole() or 'Choose a larger bound.'}"
                + (" A busy machine distorts the times, so try again on a quiet one." if self._job.is_timed else "")
            )

    def sort_blocks(self) -> None:
        """Replaces the estimated order of the blocks by the loss without each, if measuring it takes no time."""
        if self._original.is_cheap:
            widths = self._space.elastic.groups
            harms = {
                block: self._loss(self.student(Shape(widths, frozenset([block]))), 1)
                for block in self._space.dispensable
            }
            self._space.dispensable.sort(key=harms.__getitem__)

    def within(self, bound: float) -> dict[str, Choices]:
        """Returns the simple ways to meet a bound, by name."""
        found = {
            UNIFORM: self._fitted(bound, []),
            INNER: self._fitted(bound, [], whole=True),
            BY_HARM: self._fitted(bound, [], whole=True, by_harm=True) or self._fitted(bound, [], by_harm=True),
            SHALLOW: self._shallow(bound),
        }
        shapes = {name: self._space.shape(choices) for name, choices in found.items() if choices}
        firsts = {next(name for name in shapes if shapes[name] == shape) for shape in shapes.values()}
        return {name: choices for name, choices in found.items() if choices and name in firsts}

    def usual(self, bound: float) -> Choices:
        """Returns a design that is usually good, without measuring any."""
        return self._space.design(bound, whole=True, by_harm=True)

    def best_first(self, designs: dict[str, Choices]) -> dict[str, Choices]:
        losses = {name: self._trial(choices) if len(designs) > 1 else 0 for name, choices in designs.items()}
        return dict(sorted(designs.items(), key=lambda design: losses[design[0]]))

    def _shallow(self, bound: float) -> Choices | None:
        blocks, is_brief, is_timed = self._space.dispensable, self._job.is_brief, self._job.is_timed
        # Each block has a fixed time, so a bound on latency has a best number of them.
        parts = len(blocks) if is_timed else _DEPTHS
        counts = sorted({math.ceil(len(blocks) * part / parts) for part in range(1, parts + 1)} - {0})
        # A brief training cannot make up for a cut stream, which has no repair.
        for whole in (True, False) if is_brief else (False,):
            if found := [own for count in counts if (own := self._fitted(bound, blocks[:count], whole, is_brief))]:
                if is_brief and not is_timed:
                    return found[0]
                return min(found[:: math.ceil(len(found) / _DEPTHS / 2)][:_DEPTHS], key=self._trial)
        return None

    def _fitted(self, bound: float, skipped: list[str], whole: bool = False, by_harm: bool = False) -> Choices | None:
        return self._space.design(bound, skipped, whole, by_harm) if self._space.fits(bound, skipped, whole) else None

    def _trial(self, choices: Choices) -> float:
        key = repr(shape := self._space.shape(choices))
        if key not in self._losses:
            self._losses[key] = self._loss(self.student(shape), self._job.trial_batches)
        return self._losses[key]

    def student(self, shape: Shape, space: Space | None = None) -> Network:
        """If a normalization needs new statistics, the model takes those of each batch."""
        is_repaired = not shape.skipped and not (space or self._space).cuts_stream(shape)
        return self._job.student(self._teacher.network, shape, space).train(not is_repaired)

    @torch.no_grad()
    def numbers(self, student: Network, batches: int, only_loss: bool = True) -> Numbers:
        """Measures on some batches of valid."""
        original, judge = self._original, Judge(self._teacher)
        split = original.splits["valid"]

        def score(rows: Batch) -> dict[str, float]:
            batch = to_device(rows, original.device)
            return judge.of_batch(Part(student, self._job.padding, batch), batch)

        jobs = spread(split.jobs(original.seed, original.data.batch_size), batches)
        return judge.numbers(score, split, jobs, only_loss)

    def _loss(self, student: Network, batches: int) -> float:
        loss = self.numbers(student, batches)["loss"]
        return math.inf if loss is None else loss

    def usual_rate(self) -> float:
        """Returns the rate for a training that has no time to try some."""
        job = self._job
        share = _USUAL_RATE if job.has_loss or not job.goal.comparison.has_vectors else _RATE_FOR_VECTORS
        return (
            share
            if job.is_rate_relative
            else float(f"{share * distillation.typical_size(self._space.elastic.program):.2g}")
        )

    def best_rate(self, size: float) -> float:
        """Returns the rate that suits a short training.

        No measured time takes part, so a repeated call has the same.
        """
        space = self._space.restored({})
        shape = space.shape(space.design(size, whole=not self._job.has_loss))

        def loss_at(rate: float) -> float:
            return self._loss(self.trained(shape, rate, (step / _PROBE_STEPS for step in range(_PROBE_STEPS))), 2)

        return best_rate(loss_at, 1e-3)

    def trained(self, shape: Shape, rate: float, progress: Iterable[float]) -> Network:
        """Trains a step for each share of the training that is done."""
        job = self._job
        student = self.student(shape).train()
        optimizer = job.optimizer(student.parameters(), rate)
        sums = frozenset[str]() if job.has_loss else job.sums(shape, 0)
        for done, batch in zip(progress, self._original.batches("train", itertools.count())):
            optimizer.param_groups[0]["lr"] = rate * (1 - done)
            optimizer.zero_grad()
            self._teacher.step(Part(student, job.padding, batch, sums=sums), batch, optimizer)
        return student
