"""Optuna's search for a network of examples/supernet/cnn.py. Each command prints one line of JSON.

optuna_cnn.py search SEED DECISIONS MINIBATCHES DEADLINE
optuna_cnn.py rank SEED REQUESTS TRIALS
"""

import importlib
import itertools
import json
import sys
import time
from pathlib import Path
from typing import Any

from plain_cnn import TEST, VALID, Loop, is_final_sample

# by name, so that the types can be checked where Optuna is not installed
optuna = importlib.import_module("optuna")


def search(seed: int, decisions: list[dict[str, Any]], minibatches: int, deadline: float) -> dict[str, Any]:
    """Trains each trial as the finals train their winner. The trial that runs at the deadline finishes and counts."""
    # With the default of ten random trials, most of so short a study would be random.
    study = optuna.create_study(direction="maximize", sampler=optuna.samplers.TPESampler(seed=seed, n_startup_trials=5))
    trials: dict[str, dict[str, Any]] = {}
    loops = {}
    while not trials or time.time() < deadline:
        trial = study.ask()
        choices = {d["name"]: d["choices"][trial.suggest_int(d["name"], 0, len(d["choices"]) - 1)] for d in decisions}
        key = str(choices)
        if key not in trials:  # a second training would give the same result
            loop = loops[key] = Loop(seed, choices)
            for step in range(minibatches):
                loop.train(step, 1 - step / minibatches, choices)
            trials[key] = {"choices": choices, "accuracy": loop.accuracy(choices, VALID)}
            print(f"Optuna, seed {seed}: {trials[key]['accuracy']:.4f} {choices}", file=sys.stderr)
        study.tell(trial, trials[key]["accuracy"])
    best = max(trials.values(), key=lambda one: one["accuracy"])["choices"]
    return {"trials": list(trials.values()), "test_accuracy": loops[str(best)].accuracy(best, TEST)}


def rank(seed: int, requests: Path, trials: list[dict[str, Any]]) -> list[float]:
    """Repeats the shared training of a search, and returns each trial's accuracy with those weights."""
    loop = Loop(seed)
    recorded = map(json.loads, requests.read_text("utf-8").splitlines())
    for request in itertools.takewhile(lambda request: not is_final_sample(request), recorded):
        for step in request.get("steps", []):
            loop.train(**step)
    return [loop.accuracy(trial["choices"], VALID) for trial in trials]


if __name__ == "__main__":
    optuna.logging.set_verbosity(optuna.logging.ERROR)
    if sys.argv[1] == "search":
        print(json.dumps(search(*map(json.loads, sys.argv[2:]))))
    else:
        print(json.dumps(rank(int(sys.argv[2]), Path(sys.argv[3]), json.loads(sys.argv[4]))))
