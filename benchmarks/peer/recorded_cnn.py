"""Runs examples/supernet/cnn.py, and appends the worker's requests to a file: recorded_cnn.py FILE alone|in-turns

With in-turns, the process of plain_cnn.py does each request first, so a slow moment of the machine affects both.
"""

import json
import runpy
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from actornas._runtime.channel import Channel
from actornas._supernet import server


class RecordedChannel(Channel):
    plain: "subprocess.Popen[str] | None" = None

    def __iter__(self) -> Iterator[dict[str, Any]]:
        seed = 0
        with open(sys.argv[1], "a", buffering=1, encoding="utf-8") as file:
            for request in super().__iter__():
                seed = request.get("seed", seed)
                if request["type"] not in ("train", "evaluate", "export"):
                    yield request
                    continue
                received = time.time()
                plain = self.plain_turn(request, seed) if sys.argv[2] == "in-turns" else {}
                paused = time.time() - received
                yield request
                times = {"received": received, "paused": paused, "answered": time.time()}
                print(json.dumps({**request, **plain, **times}), file=file)

    def plain_turn(self, request: dict[str, Any], seed: int) -> dict[str, Any]:
        begun, is_first = time.perf_counter(), self.plain is None
        command = [sys.executable, str(Path(__file__).with_name("plain_cnn.py")), str(seed)]
        self.plain = self.plain or subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.plain.stdin and self.plain.stdout
        if is_first:
            self.plain.stdout.readline()
        start_up = time.perf_counter() - begun
        print(json.dumps(request), file=self.plain.stdin, flush=True)
        return {"plain_start_up": start_up, **json.loads(self.plain.stdout.readline())}


if __name__ == "__main__":
    vars(server)["Channel"] = RecordedChannel
    runpy.run_module("cnn", run_name="__main__")
