"""Checks for the packages that only some features need."""

from __future__ import annotations

import importlib.util
import shlex
import sys

from .._client.launcher import ConfigurationError

ONNX = "onnx", "onnxruntime", "onnxscript"
_MODULES = {"pillow": "PIL", "sentence-transformers": "sentence_transformers", "scikit-learn": "sklearn"}


class UnfitMachineError(ConfigurationError):
    """This machine lacks a package, or has too little memory."""

    _exit_code = 6


def require(purpose: str, *packages: str) -> None:
    if missing := [name for name in packages if not importlib.util.find_spec(_MODULES.get(name, name))]:
        raise UnfitMachineError(
            f"{purpose} needs {' and '.join(missing)}. Install actornas with its extra [shrink], or run: "
            + shlex.join([sys.executable, "-m", "pip", "install", *missing])
        )
