"""Makes a published model smaller without labels, by actornas.shrink or by a rival with the same time and data.

    python published.py TASK shrink|layers|torch-pruning SEED DATA FOLDER [SECONDS [RATE STREAMS]]

The last line of the output is JSON. FOLDER keeps the runs and the original's outputs for the test rows.
"""

import contextlib
import copy
import json
import math
import os
import random
import re
import sys
import threading
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import actornas
import torch
from actornas._supernet.server import Server
from published_tasks import TASKS, Batch, Task
from torch import Tensor, nn

# The rate of each rival, and the weight of its error in the hidden states.
# They are the best of short calls with seed 0.
SETTINGS = {
    "distilbert": {"layers": (3e-4, 0.0), "torch-pruning": (1e-4, 10.0)},
    "minilm": {"layers": (2e-3, 0.0), "torch-pruning": (1e-3, 1.0)},
    "smollm2": {"layers": (8e-4, 1.0), "torch-pruning": (8e-4, 1.0)},
    "resnet18": {"layers": (1e-3, 1.0), "torch-pruning": (3e-4, 1.0)},
    "dinov2": {"layers": (2e-4, 1.0), "torch-pruning": (2e-4, 1.0)},
}
# The last layers of the branches that add to a residual stream.
WRITERS = ("out_lin", "lin2", "output.dense", "o_proj", "down_proj", "fc2", "conv2", "downsample.0")


def batches(task: Task, seed: int) -> Iterator[Batch]:
    """Yields batches of rows with similar lengths, which have little padding."""
    generator = random.Random(seed)
    while True:
        rows = sorted(generator.sample(task.train, min(len(task.train), 50 * task.rows)), key=task.length)
        starts = list(range(0, len(rows) - task.rows + 1, task.rows))
        generator.shuffle(starts)
        yield from (task.collate(rows[start : start + task.rows]) for start in starts)


def share(task: Task, model: nn.Module, batch: Batch, whole: list[int]) -> float:
    whole[:] = whole or [actornas.flops(task.model, **batch)]
    return actornas.flops(model, **batch) / whole[0]


@contextlib.contextmanager
def states_of(layers: list[nn.Module]) -> Iterator[dict[nn.Module, Tensor]]:
    states: dict[nn.Module, Tensor] = {}

    def note(layer: nn.Module, _: object, result: Tensor | tuple[Tensor, ...]) -> None:
        states[layer] = result[0] if isinstance(result, tuple) else result

    with contextlib.ExitStack() as hooks:
        for layer in layers:
            hooks.enter_context(layer.register_forward_hook(note))
        yield states


Pruned = tuple[nn.Module, list[tuple[nn.Module, nn.Module]]]
"""A model, and each of its layers with the layer of the original that it imitates."""


def layers_of(task: Task, model: nn.Module) -> list[nn.Module]:
    return [layer for stack in task.layers(model) for layer in stack]


@torch.no_grad()
def closest(task: Task, batch: Batch, candidates: Iterable[Pruned]) -> Pruned:
    target = task.output(task.model, batch)
    return min(candidates, key=lambda candidate: float(task.distance(task.output(candidate[0], batch), target)))


@torch.no_grad()
def fewer_layers(task: Task, data: Iterator[Batch]) -> Pruned:
    """Drops the last layers, evenly spread ones, or those that turn the stream least (Men et al., 2024)."""
    theirs, probe, whole = layers_of(task, task.model), next(data), list[int]()
    row, turns = {name: tensor[:1] for name, tensor in probe.items()}, {}

    def note(layer: nn.Module, args: tuple[Tensor, ...], result: Tensor | tuple[Tensor, ...]) -> None:
        result = result[0] if isinstance(result, tuple) else result
        if args[0].shape == result.shape:
            turns[theirs.index(layer)] = -float(
                torch.cosine_similarity(args[0], result, 1 if result.dim() == 4 else -1).mean()
            )

    with contextlib.ExitStack() as hooks:
        for layer in theirs:
            hooks.enter_context(layer.register_forward_hook(note))
        task.output(task.model, probe)

    def without(places: list[int]) -> Pruned:
        student = copy.deepcopy(task.model)
        own = layers_of(task, student)
        imitated = dict(zip(own, theirs))
        for layer in (own[place] for place in sorted(places)):
            [stack] = [stack for stack in task.layers(student) if layer in list(stack)]
            if place := list(stack).index(layer):  # the layer before it must do its work too
                imitated[stack[place - 1]] = imitated[layer]
            del stack[place], imitated[layer]
        return student, list(imitated.items())

    places = sorted(turns)
    each = 1 - share(task, without(places[-1:])[0], row, whole)
    count = math.ceil((1 - task.bound) / each)
    spread = [places[int((number + 0.5) * len(places) / count)] for number in range(count)]
    choices = {
        tuple(sorted(dropped)) for dropped in (places[-count:], spread, sorted(turns, key=turns.__getitem__)[:count])
    }
    return closest(task, probe, (without(list(dropped)) for dropped in sorted(choices)))


