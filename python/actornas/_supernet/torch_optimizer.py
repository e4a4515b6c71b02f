"""Keeps the state of any PyTorch optimizer in blocks.

A block has the length of a JSON text in 8 bytes, that text, and the bytes of the tensors that the text lists.
Pickle would let a block from the network run code.
"""

from __future__ import annotations

import copy
import json
from collections.abc import Callable, Sequence
from typing import Any

import torch

from .._runtime.tensor_bytes import bytes_of
from .learner import digest, type_name
from .torch_tensors import from_bytes, summary

_COMMON = "optimizer:"


class Parameters(list[Any]):
    """The model's parameters. `named` has them by name, to form parameter groups."""

    def __init__(self, model: Any) -> None:
        self.named = dict(model.named_parameters())
        super().__init__(self.named.values())


class Several(torch.optim.Optimizer):
    """Optimizers for different parameters, such as SparseAdam beside Adam, as one."""

    def __init__(self, optimizers: Sequence[Any]) -> None:
        if not optimizers or not all(isinstance(one, torch.optim.Optimizer) for one in optimizers):
            raise TypeError(f"optimizer returned {optimizers!r:.80}. It must return a torch.optim.Optimizer or a list.")
        super().__init__([{"params": group["params"]} for one in optimizers for group in one.param_groups], {})
        self._optimizers = optimizers
        self.param_groups = [group for one in optimizers for group in one.param_groups]
        for one in optimizers:
            self.state.update(one.state)
            one.state = self.state

    def step(self, closure: Any = None) -> Any:
        loss = closure() if closure else None
        for one in self._optimizers:
            one.step()
        return loss


class OptimizerState:
    """One block for each parameter that has state, and one for the rest of the optimizer's state."""

    def __init__(self, optimizer: Any, parameters: Parameters) -> None:
        if not isinstance(optimizer, torch.optim.Optimizer):
            raise TypeError(f"optimizer returned {optimizer!r:.80}. It must return a torch.optim.Optimizer.")
        self._optimizer = optimizer
        self._device = parameters[0].device
        names = {parameter: name for name, parameter in parameters.named.items()}
        self._owners = {}
        for group in optimizer.param_groups:
            for parameter in group["params"]:
                if parameter not in names:
                    raise ValueError("The optimizer has parameters outside the model. Build it from its argument.")
                self._owners[_COMMON + names[parameter]] = parameter, group
        self._initial: list[dict[str, Any]] = [
            {
                key: copy.deepcopy(value) if isinstance(value, list) or torch.is_tensor(value) else value
                for key, value in group.items()
                if key != "params"
            }
            for group in optimizer.param_groups
        ]
        self._used: set[str] = set()

    def set_rate(self, rate: float) -> None:
        """Gives each group that multiple of its initial learning rate."""
        for group, initial in zip(self._optimizer.param_groups, self._initial):
            if "initial_lr" in group:
                raise ValueError("The optimizer has a scheduler. Remove it, and set search.learning-rate instead.")
            if initial.get("lr") is not None:
                group["lr"] = initial["lr"] * rate

    def blocks(self) -> list[str]:
        """Returns the names of the blocks. The store cannot delete one, so a cleared state stays listed."""
        self._used.update(name for name in [_COMMON, *self._owners] if self._state(name))
        return sorted(self._used)

    def read(self, name: str) -> memoryview:
        """Encodes a block."""
        return memoryview(b"".join(self._parts(name, bytes_of)))

    def digest(self, name: str) -> bytes:
        return digest(*self._parts(name, summary))

    def _parts(self, name: str, read: Callable[[Any], memoryview]) -> list[bytes | memoryview]:
        parts: list[memoryview] = []
        text = json.dumps(_encode(self._state(name), parts, read)).encode()
        return [len(text).to_bytes(8, "little"), text, *parts]

    def write(self, name: str, data: bytearray) -> None:
        """Replaces the state with that of a block."""
        if name != _COMMON and name not in self._owners:
            raise ValueError(f"The run has the block {name}, which this model and its optimizer lack.")
        self._used.add(name)
        start = 8 + int.from_bytes(data[:8], "little")
        tree, payload = json.loads(data[8:start]), memoryview(data)[start:]
        if name == _COMMON:
            common = _decode(tree, payload, self._device)
            self._optimizer.state.update(common.get("state", {}))
            for index, group in enumerate(self._optimizer.param_groups):
                group.update(copy.deepcopy({k: v for k, v in self._initial[index].items() if not callable(v)}))
                group.update(common.get(index, {}))
            return
        parameter, group = self._owners[name]
        self._optimizer.state.pop(parameter, None)  # frees the old moments first
        state = self._optimizer.state[parameter] = _decode(tree, payload, parameter.device)
        for key, value in state.items():
            if not torch.is_tensor(value) or value.is_sparse:
                continue
            if key in ("step", "mu_product") and not (group.get("capturable") or group.get("fused")):
                state[key] = value.cpu()  # where PyTorch's optimizers expect their counters
            elif value.shape == parameter.shape and value.stride() != parameter.stride():
                # Fused optimizers assume that moments lie in memory as their parameter does.
                state[key] = torch.empty_like(parameter, dtype=value.dtype).copy_(value)

    def _state(self, name: str) -> Any:
        if name != _COMMON:
            return self._optimizer.state.get(self._owners[name][0], {})
        # Some optimizers count in their groups. Unchanged settings stay out, so that the user can edit them.
        common: dict[Any, Any] = {
            index: {k: v for k, v in group.items() if k not in ("params", "lr") and _differ(v, initial.get(k))}
            for index, (group, initial) in enumerate(zip(self._optimizer.param_groups, self._initial))
        }
        common["state"] = {key: value for key, value in self._optimizer.state.items() if isinstance(key, str)}
        return {key: value for key, value in common.items() if value}


