"""Passes the argument `strategy` of search() to nas."""

from __future__ import annotations

import re
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any, TextIO

from .._client.choice_encoding import DeclaredChoices
from .._client.diagnostics import Notes
from .._client.launcher import ConfigurationError, NasProcess
from .._function.calls import Calls
from .._function.server import FunctionServer
from .._runtime.trial import mark
from .loading import is_strategy
from .server import serve


def strategy_keys(strategy: object) -> dict[str, Any]:
    """Returns the keys for a text as --strategy takes it, or for an object of this process."""
    if strategy is None:
        return {}
    if not isinstance(strategy, str):
        if not is_strategy(strategy):
            raise ConfigurationError(
                f'strategy is {strategy!r:.80}. It must be a text such as "random" or "my_method.py:propose", '
                "a function, a class with a method propose, or a sampler of Optuna."
            )
        named = getattr(strategy, "func", strategy)  # of a functools.partial
        strategy = "__main__:" + re.sub(r"\W", "", getattr(named, "__name__", type(named).__name__))
    if ":" in strategy or strategy.endswith(".py"):
        return {"run.strategy": "python", "run.strategy-class": strategy}
    return {"run.strategy": "java", "run.strategy-class": strategy} if "." in strategy else {"run.strategy": strategy}


class _StrategyCalls(Calls):
    def run(self, out: TextIO, err: TextIO, before_work: Callable[[], None] = lambda: None) -> int:
        for stream in (out, err):
            print(end=mark("read"), file=stream, flush=True)  # the process has loaded
        return serve(self.function)


class StrategyServer(FunctionServer):
    """Runs a strategy in a process of its own, as a function with several workers runs."""

    def __init__(self, strategy: Any, folder: Path) -> None:
        folder.mkdir()
        super().__init__(_StrategyCalls(strategy, {}, DeclaredChoices(), Notes(folder, True)), folder, True)
        self.variables = {"ACTORNAS_STRATEGY": self.variables["ACTORNAS_RELAY"]}
        self._thread: threading.Thread | None = None

    def start(self, nas: NasProcess) -> None:
        """Serves in a thread, because the caller's may run the trials."""
        self._thread = threading.Thread(target=self.serve, args=(nas,), daemon=True)
        self._thread.start()

    def _warn(self, nas: NasProcess) -> None:
        """Leaves all warnings to the caller's thread."""

    def close(self) -> None:
        if self._thread:
            self._thread.join()
        super().close()
