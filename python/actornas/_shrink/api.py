"""Makes a trained PyTorch model smaller. See docs/shrink.md."""

from __future__ import annotations

import dataclasses
import math
import numbers
import os
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from time import monotonic
from typing import Any

from .._client import submitting
from .._client.launcher import ConfigurationError, find
from .._client.wording import relative
from .._job import arguments
from .._supernet.split import Batch
from . import packages, runtimes
from .errors import QualityError
from .request import ONNX_RUNTIME, PYTORCH, Fields, Request
from .results import SmallerModels
from .search.quality import RUNGS
from .user_types import Model, Result, Row

# A call that gives no share plans with this size until it has measured.
_USUAL_SIZE = 0.4


def shrink(
    model: object,
    *,
    train: object,
    valid: object = None,
    loss: Callable[[Model, Batch], Result] | None = None,
    flops: float | Sequence[float] | None = None,
    parameters: float | Sequence[float] | None = None,
    latency: float | Sequence[float] | None = None,
    latency_ms: float | Sequence[float] | None = None,
    agreement: float | None = None,
    at_least: Mapping[str, float] | None = None,
    max_loss: float | None = None,
    time: str | float | timedelta | None = None,
    evaluate: Callable[[Model, Batch], Mapping[str, Any]] | None = None,
    test: object = None,
    processor: Any = None,
    by: str | Callable[[Row], object] | None = None,
    batch_size: int = 64,
    collate: Callable[[list[Row]], Batch] | None = None,
    latency_batch_size: int | None = None,
    latency_runtime: str = "pytorch",
    keep: object = (),
    multiple_of: int | None = None,
    mode: str | None = None,
    outputs: str | int | Sequence[str | int] | Callable[[Model, Batch], Result] | None = None,
    distill: str | Mapping[str, str] | None = "auto",
    mask: Callable[[Batch], Result] | None = None,
    equal_layers: bool | None = None,
    runtime: str | Sequence[str] | None = None,
    trim_vocabulary: bool = False,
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
    """Returns a smaller trained model for each bound, or the smallest one with a quality.

    After Ctrl-C or a crash, the same call continues. With more time, it trains a finished model on.

    Args:
        model: A trained torch.nn.Module. It stays unchanged.
        train: A list of rows, a DataLoader, a Dataset, a tensor, or a tuple, dict or dataclass of tensors.
            It needs no labels.
        valid: The data that ranks architectures. By default, a part of `train` does so, and another one reports.
        loss: (model, batch) -> a tensor to minimize beside the distance from the original. It then ranks the
            architectures. Without it, a dict is passed to the model as keyword arguments, and a tuple as
            positional ones.
        flops: The bounds, as shares of the model's FLOPs, as in `[0.5, 0.25]`. Above 1, they are FLOPs for one row.
        parameters: The bounds as shares or as numbers of its parameters instead.
        latency: The bounds as shares of its measured latency instead.
        latency_ms: The same as milliseconds for one batch on this machine.
        agreement: In the place of a bound, the least agreement with the original on `valid`, as in `0.97`.
            The result then has the one model with the fewest FLOPs that reaches it.
        at_least: The same for numbers of `evaluate`, as in `{"accuracy": 0.9}`.
        max_loss: The same for the most points that the score of a labelled file may fall, as in `1`.
        time: The time for everything but scoring such a file, in seconds or as in `"10m"`.
        evaluate: (model, batch) -> named numbers for the table, such as accuracy or F1.
        test: The data for the numbers `test_*`. Or the path of labelled rows, which get the task's usual score.
        processor: The tokenizer or processor, for `trim_vocabulary` and for labelled tokens or pictures.
        by: Shows what was lost by a column of those rows, or by a function of a row of `train`.
        batch_size: The rows of a batch, in training and in validation. A DataLoader has its own, and its own
            collate function.
        collate: Turns a list of rows into a batch.
        latency_batch_size: The rows with which latency is measured. The default is a minibatch.
        latency_runtime: Where latency is measured: in `"pytorch"`, or in `"onnxruntime"` on the CPU.
        keep: The modules that stay whole, or their names, as in `["head"]`.
        multiple_of: The number of which each narrowed width is a multiple.
        mode: The mode in which `loss` is meant: `"train"` or `"eval"`. The default is `"eval"` if `loss` works in it.
        outputs: The outputs that matter, by their names or places. Or a function (model, batch) -> outputs, which
            calls the model and may pool its result. The default is all that are named logits, or else all.
            With `loss`, it is the first, all others of its shape, and those logits.
        distill: What these outputs are: `"logits"` of classes, those of several `"labels"` or of `"tokens"`, `"values"`
            such as those of a regression, or `"directions"` such as embeddings. A dict says it for each name. `"auto"`
            asks the model's config, the output's name and `loss`. With None, the models learn from `loss` alone.
        mask: (batch) -> a tensor [rows, tokens] that is 0 for padding. The default is `attention_mask`.
        equal_layers: Whether all layers of a model of transformers get the same sizes, so that it loads without
            `trust_remote_code`. The default is True with `loss`, and False without it.
        runtime: Where the saved model must run, as in `"llama.cpp"`. The search keeps to what that can load.
        trim_vocabulary: Whether to keep only the tokens that the languages of `train` need. The model then needs
            its own `tokenizer`.
        learning_rate: The rate of AdamW. By default, the call chooses it.
        minibatches: The training of each model, unless `time` is given.
        workers: How many processes work at once. The default is only this one.
        strategy: How architectures are chosen, such as `"evolution"`.
        seed: The seed of the search.
        name: The run's folder in `runs/`. An existing run is continued.
        settings: Any other keys, as in `{"workers.devices": "auto"}`.
        quiet: Whether to print nothing but warnings.
        cluster: The address of a core node that runs the search, as in `"http://lab:8558"`.

    Raises:
        ConfigurationError: An argument is wrong, the model cannot be traced, or a bound or the time cannot be met.
        QualityError: All models are ruined, or none has the wanted quality.
        SearchError: The search has failed.
    """
    began = monotonic()
    least = least_values(agreement, at_least)
    shares = {"flops": flops, "parameters": parameters, "latency": latency}
    amounts = _amounts_in({"flops": flops, "parameters": parameters, "latency_ms": latency_ms}, latency)
    shares |= {name: [_USUAL_SIZE * amount / max(own) for amount in own] for name, own in amounts.items()}
    measure, bounds = bounds_of(shares, bool(least) + (max_loss is not None), takes_amounts=True)
    labelled = test if isinstance(test, (str, os.PathLike)) else None
    check_loss(max_loss, labelled)
    if by is not None and not (labelled if isinstance(by, str) else callable(by) and isinstance(train, list)):
        raise ConfigurationError(
            f"by is {by!r:.80}. It must be a column of a labelled file, or a function of a row if train is a list."
        )
    _check_runtime(latency_runtime)
    wanted = runtimes.named(runtime)
    check_trimming(trim_vocabulary, measure, wanted)
    packages.require("ONNX", *packages.ONNX * any(own.reads_onnx for own in wanted))
    seconds = None if time is None else arguments.seconds(time)
    positive = {"batch_size": batch_size, "latency_batch_size": latency_batch_size, "minibatches": minibatches}
    functions = {"loss": loss, "evaluate": evaluate, "outputs": outputs if callable(outputs) else None}
    given = {name: function for name, function in functions.items() if function is not None}
    counted = {"workers": workers} if isinstance(workers, int) else {}
    arguments.check(given, positive | counted | {"multiple_of": multiple_of}, learning_rate)
    _check_comparison(loss, outputs, distill, mask)
    if mode not in ("eval", None) and (mode != "train" or loss is None):
        raise ConfigurationError(f'mode is {mode!r}. It must be "eval" or None, or with loss also "train".')
    if not isinstance(equal_layers, (bool, type(None))):
        raise ConfigurationError(f"equal_layers is {equal_layers!r:.80}. It must be True, False or None.")
    keys: dict[str, Any] = {} if seconds else {"finals.minibatches": minibatches}
    keys |= arguments.keys(workers, strategy, seed, name, settings)
    arguments.require_length(keys, has_time=bool(seconds))
    find()
    arguments.require_pytorch("shrink")
    if cluster is not None:  # the calibration would be lost
        submitting.require_reachable(cluster)

    from .._job.copies import own_generators, reusing_memory
    from .._job.threads import free_threads
    from . import steps

    request = Request(
        model=model,
        data={"train": train}
        | {
            name: rows
            for name, rows in {"valid": valid, "test": None if labelled else test}.items()
            if rows is not None
        },
        measure=measure,
        bounds=bounds,
        loss=loss,
        evaluate=evaluate,
        outputs=outputs,
        distill=distill,
        mask=mask,
        equal_layers=equal_layers,
        runtimes=wanted,
        trims_vocabulary=bool(trim_vocabulary),
        batch_size=batch_size,
        collate=collate,
        latency_batch_size=latency_batch_size,
        latency_runtime=latency_runtime,
        at_least=least,
        max_loss=max_loss,
        labelled=labelled,
        processor=processor,
        by=by if callable(by) else None,
        fields=Fields(group=by if isinstance(by, str) else None),
        amounts=amounts.get(measure, ()),
        keep=list(keep) if isinstance(keep, (list, tuple, set)) else [keep],
        multiple_of=multiple_of,
        mode=mode,
        learning_rate=learning_rate,
        seed=seed,
        keys=keys,
        began=began,
        seconds=seconds,
        quiet=quiet,
        cluster=cluster,
    )
    with own_generators(), reusing_memory(), free_threads(quiet) as is_busy:
        models = steps.shrink(dataclasses.replace(request, is_busy=is_busy))
    if not quiet:
        print(models._text(warnings=()), flush=True)  # they have just been raised
    if all(model.fault for model in models):
        error = QualityError(
            f"{' '.join(str(model.fault) for model in models)} The error has it as closest[0], and "
            f"actornas.restore loads it from {relative(models.folder)}. To train it on, repeat the call with more time."
        )
        error.closest = models
        raise error
    return models


def check_trimming(trims: bool, measure: str, wanted: Sequence[runtimes.Runtime]) -> None:
    if trims and measure == "latency":
        raise ConfigurationError("trim_vocabulary=True needs a bound on parameters or FLOPs, or a quality.")
    if trims and (strict := [runtime.title for runtime in wanted if not runtime.knows_any_tokenizer]):
        raise ConfigurationError(f"{strict[0]} knows only the published vocabularies. Leave out trim_vocabulary=True.")


def check_loss(max_loss: object, labelled: object) -> None:
    if max_loss is not None and not (isinstance(max_loss, numbers.Real) and 0 < float(max_loss) < 100):
        raise ConfigurationError(f"max_loss is {max_loss!r:.80}. It must be points above 0 and below 100, as in 1.")
    if max_loss is not None and not labelled:
        raise ConfigurationError('max_loss needs labelled rows, as in test="labelled.csv". For evaluate, use at_least.')


def _check_comparison(loss: object, outputs: object, distill: object, mask: object) -> None:
    kinds = ("logits", "tokens", "labels", "values", "directions")
    if isinstance(distill, Mapping):
        is_right = bool(distill) and all(isinstance(name, str) and kind in kinds for name, kind in distill.items())
    else:
        is_right = distill in (*kinds, "auto") or (distill is None and loss is not None)
    if not is_right:
        raise ConfigurationError(
            f'distill is {distill!r:.80}. It must be "logits", "tokens", "labels", "values", "directions" '
            'or "auto", or a dict of these by the names of outputs. With loss, it may be None.'
        )
    names = outputs if isinstance(outputs, (list, tuple)) else [outputs]
    if not (outputs is None or callable(outputs) or (names and all(isinstance(name, (str, int)) for name in names))):
        raise ConfigurationError(
            f"outputs is {outputs!r:.80}. It must be names or places of outputs, as in "
            '["logits"], or a function, as in outputs=lambda model, batch: model(batch[0]).'
        )
    if mask is not None and not callable(mask):
        raise ConfigurationError(
            f"mask is {mask!r:.80}. It must be a function, as in mask=lambda batch: batch[0] != 0."
        )


def _check_runtime(runtime: object) -> None:
    if runtime not in (PYTORCH, ONNX_RUNTIME):
        raise ConfigurationError(f'latency_runtime is {runtime!r:.80}. It must be "{PYTORCH}" or "{ONNX_RUNTIME}".')
    packages.require(f'latency_runtime="{runtime}"', *packages.ONNX * (runtime == ONNX_RUNTIME))


def least_values(agreement: float | None, at_least: Mapping[str, float] | None) -> dict[str, float]:
    if agreement is not None and not (isinstance(agreement, numbers.Real) and 0 < float(agreement) <= 1):
        raise ConfigurationError(
            f"agreement is {agreement!r:.80}. It must be one number above 0 and at most 1, as in 0.97."
        )
    if at_least is not None and not (
        isinstance(at_least, Mapping)
        and at_least
        and all(isinstance(value, numbers.Real) and math.isfinite(value) for value in at_least.values())
    ):
        raise ConfigurationError(f'at_least is {at_least!r:.80}. It must name numbers, as in {{"accuracy": 0.9}}.')
    given = {**(at_least or {}), **({} if agreement is None else {"agreement": agreement})}
    return {str(name): float(value) for name, value in given.items()}


def _amounts_in(given: Mapping[str, Any], latency: object) -> dict[str, list[float]]:
    """Returns the bounds that are no shares, by their measure."""
    found = {}
    for name, value in given.items():
        listed, least = list(value) if isinstance(value, (list, tuple)) else [value], int(name != "latency_ms")
        if listed and all(isinstance(bound, numbers.Real) and least < float(bound) < math.inf for bound in listed):
            found[name.removesuffix("_ms")] = [float(bound) for bound in listed]
    if given["latency_ms"] is not None and ("latency" not in found or latency is not None):
        raise ConfigurationError(
            f"latency_ms is {given['latency_ms']!r:.80}. It must be milliseconds above 0, and replaces latency."
        )
    return found


def bounds_of(given: Mapping[str, Any], has_quality: int, takes_amounts: bool = False) -> tuple[str, list[float]]:
    named = [(measure, value) for measure, value in given.items() if value is not None]
    if len(named) + has_quality != 1:
        raise ConfigurationError(
            "shrink() needs exactly one of flops, parameters and latency, as in flops=[0.5, 0.25]. "
            "Or it needs a quality in their place, as in agreement=0.97 or max_loss=1."
        )
    if has_quality:
        return "flops", [_USUAL_SIZE * rung for rung in RUNGS]
    measure, value = named[0]
    shares = [value] if isinstance(value, (numbers.Real, str)) else list(value)
    if not (
        all(isinstance(share, numbers.Real) and 0 < float(share) < 1 for share in shares)
        and 0 < len(set(shares)) == len(shares) <= 16
    ):
        raise ConfigurationError(
            f"{measure} is {value!r:.80}. It must be 1 to 16 different shares of the model's {measure}, "
            "each between 0 and 1, as in [0.5, 0.25]."
            + (" For milliseconds, pass latency_ms." if measure == "latency" else " Or all are numbers above 1.")
            * takes_amounts
        )
    return measure, [float(share) for share in shares]
