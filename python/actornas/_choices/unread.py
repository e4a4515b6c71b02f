"""Rejects the decisions that change nothing. The result would name a chosen value for each."""

from __future__ import annotations

import contextlib
import random
import re
from collections.abc import Callable, Collection, Iterator

import torch

from .._client.launcher import ConfigurationError
from .._runtime.randomness import seed_all
from .._supernet.recipe import Choices
from .decisions import Decisions
from .factory import DECAY, RATE, UntrainedWeightsError
from .space import ModelSpace

_DRAWS, _OTHER_VALUES, _ROUNDS = 16, 8, 16
_SETTINGS = {
    "lr": f"To let it set the training, name it {RATE}.",
    "rate": f"To let it set the training, name it {RATE}.",
    "wd": f"To let it set the training, name it {DECAY}.",
    "batch_size": "All models train with the argument batch_size.",
}
"""A model may keep a decision of such a name in an attribute, which no training reads."""


class Effects:
    """Compares models of a function that differ in one decision: first their layers, and then their gradients."""

    def __init__(self, sketch: Callable[[Choices], torch.nn.Module | None], step: Callable[[Choices], object]) -> None:
        """`step` describes a step of training."""
        self._views = {"layers": lambda choices: _layers(sketch(choices)), "step": step}
        self._known: dict[str, object] = {}

    def require_read(self, decisions: Decisions, usual: Choices) -> None:
        """A decision may count only beside some value of another one."""
        source, names = random.Random(0), [name for name in decisions.usual() if name not in (RATE, DECAY)]
        options = ((name, value) for name in names for value in decisions.values(name)[:_OTHER_VALUES])
        bases = [
            usual,
            *(decisions.draw(source) for _ in range(_DRAWS)),
            *(decisions.nearest(usual | {name: value}) for name, value in options),
        ]
        for name in names:
            if self._is_idle(decisions, bases, name):
                remedy = _SETTINGS.get(name) or (
                    "Let your function or optimizer read it, or remove it from space. "
                    "If it counts only later, keep it in an attribute of the model."
                )
                raise ConfigurationError(
                    f"Nothing reads the decision {name}: other values change neither the model nor its step of "
                    f"training. {remedy}"
                )

    def _is_idle(self, decisions: Decisions, bases: list[Choices], name: str) -> bool:
        values = decisions.values(name)
        tried = [*values[:_OTHER_VALUES], values[-1]]
        variants = [
            (base, others)
            for base in bases
            if name in base
            if (others := [other for value in tried if (other := decisions.nearest(base | {name: value})) != base])
        ]
        if any(base.keys() != other.keys() for base, others in variants for other in others):  # it turns others on
            return False
        for place, (base, others) in enumerate(variants):
            for view in ["step"] if name in _SETTINGS else self._views:
                compared = others[-1:] if place else others
                if any(self._seen(view, base) != self._seen(view, other) for other in compared):
                    return False
        return bool(variants)

    def _seen(self, view: str, choices: Choices) -> object:
        if (key := repr((view, choices))) not in self._known:
            try:
                seed_all(0)
                self._known[key] = self._views[view](choices)
            except UntrainedWeightsError:
                raise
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
def requiring_calls(space: ModelSpace, try_again: Callable[[int], object]) -> Iterator[None]:
    """Rejects the choices of a module in which nothing runs within this context.

    Args:
        try_again: runs the model on the minibatch of this number. A choice may run only by chance, or for some rows.
    """
    called: set[str] = set()
    with contextlib.ExitStack() as hooks:
        for name, module in ((site.decision, inner) for site in space.sites for inner in site.choice.modules()):
            if isinstance(module, torch.jit.ScriptModule):  # it takes no hook
                called.add(name)
            else:
                hooks.enter_context(module.register_forward_pre_hook(lambda *_, name=name: called.add(name)))
        yield
        for step in range(_ROUNDS):
            if _uncalled(space, called):
                try_again(step)
    if idle := _uncalled(space, called):
        raise ConfigurationError(
            f"Neither loss nor evaluate calls the choice {idle[0]}, so the search could not compare its options. "
            "Call it in forward, or replace it by one of them."
        )


def _uncalled(space: ModelSpace, called: Collection[str]) -> list[str]:
    return [name for name in space.options if name not in called]
