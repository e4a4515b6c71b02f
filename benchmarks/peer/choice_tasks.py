"""Tasks for search_model, each with four designs by hand.

The images are Fashion-MNIST (Xiao, Rasul and Vollgraf, 2017; copyright Zalando SE, MIT licence). The table is Letter
Recognition (Slate, 1991; CC BY 4.0). Debian has them in dataset-fashion-mnist and opencv-doc.
"""

import dataclasses
import functools
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
from actornas.nn import LayerChoice, Repeat
from shrinking import Rows, convolution, images
from torch import Tensor, nn
from torch.nn import functional as F

Choices = dict[str, Any]
WIDTH, LENGTH, PLACES = 32, 32, 4
ALPHABET = " abcdefghijklmnopqrstuvwxyz\n"
TABLE = Path("/usr/share/doc/opencv-doc/examples/data/letter-recognition.data")


@dataclasses.dataclass
class Task:
    """The data is for training, validation and test.

    The first design has the first choices. The user gives the rate, if any.
    """

    data: Callable[[Path], list[Rows]]
    network: Callable[[], nn.Module]
    designs: list[Choices]
    batch_size: int
    flops: float | None = None
    rate: float | None = None


def loss(model: Any, batch: Rows) -> Tensor:
    output, y = model(batch[0]), batch[1]
    return F.mse_loss(output, y) if y.is_floating_point() else F.cross_entropy(output.flatten(0, -2), y.flatten())


@torch.no_grad()
def mean_loss(model: Any, rows: Rows) -> float:
    model.eval()
    batches = zip(torch.split(rows[0], 128), torch.split(rows[1], 128))
    return sum(loss(model, batch).item() * len(batch[0]) for batch in batches) / len(rows[0])


def divided(x: Tensor, y: Tensor, valid: int, test: int) -> list[Rows]:
    return [(x[part], y[part]) for part in (slice(valid + test, None), slice(valid), slice(valid, valid + test))]


def in_turns(*options: Any) -> Choices:
    return {f"layer {place}": options[place % len(options)] for place in range(PLACES)}


class Added(nn.Sequential):
    def forward(self, input: Tensor) -> Any:
        return input + functools.reduce(lambda x, layer: layer(x), self, input)


# ---- sequences


class Causal(nn.Conv1d):
    def forward(self, input: Tensor) -> Tensor:
        return super().forward(F.pad(input.mT, (self.dilation[0] * (self.kernel_size[0] - 1), 0))).mT.relu()


