"""Lets torch.export trace packed sequences.

PyTorch's operations on them read the lengths, which a trace does not know. So the trace records stand-ins that have
only a rule for their shapes, and the finished graph gets the real operations back.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from typing import Any

import torch
from torch import nn
from torch.overrides import TorchFunctionMode

from .._client.launcher import ConfigurationError

_LAYERS = ("lstm", "gru", "rnn_tanh", "rnn_relu")
RECURRENT = {f"aten.{kind}.input" for kind in _LAYERS}
PACKED_RECURRENT = {f"aten.{kind}.data" for kind in _LAYERS}
_PACK, _PAD = "_pack_padded_sequence", "_pad_packed_sequence"
_ADVICE = (
    "With packed sequences, pass the model a padded tensor, call pack_padded_sequence in forward with the lengths as a "
    "tensor, and give pad_packed_sequence a total_length. Or run the recurrent layer on the padded tensor."
)
_LIBRARY = torch.library.Library("actornas", "FRAGMENT")  # type: ignore[no-untyped-call]


def _packed(padded: Any, lengths: Any, batch_first: bool) -> tuple[Any, ...]:
    """The batch sizes have the shape [0, rows]. So they carry the rows, and `total_length` is 0 unless it is given."""
    data = padded.new_empty(torch.library.get_ctx().new_dynamic_size(), *padded.shape[2:])
    return data, lengths.new_empty(0, padded.shape[0 if batch_first else 1])


def _padded(data: Any, batch_sizes: Any, batch_first: bool, value: float, total_length: int) -> tuple[Any, ...]:
    rows, places = batch_sizes.shape[1], total_length or torch.library.get_ctx().new_dynamic_size(min=1)
    padded = data.new_empty(places, rows, *data.shape[1:])
    return padded.transpose(0, 1) if batch_first else padded, batch_sizes.new_empty(rows)


def _recurrent(data: Any, batch_sizes: Any, state: Any, *options: Any) -> tuple[Any, ...]:
    states, is_bidirectional = state if isinstance(state, (list, tuple)) else [state], options[5]
    output = data.new_empty(data.shape[0], states[0].shape[-1] * (2 if is_bidirectional else 1))
    return output, *(one.new_empty(one.shape) for one in states)


def _stand_in(name: str, overload: str, shapes: Callable[..., Any]) -> tuple[Any, Any]:
    """Returns one of PyTorch's operations, and a new one with the same arguments."""
    real = getattr(getattr(torch.ops.aten, name), overload)
    signature = str(real._schema).partition("(")[2].replace("int total_length", "SymInt total_length")
    torch.library.define(f"actornas::{name}", f"({signature}", lib=_LIBRARY)
    torch.library.register_fake(f"actornas::{name}", shapes, lib=_LIBRARY)
    return real, getattr(torch.ops.actornas, name).default


_STAND_INS = dict(
    [
        _stand_in(_PACK, "default", _packed),
        _stand_in(_PAD, "default", _padded),
        *(_stand_in(name, "data", _recurrent) for name in _LAYERS),
    ]
)


def traced_as(function: Any) -> Any:
    """Returns the stand-in of an operation while torch.export runs, if it has one."""
    return _STAND_INS.get(function, function) if torch.compiler.is_compiling() else function


def with_real_operations(exported: Any) -> Any:
    """Replaces the stand-ins in a result of torch.export."""
    for real, stand_in in _STAND_INS.items():
        for node in exported.graph.nodes:
            if node.target is stand_in:
                node.target = real
    return exported


class StandIns(TorchFunctionMode):
    """Redirects the calls of a model that is being traced."""

    def __init__(self) -> None:
        self._rows: dict[Any, Any] = {}  # by the batch sizes of each packed sequence

    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name = getattr(function, "__name__", "")
        if name == "__getitem__" and args[0] in self._rows and args[1] == 0:
            return self._rows[args[0]]
        if not _is_packed(name, args):
            return function(*args, **kwargs or {})
        result = getattr(torch.ops.actornas, name)(*args)
        if name == _PACK:
            self._rows[result[1]] = args[0].shape[0 if args[2] else 1]
        return result


def _is_packed(name: str, args: Any) -> bool:
    return name in (_PACK, _PAD) or (name in _LAYERS and torch.is_tensor(args[1]) and not args[1].is_floating_point())


def is_sequence(value: Any) -> bool:
    return isinstance(value, nn.utils.rnn.PackedSequence)


def drop_checks(model: Any) -> None:
    """Keeps the recurrent layers of a working copy from checking their state, which would fix the number of rows."""
    for module in model.modules():
        if isinstance(module, nn.RNNBase):
            vars(module)["check_forward_args"] = lambda *_: None


@contextlib.contextmanager
def explained(model: Any) -> Iterator[None]:
    """Adds advice to a ConfigurationError if a layer of the model has read a packed sequence by then."""
    readers = set()

    def note(layer: Any, args: Any, result: Any) -> None:
        if isinstance(result, tuple) and is_sequence(result[0]):
            if not result[0].data.is_cpu:  # a graph has one device, but PyTorch needs the lengths on the CPU
                raise ConfigurationError("A model with packed sequences shrinks only on the CPU. Pass model.cpu().")
            readers.add(layer)

    with contextlib.ExitStack() as hooks:
        for module in model.modules():
            if isinstance(module, nn.RNNBase):
                hooks.enter_context(module.register_forward_hook(note))
        try:
            yield
        except ConfigurationError as error:
            if not readers:
                raise
            raise ConfigurationError(f"{str(error).rstrip('.')}. {_ADVICE}") from error
