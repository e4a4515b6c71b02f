"""Searches the choices in a PyTorch model. See docs/supernet.md."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from time import monotonic
from typing import Any, overload

from .._client import configuration
from .._client.launcher import ConfigurationError, find
from .._client.status_line import step
from .._job import arguments
from .._supernet.recipe import check_schedule
from .bounds import COST, FLOPS, LATENCY, LATENCY_SHARE, PARAMETERS, Bounds
from .results import FoundModel, FoundModels


@overload
def search_model(
    model: Any,
    *,
    flops: float | None = None,
    parameters: float | None = None,
    latency_ms: float | None = None,
    latency: float | None = None,
    max_cost: float | None = None,
    **others: Any,
) -> FoundModel: ...


@overload
def search_model(model: Any, **others: Any) -> FoundModels: ...


def search_model(  # type: ignore[misc]
    model: Any,
    *,
    loss: Callable[[Any, Any], Any],
    train: Any,
    valid: Any,
    space: Mapping[str, object] | Sequence[Mapping[str, object]] | None = None,
    flops: float | Sequence[float] | None = None,
    parameters: float | Sequence[float] | None = None,
    latency_ms: float | Sequence[float] | None = None,
    latency: float | Sequence[float] | None = None,
    cost: Callable[[Any], Any] | None = None,
    max_cost: float | Sequence[float] | None = None,
    time: str | float | timedelta | None = None,
    evaluate: Callable[[Any, Any], Mapping[str, Any]] | None = None,
    objectives: Mapping[str, str] | None = None,
    test: Any = None,
    batch_size: int = 64,
    collate: Callable[[list[Any]], Any] | None = None,
    latency_batch_size: int | None = None,
    learning_rate: float | None = None,
    optimizer: Callable[..., Any] | None = None,
    schedule: Callable[[float], float] | None = None,
    max_gradient_norm: float | None = None,
    minibatches: int = 1000,
    baseline: bool | Mapping[str, Any] = True,
    designs: Mapping[str, Mapping[str, Any]] | None = None,
    workers: int | None = None,
    strategy: str | None = None,
    seed: int = 1,
    name: str | None = None,
    settings: Mapping[str, object] | None = None,
    quiet: bool = False,
    cluster: str | None = None,
) -> FoundModel | FoundModels:
    """Returns the best architecture within the bounds, trained. After Ctrl-C or a crash, the same call continues.

    One of the bounds may be a list. The result is then a list with a model for each.

    Args:
        model: A function that builds a torch.nn.Module from a dict of choices. Or a module with choices of actornas.nn,
            at whose weights all training begins. They stay unchanged.
        loss: (model, batch) -> the tensor to minimize.
        train: A DataLoader, a Dataset, a tensor, or a tuple, dict or dataclass of tensors, arrays or DataFrames.
        valid: The data that ranks architectures, and chooses the best weights of a training.
        space: The decisions of a function, as search() takes them. `learning_rate` and `weight_decay` set the training,
            and the function does not get them.
        flops: The most FLOPs for one row. A multiplication with its addition is two. Below 1, it is a share of your
            design's.
        parameters: The most parameters, or such a share.
        latency_ms: The most milliseconds for one batch on a worker.
        latency: The same as a share of your design's time on this machine.
        cost: (module) -> a cost of your own, such as the latency in another runtime. It gets a plain module on the CPU.
        max_cost: The most that `cost` may return.
        time: The time for everything, in seconds or as in `"10m"`.
        evaluate: (model, batch) -> named numbers for the table, such as accuracy or F1.
        objectives: The one number that counts, as in `{"f1": "max"}`. The default is `{"loss": "min"}`.
        test: The data for the numbers `test_*`.
        batch_size: The rows of a batch, in training and in validation. A DataLoader has its own, and its own collate
            function.
        collate: Turns a list of rows into a batch.
        latency_batch_size: The rows with which latency is measured. The default is a minibatch.
        learning_rate: The first rate of AdamW. By default, short trainings find a rate, which is warmed up.
        optimizer: (parameters) -> a torch.optim.Optimizer that replaces AdamW. With a function, it may take the
            choices as its second argument.
        schedule: (progress from 0 to 1) -> the factor on the learning rate of a model that trains alone. It replaces
            the warm-up and the linear fall to 0.
        max_gradient_norm: Scales larger gradients down to this norm.
        minibatches: The training of the chosen model, unless `time` is given.
        baseline: Whether your design trains as long as the chosen model. Otherwise the chosen model gets its time.
            Your design has the first choices, and the middle of each range. For a function, a dict names other values.
        designs: Your further guesses by name, as in `{"deep": {"depth": 4}}`. Each enters the finals. A decision that
            it lacks has its first option, or its middle.
        workers: How many processes work at once. The default is only this one.
        strategy: How architectures are chosen, such as `"random"`.
        seed: The seed of the search.
        name: The run's folder in `runs/`. An existing run is continued.
        settings: Any other keys, as in `{"workers.devices": "auto"}`.
        quiet: Whether to print nothing but warnings.
        cluster: The address of a core node that runs the search, as in `"http://lab:8558"`.

    Raises:
        ConfigurationError: An argument is wrong, a choice fails, or the bounds cannot be met.
        SearchError: The search has failed.
    """
    deadline = None if time is None else monotonic() + arguments.seconds(time)
    bounds = Bounds.of(
        {FLOPS: flops, PARAMETERS: parameters, LATENCY: latency_ms, LATENCY_SHARE: latency, COST: max_cost}
    )
    if (cost is None) != (max_cost is None) or not (cost is None or callable(cost)):
        raise ConfigurationError(
            "cost must be a function of a module, and needs its bound, as in cost=milliseconds, max_cost=2.5"
        )
    counts = {"batch_size": batch_size, "latency_batch_size": latency_batch_size, "minibatches": minibatches}
    arguments.check({"loss": loss, "evaluate": evaluate or loss}, counts, learning_rate)
    if optimizer is not None and (learning_rate is not None or not callable(optimizer)):
        raise ConfigurationError(
            "optimizer must be a function that sets its own rate, without learning_rate, "
            "as in optimizer=lambda parameters: torch.optim.SGD(parameters, 0.1)"
        )
    try:
        check_schedule(schedule)
    except ValueError as error:
        raise ConfigurationError(str(error)) from error.__cause__
    if designs and not (isinstance(designs, Mapping) and all(isinstance(one, Mapping) for one in designs.values())):
        raise ConfigurationError(
            f'designs is {designs!r:.80}. It must have choices by name, as in {{"deep": {{"depth": 4}}}}.'
        )
    objective, goal = _objective({"loss": "min"} if objectives is None else objectives)
    keys: dict[str, Any] = {} if deadline else {"finals.minibatches": minibatches}
    keys["objectives"] = configuration.goals({objective: goal})
    keys |= arguments.keys(workers, strategy, seed, name, settings)
    objective = _objective_in(keys, objective)
    arguments.require_length(keys, has_time=bool(deadline))
    find()
    arguments.require_pytorch("search_model")

    import torch

    from .._job import task
    from .._job.copies import own_generators, unwrapped
    from .._job.threads import free_threads
    from .built_search import BuiltSearch
    from .built_server import BuiltJob
    from .choice_search import ChoiceSearch
    from .factory import RATE, Factory
    from .job import Job
    from .lazy import Initializer
    from .learning_rate import USUAL
    from .own_cost import OwnCost
    from .preparation import device_of, guarded, initialized
    from .search import ModelSearch
    from .space import ModelSpace

    rest: dict[str, Any] = {
        "task": task.Task(loss, evaluate, None),
        "data": task.Data(
            {"train": train, "valid": valid, **({} if test is None else {"test": test})}, batch_size, collate
        ),
        "optimizer": optimizer or functools.partial(task.optimizer, rate=learning_rate or USUAL),
        "max_gradient_norm": max_gradient_norm,
        "latency_rows": latency_batch_size,
        "rate": 0 if optimizer else learning_rate or USUAL,
        "objective": objective,
        "schedule": schedule,
        "bounds": bounds,
        "cost": cost and OwnCost(cost),
    }
    is_local = cluster is None and "workers.devices" not in keys
    initialize = Initializer(rest["task"], rest["data"])
    search: ModelSearch
    with own_generators(), free_threads(quiet):
        with contextlib.ExitStack() as preparing:
            preparing.enter_context(step("trying the choices", quiet))
            if callable(model) and not isinstance(model, torch.nn.Module):
                if learning_rate and RATE in _names(space):
                    raise ConfigurationError(
                        "learning_rate is both an argument and a decision of space. Leave out one of them."
                    )
                search = BuiltSearch(
                    BuiltJob(Factory(model, initialize=initialize), **rest), space, baseline, deadline, is_local, quiet
                )
            else:
                if space is not None:
                    raise ConfigurationError(
                        "space needs a function that builds the model, as in lambda choices: Net(**choices)"
                    )
                if isinstance(baseline, Mapping):
                    raise ConfigurationError(
                        "baseline is a dict, but the baseline model of a module has its first choices. "
                        "Pass other ones in designs."
                    )
                device = device_of(model := initialized(unwrapped(model), initialize))
                job = Job(ModelSpace(model).copy_on("cpu"), **rest)
                preparing.enter_context(guarded(model))
                search = ChoiceSearch(job, device, is_local, quiet)
            for title, design in (designs or {}).items():
                search.add_design(str(title), design)
        has_baseline = isinstance(baseline, Mapping) or bool(baseline)
        found = search.run(keys, has_baseline, deadline, cluster, optimizer is None and learning_rate is None)
    if not quiet:
        print(found._text(warnings=()), flush=True)  # they have just been raised
    return found


def freeze(model: Any, choices: Mapping[str, Any] | None = None) -> Any:
    """Returns a plain copy of a model with choices, with its present weights.

    Args:
        model: A torch.nn.Module with choices of actornas.nn.
        choices: The options of some decisions, such as the `choices` of a result. The others get their first one.
    """
    from . import files

    return files.frozen(model, dict(choices or {}))


def _objective(given: Any) -> tuple[str, str]:
    if not (isinstance(given, Mapping) and [*given.values()] in (["min"], ["max"])):
        raise ConfigurationError(
            f'objectives is {given!r:.80}. It must give one number "min" or "max", as in {{"f1": "max"}}.'
        )
    [(name, goal)] = given.items()
    return name, goal


def _objective_in(keys: Mapping[str, Any], given: str) -> str:
    """`settings` may have replaced the argument. Each trial has the costs in any case."""
    with contextlib.suppress(LookupError, TypeError):
        if (name := keys["objectives"][0]["name"]) not in (FLOPS, PARAMETERS, LATENCY, COST):
            return str(name)
    return given


def _names(space: Any) -> list[Any]:
    return (
        [one.get("name") if isinstance(one, Mapping) else one for one in space]
        if isinstance(space, (Mapping, list, tuple))
        else []
    )
