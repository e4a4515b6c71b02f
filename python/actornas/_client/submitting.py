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

from . import configuration, inputs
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
from .results import Trials, load, warn_of_stored, with_last_failure

# Exit codes of nas.
_FAILED, _MISSING, _REJECTED, _STOPPED = 5, 7, 11, 12
# A stopped search needs a moment to end.
_REMOVALS = 3
_OPEN = ("queued", "running", "paused")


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
    if not given and inputs.changed(str(keys.get(inputs.KEY, "")), shown.get("job", "")):
        state = None
    if state and inputs.KEY in keys:  # this must come before a pause ends
        keys = dict(keys)
        has_results = shown["best"] is not None
        if state != "failed" or (given and has_results):
            inputs.require_same(str(keys.pop(inputs.KEY)), shown.get("job", ""), f"{name} at {cluster}")
    if state in (None, "failed"):
        begins()
    if not given and state in (None, "failed"):
        name, state = stem + secrets.token_hex(3), None
        awaited.write_text(name, encoding="utf-8")
    if new and not state:
        keys = {**new, **keys}
    if state and not quiet:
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


def hashes_of_files(keys: Mapping[str, object]) -> dict[str, str]:
    """Asks nas for the hashes of the script and of the files that a search names."""
    with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
        file = Path(scratch, "search.conf")
        file.write_text(configuration.hocon(keys), encoding="utf-8")
        printed = call("run", "--print-inputs", f"--config={file}")
    return {} if printed.returncode else dict(json.loads(printed.stdout))  # the submit says what is wrong


def require_reachable(cluster: str) -> None:
    _shown(cluster, secrets.token_hex(8))


def discard(cluster: str, name: str) -> None:
    """Deletes a search, if the cluster has it. One that is still open is stopped first."""
    for _ in range(_REMOVALS):
        if call("rm", "--yes", f"--core={cluster}", "--", name).returncode in (0, _MISSING):
            return
        call("stop", f"--core={cluster}", name)
    warn(f"The search {name} at {cluster} is no longer needed, but cannot be deleted. Use nas rm.")


def status_of(cluster: str) -> tuple[list[str], bool]:
    """Returns the device of each worker that a cluster has now, and whether a search is open."""
    status = json.loads(checked(call("status", "--json", f"--core={cluster}")).stdout)
    nodes = (node for node in status["nodes"] if node["reachable"] and not node["draining"])
    is_busy = any(search["stage"] in ("starting", "broken", *_OPEN) for search in status["searches"])
    return [device for node in nodes for device in node["devices"]], is_busy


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
