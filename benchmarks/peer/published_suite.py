"""Runs published.py for each task and seed. Each call has one core, and two run at a time.

    python published_suite.py DATA FOLDER all|smoke

Both rivals run with the first seed, and the better one with the others.
Each line of the output is JSON, for one task and seed.
FOLDER keeps the result of each call, so a repeated suite goes on.
"""

import itertools
import json
import os
import queue
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

TASKS = "distilbert", "minilm", "smollm2", "resnet18", "dinov2"
RIVALS = "layers", "torch-pruning"


_CORES: queue.SimpleQueue[int] = queue.SimpleQueue()
for _core in 0, 1:
    _CORES.put(_core)


def called(file: Path, arguments: Sequence[object], variables: Mapping[str, str] | None = None) -> Any:
    """Returns the result of published.py on a free core, which a file keeps. It is empty if the time is too short."""
    if not file.exists():
        core, script = _CORES.get(), Path(__file__).with_name("published.py")
        command = ["taskset", "--cpu-list", core, sys.executable, script, *arguments]
        try:
            ended = subprocess.run(
                [*map(str, command)],
                capture_output=True,
                text=True,
                check=False,
                env={**os.environ, **(variables or {})},
            )
        finally:
            _CORES.put(core)
        if ended.returncode and "which is too short" not in ended.stderr:
            raise RuntimeError(ended.stderr)
        file.write_text("{}" if ended.returncode else ended.stdout.splitlines()[-1], encoding="utf-8")
    return json.loads(file.read_text(encoding="utf-8"))


def main(data: Path, folder: Path, is_smoke: bool) -> None:
    def measure(task: str, seed: int, method: str) -> Any:
        return called(folder / f"{task}-{seed}-{method}.json", [task, method, seed, data, folder, *[60] * is_smoke])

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
        numbers |= {"before distillation, on valid": ours["chosen"], "uniform sizes": ours["uniform"]}
        numbers |= {"share of the time": ours["seconds"] / ours["allowed"], "GiB": ours["GiB"]}
        print(json.dumps({"task": task, "seed": seed, "numbers": numbers}))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3] == "smoke")
