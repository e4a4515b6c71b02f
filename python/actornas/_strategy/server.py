"""Answers the requests of nas for proposals. The class StrategyMessages writes them."""

from __future__ import annotations

import collections
import contextlib
import os
import signal
import sys
import sysconfig
import threading
import traceback
from collections.abc import Iterator
from random import Random
from typing import Any

from .._runtime.channel import Channel
from .._runtime.randomness import seed_all
from . import loading
from .space import Result, Space, plain

_PACKAGE = os.path.dirname(os.path.dirname(__file__)) + os.sep


class Timeout(BaseException):
    """Ends a call that takes too long, even if it catches every Exception."""


def serve(given: object = None) -> int:
    """Runs a strategy, or else the one that nas names, until the search ends. Returns the exit code."""
    with Channel("strategy") as channel:
        try:
            _answer(channel, given)
        except BaseException as error:  # noqa: BLE001 - sys.exit() needs an explanation too
            traceback.print_exc()
            with contextlib.suppress(OSError):
                channel.send("failed", message=_explained(error))
            return 1
    return 0


def _answer(channel: Channel, given: object) -> None:
    messages = iter(channel)
    asking = threading.Lock()

    def ask(kind: str, **keys: object) -> Any:
        with asking:
            channel.send(kind, **keys)
            answer = next(messages)
        if "error" in answer:
            raise ValueError(answer["error"])
        return answer["value"]

    setup = next(messages)
    space = Space(setup["decisions"], ask)
    with _limited(setup["timeout"]):
        if given is None:
            given = loading.find(setup["source"], setup["member"])
        seed_all(setup["seed"])
        propose, observe = loading.methods(given, space, setup)
    channel.send("done")
    results: collections.deque[Result] = collections.deque(maxlen=setup["capacity"])
    for request in messages:
        new = [Result(one) for one in request["results"]]
        results.extend(new)
        for result in results if new else ():
            if result.state == "stopped":
                result.reward = min(result._measured, float(request["stopped_limit"]))
        space.running = request["running"]
        space._rejected = request.get("rejected", [])
        with _limited(setup["timeout"]):
            for result in new:
                observe(result)
            seed_all(request["seed"], 0)
            choices = plain(propose(list(results), space, Random(request["seed"])))
        channel.send("done", choices=choices)


@contextlib.contextmanager
def _limited(seconds: float) -> Iterator[None]:
    def expire(*_: object) -> None:
        raise Timeout(f"It gave no answer for {seconds:g} s, the run.strategy-timeout")

    signal.signal(signal.SIGALRM, expire)
    signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)


def _explained(error: BaseException) -> str:
    """Describes an exception with the last line of the user's own code, or else that of a library."""
    text = f"{type(error).__name__}: {error!s:.600}".removesuffix(": ")
    if isinstance(error, SystemExit):
        text = f"It called sys.exit({error.code!r}), but must return an architecture"
    elif isinstance(error, ModuleNotFoundError):
        text += f". Install it for {sys.executable}, or set NAS_PYTHON to another Python"
    frames = [one for one in traceback.extract_tb(error.__traceback__) if not one.filename.startswith(_PACKAGE)]
    installed = [one for one in frames if "-packages/" in one.filename]
    standard = (sysconfig.get_path("stdlib"), "<frozen")
    own = [one for one in frames if one not in installed and not one.filename.startswith(standard)]
    if not (own or installed):
        return text
    last = (own or installed)[-1]
    return f"{last.filename.removeprefix(os.getcwd() + os.sep)}:{last.lineno}, in {last.name}: {text}"
