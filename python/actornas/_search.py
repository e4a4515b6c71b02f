"""Starts or continues a search from Python."""

from __future__ import annotations

import contextlib
import functools
import json
import os
import re
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from pathlib import Path
from typing import Any, TypeVar

from ._client import configuration, earlier_results, inputs, submitting
from ._client.choice_encoding import DeclaredChoices
from ._client.diagnostics import Notes, warn
from ._client.feasibility import require_feasible
from ._client.launcher import (
    ConfigurationError,
    NasProcess,
    SearchError,
    wrong_argument,
)
from ._client.nas_warnings import NasWarnings
from ._client.progress import Progress
from ._client.results import (
    Trials,
    concluded,
    load,
    warn_of_stored,
    with_last_failure,
)
from ._client.status_line import in_notebook
from ._function.calls import Calls
from ._function.reading import require_read
from ._function.server import COMMAND, FunctionServer
from ._strategy.given import StrategyServer, strategy_keys

# The path of a socket has at most 104 bytes.
_LONGEST_FOLDER = 70
_Result = TypeVar("_Result")


class _NotContinuedError(ConfigurationError):
    """nas does not continue a run with this call, and has left it as it was."""


def search(
    objective: Callable[[dict[str, Any]], object] | str | Sequence[str | os.PathLike[str]],
    space: Mapping[str, object] | Sequence[Mapping[str, object]],
    *,
    evaluations: int | None = None,
    time: str | float | timedelta | None = None,
    target: float | None = None,
    patience: int | None = None,
    confirmations: int | None = None,
    epochs: int | None = None,
    objectives: Mapping[str, str | Mapping[str, object]] | None = None,
    constraints: Mapping[str, Mapping[str, object]] | None = None,
    early_stopping: int | None = None,
    results: Any = None,
    supernet: bool = False,
    workers: int | None = None,
    strategy: object = None,
    seed: int | None = None,
    name: str | None = None,
    settings: Mapping[str, object] | None = None,
    quiet: bool = False,
    cluster: str | None = None,
) -> Trials:
    """Runs a search, and returns its trials. After Ctrl-C or a crash, the same call continues it.

    Args:
        objective: A command, or a function that takes the choices and returns a loss or a dict of numbers.
        space: The decisions, as in `{"units": [8, 16], "lr": {"min": 1e-4, "max": 1.0, "log": True}}`. A decision may
            also be a distribution of Optuna or SciPy.
        evaluations: The budget of trials.
        time: The budget of time, in seconds or as in `"2h"`.
        target: The value of the first objective that ends the search.
        patience: How many trials without an improvement end the search.
        confirmations: How many trials at the end of the budget repeat the best architectures.
        epochs: The length of a supernet's search.
        objectives: The numbers that count, as in `{"accuracy": "max"}` or `{"top1": {"goal": "max", "pattern": p}}`.
        constraints: Their limits, as in `{"params": {"max": 1e6}}`. Each may have a `"pattern"` and a `"unit"`.
        early_stopping: The step at which trials are first compared. The best third go on.
        results: Earlier results, which are not trained again: an Optuna study, a data frame, a list of dicts, or the
            path of a CSV file. `evaluations` counts only the new trials.
        supernet: Whether the command calls `actornas.supernet`.
        workers: How many trials run at once. With more than one, a function runs in fresh processes.
        strategy: How architectures are chosen: a text such as `"random"` or `"my_method.py:propose"`, a function or
            class of your own, or a sampler of Optuna. See docs/own-strategy.md.
        seed: The seed of the search.
        name: The run's folder in `runs/`. An existing run is continued, if it has the same inputs.
        settings: Any other keys, as in `{"evaluation.timeout": "2h"}`.
        quiet: Whether to print nothing but warnings.
        cluster: The address of a core node that runs the command, as in `"http://lab:8558"`. NAS_TOKEN has its token.

    Raises:
        ConfigurationError: An argument is wrong.
        SearchError: The search has failed, or no trial meets the constraints.
    """
    keys: dict[str, Any] = {"evaluation.kind": "supernet" if supernet else "command"}
    if callable(objective):
        keys |= {"evaluation.keep-alive": True, "evaluation.working-directory": "start", "workers.count": 1}
    if any(limit is not None for limit in (evaluations, time, target, patience)):
        # replaces the whole budget of an earlier call
        keys |= {"budget.evaluations": 0, "budget.time": 0, "budget.target": "none"}
        keys |= {"budget.patience": 0, "budget.confirmations": 0}
    given = {
        "evaluation.command": COMMAND if callable(objective) else objective,
        "search-space.decisions": configuration.decisions(space),
        "objectives": configuration.goals(objectives) if objectives else None,
        "constraints": configuration.limits(constraints) if constraints else None,
        "budget.evaluations": evaluations,
        "budget.time": timedelta(seconds=time) if isinstance(time, (int, float)) else time,
        "budget.target": target,
        "budget.patience": patience,
        "budget.confirmations": confirmations,
        "search.epochs": epochs,
        "evaluation.compare-from-step": int(early_stopping) if isinstance(early_stopping, bool) else early_stopping,
        "workers.count": workers,
        **strategy_keys(strategy),
        "run.seed": seed,
        "run.id": name,
    }
    keys |= configuration.flat(settings or {}) | {key: value for key, value in given.items() if value is not None}
    if not space:
        raise ConfigurationError('The space is empty. It must be like {"units": [8, 16]}.')
    if callable(objective) and keys["evaluation.kind"] != "command":
        raise ConfigurationError('A supernet needs a command, such as [sys.executable, "net.py"], not a function.')
    if results is not None:
        keys |= _with_results(results, keys)
    declared = DeclaredChoices()
    own = None if isinstance(strategy, str) else strategy
    if cluster is not None:
        if own is not None:
            raise ConfigurationError(
                'On a cluster, a strategy must be in a file or module. Name it as in strategy="my_method.py:propose".'
            )
        if callable(objective):
            raise ConfigurationError(
                "A function cannot run on a cluster. Put it into a script that calls actornas.choices() and "
                'actornas.report(), and give a command such as ["python3", "train.py"].'
            )
        given_name = str(keys.pop("run.id", None) or "")
        known = inputs.Inputs({})
        stem = _stem(objective, known, {**keys, "cluster": cluster})  # the trials may create files that it names
        known.hashes |= submitting.hashes_of_files(keys)
        keys[inputs.KEY] = known.text()
        trials = submitting.search(cluster, keys, given_name, stem, quiet)
        return require_feasible(concluded(trials, declared, NasWarnings()), cluster)
    known = inputs.Inputs({"the function": objective, **_defined_choices(keys)} if callable(objective) else {})
    if callable(objective):
        keys = declared.encode(keys)
        require_read(objective, keys["search-space.decisions"])
        if keys["workers.count"] == 1 and (gpu := further_gpu(keys)):
            warn(
                f"workers.devices names gpu:{gpu}, but one worker runs the function in this process, which sees all "
                f'GPUs. So "cuda" is the first one. Use "cuda:{gpu}", or set CUDA_VISIBLE_DEVICES before Python starts.'
            )
    runs = Path(keys.get("run.directory", "runs")).absolute()
    given_name = str(keys.pop("run.id", None) or "")
    stem = _stem(objective, known, keys)
    keys[inputs.KEY] = known.text()
    calls = functools.partial(Calls, objective, keys, declared) if callable(objective) else None

    def search_in(folder: Path) -> Trials:
        trials, raised = run(calls, keys, runs, folder, quiet, own)
        return require_feasible(concluded(trials, declared, raised))

    try:
        with known.in_use():
            return in_folder(runs, given_name, stem, search_in)
    except KeyboardInterrupt:
        if (callable(objective) or own is not None) and not quiet:
            print("To continue, repeat the call of search(). nas resume cannot run a function.", file=sys.stderr)
        raise


