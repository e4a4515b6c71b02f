"""Answers a worker's requests to a supernet, as docs/protocol.md defines them."""

from __future__ import annotations

import contextlib
import functools
import gc
import math
import os
import sys
import tempfile
import time
import weakref
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .._runtime.channel import Channel
from .._runtime.randomness import seed_all
from . import leakage
from .learner import Learner, UnmeasurableError, digest
from .recipe import Choices, Recipe
from .split import Job, Split
from .totals import Numbers, Totals, differ, mean

_PROGRESS_SECONDS = 0.2
# A saved model may differ from the supernet by this share, because its sums have another order.
_ROUNDING = 0.01
# For this share of the rows, it may then choose another class.
_NEAR_TIES = 0.03
_PASS_OWN = "Pass evaluate_saved=lambda saved, batch: {...}"
# The batches that show whether a number is a mean, and the share by which it may then depend on their size.
_HALVED_BATCHES, _BY_SIZE = 16, 0.02
EVALUATIONS_PER_STEP = 3
# Weights that have trained alone get one batch for their statistics for so many steps, up to a limit.
_IN_VALIDATION, _IN_EXPORT = (32, 64), (4, 256)


def supernet(
    *,
    model: Callable[[], Any],
    evaluate: Callable[[Any, Choices, Any], Mapping[str, Any]],
    train: Any,
    valid: Any,
    test: Any = None,
    optimizer: Callable[[Any], Any] | None = None,
    loss: Callable[[Any, Choices, Any], Any] | None = None,
    step: Callable[[Any, Choices, Any, Any], Any] | None = None,
    batch_size: int = 64,
    eval_batch_size: int | None = None,
    collate: Callable[[list[Any]], Any] | None = None,
    max_gradient_norm: float | None = None,
    calibration_batches: int = 4,
    extract: Callable[[Any, Choices], Any] | None = None,
    evaluate_saved: Callable[[Any, Any], Mapping[str, Any]] | None = None,
    schedule: Callable[[float], float] | None = None,
) -> None:
    """Trains and evaluates a model with shared weights for the worker that started this program.

    Args:
        model: builds a new torch.nn.Module, or a dict of NumPy arrays, with the weights of all architectures.
        evaluate: (model, choices, batch) -> named numbers, each a mean over the batch. For any other number, such as
            F1, give a function and its columns, as in `{"f1": (f1_score, y, predicted)}`.
        train: a DataLoader, a Dataset, a tensor, or a tuple, dict or dataclass of tensors.
        valid: the data that ranks architectures.
        test: the data for the chosen model's numbers `test_*`.
        optimizer: (parameters) -> a torch.optim.Optimizer, or a list of them. `parameters.named` is a dict of them.
        loss: (model, choices, batch) -> the tensor to minimize.
        step: (model, choices, batch, optimizer) -> the loss; a whole training step instead of `loss`.
            With NumPy, the last argument is the factor of the learning rate.
        batch_size: the rows of a training minibatch. A DataLoader has its own, and its own collate function.
        eval_batch_size: the rows of a validation or test minibatch. The default is `batch_size`.
        collate: turns a list of rows into a batch.
        max_gradient_norm: scales larger gradients down to this norm.
        calibration_batches: the training minibatches that give an architecture its batch-norm statistics.
        extract: (model, choices) -> the stand-alone model that is saved instead of the whole supernet.
        evaluate_saved: (saved, batch) -> named numbers of that model, if `evaluate` cannot measure it.
        schedule: (progress from 0 to 1) -> the factor on the learning rate of a model that trains alone. The default
            falls linearly to 0.
    """
    if not os.environ.get("NAS_CHANNEL"):
        raise SystemExit(
            f"{sys.argv[0]} is a supernet, which nas must start. Name it in evaluation.command, "
            "set evaluation.kind = supernet, and use nas run. See docs/supernet.md."
        )
    with Channel("supernet") as channel:
        recipe = Recipe(
            model,
            optimizer,
            loss,
            step,
            evaluate,
            extract,
            batch_size,
            batch_size if eval_batch_size is None else eval_batch_size,
            calibration_batches,
            max_gradient_norm,
            evaluate_saved,
            schedule=schedule,
        )
        data = {"train": train, "valid": valid, **({} if test is None else {"test": test})}
        splits = {name: split_of(name, rows, collate) for name, rows in data.items()}
        check_splits(data, splits)
        server = Server(channel, recipe, splits)
        try:
            for message in channel:
                server.handle(message)
        except Exception:
            if server.choices is not None and not channel.is_over:
                print(f"The error below occurred with the choices {server.choices}", file=sys.stderr)
            raise


