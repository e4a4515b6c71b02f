"""Stores a model's outputs beside its weights, so that loading can tell whether the code still computes the same.

The inputs are invented, because a model's files must not have the user's data. The file has only their types, shapes
and ranges.
"""

from __future__ import annotations

import contextlib
import dataclasses
import itertools
import json
import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._client.wording import relative
from .._runtime.randomness import seed_all
from .._supernet.learner import type_name
from .._supernet.torch_tensors import tensors_of
from .calls import Call, calls_of
from .copies import copy_of, member, on_cpu, own_generators, without_fast_path, working_copy
from .folder import GRAPH, OUTPUTS
from .proof import Precision

_MOST_ROWS, _INPUT_NUMBERS, _STORED_NUMBERS, _MOST_CALLS = 8, 128, 64, 64
# An output may differ by these shares of the range and of the size of its values. Numbers of 16 bits allow more.
_ROUNDING, _COARSE_ROUNDING = (2e-3, 2e-5), (0.1, 0.03)
# A model may amplify rounding. So many copies show that, whose weights differ by about this share.
_TWINS, _NOISE = 8, 1e-6
_PRIME = 65521

_Entry = dict[str, Any]
"""The JSON of one module: its `call`, its `outputs`, and some `draws` of the random generators."""
_Output = dict[str, Any]
"""The JSON of one output: its `shape` and some of its `values`."""


def write(folder: Path, model: torch.nn.Module, use: Callable[[torch.nn.Module], object]) -> None:
    """Stores the outputs of the outermost modules that `use` calls with plain arguments. It gets a copy on the CPU."""
    stored: dict[str, _Entry] = {}
    (module, used), paths = (on_cpu(working_copy(model)) for _ in range(2)), [""]  # `use` may change the mode
    with own_generators(), torch.no_grad():
        while paths and len(stored) < _MOST_CALLS:
            calls = _first_calls(used, paths, use)
            stored |= {path: entry for path, call in calls.items() if (entry := _entry(member(module, path), call))}
            paths = [
                f"{path}.{name}".lstrip(".")
                for path in paths
                if path not in stored
                for name, _ in member(module, path).named_children()
            ]
    (folder / OUTPUTS).write_text(json.dumps(stored) + "\n", encoding="utf-8")


def check(folder: Path, model: torch.nn.Module) -> None:
    """Raises ConfigurationError if a loaded module computes something else. A folder without the file passes."""
    if not (folder / OUTPUTS).exists():
        return
    module = on_cpu(working_copy(model))
    for path, entry in json.loads((folder / OUTPUTS).read_bytes()).items():
        try:
            with own_generators(), torch.no_grad():
                fault = "" if _computes(module, model, path, entry) else "gives other outputs"
        except Exception as error:  # noqa: BLE001 - a changed forward may raise anything
            fault = f"fails with {error!r:.200}"
        if fault:
            text = (
                f"Your code no longer builds the model that was trained in {relative(folder)}: {path or 'it'} {fault}. "
                "Its function or class has changed, or a variable that they read. Use the code of that call."
            )
            if (folder / GRAPH).exists():
                text += f" Or load {GRAPH} in that folder with torch.export.load, which needs no code."
            raise ConfigurationError(text)


def _computes(working: torch.nn.Module, model: torch.nn.Module, path: str, entry: _Entry) -> bool:
    """Whether the outputs differ from the stored ones by no more than another processor or PyTorch explains."""
    with Precision() as precision:
        found = _outputs(member(working, path), entry)
    is_coarse = precision.has_16_bits or torch.get_float32_matmul_precision() == "medium"
    share = _COARSE_ROUNDING if is_coarse else _ROUNDING
    return _are_among(entry["outputs"], found, share) or _are_among(
        entry["outputs"], found, share, _spreads(found, _outputs_of_twins(model, path, entry))
    )


def _outputs_of_twins(model: torch.nn.Module, path: str, entry: _Entry) -> Iterator[list[_Output]]:
    """Yields the outputs with other rounding, and with other random numbers if this machine draws others."""
    generator, has_same_draws = torch.Generator(), entry.get("draws") == _draws()

    def disturbed(tensor: torch.Tensor) -> torch.Tensor:
        if not tensor.is_floating_point() or tensor.layout != torch.strided:
            return tensor
        noise = torch.randn(tensor.shape, generator=generator, device="cpu")
        return tensor * (1 + max(_NOISE, torch.finfo(tensor.dtype).eps / 4) * noise).to(tensor)

    for seed in range(1, _TWINS + 1):
        twin = on_cpu(working_copy(copy_of(model, disturbed)))
        yield _outputs(member(twin, path), entry, 0 if has_same_draws else seed)


def _spreads(found: list[_Output], twins: Iterator[list[_Output]]) -> list[float]:
    """Returns for each output how far those of the twins lie from it."""
    spreads = [0.0] * len(found)
    for outputs in twins:
        spreads = [max(spread, _distance(*pair)) for spread, *pair in zip(spreads, found, outputs)]
    return spreads


def _draws() -> list[int]:
    """Describes the generators, of which those for masks differ between processors."""
    seed_all(0)
    with torch.device("cpu"):
        drawn = torch.rand(16), torch.randn(16), torch.empty(16).bernoulli_(0.5), torch.randperm(16)
    return [round(float((values.double() * torch.arange(16, device="cpu")).sum())) for values in drawn]


