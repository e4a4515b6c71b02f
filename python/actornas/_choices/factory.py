"""The user's function that builds a model from choices."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import warnings
from collections.abc import Callable, Mapping
from typing import Any

import torch
from torch.utils._python_dispatch import TorchDispatchMode

from .._client import configuration
from .._client.choice_encoding import DeclaredChoices
from .._client.launcher import ConfigurationError
from .._job.copies import unwrapped
from .._supernet.recipe import Choices
from .space import ModelSpace

RATE, DECAY = "learning_rate", "weight_decay"
SMALL = 8_000_000
"""So many numbers are quickly allocated, and do no harm."""


class TooLargeError(BaseException):
    """Ends a constructor, whatever exceptions it catches."""


@dataclasses.dataclass
class Factory:
    """All its methods take the JSON forms of the choices."""

    function: Callable[[Choices], Any]
    declared: DeclaredChoices = dataclasses.field(default_factory=DeclaredChoices)

    def declare(self, space: Any) -> Any:
        """Returns the value of `search-space.decisions`."""
        key = "search-space.decisions"
        return self.declared.encode({key: configuration.decisions(space)})[key]

    def build(self, choices: Mapping[str, Any], device: Any = None, most: float = math.inf) -> Any:
        """Returns a module that shares nothing with any other one.

        Raises:
            TooLargeError: The function was about to allocate more numbers than `most`.
        """
        with _Limit(most) if most < math.inf else contextlib.nullcontext():
            model = unwrapped(self.function(self.declared.decode(architecture_in(choices))))
        if not isinstance(model, torch.nn.Module):
            hint = " Is a return statement missing?" * (model is None)
            raise ConfigurationError(f"The function returns {model!r:.80} for {dict(choices)}. It must return a torch.nn.Module.{hint}")
        if (space := ModelSpace(model)).options:
            raise ConfigurationError("The function returns a model with choices of actornas.nn. Put them into space, or pass that model.")
        if any(map(torch.nn.parameter.is_lazy, model.parameters())):
            raise ConfigurationError("The function returns a model with lazy layers, whose costs are unknown. Give their sizes.")
        return space.copy_on(device)

    def sketch(self, choices: Mapping[str, Any]) -> Any:
        """Returns a small model as it is, and a large one on the device meta. None if that cannot be built there."""
        try:
            return self.build(choices, most=SMALL)
        except TooLargeError:
            with contextlib.suppress(Exception, TooLargeError), warnings.catch_warnings(), torch.device("meta"):
                warnings.simplefilter("ignore")
                return self.build(choices, "meta", SMALL)
        return None


def architecture_in(choices: Mapping[str, Any]) -> Choices:
    """Leaves out the settings of the training."""
    return {name: value for name, value in choices.items() if name not in (RATE, DECAY)}


class _Limit(TorchDispatchMode):
    def __init__(self, most: float) -> None:
        super().__init__()
        self._left = most

    def __torch_dispatch__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        options = kwargs or {}
        if "device" in options and str(options["device"]) != "meta":  # it creates a tensor
            self._left -= sum(math.prod(one) for own, one in zip(func._schema.arguments, args) if own.name == "size")
            if self._left < 0:
                raise TooLargeError
        return func(*args, **options)