def _defined_choices(keys: Mapping[str, Any]) -> dict[str, object]:
    """Returns the functions and classes among the choices. A configuration has only their names."""
    decisions = keys["search-space.decisions"]
    listed = [one.get("choices") for one in decisions if isinstance(one, Mapping)]
    choices = [choice for some in listed if isinstance(some, (list, tuple)) for choice in some]
    names = [getattr(choice, "__name__", "") for choice in choices]
    return {f"the choice {name}": choice for name, choice in zip(names, choices) if str(name).isidentifier()}


def _with_results(results: Any, keys: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the keys that change if a search begins with earlier results. nas counts them as trials."""
    if not any(
        keys.get(f"budget.{part}", "none") not in (0, "none") for part in ("evaluations", "time", "target", "patience")
    ):
        raise ConfigurationError("A search with results needs a budget, as in evaluations=30.")
    entries = earlier_results.entries(results, keys)
    changed: dict[str, Any] = {"start-with": [*entries, *keys.get("start-with", ())]}
    if isinstance(count := keys.get("budget.evaluations"), int) and count > 0:
        changed["budget.evaluations"] = count + len(entries)
    return changed


def further_gpu(keys: Mapping[str, Any]) -> int | None:
    """Returns the number of the first worker's GPU, unless that is the first GPU or none."""
    named = re.match(r"\W*gpu:(\d+)", str(keys.get("workers.devices", "")))  # a text or a list
    return (named and int(named[1])) or None


def run(
    calls: Callable[[Notes], Calls] | None,
    keys: Mapping[str, Any],
    runs: Path,
    folder: Path,
    quiet: bool,
    strategy: object = None,
    shows_status: bool = False,
    apart: bool = False,
) -> tuple[Trials, NasWarnings]:
    """Starts or continues the search in a folder. `calls` serves its workers, unless it has a command of its own.

    With `shows_status`, a quiet search still shows how far it is. With `apart`, even one worker gets a process.
    """
    resumes = (folder / "config.conf").exists()
    history = folder / "history.jsonl"
    if resumes and not quiet:
        count = history.read_bytes().count(b"\n") if history.exists() else 0
        print(f"continuing the search in {folder}, old trials: {count}", file=sys.stderr)
    with contextlib.ExitStack() as stack:
        parent = None if len(os.fsencode(tempfile.gettempdir())) <= _LONGEST_FOLDER else "/tmp"
        scratch = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="actornas-", dir=parent)))
        file = scratch / "search.conf"
        file.write_text(configuration.hocon(keys), encoding="utf-8")
        server, notes = None, Notes(scratch, quiet)
        in_processes = apart or keys.get("workers.count") != 1
        if calls:
            server = FunctionServer(calls(notes), scratch, in_processes)
            stack.callback(server.close)
        which = f"--resume={folder}" if resumes else f"--run-id={os.path.relpath(folder, runs)}"
        reason = scratch / "reason"
        reason.touch()
        variables = {"NAS_REASON_FILE": str(reason), "NAS_CALLER_WARNS": "1", **(server.variables if server else {})}
        variables["NAS_PYTHON"] = os.environ.get("NAS_PYTHON") or sys.executable
        proposer = None if strategy is None else StrategyServer(strategy, scratch / "s")
        if proposer:
            stack.callback(proposer.close)
            variables |= proposer.variables
        raised = NasWarnings(folder / "logs/local.jsonl")
        hides_log = quiet or (keys.get("evaluation.kind") == "command" and in_notebook())
        shown = scratch / "trials.json"  # saves a start of Java
        arguments = ["run", which, f"--config={file}", f"--trials-file={shown}"]
        nas = NasProcess(arguments, variables, scratch, hides_log, raised)
        stack.callback(nas.close)
        if proposer:
            proposer.start(nas)
        if shows_status or not quiet:
            # A line that is redrawn would run into what the user's code prints in this process.
            may_print = bool(proposer or (server and not in_processes))
            nas.show_progress(Progress(folder, keys), stays=not quiet and (may_print or in_notebook()))
        if server:
            server.serve(nas)
        try:
            nas.wait()
        except ConfigurationError as error:
            cause = reason.read_text(encoding="utf-8").strip()
            if resumes and cause == "configuration":
                raise _NotContinuedError(str(wrong_argument(error, file))) from None
            if cause != "complete":
                raise wrong_argument(error, file) from None
            warn_of_stored(f"in {folder}")
        except SearchError as error:
            message = str(error).replace("nas resume RUN --config FILE", f"search(..., name={folder.name!r})")
            raise SearchError("\n".join([with_last_failure(message, folder), *notes.tracebacks[-1:]])) from None
        if quiet:
            for text in notes.tracebacks:
                warn(text)
        return Trials(json.loads(shown.read_bytes())) if shown.exists() else load(folder), raised


