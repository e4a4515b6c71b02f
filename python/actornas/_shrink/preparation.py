"""Does all that precedes a search for smaller models, and finds each reason against it at once."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import math
import os
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from time import monotonic
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import checks, packing, reloading
from .._job.calls import Call, calls_of
from .._job.copies import (
    copy_of,
    on_cpu,
    return_memory,
    tensors_in,
    unwrapped,
    without_fast_path,
    working_copy,
)
from .._job.folder import GRAPH
from .._job.outputs import outputs
from .._job.rates import best_rate
from .._job.scoring import Scorer
from .._job.task import Data, Task
from .._supernet.recipe import Choices
from .._supernet.torch_tensors import to_device
from . import (
    attention,
    blueprints,
    channel_sorting,
    distillation,
    export,
    expressible,
    layers,
    modes,
)
from .blueprints import Blueprint
from .distillation import Part, Teacher
from .elastic import Elastic, Shape
from .expressible import Subject
from .job import Job, latency_share
from .network import Network
from .rebuilding import member, rebuild
from .search_space import Space
from .tracing import call_of, trace

UNIFORM, SHALLOW = "uniform pruning", "fewer blocks"
# The sizes among which a bound on latency is sought, as shares of the FLOPs.
SIZES = [float(f"{0.88**power:.2g}") for power in range(40, 0, -1)]
_IMPORTANCE_BATCHES = 12
_SAMPLES = 4
_PROBE_STEPS = 25
# Measured times vary, so a yardstick aims below its bound.
_LATENCY_MARGIN = 0.93
# A space suits a bound if its smallest model has at most this share of it. Otherwise hardly a layer would be left.
_ROOM = 0.75


@dataclasses.dataclass(frozen=True)
class Wishes:
    """The user's arguments that shape the search space.

    Attributes:
        basic: whether the space must be the first one, which a stored run has.
        reloads: whether the space may be restricted to what from_pretrained loads. A stored run's may be wider.
        indexing: whether channels shrink through indexing and bags of embeddings. In a stored run they may not.
    """

    bounds: Sequence[float] = ()
    keep: Sequence[Any] = ()
    multiple_of: int | None = None
    mode: str | None = None
    basic: bool = False
    reloads: bool = True
    indexing: bool = True

    def earlier(self) -> list[Wishes]:
        """Returns the wishes that give the search spaces of stored runs, from the latest to the first."""
        older = functools.partial(dataclasses.replace, self, indexing=False)
        return [older(), older(reloads=False), older(reloads=False, basic=True)]


class Preparation:
    """Traces and sorts a model.

    Attributes:
        pristine: a copy of the model on the CPU.
        quality: its numbers on all validation and test data.
        timed: the call with which latency is measured.
        distinctions: what else tells this call from others that have the same decisions.
        obstacle: why the results are only graphs, if they are.
        change_on_reload: what from_pretrained does to a smaller model, if it does not load the same one.
    """

    def __init__(
        self,
        model: Any,
        task: Task,
        data: Data,
        measure: str,
        latency_rows: int | None,
        seed: int,
        wishes: Wishes | None = None,
    ) -> None:
        self.device = layers.device_of(model)
        self.pristine = copy_of(unwrapped(model), lambda tensor: tensor.to("cpu", copy=True))
        self.splits = data.splits()
        self._task, self._data, self._seed, self._wishes = task, data, seed, wishes or Wishes()
        self._kept = layers.paths_of(unwrapped(model), self._wishes.keep)
        [batch] = self._batches("valid", [0])
        self._training = modes.training_classes(
            self.pristine, lambda copy: task.loss(copy, batch), self.device, self._wishes.mode
        )
        self.distinctions = [*["train"] * bool(self._training), *filter(None, [self._wishes.multiple_of])]
        try:
            with packing.explained(self.original):
                self._prepare(measure, latency_rows)
        except ConfigurationError as error:
            if not self._training:
                raise
            raise ConfigurationError(f"loss needs training mode, so shrink runs the model in it. {error}") from error

    @functools.cached_property
    def original(self) -> Any:
        """A copy on the model's device that runs as the traced model does."""
        return self.as_traced(self.pristine, self.device)

    def free(self) -> None:
        """Leaves the device's memory to the workers. Afterwards, only trained models can be measured."""
        del self._network, self.original
        return_memory()

    def _prepare(self, measure: str, latency_rows: int | None) -> None:
        task, data = self._task, self._data
        batches = [*self._batches("train", range(2)), *self._batches("valid", [0])]
        calls = [call_of(self.original, task.loss, batch) for batch in [*batches, self._rows(2), self._rows(3)]]
        self.quality, samples = self._measure()
        if len(forms := {call.form() for call in [*calls, *samples.values()]}) > 1:
            raise ConfigurationError(f"loss calls the model in several ways: {sorted(forms)}.")
        rows = len(self.splits["train"].rows_of(self._seed, 0, data.batch_size))
        self.timed = call_of(self.original, task.loss, self._rows(latency_rows)) if latency_rows else calls[0]
        self.timed_rows = latency_rows or rows
        # torch.export fixes each size that is 1.
        example, rows = (calls[0], rows) if rows > 1 else (calls[4], 3)
        elastic = self._trace(example, [*calls, *samples.values()])
        examples = [(call, outputs(self.original, call)) for call in (calls[2], calls[4])]
        channel_sorting.require_same(elastic, [(example, outputs(self.original, example)), *examples])
        channel_sorting.require_same_sizes(elastic, self.original, samples)
        self._require_usable(elastic, batches[2])
        checks.warn_of_own_draws(
            lambda name: task.numbers(self.original, *self._batches(name, [0])), self.splits
        )
        elastic.keep([name for name in elastic.program.tensors if self._is_kept(name)])
        important = self._batches("train", range(_IMPORTANCE_BATCHES))
        orders = channel_sorting.orders(elastic, task.loss, important, examples[0])
        free, call = self._free_space(elastic, measure), calls[3].each(torch.Tensor.cpu)
        self._space, blueprint = self._restricted(free, call, measure == "latency")
        elastic = self._space.elastic
        elastic.program = elastic.reordered({group: orders[group] for group in elastic.groups})
        channel_sorting.require_same(elastic, examples[:1])
        self._network = Network(elastic.program).to(self.device)
        self._space.dispensable = sorted(elastic.blocks, key=self._harm)
        on_host = functools.partial(Call.each, change=torch.Tensor.cpu)
        timed = on_host(self.timed) if measure == "latency" else None
        self.job = Job(self._space, task, data, on_host(example), timed, None, blueprint=blueprint, rows=rows)
        self._describe()
        self._try_result(samples)

    def as_traced(self, module: Any, device: Any = None) -> Any:
        """Returns a copy of a module that runs as the traced model does. Without a device, it is on the CPU."""
        copy = working_copy(module, self._training, device or "cpu")
        return copy if device or self.device.type == "cpu" else on_cpu(copy)

    def _as_used(self, module: Any) -> Any:
        return copy_of(module) if self.device.type == "cpu" else on_cpu(copy_of(module))

    @torch.no_grad()
    def _measure(self) -> tuple[dict[str, float], dict[str, Call]]:
        """Returns the original's numbers on all validation and test data, and some calls that have different sizes."""
        began = monotonic()
        numbers: dict[str, float] = {}
        samples: dict[str, Call] = {}
        scorer = Scorer(self._task)

        def score(name: str, own: dict[str, Call], rows: Any) -> Any:
            with calls_of(self.original) as calls:
                loss = scorer.of_batch(self.original, to_device(rows, self.device))
            own[f"{name} with the sizes {[list(one.shape) for one in calls[0].tensors()]}"] = calls[0]
            if len(own) > _SAMPLES:
                del own[list(own)[-2]]  # the last batch stays, because it may have a single row
            return loss

        for name in ("valid", "test") if "test" in self.splits else ("valid",):
            own: dict[str, Call] = {}
            jobs = self.splits[name].jobs(self._seed, 2 * self._data.batch_size)
            for key, value in scorer.numbers(functools.partial(score, name, own), self.splits[name], jobs).items():
                numbers[key if name == "valid" else f"test_{key}"] = math.nan if value is None else value
            samples |= own
        self.measuring_seconds = monotonic() - began
        return numbers, samples

    def _trace(self, example: Call, calls: list[Call]) -> Elastic:
        began, copy = monotonic(), self.as_traced(self.pristine)
        with contextlib.nullcontext() if self._wishes.basic else attention.traceable(copy), without_fast_path():
            program = trace(copy, [example, *calls])
        if self._wishes.reloads and (frozen := reloading.unsaved(self.pristine) & program.parameters):
            program = dataclasses.replace(program, frozen=frozenset(frozen))
            self.distinctions.append("frozen")
        elastic = Elastic(program, example, self._wishes.basic, self._wishes.indexing)
        self.tracing_seconds = monotonic() - began
        return elastic

    def _is_kept(self, tensor: str) -> bool:
        own = member(self.pristine, tensor)  # a tied tensor has only one name in the trace
        return any(own is one for path in self._kept for one in tensors_in(member(self.pristine, path)))

    def _free_space(self, elastic: Elastic, measure: str) -> Space:
        counted = "flops" if measure == "latency" else measure
        traced = elastic.cost(counted, elastic.full())
        total = sum(one.numel() for one in self.pristine.parameters()) if counted == "parameters" else traced
        if not total:
            raise ConfigurationError("The model has no matrix products or convolutions. Bound its parameters instead.")
        space = Space(elastic, counted, total, [], multiple_of=self._wishes.multiple_of)
        for group in list(elastic.groups) if space.multiple_of else []:
            if len(set(space.grid([group]))) == 1:
                elastic.leave_whole(group, "multiple_of")
        return space

    def _restricted(self, free: Space, call: Call, is_timed: bool) -> tuple[Space, Blueprint | None]:
        """Returns the space of the user's own modules if they can meet the bounds, and otherwise that of graphs."""
        self.obstacle: str | None = None
        self.change_on_reload: str | None = None
        if self._wishes.basic:
            return free, None
        subject = Subject(self.pristine, call, self.as_traced, self._as_used)
        found = expressible.restrict(free, subject)
        if isinstance(found, str):
            self.obstacle = found
            return free, None
        space, blueprint, change = found
        bound = min(self._wishes.bounds, default=1)

        def least(one: Space) -> float:
            if one is not free:  # a module keeps the layers that loss does not use
                one.fixed = one.total - free.elastic.cost(free.measure, free.elastic.full())
            return one.share(one.narrowest(one.elastic.blocks))

        if least(space) > bound >= least(free):
            share, whole = f"{least(space):.3g}", self._whole(space.elastic)
            self.obstacle = f"the smallest such module has a share of {share}. {whole}".rstrip(". ")
            return free, None
        if change and self._wishes.reloads:
            safe = expressible.restrict(free, subject, reloads=True)
            if not isinstance(safe, str) and not safe[2]:
                if least(safe[0]) <= _ROOM * bound and not is_timed:
                    self.distinctions.append("reloads")
                    return safe[:2]
                if least(safe[0]) < _ROOM:
                    change += f". With {free.measure}={least(safe[0]) / _ROOM + 0.005:.2f} or more, it would not"
        self.change_on_reload = change
        return space, blueprint

    def _describe(self) -> None:
        """Gives the job what layers.json says about the original."""
        program, job = self._space.elastic.program, self.job
        costs = {
            "flops": self._space.elastic.cost("flops", self._space.elastic.full()) / job.rows,
            "parameters": sum(one.numel() for one in self.pristine.parameters()),
        }
        shapes = {name: list(one.shape) for name, one in self.pristine.named_parameters() if name in program.tensors}
        finite = {name: value for name, value in self.quality.items() if math.isfinite(value)}
        unused = {name: layers.digest(one) for name, one in layers.untraced(self.pristine, program.tensors).items()}
        job.original = {"numbers": finite | costs, "shapes": shapes, "unused": unused}
        job.layers = dict(layers.widths(self.pristine, program.tensors))

    def _try_result(self, samples: Mapping[str, Call]) -> None:
        """Saves a smaller model and runs its file on each size of batch, as the end of the search will."""
        job, elastic = self.job, self._space.elastic
        shape = self._space.shape(self._space.uniform(0.25))
        small = self._network.extract(elastic.variant(shape))
        tensors = {name: small.tensor(name) for name in elastic.variant(shape).cuts}  # the export leaves fake ones there
        doing = "be saved"
        try:
            with tempfile.TemporaryDirectory() as folder, torch.no_grad():
                path = os.path.join(folder, GRAPH)
                export.save(small, elastic.program, job.example, path)
                result = export.load(path, elastic.program.output_form, elastic.program.attributes, self.device)
                for name, call in samples.items():
                    doing = f"read a batch of {name}"
                    result(*call.args, **call.kwargs)
        except Exception as error:
            raise ConfigurationError(
                f"A smaller model cannot {doing}: PyTorch {torch.__version__} raises {error!r:.300}. "
                "If the trace has fixed a size, pad or crop all batches to it."
            ) from error
        if job.timed:  # trials measure the graph, step by step
            if job.blueprint:
                module = rebuild(self.pristine, tensors, blueprints.recipe(job.blueprint, shape))
                result = self.as_traced(module, self.device)
            part, original = export.latencies([result, self.original], self.timed, 15)
            job.latency_offset = part / original - self._share(shape)

    def _batches(self, name: str, steps: Iterable[int]) -> Iterable[Any]:
        batches = self.splits[name].minibatches(self._seed, steps, self._data.batch_size)
        return (to_device(batch, self.device) for batch in batches)

    def _rows(self, count: int) -> Any:
        numbers = self.splits["train"].numbers()
        return to_device(self.splits["train"].take([numbers[row % len(numbers)] for row in range(count)]), self.device)

    def _require_usable(self, elastic: Elastic, batch: Any) -> None:
        network = Network(elastic.program).eval().to(self.device)
        with torch.no_grad():
            try:
                self._task.numbers(Part(network, elastic.variant(elastic.full())), batch)
            except Exception as error:
                raise ConfigurationError(
                    f"loss or evaluate fails on the traced model with {error!r:.300}. "
                    "Both must call model(...) in the same way, and use none of its layers or other methods."
                ) from error

    @torch.no_grad()
    def _loss(self, network: Network, shape: Shape, batches: int) -> float:
        """Measures on validation batches, each with its own statistics."""
        part = functools.partial(Part, network.train(), self._space.elastic.variant(shape))
        total = sum(float(self._task.loss(part(), batch)) for batch in self._batches("valid", range(batches)))
        return total if math.isfinite(total) else math.inf

    def _harm(self, block: str) -> float:
        return self._loss(self._network, Shape(self._space.elastic.groups, frozenset([block])), 1)

    def yardsticks(self, bound: float) -> dict[str, Choices]:
        """Returns the simple ways to meet a bound, by name."""
        blocks = self._space.dispensable
        found = {}
        if uniform := self._fitted(bound, []):
            found[UNIFORM] = uniform
        counts = sorted({math.ceil(len(blocks) * quarters / 4) for quarters in range(1, 5)} - {0})
        if shallow := [choices for count in counts if (choices := self._fitted(bound, blocks[:count]))]:
            found[SHALLOW] = min(shallow, key=lambda one: self._loss(self._network, self._space.shape(one), 2))
        if not found:
            least = self._share(self._space.narrowest(blocks))
            raise ConfigurationError(
                f"The bound {bound} cannot be met. The smallest model has a share of {least:.3g} "
                f"of the {self.job.share_name.removesuffix('_share')}. {self.whole() or 'Choose a larger bound.'}"
                + (" A busy machine distorts the times, so try again on a quiet one." if self.job.timed else "")
            )
        return found

    def _fitted(self, bound: float, skipped: list[str]) -> Choices | None:
        space = self._space
        least = space.share(space.narrowest(skipped))
        if self.job.timed is None:
            return space.uniform(bound, skipped) if least <= bound else None
        options = [space.uniform(size, skipped) for size in SIZES if size >= least]
        low, high = 0, len(options)
        while low < high:
            middle = (low + high) // 2
            fits = self._share(space.shape(options[middle])) <= _LATENCY_MARGIN * bound
            low, high = (middle + 1, high) if fits else (low, middle)
        return options[low - 1] if low else None

    def _share(self, shape: Shape) -> float:
        if self.job.timed is None:
            return self._space.share(shape)
        variant = self._space.elastic.variant(shape)
        return latency_share(self._network.eval(), variant, self.timed, self.job.latency_offset)

    def whole(self) -> str:
        return self._whole(self._space.elastic)

    def whole_layers(self, elastic: Elastic) -> dict[str, list[str]]:
        """Returns the layers whose width cannot shrink, by the reason. It omits those that only keep their inputs."""
        widths = layers.widths(self.pristine, elastic.program.tensors)
        free = {layer for layer, (tensor, dim) in widths if elastic.can_narrow(tensor, dim)}
        found = {reason: [one for one in listed if one not in free] for reason, listed in elastic.whole.items()}
        return {reason: listed for reason, listed in found.items() if listed}

    def _whole(self, elastic: Elastic) -> str:
        """Lists the layers that have channels which cannot shrink."""
        fixed = self.whole_layers(elastic)
        return " ".join(
            f"Because of {reason}, channels stay whole in {'a part of ' * (reason not in fixed)}{', '.join(listed[:4])}"
            + (f" and {len(listed) - 4} more." if len(listed) > 4 else ".")
            for reason, listed in (elastic.whole | fixed).items()
        )

    def learning_rate(self, choices: Choices) -> float:
        """Returns the rate that suits a short training."""
        program, shape = self._space.elastic.program, self._space.shape(choices)
        teacher = Teacher(program, self._task, self.device)

        def loss_at(rate: float) -> float:
            network = Network(program).to(self.device)
            optimizer = distillation.optimizer(network.parameters(), rate)
            variant = self._space.elastic.variant(shape)
            for step, batch in enumerate(self._batches("train", range(_PROBE_STEPS))):
                optimizer.param_groups[0]["lr"] = rate * (1 - step / _PROBE_STEPS)
                optimizer.zero_grad()
                teacher.step(Part(network, variant), batch, optimizer)
            return self._loss(network, shape, 4)

        return best_rate(loss_at, 1e-3)
