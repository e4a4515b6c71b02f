"""The user's function that builds a model from choices."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import warnings
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import torch
from torch.utils._python_dispatch import TorchDispatchMode

from .._client import configuration
from .._client.choice_encoding import DeclaredChoices
from .._client.launcher import ConfigurationError
from .._job.copies import identity_of, tensors_in, unwrapped
from .._supernet.recipe import Choices
from .._supernet.torch_gradients import unregistered, untrained_text
from . import lazy
from .space import ModelSpace

RATE, DECAY = "learning_rate", "weight_decay"
SMALL = 8_000_000
"""So many numbers are quickly allocated, and do no harm."""


class TooLargeError(BaseException):
    """Ends a constructor, whatever exceptions it catches."""


class UntrainedWeightsError(ConfigurationError):
    """The function keeps trainable weights outside the parameters of its model."""


@dataclasses.dataclass
class Factory:
    """All its methods take the JSON forms of the choices.

    Attributes:
        initialize: gives lazy layers their sizes. Without it, they get those of the weights that they load.
    """

    function: Callable[[Any], Any]
    declared: DeclaredChoices = dataclasses.field(default_factory=DeclaredChoices)
    initialize: Callable[[Any], None] | None = None

    def declare(self, space: Any) -> Any:
        """Returns the value of `search-space.decisions`."""
        key = "search-space.decisions"
        return self.declared.encode({key: configuration.decisions(space)})[key]

    def build(self, choices: Mapping[str, Any], device: Any = None, most: float = math.inf) -> Any:
        """Returns a module that shares no tensor with any other one.

        Raises:
            TooLargeError: The function was about to allocate more numbers than `most`.
        """
        model = self._called(choices, most)
        # In a copy, a lambda of the model would still call the original's layers.
        if (own := _identities(model)) and not own.isdisjoint(_identities(self._called(choices, most))):
            return ModelSpace(model).copy_on(device)
        for weight in (one for one in model.parameters() if _has_gaps(one)):
            weight.data = weight.data.contiguous()
        return model if device is None else model.to(device)

    def _called(self, choices: Mapping[str, Any], most: float) -> Any:
        with _Limit(most) if most < math.inf else contextlib.nullcontext():
            model = unwrapped(self.function(self.declared.decode(architecture_in(choices))))
        if not isinstance(model, torch.nn.Module):
            hint = " Is a return statement missing?" * (model is None)
            raise ConfigurationError(
                f"The function returns {model!r:.80} for {dict(choices)}. It must return a torch.nn.Module.{hint}"
            )
        if ModelSpace(model).options:
            raise ConfigurationError(
                "The function returns a model with choices of actornas.nn. Put them into space, or pass that model."
            )
        if self.initialize and any(lazy.names_in(model)):
            with _Limit(most) if most < math.inf else contextlib.nullcontext():
                self.initialize(model)
        if self.initialize and (outer := unregistered(model)):
            raise UntrainedWeightsError(untrained_text(outer))
        return model

    def sketch(self, choices: Mapping[str, Any]) -> Any:
        """Returns a small model as it is, and a large one on the device meta. None if that cannot be built there."""
        try:
            return self.build(choices, most=SMALL)
        except TooLargeError:
            with contextlib.suppress(Exception, TooLargeError), warnings.catch_warnings(), torch.device("meta"):
                warnings.simplefilter("ignore")
                return self.build(choices, "meta", SMALL)
        return None

    def read(self, choices: Mapping[str, Any]) -> Choices:
        """Returns the choices that the function reads. Those of an optimizer change no cost."""
        given = Noting(self.declared.decode(architecture_in(choices)))
        with contextlib.suppress(Exception):  # it needs a real dict
            self.function(given)
            return {name: choices[name] for name in given.read}
        return architecture_in(choices)


def _identities(model: Any) -> set[Any]:
    tensors = (one for one in tensors_in(model) if not torch.nn.parameter.is_lazy(one))
    return {identity_of(one) for one in tensors if not one.is_meta and one.numel()}


def _has_gaps(weight: Any) -> bool:
    """Whether it is a slice of a larger tensor. A fused optimizer would put its updates into the wrong places."""
    if torch.nn.parameter.is_lazy(weight) or weight.layout != torch.strided or weight.is_contiguous():
        return False
    return not weight.permute(sorted(range(weight.dim()), key=weight.stride, reverse=True)).is_contiguous()


class Noting(Mapping[str, Any]):
    """Notes which choices are read."""

    def __init__(self, values: Choices) -> None:
        self._values, self.read = values, set[str]()

    def __getitem__(self, name: str) -> Any:
        self.read |= {name} & self._values.keys()
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        self.read.update(self._values)
        return iter(self._values)

    def __len__(self) -> int:
        return len([*self.__iter__()])


def architecture_in(choices: Mapping[str, Any]) -> Choices:
    """Leaves out the settings of the training."""
    return {name: value for name, value in choices.items() if name not in (RATE, DECAY)}


class _Limit(TorchDispatchMode):  # type: ignore[no-untyped-call]
    def __init__(self, most: float) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._left = most

    def __torch_dispatch__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        options = kwargs or {}
        if "device" in options and str(options["device"]) != "meta":  # it creates a tensor
            self._left -= sum(math.prod(one) for own, one in zip(func._schema.arguments, args) if own.name == "size")
        elif func is torch.ops.aten.clone.default and not args[0].is_meta:  # as copy.deepcopy does
            self._left -= args[0].numel()
        if self._left < 0:
            raise TooLargeError
        return func(*args, **options)
