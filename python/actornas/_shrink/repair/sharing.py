"""Lets nas lease the shards of a calibration to the workers, as the trials of a search that is deleted afterwards."""

from __future__ import annotations

import contextlib
import secrets
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import torch

from ..._client import configuration, submitting
from ..._client.launcher import SearchError
from ..._client.results import Trials, with_last_failure
from ..._function.server import COMMAND
from ..._job.launch import Kind, Launch
from ..._job.worker import TrialCalls
from .shards import SHARD, Shards, Sums

_KIND = Kind("shrink", "actornas._shrink.repair.shards", TrialCalls)
# The user's keys that say where and how a worker runs.
_OF_WORKERS = (
    "workers.",
    *(f"evaluation.{key}" for key in ("command", "data", "snapshot", "timeout", "cores", "attempts")),
)


def sums_of(shards: Shards, device: torch.device, given: Mapping[str, Any], cluster: str | None) -> Sums:
    """A node may join meanwhile. If one dies, another worker reads its shard again."""
    count, name = shards.division.shards, f"calibration-{secrets.token_hex(4)}"
    keys = {key: value for key, value in given.items() if key.startswith(_OF_WORKERS)} | {
        "evaluation.kind": "command",
        "evaluation.keep-alive": True,
        "evaluation.working-directory": "start",
        "search-space.decisions": configuration.decisions({SHARD: list(range(count))}),
        "start-with": [{SHARD: shard} for shard in range(count)],
        "run.strategy": "random",
        "budget.evaluations": count,
        "run.id": name,
    }
    with contextlib.ExitStack() as stack:
        if cluster:
            stack.callback(Path(f"{name}-job.pickle").unlink, missing_ok=True)  # nodes may read it in this folder
            stack.callback(submitting.discard, cluster, name)
        else:
            (runs := Path(given.get("run.directory", "runs"))).mkdir(parents=True, exist_ok=True)
            scratch = stack.enter_context(tempfile.TemporaryDirectory(prefix=".calibration-", dir=runs))
            keys |= {"run.directory": scratch, "evaluation.command": COMMAND, "workers.count": shards.division.workers}
        try:
            trials = Launch(_KIND, shards, device, quiet=True).run(keys, f"{name}-", cluster)
        except submitting.StoppedError:
            raise submitting.StoppedError("A user has stopped the calibration. Repeat the call.") from None
        done = {row[SHARD]: row["trial"] for row in trials if row.get("loss") is not None}
        if len(done) < count:
            raise SearchError(with_last_failure("The workers cannot calibrate.", trials.folder, cluster))
        return shards.added(_folders(trials, [done[shard] for shard in range(count)], cluster), device)


def _folders(trials: Trials, numbers: list[int], cluster: str | None) -> Iterator[Path]:
    for number in numbers:
        with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
            yield trials.files(number, out=Path(scratch, "files") if cluster else None)