def torch_pruning(task: Task, data: Iterator[Batch]) -> Pruned:
    """Removes heads and inner channels by Taylor scores or by magnitude, and leaves the residual stream whole."""
    import torch_pruning as tp  # type: ignore[import-not-found,import-untyped,unused-ignore]

    original = task.model
    inside = {module for stack in task.layers(original) for module in stack.modules()}
    names = {name for name, module in original.named_modules() if module in inside and not name.endswith(WRITERS)}
    student, row, whole = (
        copy.deepcopy(original),
        {name: tensor[:1] for name, tensor in next(data).items()},
        list[int](),
    )
    config = getattr(student, "config", None)
    queries = ("q_lin", "k_lin", "v_lin", "query", "key", "value", "q_proj", "k_proj", "v_proj")
    is_grouped = getattr(config, "num_key_value_heads", None) not in (
        None,
        getattr(config, "num_attention_heads", None),
    )
    layers = {name: module for name, module in student.named_modules() if isinstance(module, (nn.Linear, nn.Conv2d))}
    attention = [layer for name, layer in layers.items() if name.endswith(queries)]
    # With grouped keys, the library leaves each head of keys too few queries, and only the MLPs shrink well.
    ignored = [layer for name, layer in layers.items() if name not in names or (is_grouped and layer in attention)]
    heads = {} if is_grouped or not config else dict.fromkeys(attention, config.num_attention_heads)
    for _ in range(4):
        output = task.output(student, next(data))
        if task.kind == "logits":  # labels that the original draws itself
            logits = output.flatten(0, -2)
            loss = nn.functional.cross_entropy(logits, torch.multinomial(logits.softmax(1), 1)[:, 0])
        else:
            loss = (output * torch.randn_like(output)).sum()
        torch.autograd.backward(loss)
    count, ratio, tried = config.num_attention_heads if heads and config else 1, 1 - task.bound, [(0.0, 1.0)]

    def pruned(importance: object) -> Pruned:
        model, (whole_layers, own_heads) = copy.deepcopy((student, (ignored, heads)))
        for parameter, scored in zip(model.parameters(), student.parameters()):
            parameter.grad = scored.grad
        with torch.enable_grad():
            tp.pruner.BasePruner(
                model,
                row,
                importance,
                pruning_ratio=ratio,
                ignored_layers=whole_layers,
                num_heads=own_heads,
                prune_num_heads=bool(heads),
                prune_head_dims=False,
                head_pruning_ratio=(int((1 - task.bound) * count + 0.49) - 0.01) / count if heads else 0,
                round_to=8,
                forward_fn=task.output,
                output_transform=lambda output: output.sum(),
            ).step()
        model.zero_grad()
        for module in model.modules():  # some classes reshape by these attributes
            if hasattr(module, "all_head_size"):
                module.all_head_size = module.query.out_features
                module.num_attention_heads = module.all_head_size // module.attention_head_size
        return model, list(zip(layers_of(task, model), layers_of(task, original)))

    while (
        found := share(task, (by_taylor := pruned(tp.importance.GroupTaylorImportance()))[0], row, whole)
    ) > task.bound:
        tried.append((ratio, found))
        (before, earlier), _ = tried[-2:]
        ratio += max(0.005, (found - task.bound) * (ratio - before) / max(earlier - found, 1e-3))
    return closest(task, next(data), [by_taylor, pruned(tp.importance.GroupMagnitudeImportance())])


def distil(
    task: Task,
    student: nn.Module,
    pairs: list[tuple[nn.Module, nn.Module]],
    data: Iterator[Batch],
    end: float,
    rate: float,
    streams: float,
) -> int:
    """Trains on the original's outputs and hidden states until the time is over. Returns the steps."""
    tables = {module.weight for module in student.modules() if isinstance(module, nn.Embedding)}
    trained = [weight for weight in student.parameters() if weight.requires_grad_(weight not in tables).requires_grad]
    optimizer = torch.optim.AdamW(trained, weight_decay=0, fused=True)
    for module in student.modules():  # no dropout, but the statistics of each batch
        module.training = isinstance(module, nn.BatchNorm2d)
    start, steps = time.monotonic(), 0
    while (done := (time.monotonic() - start) / max(end - start, 1e-9)) < 1:
        batch, steps = next(data), steps + 1
        with torch.no_grad(), states_of([imitated for _, imitated in pairs]) as theirs:
            target = task.output(task.model, batch)
        with states_of([layer for layer, _ in pairs]) as own:
            loss = task.distance(task.output(student, batch), target)
        real = batch["attention_mask"].bool() if "attention_mask" in batch else slice(None)
        for layer, imitated in pairs if streams else []:
            state, wanted = own[layer][real], theirs[imitated][real]
            dim = 1 if wanted.dim() == 4 else -1
            loss = (
                loss
                + streams
                / len(pairs)
                * ((state - wanted).square().mean(dim) / (wanted.square().mean(dim) + 1e-6)).mean()
            )
        optimizer.zero_grad()
        loss.backward()  # type: ignore[no-untyped-call]
        nn.utils.clip_grad_norm_(trained, 1)
        optimizer.param_groups[0]["lr"] = rate * min(steps / 10, 1 - done)
        optimizer.step()
    student.eval()
    return steps


