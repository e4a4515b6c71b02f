"""Tunes and trains a small transformer within a bound on parameters: transformer.py TASK.json.

It has the devices that help a small model most: a memory of earlier keys as in Transformer-XL, a
learned penalty for distance, keys that see the token before them, and Muon for the inner matrices.
The rate, the depth and the context are tuned in turn, with a fifth of the time for each trial.
It has no dropout, so the text must be long. The tuning is free.
Each seed then gets the whole processor time, on one core.
"""

import json
import math
import multiprocessing
import sys
import time
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any

import torch
from torch import Tensor, nn

HEADS = 4
STREAMS = 16
SEGMENT = 40
TRIAL_SHARE = 0.2
WARM_UP = 100

Memory = tuple[Tensor, Tensor] | None


@dataclass(frozen=True)
class Settings:
    rate: float = 0.005
    depth: int = 2
    context: int = 120


def normalized(x: Tensor) -> Tensor:
    return nn.functional.rms_norm(x, x.shape[-1:])


class Block(nn.Module):
    def __init__(self, width: int, inner: int, context: int) -> None:
        super().__init__()
        self.context = context
        self.qkv = nn.Linear(width, 3 * width, bias=False)
        self.mixed = nn.Linear(width, width, bias=False)
        self.up = nn.Linear(width, inner, bias=False)
        self.down = nn.Linear(inner, width, bias=False)
        nn.init.zeros_(self.mixed.weight)
        nn.init.zeros_(self.down.weight)
        self.slopes = nn.Parameter(torch.logspace(-2, 1, HEADS, base=2)[:, None, None])
        self.lags = nn.Parameter(torch.linspace(2, -2, HEADS)[:, None, None])

    def forward(self, x: Tensor, memory: Memory) -> tuple[Tensor, Memory]:
        steps = x.shape[1]
        q, k, v = self.qkv(normalized(x)).unflatten(-1, (3, HEADS, -1)).permute(2, 0, 3, 1, 4)
        k = normalized(k)
        if memory is not None:
            k, v = torch.cat([memory[0], k], 2), torch.cat([memory[1], v], 2)
        keys = torch.lerp(k, nn.functional.pad(k, (0, 0, 1, -1)), self.lags.sigmoid())
        places = torch.arange(keys.shape[2])
        distances = places[-steps:, None] - places
        penalty = (-self.slopes * distances.clamp(min=0).log1p()).masked_fill(distances < 0, -1e4)
        scores = (normalized(q) * 1.5 / math.sqrt(q.shape[-1])) @ keys.mT + penalty
        x = x + self.mixed((scores.softmax(-1) @ v).transpose(1, 2).flatten(2))
        x = x + self.down(self.up(normalized(x)).relu().square())
        return x, (k[:, :, -self.context :].detach(), v[:, :, -self.context :].detach())


