"""Serves a job in a worker's process, on this machine or on a node of a cluster."""

from __future__ import annotations

import os
import signal
import sys
import warnings
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Protocol, TextIO

import torch

from .._client.choice_encoding import DeclaredChoices
from .._client.diagnostics import Notes
from .._function.calls import Calls
from .._runtime.channel import Channel
from .._runtime.trial import report, trials
from .._supernet.server import Server
from .._supernet.split import Split
from . import job_file

_VISIBLE = "CUDA_VISIBLE_DEVICES"
_FORK_SECONDS = 10


class Job(Protocol):
    """A model with its data and its loss, which can be pickled."""

    @property
    def task(self) -> Any: ...

    @property
    def data(self) -> Any: ...

    @property
    def device(self) -> Any:
        """Replaces the worker's device, unless it is None."""

    def probe(self, device: Any, splits: Mapping[str, Split]) -> Callable[[Any], Any]:
        """Returns the loss of a fixed model, as a function of a batch."""


class TrialCalls(Calls):
    """Lets the processes that serve a function of search() serve the method `trial` of a job instead."""

    def __init__(self, job: Any, notes: Notes) -> None:
        super().__init__(self._function_of(job), {}, DeclaredChoices(), notes)
        self._job = job
        self._visible = {name: os.environ[name] for name in [_VISIBLE] if name in os.environ}

    def _function_of(self, job: Any) -> Any:
        return job.trial

    def environment(self, given: Mapping[str, str]) -> dict[str, str]:
        """Workers that share the model's GPU must see it, although nas has given them the CPU."""
        if self._job.device is None or self._job.device.type == "cpu":
            return dict(given)
        return {name: value for name, value in given.items() if name != _VISIBLE} | self._visible

    def works_in_forks(self) -> bool:
        """Tries it.

        Where PyTorch sees a GPU, any backward pass starts threads that a fork lacks, even one on the CPU.
        """
        if self._job.device is not None and self._job.device.type != "cpu":
            return False
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # Python warns of each fork beside other threads
            pid = os.fork()
        if not pid:
            try:
                signal.signal(signal.SIGALRM, signal.SIG_DFL)
                signal.alarm(_FORK_SECONDS)
                torch.autograd.backward(torch.ones((), device="cpu", requires_grad=True))
                os._exit(0)
            finally:
                os._exit(1)
        return os.waitpid(pid, 0)[1] == 0


class JobCalls(TrialCalls):
    """Lets them serve the supernet that the method `server` of a job returns."""

    def _function_of(self, job: Any) -> Any:
        return job.task.loss

    def run(self, out: TextIO, err: TextIO, before_work: Callable[[], None] = lambda: None) -> int:
        before_work()
        try:
            with torch.enable_grad(), Channel("supernet") as channel:
                _serve(self._job.server(channel), channel)
        except Exception as error:  # noqa: BLE001 - nas repeats the task, and at last ends the search
            return self.failed(error, err)
        return 0


def serve_trials(file: str, function: str) -> None:
    job, _ = job_file.read(_sent(file, function))
    for choices in trials():
        report(job.trial(choices))


def serve_file(file: str, function: str) -> None:
    path = _sent(file, function)
    with Channel("supernet") as channel:
        job, differences = job_file.read(path)
        server = job.server(channel)
        for one in differences:
            server.doubt(f"A node has {one}")
        _serve(server, channel)


def _sent(file: str, function: str) -> Path:
    if not Path(file).exists():
        sys.exit(
            f"This node lacks {file}, which was not sent with the search. "
            f"Call {function}() in a folder that the nodes share. "
            f"A downloaded run cannot train: only the call of {function}() continues it, on its cluster."
        )
    return Path(file)


def _serve(server: Server, channel: Channel) -> None:
    for message in channel:
        server.handle(message)
