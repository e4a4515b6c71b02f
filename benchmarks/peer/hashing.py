"""Times the hashing of a run's inputs, beside hashlib on the same bytes.

Usage: python benchmarks/peer/hashing.py [MEGABYTES]. It needs PyTorch, and NAS_HOME for the file.
"""

import functools
import hashlib
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

import torch
from actornas._client import submitting
from actornas._client.inputs import Inputs

ROW_NUMBERS = 256


def seconds(work: Callable[[], object]) -> float:
    """Returns the least of three times."""
    times = []
    for _ in range(3):
        began = time.perf_counter()
        work()
        times.append(time.perf_counter() - began)
    return min(times)


def hash_file(file: Path) -> None:
    keys = {"evaluation.kind": "command", "evaluation.command": ["cat", str(file)]}
    hashes = submitting.hashes_of_files(keys | {"search-space.decisions": [{"name": "a", "choices": [1, 2]}]})
    if not hashes:
        raise SystemExit(f"nas has not hashed {file}")


def main(megabytes: int) -> None:
    table = torch.rand(megabytes * 1_000_000 // (4 * ROW_NUMBERS), ROW_NUMBERS)
    content = table.numpy().data
    plain = seconds(lambda: hashlib.sha256(content))
    forms = {"a tensor": table, "a list of rows of 1 KiB with labels": [(row, 1) for row in table]}
    times = {name: seconds(functools.partial(Inputs, {"train": rows})) for name, rows in forms.items()}
    with tempfile.TemporaryDirectory() as folder:
        large, empty = Path(folder, "large"), Path(folder, "empty")
        large.write_bytes(content)
        empty.touch()
        times["a file, without the start of nas"] = seconds(lambda: hash_file(large)) - seconds(
            lambda: hash_file(empty)
        )
    print("| input | seconds for a GB | times hashlib |\n|---|---|---|")
    for name, own in {"hashlib.sha256": plain, **times}.items():
        print(f"| {name} | {own * 1e9 / table.nbytes:.2f} | {own / plain:.2f} |")


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 1000)
