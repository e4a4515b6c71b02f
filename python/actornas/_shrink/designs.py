"""The simple ways to meet a bound, and the short measurements that precede a search."""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job.rates import best_rate
from .._supernet.recipe import Choices
from .._supernet.torch_tensors import to_device
from .._supernet.totals import Numbers
from . import distillation
from .distillation import Judge, Part, Teacher
from .elastic import Shape
from .network import Network
from .preparation import Prepared
from .search_space import Space
from .setup import latency_share

UNIFORM, INNER, BY_HARM, SHALLOW = "uniform pruning", "whole stream", "sensitivity", "fewer blocks"
# The sizes among which a bound on latency is sought, as shares of the FLOPs.
SIZES = [float(f"{0.88**power:.2g}") for power in range(40, 0, -1)]
_PROBE_STEPS = 25
# Measured times vary, so a design aims below its bound.
_LATENCY_MARGIN = 0.93
# The rate of a brief training, as a share of the size of a weight. Vectors give steadier gradients than logits or labels.
_USUAL_RATE, _RATE_FOR_VECTORS = 0.0015, 0.008


class Designs:
    """Builds and measures architectures in the caller's process."""

    def __init__(self, prepared: Prepared) -> None:
        self._prepared, self._job, self._space = prepared, prepared.job, prepared.job.space
        self._original = prepared.original
        self._teacher = Teacher(self._space.elastic.program, self._job.goal, self._original.device)

    def require_reachable(self, bound: float) -> None:
        blocks = self._space.dispensable
        if not self._fitted(bound, blocks):
            least = self._share(self._space.narrowest(blocks))
            raise ConfigurationError(
                f"The bound {bound} cannot be met. The smallest model has a share of {least:.3g} "
                f"of the {self._job.share_name.removesuffix('_share')}. {self._prepared.whole() or 'Choose a larger bound.'}"
                + (" A busy machine distorts the times, so try again on a quiet one." if self._job.timed else "")
            )

    def sort_blocks(self) -> None:
        """Replaces the estimated order of the blocks by the loss without each, if measuring it takes no time."""
        if self._original.is_cheap:
            whole, widths = self._teacher.network, self._space.elastic.groups
            harms = {
                one: self._loss(self._job.student(whole, Shape(widths, frozenset([one]))), 1)
                for one in self._space.dispensable
            }
            self._space.dispensable.sort(key=harms.__getitem__)

    def within(self, bound: float) -> dict[str, Choices]:
        """Returns the simple ways to meet a bound, by name."""
        space, blocks, is_brief = self._space, self._space.dispensable, self._job.is_brief
        found = {UNIFORM: self._fitted(bound, [])}
        if space.cuts_stream(space.narrowest(())):
            found[INNER] = self._fitted(bound, [], whole_streams=True)
        found[BY_HARM] = self._largest(bound, lambda size: space.by_harm(size, self._job.repair.harms))
        counts = sorted({math.ceil(len(blocks) * quarters / 4) for quarters in range(1, 5)} - {0})
        # A brief training cannot make up for a cut stream, which has no repair.
        for whole_streams in (True, False) if is_brief else (False,):
            if shallow := [own for count in counts if (own := self._fitted(bound, blocks[:count], whole_streams))]:
                found[SHALLOW] = (
                    shallow[0] if is_brief else min(shallow, key=lambda one: self._loss(self.student(one), 2))
                )
                break
        if not any(found.values()):
            self.require_reachable(bound)
            found[SHALLOW] = space.uniform(SIZES[0], blocks)  # the measured times have changed meanwhile
        first = {repr(choices): name for name, choices in reversed(found.items())}
        return {name: choices for name, choices in found.items() if choices and name in first.values()}

    def _fitted(self, bound: float, skipped: list[str], whole_streams: bool = False) -> Choices | None:
        space = self._space
        least = space.share(space.narrowest(skipped, whole_streams))
        return self._largest(bound, lambda size: space.uniform(size, skipped, whole_streams) if least <= size else None)

    def _largest(self, bound: float, design: Callable[[float], Choices | None]) -> Choices | None:
        """Returns a design at the largest size that meets a bound."""
        if self._job.timed is None:
            return design(bound)
        low, high, best = 0, len(SIZES), None
        while low < high:
            middle = (low + high) // 2
            choices = design(SIZES[middle])
            if choices and self._share(self._space.shape(choices)) > _LATENCY_MARGIN * bound:
                high = middle
            else:
                low, best = middle + 1, choices
        return best

    def _share(self, shape: Shape) -> float:
        if self._job.timed is None:
            return self._space.share(shape)
        variant = self._space.elastic.variant(shape)
        return latency_share(self._teacher.network, variant, self._prepared.timed, self._job.latency_offset)

    def student(self, choices: Choices, space: Space | None = None) -> Network:
        return self._job.student(self._teacher.network, (space or self._space).shape(choices), space)

    @torch.no_grad()
    def numbers(self, student: Network, batches: int) -> Numbers:
        """Measures on the first batches of valid. If a normalization needs new statistics, it takes each batch's."""
        original, judge = self._original, Judge(self._teacher)
        split = original.splits["valid"]

        def score(rows: Any) -> Any:
            batch = to_device(rows, original.device)
            return judge.of_batch(Part(student.train(), self._job.padding, batch), batch)

        return judge.numbers(score, split, split.jobs(original.seed, 2 * original.data.batch_size)[:batches], True)

    def _loss(self, student: Network, batches: int) -> float:
        loss = self.numbers(student, batches)["loss"]
        return math.inf if loss is None else loss

    def usual_rate(self) -> float:
        """Returns the rate for a training that has no time to try some."""
        job = self._job
        share = _USUAL_RATE if job.has_loss or job.goal.comparison.has_logits else _RATE_FOR_VECTORS
        return (
            share
            if job.is_rate_relative
            else float(f"{share * distillation.typical_size(self._space.elastic.program):.2g}")
        )

    def best_rate(self, choices: Choices) -> float:
        """Returns the rate that suits a short training."""

        job = self._job
        sums = frozenset[str]() if job.has_loss else job.sums(self._space.shape(choices), 0)

        def loss_at(rate: float) -> float:
            student = self.student(choices).train()
            optimizer = job.optimizer(student.parameters(), rate)
            for step, batch in enumerate(self._original.batches("train", range(_PROBE_STEPS))):
                optimizer.param_groups[0]["lr"] = rate * (1 - step / _PROBE_STEPS)
                optimizer.zero_grad()
                self._teacher.step(Part(student, self._job.padding, batch, sums=sums), batch, optimizer)
            return self._loss(student, 2)

        return best_rate(loss_at, 1e-3)