def split_of(name: str, data: Any, collate: Callable[[list[Any]], Any] | None) -> Split:
    """Returns the reader for any form of data."""
    if "DataLoader" in {kind.__name__ for kind in type(data).__mro__}:
        from .torch_loader import LoaderSplit

        return LoaderSplit(name, data)
    return Split(name, data, collate)


def check_splits(data: Mapping[str, Any], splits: Mapping[str, Split]) -> None:
    """Raises ValueError if the numbers would not be those of the user's own loop over held-out rows."""
    for name in data:
        if splits[name].is_loader:
            from .torch_loader import require_plain_iteration

            require_plain_iteration(name, data[name])
    leakage.require_apart(splits)


class Server:
    """Holds one model, and tracks which of its blocks the worker has."""

    def __init__(self, channel: Channel, recipe: Recipe, splits: dict[str, Split]) -> None:
        self.choices: Choices | None = None
        self._channel = channel
        self._recipe = recipe
        self._splits = splits
        self._facts = {f"{name} data": split.fingerprint() for name, split in splits.items()}
        self._doubts: dict[str, None] = {}
        self._is_export_tried = recipe.extract is None
        self._last_progress = time.monotonic()
        self._seed = 0
        self._request: Mapping[str, Any] = {}
        self._averaged: set[str] = set()
        self._pass = splits["train"].batches_per_pass(recipe.batch_size)
        self._layout: dict[str, str] = {}
        self._digests: dict[str, bytes] = {}
        self._learner = self._build()
        self._progress()
        self._borrowed = _common_blocks(self._learner, self._build())

    def handle(self, message: Mapping[str, Any]) -> None:
        """Takes a block, or answers a request."""
        kind = message["type"]
        self._request, self.choices = message, message.get("choices")
        answer: dict[str, Any] = {}
        if kind == "block":
            self._receive(message["name"], message["bytes"])
            return
        if kind == "stop":  # its training has ended
            return
        if kind in ("train", "evaluate") and not self._is_export_tried:
            self.choices = (message["steps"][0] if kind == "train" else message)["choices"]
            self._try_export(self.choices)
        if kind == "reset":
            answer = self._reset(message["seed"])
        elif kind == "dump":
            self._digests.clear()
            self._send_changes()
        elif kind == "changes":
            self._send_changes(message["of"])
        elif kind == "train":
            answer = self._train(message["steps"])
        elif kind == "evaluate":
            answer = self._evaluate(message["choices"], message.get("batch"))
        elif kind == "export":
            answer = self._export(message["choices"], message["folder"])
        else:
            raise ValueError(f"The request {kind!r} is unknown. Use the package actornas that came with this nas.")
        if self._doubts and kind not in ("reset", "dump", "changes"):
            answer["doubts"] = list(self._doubts)
        self._channel.send("done", **answer)

    def doubt(self, text: str) -> None:
        """Adds a warning to the result of the search."""
        self._doubts[text] = None

    def _build(self) -> Learner:
        seed_all(self._seed)
        model = self._recipe.model()
        if isinstance(model, dict):
            from .numpy_learner import NumpyLearner

            return NumpyLearner(self._recipe, model)
        if "torch" in sys.modules and isinstance(model, sys.modules["torch"].nn.Module):
            from .torch_learner import TorchLearner

            return TorchLearner(self._recipe, model, self._doubts.setdefault)
        raise TypeError(f"model returned {model!r:.80}. It must return a torch.nn.Module or a dict of NumPy arrays.")

    def _reset(self, seed: int) -> dict[str, Any]:
        self._progress()
        self._seed = seed
        self._replace_model()
        learner = self._learner
        self._layout = learner.layout()
        # All state counts as changed: a frozen random tensor may differ in the process that continues a finalist.
        self._digests = {name: learner.digest(name) for name in learner.weights}
        layout = digest(repr(sorted(self._layout.items())).encode()).hex()[:12]
        return {
            "weights": {name: list(weight.shape) or [1] for name, weight in learner.weights.items()},
            "facts": {
                **self._facts,
                **learner.facts,
                "parameters and buffers": f"{len(self._layout)} tensors, types and shapes {layout}",
            },
            "pass": self._pass,
            "validation_cost": self._validated_batches() / EVALUATIONS_PER_STEP,
        }

    def _validated_batches(self) -> float:
        """Returns the work of a validation, in batches of the training's size."""
        has_statistics = any(name.endswith("running_var") for name in self._layout)
        calibration = min(self._pass, self._recipe.calibration_batches) * has_statistics
        return self._splits["valid"].size / self._splits["train"].size * self._pass + calibration

    def _replace_model(self) -> None:
        """Builds an untrained model, even if training has changed pretrained tensors that it uses without a copy."""
        for name, data in self._borrowed.items():
            if digest(self._learner.read(name)) != digest(data):
                self._learner.write(name, data)
        # A weak collection has callbacks, in which Python would ignore a Ctrl-C.
        old = [weakref.ref(one) for one in self._learner.weights.values()]
        del self._learner
        if any(one() is not None for one in old):
            gc.collect()
        self._learner = self._build()

    def _receive(self, name: str, size: int) -> None:
        data = bytearray(size)
        self._channel.read_into(memoryview(data))
        self._learner.write(name, data)
        # A weight of half precision has been rounded, which is no change to send back.
        self._digests[name] = self._learner.digest(name)

    def _send_changes(self, wanted: str = "all") -> None:
        # Only the bytes reveal every change: PyTorch's version counters miss edits through .data.
        for name in self._learner.blocks():
            is_wanted = {
                "weights": name in self._learner.weights,
                "model": not name.startswith("optimizer:"),
                "all": True,
            }
            if is_wanted[wanted] and (found := self._learner.digest(name)) != self._digests.get(name):
                with self._learner.read(name) as data:
                    self._channel.send_block(name, data)
                self._digests[name] = found

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        losses: list[float] = []
        batches = self._splits["train"].minibatches(self._seed, [one["step"] for one in steps], self._recipe.batch_size)
        count = 0
        for count, (step, batch) in enumerate(zip(steps, batches), 1):
            self.choices = step["choices"]
            if (loss := self._train_step(step["choices"], batch, self._rate(step))) is not None:
                losses.append(loss)
                if share := step.get("average"):
                    self._learner.add_to_average(step["choices"], share)
            # The only message that can come now is stop.
            if self._progress(functools.partial(self._tally, count, losses)) and self._channel.has_message():
                break
        self._check_layout()
        if not (keeps := bool(self._request.get("keep"))):
            self._send_changes()
        return {**self._tally(count, losses), "kept": keeps}

    def _tally(self, steps: int, losses: list[float]) -> dict[str, Any]:
        finite = [*filter(math.isfinite, losses)]
        return {
            "steps": steps,
            "loss": mean(finite, [1] * len(finite)),
            "dropped": len(losses) - len(finite),
            "learning_rate": self._learner.learning_rate(),
        }

    def _train_step(self, choices: Choices, batch: Any, rate: float) -> float | None:
        """Returns the loss, or None for an architecture that cannot run."""
        return self._learner.train(choices, batch, rate)

    def _rate(self, step: Mapping[str, Any]) -> float:
        """The user's schedule replaces the linear fall."""
        if self._recipe.schedule is None or "progress" not in step:
            return float(step["rate"])
        return float(step["peak"] * self._recipe.schedule(step["progress"]))

    def _evaluate(self, choices: Choices, batch: int | None) -> dict[str, Any]:
        with self._evaluating(choices, is_trial=batch is not None):
            numbers = self._measure(functools.partial(self._learner.evaluate, choices), "valid", batch)
        return {"numbers": numbers}

    def _try_export(self, choices: Choices) -> None:
        """Finds a faulty `extract` before the search has spent any time."""
        self._is_export_tried = True
        with tempfile.TemporaryDirectory() as folder, self._evaluating(choices, is_trial=True):
            self._saved(choices, folder, 0)

    def _export(self, choices: Choices, folder: str) -> dict[str, Any]:
        with self._evaluating(choices, is_trial=False):
            evaluate, saved = self._saved(choices, folder, None)
            averaged = self._averaged
            numbers = self._measure(evaluate, "test", None) if "test" in self._splits else {}
            if names := averaged | self._averaged:
                self._doubt_means(evaluate, "valid" if averaged else "test", names)
        tested = {f"test_{name}": value for name, value in numbers.items()}
        if lacking := [name for name, value in (saved | tested).items() if value is None]:
            self._doubts[f"The result of a model omits {', '.join(lacking)}, because the value is NaN or infinite"] = (
                None
            )
        self._check_layout()
        return {"numbers": tested, "saved": saved}

    def _doubt_means(self, evaluate: Callable[[Any], Any], data: str, averaged: set[str]) -> None:
        """Names the averaged numbers that change if the batches are halved. A time changes in any case."""
        jobs = self._splits[data].jobs(self._seed, self._recipe.eval_batch_size)[:_HALVED_BATCHES]
        halves = [(seed, step, half) for seed, step, rows in jobs for half in (rows[::2], rows[1::2]) if half]
        with contextlib.suppress(Exception):  # evaluate need not accept another size
            usual, halved = (self._numbers(evaluate, data, one) for one in (jobs, halves))
            names = [name for name in sorted(averaged) if differ(usual[name], halved[name], _BY_SIZE)]
            again = self._numbers(evaluate, data, jobs) if names else usual
            if names := [name for name in names if usual[name] == again[name]]:
                self._doubts[
                    f"The result has the mean over batches of {', '.join(names)}, which depends on their size. "
                    "For the value of all rows, let evaluate return a function and its columns, as in "
                    '{"f1": (f1_score, y, predicted)}. If the mean is right, return (statistics.fmean, [float(value)])'
                ] = None

    def _saved(self, choices: Choices, folder: str, batch: int | None) -> tuple[Callable[[Any], Any], Numbers]:
        """Exports a model. Returns the function that measures it, and its validation numbers if it has any."""
        shared = functools.partial(self._learner.evaluate, choices)
        seed_all(self._seed)
        evaluate = self._learner.export(choices, folder)
        try:
            expected, again, found = (self._measure(one, "valid", 0) for one in (shared, shared, evaluate))
        except UnmeasurableError as error:
            raise ValueError(f"The result of extract cannot be measured, because {error}. {_PASS_OWN}.") from error
        # A time differs between two calls of the same model, and so it proves nothing.
        steady = [name for name in expected if name in found and expected[name] == again[name]]
        if names := [name for name in steady if differ(expected[name], found[name], _ROUNDING)]:
            rows = len(self._splits["valid"].rows_of(self._seed, 0, self._recipe.eval_batch_size))
            are_ties = all(_differ_by_few_rows(expected[name], found[name], rows) for name in names)
            self._saved_model_differs(names[0], may_be_rounding=batch is None or are_ties)
        return evaluate, found if batch == 0 else self._measure(evaluate, "valid", None)

    def _saved_model_differs(self, number: str, may_be_rounding: bool) -> None:
        """The result of a right `extract` may decide a near tie otherwise. That must not end a search."""
        recipe, text = self._recipe, f"The saved model differs from the supernet in {number}."
        if recipe.evaluate_saved or (recipe.extract and may_be_rounding):
            self._doubts[f"{text} The results of the finals are those of the saved model"] = None
            return
        remedy = "Check extract" if recipe.extract else "Keep all state in parameters and buffers"
        raise ValueError(f"{text} {remedy}, unless you mean that. Then {_PASS_OWN.lower()}.")

    @contextlib.contextmanager
    def _evaluating(self, choices: Choices, is_trial: bool) -> Iterator[None]:
        steps = list(range(self._calibration_batches(choices, is_trial)))
        if steps and not is_trial and (trained := self._request.get("trained")):
            per_batch, most = _IN_EXPORT if self._request["type"] == "export" else _IN_VALIDATION
            count = min(self._pass, max(len(steps), min(most, trained // per_batch)))
            steps = [self._pass * one // count for one in range(count)]  # the data may be sorted
        with (
            self._learner.averaged() if self._request.get("averaged") else contextlib.nullcontext(),
            self._learner.evaluating(choices, lambda: self._calibration(steps)),
        ):
            if self._request["type"] == "evaluate" and "folder" in self._request and not is_trial:
                self._learner.save(choices, self._request["folder"])
            yield

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return self._recipe.calibration_batches

    def _calibration(self, steps: list[int]) -> Iterator[Any]:
        for batch in self._splits["train"].minibatches(self._seed, steps, self._recipe.batch_size):
            yield batch
            self._progress()

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        split, size = self._splits[data], self._recipe.eval_batch_size
        return self._numbers(evaluate, data, split.jobs(self._seed, size, None if batch is None else [batch]))

    def _numbers(self, evaluate: Callable[[Any], Any], data: str, jobs: list[Job]) -> Numbers:
        """Also notes in `_averaged` the numbers that are means over several batches."""
        totals = Totals()
        for batch, count in self._splits[data].counted(jobs):
            totals.add(evaluate(batch), count)
            self._progress()
        self._averaged = totals.averaged().keys() - {"loss"} if jobs[1:] else set()
        return totals.numbers()

    def _check_layout(self) -> None:
        layout = self._learner.layout()
        for name in {**self._layout, **layout}:
            before, now = self._layout.get(name, "absent"), layout.get(name, "absent")
            if before != now:
                raise ValueError(
                    f"The model's {name} was {before} and is now {now}. Shapes and types must not change: "
                    "build each tensor at its largest size, and use slices or copies of it."
                )

    def _progress(self, keys: Callable[[], dict[str, Any]] = dict) -> bool:
        """Returns whether a message was due. A background thread would also send one while the user's code hangs."""
        if is_due := time.monotonic() - self._last_progress >= _PROGRESS_SECONDS:
            self._channel.send("progress", **keys())
            self._last_progress = time.monotonic()
        return is_due


def _differ_by_few_rows(share: float | None, other: float | None, rows: int) -> bool:
    """Whether both count rows of a batch, as an accuracy does, and few of those differ."""
    if share is None or other is None:
        return False
    are_counts = all(abs(value * rows - round(value * rows)) < _ROUNDING for value in (share, other))
    return are_counts and round(abs(share - other) * rows) <= 1 + _NEAR_TIES * rows


def _common_blocks(first: Learner, second: Learner) -> dict[str, bytearray]:
    """Copies the blocks that two models keep in the same memory."""
    for name, weight in second.weights.items():
        if first.weights.get(name) is weight:
            raise ValueError(f"model returned the same {name} twice. It must build new weights at each call.")
    return {name: bytearray(second.read(name)) for name, _ in first.addresses().items() & second.addresses().items()}
