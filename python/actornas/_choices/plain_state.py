"""Finds state that training changes, but that no file of a model would keep."""

from __future__ import annotations

from collections.abc import Callable

import torch

from .._client.launcher import ConfigurationError
from .._supernet.torch_tensors import tensors_of
from ..nn import _Choice

_ROUNDING = 1e-5


class PlainState:
    """Remembers the numbers in the plain attributes of a new model. A loaded model has these very values."""

    def __init__(self, model: torch.nn.Module) -> None:
        self._model = model
        self._initial = self._values()

    def require_no_effect(self, loss: Callable[[], object]) -> None:
        """Rejects the model if the values that have changed since then count in evaluation mode."""
        present = self._values()
        if not (changed := [key for key, value in self._initial.items() if present.get(key, value) != value]):
            return
        trained, again, loaded = (self._results(loss, values) for values in (present, present, self._initial))
        self._set(present)
        if _agree(trained, again) and not _agree(trained, loaded):
            names = ", ".join(f"{path}.{name}".lstrip(".") for path, name in changed[:4])
            raise ConfigurationError(
                f"Training changes {names}, which the model keeps outside its state_dict. So a loaded model would "
                "compute something else. Keep such state in a tensor, with register_buffer."
            )

    def _values(self) -> dict[tuple[str, str], float]:
        return {
            (path, name): value
            for path, module in self._model.named_modules()
            if not isinstance(module, _Choice)
            for name, value in vars(module).items()
            if isinstance(value, (int, float)) and name != "training"
        }

    def _set(self, values: dict[tuple[str, str], float]) -> None:
        for (path, name), value in values.items():
            vars(self._model.get_submodule(path))[name] = value

    @torch.no_grad()
    def _results(self, loss: Callable[[], object], values: dict[tuple[str, str], float]) -> list[torch.Tensor]:
        """Returns the model's outputs too, because a loss may ignore a shift of them."""
        self._set(values)
        outputs: list[torch.Tensor] = []
        with self._model.register_forward_hook(lambda _, args, result: outputs.extend(tensors_of(result))):
            value = torch.as_tensor(loss())
        return [tensor.double().clone() for tensor in (value, *outputs)]


def _agree(found: list[torch.Tensor], expected: list[torch.Tensor]) -> bool:
    if [one.shape for one in found] != [one.shape for one in expected]:
        return False
    return all(torch.allclose(*pair, rtol=_ROUNDING, atol=_ROUNDING, equal_nan=True) for pair in zip(found, expected))
