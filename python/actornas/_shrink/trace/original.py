"""The user's model with its data. Finds the faults that show without a trace."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import math
import statistics
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from time import monotonic
from typing import Any

import torch
from torch.utils.data import DataLoader

from ..._client.launcher import ConfigurationError
from ..._job import checks, packing, training_check
from ..._job.calls import Call
from ..._job.copies import copy_of, on_cpu, unwrapped, working_copy
from ..._job.order_check import check_order
from ..._job.scoring import Scorer
from ..._job.task import Data, Task
from ..._job.timing import wait_for
from ..._supernet.flop_counter import counted
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import COARSE, tensors_of, to_device
from ..distil import distance
from ..distil.distance import AGREEMENT, LABELS, LOGITS, VALUES, Comparison, Known, Output
from ..distil.distillation import Goal
from ..distil.kinds import LossWatch
from ..request import Request
from ..split.data import Kin, Rows, widened
from ..user_types import Result
from . import layers, modes, padding, word_tables
from .mappings import own_mappings
from .tracing import call_of

# A batch of fewer FLOPs takes no time worth saving. The checks of other models read only a few rows.
_CHEAP_FLOPS = 2e9
_FEW_ROWS = 2
# The distance does not depend on the batches. A CPU is no faster with larger ones, and they need memory.
_FLOPS_OF_A_BATCH = 1e11
# valid gets a tenth of train, but no more than these rows, positions with words, and FLOPs for each second of the time.
_HELD_ROWS, _HELD_POSITIONS, _HELD_FLOPS_PER_SECOND, _LEAST_HELD = 768, 1024, 1.5e9, 8
_USUAL_SECONDS = 300
# The error of a comparison follows from how it varies between the batches of valid.
_LEAST_VALID_BATCHES = 8
_SHARED_ELEMENTS = 100_000
_OTHER_ANSWERS, _LEAST_BATCHES, _FAR_LONGER = 3, 5, 4
_TIMINGS, _TIMED_SECONDS = 3, 0.5
_SAMPLES, _TYPICAL = 4, 9
_BATCHES_OF_WORDS = 200


def call_with(model: torch.nn.Module, batch: Batch) -> Result:
    """Calls a model for which the user has given no function."""
    if isinstance(batch, Mapping):
        return model(**batch)
    return model(*batch) if isinstance(batch, (tuple, list)) else model(batch)


class Original:
    """Runs the model as the trace will, in 32 bits.

    Attributes:
        given: a copy of the model on the CPU. It may share the model's large tensors.
        untrimmed: the same with all of its tokens. The bounds are shares of its costs.
        pristine: `given`, but with two factors in the place of some tables of embeddings.
        tables: the paths of these.
        types: the tensors that have 16 bits in the user's model, each with the name of that type.
        training: the classes whose modules run in training mode.
        row_flops: the FLOPs of a row, with the padding of its batch.
        row_seconds: about the time of a row.
    """

    def __init__(self, request: Request) -> None:
        self.device = layers.device_of(request.model)
        self.request, self.seed = request, request.seed
        model = unwrapped(request.model)
        tensors = (*model.named_parameters(remove_duplicate=False), *model.named_buffers(remove_duplicate=False))
        self.types = {
            name: str(tensor.dtype).removeprefix("torch.") for name, tensor in tensors if tensor.dtype in COARSE
        }
        changes_itself = any(getattr(layer, "max_norm", None) for layer in model.modules())
        self.given = self.pristine = copy_of(
            model, lambda tensor: widened(tensor.to("cpu", copy=changes_itself or tensor.numel() < _SHARED_ELEMENTS))
        )
        self.untrimmed = request.trimming.untrimmed if request.trimming else self.given
        self.tables: list[str] = []
        self._protect = own_mappings()
        self._read = request.outputs if callable(request.outputs) else None
        self.has_loss = request.loss is not None
        self.task = Task(request.loss or self._read or call_with, request.evaluate, request.distill_name)
        self.training: frozenset[type] = frozenset()
        self.use(Rows(request.data, request.batch_size, request.collate, widens=bool(self.types)))

    def use(self, data: Rows) -> None:
        try:
            self.data, self.splits = data, data.splits()
        except ValueError as error:
            raise ConfigurationError(str(error)) from error

    def factorize(self, paths: list[str]) -> None:
        """Lets these tables shrink, and no others."""
        self.pristine = self.given
        vars(self).pop("module", None)
        calls = [*map(self.call, self.batches("train", range(_BATCHES_OF_WORDS if paths else 0)))]
        counts = {path: word_tables.counts(self.module, path, calls) for path in paths}
        chances = self.request.trimming.chances if self.request.trimming else None
        self.pristine, self.tables = word_tables.factorized(self.given, counts, chances), paths
        kinds = {path: self.types[name] for path in paths if (name := f"{path}.weight") in self.types}
        self.types |= {f"{path}.{factor}.weight": kind for path, kind in kinds.items() for factor in (0, 1)}
        vars(self).pop("module", None)

    @functools.cached_property
    def module(self) -> torch.nn.Module:
        """A copy on the model's device that runs as the traced model does."""
        return self.as_traced(self.pristine, self.device)

    def usual(self) -> torch.nn.Module:
        """Returns such a copy with the tables that the user's model has."""
        return (
            self.module if not (self.tables or self.request.trimming) else self.as_traced(self.untrimmed, self.device)
        )

    def as_traced(self, module: torch.nn.Module, device: torch.device | None = None) -> torch.nn.Module:
        """Returns a copy of a module that runs as the traced model does. Without a device, it is on the CPU."""
        copy = working_copy(copy_of(module, widened) if self.types else module, self.training, device or "cpu")
        return self._adapted(copy if device or self.device.type == "cpu" else on_cpu(copy))

    def _adapted(self, copy: torch.nn.Module) -> torch.nn.Module:
        """The user's functions may give the inputs the 16 bits that the model has had."""
        if self.types:
            copy.register_forward_pre_hook(_widen, with_kwargs=True)
        return self._protect(copy)

    def as_used(self, module: torch.nn.Module) -> torch.nn.Module:
        return self._protect(copy_of(module) if self.device.type == "cpu" else on_cpu(copy_of(module)))

    # ---- batches

    def batches(self, name: str, steps: Iterable[int], most: int | None = None) -> Iterator[Batch]:
        """Yields some minibatches, or their first rows."""
        split = self.splits[name]
        for step in steps:
            [(seed, _, rows)] = split.jobs(self.seed, self.data.batch_size, [step])
            yield from (to_device(batch, self.device) for batch, _ in split.counted([(seed, step, rows[:most])]))

    def rows(self, count: int, start: int = 0) -> Batch:
        numbers = self.splits["train"].numbers()
        taken = [numbers[row % len(numbers)] for row in range(start, start + count)]
        return to_device(self.splits["train"].take(taken), self.device)

    def typical_rows(self, count: int) -> Batch:
        """Returns a batch of the median size. The first rows may be the shortest ones."""
        batches = [self.rows(count, self.splits["train"].size * part // _TYPICAL) for part in range(_TYPICAL)]
        sizes = [sum(tensor.numel() for _, tensor in padding.named(batch)) for batch in batches]
        return batches[sizes.index(statistics.median_low(sizes))]

    def call(self, batch: Batch) -> Call:
        return call_of(self.module, self.task.loss, batch)

    def timed_call(self) -> tuple[Call, int]:
        """Returns the call whose costs count, and its rows."""
        rows = self.request.latency_batch_size
        call = self.call(self.typical_rows(rows) if rows else next(self.batches("train", [0])))
        return call, self.rows_in(call, rows or self.batch_rows())

    @property
    def has_batches(self) -> bool:
        """Whether each row of the data is a whole batch, as in a loader without a batch size."""
        return getattr(self.data.parts["train"], "batch_sampler", True) is None

    def rows_in(self, call: Call, taken: int) -> int:
        return len(call.tensors()[0]) if self.has_batches else taken

    def batch_rows(self, name: str = "train") -> int:
        return len(self.splits[name].rows_of(self.seed, 0, self.data.batch_size))

    @property
    def is_cheap(self) -> bool:
        return self.row_flops * self.batch_rows() < _CHEAP_FLOPS

    @property
    def title(self) -> str:
        return self.request.origin.title if self.request.origin else type(self.given).__name__

    @property
    def most_rows(self) -> int:
        """The rows that are enough to keep the device busy."""
        return max(_FEW_ROWS, int(_FLOPS_OF_A_BATCH * self._speed / max(1, self.row_flops)))

    @property
    def _speed(self) -> int:
        """A GPU is at least so many times as fast as a processor."""
        return 1 if self.device.type == "cpu" else 10

    @property
    def checked_rows(self) -> int | None:
        """The rows of a batch that a check reads. None stands for all."""
        return None if self.is_cheap else _FEW_ROWS

    # ---- checks

    @torch.no_grad()
    def check(self) -> None:
        """Runs the model on a few rows. Then it knows its outputs and its cost, and sizes the batches."""
        self._accept_list_of_batches()
        with self._explained("train"):
            [batch] = self.batches("train", [0], 2 * _FEW_ROWS)
        taken = min(2 * _FEW_ROWS, self.batch_rows())
        if self.has_loss:
            self.training = modes.training_classes(
                self.pristine, lambda copy: self.task.loss(self._adapted(copy), batch), self.device, self.request.mode
            )
            vars(self).pop("module", None)
        with self.with_causes():
            with self._explained("train"), counted() as total:
                result = self._result(batch)
                self.row_flops = total() / taken
            self.goal = self._goal(batch, result)
        self._positions = self._require_finite("train", batch, result) / taken
        training_check.check_data(self.data, self._accepts, needs_valid=True)
        if grouped := check_order(self.data, self.task, self.module, self.device, self.has_loss):
            self.use(dataclasses.replace(self.data, grouped=grouped))
        self.use(dataclasses.replace(self.data, most=self._most_at_once()))
        if "valid" not in self.splits:
            self._find_kin()
        held = 0 if "valid" in self.splits else self._held_out(self.request.seconds)
        self.hold_out(held, held and self._reported())
        self._join_short_texts()
        if self.is_cheap:
            [batch], taken = self.batches("train", [0]), self.batch_rows()
        self.row_seconds = self._seconds(batch) / taken

    def _seconds(self, batch: Batch) -> float:
        """One short measurement may be far too long, and the call would be rejected."""
        times: list[float] = []
        while len(times) < _TIMINGS and sum(times) < _TIMED_SECONDS:
            began = monotonic()
            with self._explained("train"):
                self._result(batch)
            wait_for(self.device)
            times.append(monotonic() - began)
        return min(times)

    def _find_kin(self) -> None:
        """With a loss, copies say how likely a label is."""
        train, has_sampler = self.splits["train"], getattr(self.data.parts["train"], "batch_size", 1) is None
        kin = Kin() if self.has_loss or has_sampler else Kin.of(Data.splits(self.data)["train"])
        self.use(dataclasses.replace(self.data, kin=kin))
        self._given_rows = len(kin.leaders(train)) if kin.are_copies else train.size

    def _join_short_texts(self) -> None:
        head, train = self.request.head, self.data.parts["train"]
        if head and head.positions and not self.has_loss and isinstance(train, list) and isinstance(train[0], str):
            shapes = (
                self.goal.padding.masks(self.call(one), one).shape for one in self.batches("train", range(_SAMPLES))
            )
            if _FAR_LONGER * max(shape[1] if shape else math.inf for shape in shapes) <= head.positions:
                self.use(dataclasses.replace(self.data, joins=True))

    def _most_at_once(self) -> dict[str, int]:
        """Returns the rows of a batch for the splits whose batches may be divided."""
        if self.has_loss or self.device.type != "cpu":
            return {}
        return dict.fromkeys(["train"] if self.task.evaluate else ["train", "valid", "test"], self.most_rows)

    def hold_out(self, rows: int, reported: int) -> None:
        """Lets so many rows of train validate, or with 0 the user's own, and so many report."""
        self.use(dataclasses.replace(self.data, held_out=rows, reported=reported, most=self._most_at_once()))
        if not (self.is_cheap or self.has_loss or self.task.evaluate):
            most = min(self.batch_rows("valid"), math.ceil(self.splits["valid"].size / _LEAST_VALID_BATCHES))
            self.use(dataclasses.replace(self.data, most={**self.data.most, "valid": most}))

    def _accepts(self, rows: Batch, trains: bool) -> bool:
        """Without a loss, only the inputs can spoil a batch."""
        batch = to_device(rows, self.device)
        if self.has_loss:
            return math.isfinite(self.task.loss(self.module, batch))
        with contextlib.suppress(ConfigurationError):
            if not all(tensor.isfinite().all() for tensor in tensors_of(batch)):
                self._require_finite("", batch, self._result(batch))
            return True
        return False

    def _accept_list_of_batches(self) -> None:
        """A list has rows, unless the model rejects a batch of them, and accepts each as a batch."""

        def works(batch: Callable[[], Batch]) -> bool:
            with contextlib.suppress(Exception):
                self._result(to_device(batch(), self.device))
                return True
            return False

        data, train = self.data, self.data.parts["train"]
        if isinstance(train, list) and not data.collate and not works(lambda: self.rows(2)) and works(lambda: train[0]):
            parts = {name: _as_batches(name, own) for name, own in data.parts.items()}
            self.use(dataclasses.replace(data, parts=parts))

    @contextlib.contextmanager
    def with_causes(self) -> Iterator[None]:
        """Adds the causes that the mode or a packed sequence may have to an error."""
        try:
            with packing.explained(self.module):
                yield
        except ConfigurationError as error:
            if not self.training:
                raise
            raise ConfigurationError(f"loss needs training mode, so shrink runs the model in it. {error}") from error

    @contextlib.contextmanager
    def _explained(self, name: str) -> Iterator[None]:
        try:
            yield
        except ConfigurationError:
            raise
        except Exception as error:
            usual = (
                'Texts need a collate that tokenizes them, with padding=True and return_tensors="pt". '
                "A dict is passed as keyword arguments, and a tuple as positional ones. "
                "For another call, pass a function, as in outputs=lambda model, batch: model(batch[0])."
            )
            advice = checks.hint(error) or usual * (self.task.loss is call_with)
            text = f"A batch of {name} cannot be built, or the model rejects it: {error!r:.300}. {advice}"
            raise ConfigurationError(text.strip()) from error

    def _result(self, batch: Batch) -> Result:
        """Returns what the comparison reads: the result of the model's first call, or that of the user's function."""
        results: list[Result] = []
        with self.module.register_forward_hook(lambda _, args, result: results.append(result)):
            read = (self._read or self.task.loss)(self.module, batch)
        if self._read and len(results) > 1:
            raise ConfigurationError(
                f"outputs calls the model {len(results)} times. It must call it once. For pairs of inputs, join them "
                "into one batch."
            )
        return read if self._read else next(iter(results), None)

    def _goal(self, batch: Batch, result: Result) -> Goal:
        request, call = self.request, self.call(batch)
        rule = padding.rule_for(self.module, call, request.mask)
        if request.distill is None:
            return Goal(self.task, Comparison(), rule)
        # A library may have put a word into `distill` that says less than its kind.
        kinds = distance.AUTO if request.head and request.head.kind else request.distill
        outputs = distance.chosen(result, request.output_names, kinds, self.has_loss, self._known_kinds(batch, result))
        if not outputs and not self.has_loss:
            raise ConfigurationError(
                f"The model returns {result!r:.80}, which has no tensor of floats with rows. "
                "Without loss, shrink needs such an output. Pass loss, or a function for outputs."
            )
        masks, tensors = rule.masks(call, batch), distance.floats_in(result)
        described: list[Output] = []
        for output in outputs:
            tensor = tensors[output.name or ""]
            has_tokens = tensor.dim() > 2 or (
                tensor.shape == masks.shape and self._follows_tokens(output, batch, tensor)
            )
            output = dataclasses.replace(output, has_tokens=has_tokens)
            rows = output.rows(tensors, masks)
            # A few rows may be alike by chance.
            variance = max(float(rows.var(0, correction=0).mean()), 0.01 * float(rows.square().mean())) or 1.0
            described.append(dataclasses.replace(output, scale=variance, channels=rows.shape[1]))
        # The first output keeps the scale of the user's loss.
        unit = next((output.scale for output in described if output.kind == VALUES), 1) if self.has_loss else 1
        described = [dataclasses.replace(output, scale=output.scale / unit) for output in described]
        splitting = request.trimming.teaching if request.trimming else None
        return Goal(self.task, Comparison(described, self._read), rule, self.has_loss, splitting)

    def _known_kinds(self, batch: Batch, result: Result) -> Known:
        """The model's config says what its own result is. For any other, the user's loss may tell."""
        head, results, watch = self.request.head, list[Result](), LossWatch()
        if head and head.kind and head.reads_outputs:
            return Known(head.kind, head.kind, head.kind)

        def note(_: torch.nn.Module, args: object, own: Result) -> None:
            results.append(own)
            watch.begin()

        with watch, self.module.register_forward_hook(note):
            self.task.loss(self.module, batch)
        of_loss = watch.kind() if self.has_loss else None
        own, read = ([*distance.floats_in(one).values()][:1] for one in (results[0], result))
        is_own = [tensor.shape for tensor in own] == [tensor.shape for tensor in read]
        kind = head.kind if head and is_own else None
        of_logits = kind or (LABELS if of_loss == LABELS else LOGITS)
        return Known(of_logits, kind or of_loss or self._earlier_kind(), of_loss or VALUES)

    def _earlier_kind(self) -> str | None:
        """The stored runs of a call without `distill` have compared logits."""
        keys = self.request.keys
        return (
            LOGITS
            if Path(keys.get("run.directory", "runs"), keys.get("run.id") or "", "config.conf").exists()
            else None
        )

    def _follows_tokens(self, output: Output, batch: Batch, tensor: torch.Tensor) -> bool:
        """Whether an output in the shape of the mask has a number for each token.

        It may have as many classes by chance.
        """
        with contextlib.suppress(Exception):
            shorter = torch.utils._pytree.tree_map_only(
                torch.Tensor,
                lambda part: part[:, :-1] if part.shape[:2] == tensor.shape else part,
                dict(batch) if isinstance(batch, Mapping) else batch,
            )
            return bool(distance.floats_in(self._result(shorter))[output.name or ""].shape != tensor.shape)
        return False

    def _require_finite(self, name: str, batch: Batch, result: Result) -> int:
        """Returns the real positions of the first output if it has words, whose logits take much memory."""
        masks = self.goal.padding.masks(self.call(batch), batch)
        pairs = list(self.goal.comparison.pairs(result, result, masks))
        for output, rows, _ in pairs:
            if not (rows.clamp(min=-1) if output.has_classes else rows).isfinite().all():
                raise ConfigurationError(
                    f"On a batch of {name}, {output.title} of the model has NaN or infinite values. "
                    "Check the data and the weights. To leave out an output, name the others in outputs."
                )
        return len(pairs[0][1]) if pairs and pairs[0][0].has_classes and pairs[0][0].channels > _HELD_POSITIONS else 0

    def valid_rows(self, seconds: float) -> int:
        """Returns the size of valid in a call with this time. More time holds out more of train."""
        size, held = self.splits["valid"].size, self.data.held_out
        return size * self._held_out(seconds) // held if held else size

    def _held_out(self, seconds: float | None) -> int:
        if self._given_rows < 2:
            raise ConfigurationError(
                "train has only one row or batch, so no part of it can validate. Pass more, or valid."
            )
        return max(1, min(self._given_rows // 10, self._affordable_rows(seconds)))

    def _reported(self) -> int:
        """Each file reads them only once."""
        has_batches = getattr(self.data.parts["train"], "batch_size", 1) is None
        if has_batches and self.splits["train"].batches_per_pass(self.data.batch_size) < _LEAST_BATCHES:
            return 0
        return min(self._given_rows // 10, 2 * self._affordable_rows(self.request.seconds))

    def most_reported(self) -> int:
        """Returns the rows that report in a call with any time."""
        return min(self._given_rows // 10, 2 * self._affordable_rows(math.inf))

    def _affordable_rows(self, seconds: float | None) -> int:
        flops = _HELD_FLOPS_PER_SECOND * (seconds or _USUAL_SECONDS) * self._speed
        enough = min(_HELD_ROWS, _HELD_POSITIONS / (self._positions or 1), flops / max(1, self.row_flops))
        return max(_LEAST_HELD, int(enough), 2 * self.rows_for_goal())

    def rows_for_goal(self) -> int:
        """Returns the rows in which a model with the wanted agreement gives a few other answers."""
        least, outputs = self.request.at_least.get(AGREEMENT, 0), self.goal.comparison.outputs
        counts_rows = any((one.has_classes or one.kind == LABELS) and not one.has_words for one in outputs)
        return math.ceil(_OTHER_ANSWERS / max(1 - least, 0.001)) if counts_rows and least else 0

    @torch.no_grad()
    def samples(self) -> dict[str, Call]:
        """Returns calls of different sizes from the validation and the test data, by their descriptions."""
        found: dict[str, Call] = {}
        for name in (name for name in self.splits if name != "train"):
            own: dict[str, Call] = {}
            split, most = self.splits[name], _SAMPLES if self.is_cheap else 2
            jobs = split.jobs(self.seed, self.data.batch_size)
            jobs = (
                jobs if self.is_cheap else [(seed, step, rows[:_FEW_ROWS]) for seed, step, rows in (jobs[0], jobs[-1])]
            )
            with self._explained(name):
                for place, (given, _) in enumerate(split.counted(jobs)):
                    call = self.call(batch := to_device(given, self.device))
                    if not place or not all(tensor.isfinite().all() for tensor in call.tensors()):
                        self._require_finite(name, batch, self._result(batch))
                    own[f"{name} with the sizes {[list(tensor.shape) for tensor in call.tensors()]}"] = call
                    if len(own) > most:
                        del own[list(own)[-2]]  # the last batch stays, because it may have a single row
            found |= own
        return found

    @torch.no_grad()
    def numbers(self) -> dict[str, float]:
        """Returns the model's numbers on all validation and test data."""
        numbers: dict[str, float] = {}
        task = self.task if self.has_loss else dataclasses.replace(self.task, loss=lambda model, batch: 0.0)
        scorer = Scorer(task)
        for name in (name for name in self.splits if name != "train"):
            split = self.splits[name]
            found: dict[str, Any] = {"loss": 0.0}
            if self.has_loss or task.evaluate:
                jobs = split.jobs(self.seed, self.data.batch_size)
                found = scorer.numbers(
                    lambda rows: scorer.of_batch(self.module, to_device(rows, self.device)), split, jobs
                )
            for key, value in (
                found | {key: ideal for key, ideal in self.goal.comparison.ideal().items() if key not in found}
            ).items():
                numbers[key if name == "valid" else f"test_{key}"] = math.nan if value is None else value
        return numbers


def _widen(_: torch.nn.Module, *arguments: Any) -> Any:
    return widened(arguments)


def _as_batches(name: str, data: object) -> object:
    loader: Any = DataLoader
    return loader(data, None, shuffle=name == "train", collate_fn=_unchanged) if isinstance(data, list) else data


def _unchanged(batch: Batch) -> Batch:
    return batch
