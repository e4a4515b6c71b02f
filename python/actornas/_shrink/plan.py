"""Divides the time of a call. Without `time`, no clock takes part, so a repeated call does the same."""

from __future__ import annotations

import dataclasses
import itertools
import math
from collections.abc import Callable, Iterator
from time import monotonic

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError
from .._supernet.split import Batch
from .request import Request
from .trace.original import Original
from .trace.preparation import Prepared

# What starting, tracing, checking and delivering take on one core: at least, for each module, and for each weight.
_FIXED_SECONDS, _SECONDS_PER_MODULE, _SECONDS_PER_WEIGHT = 8, 0.06, 2.5e-7
# A folder takes so long, and its files of ONNX so many times as long as the tracing and checking.
_SECONDS_OF_A_FOLDER, _EXPORTS = 4, 1
# nas reserves time for its own start and end, but the files of a costly model take longer.
_SECONDS_OF_NAS = 3
# The rows that the checks read, and the passes over valid and over a batch that even the shortest call makes.
_CHECKED_ROWS, _PASSES_OVER_VALID, _PASSES_OVER_A_BATCH = 60, 4, 10
# The calibration takes this share of the time that is left, or of the minibatches.
_CALIBRATION = 0.42
_LEAST_CALIBRATED_BATCHES = 8
# The trials take at most this share of nas's time. Fewer trials for each decision would find nothing.
_SEARCH, _LEAST_TRIALS_PER_DECISION = 0.22, 3
# The error of vectors varies less between rows than that of logits, so a trial needs fewer.
_TRIAL_ROWS, _TRIAL_ROWS_OF_VECTORS, _TRIAL_FLOPS = 128, 64, 4e11
# The short trainings that test a size for a quality take this share of the time or of the minibatches, all together.
_TESTS = 0.3
# A training of fewer steps has no time to try rates or to compare finalists.
_STEPS_WITH_TIME, _STEPS_WITHOUT_TIME = 2000, 1000
# Batches get smaller if the training would have fewer steps.
_LEAST_STEPS = 50


