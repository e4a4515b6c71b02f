"""Optuna's side of the benchmark. Each line of input is [method, arguments...] and gets one line of JSON."""

import functools
import importlib
import json
import subprocess
import sys
import time
import warnings
from typing import Any

# by name, so that the types can be checked where Optuna is not installed
optuna = importlib.import_module("optuna")

SAMPLERS = {
    "TPE": ("TPESampler", {}),
    "multivariate TPE": ("TPESampler", {"multivariate": True, "group": True, "constant_liar": True}),
    "GP": ("GPSampler", {}),
    "NSGA-II": ("NSGAIISampler", {}),
    "CMA-ES": ("CmaEsSampler", {}),
}

# After a sampler's name: Optuna learns nothing from failures. Otherwise they count as the worst result.
IGNORING = " without failures"


@functools.cache
def adapt_cmaes() -> None:
    """Lets Optuna use a cmaes before 0.9, which lacks two features that are off by default."""
    cmaes = vars(importlib.import_module("cmaes"))
    if "CMAwM" not in cmaes:
        create = cmaes["CMA"].__init__
        cmaes["CMA"].__init__ = lambda self, lr_adapt, **options: create(self, **options)
        cmaes["CMAwM"] = type(None)


def suggest(trial: Any, name: str, decision: dict[str, Any]) -> Any:
    """Declares a decision as a user would. Numeric choices keep their order."""
    if bounds := decision.get("range"):
        if bounds["integer"]:
            return trial.suggest_int(name, int(bounds["min"]), int(bounds["max"]), log=bounds["log"])
        return trial.suggest_float(name, bounds["min"], bounds["max"], log=bounds["log"])
    if levels := decision.get("ordered"):
        return levels[trial.suggest_int(name, 0, len(levels) - 1)]
    return trial.suggest_categorical(name, decision["unordered"])


class Peer:
    def version(self) -> str:
        return str(optuna.__version__)

    def create(self, sampler: str, seed: int, objectives: int, decisions: list[dict[str, Any]]) -> None:
        kind, options = SAMPLERS[sampler.removesuffix(IGNORING)]
        self.failure = float("nan") if sampler.endswith(IGNORING) else 1e30
        if kind == "CmaEsSampler":
            adapt_cmaes()
        self.decisions = decisions
        self.study = optuna.create_study(
            directions=["minimize"] * objectives,
            sampler=getattr(optuna.samplers, kind)(seed=seed, **options),
            pruner=optuna.pruners.SuccessiveHalvingPruner(min_resource=1, reduction_factor=3),
        )

    def ask(self) -> dict[int, Any]:
        trial = self.last = self.study.ask()
        values: dict[int, Any] = {}
        for step, decision in enumerate(self.decisions):
            if all(values.get(condition["step"]) in condition["values"] for condition in decision["when"]):
                values[step] = suggest(trial, str(step), decision)
        return values

    def tell(self, trial: int, costs: list[Any]) -> None:
        self.study.tell(trial, [self.failure if cost == "NaN" else cost for cost in costs])

    def stops(self, epoch: int, loss: float) -> bool:
        self.last.report(loss, epoch)
        if stopped := bool(self.last.should_prune()):
            self.study.tell(self.last, state=optuna.trial.TrialState.PRUNED)
        return stopped

    def at_random(self) -> None:
        """Lets trials be random until model() is called, to fill a study quickly."""
        self.sampler, self.study.sampler = self.study.sampler, optuna.samplers.RandomSampler(seed=1)

    def model(self) -> None:
        self.study.sampler = self.sampler

    def shell(self, script: str, journal: str, sampler: str, trials: int) -> float:
        """Tunes a script with a journal. Returns the seconds from the end of the first trial to that of the last."""
        ends: list[float] = []

        def objective(trial: Any) -> float:
            arguments = [str(trial.suggest_int(name, 0, 99)) for name in "abc"]
            output = subprocess.run(["sh", script, *arguments], capture_output=True, check=True).stdout
            ends.append(time.perf_counter())
            return float(json.loads(output)["loss"])

        storage = optuna.storages.JournalStorage(optuna.storages.journal.JournalFileBackend(journal))
        optuna.create_study(storage=storage, sampler=getattr(optuna.samplers, sampler)(seed=1)).optimize(
            objective, n_trials=trials
        )
        return ends[-1] - ends[0]


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    optuna.logging.set_verbosity(optuna.logging.ERROR)
    peer = Peer()
    for line in sys.stdin:
        method, *arguments = json.loads(line)
        print(json.dumps(getattr(peer, method)(*arguments)), flush=True)
