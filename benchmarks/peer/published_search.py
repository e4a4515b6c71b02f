"""Measures the search of actornas.shrink on MiniLM: its strategies, its workers, and a bound on latency.

    python published_search.py DATA FOLDER all|smoke [strategies|workers|latency ...]

Each line of the output is JSON. All searches share one calibration, and train no model.
"""

import contextlib
import dataclasses
import json
import os
import secrets
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from datetime import datetime
from pathlib import Path

import actornas
import torch
from actornas._client.launcher import find
from actornas._shrink import plan, steps
from actornas._shrink.request import Request
from actornas._shrink.search import designs, launch
from actornas._shrink.trace.network import Network
from actornas._supernet.recipe import Choices
from published import distance_of, expected, tested
from published_tasks import TASKS, Batch, Task

STRATEGIES: dict[str, dict[str, object]] = {
    "enas-memory": {},
    "enas": {"run.strategy": "enas"},
    "predictor": {"run.strategy": "predictor"},
    "random": {"run.strategy": "random"},
    "untrained controller": {"run.strategy": "enas", "policy.learning-rate": 1e-12},
    "unordered enas-memory": {"policy.ordered": False},
}
Row = tuple[str, str, dict[str, float]]
"""A table, the name of a row, and its numbers."""


class Searches:
    def __init__(self, task: Task, folder: Path, is_smoke: bool) -> None:
        self.task, self.folder, self.is_smoke = task, folder, is_smoke
        self.trials = 12 if is_smoke else 180
        self._request = Request(
            task.model,
            {"train": task.train},
            "flops",
            [task.bound],
            outputs=task.output,
            distill=task.kind,
            collate=task.collate,
            batch_size=32,
            keys={"finals.minibatches": 20 if is_smoke else 180, "search.epochs": 1},
        )
        self._prepared, timer = steps.trace(steps.split(self._request)[0])
        chosen = plan.make(self._prepared, plan.Team(), 0, continues=False)
        students, _ = steps.calibrate(self._prepared, chosen)
        start, _ = designs.choose(self._prepared, chosen, students, timer)
        self._run = launch.Run.of(self._prepared.original)
        self._job, self.starts = steps.job_of(self._prepared, chosen, students, start, self._run), start.designs

    def run(self, keys: dict[str, object], cluster: str | None = None) -> actornas.Trials:
        usual: dict[str, object] = {"search.epochs": 1, "search.controller-steps": self.trials, "finals.budget": 0}
        usual |= {"evaluation.command": sys.executable} if cluster else {"run.directory": str(self.folder / "runs")}
        self._prepared.original.request = dataclasses.replace(self._request, keys=usual | keys, cluster=cluster)
        return launch.search(self._run, self._prepared, self._job)[0]

    def distance(self, choices: Choices) -> float:
        students, shape = self._job.students, self._job.start.space.shape(choices)
        own = tested(self.task, students.network(Network.sharing(students.elastic.program), shape))
        return distance_of(self.task, own, expected(self.task, self.folder / "minilm.pt"))


def strategies(searches: Searches) -> Iterator[Row]:
    """Tests the best trial that a strategy has proposed itself."""
    table, [simple] = "Strategies: distance before distillation", searches.starts.values()
    for name, choices in simple.items():
        yield table, name, {"mean": searches.distance(choices)}
    names = list(next(iter(simple.values())))
    for strategy, keys in STRATEGIES.items():
        found = {}
        for seed in (1,) if searches.is_smoke else range(1, 6):
            rows = searches.run({"run.seed": seed, **keys})
            trials = [row for row in rows if row["stage"] == "controller" and row["size"] < 1]
            ranked = ({name: row[name] for name in names} for row in sorted(trials, key=lambda row: row["loss"]))
            found[f"seed {seed}"] = searches.distance(next(own for own in ranked if own not in simple.values()))
        yield table, strategy, {"mean": statistics.mean(found.values()), **found}


