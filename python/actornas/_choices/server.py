"""Answers a worker's requests to the supernet of search_model()."""

from __future__ import annotations

import contextlib
import functools
import math
import re
from collections.abc import Callable, Iterator
from typing import Any

from torch import nn

from .._job.server import JobServer
from .._runtime.channel import Channel
from .._supernet.recipe import Choices
from .._supernet.torch_tensors import worker_device
from .._supernet.totals import Numbers
from .bounds import COST
from .matrix_steps import strong_decay
from .own_cost import CostError
from .setup import Setup
from .supernet import Supernet

_MOST_CAUSES = 3
_WORTH_OF_IMAGES = 6
TRIALS_PER_BATCH = 20
_LOSS_BATCHES, METRIC_BATCHES = 2, 8
"""The batches of a trial. A number of evaluate is coarser than the loss."""


class ChoiceServer(JobServer):
    """Adds the costs to each result. Successive trials read the same batches, so that they compare better."""

    _NET: type[Supernet] = Supernet
    _MEASURED_ONCE: tuple[str, ...] = (COST,)
    """A finalist keeps the values of these costs, on whichever worker it trains."""

    def __init__(self, channel: Channel, job: Setup) -> None:
        splits = job.data.splits()
        self._job = job
        self._net = self._NET(job, job.device or worker_device(), splits, self._progress)
        self._scorer, self._fingerprints = self._net.scorer, job.data.fingerprints
        self._impossible: dict[str, str] = {}
        self._causes: set[str] = set()
        self._costs: dict[str, float] = {}
        super().__init__(channel, self._net.recipe, splits)
        self._facts["frozen tensors"] = job.fixed_tensors()

    def _replace_model(self) -> None:
        self._net.free()  # or else a slow collection of garbage would look for it
        super()._replace_model()

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return 1 if is_trial else self._recipe.calibration_batches

    def _worth_of_batch(self) -> int:
        norms = (one for one in self._net.space.model.modules() if hasattr(one, "running_var"))
        return _WORTH_OF_IMAGES if all(isinstance(one, (nn.BatchNorm2d, nn.BatchNorm3d)) for one in norms) else 1

    def _highest_rate(self) -> float:
        """Returns 0 for shared weights, and for the user's optimizer."""
        return float(self._net.base_rate() * self._request.get("rate", 0))

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        rate, matrices = self._highest_rate(), self._net.matrix_steps
        matrices.soap_size = self._request.get("soap_size", 0)
        matrices.decay = self._decay(rate) if rate else 0
        return super()._train(steps)

    def _decay(self, rate: float) -> float:
        return strong_decay(rate, self._pass) if self._request.get("memorizes") else 0

    def _train_step(self, choices: Choices, batch: Any, rate: float) -> float | None:
        if repr(choices) not in self._impossible:
            with self._unless_impossible(choices):
                return super()._train_step(choices, batch, rate)
        return None

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        if repr(choices) not in self._impossible:
            with self._unless_impossible(choices):
                return self._with_costs(choices, batch)
        return {"impossible": self._impossible[repr(choices)]}

    @contextlib.contextmanager
    def _unless_impossible(self, choices: Choices) -> Iterator[None]:
        """Suppresses the exception of an architecture that cannot run at all."""
        try:
            yield
        except Exception as error:
            if not (cause := self._cause_of(error, choices)):
                raise RuntimeError(f"With the choices {choices}: {error!r}") from error
            self._impossible[repr(choices)] = text = failure_text(choices, cause)
            self._doubt_once(text, cause)

    def _cause_of(self, error: Exception, choices: Choices) -> Exception | None:
        """Returns None unless the architecture is to blame."""
        return error if isinstance(error, CostError) else self._net.failure(choices)

    def _doubt_once(self, text: str, cause: Exception) -> None:
        kind = re.sub(r"\d+", "", repr(cause.__cause__ or cause))
        if kind not in self._causes and len(self._causes) < _MOST_CAUSES:
            self._causes.add(kind)
            self._doubts[f"{text}. The search skips such architectures"] = None

    def _with_costs(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        job, net, is_trial = self._job, self._net, batch is not None
        with self._evaluating(choices, is_trial):
            evaluate = functools.partial(self._learner.evaluate, choices)
            numbers = self._measure(evaluate, "valid", batch and batch // TRIALS_PER_BATCH)
            measures = job.costs if is_trial else dict.fromkeys(job.costs)
            for measure, estimate in measures.items():
                if estimate:
                    value = estimate.of(net.space.architecture(choices))
                    numbers[measure] = value if measure == COST else round(value)
                else:
                    numbers[measure] = self._cost(measure, choices)
        if self._request.get("hints"):
            numbers["nas.slowness"] = net.slowness(choices) if job.usual else 1
            if job.objective == "loss":  # the loss of a row varies about as much as it is large
                numbers["nas.noise"] = abs(numbers["loss"] or 0) / math.sqrt(self._splits["valid"].size)
        return {"numbers": numbers}

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        split, size, objective = self._splits[data], self._recipe.eval_batch_size, self._job.objective
        count = _LOSS_BATCHES if objective == "loss" else METRIC_BATCHES
        if batch is None or (objective != "loss" and split.batches_per_pass(size) <= count):
            return super()._measure(evaluate, data, None)
        count = min(count, split.batches_per_pass(size))
        jobs = split.jobs(self._seed, size, range(count * batch, count * (batch + 1)))
        if objective == "loss":  # a second pass through the model would cost time
            return self._scorer.numbers(evaluate, split, jobs, only_loss=True)
        return self._scorer.sample(evaluate, split, jobs, size, objective)

    def _validated_batches(self) -> float:
        return super()._validated_batches() * (2 if self._job.task.evaluate else 1)

    def _export(self, choices: Choices, folder: str) -> dict[str, Any]:
        self._net.rate = self._highest_rate()
        return super()._export(choices, folder)

    def _cost(self, measure: str, choices: Choices) -> float:
        key = repr((measure, choices))
        if measure in self._MEASURED_ONCE and measure in (known := self._request.get("costs", {})):
            return float(known[measure])
        if key not in self._costs:
            net = self._net
            branches = net.select(choices)
            self._costs[key] = net.own_cost(choices) if measure == COST else net.meter.total(measure, branches)
        return self._costs[key]


def failure_text(choices: Choices, cause: Exception) -> str:
    return str(cause) if isinstance(cause, CostError) else f"The model fails with the choices {choices!r:.400}: {cause!r:.300}"
