"""The space of a function that builds a model. nas checks it, and proposes from it."""

from __future__ import annotations

import functools
import importlib
import json
import math
import random
import tempfile
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from .._client import configuration
from .._client.launcher import ConfigurationError, call, checked, wrong_argument
from .._client.ranges import nearest_step
from .._supernet.recipe import Choices

Entry = Mapping[str, Any]
_ROUNDING = 1e-5
_OTHER_KEYS = {"evaluation.kind": "supernet", "evaluation.command": ["sh"], "search.trial-minibatches": 1}


class Decisions:
    """Completes designs. All values are the JSON forms that nas has."""

    def __init__(self, entries: Any) -> None:
        with ThreadPoolExecutor(1) as pool:
            validated = pool.submit(_validate, configuration.hocon({**_OTHER_KEYS, "search-space.decisions": entries}))
            importlib.import_module("torch._dynamo")  # each optimizer needs it, and it takes as long as nas
        validated.result()
        self.entries: list[Entry] = json.loads(configuration.as_json(entries))
        self._by_name: dict[str, list[Entry]] = {}
        for entry in self.entries:
            self._by_name.setdefault(entry["name"], []).append(entry)
            if "choices" not in entry and not all(is_number(entry.get(key, 1)) for key in ("min", "max", "step")):
                raise ConfigurationError(
                    f"The decision {entry['name']} is {entry}. Its min, max and step must be numbers."
                )

    def usual(self) -> Choices:
        """Returns the first choice or the middle of each decision, whether it is active or not."""
        return {name: _usual(own[0]) for name, own in self._by_name.items()}

    def values(self, name: str) -> list[Any]:
        """Returns the choices of a decision, or the ends of its range."""
        return [value for one in self._by_name[name] for value in one.get("choices") or (one["min"], one["max"])]

    def are_alike(self, one: str, other: str) -> bool:
        first, second = (
            {key: self._by_name[name][0].get(key) for key in ("choices", "min", "max")} for name in (one, other)
        )
        return first == second

    def nearest(self, wanted: Mapping[str, Any]) -> Choices:
        """Returns the architecture that comes closest to some values."""
        return self._active(
            lambda entry: _nearest(entry, wanted[entry["name"]]) if entry["name"] in wanted else _usual(entry)
        )

    def draw(self, source: random.Random) -> Choices:
        return self._active(
            lambda one: source.choice(one["choices"]) if "choices" in one else _at(one, source.random())
        )

    def design(self, given: Mapping[str, Any]) -> Choices:
        """Checks the user's values, and adds the usual ones."""
        choices = self.nearest(given)
        for name, value in given.items():
            if name not in self._by_name:
                raise ConfigurationError(f"The space has no decision {name!r}. It has {list(self._by_name)!r:.300}.")
            if name not in choices:
                raise ConfigurationError(f"Its other choices turn the decision {name!r} off. Leave it out.")
            if not _equal(choices[name], value):
                raise ConfigurationError(
                    f"The choice for {name!r} is {value!r}, which the space lacks. It has {choices[name]!r}."
                )
        return choices

    def _active(self, choose: Callable[[Entry], Any]) -> Choices:
        @functools.cache
        def values(name: str) -> list[Any]:
            """An inactive decision has none."""
            return [choose(entry) for entry in self._by_name[name] if holds(entry.get("when", {}))][:1]

        def holds(when: Any) -> bool:
            if isinstance(when, list):
                return any(map(holds, when))
            return all(any(_meets(one, wanted) for one in values(name)) for name, wanted in when.items())

        return {name: value for name in self._by_name for value in values(name)}


@functools.cache
def _validate(hocon: str) -> None:
    with tempfile.TemporaryDirectory(prefix="actornas-") as folder:
        file = Path(folder, "search.conf")
        file.write_text(hocon, encoding="utf-8")
        try:
            checked(call("validate", f"--config={file}"))
        except ConfigurationError as error:
            raise ConfigurationError(str(wrong_argument(error, file)).replace("search()", "space")) from None


def is_number(value: Any) -> bool:
    return isinstance(value, (int, float)) and not isinstance(value, bool)


def _equal(one: Any, other: Any) -> bool:
    is_real = isinstance(one, float) and is_number(other)
    return math.isclose(one, other, rel_tol=_ROUNDING) if is_real else bool(one == other)


def _meets(value: Any, wanted: Any) -> bool:
    if isinstance(wanted, list):
        return any(value == one or (isinstance(one, dict) and _meets(value, one)) for one in wanted)
    if isinstance(wanted, dict) and is_number(value):
        return bool(wanted.get("min", -math.inf) <= value <= wanted.get("max", math.inf))
    return bool(value == wanted)


def _usual(entry: Entry) -> Any:
    return entry["choices"][0] if "choices" in entry else _at(entry, 0.5)


def _at(entry: Entry, position: float) -> Any:
    low, high = entry["min"], entry["max"]
    return _nearest(
        entry, coarse(low * (high / low) ** position if entry.get("log") else low + (high - low) * position)
    )


def coarse(number: float) -> float:
    """Rounds a size to four binary digits, because a constructor may need a multiple of the heads or groups."""
    unit = 2 ** (math.frexp(number)[1] - 4)
    return float(round(number / unit) * unit) if number >= 16 else number


def _nearest(entry: Entry, value: Any) -> Any:
    if "choices" in entry:
        equal = [one for one in entry["choices"] if one == value]
        numbers = [one for one in entry["choices"] if is_number(one) and is_number(value)]
        return equal[0] if equal else min(numbers, key=lambda one: _distance(one, value), default=_usual(entry))
    if not is_number(value):
        return _usual(entry)
    low, high = entry["min"], entry["max"]
    is_whole = all(isinstance(entry.get(key, 1), int) for key in ("min", "max", "step"))
    if not (step := entry.get("step", int(is_whole))):
        return float(min(high, max(low, float(f"{value:.6g}"))))
    found = nearest_step(low, high, step, value)
    return int(found) if is_whole else float(found)


def _distance(one: float, other: float) -> float:
    return abs(math.log(one / other)) if min(one, other) > 0 else abs(one - other)
