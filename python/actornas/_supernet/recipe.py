"""The user's functions and settings, and the checks of what these functions return."""

from __future__ import annotations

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
        if (self.loss is None) == (self.step is None):
            raise TypeError("supernet() needs either loss or step, and not both.")
        for name, least in {"batch_size": 1, "eval_batch_size": 1, "calibration_batches": 0}.items():
            value = getattr(self, name)
            if not isinstance(value, int) or value < least:
                raise ValueError(f"{name} is {value!r}. It must be an integer of at least {least}.")
        if self.max_gradient_norm is not None and not self.max_gradient_norm > 0:
            raise ValueError(f"max_gradient_norm is {self.max_gradient_norm}. It must be above 0, or None.")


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


def as_numbers(result: Any) -> dict[str, float]:
    """Converts the result of `evaluate`."""
    if not isinstance(result, Mapping) or not result:
        raise TypeError(f"evaluate returned {result!r:.80}. It must return named numbers, as in {{'accuracy': 0.9}}.")
    return {str(name): as_number(value, f"{name!r} in the result of evaluate") for name, value in result.items()}
