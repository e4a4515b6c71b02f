"""The inputs by which a run is known: the user's rows, model, functions and options."""

from __future__ import annotations

import contextlib
import hashlib
import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from . import configuration
from .digest import Digest
from .launcher import ConfigurationError

KEY = "facts.job"
"""Gives nas the inputs, which it compares with those of a run."""

_BUDGET = ("budget.", "workers.", "finals.minibatches", "run.id")
# What a call itself changes, such as a cache, is no change for the next call of this process.
_BEFORE_CALLS: dict[tuple[str, str], str] = {}


class Model(NamedTuple):
    """A module among the arguments. Unless it is trained, its trainable weights may differ at each start."""

    module: Any
    is_trained: bool


class Inputs:
    """Hashes some arguments by their names, and the outer variables that their code reads.

    Attributes:
        files: those that the code names. nas hashes them, because it sees which ones the trials write.
    """

    def __init__(self, arguments: Mapping[str, object]) -> None:
        self._arguments = dict(sorted(arguments.items(), key=lambda one: not isinstance(one[1], Model)))
        self._arrays: dict[int, tuple[object, bytes]] = {}
        found, self.files = self._hashed()
        self.hashes = {name: _BEFORE_CALLS.get((name, digest), digest) for name, digest in found.items()}

    def _hashed(self) -> tuple[dict[str, str], list[str]]:
        digest, hashes = Digest(self._arrays), {}
        for name, value in self._arguments.items():
            if isinstance(value, Model):
                hashes[name] = digest.trained(value.module) if value.is_trained else digest.untrained(value.module)
            else:
                hashes[name] = digest.of(value)
        for name, values in digest.variables.items():
            hashes[f"the variable {name}"] = b"".join(sorted(values))
        return {name: _brief(value) for name, value in hashes.items()}, sorted(digest.files)

    @contextlib.contextmanager
    def in_use(self) -> Iterator[Inputs]:
        """Surrounds all that runs the user's code."""
        try:
            yield self
        finally:
            for name, digest in self._hashed()[0].items():
                if self.hashes.get(name, digest) != digest:
                    _BEFORE_CALLS[name, digest] = self.hashes[name]
            self._arguments, self._arrays = {}, {}

    def add(self, name: str, description: str) -> None:
        self.hashes[name] = _brief(description.encode())

    def text(self) -> str:
        """Returns the value of KEY."""
        return json.dumps({"hashes": self.hashes, "files": self.files}, sort_keys=True)

    def stem(self, label: str, keys: Mapping[str, object]) -> str:
        """Returns the beginning that the names of all runs of the same call share."""
        fixed = {key: value for key, value in keys.items() if not key.startswith(_BUDGET)}
        call = configuration.hocon(fixed) + json.dumps(self.hashes, sort_keys=True)
        return f"{label}-{_brief(call.encode())[:8]}-"


def changed(own: str, stored: str) -> list[str]:
    """Compares two values of KEY. That of an earlier release has no hashes."""
    now, before = _hashes_in(own), _hashes_in(stored)
    return sorted(name for name in now.keys() & before.keys() if now[name] != before[name])


def require_same(own: str, stored: str, run: str) -> None:
    if names := changed(own, stored):
        raise ConfigurationError(
            f"The search {run} was made with other inputs. Changed: {', '.join(names)}. Give this call another name."
        )


def _hashes_in(text: str) -> dict[str, str]:
    return dict(json.loads(text)["hashes"]) if text.startswith("{") else {}


def _brief(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:12]
