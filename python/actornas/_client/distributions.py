"""Translates the distributions of Optuna and SciPy into decisions, without importing either."""

from __future__ import annotations

from typing import Any

from .launcher import ConfigurationError

_QUANTILES = 200


def decision(name: str, value: Any) -> dict[str, Any] | None:
    """Returns None for a value that is no distribution."""
    package = type(value).__module__.partition(".")[0]
    if package == "optuna":
        return _of_optuna(value)
    return _of_scipy(name, value) if package == "scipy" else None


def _of_optuna(distribution: Any) -> dict[str, Any]:
    if hasattr(distribution, "choices"):
        return {"choices": list(distribution.choices)}
    kind = int if "Int" in type(distribution).__name__ else float
    low, high = kind(distribution.low), kind(distribution.high)
    if low == high:
        return {"choices": [low]}
    step = {} if distribution.step is None else {"step": kind(distribution.step)}
    return {"min": low, "max": high, **step, "log": bool(distribution.log)}


def _of_scipy(name: str, distribution: Any) -> dict[str, Any]:
    family = getattr(getattr(distribution, "dist", None), "name", type(distribution).__name__.lower())
    try:
        low, high = map(float, distribution.support())
        quantile = getattr(distribution, "ppf", None) or distribution.icdf
        values = [float(quantile((place + 0.5) / _QUANTILES)) for place in range(_QUANTILES)]
    except (AttributeError, TypeError, ValueError) as error:
        raise ConfigurationError(
            f"The decision {name} is {distribution!r:.80}. It must be a distribution of one number with its "
            "parameters, such as scipy.stats.loguniform(1e-5, 1)."
        ) from error
    if not low <= high:
        raise ConfigurationError(f"The decision {name} is a distribution whose parameters SciPy rejects.")
    if family == "randint":
        return {"min": int(low), "max": int(high)}
    is_shifted = len(getattr(distribution, "args", ())) > 2 or "loc" in getattr(distribution, "kwds", ())
    if family == "uniform" or (family in ("loguniform", "reciprocal") and not is_shifted):
        return {"min": float(f"{low:.12g}"), "max": float(f"{high:.12g}"), "log": family != "uniform"}
    # Equally likely choices keep the shape of any other distribution, unless it is discrete.
    is_discrete = hasattr(getattr(distribution, "dist", distribution), "pmf") and all(one % 1 == 0 for one in values)
    return {"choices": list(dict.fromkeys(int(one) if is_discrete else float(f"{one:.6g}") for one in values))}
