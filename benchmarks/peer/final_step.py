"""Compares a step of a finalist of actornas.search_model with one of a plain loop, and counts the work of a trial.

    python final_step.py cnn|transformer|mlp ROUNDS

Both sides train the same architecture on the same rows with fused AdamW, and take turns. Ours answers a worker's
request for a lease, in this process. Times are those of the processor, so use one thread. The last line is JSON.
"""

import itertools
import json
import statistics
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

import actornas
import torch
from actornas._choices.job import Job
from actornas._choices.preparation import Preparation
from actornas._job import task
from actornas.nn import LayerChoice
from torch import Tensor, nn
from torch.nn import functional as F
from torch.utils._python_dispatch import TorchDispatchMode

BATCH, ROWS, RATE, WORDS = 64, 4096, 1e-3, 256
# In the middle of a training of 2,000 steps, every eighth step updates the average of the weights.
AVERAGED = 8
Rows = tuple[Tensor, Tensor]


def cnn() -> tuple[nn.Module, Rows, int]:
    """Returns a supernet, its data, and the steps of one turn."""

    def layer(inputs: int, outputs: int) -> nn.Module:
        convolutions = (nn.Conv2d(inputs, outputs, size, 2, size // 2, bias=False) for size in (3, 5, 7))
        return LayerChoice([nn.Sequential(one, nn.BatchNorm2d(outputs), nn.ReLU()) for one in convolutions])

    widths = [1, 32, 64, 64]
    model = nn.Sequential(*map(layer, widths, widths[1:]), nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(64, 10))
    return model, (torch.randn(ROWS, 1, 28, 28), torch.randint(10, (ROWS,))), 8


def transformer() -> tuple[nn.Module, Rows, int]:
    def layer() -> nn.Module:
        return LayerChoice(
            [nn.TransformerEncoderLayer(64, 4, units, 0.0, batch_first=True) for units in (256, 128, 512)]
        )

    model = nn.Sequential(nn.Embedding(WORDS, 64), layer(), layer(), nn.Flatten(), nn.Linear(32 * 64, 10))
    return model, (torch.randint(WORDS, (ROWS, 32)), torch.randint(10, (ROWS,))), 8


def mlp() -> tuple[nn.Module, Rows, int]:
    model = nn.Sequential(nn.Linear(16, 32), LayerChoice([nn.ReLU(), nn.Tanh()]), nn.Linear(32, 10))
    return model, (torch.randn(ROWS, 16), torch.randint(10, (ROWS,))), 200


def loss(model: Any, batch: Any) -> Tensor:
    return F.cross_entropy(model(batch[0]), batch[1])


class Worker:
    """Asks the supernet of a job as a worker does, and ignores the answers."""

    def __init__(self, model: nn.Module, rows: Rows) -> None:
        data = task.Data({"train": rows, "valid": (rows[0].flip(-1), rows[1])}, BATCH, None)
        job = Job(
            model, task.Task(loss, None, None), data, lambda own: task.optimizer(own, RATE), None, None, rate=RATE
        )
        prepared = Preparation(job, torch.device("cpu"), {}, True)
        job.costs, self.choices = prepared.estimates, prepared.space.choices(prepared.space.architecture({}))
        channel: Any = self
        self._server, self._numbers = job.server(channel), itertools.count()
        self._server.handle({"type": "reset", "seed": 1})

    def train(self, count: int) -> None:
        steps = [
            {"step": step, "rate": 1, "choices": self.choices, "average": 0.1 * (step % AVERAGED == 0)}
            for step in itertools.islice(self._numbers, count)
        ]
        self._server.handle({"type": "train", "steps": steps, "keep": True, "rate": 1})

    def trial(self) -> None:
        self._server.handle({"type": "evaluate", "choices": self.choices, "batch": 0})

    def send(self, kind: str, **keys: Any) -> None:
        pass

    def has_message(self) -> bool:
        return False


class Loop:
    """Trains without any check, and never reads the loss."""

    def __init__(self, model: nn.Module, rows: Rows) -> None:
        self._model, self._rows = actornas.freeze(model), rows
        self._optimizer = task.optimizer(self._model.parameters(), RATE)
        self._order = self._batches()

    def _batches(self) -> Iterator[Tensor]:
        while True:
            yield from torch.randperm(ROWS).view(-1, BATCH)

    def train(self, count: int) -> None:
        for chosen in itertools.islice(self._order, count):
            self._optimizer.zero_grad()
            torch.autograd.backward(loss(self._model, [part[chosen] for part in self._rows]))
            self._optimizer.step()

    @torch.no_grad()
    def forward(self) -> None:
        loss(self._model.eval(), [part[: 2 * BATCH] for part in self._rows])
        self._model.train()


class Counter(TorchDispatchMode):  # type: ignore[no-untyped-call]
    """Counts PyTorch's operations, and the calls that would wait for a GPU because they read a tensor's values."""

    operations = waits = 0

    def __torch_dispatch__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        self.operations += function.namespace == "aten"
        self.waits += str(function) in (
            "aten._local_scalar_dense.default",
            "aten.equal.default",
            "aten.nonzero.default",
        )
        return function(*args, **kwargs or {})

    def note(self, frame: Any, event: str, function: Any) -> None:
        """On a CPU, these methods dispatch nothing."""
        is_method = event == "c_call" and isinstance(getattr(function, "__self__", None), Tensor)
        self.waits += is_method and function.__name__ in ("tolist", "cpu")


def counted(work: Callable[[], None], times: int = 1) -> dict[str, float]:
    counter = Counter()  # type: ignore[no-untyped-call]
    sys.setprofile(counter.note)
    try:
        with counter:
            work()
    finally:
        sys.setprofile(None)
    return {"operations": counter.operations / times, "waits": counter.waits / times}


def counts(ours: Worker, plain: Loop) -> dict[str, dict[str, float]]:
    ours.train(AVERAGED)
    ours.trial()
    plain.train(AVERAGED)
    return {
        "step": counted(lambda: ours.train(AVERAGED), AVERAGED),
        "plain_step": counted(lambda: plain.train(AVERAGED), AVERAGED),
        "trial": counted(ours.trial),
        "forward": counted(plain.forward),
    }


def main(name: str, rounds: int) -> None:
    torch.manual_seed(0)
    model, rows, steps = {"cnn": cnn, "transformer": transformer, "mlp": mlp}[name]()
    ours, plain = Worker(model, rows), Loop(model, rows)
    found = counts(ours, plain)
    times: dict[str, list[float]] = {"milliseconds": [], "plain_milliseconds": []}
    turns = [(ours.train, times["milliseconds"]), (plain.train, times["plain_milliseconds"])]
    for number in range(rounds):
        for train, own in turns[:: -1 if number % 2 else 1]:
            began = time.process_time()
            train(steps)
            own.append(1000 * (time.process_time() - began) / steps)
    ratio = statistics.median(own / other for own, other in zip(times["milliseconds"], times["plain_milliseconds"]))
    print(json.dumps({"ratio": ratio, **found, **times}))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
