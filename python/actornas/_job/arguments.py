"""Checks the arguments that shrink() and search_model() share."""

from __future__ import annotations

import inspect
import re
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .._client import configuration
from .._client.launcher import ConfigurationError
from .._strategy.given import strategy_keys

_LEAST_PYTORCH = "2.7"
_SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}
_EXAMPLES = {
    "loss": "F.cross_entropy(model(batch[0]), batch[1])",
    "outputs": "model(batch[0])",
    "evaluate": '{"accuracy": (model(batch[0]).argmax(1) == batch[1]).float().mean()}',
}


def check(functions: Mapping[str, Any], counts: Mapping[str, int | None], learning_rate: float | None) -> None:
    for key, function in functions.items():
        if not _takes_model_and_batch(function):
            raise ConfigurationError(
                f"{key} is {function!r:.80}. It must be a function of the model and a batch, "
                f"as in {key}=lambda model, batch: {_EXAMPLES[key]}"
            )
    for key, count in counts.items():
        if count is not None and not (isinstance(count, int) and count > 0):
            raise ConfigurationError(f"{key} is {count!r}. It must be an integer of at least 1.")
    if counts["batch_size"] is None:
        raise ConfigurationError(
            "batch_size is None. It must be an integer of at least 1. With a DataLoader, leave it out."
        )
    if learning_rate is not None and not learning_rate > 0:
        raise ConfigurationError(f"learning_rate is {learning_rate!r}. It must be above 0, or None.")


def _takes_model_and_batch(function: Any) -> bool:
    origin = getattr(getattr(function, "func", function), "__module__", None)
    if not callable(function) or hasattr(function, "state_dict") or origin == "torch.nn.functional":
        return False
    try:
        inspect.signature(function, follow_wrapped=False).bind("model", "batch")
    except TypeError:
        return False
    except ValueError:  # a compiled function may have no signature
        pass
    return True


def keys(
    workers: int | None, strategy: str | None, seed: int, name: str | None, settings: Mapping[str, object] | None
) -> dict[str, Any]:
    """Returns the configuration that these arguments stand for."""
    if not isinstance(strategy, (str, type(None))):
        raise ConfigurationError(f'strategy is {strategy!r:.80}. It must be a text, such as "my_method.py:propose".')
    given = {"workers.count": workers, **strategy_keys(strategy), "run.seed": seed, "run.id": name}
    return configuration.flat(settings or {}) | {key: value for key, value in given.items() if value is not None}


def require_length(keys: Mapping[str, Any], has_time: bool) -> None:
    if not has_time and keys["finals.minibatches"] is None:
        raise ConfigurationError("minibatches is None. Without time, it must be an integer of at least 1.")


def require_pytorch(function: str) -> None:
    import torch

    if torch.__version__ < _LEAST_PYTORCH:
        raise ConfigurationError(
            f"PyTorch has the version {torch.__version__}. {function} needs {_LEAST_PYTORCH} or newer."
        )


def seconds(time: str | float | timedelta) -> float:
    total = time.total_seconds() if isinstance(time, timedelta) else time
    if isinstance(total, str):
        part = r"(\d+(?:\.\d+)?) ?(ms|s|m|h|d)(?:ec(?:ond)?s?|in(?:ute)?s?|ours?|ays?)? *"
        parts = re.findall(part, total) if re.fullmatch(f"(?:{part})+", total.strip()) else []
        total = sum(float(number) * _SECONDS[unit] for number, unit in parts)
    if not total > 0:
        raise ConfigurationError(
            f'time is {time!r}. It must be seconds above 0, or a text such as "90s", "10m" or "2h".'
        )
    return total
