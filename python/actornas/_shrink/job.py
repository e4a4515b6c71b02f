"""The supernet of shrink(). A cluster's worker runs it with `python -m actornas._shrink.job FILE`."""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Callable, Mapping
from typing import Any

import torch

from .._job.worker import serve_file
from .._runtime.channel import Channel
from .._supernet.server import Server
from .._supernet.split import Split
from .distil.distillation import Part
from .search.server import ShrinkServer
from .search.setup import Setup
from .trace.network import Network


@dataclasses.dataclass(frozen=True)
class Job(Setup):
    def server(self, channel: Channel) -> Server:
        return ShrinkServer(channel, self)

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        """Without a loss of the user's, the size of the original's outputs stands in."""

        def loss_of(batch: Any) -> Any:
            original = Part(Network.sharing(self.students.elastic.program, device), self.goal.padding, batch)
            loss = self.task.loss(original, batch)
            outputs = (one for one in original.passes[0].leaves if torch.is_tensor(one))
            return loss if self.goal.has_loss else sum(one.float().nan_to_num(0, 0, 0).abs().mean() for one in outputs)

        return loss_of


if __name__ == "__main__":
    serve_file(sys.argv[1], "shrink")
