"""Lets a sampler of Optuna propose architectures, through a study in memory."""

from __future__ import annotations

import collections
import copy
import importlib
import inspect
import json
import math
import sys
import threading
import warnings
from _thread import LockType
from collections.abc import Iterator, Mapping
from decimal import Decimal
from random import Random
from typing import Any

from .space import Result, Space

# Many proposals never get a result: duplicates, and those that only train shared weights.
# One that is not running counts as failed after this many further trials.
_PATIENCE = 16
# Each call of a sampler reads all trials, so a longer study begins anew with the latest results.
_MOST_TRIALS = 3000


def is_sampler(given: object) -> bool:
    """Whether this is a sampler, or the class of one."""
    base = getattr(sys.modules.get("optuna.samplers"), "BaseSampler", ())
    return issubclass(given if isinstance(given, type) else type(given), base)


class SamplerStrategy:
    """The study maximizes the reward, and has the further objectives with their own directions."""

    def __init__(self, sampler: Any, space: Space, setup: Mapping[str, Any]) -> None:
        self._optuna: Any = sys.modules["optuna"]
        self._optuna.logging.set_verbosity(self._optuna.logging.WARNING)
        warnings.simplefilter("ignore", self._optuna.exceptions.ExperimentalWarning)
        self._random = Random(str(setup["seed"]))
        # Optuna 5 has replaced constraints_func.
        self._sets_constraint = setup["constrained"] and hasattr(self._optuna.Trial, "set_constraint")
        if isinstance(sampler, type):
            taken = inspect.signature(sampler).parameters
            arguments: dict[str, object] = {"seed": self._random.getrandbits(31)} if "seed" in taken else {}
            if sampler is self._optuna.samplers.GridSampler:
                arguments["search_space"] = space.choices
            if setup["constrained"] and "constraints_func" in taken and not self._sets_constraint:
                arguments["constraints_func"] = lambda trial: [trial.user_attrs["violation"]]
            sampler = sampler(**arguments)
        self._unused = sampler
        self._space = space
        self._goals = setup["goals"]
        # Optuna has one distribution for each name, so decisions that share a name are numbered.
        counts = collections.Counter(one["name"] for one in space._decisions)
        self._names = {
            id(one): one["name"] if counts[one["name"]] == 1 else f"{one['name']} #{step}"
            for step, one in enumerate(space._decisions)
        }
        self._begin()

    def _begin(self) -> None:
        # A genetic sampler has a lock, which cannot be copied.
        locks = {id(part): threading.Lock() for part in _parts(self._unused) if isinstance(part, LockType)}
        sampler = copy.deepcopy(self._unused, locks)
        directions = ["maximize", *(goal + "imize" for goal in self._goals.values())]
        self._study = self._optuna.create_study(sampler=sampler, directions=directions)
        self._study.stop = lambda: None  # a sampler calls it at the end of its grid, but nas ends the search
        self._open: list[tuple[dict[str, Any], Any]] = []
        self._newest = 0
        self._seed(self._random)
        for part in _parts(sampler):
            if isinstance(part, self._optuna.samplers.QMCSampler):
                part._seed = self._random.getrandbits(31)

    def _seed(self, random: Random) -> None:
        """Optuna has no public way to seed an existing sampler, and each seed of a study needs its own search."""
        numpy = importlib.import_module("numpy.random")
        for part in _parts(self._study.sampler):
            generator = part.rng if type(part).__name__ == "LazyRandomState" else part
            if isinstance(generator, (Random, numpy.RandomState)):
                generator.seed(random.getrandbits(32))
            elif isinstance(generator, numpy.Generator):
                generator.bit_generator.state = type(generator.bit_generator)(random.getrandbits(64)).state

    def propose(self, results: list[Result], space: Space, random: Random) -> dict[str, Any]:
        if self._newest >= _MOST_TRIALS:
            self._begin()
            for result in results:
                self.observe(result)
        for choices, old in list(self._open):
            is_rejected = choices in space._rejected
            if is_rejected:
                self._discourage(old)
            if is_rejected or (old.number < self._newest - _PATIENCE and choices not in space.running):
                self._open.remove((choices, old))
                self._study.tell(old, state=self._optuna.trial.TrialState.FAIL)
        self._seed(random)
        trial = self._study.ask()
        choices = space.build(lambda decision: self._suggest(trial, decision))
        self._open.append((choices, trial))
        self._newest = trial.number
        return choices

    def _discourage(self, trial: Any) -> None:
        """TPE ignores failed trials, and would keep proposing the unexplored choices beyond a bound."""
        if isinstance(self._study.sampler, self._optuna.samplers.TPESampler):
            # A copy, because tell() would call a constraints_func that expects the numbers of a result.
            pruned = self._optuna.trial.create_trial(
                state=self._optuna.trial.TrialState.PRUNED,
                params=trial.params,
                distributions=trial.distributions,
                system_attrs={"constraints": [1.0]},
            )
            self._study.add_trial(pruned)

    def _suggest(self, trial: Any, decision: Mapping[str, Any]) -> object:
        name = self._names[id(decision)]
        if "choices" in decision:
            labels = [_label(decision, one) for one in decision["choices"]]
            return decision["choices"][labels.index(trial.suggest_categorical(name, labels))]
        low, high, step, is_log = (decision[key] for key in ("min", "max", "step", "log"))
        if decision["integer"] and (step == 1 or not is_log):
            return trial.suggest_int(name, low, high, step=step, log=is_log)
        value = trial.suggest_float(name, low, high, step=None if is_log else step or None, log=is_log)
        if not step:
            return min(max(value, low), high)
        # Optuna has no steps on a log scale, and its steps have rounding errors.
        first, last, width = (Decimal(str(one)) for one in (low, high, step))
        return type(low)(first + width * min(round((value - low) / step), int((last - first) / width)))

    def observe(self, result: Result) -> None:
        place = next((at for at, (choices, _) in enumerate(self._open) if choices == result.choices), None)
        trial = self._adopt(result.choices) if place is None else self._open.pop(place)[1]
        for name, value in {**result.numbers, "violation": result.violation}.items():
            trial.set_user_attr(name, value)
        if self._sets_constraint and not math.isnan(result.violation):
            trial.set_constraint("violation", result.violation)
        values = [result.reward, *(result.numbers[name] for name in self._goals)]
        if all(map(math.isfinite, values)):
            self._study.tell(trial, values)
        else:
            self._study.tell(trial, state=self._optuna.trial.TrialState.FAIL)

    def _adopt(self, choices: Mapping[str, Any]) -> Any:
        """Returns a trial for an architecture that this study has not proposed, as after a resume."""
        active = []

        def note(decision: dict[str, Any]) -> object:
            active.append(decision)
            return choices[decision["name"]]

        self._space.build(note)
        fixed = {self._names[id(one)]: _label(one, choices[one["name"]]) for one in active}
        # As enqueue_trial does, but GridSampler expects an id in every trial.
        attributes = {"fixed_params": fixed, "grid_id": -1, "search_space": {}}
        trials, samplers = self._optuna.trial, self._optuna.samplers
        self._study.add_trial(trials.create_trial(state=trials.TrialState.WAITING, system_attrs=attributes))
        trial = self._study.ask()
        if not isinstance(self._study.sampler, (samplers.TPESampler, getattr(samplers, "GPSampler", ()))):
            _ = trial.relative_params  # the others count their generations or points while they sample
        for decision in active:
            self._suggest(trial, decision)
        return trial


def _label(decision: Mapping[str, Any], value: object) -> object:
    """Optuna takes no lists or dicts as choices, and cannot tell 1 from True."""
    choices = decision.get("choices", [])
    return json.dumps(value, sort_keys=True) if isinstance(value, (list, dict)) or choices.count(value) > 1 else value


def _parts(sampler: object) -> Iterator[Any]:
    """Yields a sampler, its attributes, and those of the samplers among them."""
    yield sampler
    if is_sampler(sampler):
        for one in vars(sampler).values():
            yield from _parts(one)