def _first_calls(
    module: torch.nn.Module, paths: list[str], use: Callable[[torch.nn.Module], object]
) -> dict[str, Call]:
    calls = {}
    with contextlib.suppress(Exception), contextlib.ExitStack() as hooks:
        for path in (path for path in paths if not isinstance(member(module, path), torch.jit.ScriptModule)):
            calls[path] = hooks.enter_context(calls_of(member(module, path)))
        use(module)
    return {path: own[0] for path, own in calls.items() if own}


def _entry(module: torch.nn.Module, call: Call) -> _Entry | None:
    """Returns the first invented call whose outputs repeat. A model may need all rows, or reject arbitrary integers."""
    widest = max((math.prod(tensor.shape[1:]) for tensor in tensors_of((call.args, call.kwargs))), default=1)
    for rows, integer in itertools.product(
        (max(2, min(_MOST_ROWS, _INPUT_NUMBERS // (widest or 1))), None), (None, 1, 0)
    ):
        with contextlib.suppress(Exception):
            entry = {"call": _described((call.args, call.kwargs), rows, integer)}
            first, second = (_outputs(module, entry) for _ in range(2))
            if first and _are_among(first, second, (_ROUNDING[0] / 10, _ROUNDING[1] / 10)):
                return entry | {"outputs": first, "draws": _draws()}
    return None


def _described(value: Any, rows: int | None, integer: int | None) -> object:
    if value is None or isinstance(value, (bool, int, float)):
        return value
    if type(value) in (list, tuple):
        return {type(value).__name__: [_described(part, rows, integer) for part in value]}
    if dataclasses.is_dataclass(value) and not isinstance(value, Mapping):
        value = {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    if isinstance(value, Mapping) and all(isinstance(key, str) for key in value):
        return {"dict": {key: _described(part, rows, integer) for key, part in value.items()}}
    if type(value) is not torch.Tensor:
        raise TypeError(f"{type(value).__name__} is no plain argument.")
    ends = [float(f"{end:.2g}") if value.is_floating_point() else int(end) for end in _ends(value)]
    ends = ends if value.is_floating_point() or integer is None else [integer, integer]
    return {"tensor": [type_name(value), list((value[:rows] if value.dim() else value).shape), *ends]}


def _ends(tensor: torch.Tensor) -> list[float]:
    return [float(end) for end in tensor.double().nan_to_num(0, 0, 0).aminmax()]


def _invented(described: object) -> Any:
    """Gives the same values in each version of PyTorch, which its random numbers need not."""
    if not isinstance(described, dict):
        return described
    [(kind, parts)] = described.items()
    if kind == "dict":
        return _Fields({key: _invented(part) for key, part in parts.items()})
    if kind != "tensor":
        return (list if kind == "list" else tuple)(_invented(part) for part in parts)
    name, shape, low, high = parts
    dtype, places = getattr(torch, name), torch.arange(1, math.prod(shape) + 1, device="cpu") % _PRIME
    shares = ((places * places * 7919 + places * 104729) % _PRIME).double().reshape(shape) / _PRIME
    values = low + shares * (high - low) if dtype.is_floating_point else (low + shares * (high - low + 1)).floor()
    if len(shape) > 1 and not dtype.is_floating_point:  # a text or its mask has a real token, and ends with padding
        values[..., -1], values[..., 0] = low, high
    return values.to(dtype)


class _Fields(dict[str, object]):
    """Has its keys as attributes too, like the batch of a tokenizer."""

    def __getattr__(self, name: str) -> object:
        if name not in self:
            raise AttributeError(name)
        return self[name]


def _outputs(module: torch.nn.Module, entry: _Entry, seed: int = 0) -> list[_Output]:
    """Returns the shape and some values of each finite output of floats."""
    args, kwargs = _invented(entry["call"])
    seed_all(seed)
    with without_fast_path(), torch.autocast("cpu", enabled=False):
        tensors = [
            tensor for tensor in tensors_of(module(*args, **kwargs)) if tensor.is_floating_point() and tensor.numel()
        ]
    samples = (
        (tensor, tensor.flatten()[:: tensor.numel() // _STORED_NUMBERS | 1][:_STORED_NUMBERS]) for tensor in tensors
    )
    return [
        {"shape": list(tensor.shape), "values": values.nan_to_num(math.nan, 0, 0).tolist()}
        for tensor, values in samples
        if not values.isnan().any()
    ][:_MOST_CALLS]


def _are_among(
    expected: list[_Output], found: list[_Output], share: tuple[float, float], spreads: Sequence[float] = ()
) -> bool:
    """A class may have got further outputs. Each found one may also differ by twice its spread."""

    def agree(output: _Output, other: _Output, spread: float) -> bool:
        values = output["values"]
        most = share[0] * (max(values) - min(values)) + share[1] * max(map(abs, values)) + 2 * spread + 1e-5
        return bool(output["shape"] == other["shape"] and _distance(output, other) <= most)

    others = [*zip(found, itertools.chain(spreads, itertools.repeat(0.0)))]
    return all(any(agree(output, *other) for other in others) for output in expected)


def _distance(output: _Output, other: _Output) -> float:
    return float(max(abs(a - b) for a, b in zip(output["values"], other["values"])))
