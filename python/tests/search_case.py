"""The base of tests that run the nas in NAS_HOME."""

import contextlib
import os
import tempfile
import time
import unittest
from pathlib import Path


class SearchCase(unittest.TestCase):
    """Runs in an empty folder, and checks that no process remains there."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="a search ")
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        self.folder = Path.cwd()

    def tearDown(self):
        self.assertEqual(self.processes(), [])

    def processes(self, whole=False):
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if int(process.name) != os.getpid() and (process / "cwd").readlink().is_relative_to(self.folder):
                    found.append((process / "cmdline").read_text()[: None if whole else 200])
        return [command for command in found if "multiprocessing.resource_tracker" not in command]  # of this process

    @staticmethod
    def wait_until(condition):
        deadline = time.monotonic() + 120
        while not condition():
            if time.monotonic() > deadline:
                raise AssertionError("two minutes have passed")
            time.sleep(0.05)
