"""Answers a worker's requests to a supernet, as docs/protocol.md defines them."""

from __future__ import annotations

import functools
import gc
import hashlib
import math
import os
import sys
import tempfile
import time
import weakref
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from typing import Any

from .._runtime.channel import Channel
from .._runtime.randomness import seed_all
from . import leakage
from .learner import Learner, UnmeasurableError
from .recipe import Choices, Recipe, as_numbers
from .split import Split

_PROGRESS_SECONDS = 0.2
# A saved model may differ from the supernet by this share, because its sums have another order.
_ROUNDING = 0.01
_CHECK_EXTRACT = "Check extract, or pass evaluate_saved if evaluate does more with the model than call it"

Numbers = dict[str, "float | None"]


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
) -> None:
    """Trains and evaluates a model with shared weights for the worker that started this program.

    Args:
        model: builds a new torch.nn.Module, or a dict of NumPy arrays, with the weights of all architectures.
        evaluate: (model, choices, batch) -> named numbers, each a mean over the batch.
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
        )
        data = {"train": train, "valid": valid, **({} if test is None else {"test": test})}
        server = Server(channel, recipe, {name: split_of(name, rows, collate) for name, rows in data.items()})
        try:
            for message in channel:
                server.handle(message)
        except Exception:
            if server.choices is not None:
                print(f"The error below occurred with the choices {server.choices}", file=sys.stderr)
            raise


def split_of(name: str, data: Any, collate: Callable[[list[Any]], Any] | None) -> Split:
    """Returns the reader for any form of data."""
    if "DataLoader" in {kind.__name__ for kind in type(data).__mro__}:
        from .torch_loader import LoaderSplit

        return LoaderSplit(name, data)
    return Split(name, data, collate)


class Server:
    """Holds one model, and tracks which of its blocks the worker has."""

    def __init__(self, channel: Channel, recipe: Recipe, splits: dict[str, Split]) -> None:
        self.choices: Choices | None = None
        self._channel = channel
        self._recipe = recipe
        self._splits = splits
        self._facts = {f"{name} data": split.fingerprint() for name, split in splits.items()}
        self._doubts = dict.fromkeys(leakage.doubts(splits))
        self._is_export_tried = recipe.extract is None
        self._last_progress = time.monotonic()
        self._seed = 0
        self._layout: dict[str, str] = {}
        self._digests: dict[str, bytes] = {}
        self._learner = self._build()
        self._progress()
        self._borrowed = _common_blocks(self._learner, self._build())

    def handle(self, message: Mapping[str, Any]) -> None:
        """Takes a block, or answers a request."""
        kind = message["type"]
        self.choices = message.get("choices")
        answer: dict[str, Any] = {}
        if kind == "block":
            self._receive(message["name"], message["bytes"])
            return
        if kind in ("train", "evaluate") and not self._is_export_tried:
            self.choices = (message["steps"][0] if kind == "train" else message)["choices"]
            self._try_export(self.choices)
        if kind == "reset":
            answer = self._reset(message["seed"])
        elif kind == "dump":
            self._digests.clear()
            self._send_changes()
        elif kind == "train":
            answer = self._train(message["steps"])
        elif kind == "evaluate":
            answer = self._evaluate(message["choices"], message.get("batch"))
        elif kind == "export":
            answer = self._export(message["choices"], message["folder"])
        else:
            raise ValueError(f"The request {kind!r} is unknown. Use the package actornas that came with this nas.")
        if self._doubts and kind not in ("reset", "dump"):
            answer["doubts"] = list(self._doubts)
        self._channel.send("done", **answer)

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
        self._digests = {name: _digest(learner.read(name)) for name in learner.weights}
        layout = _digest(repr(sorted(self._layout.items())).encode()).hex()[:12]
        return {
            "weights": {name: list(weight.shape) or [1] for name, weight in learner.weights.items()},
            "facts": {
                **self._facts,
                **learner.facts,
                "parameters and buffers": f"{len(self._layout)} tensors, types and shapes {layout}",
            },
        }

    def _replace_model(self) -> None:
        """Builds an untrained model, even if training has changed pretrained tensors that it uses without a copy."""
        for name, data in self._borrowed.items():
            if _digest(self._learner.read(name)) != _digest(data):
                self._learner.write(name, data)
        old = weakref.WeakValueDictionary(self._learner.weights)
        del self._learner
        if old:
            gc.collect()
        self._learner = self._build()

    def _receive(self, name: str, size: int) -> None:
        data = bytearray(size)
        self._channel.read_into(memoryview(data))
        self._learner.write(name, data)
        # A weight of half precision has been rounded, which is no change to send back.
        self._digests[name] = _digest(self._learner.read(name) if name in self._learner.weights else data)

    def _send_changes(self) -> None:
        # Only the bytes reveal every change: PyTorch's version counters miss edits through .data.
        for name in self._learner.blocks():
            with self._learner.read(name) as data:
                digest = _digest(data)
                if digest != self._digests.get(name):
                    self._channel.send_block(name, data)
                    self._digests[name] = digest

    def _train(self, steps: list[dict[str, Any]]) -> dict[str, Any]:
        losses = []
        batches = self._splits["train"].minibatches(self._seed, [one["step"] for one in steps], self._recipe.batch_size)
        for step, batch in zip(steps, batches):
            self.choices = step["choices"]
            loss = self._learner.train(step["choices"], batch, step["rate"])
            if math.isfinite(loss):
                losses.append(loss)
            self._progress()
        self._check_layout()
        self._send_changes()
        return {"loss": _mean(losses, [1] * len(losses)), "dropped": len(steps) - len(losses)}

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
            numbers = self._measure(evaluate, "test", None) if "test" in self._splits else {}
        self._check_layout()
        return {"numbers": {f"test_{name}": value for name, value in numbers.items()}, "saved": saved}

    def _saved(self, choices: Choices, folder: str, batch: int | None) -> tuple[Callable[[Any], Any], Numbers]:
        """Exports a model. Returns the function that measures it, and its validation numbers if it has any."""
        shared = functools.partial(self._learner.evaluate, choices)
        seed_all(self._seed)
        evaluate = self._learner.export(choices, folder)
        try:
            expected, again, found = (self._measure(one, "valid", 0) for one in (shared, shared, evaluate))
        except UnmeasurableError as error:
            self._doubts[
                f"The result of extract cannot be measured, because {error}. So all numbers are those of the supernet, "
                "and the saved model is unchecked. Pass evaluate_saved=lambda saved, batch: {...}"
            ] = None
            return shared, {}
        # A time differs between two calls of the same model, and so it proves nothing.
        steady = [name for name in expected if name in found and expected[name] == again[name]]
        if names := [name for name in steady if _differ(expected[name], found[name])]:
            cause = _CHECK_EXTRACT if self._recipe.extract else "Keep all state in parameters and buffers"
            self._doubts[
                f"The saved model differs from the supernet in {names[0]}. "
                f"The results of the finals are those of the saved model. {cause}"
            ] = None
        return evaluate, found if batch == 0 else self._measure(evaluate, "valid", None)

    def _evaluating(self, choices: Choices, is_trial: bool) -> AbstractContextManager[None]:
        steps = range(self._calibration_batches(choices, is_trial))
        return self._learner.evaluating(choices, lambda: self._calibration(steps))

    def _calibration_batches(self, choices: Choices, is_trial: bool) -> int:
        return self._recipe.calibration_batches

    def _calibration(self, steps: range) -> Iterator[Any]:
        for batch in self._splits["train"].minibatches(self._seed, steps, self._recipe.batch_size):
            yield batch
            self._progress()

    def _measure(self, evaluate: Callable[[Any], Any], data: str, batch: int | None) -> Numbers:
        split, size = self._splits[data], self._recipe.eval_batch_size
        batches = (
            split.whole(self._seed, size) if batch is None else zip(split.minibatches(self._seed, [batch], size), [1])
        )
        results, counts = [], []
        for rows, count in batches:
            results.append(as_numbers(evaluate(rows)))
            counts.append(count)
            if results[-1].keys() != results[0].keys():
                raise ValueError(
                    f"evaluate returned {list(results[0])} and then {list(results[-1])}. The names must stay the same."
                )
            self._progress()
        return {name: _mean([result[name] for result in results], counts) for name in results[0]}

    def _check_layout(self) -> None:
        layout = self._learner.layout()
        for name in {**self._layout, **layout}:
            before, now = self._layout.get(name, "absent"), layout.get(name, "absent")
            if before != now:
                raise ValueError(
                    f"The model's {name} was {before} and is now {now}. Shapes and types must not change: "
                    "build each tensor at its largest size, and use slices or copies of it."
                )

    def _progress(self) -> None:
        # A background thread would also report progress while the user's code hangs.
        if time.monotonic() - self._last_progress >= _PROGRESS_SECONDS:
            self._channel.send("progress")
            self._last_progress = time.monotonic()


def _common_blocks(first: Learner, second: Learner) -> dict[str, bytearray]:
    """Copies the blocks that two models keep in the same memory."""
    for name, weight in second.weights.items():
        if first.weights.get(name) is weight:
            raise ValueError(f"model returned the same {name} twice. It must build new weights at each call.")
    return {name: bytearray(second.read(name)) for name, _ in first.addresses().items() & second.addresses().items()}


def _differ(one: float | None, other: float | None) -> bool:
    return one != other and (
        one is None or other is None or not math.isclose(one, other, rel_tol=_ROUNDING, abs_tol=1e-6)
    )


def _digest(data: bytes | bytearray | memoryview) -> bytes:
    return hashlib.sha1(data, usedforsecurity=False).digest()


def _mean(values: list[float], counts: list[int]) -> float | None:
    if not values:
        return None
    # Differences from the first value keep a constant exact, such as the number of parameters.
    mean = values[0] + sum((value - values[0]) * count for value, count in zip(values, counts)) / sum(counts)
    return mean if math.isfinite(mean) else None