@torch.no_grad()
def tested(task: Task, model: nn.Module) -> Tensor:
    order = sorted(range(len(task.test)), key=lambda place: task.length(task.test[place]))
    parts = (order[start : start + task.rows] for start in range(0, len(order), task.rows))
    outputs = torch.cat([task.output(model, task.collate([task.test[place] for place in part])) for part in parts])
    return outputs if order == sorted(order) else outputs[torch.tensor(order).argsort()]


def expected(task: Task, file: Path) -> Any:
    """Returns the original's outputs for the test rows."""
    if not file.exists():
        torch.save(tested(task, task.model), draft := file.with_suffix(f".{os.getpid()}"))
        draft.replace(file)  # another call may be reading it
    return torch.load(file, mmap=True)


def distance_of(task: Task, own: Tensor, original: Tensor) -> float:
    parts = zip(torch.split(own, 4), torch.split(original, 4))
    return sum(float(task.distance(part, other)) * len(part) for part, other in parts) / len(own)


class Memory(threading.Thread):
    """Watches the sum of the resident memory of this process and of its children, such as nas."""

    peak = 0.0

    def run(self) -> None:
        def resident(process: str) -> int:
            children = (
                child for file in Path(f"/proc/{process}/task").glob("*/children") for child in file.read_text().split()
            )
            [size] = re.findall(r"^Pss: +(\d+)", Path(f"/proc/{process}/smaps_rollup").read_text(), re.MULTILINE)
            return int(size) + sum(map(resident, children))

        while True:
            with contextlib.suppress(OSError, ValueError):  # a process has ended
                self.peak = max(self.peak, resident("self") / 2**20)
            time.sleep(1)


def shrunk(task: Task, seed: int, seconds: float, where: dict[str, Any]) -> tuple[nn.Module, dict[str, Any]]:
    """Returns the model of actornas.shrink, and what the call has taken. Any release runs this."""
    memory, start, in_steps, train = Memory(daemon=True), time.monotonic(), list[float](), Server._train
    memory.start()

    def timed(server: Server, steps: list[dict[str, Any]]) -> dict[str, Any]:
        began, answer = time.monotonic(), train(server, steps)
        in_steps.append(time.monotonic() - began)
        return answer

    with mock.patch.object(Server, "_train", timed):
        try:
            models = actornas.shrink(
                task.model,
                train=task.train,
                collate=task.collate,
                batch_size=task.rows,
                outputs=task.output if task.pooled else None,
                distill=task.kind,
                flops=task.bound,
                time=seconds,
                seed=seed,
                **where,
            )
        except actornas.SearchError as error:
            if not hasattr(error, "closest"):
                raise
            models = error.closest  # a ruined model has a distance too
    taken = {"seconds": time.monotonic() - start, "training": sum(in_steps), "GiB": memory.peak}
    return models[0].load(), {**taken, "design": models[0].method, **models[0].repaired}


def main(name: str, method: str, seed: int, data: Path, folder: Path, given: list[float]) -> None:
    task: Task = TASKS[name](data)
    seconds = given[0] if given else task.seconds
    torch.manual_seed(seed)
    found: dict[str, Any] = {}
    if method == "shrink":
        student, found = shrunk(task, seed, seconds, {"settings": {"run.directory": str(folder / "runs")}})
    else:
        rate, streams = given[1:] or SETTINGS[name][method]
        rows = batches(task, seed)
        student, pairs = (fewer_layers if method == "layers" else torch_pruning)(task, rows)
        # The rival gets the whole time for its distillation.
        found["steps"] = distil(task, student, pairs, rows, time.monotonic() + seconds, rate, streams)
    own, original = tested(task, student), expected(task, folder / f"{name}.pt")
    found |= {"allowed": seconds, "flops": share(task, student, task.collate(task.test[:2]), [])}
    found |= {"distance": distance_of(task, own, original), "score": task.score(own), "original": task.score(original)}
    print(json.dumps(found))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], int(sys.argv[3]), Path(sys.argv[4]), Path(sys.argv[5]), [*map(float, sys.argv[6:])])
