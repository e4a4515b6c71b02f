"""A convolutional network whose smaller architectures use the first filters and the centres of the largest kernels.

The images are Fashion-MNIST (Xiao, Rasul and Vollgraf, 2017; copyright Zalando SE, MIT licence).
"""

import gzip
import sys
from collections.abc import Iterable
from pathlib import Path

import actornas
import torch
from torch import Tensor, nn
from torch.nn import functional as F

DATA = Path("/usr/share/datasets/fashion-mnist")
LAYERS, MAX_KERNEL, MAX_FILTERS, CLASSES = 3, 7, 64, 10
BATCH, EVAL_BATCH, CALIBRATION_BATCHES, VALID_IMAGES = 32, 250, 8, 3000

Choices = dict[str, int]
Batch = tuple[Tensor, Tensor]  # images [B, 1, 28, 28] and labels [B]


class Layer(nn.Module):
    def __init__(self, inputs: int) -> None:
        super().__init__()
        self.conv = nn.Conv2d(inputs, MAX_FILTERS, MAX_KERNEL, bias=False)
        self.norm = nn.BatchNorm2d(MAX_FILTERS)

    def share(self, inputs: int, filters: int, kernel: int) -> tuple[Tensor, dict[str, Tensor]]:
        """Returns views of the kernels and the normalization that a smaller layer uses."""
        centre = slice((MAX_KERNEL - kernel) // 2, (MAX_KERNEL + kernel) // 2)
        norm = {name: getattr(self.norm, name)[:filters] for name in ("running_mean", "running_var", "weight", "bias")}
        return self.conv.weight[:filters, :inputs, centre, centre], norm

    def forward(self, x: Tensor, filters: int, kernel: int) -> Tensor:
        weight, norm = self.share(x.shape[1], filters, kernel)
        mean, variance, scale, bias = norm.values()
        x = F.conv2d(x, weight, stride=2, padding=kernel // 2)
        return F.relu(F.batch_norm(x, mean, variance, scale, bias, self.training))


class Supernet(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.layers = nn.ModuleList(Layer(MAX_FILTERS if i else 1) for i in range(LAYERS))
        self.head = nn.Linear(MAX_FILTERS, CLASSES)

    def forward(self, x: Tensor, choices: Choices) -> Tensor:
        for i, layer in enumerate(self.layers, 1):
            x = layer(x, choices[f"filters{i}"], choices[f"kernel{i}"])
        return F.linear(x.mean((2, 3)), self.head.weight[:, : x.shape[1]], self.head.bias)


def extract(model: Supernet, choices: Choices) -> nn.Sequential:
    """Copies one architecture into standard layers. Such a network loads best/weights.safetensors."""
    layers: list[nn.Module] = []
    inputs = 1
    for i, layer in enumerate(model.layers, 1):
        assert isinstance(layer, Layer)
        filters, kernel = choices[f"filters{i}"], choices[f"kernel{i}"]
        weight, state = layer.share(inputs, filters, kernel)
        conv = nn.Conv2d(inputs, filters, kernel, stride=2, padding=kernel // 2, bias=False)
        conv.load_state_dict({"weight": weight})
        norm = nn.BatchNorm2d(filters)
        norm.load_state_dict(state)
        layers += [conv, norm, nn.ReLU()]
        inputs = filters
    head = nn.Linear(inputs, CLASSES)
    head.load_state_dict({"weight": model.head.weight[:, :inputs], "bias": model.head.bias})
    return nn.Sequential(*layers, nn.AdaptiveAvgPool2d(1), nn.Flatten(), head)


def optimizer(parameters: Iterable[Tensor]) -> torch.optim.Optimizer:
    return torch.optim.Adam(parameters, 3e-3)


def loss(model: nn.Module, choices: Choices, batch: Batch) -> Tensor:
    images, labels = batch
    return F.cross_entropy(model(images, choices), labels)


def evaluate(model: nn.Module, choices: Choices, batch: Batch) -> dict[str, Tensor]:
    images, labels = batch
    return {"accuracy": (model(images, choices).argmax(1) == labels).float().mean()}


def read(name: str, header: int) -> Tensor:
    file = DATA / f"{name}-ubyte.gz"
    if not file.exists():
        sys.exit(f"{file} is missing. Install it with: sudo apt install dataset-fashion-mnist")
    return torch.frombuffer(bytearray(gzip.decompress(file.read_bytes())), dtype=torch.uint8, offset=header)


def splits() -> tuple[Batch, Batch, Batch]:
    """Returns the training, validation and test data. The validation images are held out of the training images."""
    (images, labels), test = (
        (read(f"{name}-images-idx3", 16).view(-1, 1, 28, 28) / 255, read(f"{name}-labels-idx1", 8).long())
        for name in ("train", "t10k")
    )
    return (images[VALID_IMAGES:], labels[VALID_IMAGES:]), (images[:VALID_IMAGES], labels[:VALID_IMAGES]), test


if __name__ == "__main__":
    train, valid, test = splits()
    actornas.supernet(
        model=Supernet,
        optimizer=optimizer,
        loss=loss,
        evaluate=evaluate,
        extract=extract,
        train=train,
        valid=valid,
        test=test,  # only the winner sees it
        batch_size=BATCH,
        eval_batch_size=EVAL_BATCH,
        calibration_batches=CALIBRATION_BATCHES,
    )
