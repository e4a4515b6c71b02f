"""Finds and starts the program that the wheel of a release carries."""

from __future__ import annotations

import os
import signal
import sys
from pathlib import Path

# This folder exists only in a package that pip has installed from such a wheel.
HOME = Path(__file__).resolve().parents[1] / "program"


def main() -> None:
    """Replaces this process with nas, which then receives the signals."""
    # Python ignores these signals, and users' programs would inherit that.
    for ignored in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(ignored, signal.SIG_DFL)
    nas = str(HOME / "bin/nas")
    os.execve(nas, [nas, *sys.argv[1:]], {**os.environ, "NAS_PROGRAM": sys.argv[0], "NAS_INSTALLED_IN": sys.executable})
