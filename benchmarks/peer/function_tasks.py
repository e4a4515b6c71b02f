"""Two tasks for search_model with a function, each with four designs by hand. choice_tasks.py credits the data."""

import dataclasses
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
from choice_tasks import ALPHABET, LENGTH, Choices, letters
from shrinking import Rows, convolution, images
from torch import Tensor, nn


@dataclasses.dataclass
class FunctionTask:
    """The first value of each list is the user's design. The designs by hand fill the bound, if there is one."""

    data: Callable[[Path], list[Rows]]
    build: Callable[[Choices], nn.Module]
    space: dict[str, Any]
    designs: list[Choices]
    batch_size: int
    flops: float | None = None
    rate: float | None = None


def beginning_with(first: int, *others: int) -> list[int]:
    return [first, *(one for one in others if one != first)]


def cnn(choices: Choices) -> nn.Module:
    layers: list[nn.Module] = []
    inputs = 1
    for stage in "123":
        for _ in range(choices[f"depth {stage}"]):
            layers += [*convolution(inputs, choices[f"width {stage}"], 3, 1), nn.ReLU()]
            inputs = choices[f"width {stage}"]
        layers.append(nn.MaxPool2d(2))
    model: Any = nn.Sequential(*layers, nn.Flatten(), nn.Linear(4 * inputs, 10))
    result: nn.Module = model.to(memory_format=torch.channels_last)
    return result


def stages(widths: tuple[int, ...], depths: tuple[int, ...]) -> Choices:
    return {
        f"{name} {stage}": one for name, own in (("width", widths), ("depth", depths)) for stage, one in zip("123", own)
    }


class Transformer(nn.Module):
    def __init__(self, width: int, depth: int, heads: int, expansion: int) -> None:
        super().__init__()
        self.letters, self.places = nn.Embedding(len(ALPHABET) + 1, width), nn.Parameter(torch.randn(LENGTH, width))
        self.blocks = nn.ModuleList(
            nn.TransformerEncoderLayer(width, heads, expansion * width, 0, batch_first=True, norm_first=True)
            for _ in range(depth)
        )
        self.head = nn.Sequential(nn.LayerNorm(width), nn.Linear(width, len(ALPHABET) + 1))

    def forward(self, x: Tensor) -> Any:
        state, mask = self.letters(x) + self.places, nn.Transformer.generate_square_subsequent_mask(LENGTH, x.device)
        for block in self.blocks:
            state = block(state, mask, is_causal=True)
        return self.head(state)


def sized(width: int, depth: int) -> Choices:
    return {"width": width, "depth": depth, "heads": 4, "expansion": 4}


WIDTHS = 4, 6, 8, 12, 16, 20, 24, 28, 32, 40, 48, 56, 64, 80, 96, 128, 192, 256
CNN_SPACE: dict[str, Any] = {
    name: beginning_with(first, *(WIDTHS if name.startswith("width") else (1, 2, 3)))
    for name, first in stages((16, 32, 64), (1, 1, 1)).items()
}
CNN_DESIGNS = [
    stages((20, 40, 80), (1, 1, 1)),
    stages((12, 20, 32), (2, 2, 2)),
    stages((8, 16, 28), (3, 3, 3)),
    stages((16, 24, 40), (1, 2, 2)),
]
TRANSFORMER_SPACE = {
    "width": beginning_with(64, 16, 24, 32, 48, 96, 128, 192, 256),
    "depth": beginning_with(2, 1, 3, 4, 6),
    "heads": [4, 1, 2, 8],
    "expansion": [4, 1, 2],
    "learning_rate": {"min": 1e-4, "max": 1e-1, "log": True},
}
TRANSFORMER_DESIGNS = [sized(64, 2), sized(32, 2), sized(48, 3), sized(96, 3)]
FUNCTION_TASKS = {
    "widths": FunctionTask(images, cnn, CNN_SPACE, CNN_DESIGNS, 64, 2_000_000),
    "transformer": FunctionTask(
        letters, lambda choices: Transformer(**choices), TRANSFORMER_SPACE, TRANSFORMER_DESIGNS, 16
    ),
}
