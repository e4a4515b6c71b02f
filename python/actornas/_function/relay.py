"""The command of a search for a function. It lends its streams and variables to the caller of search().

nas starts and ends this script like any program, and the caller does the same with the function.
"""

import contextlib
import json
import os
import signal
import socket
import sys


def main(path: str) -> None:
    fork = 0
    with socket.socket(socket.AF_UNIX) as caller, contextlib.suppress(OSError):
        caller.connect(path)
        socket.send_fds(caller, [b" "], [1, 2])
        caller.sendall(json.dumps(dict(os.environ)).encode() + b"\n")
        for line in caller.makefile():
            kind, number = line.split()
            if kind == "exit":
                sys.exit(int(number))
            fork = int(number)
    # The caller was killed, and nas is about to stop. An exit would count as a failure of the trial.
    if fork:
        with contextlib.suppress(OSError):
            os.killpg(fork, signal.SIGKILL)
    signal.pause()


if __name__ == "__main__":
    main(sys.argv[1])