@contextlib.contextmanager
def node(folder: Path, role: str, seed: int, port: int, http: int) -> Iterator[None]:
    keys = [f"port={port}", f"seeds=127.0.0.1:{seed}", f"http.port={http}", f"http.token={os.environ['NAS_TOKEN']}"]
    options = [f"--set=cluster.{key}" for key in (*keys, "weights-port=0", "allow-programs=true")]
    (home := folder / f"node-{port}").mkdir()
    with (home / "node.txt").open("w") as log:
        command = [find(), "node", f"--role={role}", "--set=workers.count=1", *options]
        with subprocess.Popen(command, cwd=home, stdout=log, stderr=log) as process:
            try:
                while "node-joined" not in (home / "node.txt").read_text():
                    if process.poll() is not None:
                        raise RuntimeError(f"The node in {home} has ended.")
                    time.sleep(0.2)
                yield
            finally:
                process.kill()


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def workers(searches: Searches) -> Iterator[Row]:
    """Counts the trials from the moment at which each worker has returned one."""

    def per_second(rows: actornas.Trials) -> float:
        lines = map(json.loads, (rows.folder / "history.jsonl").read_text(encoding="utf-8").splitlines())
        trials = [line for line in lines if line["stage"] == "controller"]
        names = [line["worker"] for line in trials]
        ends = [datetime.fromisoformat(line["time"]) for line in trials]
        ends = ends[max(len(ends) // 10, *map(names.index, names)) :]
        return (len(ends) - 1) / (ends[-1] - ends[0]).total_seconds()

    def row(name: str, single: float, double: float) -> Row:
        return (
            "Workers: trials per second",
            name,
            {"one worker": single, "two workers": double, "ratio": double / single},
        )

    # Twice the trials keep the compiling of the Java code from counting much.
    keys: dict[str, object] = {"search.controller-steps": 2 * searches.trials}
    yield row("one process tree", *(per_second(searches.run(keys | {"workers.count": count})) for count in (1, 2)))
    os.environ["NAS_TOKEN"] = secrets.token_hex(16)
    first, second, http, other = free_ports(4)
    with contextlib.chdir(searches.folder), node(searches.folder, "core,worker", first, first, http):
        single = per_second(searches.run(keys, f"http://127.0.0.1:{http}"))
        with node(searches.folder, "worker", first, second, other):
            yield row("nodes", single, per_second(searches.run(keys, f"http://127.0.0.1:{http}")))


def latency(task: Task, folder: Path) -> Iterator[Row]:
    """Times single test sentences in a plain loop, after the call."""
    rows = [task.collate([text]) for text in task.test[::10]]

    def in_onnx(model: torch.nn.Module) -> Callable[[Batch], object]:
        import onnxruntime  # type: ignore[import-not-found,import-untyped,unused-ignore]

        example, options = task.collate(task.test[:2]), onnxruntime.SessionOptions()
        shapes = {name: {0: "rows", 1: "tokens"} for name in example}
        with contextlib.redirect_stdout(sys.stderr):
            torch.onnx.export(model, (), folder / "model.onnx", kwargs=example, dynamic_shapes=shapes, verbose=False)
        options.intra_op_num_threads = torch.get_num_threads()
        session = onnxruntime.InferenceSession(folder / "model.onnx", options)
        return lambda row: session.run(None, {name: tensor.numpy() for name, tensor in row.items()})

    @torch.no_grad()
    def seconds(run: Callable[[Batch], object]) -> float:
        began = time.perf_counter()
        for row in rows:
            run(row)
        return time.perf_counter() - began

    def in_pytorch(model: torch.nn.Module) -> Callable[[Batch], object]:
        return lambda row: model(**row)

    for runtime, runner in {"pytorch": in_pytorch, "onnxruntime": in_onnx}.items():
        [small] = actornas.shrink(
            task.model,
            train=task.train,
            collate=task.collate,
            batch_size=task.rows,
            outputs=task.output,
            distill=task.kind,
            latency=0.4,
            latency_batch_size=1,
            latency_runtime=runtime,
            time=task.seconds,
            settings={"run.directory": str(folder / "runs")},
            quiet=True,
        )
        runs = runner(task.model), runner(student := small.load())
        numbers = {"times as fast": statistics.median(seconds(runs[0]) / seconds(runs[1]) for _ in range(3))}
        numbers |= {name: small.numbers[name] for name in ("latency_share", "flops_share")}
        yield "latency=0.4 for one row", runtime, numbers | {"score": task.score(tested(task, student))}


def main(data: Path, folder: Path, is_smoke: bool, parts: list[str]) -> None:
    task = TASKS["minilm"](data)
    with_search = [part for part in (strategies, workers) if part.__name__ in parts]
    searches = Searches(task, folder, is_smoke) if with_search else None
    found = [part(searches) for part in with_search if searches] + [latency(task, folder)] * ("latency" in parts)
    for table, name, numbers in (row for rows in found for row in rows):
        print(json.dumps({"table": table, "row": name, "numbers": numbers}), flush=True)


if __name__ == "__main__":
    wanted = sys.argv[4:] or ["strategies", "workers", "latency"]
    main(Path(sys.argv[1]).absolute(), Path(sys.argv[2]).absolute(), sys.argv[3] == "smoke", wanted)
