"""Gives each choice of a function a JSON form for nas, and finds the choice again by that form."""

from __future__ import annotations

import copy
import functools
import inspect
import json
import re
import zlib
from collections.abc import Iterable, Mapping
from typing import Any

from .configuration import as_json
from .fingerprint import fingerprint

_LONGEST_LABEL = 120


class DeclaredChoices:
    """The choices of each decision, by the text of their JSON form. That form is the same in every process."""

    def __init__(self) -> None:
        self._values: dict[str, dict[str, object]] = {}

    def encode(self, keys: Mapping[str, Any]) -> dict[str, Any]:
        """Returns the configuration with JSON forms. Malformed parts stay as they are, and nas explains them."""
        decisions = _each(keys["search-space.decisions"], self._declare)
        encoded = {**keys, "search-space.decisions": _each(decisions, self._with_conditions)}
        if "start-with" in keys:
            encoded["start-with"] = _each(keys["start-with"], self.forms)
        return encoded

    def decode(self, choices: Mapping[str, object]) -> dict[str, Any]:
        return {name: self._value(name, form) for name, form in choices.items()}

    def restore_row(self, row: dict[str, Any]) -> None:
        for name in self._values:
            column = name
            while f"choice_{column}" in row and f"choice_{column}" not in self._values:
                column = f"choice_{column}"  # another column has the decision's name
            if column in row:
                row[column] = self._value(name, row[column])

    def _value(self, name: str, form: object) -> object:
        return _copied(self._values.get(name, {}).get(json.dumps(form, sort_keys=True), form))

    def _declare(self, decision: Mapping[str, Any]) -> object:
        values: Any = decision.get("choices")
        if getattr(values, "ndim", None) == 1:
            values = values.tolist()
        if not isinstance(values, Iterable) or isinstance(values, (str, bytes, Mapping, set, frozenset)):
            return decision
        known = self._values.setdefault(str(decision.get("name")), {})
        forms: list[object] = []
        own: set[str] = set()
        for value in values:
            form, number = _form(value), 1
            while (key := json.dumps(form, sort_keys=True)) in known and known[key] is not value:
                # nas rejects a repeated choice. Decisions of one name may share a choice.
                if _is_json(value) and _is_json(known[key]) and (key not in own or repr(known[key]) == repr(value)):
                    break
                number += 1
                form = f"{_label(value)} #{number}"
            known.setdefault(key, value)
            own.add(key)
            forms.append(form)
        return {**decision, "choices": forms}

    def _with_conditions(self, decision: Mapping[str, Any]) -> object:
        def condition(when: Mapping[str, object]) -> object:
            return {name: self._accepted(name, values) for name, values in when.items()}

        return {**decision, "when": _each(decision["when"], condition)} if "when" in decision else decision

    def _accepted(self, name: str, values: object) -> object:
        if isinstance(values, tuple) and repr(values) in map(repr, self._values.get(name, {}).values()):
            values = [values]
        if isinstance(values, (list, tuple)):
            return [self._find(name, one) for one in values]
        return self._find(name, values)

    def forms(self, choices: Mapping[str, object]) -> dict[str, Any]:
        return {name: self._find(name, value) for name, value in choices.items()}

    def _find(self, name: str, value: object) -> object:
        known, label = self._values.get(name, {}), _label(value)
        keys = [key for key, one in known.items() if one is value]
        keys = keys or [key for key, one in known.items() if _label(one) == label and _form(one) == _form(value)]
        # Sorting the keys of a dict would change the name of the search.
        return json.loads(keys[0]) if keys and keys[0].startswith('"') else _form(value)


def _each(entries: object, change: Any) -> object:
    if isinstance(entries, (list, tuple)):
        return [_each(one, change) for one in entries]
    return change(entries) if isinstance(entries, Mapping) else entries


def _is_json(value: object) -> bool:
    try:
        as_json(value)
    except (TypeError, ValueError):
        return False
    return True


def _form(value: object) -> object:
    return json.loads(as_json(value)) if _is_json(value) else _label(value)


def _label(value: object) -> str:
    text = _describe(value, depth=6)
    return text if len(text) <= _LONGEST_LABEL else f"{text[:_LONGEST_LABEL]}... {zlib.crc32(text.encode()):08x}"


def _describe(value: object, depth: int) -> str:
    """Works like repr, but without addresses and the order of sets, which differ between processes."""
    if not depth:
        return "..."
    inner = functools.partial(_describe, depth=depth - 1)
    if inspect.isfunction(value) and (value.__name__ == "<lambda>" or "<locals>" in value.__qualname__):
        return f"{value.__name__} {zlib.crc32(fingerprint(value).encode()):08x}"
    if inspect.isclass(value) or inspect.isroutine(value):
        return str(getattr(value, "__name__", type(value).__name__))
    if isinstance(value, functools.partial):
        return "partial" + inner((value.func, *value.args, value.keywords))
    if isinstance(value, dict):
        return "{" + ", ".join(f"{inner(key)}: {inner(one)}" for key, one in value.items()) + "}"
    if isinstance(value, (set, frozenset)):
        return "{" + ", ".join(sorted(map(inner, value))) + "}"
    if isinstance(value, (list, tuple)):
        return ("[{}]" if isinstance(value, list) else "({})").format(", ".join(map(inner, value)))
    if repr(value) == object.__repr__(value):
        # Trials may change the other attributes.
        arguments = inspect.signature(type(value).__init__).parameters
        shown = [f"{name}={inner(getattr(value, name))}" for name in arguments if hasattr(value, name)]
        return f"{type(value).__name__}({', '.join(shown)})"
    return " ".join(re.sub(r" at 0x[0-9a-fA-F]+", "", repr(value)).split())


def _copied(value: Any) -> Any:
    """Copies containers and arrays, so that a trial that changes one does not change the choice."""
    if type(value) is tuple:
        items = tuple(map(_copied, value))
        return value if all(new is old for new, old in zip(items, value)) else items
    if type(value) is list:
        return list(map(_copied, value))
    if type(value) is dict:
        return {key: _copied(one) for key, one in value.items()}
    return copy.copy(value) if isinstance(value, (list, dict, set)) or type(value).__name__ == "ndarray" else value
