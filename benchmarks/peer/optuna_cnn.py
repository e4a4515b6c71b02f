"""Optuna's search for a network of examples/supernet/cnn.py. Each command prints one line of JSON.

optuna_cnn.py search SEED DECISIONS MINIBATCHES OUR_END DEADLINE
optuna_cnn.py largest SEED DECISIONS MINIBATCHES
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


def trained(seed: int, choices: dict[str, int], minibatches: int) -> Loop:
    """Trains a stand-alone network as the finals train their winner."""
    loop = Loop(seed, choices)
    for step in range(minibatches):
        loop.train(step, 1 - step / minibatches, choices)
    return loop


def largest(seed: int, decisions: list[dict[str, Any]], minibatches: int) -> float:
    """Returns the test accuracy that needs no search."""
    choices = {d["name"]: max(d["choices"]) for d in decisions}
    return trained(seed, choices, minibatches).accuracy(choices, TEST)


def search(
    seed: int, decisions: list[dict[str, Any]], minibatches: int, our_end: float, deadline: float
) -> dict[str, Any]:
    """Tests the best network at each of the two moments. The trial that runs at such a moment finishes and counts."""
    # With the default of ten random trials, most of so short a study would be random.
    study = optuna.create_study(direction="maximize", sampler=optuna.samplers.TPESampler(seed=seed, n_startup_trials=5))
    trials: dict[str, dict[str, Any]] = {}
    loops = {}
    while not trials or time.time() < deadline:
        trial = study.ask()
        choices = {d["name"]: d["choices"][trial.suggest_int(d["name"], 0, len(d["choices"]) - 1)] for d in decisions}
        key = str(choices)
        if key not in trials:  # a second training would give the same result
            is_early = not trials or time.time() < our_end
            loop = loops[key] = trained(seed, choices, minibatches)
            trials[key] = {"choices": choices, "accuracy": loop.accuracy(choices, VALID), "early": is_early}
            print(f"Optuna, seed {seed}: {trials[key]['accuracy']:.4f} {choices}", file=sys.stderr)
        study.tell(trial, trials[key]["accuracy"])

    def test(among: list[dict[str, Any]]) -> float:
        best = max(among, key=lambda one: one["accuracy"])["choices"]
        return loops[str(best)].accuracy(best, TEST)

    done = list(trials.values())
    return {"trials": done, "test_accuracy": test(done), "early_accuracy": test([one for one in done if one["early"]])}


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
    elif sys.argv[1] == "largest":
        print(json.dumps(largest(*map(json.loads, sys.argv[2:]))))
    else:
        print(json.dumps(rank(int(sys.argv[2]), Path(sys.argv[3]), json.loads(sys.argv[4]))))
