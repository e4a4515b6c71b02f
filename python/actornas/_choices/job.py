"""The job of search_model(). A cluster's worker runs it with `python -m actornas._choices FILE`."""

from __future__ import annotations

import functools
from collections.abc import Callable, Mapping
from typing import Any

from .._runtime.channel import Channel
from .._supernet.server import Server
from .._supernet.split import Split
from .server import ChoiceServer
from .setup import Setup
from .supernet import Supernet


class Job(Setup):
    def server(self, channel: Channel) -> Server:
        return ChoiceServer(channel, self)

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        return functools.partial(self.task.loss, Supernet(self, device, splits).build().model.eval())
