"""Tells a function that gives its trial up with sys.exit from one that exits because a signal has asked for it."""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import threading
from collections.abc import Callable, Iterator

_REQUESTS = ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2")
_MOST_SIGNALS = 4096


@contextlib.contextmanager
def requests_to_end() -> Iterator[Callable[[], bool]]:
    """Yields a function that says whether a signal has asked this process to end since the context began.

    The wake-up descriptor sees each handled signal, even if the function installs the handler, and exits much later.
    """
    if threading.current_thread() is not threading.main_thread():
        yield lambda: False
        return
    reader, writer = socket.socketpair()

    def received() -> bytes:
        with contextlib.suppress(BlockingIOError):
            return reader.recv(_MOST_SIGNALS, socket.MSG_PEEK | socket.MSG_DONTWAIT)
        return b""

    with reader, writer:
        writer.setblocking(False)
        before = signal.set_wakeup_fd(writer.fileno(), warn_on_full_buffer=False)
        try:
            yield lambda: any(getattr(signal, name) in received() for name in _REQUESTS)
        finally:
            latest = signal.set_wakeup_fd(-1)
            with contextlib.suppress(OSError, ValueError):  # an event loop may have its own descriptor
                signal.set_wakeup_fd(before if latest == writer.fileno() else latest)
                os.write(before, received())
