"""Finds a strategy, and gives its several forms one interface."""

from __future__ import annotations

import importlib
import importlib.util
import inspect
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from .optuna_sampler import SamplerStrategy, is_sampler
from .space import Space


def find(source: str, member: str) -> Any:
    """Returns a member of a file or a module."""
    module = _run_file(Path(source).absolute()) if source.endswith(".py") else importlib.import_module(source)
    if not hasattr(module, member):
        known = [name for name, one in vars(module).items() if name[0] != "_" and is_strategy(one)]
        raise LookupError(f"{source} has no {member!r}. It has: {', '.join(known) or 'no function or class'}")
    return getattr(module, member)


def _run_file(path: Path) -> Any:
    # Pickles and dataclasses need the module by its name, which must not replace a loaded one.
    name = f"_strategy_{path.stem}" if path.stem in sys.modules else path.stem
    spec = importlib.util.spec_from_file_location(name, path)
    if not (path.is_file() and spec and spec.loader):
        raise FileNotFoundError(f"There is no file {path}")
    sys.path.insert(0, str(path.parent))
    module = sys.modules[name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def is_strategy(given: object) -> bool:
    return callable(given) or hasattr(given, "propose") or is_sampler(given)


def methods(given: Any, space: Space, setup: Mapping[str, Any]) -> tuple[Callable[..., object], Callable[..., object]]:
    """Returns the functions `propose` and `observe` of a strategy."""
    if is_sampler(given):
        given = SamplerStrategy(given, space, setup)
    elif isinstance(given, type):
        given = given()
    propose = getattr(given, "propose", given)
    try:
        inspect.signature(propose).bind("results", "space", "random")
    except TypeError as error:
        raise TypeError(
            f"{setup['member']} is no strategy ({error}). It must be a function of (results, space, random), "
            "a class with such a method propose, or a sampler of Optuna"
        ) from None
    return propose, getattr(given, "observe", lambda _: None)
