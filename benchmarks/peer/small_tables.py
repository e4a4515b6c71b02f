"""Trains an MLP on one split of a table of scikit-learn, by search_model and in a plain loop. Prints the test losses.

Arguments: the table, the seed, the minibatches and the folder for the runs.
"""

from __future__ import annotations

import json
import sys
from typing import Any

import actornas
import torch
from actornas.nn import LayerChoice, Repeat
from sklearn import datasets  # type: ignore[import-untyped]
from torch import nn
from torch.nn import functional as F

RATES = 1e-3, 3e-3, 1e-2
BATCH = 64


def splits(table: str, seed: int) -> dict[str, Any]:
    x, y = map(torch.tensor, getattr(datasets, f"load_{table}")(return_X_y=True))
    order = torch.randperm(len(x), generator=torch.Generator().manual_seed(seed))
    parts = order.tensor_split([6 * len(x) // 10, 8 * len(x) // 10])

    def scaled(values: Any) -> Any:
        spread = values[parts[0]].std(0)
        return ((values - values[parts[0]].mean(0)) / torch.where(spread > 0, spread, 1)).float()

    x, y = scaled(x), scaled(y) if y.is_floating_point() else y
    return {name: (x[rows], y[rows]) for name, rows in zip(("train", "valid", "test"), parts)}


def network(x: Any, y: Any) -> Any:
    def activation() -> Any:
        return LayerChoice({"relu": nn.ReLU(), "gelu": nn.GELU(), "tanh": nn.Tanh()})

    hidden = Repeat(lambda _: nn.Sequential(nn.Linear(64, 64), activation()), (1, 3))
    outputs = 1 if y.is_floating_point() else int(y.max()) + 1
    return nn.Sequential(nn.Linear(x.shape[1], 64), activation(), hidden, nn.Linear(64, outputs))


def loss(model: Any, batch: Any) -> Any:
    x, y = batch
    return F.mse_loss(model(x)[:, 0], y) if y.is_floating_point() else F.cross_entropy(model(x), y)


def plain_loop(model: Any, data: dict[str, Any], rate: float, steps: int) -> tuple[float, float]:
    """Returns the validation and the test loss after the epoch with the best validation."""
    optimizer, (x, y), results = torch.optim.AdamW(model.parameters(), rate), data["train"], []
    while steps > 0:
        for rows in torch.split(torch.randperm(len(x)), BATCH):
            optimizer.zero_grad()
            loss(model, (x[rows], y[rows])).backward()
            optimizer.step()
            steps -= 1
        with torch.no_grad():
            results.append((loss(model, data["valid"]).item(), loss(model, data["test"]).item()))
    return min(results, key=lambda one: one[0])


def main(table: str, seed: int, steps: int, folder: str) -> None:
    torch.set_num_threads(1)
    torch.manual_seed(seed)
    data = splits(table, seed)
    model = network(*data["train"])
    loops = [plain_loop(actornas.freeze(model), data, rate, steps) for rate in RATES]
    losses = {"loop": min(loops, key=lambda one: one[0])[1]}
    for name, length in {"search": steps, "longer": 5 * steps}.items():
        found = actornas.search_model(model, loss=loss, **data, minibatches=length, settings={"run.directory": folder})
        losses[name] = loss(found.load(), data["test"]).item()
    print(json.dumps(losses))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), sys.argv[4])
