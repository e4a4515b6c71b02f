"""The user's functions and settings, and the checks of what these functions return."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

Choices = dict[str, Any]


@dataclass(frozen=True)
class Recipe:
    """The arguments of `supernet`, without the data."""

    model: Callable[[], Any]
    optimizer: Callable[[Any], Any] | None
    loss: Callable[[Any, Choices, Any], Any] | None
    step: Callable[[Any, Choices, Any, Any], Any] | None
    evaluate: Callable[[Any, Choices, Any], Mapping[str, Any]]
    extract: Callable[[Any, Choices], Any] | None
    batch_size: int
    eval_batch_size: int
    calibration_batches: int
    max_gradient_norm: float | None
    evaluate_saved: Callable[[Any, Any], Mapping[str, Any]] | None = None
    save: Callable[[Any, Choices, str], Any] | None = None
    """Replaces the usual export: writes a model into a folder, and returns the module that it has read back."""
    device: Any = None
    """Replaces the worker's device."""
    used: Callable[[Choices], list[Any]] | None = None
    """Returns the modules that an architecture runs. The others do not train, and need no guard against changes."""
    schedule: Callable[[float], float] | None = None
    before_step: Callable[..., None] | None = None
    """A hook of the optimizer, which gets only checked gradients."""
    save_weights: Callable[[Any, Choices, str], Any] | None = None
    """Goes with `save`: writes only what `restore` needs, which is quick enough for each validation."""
    has_masters: bool = False
    """Whether the optimizer gets copies of 32 bits of the weights that have 16."""

    def __post_init__(self) -> None:
        for name, example in {
            "model": "lambda: Net()",
            "optimizer": "lambda parameters: torch.optim.Adam(parameters, 1e-3)",
            "loss": "lambda model, choices, batch: F.cross_entropy(model(batch[0], choices), batch[1])",
            "step": "lambda model, choices, batch, optimizer: ...",
            "evaluate": "lambda model, choices, batch: {'accuracy': ...}",
            "extract": "lambda model, choices: ...",
            "evaluate_saved": "lambda saved, batch: {'accuracy': ...}",
        }.items():
            value = getattr(self, name)
            if value is None and name not in ("model", "evaluate"):
                continue
            if not callable(value) or (hasattr(value, "state_dict") and not isinstance(value, type)):
                raise TypeError(
                    f"{name} is an instance of {type(value).__name__}. It must be a function, as in {name}={example}"
                )
        check_schedule(self.schedule)
        if (self.loss is None) == (self.step is None):
            raise TypeError("supernet() needs either loss or step, and not both.")
        for name, least in {"batch_size": 1, "eval_batch_size": 1, "calibration_batches": 0}.items():
            value = getattr(self, name)
            if not isinstance(value, int) or value < least:
                raise ValueError(f"{name} is {value!r}. It must be an integer of at least {least}.")
        if self.max_gradient_norm is not None and not self.max_gradient_norm > 0:
            raise ValueError(f"max_gradient_norm is {self.max_gradient_norm}. It must be above 0, or None.")


def check_schedule(schedule: Any) -> None:
    if schedule is None:
        return
    right = "It must turn the progress from 0 to 1 into a factor of at least 0, as in schedule=lambda done: 1 - done"
    for progress in (percent / 100 for percent in range(100)):
        try:
            factor = float(schedule(progress))
        except Exception as error:
            raise ValueError(f"schedule({progress}) fails with {error!r:.200}. {right}") from error
        if not 0 <= factor < math.inf:
            raise ValueError(f"schedule({progress}) is {factor}. {right}")


def as_number(value: Any, what: str) -> float:
    """Converts a number, or a tensor with one element."""
    shape = list(getattr(value, "shape", ()))
    if any(length != 1 for length in shape):
        raise TypeError(f"{what} has the shape {shape}. It must be one number, such as the mean.")
    number = value.item() if hasattr(value, "item") else value
    if not isinstance(number, (int, float)):
        hint = " Is a return statement missing?" if value is None else ""
        raise TypeError(f"{what} is {value!r:.80}. It must be a number.{hint}")
    return float(number)