def _stem(objective: object, known: inputs.Inputs, keys: Mapping[str, object]) -> str:
    fixed = dict(keys)
    if isinstance(bounds := fixed.get("constraints"), list):  # a continued search may bring other estimates
        fixed["constraints"] = [{**one, "estimate": []} if "estimate" in one else one for one in bounds]
    label = re.sub(r"[^A-Za-z0-9]+", "-", getattr(objective, "__name__", "")).strip("-")[:30] or "search"
    return known.stem(label, fixed)


def in_folder(runs: Path, name: str, stem: str, search_in: Callable[[Path], _Result]) -> _Result:
    """Searches in the named run. Without a name, it continues the interrupted run of the same call, or begins anew."""
    if name:
        try:
            return search_in(runs / name)
        except _NotContinuedError as error:
            raise ConfigurationError(str(error)) from None
    numbers = [one.name.removeprefix(stem) for one in runs.glob(stem + "*")]
    last = max((int(number) for number in numbers if number.isdecimal()), default=0)
    if last and _is_unfinished(runs / f"{stem}{last}"):
        with contextlib.suppress(_NotContinuedError):  # only nas sees whether a file has changed
            return search_in(runs / f"{stem}{last}")
    return search_in(runs / f"{stem}{last + 1}")


def _is_unfinished(folder: Path) -> bool:
    try:
        return load(folder).state == "unfinished"
    except SearchError:
        return False
