"""Compares actornas.shrink with uniform pruning and distillation in a plain loop, in the same total time.

    python shrinking.py resnet|transformer SEED SECONDS FOLDER

FOLDER keeps the trained originals, and has the glosses of `nas corpus --out FOLDER/glosses`. The last line of the
output is JSON. The images are Fashion-MNIST (Xiao, Rasul and Vollgraf, 2017; copyright Zalando SE, MIT licence).
"""

import collections
import dataclasses
import gzip
import json
import math
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import actornas
import torch
from actornas._shrink import plan, steps
from actornas._shrink.modules.rebuilding import rebuild
from actornas._shrink.request import Request
from actornas._shrink.trace.network import Network
from torch import Tensor, nn
from torch.nn import functional as F

BOUNDS = [0.5, 0.25, 0.1]
WORDS, CONTEXT, HEAD = 500, 32, 16
Rows = tuple[Tensor, Tensor]


class Residual(nn.Module):
    def __init__(self, inputs: int, outputs: int) -> None:
        super().__init__()
        stride = outputs // inputs
        self.branch = nn.Sequential(
            *convolution(inputs, outputs, 3, stride), nn.ReLU(), *convolution(outputs, outputs, 3, 1)
        )
        self.shortcut = nn.Sequential(*convolution(inputs, outputs, 1, stride) if stride > 1 else [])

    def forward(self, x: Tensor) -> Tensor:
        return F.relu(self.branch(x) + self.shortcut(x))


