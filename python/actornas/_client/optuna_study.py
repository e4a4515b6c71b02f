"""Copies the trials of a search into an Optuna study."""

from __future__ import annotations

import importlib
import json
import warnings
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

_STATES = {"complete": "COMPLETE", "stopped": "PRUNED", "failed": "FAIL"}
# A run stores such a trial as invalid, and only this failure tells it from one whose result was NaN.
_PRUNED_AT_ONCE = "The program has pruned the trial before it had a result."


def study(shown: Mapping[str, Any], rows: Sequence[Mapping[str, Any]], storage: Any, name: str) -> Any:
    """Returns a new study. `shown` is the answer of `nas show --json`."""
    try:
        optuna = importlib.import_module("optuna")
    except ImportError as error:
        raise ImportError("to_optuna() needs the package optuna. Install it first.") from error
    objectives = [one["name"] for one in shown["objectives"]]
    directions = [one["goal"] + "imize" for one in shown["objectives"]]
    made = optuna.create_study(storage=storage, study_name=name, directions=directions)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", optuna.exceptions.ExperimentalWarning)
        made.set_metric_names(objectives)
    distributions = _distributions(optuna.distributions, shown)
    began = min((row["started"] for row in rows if row["started"]), default=None)  # for the given results
    for row, record in zip(rows, shown["records"]):
        values = [record["numbers"][one] for one in objectives]
        trial = optuna.trial.create_trial(
            state=optuna.trial.TrialState["PRUNED" if row["failure"] == _PRUNED_AT_ONCE else _STATES[row["state"]]],
            values=None if row["state"] == "failed" or None in values else values,
            params={key: _plain(value) for key, value in record["choices"].items()},
            distributions={key: distributions[key] for key in record["choices"]},
            intermediate_values=_steps(record["curve"]),
            user_attrs={
                **{key: value for key, value in record["numbers"].items() if key not in objectives},
                **{key: row[key] for key in ("trial", "failure") if row[key] is not None},
            },
            system_attrs={"constraints": [float(not row["feasible"])]} if "feasible" in row else {},
        )
        if started := row["started"] or began:
            trial.datetime_start = started.astimezone().replace(tzinfo=None)
            trial.datetime_complete = trial.datetime_start + timedelta(seconds=row["duration_seconds"] or 0)
        made.add_trial(trial)
    return made


def _plain(choice: Any) -> Any:
    return json.dumps(choice) if isinstance(choice, (list, dict)) else choice


def _steps(curve: list[list[float]]) -> dict[int, float]:
    """Optuna's steps are integers from 0. Any others are numbered."""
    are_integers = all(step >= 0 and step % 1 == 0 for step, _ in curve)
    return {int(step) if are_integers else place: value for place, (step, value) in enumerate(curve)}


def _distributions(kinds: Any, shown: Mapping[str, Any]) -> dict[str, Any]:
    """Optuna has one distribution for each name, so decisions that share a name are joined."""
    found = {}
    for name in dict.fromkeys(one["name"] for one in shown["decisions"]):
        own = [one for one in shown["decisions"] if one["name"] == name]
        if any("choices" in one for one in own):
            tried = (record["choices"][name] for record in shown["records"] if name in record["choices"])
            values = [*(choice for one in own for choice in one.get("choices", ())), *tried]
            found[name] = kinds.CategoricalDistribution(list(dict.fromkeys(map(_plain, values))))
            continue
        low, high = min(one["min"] for one in own), max(one["max"] for one in own)
        is_log = all(one["log"] for one in own)
        step = own[0]["step"] if len(own) == 1 and not is_log else 0
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", ".*not divisible")  # both then end at the last step
            if all(one["integer"] for one in own):
                found[name] = kinds.IntDistribution(int(low), int(high), log=is_log, step=int(step or 1))
            else:
                found[name] = kinds.FloatDistribution(float(low), float(high), log=is_log, step=step or None)
    return found
