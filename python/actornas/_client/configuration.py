"""Translates the arguments of search() into a configuration. nas checks the values."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from . import distributions
from .launcher import ConfigurationError


def decisions(space: Mapping[str, object] | Sequence[Mapping[str, object]]) -> object:
    if isinstance(space, (list, tuple)):
        return [_decision(str(one.get("name")), one) if isinstance(one, Mapping) else one for one in space]
    if not isinstance(space, Mapping):
        return space
    return [{"name": name, **_decision(name, values)} for name, values in space.items()]


def _decision(name: str, values: object) -> Mapping[str, object]:
    if isinstance(values, Mapping):
        key = "distribution" if "distribution" in values else "choices"
        if declared := distributions.decision(name, values.get(key)):
            return {**{other: one for other, one in values.items() if other != key}, **declared}
        if key == "distribution":
            raise ConfigurationError(
                f"The distribution of {name} is {values[key]!r:.80}. It must be one of Optuna's or SciPy's."
            )
        return values
    if declared := distributions.decision(name, values):
        return declared
    if isinstance(values, range) and len(values) > 1:
        low, high = sorted((values[0], values[-1]))
        return {"min": low, "max": high, "step": abs(values.step)}
    if isinstance(values, tuple) and len(values) == 2 and all(isinstance(one, (int, float)) for one in values):
        raise ConfigurationError(
            f"The decision {name} is {values}, which is ambiguous. Write {list(values)} for two choices, "
            f'or {{"min": {values[0]}, "max": {values[1]}}} for a range.'
        )
    if isinstance(values, str):
        raise ConfigurationError(f"The decision {name} is the text {values!r}. It must be a list, a range or a dict.")
    return {"choices": values}


def goals(objectives: Mapping[str, str | Mapping[str, object]]) -> list[dict[str, object]]:
    if not isinstance(objectives, Mapping):
        raise ConfigurationError(f'objectives is {objectives!r}. It must be like {{"accuracy": "max"}}.')
    return [{"name": name, **(one if isinstance(one, Mapping) else {"goal": one})} for name, one in objectives.items()]


def limits(constraints: Mapping[str, Mapping[str, object]]) -> list[dict[str, object]]:
    if not isinstance(constraints, Mapping) or not all(isinstance(one, Mapping) for one in constraints.values()):
        raise ConfigurationError(f'constraints is {constraints!r}. It must be like {{"params": {{"max": 1e6}}}}.')
    return [{"name": name, **bounds} for name, bounds in constraints.items()]


def flat(settings: Mapping[str, object], prefix: str = "") -> dict[str, Any]:
    """Returns the values by their whole keys, without `nas.`."""
    keys: dict[str, Any] = {}
    for key, value in settings.items():
        if isinstance(value, Mapping):
            keys.update(flat(value, f"{prefix}{key}."))
        else:
            keys[f"{prefix}{key}".removeprefix("nas.")] = value
    return keys


def hocon(keys: Mapping[str, object]) -> str:
    lines = []
    for key, value in sorted(keys.items()):
        try:
            text = as_json(value)
        except (TypeError, ValueError) as error:
            raise ConfigurationError(f"{key}: {error}") from None
        lines.append(f"nas.{'.'.join(map(json.dumps, key.split('.')))} = {text}\n")
    return "".join(lines)


def as_json(value: object) -> str:
    return json.dumps(value, default=_plain, allow_nan=False, ensure_ascii=False)


def _plain(value: object) -> object:
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, re.Pattern):
        flags = "".join(flag for flag in "imsx" if value.flags & re.RegexFlag[flag.upper()])
        return f"(?{flags}){value.pattern}" if flags else value.pattern
    if isinstance(value, timedelta):
        return f"{round(value.total_seconds() * 1000)}ms"
    if isinstance(value, range):
        return list(value)
    if hasattr(value, "tolist"):
        return value.tolist()
    raise TypeError(f"{value!r:.80} is no JSON value. Use numbers, texts, booleans, None, lists and dicts.")
