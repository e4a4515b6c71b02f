"""Finds the decisions that change nothing. The result would name a chosen value for each."""

from __future__ import annotations

import contextlib
import random
import re
from collections.abc import Callable, Iterator
from time import monotonic

import torch

from .._client.diagnostics import warn
from .._runtime.randomness import seed_all
from .._supernet.recipe import Choices
from .decisions import Decisions
from .space import ModelSpace

_DRAWS, _OTHER_VALUES = 16, 8


class Effects:
    """Compares models of a function that differ in one decision: first their layers, and then their gradients."""

    def __init__(
        self, sketch: Callable[[Choices], torch.nn.Module | None], step: Callable[[Choices], object], end: float
    ) -> None:
        """`step` describes a step of training. After the time `end`, it tries only the usual architecture."""
        self._views = [lambda choices: _layers(sketch(choices)), step]
        self._end = end
        self._known: dict[str, object] = {}

    def warn_of_idle(self, decisions: Decisions, usual: Choices, names: list[str]) -> None:
        source = random.Random(0)
        bases = [usual, *(decisions.draw(source) for _ in range(_DRAWS))]
        if idle := [name for name in names if self._is_idle(decisions, bases, name)]:
            warn(
                f"Nothing seems to read the decision{'s' * (len(idle) > 1)} {', '.join(idle)}: other values have "
                "changed neither the model nor its step of training. Only learning_rate and weight_decay set the "
                "training by themselves. Let your function or optimizer read each other decision, or remove it."
            )

    def _is_idle(self, decisions: Decisions, bases: list[Choices], name: str) -> bool:
        pairs = [
            (base, other)
            for base in bases
            for value in decisions.values(name)[:_OTHER_VALUES]
            if name in base and (other := decisions.nearest(base | {name: value})) != base
        ]
        if any(base.keys() != other.keys() for base, other in pairs):  # it turns other decisions on
            return False
        for view in range(len(self._views)):
            for base, other in pairs:
                is_due = base is pairs[0][0] or monotonic() < self._end
                if is_due and self._seen(view, base) != self._seen(view, other):
                    return False
        return bool(pairs)

    def _seen(self, view: int, choices: Choices) -> object:
        if (key := repr((view, choices))) not in self._known:
            try:
                seed_all(0)
                self._known[key] = self._views[view](choices)
            except Exception as error:  # noqa: BLE001 - a constructor may reject its arguments with any exception
                self._known[key] = repr(error)
        return self._known[key]


def _layers(model: torch.nn.Module | None) -> object:
    """A plain attribute may count only in a later step, or in `evaluate`."""
    if model is None:
        return None
    values = (value for module in model.modules() for value in vars(module).values())
    parts = (part for value in values for part in (value if isinstance(value, (list, tuple)) else [value]))
    plain = [part if isinstance(part, (int, float, str)) else getattr(part, "__name__", None) for part in parts]
    return re.sub(r" at 0x\w+", "", repr(model)), [weight.shape for weight in model.parameters()], repr(plain)


@contextlib.contextmanager
def warning_of_uncalled(space: ModelSpace) -> Iterator[None]:
    """Names the choices of a module in which nothing runs within this context."""
    called: set[str] = set()
    with contextlib.ExitStack() as hooks:
        for name, module in ((site.decision, inner) for site in space.sites for inner in site.choice.modules()):
            if isinstance(module, torch.jit.ScriptModule):  # it takes no hook
                called.add(name)
            else:
                hooks.enter_context(module.register_forward_pre_hook(lambda *_, name=name: called.add(name)))
        yield
    if idle := [name for name in space.options if name not in called]:
        warn(
            f"Nothing calls the choice{'s' * (len(idle) > 1)} {', '.join(idle)}. "
            "Call each choice in forward, or remove it."
        )
