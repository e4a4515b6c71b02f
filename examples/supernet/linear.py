"""Finds the function of each input in y = 2 sin(a) - 2 cos(b) + c + 2 sign(d). Needs only NumPy."""

from typing import Any

import actornas
import numpy as np

FUNCTIONS = {"identity": np.positive, "cos": np.cos, "sin": np.sin, "sign": np.sign}
INPUTS = "abcd"


def build() -> dict[str, Any]:
    """Returns one coefficient for each function of each input. All architectures share them."""
    return {f"{name}.{function}": np.zeros(1, np.float32) for name in INPUTS for function in FUNCTIONS}


def forward(model: dict[str, Any], choices: dict[str, Any], batch: Any) -> tuple[dict[str, Any], Any]:
    """Returns the chosen features, and the error of their weighted sum."""
    x, y = batch
    features = {f"{name}.{choices[name]}": FUNCTIONS[choices[name]](column) for name, column in zip(INPUTS, x.T)}
    return features, sum(model[key] * feature for key, feature in features.items()) - y


def step(model: dict[str, Any], choices: dict[str, Any], batch: Any, rate: float) -> Any:
    features, error = forward(model, choices, batch)
    for key, feature in features.items():
        model[key] -= 0.2 * rate * np.mean(error * feature) / np.mean(feature**2)
    return np.mean(error**2)


def evaluate(model: dict[str, Any], choices: dict[str, Any], batch: Any) -> dict[str, Any]:
    return {"error": np.mean(forward(model, choices, batch)[1] ** 2)}


def data(seed: int, rows: int) -> tuple[Any, Any]:
    random = np.random.RandomState(seed)
    x = random.uniform(-3, 3, (rows, len(INPUTS)))
    a, b, c, d = x.T
    return x, 2 * np.sin(a) - 2 * np.cos(b) + c + 2 * np.sign(d) + random.normal(0, 0.1, rows)


if __name__ == "__main__":
    actornas.supernet(
        model=build, step=step, evaluate=evaluate, train=data(1, 4096), valid=data(2, 512), test=data(3, 512)
    )
