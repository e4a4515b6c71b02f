"""The user's own function for the cost of a model."""

from __future__ import annotations

import dataclasses
import json
import math
from collections.abc import Callable, Mapping
from typing import Any

from .._client.launcher import ConfigurationError
from .._job.copies import own_generators
from .._supernet.recipe import as_number


class CostError(ConfigurationError):
    """The function has given no number for one architecture."""


@dataclasses.dataclass
class OwnCost:
    """Calls the function once for an architecture. The workers get the results of the preparation."""

    function: Callable[[Any], Any]
    _results: dict[str, float | str] = dataclasses.field(default_factory=dict)

    def has_worked(self) -> bool:
        return any(isinstance(one, float) for one in self._results.values())

    def of(self, choices: Mapping[str, Any], plain: Callable[[], Any]) -> float:
        """`plain` returns a new module, which the function may change."""
        if (key := json.dumps(choices, sort_keys=True)) not in self._results:
            try:
                with own_generators():
                    self._results[key] = _finite(as_number(self.function(plain().eval()), "Its result"))
            except Exception as error:
                self._results[key] = text = f"cost fails with the choices {dict(choices)!r:.400}: {error!r:.300}"
                raise CostError(text) from error
        if isinstance(result := self._results[key], str):
            raise CostError(result)
        return result


def _finite(number: float) -> float:
    if not 0 <= number < math.inf:
        raise ValueError(f"Its result is {number}. It must be a finite number of at least 0.")
    return number
