"""Unpacks the runs that releases have stored."""

import json
import subprocess
import zipfile
from pathlib import Path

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
