"""Times the start of commands and of a search from Python, beside Optuna's. The rivals take turns.

    python starts.py DISTRIBUTION...

Each distribution should have its archive of classes. A time counts from the start of a new process.
"""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path

ROUNDS = 5
# Each trial prints its time.
OURS = """
import time, actornas
actornas.search(lambda c: print(time.time()) or c["x"], {"x": range(100)}, evaluations=10, name="run", quiet=True)
"""
OPTUNA = """
import time, optuna
optuna.create_study().optimize(lambda trial: print(time.time()) or trial.suggest_int("x", 0, 99), n_trials=10)
"""


def run(command: list[str], folder: str, variables: dict[str, str]) -> tuple[float, float, str]:
    """Returns the time at which a command began, its seconds and its output."""
    began = time.time()
    ended = subprocess.run(command, cwd=folder, env=os.environ | variables, capture_output=True, text=True, check=True)
    return began, time.time() - began, ended.stdout


def search(code: str, folder: str, variables: dict[str, str]) -> dict[str, float]:
    began, seconds, output = run([sys.executable, "-c", code], folder, variables)
    return {"first trial": float(output.split()[0]) - began, "ten trials": seconds}


def ours(home: Path, folder: str) -> dict[str, float]:
    times = search(OURS, folder, {"NAS_HOME": str(home), "PYTHONPATH": str(home / "python")})
    return times | {"nas show": run([str(home / "bin/nas"), "show", "run"], folder, {})[1]}


def main() -> None:
    found: dict[tuple[str, str], list[float]] = defaultdict(list)
    for _ in range(ROUNDS):
        for rival in [*sys.argv[1:], "Optuna"]:
            with tempfile.TemporaryDirectory() as folder:
                times = search(OPTUNA, folder, {}) if rival == "Optuna" else ours(Path(rival).resolve(), folder)
            for name, seconds in times.items():
                found[rival, name].append(seconds)
    for (rival, name), rounds in found.items():
        print(f"{rival}: {name}: {statistics.median(rounds):.2f} s ({min(rounds):.2f}-{max(rounds):.2f})")


if __name__ == "__main__":
    main()
