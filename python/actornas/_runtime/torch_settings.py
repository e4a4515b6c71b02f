"""Carries PyTorch's global settings, such as TF32, from the caller to a worker's process."""

from __future__ import annotations

import contextlib
import functools
import operator
import sys
import warnings
from collections.abc import Callable, Iterator, Mapping
from typing import Any

# A setting may overwrite later ones, so the older and more general ones come first.
_IN_BACKENDS = (
    "cudnn.enabled",
    "cudnn.benchmark",
    "cudnn.deterministic",
    "cudnn.allow_tf32",
    "cuda.matmul.allow_fp16_reduced_precision_reduction",
    "cuda.matmul.allow_bf16_reduced_precision_reduction",
    "cuda.matmul.allow_fp16_accumulation",
    "fp32_precision",
    "cudnn.fp32_precision",
    "cudnn.conv.fp32_precision",
    "cudnn.rnn.fp32_precision",
    "cuda.matmul.fp32_precision",
    "mkldnn.enabled",
    "mkldnn.matmul.fp32_precision",
    "mkldnn.conv.fp32_precision",
    "mkldnn.rnn.fp32_precision",
)


def current() -> dict[str, Any]:
    """Returns the settings by name, if PyTorch is imported."""
    values = {}
    for name, read, _ in _settings():
        # An older PyTorch lacks some. A newer one hides an older setting that contradicts a newer one.
        with contextlib.suppress(AttributeError, RuntimeError), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            values[name] = read()
    return values


def apply(values: Mapping[str, Any]) -> None:
    """Changes the settings that differ, if PyTorch is imported."""
    for name, _, write in _settings():
        if name in values and current().get(name, values[name]) != values[name]:
            write(values[name])


def _settings() -> Iterator[tuple[str, Callable[[], Any], Callable[[Any], Any]]]:
    if not (torch := sys.modules.get("torch")):
        return
    yield (
        "default_dtype",
        lambda: str(torch.get_default_dtype()).removeprefix("torch."),
        lambda name: torch.set_default_dtype(getattr(torch, name)),
    )
    yield (
        "deterministic_algorithms",
        lambda: (torch.are_deterministic_algorithms_enabled(), torch.is_deterministic_algorithms_warn_only_enabled()),
        lambda pair: torch.use_deterministic_algorithms(pair[0], warn_only=pair[1]),
    )
    yield "float32_matmul_precision", torch.get_float32_matmul_precision, torch.set_float32_matmul_precision
    for path in _IN_BACKENDS:
        yield path, functools.partial(operator.attrgetter(path), torch.backends), functools.partial(_write, torch, path)


def _write(torch: Any, path: str, value: Any) -> None:
    *owners, name = path.split(".")
    setattr(functools.reduce(getattr, owners, torch.backends), name, value)
