"""Starts or continues a search on a cluster, and waits for its end."""

from __future__ import annotations

import contextlib
import functools
import json
import secrets
import sys
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from . import configuration
from .diagnostics import warn
from .launcher import (
    ConfigurationError,
    NasProcess,
    SearchError,
    call,
    checked,
    wrong_argument,
)
from .nas_warnings import NasWarnings
from .results import (
    Trials,
    load,
    warn_of_continued,
    warn_of_old_trials,
    warn_of_stored,
    with_last_failure,
)

# Exit codes of nas.
_FAILED, _MISSING, _REJECTED, _STOPPED = 5, 7, 11, 12
_OPEN = ("queued", "running", "paused")
_JOB = "run.job"


class StoppedError(SearchError):
    """The search has ended by nas stop."""

    _exit_code = _STOPPED


def search(
    cluster: str,
    keys: Mapping[str, object],
    given: str,
    stem: str,
    quiet: bool,
    new: Mapping[str, object] | None = None,
    shows_status: bool = False,
    raised: NasWarnings | None = None,
    begins: Callable[[], object] = lambda: None,
) -> Trials:
    """Runs the search with the given name, or else one whose name begins with the stem.

    A new one also gets `new`. `begins` runs before a search takes the files of this call.
    """
    for key in ("workers.count", "workers.devices", "run.directory"):
        if key in keys:
            raise ConfigurationError(f"{key} is {keys[key]!r}, but each node of a cluster sets it. Leave it out.")
    # The cluster cannot tell which search a call means: it may have ended meanwhile, or be a colleague's.
    awaited = Path(f".actornas-{stem}name").absolute()
    name = given or (awaited.read_text(encoding="utf-8") if awaited.exists() else "")
    shown = _shown(cluster, name) if name else {}
    state = shown.get("state")
    if state and state != "failed" and _JOB in keys:  # only a failed search gets the code of this call
        keys = dict(keys)
        _compare(str(keys.pop(_JOB)), shown.get("job", ""), stem, state, f"{name} at {cluster}", bool(given))
    if state in (None, "failed"):
        begins()
    if not given and state in (None, "failed"):
        name, state = stem + secrets.token_hex(3), None
        awaited.write_text(name, encoding="utf-8")
    if new and not state:
        keys = {**new, **keys}
    if state and not given:
        warn_of_old_trials(f"{name} at {cluster}", len(load(name, cluster=cluster)))
    elif state and not quiet:
        print(f"continuing the search {name} at {cluster}", file=sys.stderr)
    wait = functools.partial(_wait, cluster, name, quiet, shows_status, raised or NasWarnings())
    try:
        if state in _OPEN:  # its budget can change only after its end
            wait(["resume", name], None)
        command = ["resume", name] if state else ["submit", f"--run-id={name}"]
        has_run = wait(command, keys)
    except ConfigurationError:
        if not given and not state:
            awaited.unlink(missing_ok=True)
        raise
    trials = load(name, cluster=cluster)
    if not given:
        awaited.unlink(missing_ok=True)
    elif not has_run and state not in _OPEN:
        warn_of_stored(f"{name} at {cluster}")
    return trials


def _compare(job: str, stored: str, stem: str, state: str, search: str, is_named: bool) -> None:
    """Rejects a call that is not the search's own, before it can end a pause. A job is a stem and a digest of code."""
    if stored and not stored.startswith(stem):
        raise ConfigurationError(
            f"The search {search} has another model, other data or other arguments. Give this call another name."
        )
    if stored and stored != job and state == "paused":
        raise ConfigurationError(
            f"The search {search} is paused, and has other code or variables than this call. "
            "Give this call another name, or continue that search with nas resume."
        )
    if stored and stored != job:
        warn(
            f"The search {search} keeps its own code and variables, which differ from this call's. "
            "For yours, give the call a new name."
        )
    elif not stored and is_named and state != "finished":
        warn_of_continued(search)


def require_reachable(cluster: str) -> None:
    _shown(cluster, secrets.token_hex(8))


def _shown(cluster: str, name: str) -> dict[str, Any]:
    """Returns nothing if the cluster has no such search."""
    shown = call("show", "--json", f"--core={cluster}", "--", name)
    return {} if shown.returncode == _MISSING else dict(json.loads(checked(shown).stdout))


def _wait(
    cluster: str,
    name: str,
    quiet: bool,
    shows_status: bool,
    raised: NasWarnings,
    command: list[str],
    keys: Mapping[str, object] | None,
) -> bool:
    """Runs a command with --wait. Returns False if the search was complete before."""
    with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
        file, reason = Path(scratch, "search.conf"), Path(scratch, "reason")
        reason.touch()
        arguments = [*command, "--wait", f"--core={cluster}"]
        if keys:
            file.write_text(configuration.hocon(keys), encoding="utf-8")
            arguments.append(f"--config={file}")
        variables = {"NAS_REASON_FILE": str(reason), "NAS_CALLER_WARNS": "1"}
        nas = NasProcess(arguments, variables, Path(scratch), quiet, raised, may_draw=True)
        with contextlib.closing(nas):
            if shows_status:
                nas.show_awaited()
            try:
                nas.wait()
            except SearchError as error:
                if reason.read_text(encoding="utf-8").strip() == "complete":
                    return False
                if nas.exit_code() == _STOPPED:
                    raise StoppedError(f"A user has stopped the search {name}. Repeat the call to continue.") from None
                if nas.exit_code() == _FAILED:
                    status = json.loads(checked(call("status", "--json", f"--core={cluster}", name)).stdout)
                    raise SearchError(with_last_failure(status["message"], name, cluster)) from None
                if nas.exit_code() == _REJECTED or isinstance(error, ConfigurationError):
                    raise wrong_argument(error, file) from None
                raise
    return True
