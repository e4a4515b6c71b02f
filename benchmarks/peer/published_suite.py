"""Runs published.py for each task and seed. Each call has one core, and two run at a time.

    python published_suite.py DATA FOLDER all|smoke

Both rivals run with the first seed, and the better one with the others.
Each line of the output is JSON, for one task and seed.
FOLDER keeps the result of each call, so a repeated suite goes on.
"""

import itertools
import json
import queue
import subprocess
import sys
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

TASKS = "distilbert", "minilm", "smollm2", "resnet18", "dinov2"
RIVALS = "layers", "torch-pruning"


def main(data: Path, folder: Path, is_smoke: bool) -> None:
    cores: queue.SimpleQueue[int] = queue.SimpleQueue()
    for core in 0, 1:
        cores.put(core)

    def measure(task: str, seed: int, method: str) -> Any:
        file = folder / f"{task}-{seed}-{method}.json"
        if not file.exists():
            core, script = cores.get(), Path(__file__).with_name("published.py")
            command = [
                "taskset",
                "--cpu-list",
                core,
                sys.executable,
                script,
                task,
                method,
                seed,
                data,
                folder,
                *[45] * is_smoke,
            ]
            try:
                printed = subprocess.run([*map(str, command)], stdout=subprocess.PIPE, text=True, check=True).stdout
            finally:
                cores.put(core)
            file.write_text(printed.splitlines()[-1], encoding="utf-8")
        return json.loads(file.read_text(encoding="utf-8"))

    def compare(task: str) -> Iterator[tuple[int, dict[str, Any]]]:
        rivals: Sequence[str] = RIVALS
        for seed in (1,) if is_smoke else (1, 2, 3):
            found = {method: measure(task, seed, method) for method in ("shrink", *rivals)}
            rivals = [min(rivals, key=lambda method: found[method]["distance"])]
            yield seed, found

    tasks = ["minilm"] if is_smoke else TASKS
    with ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda task: [(task, *compared) for compared in compare(task)], tasks))
    for task, seed, found in itertools.chain(*results):
        ours, *rivals = found.values()
        numbers = {method: result["distance"] for method, result in found.items()}
        numbers["ratio"] = ours["distance"] / min(result["distance"] for result in rivals)
        numbers |= {"original's score": ours["original"]} | {
            f"score of {method}": result["score"] for method, result in found.items()
        }
        numbers |= {"trials": ours["trials"], "before distillation": ours["chosen"], "uniform sizes": ours["uniform"]}
        numbers |= {"share of the time": ours["seconds"] / ours["allowed"], "GiB": ours["GiB"]}
        print(json.dumps({"task": task, "seed": seed, "numbers": numbers}))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3] == "smoke")
