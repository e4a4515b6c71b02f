"""Answers a worker's requests to the supernet of search_model()."""

from __future__ import annotations

import contextlib
import functools
import re
from collections.abc import Callable, Iterator
from typing import Any

from .._job.server import JobServer
from .._runtime.channel import Channel
from .._supernet.recipe import Choices
from .._supernet.server import EVALUATIONS_PER_STEP
from .._supernet.torch_tensors import worker_device
from .._supernet.totals import Numbers
from .bounds import COST, LATENCY
from .chance import CLEAR_GAIN
from .matrix_steps import strong_decay
from .own_cost import CostError
from .plan import TRIALS_PER_BATCH
from .setup import Setup
from .supernet import Supernet

_MOST_CAUSES = 3
_TRIAL_BATCHES = 4


class ChoiceServer(JobServer):
    """Adds the costs to each result."""

    _NET: type[Supernet] = Supernet

    def __init__(self, channel: Channel, job: Setup) -> None:
        splits = job.data.splits()
        self._job = job
        self._net = self._NET(job, job.device or worker_device(), splits, self._progress)
        self._scorer, self._fingerprints = self._net.scorer, job.data.fingerprints
        self._impossible: dict[str, str] = {}
        self._causes: set[str] = set()
        self._learned: set[str] = set()
        self._costs: dict[str, float] = {}
        super().__init__(channel, self._net.recipe, splits)
        self._facts["frozen tensors"] = job.fixed_tensors()

    def _replace_model(self) -> None:
        self._net.free()  # or else a slow collection of garbage would look for it
        super()._replace_model()

    def _trial_steps(self) -> int:
        """Returns 0 unless this request measures a short training."""
        return int(self._request.get("trained", 0)) if self._request.get("batch") is not None else 0

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return 1 if is_trial and not self._trial_steps() else self._recipe.calibration_batches

    def _highest_rate(self) -> float:
        """Returns 0 for shared weights, and for the user's optimizer."""
        return float(self._net.base_rate() * self._request.get("rate", 0))

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        rate, matrices = self._highest_rate(), self._net.matrix_steps
        matrices.soap_size = self._request.get("soap_size", 0)
        matrices.decay = (
            strong_decay(rate, self._pass)
            if rate and self._request.get("memorizes") and self._net.has_usual_decay()
            else 0
        )
        return super()._train(steps)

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
                model = repr((choices, self._highest_rate()))
                if model in self._learned or not net.gain(net.space.model, self._splits["valid"]) < CLEAR_GAIN:
                    self._learned.add(model)
                numbers["nas.learned"] = float(model in self._learned)
        if self._request.get("hints") and job.usual:
            numbers["nas.slowness"] = net.slowness(choices)
        return {"numbers": numbers}

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        """All short trainings read the same batches, which take a small part of their time."""
        split, size, objective = self._splits[data], self._recipe.eval_batch_size, self._job.objective
        count = max(_TRIAL_BATCHES, self._trial_steps() // EVALUATIONS_PER_STEP)
        needs_all_numbers = objective != "loss" or self._trial_steps()
        if batch is None or (needs_all_numbers and split.batches_per_pass(size) <= count):
            return super()._measure(evaluate, data, None)
        count = min(count, split.batches_per_pass(size))
        jobs = split.jobs(self._seed, size, range(count * batch, count * (batch + 1)))
        if needs_all_numbers:
            return self._scorer.sample(evaluate, split, jobs, size, objective)
        return self._scorer.numbers(evaluate, split, jobs, only_loss=True)  # a second pass would cost time

    def _validated_batches(self) -> float:
        return super()._validated_batches() * (2 if self._job.task.evaluate else 1)

    def _export(self, choices: Choices, folder: str) -> dict[str, Any]:
        self._net.rate = self._highest_rate()
        return super()._export(choices, folder)

    def _cost(self, measure: str, choices: Choices) -> float:
        """A finalist keeps its measured costs, on whichever worker it trains."""
        key = repr((measure, choices))
        if measure in (COST, LATENCY) and measure in (known := self._request.get("costs", {})):
            return float(known[measure])
        if key not in self._costs:
            net = self._net
            branches = net.select(choices)
            self._costs[key] = net.own_cost(choices) if measure == COST else net.meter.total(measure, branches)
        return self._costs[key]


def failure_text(choices: Choices, cause: Exception) -> str:
    return (
        str(cause)
        if isinstance(cause, CostError)
        else f"The model fails with the choices {choices!r:.400}: {cause!r:.300}"
    )
