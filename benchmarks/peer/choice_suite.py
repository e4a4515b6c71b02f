"""Gives one method some seconds for a task of choice_tasks.py, function_tasks.py or real_tasks.py.

    python choice_suite.py TASK search|optuna|N|aloneN|front|boundN SEED SECONDS FOLDER

N is the number of a design by hand. It and Optuna get a tuned learning rate at no cost in time. aloneN lets
search_model train that design without a search. front searches for three bounds at once, and boundN for one of them.
The last line of the output is JSON.
"""

import copy
import json
import math
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import actornas
import optuna
import torch
from actornas._choices import plan
from actornas._choices.space import ModelSpace
from actornas.nn import LayerChoice
from choice_tasks import TASKS, Choices, Task, loss, mean_loss
from function_tasks import FUNCTION_TASKS, FunctionTask
from real_tasks import REAL_TASKS

RATES = 1e-3, 3e-3, 1e-2, 3e-2, 1e-1
# The shares of a training after which it validates.
VALIDATIONS = [0.8**power for power in range(24, -1, -1)]
# Shares of the time: of all trials of Optuna, of one that is not pruned, and of a training that tries a rate.
TRIALS, TRIAL, TUNING = 0.4, 0.04, 0.06
# The three bounds, as shares of the task's own.
FRONT = 1, 0.5, 0.25


