"""Turns the results that the user already has into entries of start-with."""

from __future__ import annotations

import json
import math
import numbers
import os
import re
import statistics
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from . import tables
from .diagnostics import warn
from .launcher import ConfigurationError
from .ranges import nearest_step

Row = Mapping[str, Any]

_NAMED_ROWS, _NAMED_REASONS = 5, 8
_INCOMPLETE = ("pruned", "fail", "running", "waiting", "stopped", "failed")
_PARAMETERS = ("params_", "param_")
_OPTUNAS_CONSTRAINTS = "system_attrs_constraints"
_INDICES = ("", "Unnamed: 0")
_COLUMNS_OF_NAS = "trial state feasible pareto started duration_seconds worker failure confirms invalid code"


class _Misfit(Exception):
    """A row does not fit the search."""


def entries(results: Any, keys: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Returns an entry for each architecture that fits, and warns of the other rows."""
    reader = _Reader(keys)
    rows = reader.rows(results)
    found: dict[str, tuple[dict[str, Any], list[dict[str, float]]]] = {}
    misfits: dict[str, list[str]] = {}
    for place, row in rows.items():
        try:
            measured, choices = reader.numbers(row), reader.choices(row)
            # nas keeps six digits of a real number.
            key = repr([(name, f"{one:.5e}" if isinstance(one, float) else one) for name, one in choices.items()])
            found.setdefault(key, (choices, []))[1].append(measured)
        except _Misfit as misfit:
            reason, *value = misfit.args
            misfits.setdefault(reason, []).append(place + "".join(f" ({one!r:.40})" for one in value))
    reasons = " ".join(
        f"{reason}: {', '.join(places[:_NAMED_ROWS])}"
        + (f" and {len(places) - _NAMED_ROWS} more." if len(places) > _NAMED_ROWS else ".")
        for reason, places in list(misfits.items())[:_NAMED_REASONS]
    )
    if not found:
        wanted = [*dict.fromkeys(one["name"] for one in keys["search-space.decisions"]), *reader.wanted]
        raise ConfigurationError(
            f"results has no row that fits the search. {reasons or 'It is empty.'} The decisions, objectives and "
            f"constraints are {wanted}, and its columns are {list(next(iter(rows.values()), ()))!r:.400}."
        )
    if misfits:
        warn(f"{sum(map(len, misfits.values()))} of {len(rows)} earlier results are left out. {reasons}")
    for doubt in reader.doubts(results, list(rows.values())):
        warn(doubt)
    return [
        {**choices, "nas": {"result": {name: statistics.fmean(one[name] for one in own) for name in reader.wanted}}}
        for choices, own in found.values()
    ]


class _Reader:
    def __init__(self, keys: Mapping[str, Any]) -> None:
        objectives = keys.get("objectives") or [{"name": "loss", "goal": "min"}]
        self._has_goals = bool(keys.get("objectives"))
        self.goals = [one.get("goal", "min") for one in objectives]
        self.wanted = list(dict.fromkeys(str(one["name"]) for one in [*objectives, *keys.get("constraints", ())]))
        self._limits: Sequence[Row] = keys.get("constraints", ())
        self._inactive: set[str] = set()
        self._readmitted = False
        self._decisions: Sequence[Row] = keys["search-space.decisions"]
        for one in self._decisions:
            is_range = all(isinstance(one.get(end), numbers.Real) for end in ("min", "max"))
            is_range = is_range and one["min"] <= one["max"]
            if "name" not in one or not (isinstance(one["choices"], Iterable) if "choices" in one else is_range):
                raise ConfigurationError(
                    f"The space has the decision {one!r:.200}. It needs a name, and a list of choices or the numbers "
                    "min and max, of which min is the lower."
                )

    def rows(self, results: Any) -> dict[str, Row]:
        if isinstance(results, (str, os.PathLike)):
            return dict(tables.read(Path(results), self._matches))
        if type(results).__module__.startswith("optuna.study"):
            return self._of_study(results)
        if hasattr(results, "columns") and hasattr(results, "index"):
            return {f"row {place}": row for place, row in enumerate(results.to_dict("records"))}
        if isinstance(results, Sequence) and all(isinstance(row, Mapping) for row in results):
            return {f"row {place}": row for place, row in enumerate(results)}
        raise ConfigurationError(
            f"results is {results!r:.80}. It must be an Optuna study, a data frame, a list of dicts or a CSV file."
        )

    def _of_study(self, study: Any) -> dict[str, Row]:
        objectives, names = self.wanted[: len(self.goals)], study.metric_names or []
        if set(names) != set(objectives):
            if any(name in objectives and name != ours for name, ours in zip(names, objectives)):
                raise ConfigurationError(
                    f"results is a study with the objectives {names}, but the search has {objectives}. "
                    "Give objectives with the names or in the order of the study."
                )
            names = objectives
        goals = [one.name.lower()[:3] for one in study.directions]
        if len(goals) != len(names) or dict(zip(names, goals)) != dict(zip(objectives, self.goals)):
            raise ConfigurationError(
                f"results is a study with the goals {goals}, but the search has {self.goals}. "
                'Give objectives in the order of the study, as in objectives={"accuracy": "max"}.'
            )
        return {
            f"trial {one.number}": {
                **one.user_attrs,
                **{f"params_{name}": value for name, value in one.params.items()},
                **dict(zip(names, one.values or ())),
                "state": one.state.name,
                _OPTUNAS_CONSTRAINTS: None,
                **{f"system_attrs_{name}": value for name, value in one.system_attrs.items() if "constraints" in name},
            }
            for one in study.get_trials(deepcopy=False)
        }

    def _matches(self, fields: list[str]) -> int:
        """Counts the columns of a possible header that the search needs."""
        names = [_columns(one["name"]) for one in self._decisions] + [self._numbers(one) for one in self.wanted]
        return sum(not set(own).isdisjoint(fields) for own in names)

    def _numbers(self, name: str) -> list[str]:
        """Returns the columns that may have a number. Optuna's `value` needs a stated goal."""
        columns = [f"result_{name}", name, f"values_{name}", f"value_{name}", f"user_attrs_{name}"]
        place = self.wanted.index(name)
        is_objective = self._has_goals and place < len(self.goals)
        return columns + [f"values_{place}", *["value"] * (len(self.goals) == 1)] * is_objective

    def numbers(self, row: Row) -> dict[str, float]:
        if not row:
            raise _Misfit("More fields than the header has")
        is_decision = any(one["name"] == "state" for one in self._decisions)
        if not is_decision and str(row.get("state")).lower().removeprefix("trialstate.") in _INCOMPLETE:
            raise _Misfit("Not complete")
        found = {}
        for name in self.wanted:
            if not self._has_goals and name not in row and "value" in row:
                raise _Misfit('The column value needs a goal, as in objectives={"accuracy": "max"}')
            value = _first(row, self._numbers(name))
            if (number := _number(value)) is None:
                raise _Misfit(f"No number for {name}", *[value] * (not _is_empty(value)))
            found[name] = number
        if any(_violates(row[column]) for column in _constraints(row)) and self._accepts(found):
            raise _Misfit("Infeasible by Optuna's constraints")
        self._readmitted |= str(row.get("feasible")).lower() == "false" and self._accepts(found)
        return found

    def _accepts(self, numbers: Mapping[str, float]) -> bool:
        return all(
            one.get("min", -math.inf) <= numbers[one["name"]] <= one.get("max", math.inf) for one in self._limits
        )

    def doubts(self, results: Any, rows: Sequence[Row]) -> Iterator[str]:
        """Names what the results had, and the search lacks."""
        if others := self._other_settings(results, rows):
            yield (
                f"results has {others!r:.300}, which the space lacks. If your function sets one of them differently, "
                "the best result may be one that it cannot give. Then pass only the rows that have its values."
            )
        if self._inactive:
            yield (
                f"results has values of {sorted(self._inactive)} in rows where the space has no such decision. If they "
                "have mattered, the best result may be one that your function cannot give. Then leave these rows out."
            )
        if self._limits and self._readmitted:
            yield "results has rows that were not feasible, but meet these constraints. One of them may be the best."
        marks = (row.get(column) for row in rows for column in (*_constraints(row), "feasible"))
        if not self._limits and not all(map(_is_empty, marks)):
            yield (
                "results comes from a search with constraints, and this search has none. To keep them, let the "
                'function return their numbers, and pass them as in constraints={"params": {"max": 1e6}}.'
            )

    def _other_settings(self, results: Any, rows: Sequence[Row]) -> list[str]:
        """Without a prefix, a setting looks like a further number. So each other column with a value is named."""
        own = {column for one in self._decisions for column in _columns(one["name"])}
        if decisions := getattr(results, "_shown", {}).get("decisions") if isinstance(results, list) else None:
            return list(dict.fromkeys(one["name"] for one in decisions if one["name"] not in own))
        columns = list(dict.fromkeys(str(column) for row in rows for column in row))
        marked = [column for column in columns if column.startswith(_PARAMETERS)]
        has_marks = not own.isdisjoint(marked)
        own.update([*_COLUMNS_OF_NAS.split(), *_constraints(columns), *_INDICES], *map(self._numbers, self.wanted))
        if has_marks:
            return [column.partition("_")[2] for column in marked if column not in own]
        return [one for one in columns if one not in own and not all(_is_empty(row.get(one)) for row in rows)]

    def choices(self, row: Row) -> dict[str, Any]:
        chosen: dict[str, Any] = {}
        for decision in _conditions_first(self._decisions):
            name = decision["name"]
            if _holds(decision.get("when", {}), chosen):
                if not any(column in row for column in _columns(name)):
                    raise _Misfit(f"No value for {name}")
                chosen[name] = _choice(decision, _first(row, _columns(name)))
        names = {one["name"] for one in self._decisions} - chosen.keys()
        self._inactive.update(name for name in names if not _is_empty(_first(row, _columns(name))))
        return chosen


def _conditions_first(decisions: Sequence[Row]) -> Iterator[Row]:
    """Yields each decision after those that its condition names. nas rejects a cycle."""

    def named(when: Any) -> set[str]:
        return set(when) if isinstance(when, Mapping) else set().union(*map(named, when))

    waiting = list(decisions)
    while waiting:
        names = {one["name"] for one in waiting}
        yield waiting.pop(next((n for n, one in enumerate(waiting) if not named(one.get("when", {})) & names), 0))


def _constraints(columns: Collection[str]) -> list[str]:
    """Returns the columns of Optuna's constraints: one with a list, or since version 5 one for each name."""
    # trials_dataframe(attrs=[..., "constraints"]) has a shorter prefix, which another table may use otherwise.
    is_frame = _OPTUNAS_CONSTRAINTS not in columns and any(str(one).startswith("params_") for one in columns)
    prefixes = (f"{_OPTUNAS_CONSTRAINTS}:", *["constraints_"] * is_frame)
    return [one for one in columns if one == _OPTUNAS_CONSTRAINTS or str(one).startswith(prefixes)]


def _violates(constraints: Any) -> bool:
    """Optuna's constraints are violated above 0. A file has them as a text."""
    if isinstance(constraints, tables.Cell) and constraints.number is not None:
        constraints = constraints.number
    if isinstance(constraints, numbers.Real):
        return float(constraints) > 0
    if isinstance(constraints, str):
        constraints = re.findall(r"(?<![\w.])-?(?:\d+\.?\d*(?:e[-+]?\d+)?|inf)", constraints)
    return isinstance(constraints, Iterable) and any(float(one) > 0 for one in constraints)


def _columns(name: str) -> list[str]:
    return [f"params_{name}", f"param_{name}", f"choice_{name}", name]


def _first(row: Row, columns: Iterable[str]) -> Any:
    return next((row[column] for column in columns if column in row), None)


def _is_empty(value: Any) -> bool:
    return value is None or (isinstance(value, (str, float)) and str(value) in ("", "nan")) or repr(value) == "<NA>"


def _number(value: Any) -> float | None:
    if isinstance(value, tables.Cell):
        value = value.number
    return float(value) if isinstance(value, numbers.Real) and math.isfinite(value) else None


def _holds(when: Any, chosen: Mapping[str, Any]) -> bool:
    """Whether the condition of a decision holds. Of a list of conditions, one must."""
    if not isinstance(when, Mapping):
        return any(_holds(one, chosen) for one in when)

    def accepts(wanted: Any, value: Any) -> bool:
        if isinstance(wanted, Mapping) and wanted.keys() <= {"min", "max"}:
            return bool(wanted.get("min", -math.inf) <= value <= wanted.get("max", math.inf))
        return bool(wanted == value) or (
            isinstance(wanted, (list, tuple, range)) and any(accepts(w, value) for w in wanted)
        )

    return all(name in chosen and accepts(wanted, chosen[name]) for name, wanted in when.items())


def _choice(decision: Row, value: Any) -> Any:
    """Returns the value of a decision that a cell means."""
    number = _number(value)
    if "choices" in decision:
        choices = decision["choices"]
        listed = choices.tolist() if hasattr(choices, "tolist") else list(choices)
        matching = [one for one in listed if type(one) is type(value) and one == value]
        for one in matching or [one for one in listed if _means(value, number, one)]:
            return one
    elif number is not None and decision["min"] <= number <= decision["max"]:
        is_integer = all(isinstance(decision.get(key, 1), numbers.Integral) for key in ("min", "max", "step"))
        step = decision.get("step", int(is_integer))
        exact = nearest_step(decision["min"], decision["max"], step, number) if step else number
        if not step or abs(exact - number) <= 1e-6 * abs(step):
            return int(exact) if is_integer else float(exact)
        if is_integer and number % 1:
            raise _Misfit(f"{decision['name']} takes only integers, because its min and max are integers", value)
    if _is_empty(value):
        raise _Misfit(f"No value for {decision['name']}")
    raise _Misfit(f"{decision['name']} is outside the space", value)


def _means(value: Any, number: float | None, choice: Any) -> bool:
    """A file has texts, and a data frame turns integers into floats and None into NaN."""
    if choice is None:
        return _is_empty(value) or value in ("None", "null")
    if isinstance(choice, bool):
        return str(value).lower() == str(choice).lower() or number == choice
    if isinstance(choice, numbers.Real):
        return number is not None and math.isclose(number, choice, rel_tol=1e-12)
    forms = {str(choice), getattr(choice, "__name__", None), json.dumps(choice, default=str)}
    return str(value).replace(" ", "") in {form.replace(" ", "") for form in forms if form}
