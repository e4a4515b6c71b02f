"""The base of tests that need a cluster."""

import contextlib
import os
import socket
import subprocess
import tempfile
from pathlib import Path
from unittest import mock

import actornas
from actornas._client.launcher import find
from search_case import SearchCase

TOKEN = "0123456789abcdef"


def free_ports():
    for port in range(31000, 31100):  # below those that Linux gives to other sockets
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
        cls.seed = port
        cls.node = cls.start_node(stack, cls.home, "core,worker", port, http)

    @classmethod
    def start_node(cls, stack, home, role, port, http, **variables):
        keys = [
            f"port={port}",
            f"seeds=127.0.0.1:{cls.seed}",
            f"http.port={http}",
            f"http.token={TOKEN}",
            f"name={home.name}",
        ]
        options = [f"--set=cluster.{key}" for key in (*keys, "weights-port=0", "allow-programs=true")]
        log = home / "node.txt"
        with log.open("w") as file:
            command = [find(), "node", f"--role={role}", "--set=workers.count=1", *options]
            node = stack.enter_context(
                subprocess.Popen(command, cwd=home, env=os.environ | variables, stdout=file, stderr=file)
            )
        stack.callback(node.kill)
        cls.wait_until(lambda: "node-joined" in log.read_text() or node.poll() is not None)
        if node.poll() is not None:
            raise AssertionError(log.read_text())
        return node

    def search(self, script="echo {n} >model.txt; echo loss={n}", **arguments):
        usual = {"strategy": "random", "evaluations": 2, "quiet": True, "cluster": self.cluster}
        return actornas.search(
            ["sh", "-c", script], {"n": range(1, 100)}, objectives={"loss": "min"}, **usual | arguments
        )
