"""The base of tests that need a cluster."""

import contextlib
import os
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from unittest import mock

import actornas
from actornas._client.launcher import find
from search_case import SearchCase

TOKEN = "0123456789abcdef"


def free_ports():
    for port in range(33000, 33100):
        with contextlib.suppress(OSError):
            socket.create_server(("127.0.0.1", port)).close()
            yield port


class ClusterCase(SearchCase):
    """Starts one node in a folder of its own."""

    @classmethod
    def prepare_home(cls):
        """Fills the node's folder before the node starts."""

    @classmethod
    def setUpClass(cls):
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        stack.enter_context(mock.patch.dict(os.environ, NAS_TOKEN=TOKEN))
        cls.home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        cls.prepare_home()
        port, http, *_ = free_ports()
        cls.cluster = f"http://127.0.0.1:{http}"
        keys = [f"port={port}", f"seeds=127.0.0.1:{port}", f"http.port={http}", f"http.token={TOKEN}"]
        options = [f"--set=cluster.{key}" for key in (*keys, "weights-port=0", "allow-programs=true")]
        log = cls.home / "node.txt"
        with log.open("w") as file:
            command = [find(), "node", "--role=core,worker", "--set=workers.count=1", *options]
            node = stack.enter_context(subprocess.Popen(command, cwd=cls.home, stdout=file, stderr=file))
        stack.callback(node.kill)
        deadline = time.monotonic() + 120
        while "node-joined" not in log.read_text():
            if node.poll() is not None or time.monotonic() > deadline:
                raise AssertionError(log.read_text())
            time.sleep(0.1)

    def search(self, script="echo {n} >model.txt; echo loss={n}", **arguments):
        usual = {"strategy": "random", "evaluations": 2, "quiet": True, "cluster": self.cluster}
        return actornas.search(["sh", "-c", script], {"n": range(1, 100)}, objectives={"loss": "min"}, **usual | arguments)