def convolution(inputs: int, outputs: int, kernel: int, stride: int) -> list[nn.Module]:
    return [nn.Conv2d(inputs, outputs, kernel, stride, kernel // 2, bias=False), nn.BatchNorm2d(outputs)]


def resnet() -> nn.Module:
    widths = [16, 16, 16, 32, 32, 64, 64]
    blocks = map(Residual, widths, widths[1:])
    return nn.Sequential(
        *convolution(1, 16, 3, 2), nn.ReLU(), *blocks, nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(64, 10)
    )


class Layer(nn.Module):
    def __init__(self, width: int) -> None:
        super().__init__()
        self.norm = nn.LayerNorm(width)
        self.query, self.key, self.value, self.out = (nn.Linear(width, width) for _ in range(4))
        self.feed = nn.Sequential(
            nn.LayerNorm(width), nn.Linear(width, 4 * width), nn.GELU(), nn.Linear(4 * width, width)
        )

    def forward(self, x: Tensor) -> Tensor:
        normed = self.norm(x)
        q, k, v = (one(normed).unflatten(2, (-1, HEAD)).transpose(1, 2) for one in (self.query, self.key, self.value))
        x = x + self.out(F.scaled_dot_product_attention(q, k, v, is_causal=True).transpose(1, 2).flatten(2))
        result: Tensor = x + self.feed(x)
        return result


class Transformer(nn.Module):
    def __init__(self, width: int = 64) -> None:
        super().__init__()
        self.words, self.places = nn.Embedding(WORDS, width), nn.Parameter(0.1 * torch.randn(CONTEXT, width))
        self.layers = nn.Sequential(*(Layer(width) for _ in range(4)), nn.LayerNorm(width), nn.Linear(width, WORDS))

    def forward(self, tokens: Tensor) -> Tensor:
        logits: Tensor = self.layers(self.words(tokens) + self.places)
        return logits


def images(_: Path) -> list[Rows]:
    def read(name: str, header: int) -> Tensor:
        data = gzip.decompress(Path(f"/usr/share/datasets/fashion-mnist/{name}-ubyte.gz").read_bytes())
        return torch.frombuffer(bytearray(data), dtype=torch.uint8, offset=header)

    (x, y), test = (
        (
            3 * F.adaptive_avg_pool2d(read(f"{name}-images-idx3", 16).view(-1, 1, 28, 28) / 255, 16) - 1,
            read(f"{name}-labels-idx1", 8).long(),
        )
        for name in ("train", "t10k")
    )
    return [(x[2000:], y[2000:]), (x[:2000], y[:2000]), test]


def glosses(folder: Path) -> list[Rows]:
    texts = [
        (folder / f"glosses/{name}.txt").read_text("utf-8").replace("\n", " <eos> ").split()
        for name in ("train", "valid", "test")
    ]
    known = {word: n for n, (word, _) in enumerate(collections.Counter(texts[0]).most_common(WORDS - 1), 1)}
    texts[1] = texts[1][:8000]
    windows = (torch.tensor([known.get(word, 0) for word in text]).unfold(0, CONTEXT + 1, CONTEXT) for text in texts)
    return [(one[:, :-1].clone(), one[:, 1:].clone()) for one in windows]


@dataclasses.dataclass
class Problem:
    """`rates` are those of the peer, one for each bound. They are tuned on seed 0."""

    build: Callable[[], nn.Module]
    data: Callable[[Path], list[Rows]]
    batch_size: int
    steps: int
    first_rate: float
    rates: list[float]


PROBLEMS = {
    "resnet": Problem(resnet, images, 128, 2500, 2e-2, [1.5e-2, 2e-2, 2.5e-2]),
    "transformer": Problem(Transformer, glosses, 16, 4000, 6e-3, [1e-2, 1.6e-2, 2.5e-2]),
}


def loss(model: Any, batch: Rows) -> Tensor:
    return F.cross_entropy(model(batch[0]).flatten(0, -2), batch[1].flatten())


@torch.no_grad()
def quality(model: Any, data: Rows) -> float:
    """Returns the percentage of errors on images, or the perplexity of a text."""
    logits = torch.cat([model(part) for part in torch.split(data[0], 250)])
    if logits.dim() == 2:
        return 100 * float((logits.argmax(1) != data[1]).float().mean())
    return math.exp(F.cross_entropy(logits.flatten(0, 1), data[1].flatten()))


def train(
    model: Any,
    data: Rows,
    size: int,
    rate: float,
    progress: Iterator[float],
    teacher: Callable[[Tensor], Tensor] | None,
) -> Any:
    model = model.to(memory_format=torch.channels_last).train()
    optimizer = torch.optim.AdamW(model.parameters(), weight_decay=0.05, fused=True)
    order: list[Tensor] = []
    for done in progress:
        order = order or list(torch.split(torch.randperm(len(data[0])), size))[:-1]
        rows = order.pop()
        optimizer.param_groups[0]["lr"] = rate * min(done / 0.03 + 0.01, 1 - done)
        optimizer.zero_grad()
        logits = model(data[0][rows]).flatten(0, -2)
        value = F.cross_entropy(logits, data[1][rows].flatten())
        if teacher:
            value = value / 2 + 2 * F.cross_entropy(logits / 2, teacher(rows).flatten(0, -2))
        value.backward()  # type: ignore[no-untyped-call]
        optimizer.step()
    return model.eval()


def lasting(seconds: float) -> Iterator[float]:
    start = time.monotonic()
    while (done := (time.monotonic() - start) / seconds) < 1:
        yield done


def original(name: str, seed: int, data: Rows, folder: Path) -> Any:
    problem, file = PROBLEMS[name], folder / f"{name}-{seed}.pt"
    torch.manual_seed(seed)
    model = problem.build()
    if not file.exists():
        progress = (step / problem.steps for step in range(problem.steps))
        torch.save(train(model, data, problem.batch_size, problem.first_rate, progress, None).state_dict(), file)
    model.load_state_dict(torch.load(file))
    return model.eval()


def pruned(model: Any, problem: Problem, data: list[Rows], seed: int) -> list[Any]:
    """Narrows the model's own layers uniformly. The peer gets our order of the channels, at no cost in time."""
    parts, keys = {"train": data[0], "valid": data[1]}, {"finals.minibatches": 1000}
    request = Request(model, parts, "flops", BOUNDS, loss, batch_size=problem.batch_size, seed=seed, keys=keys)
    prepared, _ = steps.trace(steps.split(request)[0])
    repair = steps.calibrate(prepared, plan.make(prepared, plan.Team(), 0, continues=False))[0].repair
    space, students = prepared.space, []
    for bound in BOUNDS:
        variant = space.elastic.variant(space.shape(space.uniform(bound)), repair.orders)
        state = Network(space.elastic.program).extract(variant).state_dict()
        students.append(student := rebuild(model, state, {"sizes": {}, "replaced": {}, "by_config": False}))
        for module in student.modules():
            if isinstance(module, nn.Conv2d) and (module.kernel_size, module.stride) == ((1, 1), (2, 2)):
                # The same function. With a stride and few channels, oneDNN corrupts memory.
                module.stride = (1, 1)
                module.register_forward_pre_hook(lambda _, inputs: inputs[0][:, :, ::2, ::2])
    return students


def distilled(model: Any, students: list[Any], problem: Problem, data: Rows, seconds: float) -> list[Any]:
    """Gives each student the same time. The original's outputs are computed once."""
    end = time.monotonic() + seconds
    with torch.no_grad():
        soft = torch.cat([(model(part) / 2).softmax(-1) for part in torch.split(data[0], 128)])
    share = (end - time.monotonic()) / len(students)
    return [
        train(one, data, problem.batch_size, rate, lasting(share), soft.__getitem__)
        for one, rate in zip(students, problem.rates)
    ]


def main(name: str, seed: int, seconds: float, folder: Path) -> None:
    problem = PROBLEMS[name]
    if seconds < 60:  # only shows that the benchmark runs
        problem.steps //= 20
    data = problem.data(folder)
    model = original(name, seed, data[0], folder)
    start = time.monotonic()
    ours = actornas.shrink(
        model,
        loss=loss,
        train=data[0],
        valid=data[1],
        flops=BOUNDS,
        time=seconds,
        batch_size=problem.batch_size,
        seed=seed,
        settings={"run.directory": str(folder / "runs")},
    )
    spent = time.monotonic() - start
    peers = distilled(model, pruned(model, problem, data, seed), problem, data[0], spent)
    rows = [
        {"bound": one.bound, "method": one.method, "ours": quality(one.load(), data[2]), "peer": quality(peer, data[2])}
        for one, peer in zip(ours, peers)
    ]
    print(json.dumps({"seconds": spent, "original": quality(model, data[2]), "models": rows}))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), float(sys.argv[3]), Path(sys.argv[4]))
