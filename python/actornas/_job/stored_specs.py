"""Reads the structure of a model's output from a job that an earlier PyTorch has pickled."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Callable, Iterator
from typing import Any

from torch.utils import _pytree as pytree


@contextlib.contextmanager
def readable() -> Iterator[None]:
    """The state of a TreeSpec was a dict. A PyTorch whose class has slots would take its keys for the values."""
    specs = pytree.TreeSpec, *pytree.TreeSpec.__subclasses__()
    kinds: list[Any] = [kind for kind in specs if "__setstate__" in vars(kind)]
    with contextlib.ExitStack() as undo:
        for kind in kinds:
            undo.callback(setattr, kind, "__setstate__", kind.__setstate__)
            kind.__setstate__ = functools.partialmethod(_set_state, kind.__setstate__)
        yield


def _set_state(spec: pytree.TreeSpec, usual: Callable[[pytree.TreeSpec, object], None], state: object) -> None:
    if not isinstance(state, dict):
        usual(spec, state)
        return
    fields = {name.lstrip("_").removesuffix("_specs"): value for name, value in state.items()}
    pytree.TreeSpec.__init__(spec, fields.get("type"), fields.get("context"), fields.get("children", []))
