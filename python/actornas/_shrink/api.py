"""Makes a trained PyTorch model smaller. See docs/shrink.md."""

from __future__ import annotations

import functools
import numbers
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from time import monotonic
from typing import Any

from .._client.launcher import ConfigurationError, find
from .._client.status_line import step
from .._job import arguments
from .results import SmallerModels


def shrink(
    model: Any,
    *,
    loss: Callable[[Any, Any], Any],
    train: Any,
    valid: Any,
    flops: float | Sequence[float] | None = None,
    parameters: float | Sequence[float] | None = None,
    latency: float | Sequence[float] | None = None,
    time: str | float | timedelta | None = None,
    evaluate: Callable[[Any, Any], Mapping[str, Any]] | None = None,
    test: Any = None,
    batch_size: int = 64,
    collate: Callable[[list[Any]], Any] | None = None,
    latency_batch_size: int | None = None,
    keep: Any = (),
    multiple_of: int | None = None,
    mode: str | None = None,
    distill: str | None = "logits",
    learning_rate: float | None = None,
    minibatches: int = 1000,
    workers: int | None = None,
    strategy: str | None = None,
    seed: int = 1,
    name: str | None = None,
    settings: Mapping[str, object] | None = None,
    quiet: bool = False,
    cluster: str | None = None,
) -> SmallerModels:
    """Returns a smaller trained model for each bound. After Ctrl-C or a crash, the same call continues.

    Args:
        model: A trained torch.nn.Module. It stays unchanged.
        loss: (model, batch) -> the tensor to minimize. It also ranks the architectures.
        train: A DataLoader, a Dataset, a tensor, or a tuple, dict or dataclass of tensors.
        valid: The data that ranks architectures.
        flops: The bounds, as shares of the model's FLOPs, as in `[0.5, 0.25]`.
        parameters: The bounds as shares of its parameters instead.
        latency: The bounds as shares of its measured latency instead.
        time: The time for everything, in seconds or as in `"10m"`.
        evaluate: (model, batch) -> named numbers for the table, such as accuracy or F1.
        test: The data for the numbers `test_*`.
        batch_size: The rows of a minibatch. A DataLoader has its own, and its own collate function.
        collate: Turns a list of rows into a batch.
        latency_batch_size: The rows with which latency is measured. The default is a minibatch.
        keep: The modules that stay whole, or their names, as in `["head"]`.
        multiple_of: The number of which each narrowed width is a multiple.
        mode: The mode in which `loss` is meant: `"train"` or `"eval"`. The default is `"eval"` if `loss` works in it.
        distill: What the first output of the model is: `"logits"`, or `"values"` such as those of a regression.
            With None, the smaller models learn from `loss` alone.
        learning_rate: The rate of AdamW. By default, short trainings choose it.
        minibatches: The training of each model, unless `time` is given.
        workers: How many processes work at once. The default is only this one.
        strategy: How architectures are chosen, such as `"evolution"`.
        seed: The seed of the search.
        name: The run's folder in `runs/`. An existing run is continued.
        settings: Any other keys, as in `{"workers.devices": "auto"}`.
        quiet: Whether to print nothing but warnings.
        cluster: The address of a core node that runs the search, as in `"http://lab:8558"`.

    Raises:
        ConfigurationError: An argument is wrong, the model cannot be traced, or a bound cannot be met.
        SearchError: The search has failed.
    """
    began = monotonic()
    measure, bounds = _bounds({"flops": flops, "parameters": parameters, "latency": latency})
    deadline = None if time is None else began + arguments.seconds(time)
    positive = {"batch_size": batch_size, "latency_batch_size": latency_batch_size, "minibatches": minibatches}
    arguments.check(loss, evaluate, positive | {"multiple_of": multiple_of}, learning_rate)
    if distill not in ("logits", "values", None):
        raise ConfigurationError(f'distill is {distill!r}. It must be "logits", "values" or None.')
    if mode not in ("train", "eval", None):
        raise ConfigurationError(f'mode is {mode!r}. It must be "train", "eval" or None.')
    keys: dict[str, Any] = {} if deadline else {"finals.minibatches": minibatches}
    keys |= arguments.keys(workers, strategy, seed, name, settings)
    arguments.require_length(keys, has_time=bool(deadline))
    find()
    arguments.require_pytorch("shrink")

    from .._job.copies import own_generators
    from .._job.task import Data, Task
    from .preparation import Preparation, Wishes
    from .search import Shrinking, stored_decisions

    data = Data({"train": train, "valid": valid, **({} if test is None else {"test": test})}, batch_size, collate)
    wishes = Wishes(bounds, list(keep) if isinstance(keep, (list, tuple, set)) else [keep], multiple_of, mode)
    prepare = functools.partial(
        Preparation, model, Task(loss, evaluate, distill), data, measure, latency_batch_size, seed
    )
    stored = stored_decisions(keys, cluster)
    with own_generators():
        with step("tracing and measuring the model", quiet):
            prepared = prepare(wishes)
            if stored and stored != set(prepared.job.space.decisions(bounds)):
                earlier = map(prepare, wishes.earlier())
                prepared = next((one for one in earlier if stored == set(one.job.space.decisions(bounds))), prepared)
            shrinking = Shrinking(prepared, bounds, learning_rate, quiet)
        return shrinking.run(keys, deadline, cluster)


def _bounds(given: Mapping[str, Any]) -> tuple[str, list[float]]:
    named = [(measure, value) for measure, value in given.items() if value is not None]
    if len(named) != 1:
        raise ConfigurationError(
            "shrink() needs exactly one of flops, parameters and latency, as in flops=[0.5, 0.25]."
        )
    measure, value = named[0]
    shares = [value] if isinstance(value, (numbers.Real, str)) else list(value)
    if not (
        all(isinstance(one, numbers.Real) and 0 < float(one) < 1 for one in shares)
        and 0 < len(set(shares)) == len(shares) <= 16
    ):
        raise ConfigurationError(
            f"{measure} is {value!r:.80}. It must be 1 to 16 different shares of the model's {measure}, "
            "each between 0 and 1, as in [0.5, 0.25]."
        )
    return measure, [float(one) for one in shares]
