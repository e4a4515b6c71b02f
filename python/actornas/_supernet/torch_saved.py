"""Saves the model of one architecture, loads it as its user would, and lets `evaluate` measure it."""

from __future__ import annotations

import contextlib
import copy
import os
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import torch

from .._runtime.tensor_bytes import bytes_of
from .learner import UnmeasurableError, signature
from .recipe import Choices, Recipe
from .torch_tensors import assign, from_bytes
from .weights_file import FILE, read_types, read_weights, write_weights


def save_weights(recipe: Recipe, model: Any, choices: Choices, folder: str) -> Any:
    """Returns the module whose weights it has written."""
    module = _extracted(recipe, model, choices)
    write_weights(os.path.join(folder, FILE), plain_state(module), bytes_of)
    return module


def save(recipe: Recipe, model: Any, choices: Choices, folder: str) -> Any:
    """Writes the weights, and returns a newly built module that has read them."""
    path = os.path.join(folder, FILE)
    module = save_weights(recipe, model, choices, folder)
    loaded = _extracted(recipe, recipe.model().to(next(model.parameters()).device).eval(), choices)
    state = plain_state(loaded)
    if _signatures(state) != _signatures(plain_state(module)):
        # The structure depends on the trained values, as when extract prunes by magnitude.
        loaded = copy.deepcopy(module)
        state = plain_state(loaded)
    for name, shape, data in read_weights(path):
        # A frozen part that all models share is already equal, and must not count as changed.
        if bytes_of(state[name]) != data:
            assign(state[name], from_bytes(data, state[name].dtype, shape))
    return loaded.eval()


def plain_state(module: Any) -> dict[str, Any]:
    """Returns the state_dict under the names that it has without torch.compile."""
    return {name.replace("_orig_mod.", ""): tensor for name, tensor in module.state_dict().items()}


def _signatures(state: dict[str, Any]) -> dict[str, str]:
    return {name: signature(tensor) for name, tensor in state.items()}


def _extracted(recipe: Recipe, model: Any, choices: Choices) -> Any:
    module = recipe.extract(model, choices) if recipe.extract else model
    if not isinstance(module, torch.nn.Module):
        raise TypeError(f"extract returned {module!r:.80}. It must return a torch.nn.Module.")
    return module


class SavedModel:
    """Measures a saved model with the function that was written for the supernet."""

    def __init__(self, recipe: Recipe, supernet: Any, saved: Any, choices: Choices) -> None:
        self._recipe = recipe
        self._supernet = supernet
        self._saved = saved
        self._choices = choices
        self._calls = 0

    def evaluate(self, batch: Any) -> Any:
        recipe = self._recipe
        if recipe.evaluate_saved:
            return recipe.evaluate_saved(self._saved, batch)
        if not recipe.extract:
            return recipe.evaluate(self._saved, self._choices, batch)
        # evaluate keeps the supernet, because it may use its other attributes, for example to count parameters.
        with _forward_of(self._supernet, self._forward):
            try:
                result = recipe.evaluate(self._supernet, self._choices, batch)
            except UnmeasurableError:
                raise
            except Exception as error:
                raise UnmeasurableError(f"evaluate fails on its output with {error!r:.200}") from error
        if not self._calls:
            raise UnmeasurableError("evaluate does not call model(...)")
        return result

    def _forward(self, *args: Any, **kwargs: Any) -> Any:
        """Calls the saved model without the choices, or else with only the tensors, or else with all arguments."""
        self._calls += 1
        errors = []
        for is_kept in (self._is_no_choices, _has_tensors, _is_any):
            try:
                return self._saved(*filter(is_kept, args), **{key: one for key, one in kwargs.items() if is_kept(one)})
            except Exception as error:  # noqa: BLE001 - a wrong argument may raise anything in the user's module
                errors.append(error)
        raise UnmeasurableError(f"it rejects the arguments of the supernet with {errors[0]!r:.200}")

    def _is_no_choices(self, value: Any) -> bool:
        return not isinstance(value, dict) or _has_tensors(value) or value != self._choices


def _is_any(value: Any) -> bool:
    return True


def _has_tensors(value: Any) -> bool:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, (list, tuple)) else None
    return torch.is_tensor(value) if parts is None else any(map(_has_tensors, parts))


@contextlib.contextmanager
def _forward_of(module: Any, forward: Callable[..., Any]) -> Iterator[None]:
    """Replaces the call of a module, also of a compiled one."""
    own = vars(module)
    before = {name: own[name] for name in ("forward", "_compiled_call_impl") if name in own}
    own.update(forward=forward, _compiled_call_impl=None)
    try:
        yield
    finally:
        del own["forward"], own["_compiled_call_impl"]
        own.update(before)


def read_tensors(file: Path) -> dict[str, Any]:
    types = read_types(str(file))
    return {name: from_bytes(data, getattr(torch, types[name]), shape) for name, shape, data in read_weights(str(file))}
