"""The supernet of shrink(). A cluster's worker runs it with `python -m actornas.shrink_job FILE`."""

from __future__ import annotations

import sys

from .._job.task import Data as Data  # noqa: PLC0414 - stored pickles look for it here
from .._job.worker import serve_file
from .._runtime.channel import Channel
from .._supernet.server import Server
from .server import ShrinkServer
from .setup import Setup


class Job(Setup):
    def server(self, channel: Channel) -> Server:
        return ShrinkServer(channel, self)


def main(file: str) -> None:
    serve_file(file, "shrink")


if __name__ == "__main__":
    main(sys.argv[1])