class Plan:
    def __init__(self, original: Original) -> None:
        self._original = original

    @property
    def _request(self) -> Request:
        return self._original.request

    def left(self) -> float:
        request = self._request
        return math.inf if request.seconds is None else request.began + request.seconds - monotonic()

    def require_time(self) -> None:
        """Says at once if the time is too short. A call with a loss goes on, and takes longer."""
        original, request = self._original, self._request
        if request.seconds is not None and self._needed(request.seconds) > self.left():
            # The next call measures again, may hold out more rows, and must not be rejected too.
            spent, least = monotonic() - request.began, 0
            while (enough := 5 * math.ceil(1.25 * (self._needed(max(least, request.seconds)) + spent) / 5)) > least:
                least = enough
            text = (
                f"time is {request.seconds:g} s, which is too short for this model and these data on this machine. "
                f'Tracing, repairing and measuring alone need time="{least}s". To train too, pass about "{3 * least}s".'
                " If other programs use the processor, end them first."
            )
            if not original.has_loss:
                raise ConfigurationError(text)
            warn(f"{text} The call goes on, and ends late.")

    def _needed(self, seconds: float) -> float:
        """Returns the least time for the data of a call with this time."""
        original = self._original
        valid = original.valid_rows(seconds)
        tested = original.splits["test"].size if "test" in original.splits else 0
        rows = _CHECKED_ROWS + _PASSES_OVER_A_BATCH * original.batch_rows() + _PASSES_OVER_VALID * valid + 3 * tested
        work = (self._model_seconds() + rows * original.row_seconds) * (1 + len(self._request.bounds)) / 2
        return _FIXED_SECONDS + self._saving(valid) + work

    def closing(self, prepared: Prepared) -> float:
        """Returns the time for exporting and delivering the models, which nas does not foresee."""
        original, count = self._original, len(self._request.bounds)
        tested = original.splits["test"].size if "test" in original.splits else 0
        weights: int = sum(parameter.numel() for parameter in original.pristine.parameters())
        rows = (2 + 2 * count) * prepared.timed_rows + 2 * count * tested
        if original.has_loss or original.task.evaluate or original.types:  # the last measurement
            rows += (count + 2 * bool(original.types)) * (original.splits["valid"].size + tested)
        each = prepared.timer.export_seconds + 0.7 * prepared.tracing_seconds + _SECONDS_PER_WEIGHT / 6 * weights
        delivery = count * each + rows * original.row_seconds + _SECONDS_OF_NAS * (not original.is_cheap)
        return delivery + self._saving(original.splits["valid"].size)

    def _saving(self, valid_rows: int) -> float:
        """Returns the time in which nas shrink writes and measures its folders."""
        original, formats = self._original, self._request.formats
        exports = _EXPORTS * (formats > 1) * self._model_seconds()
        measured = (valid_rows * (formats > 1) + 2 * original.batch_rows()) * original.row_seconds
        folders = 1 if self._request.at_least else len(self._request.bounds)
        return folders * (_SECONDS_OF_A_FOLDER + exports + 2 * measured) if formats else 0

    def _model_seconds(self) -> float:
        model = self._original.pristine
        weights: int = sum(parameter.numel() for parameter in model.parameters())
        return _SECONDS_PER_MODULE * len([*model.modules()]) + _SECONDS_PER_WEIGHT * weights

    def calibration(self, prepared: Prepared) -> Iterator[tuple[Batch, int]]:
        """Yields the batches for which there is time, at most one pass. Each comes with its rows."""
        original = self._original
        split, size = original.splits["train"], original.data.batch_size
        count, end = split.batches_per_pass(size), -math.inf
        if self._request.seconds is None:
            count = min(
                count, max(_LEAST_CALIBRATED_BATCHES, int(_CALIBRATION * self._request.keys["finals.minibatches"]))
            )
        else:
            end = self.left() - _CALIBRATION * (self.left() - self.closing(prepared))
        for step in itertools.takewhile(lambda step: not step or self.left() > end, range(count)):
            [batch] = original.batches("train", [step], original.most_rows)
            yield batch, len(split.rows_of(original.seed, step, size)[: original.most_rows])

    def trial_batches(self) -> int:
        original = self._original
        usual = _TRIAL_ROWS if original.has_loss or not original.goal.comparison.has_vectors else _TRIAL_ROWS_OF_VECTORS
        # The other rows of valid show whether a proposal has only fitted these.
        rows = min(usual, _TRIAL_FLOPS / max(1, original.row_flops), original.splits["valid"].size / 2)
        return max(1, int(rows / original.batch_rows("valid")))

    def test_of_size(self, prepared: Prepared, tests: int) -> Callable[[], Iterator[float]]:
        """Returns a function that yields the progress of a short training."""
        if self._request.seconds is None:
            steps = int(_TESTS * len(self._request.bounds) * self._request.keys["finals.minibatches"] / tests)
            return lambda: (step / steps for step in range(steps))
        seconds = max(1e-9, _TESTS * (self.left() - self.closing(prepared)) / tests)

        def progress() -> Iterator[float]:
            began = monotonic()
            while (done := (monotonic() - began) / seconds) < 1:
                yield done

        return progress

    def _step_seconds(self) -> float:
        """The original's pass, and three of the student."""
        bounds = self._request.bounds
        return self._original.row_seconds * self._original.batch_rows() * (1 + 3 * sum(bounds) / len(bounds))

    def is_brief(self) -> bool:
        """Whether each model gets so few steps that they must all go to the one that begins best."""
        if self._original.is_cheap:
            return False
        if self._request.seconds is None:
            return bool(self._request.keys["finals.minibatches"] < _STEPS_WITHOUT_TIME)
        return self.left() / self._step_seconds() / len(self._request.bounds) < _STEPS_WITH_TIME

    def size_steps(self, prepared: Prepared) -> None:
        """Gives a step fewer rows if there is time for only a few steps. A loss may need its whole batch."""
        original, rows = self._original, self._original.batch_rows()
        steps = (self.left() - self.closing(prepared)) / self._step_seconds() / len(self._request.bounds)
        if steps < _LEAST_STEPS and not (original.is_cheap or original.has_loss):
            most = {**original.data.most, "train": max(min(2, rows), int(rows * steps / _LEAST_STEPS))}
            original.use(dataclasses.replace(original.data, most=most))
            prepared.job.data = original.data

    def has_search(self, prepared: Prepared, trial_seconds: float, decisions: int) -> bool:
        """Whether the strategy proposes architectures. Otherwise the simple designs are all."""
        least, keys = _LEAST_TRIALS_PER_DECISION * decisions, self._request.keys
        if self._original.is_cheap or keys.keys() & {"run.strategy", "search.epochs", "search.controller-steps"}:
            return True
        if self._request.seconds is None:
            return not self.is_brief() or keys["finals.minibatches"] >= least
        workers = keys["workers.count"] if isinstance(keys.get("workers.count"), int) else 1
        return bool(_SEARCH * (self.left() - self.closing(prepared)) / trial_seconds * workers >= least)