class Contest:
    def __init__(self, task: str, seed: int, seconds: float, folder: Path) -> None:
        self._name, self._seed, self._seconds, self._folder = task, seed, seconds, folder
        self._task: Task | FunctionTask = {**TASKS, **FUNCTION_TASKS, **REAL_TASKS}[task]
        self._train, self._valid, self.test = self._task.data(folder)
        torch.manual_seed(seed)
        self._network: Any
        if isinstance(self._task, Task):
            self._network, self._space = self._task.network(), None
            self._decisions = ModelSpace(self._network).decisions()
        else:  # the rivals get their rate for nothing
            self._network, self._space = self._task.build, self._task.space
            self._decisions = [
                {"name": name, "choices": own} for name, own in self._space.items() if name != "learning_rate"
            ]

    def _model(self, choices: Choices) -> Any:
        return self._network(choices) if self._space else actornas.freeze(self._network, choices)

    def _completed(self, choices: Choices) -> Choices:
        """Gives the other active decisions their first choices."""
        whole: Choices = {}
        for one in self._decisions:
            if all(whole.get(name) in allowed for name, allowed in one.get("when", {}).items()):
                whole[one["name"]] = choices.get(one["name"], one["choices"][0])
        return whole

    def _training(self, model: Any, rate: float, seconds: float, validations: list[float]) -> Iterator[float]:
        """Yields validation losses."""
        optimizer = torch.optim.AdamW(model.parameters(), weight_decay=0.05, fused=True)
        (x, y), start = self._train, time.monotonic()
        order: list[torch.Tensor] = []
        for part in validations:
            model.train()
            while (done := (time.monotonic() - start) / seconds) < part:
                order = order or list(torch.split(torch.randperm(len(x)), self._task.batch_size))[:-1]
                rows = order.pop()
                optimizer.param_groups[0]["lr"] = rate * min(done / 0.02 + 0.01, 1 - done)
                optimizer.zero_grad()
                torch.autograd.backward(loss(model, (x[rows], y[rows])))
                optimizer.step()
            yield value if math.isfinite(value := mean_loss(model, self._valid)) else math.inf

    def _trained(self, choices: Choices, rate: float, seconds: float) -> tuple[float, Any]:
        model = self._model(choices)
        validated = ((value, copy.deepcopy(model)) for value in self._training(model, rate, seconds, VALIDATIONS))
        return min(validated, key=lambda one: one[0])

    def rate(self, design: int) -> float:
        """Returns the best rate of shorter trainings, which the folder keeps for all seeds."""
        file, choices = self._folder / f"rate-{self._name}-{design}.json", self._task.designs[design]

        def loss_at(rate: float, share: float) -> float:
            return min(self._training(self._model(choices), rate, share * self._seconds, VALIDATIONS[::6]))

        if not file.exists():
            short = min(RATES, key=lambda one: loss_at(one, TUNING))
            file.write_text(str(min(short, short / 3, key=lambda one: loss_at(one, 5 * TUNING))), "ascii")
        return float(file.read_bytes())

    def design(self, number: int, rate: float) -> tuple[Any, str]:
        return self._trained(self._task.designs[number], rate, self._seconds)[1], "by hand"

    def alone(self, number: int) -> tuple[Any, str]:
        if self._space:
            self._space = {name: [value] for name, value in self._task.designs[number].items()}
            return self.search(plan.alone(is_function=True))
        design = self._model(self._task.designs[number])
        self._network = torch.nn.Sequential(design, LayerChoice([torch.nn.Identity(), torch.nn.Identity()]))
        return self.search(plan.alone(is_function=False))

    def search(self, settings: dict[str, Any], share: float = 1) -> tuple[Any, str]:
        found = self._found(settings, self._task.flops and share * self._task.flops)
        return found.load(), found.origin

    def front(self) -> list[Any]:
        return [one.load() for one in self._found({}, [share * (self._task.flops or 0) for share in FRONT])]

    def _found(self, settings: dict[str, Any], flops: Any) -> Any:
        return actornas.search_model(
            self._network,
            space=self._space,
            loss=loss,
            train=self._train,
            valid=self._valid,
            flops=flops,
            time=self._seconds,
            batch_size=self._task.batch_size,
            learning_rate=self._task.rate,
            baseline=False,
            seed=self._seed,
            settings={"run.directory": str(self._folder / "runs"), **settings},
        )

    def optuna(self, rate: float) -> tuple[Any, str]:
        """TPE begins with the first choices, and learns the bound as a constraint. No model beyond it trains.

        The last training has the rate of the most similar design.
        """
        end = time.monotonic() + self._seconds

        def objective(trial: optuna.Trial) -> float:
            for one in self._decisions:
                if all(trial.params.get(name) in allowed for name, allowed in one.get("when", {}).items()):
                    trial.suggest_categorical(one["name"], one["choices"])
            model, bound = self._model(trial.params), self._task.flops
            trial.set_user_attr("excess", actornas.flops(model.eval(), self._train[0][:1]) / bound - 1 if bound else 0)
            if trial.user_attrs["excess"] > 0:
                raise optuna.TrialPruned
            for part, value in enumerate(self._training(model, rate, TRIAL * self._seconds, [0.25, 0.5, 0.75, 1])):
                trial.report(value, part)
                if trial.should_prune():
                    raise optuna.TrialPruned
            return value

        optuna.logging.set_verbosity(optuna.logging.WARNING)
        sampler = optuna.samplers.TPESampler(
            n_startup_trials=5, seed=self._seed, constraints_func=lambda one: [one.user_attrs["excess"]]
        )
        study = optuna.create_study(sampler=sampler, pruner=optuna.pruners.MedianPruner(2))
        study.enqueue_trial(self._completed({}))
        study.optimize(objective, timeout=TRIALS * self._seconds)
        left, best = end - time.monotonic(), study.best_params
        alike = [len(best.items() & self._completed(one).items()) for one in self._task.designs]
        return self._trained(best, self.rate(alike.index(max(alike))), left)[1], f"{len(study.trials)} trials"


def main(method: str, contest: Contest) -> None:
    if method == "front":
        print(json.dumps({"tests": [mean_loss(one, contest.test) for one in contest.front()]}))
        return
    rate = (
        0 if method.startswith(("search", "alone", "bound")) else contest.rate(0 if method == "optuna" else int(method))
    )
    start = time.monotonic()
    if method.isdecimal():
        model, origin = contest.design(int(method), rate)
    elif method.startswith("alone"):
        model, origin = contest.alone(int(method[-1]))
    elif method.startswith("bound"):
        model, origin = contest.search({}, FRONT[int(method[-1])])
    else:
        model, origin = contest.optuna(rate) if rate else contest.search({})
    print(json.dumps({"seconds": time.monotonic() - start, "test": mean_loss(model, contest.test), "origin": origin}))


if __name__ == "__main__":
    main(sys.argv[2], Contest(sys.argv[1], int(sys.argv[3]), float(sys.argv[4]), Path(sys.argv[5])))
