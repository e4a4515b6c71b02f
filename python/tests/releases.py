"""Unpacks the runs that releases have stored."""

import json
import os
import subprocess
import sys
import zipfile
from pathlib import Path

from search_case import SearchCase

ARCHIVES = Path(__file__).resolve().parents[2] / "deploy/src/test/stored"


def unpacked(name, into="releases"):
    with zipfile.ZipFile(ARCHIVES / f"{name}.zip") as archive:
        archive.extractall(into)
    return Path(into, name).absolute()


def listed(kind):
    """Yields the name of each archive with each entry of this kind in its expected.json."""
    for file in sorted(ARCHIVES.glob("*.zip")):
        with zipfile.ZipFile(file) as archive:
            expected = json.loads(archive.read(f"{file.stem}/expected.json"))
        yield from ((file.stem, one) for one in expected.get(kind, []))


def execute(*command, env=None):
    return subprocess.run(command, capture_output=True, text=True, timeout=300, check=False, env=env)


def history(run):
    return (run / "history.jsonl").read_bytes().splitlines()


class ReleaseCase(SearchCase):
    """Runs in the folder of a release."""

    RELEASE = "format-15-choices"

    def setUp(self):
        super().setUp()
        os.chdir(unpacked(self.RELEASE))

    def output(self, *command, **variables):
        ended = execute(*command, env=os.environ | variables)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        return ended.stdout

    def assert_finishes(self, run, *command):
        kept = history(run)[:-2]  # the last lines of a killed run may be newer than its checkpoint
        printed = self.output(*command, NAS_PYTHON=sys.executable)
        self.assertTrue(json.loads((run / "run.json").read_bytes())["complete"])
        self.assertEqual(history(run)[: len(kept)], kept)
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())
        return printed
