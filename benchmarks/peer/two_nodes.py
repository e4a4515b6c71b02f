"""Trains one model of search_model() on one node and on two: two_nodes.py FOLDER SEED MINIBATCHES

Each worker node has one core, and the core node has none of its own. Prints a JSON line for each training.
"""

from __future__ import annotations

import contextlib
import importlib
import json
import os
import secrets
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import actornas
import choice_tasks
import shrinking
import torch
from actornas._choices import plan
from actornas._client.launcher import find

PORT, LONGER = 27_900, 1.3
CORE = f"http://127.0.0.1:{PORT + 1}"


@contextlib.contextmanager
def node(folder: Path, number: int) -> Iterator[None]:
    """Number 0 is the core node."""
    home, port = folder / f"node-{number}", PORT + 4 * number
    home.mkdir()
    keys = {
        "name": home.name,
        "port": port,
        "http.port": port + 1,
        "weights-port": port + 2,
        "seeds": f"127.0.0.1:{PORT}",
    }
    keys |= {"allow-programs": "true", "http.token": os.environ["NAS_TOKEN"]}
    pinned = ["taskset", "-c", str(sorted(os.sched_getaffinity(0))[number - 1])] if number else []
    command = [
        *pinned,
        find(),
        "node",
        f"--role={'worker' if number else 'core'}",
        *(f"--set=cluster.{k}={v}" for k, v in keys.items()),
    ]
    with (home / "out").open("w") as out, subprocess.Popen(command, cwd=home, stdout=out, stderr=out) as process:
        try:
            while "node-joined" not in (home / "out").read_text():
                if process.poll() is not None:
                    raise RuntimeError((home / "out").read_text())
                time.sleep(0.2)
            yield
        finally:
            process.terminate()


def train(folder: Path, nodes: int, seed: int, minibatches: int) -> None:
    task, name = choice_tasks.TASKS["letters"], f"{nodes}-{minibatches}"
    rows, valid, _ = task.data(folder)
    torch.manual_seed(seed)
    begun = time.monotonic()
    found = actornas.search_model(
        task.network(),
        loss=choice_tasks.loss,
        train=rows,
        valid=valid,
        batch_size=64,
        minibatches=minibatches,
        baseline=False,
        seed=seed,
        name=name,
        cluster=CORE,
        quiet=True,
        settings={**plan.alone(is_function=False), "evaluation.command": sys.executable},
    )
    whole = time.monotonic() - begun
    events = [
        json.loads(line)
        for file in folder.glob(f"node-0/runs/{name}/logs/*.jsonl")
        for line in file.read_text().splitlines()
    ]
    first = min(one["time"] for one in events if one.get("phase") == "finals")
    last = max(one["time"] for one in events if one["event"] == "finalist-trained")
    seconds = (datetime.fromisoformat(last[:23]) - datetime.fromisoformat(first[:23])).total_seconds()
    result = {
        "nodes": nodes,
        "minibatches": minibatches,
        "loss": found.numbers["loss"],
        "training": seconds,
        "call": whole,
    }
    print(json.dumps(result), flush=True)


def main(folder: Path, seed: int, minibatches: int) -> None:
    os.environ["NAS_TOKEN"] = secrets.token_hex(16)
    for module in choice_tasks, shrinking:
        importlib.import_module("cloudpickle").register_pickle_by_value(module)
    (folder / "user").mkdir(parents=True)
    os.chdir(folder / "user")
    subprocess.run([find(), "corpus", "--out", str(folder / "glosses")], check=True, capture_output=True)
    with node(folder, 0), node(folder, 1):
        train(folder, 1, seed, minibatches)
        with node(folder, 2):
            for length in minibatches, round(LONGER * minibatches):
                train(folder, 2, seed, length)


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute(), int(sys.argv[2]), int(sys.argv[3]))
