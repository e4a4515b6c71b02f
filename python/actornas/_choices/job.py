"""The job of search_model(). A cluster's worker runs it with `python -m actornas._choices FILE`."""

from __future__ import annotations

from .._runtime.channel import Channel
from .._supernet.server import Server
from .server import ChoiceServer
from .setup import Setup


class Job(Setup):
    def server(self, channel: Channel) -> Server:
        return ChoiceServer(channel, self)
