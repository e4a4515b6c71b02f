"""The supernet of shrink(). A cluster's worker runs it with `python -m actornas._shrink.job FILE`."""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Callable, Mapping
from typing import Any

from .._job.worker import serve_file
from .._runtime.channel import Channel
from .._supernet.server import Server
from .._supernet.split import Split
from .distil.distillation import Teacher
from .search.server import ShrinkServer
from .search.setup import Setup


@dataclasses.dataclass(frozen=True)
class Job(Setup):
    def server(self, channel: Channel) -> Server:
        return ShrinkServer(channel, self)

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        return Teacher(self.students.elastic.program, self.goal, device).proof


if __name__ == "__main__":
    serve_file(sys.argv[1], "shrink")
