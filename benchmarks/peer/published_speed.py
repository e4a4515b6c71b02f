"""Measures what actornas.shrink reaches in its time: beside an earlier release, in a long call, and on two nodes.

    python published_speed.py DATA FOLDER all|smoke [earlier|long|nodes ...]

NAS_EARLIER names the distribution of the earlier release. NAS_SEEDS may list other seeds than 1,2,3.
Each line of the output is JSON. FOLDER keeps the result of each call on one core, so a repeated run goes on.
"""

import contextlib
import importlib
import json
import os
import secrets
import statistics
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import published_tasks
import torch
import two_nodes
from actornas._shrink.trace.arithmetic import has_fast_bfloat16
from published import distance_of, expected, shrunk, tested
from published_search import Row
from published_suite import called
from published_tasks import TASKS

LONG, OF_TWO_NODES = 300, 0.6


def earlier(data: Path, folder: Path, is_smoke: bool) -> Iterator[Row]:
    """Gives this release the same time, and a third of it. Without units for bfloat16, that is half of it."""
    home = Path(os.environ["NAS_EARLIER"]).absolute()
    part = 3 if has_fast_bfloat16(torch.device("cpu")) else 2
    table = f"Distance beside the earlier release, with the same time and with 1/{part} of it"
    seeds = [1] if is_smoke else [*map(int, os.getenv("NAS_SEEDS", "1,2,3").split(","))]

    def call(task: str, seed: int, kind: str) -> Any:
        (own := folder / kind).mkdir(exist_ok=True)  # or else the longer call would continue the shorter one
        arguments = [task, "shrink", seed, data, own, TASKS[task].seconds / (part if kind == "part" else 1)]
        variables = {"NAS_HOME": str(home), "PYTHONPATH": str(home / "python")} if kind == "earlier" else {}
        return called(folder / f"{task}-{seed}-{kind}.json", arguments, variables)

    kinds, tasks = ("earlier", "shrink", "part"), ["minilm"] if is_smoke else list(TASKS)
    calls = [(task, seed, kind) for seed in seeds for kind in kinds for task in tasks]
    with ThreadPoolExecutor(2) as pool:
        found = dict(zip(calls, pool.map(lambda arguments: call(*arguments), calls)))
    ratios: dict[str, list[float]] = {}
    for task, seed in ((task, seed) for task in tasks for seed in seeds):
        before, same, less = (found[task, seed, kind] for kind in kinds)
        numbers = {"earlier": before["distance"], "GiB earlier": before["GiB"], "GiB": same["GiB"]}
        for name, result in {"same time": same, "less time": less}.items():
            if result:  # or else the call has rejected its time
                numbers |= {name: result["distance"], f"score, {name}": result["score"]}
                ratios.setdefault(name, []).append(result["distance"] / before["distance"])
        yield table, f"{task}, seed {seed}", numbers
    yield table, "geometric mean of the ratios", {name: statistics.geometric_mean(own) for name, own in ratios.items()}


def long(data: Path, folder: Path, is_smoke: bool) -> Iterator[Row]:
    tasks, seconds = (["minilm"], 60) if is_smoke else (["minilm", "distilbert"], LONG)

    def row(task: str) -> Row:
        found = called(folder / f"{task}-long.json", [task, "shrink", 1, data, own, seconds])
        numbers = {"share in training steps": found["training"] / found["seconds"], "distance": found["distance"]}
        return f"A call of {seconds} s", task, numbers | {"score": found["score"]}

    (own := folder / "long").mkdir(exist_ok=True)
    with ThreadPoolExecutor(2) as pool:
        yield from pool.map(row, tasks)


def nodes(data: Path, folder: Path, is_smoke: bool) -> Iterator[Row]:
    """Each worker node has one core. The caller and the core node have none of their own."""
    task, seconds = TASKS["minilm"](data), 120 if is_smoke else LONG
    os.environ["NAS_TOKEN"] = secrets.token_hex(16)
    importlib.import_module("cloudpickle").register_pickle_by_value(published_tasks)
    torch.set_num_threads(1)
    (home := folder / f"nodes-{secrets.token_hex(3)}").mkdir()

    def row(count: int, allowed: float) -> Row:
        (own := home / f"user-{count}").mkdir()
        with contextlib.chdir(own), contextlib.redirect_stdout(sys.stderr):
            where = {"cluster": two_nodes.CORE, "settings": {"evaluation.command": sys.executable}}
            student, found = shrunk(task, 1, allowed, where)
        distance = distance_of(task, tested(task, student), expected(task, folder / "minilm.pt"))
        return "MiniLM on worker nodes", f"{count} of them", {"seconds": found["seconds"], "distance": distance}

    with two_nodes.node(home, 0), two_nodes.node(home, 1):
        yield row(1, seconds)
        with two_nodes.node(home, 2):
            yield row(2, OF_TWO_NODES * seconds)


if __name__ == "__main__":
    for measure in earlier, long, nodes:
        if measure.__name__ in (sys.argv[4:] or [measure.__name__]):
            paths = Path(sys.argv[1]).absolute(), Path(sys.argv[2]).absolute()
            for title, label, values in measure(*paths, sys.argv[3] == "smoke"):
                print(json.dumps({"table": title, "row": label, "numbers": values}), flush=True)
