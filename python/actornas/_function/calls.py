"""Calls the function of search() for each trial, in whichever process runs it."""

from __future__ import annotations

import contextlib
import math
import os
import sys
import traceback
from collections.abc import Callable, Mapping
from typing import Any, TextIO, cast

from .._client.choice_encoding import DeclaredChoices
from .._client.diagnostics import Notes
from .._client.wording import counted
from .._runtime.trial import Current, TrialEnded, mark, report, trials
from .exits import requests_to_end


class Calls:
    """A function, with all that a process needs to run its trials."""

    def __init__(
        self, function: Callable[..., object], keys: Mapping[str, Any], declared: DeclaredChoices, notes: Notes
    ) -> None:
        self.function = function
        self.notes = notes
        self._declared = declared
        goals = list(keys.get("objectives", ()))
        wanted = [*goals, *keys.get("constraints", ())]
        self._objectives = [one["name"] for one in goals if not one.get("pattern")] or ["loss"]
        self._needed = {one.get("name") for one in wanted if not one.get("pattern")}
        # Early stopping needs a printed first objective at once. Other printed numbers can wait for the end.
        self._reads_prints = bool(keys.get("evaluation.step-pattern") or (goals and goals[0].get("pattern")))
        self.has_patterns = self._reads_prints or any(one.get("pattern") for one in wanted)

    def environment(self, given: Mapping[str, str]) -> dict[str, str]:
        """Returns the variables of a fresh process, from those that nas has set."""
        return dict(given)

    def works_in_forks(self) -> bool:
        """Whether forks of this process may replace fresh ones. Only its user knows that of a function."""
        return True

    def run(self, out: TextIO, err: TextIO, before_work: Callable[[], None] = lambda: None) -> int:
        """Returns the exit code that a program would have. What `before_work` prints or raises belongs to no trial."""
        Current.streams, Current.decode, Current.holds = (out, err), self._declared.decode, not self._reads_prints
        waiting = trials()
        while True:
            try:
                choices = next(waiting, None)
            except Exception as error:  # noqa: BLE001 - nas repeats the trial
                return self.failed(error, err)
            if choices is None:
                return 0
            before_work()
            try:
                with contextlib.suppress(TrialEnded), contextlib.ExitStack() as stack:
                    if self.has_patterns and sys.stdout is not out:
                        stack.enter_context(contextlib.redirect_stdout(cast(TextIO, _Tee(sys.stdout, out))))
                        stack.enter_context(contextlib.redirect_stderr(cast(TextIO, _Tee(sys.stderr, err))))
                    self._call(choices, out, err)
            except Exception as error:  # noqa: BLE001 - any failure of the user's function is that of one trial
                with contextlib.suppress(OSError):
                    _tell("raise", out)
                return self.failed(error, err)

    def failed(self, error: Exception, err: TextIO) -> int:
        """Shows the exception that is being handled to nas and to the caller. Returns the exit code."""
        with contextlib.suppress(OSError):
            traceback.print_exc(file=err)
            self.notes.add_exception(error)
        return 1

    def _call(self, choices: dict[str, Any], out: TextIO, err: TextIO) -> None:
        Current.reported = {}
        _tell("hold" if Current.holds else "read", out, err)
        try:
            result = self._named(self._result(choices))
        except Exception as error:
            if not isinstance(error, getattr(sys.modules.get("optuna"), "TrialPruned", ())):
                raise
            _tell("prune", out)
            return
        given = {**Current.reported, **result}
        for name in self._needed & given.keys():
            if isinstance(given[name], str):
                raise TypeError(f"{name} is {given[name]!r:.80}. It must be a number, or a tensor with one element.")
        first = given.get(self._objectives[0])
        is_invalid = isinstance(first, float) and not math.isfinite(first)
        lacks_numbers = Current.holds and not is_invalid and (not given or self._needed - given.keys())
        if lacks_numbers and (self.has_patterns or sys.stdout is out):
            _tell("release", out, err)
            result = given if self.has_patterns else result  # the reports must follow the released lines
            self.notes.add_warning(
                "The function neither returned nor reported all objectives and constraints, so nas read its output. "
                "With one worker and no pattern, such a trial fails. Return the numbers, or give them a pattern."
            )
        elif self.has_patterns:
            _tell("match", out, err)
        if result:
            report(result)

    def _result(self, choices: dict[str, Any]) -> object:
        """Calls the function. As for a program, an exit with the code 0 is a normal end."""
        process = os.getpid()
        with requests_to_end() as is_requested:
            try:
                return self.function(choices)
            except SystemExit as end:
                if is_requested() or os.getpid() != process:
                    raise
                if end.code in (None, 0) and (Current.reported or self.has_patterns):
                    return None
                error = RuntimeError(f"The function called sys.exit({end.code!r})")
                raise error.with_traceback(end.__traceback__) from end.__context__

    def _named(self, result: Any) -> Mapping[str, Any]:
        if isinstance(result, Mapping):
            return result
        if isinstance(result, (tuple, list)):
            if len(result) != len(self._objectives):
                values = counted(len(result), "value")
                raise ValueError(f"The function returned {values} for the objectives {self._objectives}.")
            return dict(zip(self._objectives, result))
        return {} if result is None else {self._objectives[0]: result}


def _tell(word: str, *streams: TextIO) -> None:
    for stream in streams:
        stream.write(mark(word))
        stream.flush()


class _Tee:
    """A stream of the caller that also writes to the trial's."""

    def __init__(self, own: TextIO, trial: TextIO) -> None:
        self._own = own
        self._trial = trial

    def write(self, text: str) -> int:
        with contextlib.suppress(OSError, ValueError):  # a logger may keep this stream after the search
            self._trial.write(text)
        return self._own.write(text)

    def __getattr__(self, name: str) -> object:
        return getattr(self._own, name)
