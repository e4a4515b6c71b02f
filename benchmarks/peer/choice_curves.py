"""Replays rules for the finals on learning curves. It records each curve once, and only as far as a rule has needed it.

    python choice_curves.py signals|letters SEED SECONDS FOLDER

The rate is constant. The mean of the latest weights stands for those that a falling rate would give.
"""

import dataclasses
import itertools
import json
import math
import sys
import time
from pathlib import Path
from typing import Any, NamedTuple

import actornas
import torch
from choice_tasks import TASKS, in_turns, loss, mean_loss
from torch.optim.swa_utils import AveragedModel

RATE = 5e-3
STEPS = [round(75 * 2 ** (half / 2)) for half in range(30)]
KINDS = "narrow", "wide", "dilated", "lstm", "attention", "dense"
Design = tuple[str, ...]


class Point(NamedTuple):
    seconds: float
    raw: float
    averaged: float


class Curves:
    def __init__(self, task: str, seed: int, folder: Path) -> None:
        self._task, self._seed, self._folder = TASKS[task], seed, folder / f"curves-{task}-{seed}"
        self._train, self._valid, _ = self._task.data(folder)
        self._folder.mkdir(exist_ok=True)

    def at(self, design: Design, place: int) -> Point:
        """Returns the processor time and the validation losses after `STEPS[place]` steps."""
        file = self._folder / f"{'-'.join(design)}.json"
        points = json.loads(file.read_bytes()) if file.exists() else []
        while len(points) <= place:
            seconds, *losses = self._record(design, len(points), file.with_suffix(".pt"))
            points.append([seconds + (points[-1][0] if points else 0), *losses])
            file.write_text(json.dumps(points), "ascii")
        return Point(*points[place])

    def after(self, design: Design, seconds: float) -> float:
        place = next(one for one in itertools.count(1) if self.at(design, one).seconds >= seconds)
        low, high = self.at(design, place - 1), self.at(design, place)
        return low.averaged + (high.averaged - low.averaged) * math.log(seconds / low.seconds, high.seconds / low.seconds)

    def _record(self, design: Design, place: int, state: Path) -> Point:
        torch.manual_seed(self._seed)
        model: Any = actornas.freeze(self._task.network(), in_turns(*design))
        optimizer: Any = torch.optim.AdamW(model.parameters(), RATE, weight_decay=0.05, fused=True)
        if place:
            model, optimizer = torch.load(state, weights_only=False)
        (x, y), end, mean, start = self._train, STEPS[place], AveragedModel(model), time.process_time()
        for step in range(STEPS[place - 1] if place else 0, end):
            rows = actornas.rows(self._seed, step, len(x), self._task.batch_size)
            optimizer.param_groups[0]["lr"] = RATE * min(1, (step + 1) / 30)
            optimizer.zero_grad()
            torch.autograd.backward(loss(model, (x[rows], y[rows])))
            optimizer.step()
            if step + 1 in range(end, end - 5 * (end // 25), -(end // 25)):
                mean.update_parameters(model)
        seconds = time.process_time() - start
        torch.save((model, optimizer), state)
        return Point(seconds, mean_loss(model, self._valid), mean_loss(mean, self._valid))


@dataclasses.dataclass
class Rule:
    """Successive halving among the uniform designs and the mixtures of some leaders.

    Attributes:
        first: the place in STEPS of the first comparison.
        charge: a model that is twice as slow loses this share of what the last doubling of the steps has gained.
    """

    first: int
    leaders: int
    measure: str
    charge: float

    def play(self, curves: Curves, seconds: float) -> tuple[Design, float]:
        spent: dict[Design, float] = {}

        def ranked(designs: list[Design], place: int) -> list[Design]:
            now, before = ({one: getattr(curves.at(one, at), self.measure) for one in designs} for at in (place, place - 2))
            spent.update({one: curves.at(one, place).seconds for one in designs})
            gain = max(0, sorted(before[one] - now[one] for one in designs)[len(designs) // 2])
            return sorted(designs, key=lambda one: now[one] + self.charge * gain * math.log2(spent[one]))

        field = ranked([(kind,) for kind in KINDS], self.first)
        field += [one + other for one, other in itertools.permutations(field[: self.leaders], 2)]
        place = self.first
        while len(field) > 1:
            field, place = ranked(field, place)[: (len(field) + 1) // 2], place + 1
        return field[0], curves.after(field[0], max(0, seconds - sum(spent.values())) + spent[field[0]])


if __name__ == "__main__":
    recorded = Curves(sys.argv[1], int(sys.argv[2]), Path(sys.argv[4]))
    for settings in itertools.product((2, 4), (1, 2, 3), ("raw", "averaged"), (0, 0.2)):
        print(rule := Rule(*settings), *rule.play(recorded, float(sys.argv[3])), flush=True)
