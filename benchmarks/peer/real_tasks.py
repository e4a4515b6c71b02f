"""Three tasks of real data for search_model, each with four designs by hand. Tune only on `prices`.

The prices are the table `diamonds` of ggplot2 (Wickham, 2016; MIT licence), which the package plotnine has. The topics
are those that the lexicographers of WordNet 3.0 gave its nouns (Princeton University, 2006; WordNet's licence). The
heartbeats are record 208 of the MIT-BIH Arrhythmia Database (Moody and Mark, 2001; ODC-By). Debian has the last two in
wordnet-base and python3-scipy.
"""

import collections
import csv
import importlib.metadata
import re
from pathlib import Path
from typing import Any

import numpy as np
import torch
from choice_tasks import (
    LENGTH,
    SEQUENCE_DESIGNS,
    WIDTH,
    Added,
    Choices,
    Task,
    divided,
    sequence_layers,
)
from function_tasks import FunctionTask
from shrinking import Rows
from torch import Tensor, nn

NOUNS = Path("/usr/share/wordnet/data.noun")
ELECTROCARDIOGRAM = Path("/usr/lib/python3/dist-packages/scipy/misc/ecg.dat")
WORDS, TOPICS, FIRST_TOPIC = 4000, 26, 3
PAST, FUTURE = 64, 16


def mixed(x: Tensor, y: Tensor, valid: int, test: int) -> list[Rows]:
    order = torch.randperm(len(x), generator=torch.Generator().manual_seed(0))
    return divided(x[order], y[order], valid, test)


def standardized(values: Tensor) -> Tensor:
    return (values - values.mean(0)) / values.std(0)


def prices(_: Path) -> list[Rows]:
    """The target is the logarithm of a price. A few sizes are mistyped, so all inputs are clipped."""
    table = importlib.metadata.distribution("plotnine").locate_file("plotnine/data/diamonds.csv")
    rows = [*csv.DictReader(table.read_text("ascii").splitlines())]
    grades = sorted({(name, row[name]) for row in rows for name in ("cut", "color", "clarity")})
    sizes = torch.tensor([[float(row[name]) for name in ("carat", "depth", "table", "x", "y", "z")] for row in rows])
    flags = torch.tensor([[float(row[name] == grade) for name, grade in grades] for row in rows])
    y = torch.tensor([[float(row["price"])] for row in rows]).log()
    return mixed(torch.cat([standardized(sizes).clamp(-4, 4), flags], 1), standardized(y), 4000, 12_000)


def perceptron(choices: Choices) -> nn.Module:
    width = choices["width"]
    layers: list[nn.Module] = []
    for inputs in [26, *[width] * (choices["depth"] - 1)]:
        activation = {"relu": nn.ReLU, "gelu": nn.GELU, "tanh": nn.Tanh}[choices["activation"]]
        layers += [nn.Linear(inputs, width), activation(), nn.Dropout(choices["dropout"])]
    return nn.Sequential(*layers, nn.Linear(width, 1))


def topics(_: Path) -> list[Rows]:
    """A row has the first words of a noun's definition."""
    lines = [line for line in NOUNS.read_text("utf-8").splitlines() if line[0] != " "]
    texts = [re.findall(r"\w+", line.partition("|")[2].partition(";")[0].lower())[:LENGTH] for line in lines]
    counts = collections.Counter(word for text in texts for word in text)
    known = {word: number for number, (word, _) in enumerate(counts.most_common(WORDS - 2), 2)}
    x = torch.tensor([[known.get(word, 1) for word in text] + [0] * (LENGTH - len(text)) for text in texts])
    return mixed(x, torch.tensor([int(line.split()[1]) - FIRST_TOPIC for line in lines]), 2000, 10_000)


def topic_network() -> nn.Module:
    return nn.Sequential(
        nn.Embedding(WORDS, WIDTH), *sequence_layers(), nn.MaxPool2d((LENGTH, 1)), nn.Linear(WIDTH, TOPICS)
    )


def heartbeats(_: Path) -> list[Rows]:
    """A model predicts how the signal goes on from its last value. The three parts are different periods."""
    signal = standardized(torch.tensor(np.load(ELECTROCARDIOGRAM)["ecg"].astype("float32")))
    parts = []
    for period, stride in (signal[:72_000], 1), (signal[72_000:84_000], 5), (signal[84_000:], 3):
        windows = period.unfold(0, PAST + FUTURE, stride)
        windows = windows - windows[:, PAST - 1, None]
        parts.append((windows[:, :PAST], windows[:, PAST:]))
    return parts


class Forecaster(nn.Module):
    """Reads four samples at a time."""

    def __init__(self, kind: str, width: int, depth: int) -> None:
        super().__init__()
        self.first = nn.Linear(4, width)
        self.recurrent = nn.GRU(width, width, depth, batch_first=True) if kind == "gru" else None
        taps = 1 if kind == "dense" else 3
        blocks = (
            Added(nn.Conv1d(width, width, taps, padding="same"), nn.GELU()) for _ in range(depth * (kind != "gru"))
        )
        self.blocks = nn.Sequential(*blocks)
        self.last = nn.Sequential(
            nn.Flatten(), nn.Linear(PAST // 4 * width, width), nn.GELU(), nn.Linear(width, FUTURE)
        )

    def forward(self, x: Tensor) -> Any:
        x = self.first(x.reshape(len(x), -1, 4))
        return self.last(self.recurrent(x)[0] if self.recurrent else self.blocks(x.mT))


def variations(space: dict[str, Any], *changes: Choices) -> list[Choices]:
    return [{name: values[0] for name, values in space.items()} | change for change in ({}, *changes)]


PRICE_SPACE = {
    "width": [128, 32, 64, 256, 512],
    "depth": [3, 1, 2, 4, 6],
    "activation": ["relu", "gelu", "tanh"],
    "dropout": [0, 0.1, 0.3],
}
PRICE_DESIGNS = variations(
    PRICE_SPACE, {"width": 64, "depth": 2}, {"width": 256, "dropout": 0.1}, {"depth": 4, "activation": "gelu"}
)
HEARTBEAT_SPACE = {"kind": ["convolution", "gru", "dense"], "width": [32, 16, 64, 128], "depth": [2, 1, 3, 4]}
HEARTBEAT_DESIGNS = variations(
    HEARTBEAT_SPACE, {"kind": "gru", "depth": 1}, {"kind": "dense", "width": 64}, {"width": 64, "depth": 4}
)
REAL_TASKS: dict[str, Task | FunctionTask] = {
    "prices": FunctionTask(prices, perceptron, PRICE_SPACE, PRICE_DESIGNS, 128),
    "topics": Task(topics, topic_network, SEQUENCE_DESIGNS, 32),
    "heartbeats": FunctionTask(
        heartbeats, lambda choices: Forecaster(**choices), HEARTBEAT_SPACE, HEARTBEAT_DESIGNS, 64
    ),
}
