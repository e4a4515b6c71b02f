"""Tunes gradient descent in a curved valley: PYTHONPATH=python python3 examples/tune/search.py"""

from typing import Any

import actornas


def descend(choices: dict[str, Any]) -> float:
    x, y, speed_x, speed_y = -1.0, 1.0, 0.0, 0.0
    for _ in range(200):
        speed_x = choices["momentum"] * speed_x + 2 * (1 - x) + 20 * x * (y - x * x)
        speed_y = choices["momentum"] * speed_y - 10 * (y - x * x)
        x, y = x + choices["lr"] * speed_x, y + choices["lr"] * speed_y
    return (1 - x) ** 2 + 5 * (y - x * x) ** 2


space = {"lr": {"min": 1e-4, "max": 0.02, "log": True}, "momentum": [0, 0.5, 0.9]}
trials = actornas.search(descend, space, evaluations=40)
print(trials.best.choices, trials.best.numbers)
