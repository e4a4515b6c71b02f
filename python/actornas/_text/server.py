"""Runs nas serve as a child process, and sends it requests."""

from __future__ import annotations

import contextlib
import http.client
import json
import os
import secrets
import signal
import subprocess
import tempfile
import weakref
from collections.abc import Mapping
from pathlib import Path
from typing import IO, Any
from urllib.parse import urlsplit

from .._client.configuration import as_json
from .._client.launcher import (
    ConfigurationError,
    SearchError,
    close_in_forks,
    failure,
    find,
)

# The only client is the owner, so the limits are far above those of a shared server.
_LIMITS = ("--max-request-bytes=268435456", "--max-tokens=10000000")
_END_SECONDS = 5


class Server:
    """Ends with close(), when it is no longer referenced, or with this process, whose end closes its input."""

    def __init__(self, folder: Path) -> None:
        command = [find(), "serve", str(folder), "--port=0", "--json", "--until-input-ends", *_LIMITS]
        self._key, self._owner = secrets.token_hex(24), os.getpid()
        self._log = tempfile.TemporaryFile()  # noqa: SIM115 - _end closes it
        # In a session of its own, the server outlives a Ctrl-C that interrupts a request.
        self._process = subprocess.Popen(
            command,
            env={**os.environ, "NAS_API_KEY": self._key},
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._log,
            start_new_session=True,
        )
        close_in_forks(self._process)
        self.close = weakref.finalize(self, _end, self._process, self._log, self._owner)
        try:
            # the JVM prints its own warnings here too
            line = next((line for line in self._process.stdout or () if line.startswith(b"{")), None)
            if line is None:
                raise failure(self._process.wait(), self._printed())
        except BaseException:
            self.close()
            raise
        serving = json.loads(line)
        self._address, self._name = urlsplit(serving["url"]).netloc, serving["model"]

    def runs(self) -> bool:
        """Whether this process can use the server. A fork needs its own."""
        return self._owner == os.getpid() and self._process.poll() is None

    def post(self, route: str, request: Mapping[str, object]) -> dict[str, Any]:
        """Sends the values that are not None. Unlike urllib, http.client uses no proxy."""
        body = as_json({"model": self._name} | {key: value for key, value in request.items() if value is not None})
        headers = {"Authorization": f"Bearer {self._key}", "Content-Type": "application/json"}
        with contextlib.closing(http.client.HTTPConnection(self._address)) as connection:
            try:
                connection.request("POST", f"/v1/{route}", body.encode(), headers)
                response = connection.getresponse()
                answer: dict[str, Any] = json.load(response)
            except (ConnectionError, http.client.HTTPException, json.JSONDecodeError) as error:
                raise SearchError(f"nas serve has not answered: {error}\n{self._printed()}".strip()) from error
        if "error" in answer:
            raise (ConfigurationError if response.status in (400, 413) else SearchError)(answer["error"]["message"])
        return answer

    def _printed(self) -> str:
        return "" if self._log.closed else os.pread(self._log.fileno(), 1 << 16, 0).decode(errors="replace")


def _end(process: subprocess.Popen[bytes], log: IO[bytes], owner: int) -> None:
    if owner == os.getpid():
        with log, process:
            try:
                process.communicate(timeout=_END_SECONDS)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
