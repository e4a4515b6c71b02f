"""The program's end of the socket to its worker. docs/protocol.md describes the messages."""

from __future__ import annotations

import contextlib
import json
import math
import os
import select
import socket
from collections.abc import Iterator
from types import TracebackType
from typing import Any, Self

PROTOCOL = 1


class Channel:
    """Iterates over the worker's messages. As a context, it tells the worker about an exception."""

    def __init__(self, role: str, path: str | None = None) -> None:
        path = path or os.environ.get("NAS_CHANNEL")
        if not path:
            raise SystemExit(
                "This program waits for a worker of nas. Name it in evaluation.command, "
                "set evaluation.kind = supernet, and start it with: nas run --config FILE"
            )
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(None)
        with contextlib.suppress(OSError):  # a large block then needs fewer switches between the processes
            self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4 << 20)
        self._socket.connect(path)
        self._reader = self._socket.makefile("rb")
        self.is_over = False
        self.send("hello", protocol=PROTOCOL, role=role)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> bool:
        if isinstance(error, Exception):
            with contextlib.suppress(OSError):
                self.send("error", message=f"{type(error).__name__}: {error}"[:10_000].removesuffix(": "))
        self._reader.close()
        self._socket.close()
        return self.is_over and isinstance(error, (ConnectionError, EOFError))  # as at each stop of a search

    def __iter__(self) -> Iterator[dict[str, Any]]:
        with self._watched():
            yield from map(json.loads, self._reader)

    def has_message(self) -> bool:
        """Whether the worker has sent something during a request, or has closed the socket."""
        waiting = select.poll()
        waiting.register(self._socket, select.POLLIN)
        return bool(waiting.poll(0))

    def send(self, kind: str, /, **keys: object) -> None:
        with self._watched():
            self._socket.sendall(json.dumps(_finite({"type": kind, **keys})).encode() + b"\n")

    def send_block(self, name: str, buffer: bytes | bytearray | memoryview) -> None:
        self.send("block", name=name, bytes=memoryview(buffer).nbytes)
        with self._watched():
            self._socket.sendall(buffer)

    def read_into(self, buffer: bytearray | memoryview) -> None:
        """Fills a buffer with the bytes that follow the line of a block."""
        with self._watched():
            if self._reader.readinto(buffer) != memoryview(buffer).nbytes:
                raise EOFError("the worker has ended in the middle of a block")

    @contextlib.contextmanager
    def _watched(self) -> Iterator[None]:
        """Tells the end of the worker from a broken connection in the user's code."""
        try:
            yield
        except (ConnectionError, EOFError):
            self.is_over = True
            raise


def _finite(value: object) -> object:
    """Replaces the numbers that JSON lacks by None."""
    if isinstance(value, dict):
        return {key: _finite(item) for key, item in value.items()}
    return None if isinstance(value, float) and not math.isfinite(value) else value