def _differ(value: Any, initial: Any) -> bool:
    return isinstance(value, list) or torch.is_tensor(value) or bool(value != initial)


def _encode(value: Any, parts: list[memoryview], read: Callable[[Any], memoryview]) -> Any:
    if value is None or isinstance(value, (bool, int, float, str)):
        return value
    if torch.is_tensor(value) and value.layout == torch.strided:
        start = sum(map(len, parts))
        parts.append(read(value))
        return {"tensor": [type_name(value), list(value.shape), start, start + len(parts[-1])]}
    if torch.is_tensor(value) and value.is_sparse:
        # Not coalesced, because the order of a sum changes its last bits.
        return {
            "sparse": _encode([value._indices(), value._values(), list(value.shape), value.is_coalesced()], parts, read)
        }
    if isinstance(value, list):
        return [_encode(item, parts, read) for item in value]
    if isinstance(value, tuple):
        return {"tuple": _encode(list(value), parts, read)}
    if isinstance(value, dict):
        return {"dict": [[_encode(key, parts, read), _encode(item, parts, read)] for key, item in value.items()]}
    found = f"{value.layout} tensor" if torch.is_tensor(value) else type(value).__name__
    raise TypeError(f"The optimizer's state has a {found}. It may have tensors, numbers, texts, lists and dicts.")


def _decode(tree: Any, payload: memoryview, device: Any) -> Any:
    if isinstance(tree, list):
        return [_decode(item, payload, device) for item in tree]
    if not isinstance(tree, dict):
        return tree
    if "tuple" in tree:
        return tuple(_decode(tree["tuple"], payload, device))
    if "dict" in tree:
        return dict(_decode(tree["dict"], payload, device))
    if "sparse" in tree:
        indices, values, size, coalesced = _decode(tree["sparse"], payload, device)
        return torch.sparse_coo_tensor(indices, values, size, is_coalesced=coalesced, check_invariants=True)
    name, shape, start, end = tree["tensor"]
    dtype = vars(torch).get(name)
    if not isinstance(dtype, torch.dtype):
        raise TypeError(f"A block of the optimizer has the unknown type {name!r:.80}.")
    # Copied as bytes, because the tensor is not aligned within the block.
    return from_bytes(payload[start:end], torch.uint8, [end - start]).to(device, copy=True).view(dtype).reshape(shape)