class Recurrent(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.cell = nn.LSTM(WIDTH, WIDTH, batch_first=True)

    def forward(self, x: Tensor) -> Any:
        return self.cell(x)[0]


class Attention(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.places, self.parts = nn.Parameter(torch.randn(LENGTH, WIDTH)), nn.Linear(WIDTH, 3 * WIDTH)

    def forward(self, x: Tensor) -> Tensor:
        query, key, value = self.parts(x + self.places).unflatten(2, (6, -1)).transpose(1, 2).chunk(3, 1)
        return F.scaled_dot_product_attention(query, key, value, is_causal=True).transpose(1, 2).flatten(2)


def sequence_layers() -> list[nn.Module]:
    def choice(place: int) -> nn.Module:
        kinds = {
            "narrow": Causal(WIDTH, WIDTH, 3),
            "wide": Causal(WIDTH, WIDTH, 7),
            "dilated": Causal(WIDTH, WIDTH, 3, dilation=3),
            "lstm": Recurrent(),
            "attention": Attention(),
            "dense": nn.Sequential(nn.Linear(WIDTH, WIDTH), nn.ReLU()),
        }
        blocks = {name: Added(nn.LayerNorm(WIDTH), one, nn.Linear(WIDTH, WIDTH)) for name, one in kinds.items()}
        return LayerChoice({**blocks, "none": nn.Identity()}, label=f"layer {place}")

    return [*map(choice, range(PLACES)), nn.LayerNorm(WIDTH)]


def signals(_: Path) -> list[Rows]:
    """Each class is a burst of four tones. Its position, length and loudness vary, and noise is added."""
    source, rows = torch.Generator().manual_seed(0), 60_000
    y = torch.randint(12, (rows,), generator=source)
    start, length, loudness = torch.rand(3, rows, 1, generator=source)
    phase = ((torch.arange(LENGTH) - 10 * start) / (11 + 11 * length)).clamp(0, 1)
    tones = (torch.pi * phase[..., None] * torch.tensor([1, 2, 4, 7])).sin()
    x = (tones * torch.randn(12, 1, 4, generator=source)[y]).sum(2) * (0.4 + 0.4 * loudness)
    return divided((x + 0.3 * torch.randn(x.shape, generator=source))[..., None], y, 1000, 8000)


def signal_network() -> nn.Module:
    return nn.Sequential(nn.Linear(1, WIDTH), *sequence_layers(), nn.AvgPool2d((LENGTH, 1)), nn.Linear(WIDTH, 12))


def letters(folder: Path) -> list[Rows]:
    """The folder has the glosses of `nas corpus --out FOLDER/glosses`."""
    text = (folder / "glosses/train.txt").read_text("utf-8").replace("<unk>", "?")
    windows = torch.tensor([ALPHABET.find(one) + 1 for one in text]).unfold(0, LENGTH + 1, LENGTH)
    return divided(windows[:, :-1].clone(), windows[:, 1:].clone(), 500, 4000)


def letter_network() -> nn.Module:
    return nn.Sequential(
        nn.Embedding(len(ALPHABET) + 1, WIDTH), *sequence_layers(), nn.Linear(WIDTH, len(ALPHABET) + 1)
    )


def strips(folder: Path) -> list[Rows]:
    """Each image is a sequence of half rows. Only 8,000 are for training, so models overfit."""
    x, y = images(folder)[0]
    return divided(x[:15_000].reshape(-1, LENGTH, 8), y[:15_000], 1000, 6000)


def strip_network() -> nn.Module:
    return nn.Sequential(nn.Linear(8, WIDTH), *sequence_layers(), nn.AvgPool2d((LENGTH, 1)), nn.Linear(WIDTH, 10))


# ---- images


def bounded_network() -> Any:
    def block(kernel: int, inner: int) -> nn.Module:
        made = Added(*convolution(WIDTH, inner, kernel, 1), nn.ReLU(), *convolution(inner, WIDTH, 1, 1))
        nn.init.zeros_(made[-1].get_parameter("weight"))  # the block begins as the identity
        return made

    def choice(_: int) -> nn.Module:
        return LayerChoice({f"{k}x{k}, {inner}": block(k, inner) for k in (3, 1, 5) for inner in (4, 8, 16, 32)})

    stages = [Repeat(choice, (1, 3)), nn.MaxPool2d(2), Repeat(choice, (1, 3)), nn.MaxPool2d(2), Repeat(choice, (1, 3))]
    model: Any = nn.Sequential(
        *convolution(1, WIDTH, 3, 2), nn.ReLU(), *stages, nn.ReLU(), nn.Flatten(), nn.Linear(4 * WIDTH, 10)
    )
    return model.to(memory_format=torch.channels_last)


def in_all_stages(option: str, depth: int) -> Choices:
    return {**dict.fromkeys("357", depth), **{f"{stage}.{index}": option for stage in "357" for index in range(depth)}}


def with_holes(folder: Path) -> list[Rows]:
    """A model must fill in the missing half of an image's 16 squares."""
    y = images(folder)[0][0]
    seen = F.interpolate(torch.rand(len(y), 1, 4, 4, generator=torch.Generator().manual_seed(0)).round(), 16)
    return divided(torch.cat([y * seen, seen], 1), y, 1000, 6000)


def filling_network() -> nn.Module:
    def choice(place: int) -> nn.Module:
        kinds: dict[str, list[nn.Module]] = {
            "3x3": [nn.Conv2d(16, 16, 3, padding=1)],
            "5x5": [nn.Conv2d(16, 16, 5, padding=2)],
            "dilated": [nn.Conv2d(16, 16, 3, padding=2, dilation=2)],
            "coarse": [nn.Conv2d(16, 64, 3, 2, 1), nn.PixelShuffle(2)],
            "global": [nn.Flatten(2), nn.Linear(64, 64), nn.Unflatten(2, (8, 8))],
        }
        blocks = {name: Added(*one, nn.ReLU(), nn.Conv2d(16, 16, 1)) for name, one in kinds.items()}
        return LayerChoice(blocks, label=f"layer {place}")

    return nn.Sequential(nn.Conv2d(2, 16, 2, 2), *map(choice, range(PLACES)), nn.Conv2d(16, 4, 1), nn.PixelShuffle(2))


# ---- a table


def table(_: Path) -> list[Rows]:
    rows = [line.split(",") for line in TABLE.read_text("ascii").split()]
    x = torch.tensor([[*map(float, row[1:])] for row in rows])
    return divided((x - x.mean(0)) / x.std(0), torch.tensor([ord(row[0]) - ord("A") for row in rows]), 2000, 4000)


def table_network() -> nn.Module:
    def layer(inputs: int, width: int) -> nn.Module:
        norms = {"none": nn.Identity(), "batch": nn.BatchNorm1d(width), "layer": nn.LayerNorm(width)}
        activations = {"relu": nn.ReLU(), "gelu": nn.GELU(), "tanh": nn.Tanh()}
        return nn.Sequential(
            nn.Linear(inputs, width), LayerChoice(norms, label="norm"), LayerChoice(activations, label="activation")
        )

    def network(width: int) -> nn.Module:
        return nn.Sequential(
            layer(16, width), Repeat(lambda _: layer(width, width), (1, 4), label="depth"), nn.Linear(width, 26)
        )

    return LayerChoice({width: network(width) for width in (128, 64, 256)}, label="width")


SEQUENCE_DESIGNS = [
    in_turns("narrow"),
    in_turns("narrow", "dilated"),
    in_turns("lstm", "dense"),
    in_turns("attention", "dense"),
]
BOUNDED_DESIGNS = [
    in_all_stages("3x3, 4", 1),
    in_all_stages("1x1, 16", 1),
    in_all_stages("1x1, 8", 2),
    in_all_stages("1x1, 4", 3),
]
TABLE_DESIGNS: list[Choices] = [
    {},
    {"width": 256},
    {"width": 256, "depth": 2, "norm": "batch"},
    {"depth": 3, "norm": "layer", "activation": "gelu"},
]
FILLING_DESIGNS = [
    in_turns("3x3"),
    in_turns("5x5"),
    in_turns("3x3", "dilated"),
    in_turns("3x3", "coarse", "coarse", "3x3"),
]
TASKS = {
    "signals": Task(signals, signal_network, SEQUENCE_DESIGNS, 16),
    "given-rate": Task(signals, signal_network, SEQUENCE_DESIGNS, 16, rate=0.01),
    "letters": Task(letters, letter_network, SEQUENCE_DESIGNS, 16),
    "bounded": Task(images, bounded_network, BOUNDED_DESIGNS, 64, 260_000),
    "table": Task(table, table_network, TABLE_DESIGNS, 128),
    "holes": Task(with_holes, filling_network, FILLING_DESIGNS, 16),
    "strips": Task(strips, strip_network, SEQUENCE_DESIGNS, 32),
}