class Transformer(nn.Module):
    """Fills the bound. The feed-forward layers are about three times as wide as the model."""

    def __init__(self, task: dict[str, Any], settings: Settings) -> None:
        super().__init__()
        words, size = task["vocabulary"], task["embedding"]
        room = task["parameters"] - words * (size + 1) - settings.depth * 2 * HEADS
        width = max(w for w in range(HEADS, 4096, HEADS) if 10 * settings.depth * w * w + 2 * size * w <= room)
        inner = ((room - 2 * size * width) // settings.depth - 4 * width * width) // (2 * width)
        self.embedding = nn.Embedding(words, size)
        nn.init.uniform_(self.embedding.weight, -0.1, 0.1)
        counts = torch.bincount(torch.tensor(task["train"]), minlength=words) + 1.0
        self.bias = nn.Parameter((counts / counts.sum()).log())
        self.widen = nn.Linear(size, width, bias=False)
        self.blocks = nn.ModuleList(Block(width, inner, settings.context) for _ in range(settings.depth))
        self.narrow = nn.Linear(width, size, bias=False)

    def forward(self, text: Tensor, memories: list[Memory]) -> Tensor:
        """Returns the total loss of a segment, and updates the memories."""
        x = self.widen(normalized(self.embedding(text[:, :-1])))
        for index, block in enumerate(self.blocks):
            x, memories[index] = block(x, memories[index])
        logits = nn.functional.linear(self.narrow(normalized(x)), self.embedding.weight, self.bias)
        return nn.functional.cross_entropy(logits.flatten(0, 1), text[:, 1:].flatten(), reduction="sum")


@torch.no_grad()
def muon_step(matrix: Tensor, momentum: Tensor, rate: float) -> None:
    """PyTorch's own Muon computes in bfloat16, which is slow on most processors."""
    assert matrix.grad is not None
    update = torch.lerp(matrix.grad, momentum.lerp_(matrix.grad, 0.1), 0.9)
    rows, columns = matrix.shape
    wide = (update.T if rows > columns else update) / (update.norm() + 1e-12)
    for _ in range(5):
        gram = wide @ wide.T
        wide = 3.4445 * wide + (2.0315 * gram @ gram - 4.775 * gram) @ wide
    matrix *= 1 - 0.05 * rate
    matrix -= rate * math.sqrt(max(1, rows / columns)) * (wide.T if rows > columns else wide)


def in_streams(tokens: list[int], count: int) -> Tensor:
    return torch.tensor(tokens[: len(tokens) // count * count]).view(count, -1)


@torch.no_grad()
def perplexity(model: Transformer, text: Tensor) -> float:
    memories: list[Memory] = [None] * len(model.blocks)
    starts = range(0, text.shape[1] - 1, SEGMENT)
    total = sum(model(text[:, at : at + SEGMENT + 1], memories).item() for at in starts)
    return math.exp(total / text[:, 1:].numel())


def train(file: Path, settings: Settings, seed: int, share: float, split: str) -> float:
    """Trains for a share of the processor time, and returns the perplexity of a split."""
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    torch.manual_seed(seed)
    task = json.loads(file.read_bytes())
    model, text = Transformer(task, settings), in_streams(task["train"], STREAMS)
    assert sum(weights.numel() for weights in model.parameters()) <= task["parameters"]
    inner = {w: torch.zeros_like(w) for w in model.blocks.parameters() if w.dim() == 2}
    outer = [w for w in model.parameters() if w not in inner and w is not model.embedding.weight]
    groups = [{"params": [model.embedding.weight], "weight_decay": 0.025}, {"params": outer, "weight_decay": 0}]
    adam = torch.optim.AdamW(groups, betas=(0.8, 0.99), fused=True)
    memories: list[Memory] = [None] * settings.depth
    began, step = time.process_time(), 0
    while (left := 1 - (time.process_time() - began) / (share * task["seconds"])) > 0:
        at = step % ((text.shape[1] - 1) // SEGMENT) * SEGMENT
        step += 1
        rate = settings.rate * min(1, step / WARM_UP) * left
        adam.param_groups[0]["lr"], adam.param_groups[1]["lr"] = 3 * rate, rate
        model.zero_grad()
        (model(text[:, at : at + SEGMENT + 1], memories) / (STREAMS * SEGMENT)).backward()
        nn.utils.clip_grad_norm_(model.parameters(), 0.5, foreach=True)
        adam.step()
        for matrix, momentum in inner.items():
            muon_step(matrix, momentum, 2 * rate)
    found = perplexity(model, in_streams(task[split], task["streams"]))
    print(settings, f"seed {seed}, {step} steps, {split} {found:.2f}", flush=True)
    return found


def main(file: Path) -> None:
    best = Settings()
    known: dict[Settings, float] = {}
    rounds: list[list[dict[str, Any]]] = [
        [{}, {"rate": 0.0025}, {"rate": 0.01}, {"rate": 0.02}],
        [{"depth": 1}, {"depth": 3}],
        [{"context": 40}, {"context": 400}],
    ]
    with multiprocessing.get_context("spawn").Pool(2) as pool:
        for changes in rounds:
            trials = [replace(best, **change) for change in changes]
            found = pool.starmap(train, [(file, trial, 1, TRIAL_SHARE, "valid") for trial in trials])
            known.update(zip(trials, found, strict=True))
            best = min(known, key=lambda trial: known[trial])
        seeds = json.loads(file.read_bytes())["seeds"]
        test = pool.starmap(train, [(file, best, seed, 1, "test") for seed in seeds])
    print(json.dumps({"settings": asdict(best), "test": test}))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
