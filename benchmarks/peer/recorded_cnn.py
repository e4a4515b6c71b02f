"""Runs examples/supernet/cnn.py, and appends the worker's requests to a file: recorded_cnn.py FILE"""

import json
import runpy
import sys
from collections.abc import Iterator
from typing import Any

from actornas._runtime.channel import Channel
from actornas._supernet import server


class RecordedChannel(Channel):
    def __iter__(self) -> Iterator[dict[str, Any]]:
        with open(sys.argv[1], "a", buffering=1, encoding="utf-8") as file:
            for request in super().__iter__():
                yield request
                if request["type"] in ("train", "evaluate", "export"):
                    print(json.dumps(request), file=file)


if __name__ == "__main__":
    vars(server)["Channel"] = RecordedChannel
    runpy.run_module("cnn", run_name="__main__")
