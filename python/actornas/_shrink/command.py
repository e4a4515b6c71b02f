"""The Python side of nas shrink. It reads the options and the rows as a line of JSON, and stops when its input ends."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import json
import os
import re
import shlex
import signal
import sys
import threading
import time
import warnings
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .._client import status_line, submitting
from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError, SearchError
from .._client.wording import relative
from .._job import arguments, screen
from . import api, packages, runtimes
from .deliver import destination
from .errors import DataError, QualityError
from .packages import UnfitMachineError
from .request import ONNX_RUNTIME, PYTORCH, Fields, Request
from .runtimes import Runtime
from .source import Source
from .user_types import Row

if TYPE_CHECKING:
    from .deliver.card import SavedModel
    from .libraries.library import Published
    from .results import SmallerModels

# The exit codes of nas.
_CONFIGURATION, _FAILED, _INTERRUPTED, _OUT_OF_MEMORY = 3, 5, 130, 137
_OUT_OF_MEMORY_TEXT = (
    "The device has too little memory. The same command continues. A lower --batch-size or --max-tokens needs less."
)
_LEAST_ROWS = 8
# Python with its libraries and nas, and the copies, gradients and covariances for each weight.
_FIXED_BYTES, _BYTES_PER_WEIGHT = 1.2e9, 20
_QUIET_LIBRARIES = {
    "TRANSFORMERS_VERBOSITY": "error",
    "HF_HUB_VERBOSITY": "error",
    "HF_HUB_DISABLE_PROGRESS_BARS": "1",
    "TOKENIZERS_PARALLELISM": "false",
}
_UNSHOWN = "core", "run-id", "overwrite", "quiet", "json"
_WORDING = {
    r'\btime="(\w+)"': r"--time \1",
    r'pass about "(\w+)"': r"pass about \1",
    r"\btime is\b": "--time is",
    r"\b(flops|parameters|latency|agreement)(?: is|=) ?(?=[\[\d-])": r"--\1 ",
    r"\bpass (flops)\b": r"pass --\1",
    r"\bmax_loss is\b": "--max-loss is",
    r"overwrite=True": "--overwrite",
    r"trim_vocabulary=True": "--trim-vocabulary",
    r"\bruntime is\b": "--for is",
    r"as in name='(\w+)'": r"as in --run-id \1",
    r"(With|pass|or) equal_layers=False": r"\1 no --equal-layers",
    r"rows in train": "rows",
    r" See result\.whole\.": "",
    r"[Rr]epeat the call( of shrink\(\))?": "repeat the command",
    r" actornas\.restore loads any model so far\.| Use actornas\.restore or torch\.save\.?": "",
    r"\b([Tt]h(?:e|is)) call\b(?! of the model)": r"\1 command",
}


class _UsageError(ConfigurationError):
    _exit_code = 2


def worded(text: str) -> str:
    """Names the command's options in the place of the arguments of shrink()."""
    return functools.reduce(lambda found, pair: re.sub(pair[0], pair[1], found), _WORDING.items(), text)


def run(options: Mapping[str, Any], warned: list[str]) -> None:
    measure, bounds, least, seconds, wanted = _checked(options)
    out = Path(options["out"])
    folders = (
        [out]
        if least or options["max_loss"] or len(bounds) == 1
        else [out / f"{measure}-{bound:g}" for bound in bounds]
    )
    for folder in folders:
        destination.require_free(folder, options["overwrite"])
    packages.require("nas shrink", "torch", "huggingface_hub", *["cloudpickle"] * bool(options["core"]))
    reads_onnx = any(runtime.reads_onnx for runtime in wanted)
    onnx = options["onnx"] or reads_onnx
    timed_in = options["latency_runtime"] or (ONNX_RUNTIME if reads_onnx and measure == "latency" else PYTORCH)
    packages.require("ONNX", *packages.ONNX * (onnx or timed_in != PYTORCH))
    if options["test"] and not os.path.exists(options["test"]):
        raise DataError(
            f"--test {options['test']} does not exist. Name a file of labelled rows, or a folder of pictures."
        )
    if options["core"]:
        submitting.require_reachable(options["core"])
    with status_line.step("loading the model", options["quiet"]):
        published = _load(options, source := _source(options))
        rows, given = _rows(options, published)

    from .._job.copies import own_generators, reusing_memory
    from .._job.threads import free_threads
    from . import steps

    keys = arguments.keys(options["workers"], options["strategy"], options["seed"], options["run_id"], None)
    request = Request(
        published.model,
        {"train": rows},
        measure,
        bounds,
        **given | ({"batch_size": options["batch_size"]} if options["batch_size"] else {}),
        **{name: options[name] for name in ("latency_batch_size", "equal_layers", "seed", "quiet")},
        at_least=least,
        max_loss=options["max_loss"],
        labelled=options["test"],
        fields=Fields(options["text_field"], options["pair_field"], options["label_field"], options["by"]),
        by=_groups(options, published),
        processor=published.processor,
        tokens=options["max_tokens"],
        keys=keys,
        began=time.monotonic(),
        seconds=seconds,
        cluster=options["core"],
        latency_runtime=timed_in,
        runtimes=wanted,
        trims_vocabulary=options["trim_vocabulary"],
        origin=source,  # it remembers what the hub has answered
        command=_shown(options),
        formats=1 + 3 * onnx,
        wording=worded,
    )
    with free_threads(request.quiet) as is_busy:
        with own_generators(), reusing_memory():
            models = steps.shrink(dataclasses.replace(request, is_busy=is_busy))
        faults = [] if options["force"] else [model.fault for model in models if model.fault]
        for fault in (model.fault for model in models if model.fault and not faults):
            warn(fault)
        _print(options, models, _save(options, models, folders, published), warned)
    if faults:
        again = shlex.join(["--run-id", models.folder.name, "--force", *["--overwrite"] * (len(faults) < len(models))])
        raise QualityError(
            f"{' '.join(faults)}\nSuch a model is not written, and stays in {relative(models.folder)}. "
            f"To train it on, repeat the command with more --time. To write it as it is, add {again}"
        )


def _shown(options: Mapping[str, Any]) -> list[str]:
    """Returns the given options that shape the model, without the paths of this machine."""
    words = []
    for name in (name for name in options["given"] if name not in _UNSHOWN):
        value = options[name.replace("-", "_")]
        value = os.path.basename(os.path.abspath(value)) if name in ("data", "test", "out") else value
        text = ",".join(map(str, value)) if isinstance(value, list) else str(value)
        words += [f"--{'no-' * (not value)}{name}"] if isinstance(value, bool) else [f"--{name}", text]
    return words


def _save(
    options: Mapping[str, Any], models: SmallerModels, folders: list[Path], published: Published
) -> list[SavedModel]:
    saved, wishes = [], {name: options[name] for name in ("onnx", "overwrite", "force")}
    try:
        for model, folder in zip(models, folders):
            if options["force"] or not model.fault:
                with status_line.step(f"writing and measuring {folder}", options["quiet"]):
                    saved.append(model.save(folder, published.processor, **wishes))
    except BaseException:
        again = shlex.join(["--run-id", models.folder.name, *(["--overwrite"] if saved else [])])
        print(f"To write the folder without another search, repeat the command with {again}", file=sys.stderr)
        raise
    return saved


def _print(options: Mapping[str, Any], models: SmallerModels, saved: list[SavedModel], warned: list[str]) -> None:
    if options["json"]:
        records = [
            {
                "folder": str(saved_model.folder),
                "lines": saved_model.lines,
                **json.loads((saved_model.folder / destination.RECORD).read_bytes()),
            }
            for saved_model in saved
        ]
        print(json.dumps({"run": relative(models.folder), "models": records, "warnings": warned}))
        return
    notes = screen.first([*map(worded, models._notes)], screen.HEIGHT // 3, "note")
    files = (
        f"\nThe model is in {saved_model.folder}, with its card README.md.\n{saved_model}" for saved_model in saved
    )
    print(
        *models._table(),
        *notes,
        *files,
        f"\nSee what it lost: {screen.show_command(models.folder, models._cluster)}",
        *screen.warnings([*map(worded, models._warnings)], screen.HEIGHT // 3),
        sep="\n",
    )


def _checked(options: Mapping[str, Any]) -> tuple[str, list[float], dict[str, float], float, Sequence[Runtime]]:
    try:
        least = api.least_values(options["agreement"], None)
        shares = {name: options[name] or None for name in ("flops", "parameters", "latency")}
        api.check_loss(options["max_loss"], options["test"])
        measure, bounds = api.bounds_of(shares, bool(least or options["max_loss"]))
        api.check_trimming(options["trim_vocabulary"], measure, wanted := runtimes.named(options["for"]))
        return measure, bounds, least, arguments.seconds(options["time"]), wanted
    except ConfigurationError as error:
        raise _UsageError(str(error).replace("seconds above 0, or a text", "a time")) from error


def _source(options: Mapping[str, Any]) -> Source:
    return Source(options["model"], options["trust_remote_code"], options.get("revision"))


def _load(options: Mapping[str, Any], source: Source) -> Published:
    arguments.require_pytorch("nas shrink")

    import torch

    from . import libraries

    library = next((library for library in libraries.ALL if source.config and library.publishes(source)), None)
    if library is None:
        raise ConfigurationError(f"config.json of {source.name} is not that of transformers or timm.")
    packages.require(
        source.name, library.name, *["pillow", "torchvision"] * ("pictures" in options and "texts" not in options)
    )
    if (needed := _FIXED_BYTES + _BYTES_PER_WEIGHT * source.weights()) > options["memory"]:
        raise UnfitMachineError(
            f"{source.name} has about {source.weights() / 1e6:,.0f} million weights, for which shrinking needs "
            f"{needed / 1e9:.1f} GB of memory. This machine has {options['memory'] / 1e9:.1f} GB."
        )
    try:
        torch.empty(1, device=options["device"])
    except Exception as error:
        raise UnfitMachineError(f"--device is {options['device']}, which PyTorch cannot use: {error!s:.200}") from error
    source.small_files()  # a failure of the hub must show before the work
    torch.manual_seed(0)  # the same command must load the same model, also if it lacks an unused layer
    try:
        published = library.open(source, options["max_tokens"])
    except ConfigurationError:
        raise
    except Exception as error:
        raise ConfigurationError(f"{library.name} cannot load {source.name}: {error!s:.400}") from error
    published.model.to(options["device"])
    return published


def _rows(options: Mapping[str, Any], published: Published) -> tuple[list[Row], dict[str, Any]]:
    """Returns the rows of `train`, and the arguments of shrink() that read them."""
    from .libraries.library import PAIRS, PICTURES, TEXTS

    kind = next(kind for kind in (*published.reads, TEXTS, PAIRS, PICTURES) if kind in options)
    if PICTURES not in published.reads:  # a folder may have both, and only the model tells which are meant
        if kind == PICTURES and options.get("without_texts"):
            raise DataError(options["without_texts"][0])
        for doubt in options.get("doubts", ()):
            warn(doubt)
    wanted = {
        TEXTS: "texts. Name a file with lines of text, a table or JSON lines",
        PAIRS: "pairs of texts. Name their two columns or fields with --text-field and --pair-field",
        PICTURES: "pictures. Name a folder with JPEG, PNG or WebP files",
    }[published.reads[0]]
    if kind not in published.reads:
        raise DataError(f"{options['data']} has {kind}, but {options['model']} reads {wanted}.")
    if kind != published.reads[0] == PAIRS and options["pair_field"] is None:
        raise DataError(
            f"{options['model']} gives one score. If it is a reranker, it needs {wanted}. "
            "If it scores single texts, say so with an empty --pair-field="
        )
    rows, given = options[kind], dict(published.arguments)
    if kind == PICTURES:
        from .split import pictures

        rows = pictures.rows(rows, travels=bool(options["core"]))
        given["collate"] = functools.partial(pictures.collate, given["collate"])
    if published.is_decoder:
        rows, given = _of_decoder(options, published, rows)
    else:
        rows = published.arranged(rows) if rows else rows
    if len(rows) < _LEAST_ROWS:
        raise DataError(
            f"{options['data']} is too short: it gives {len(rows)} of the {_LEAST_ROWS} rows that the model needs at "
            "least. A good result needs a few thousand texts, or a few hundred pictures.",
        )
    return rows, given


def _of_decoder(options: Mapping[str, Any], published: Published, texts: list[str]) -> tuple[list[Row], dict[str, Any]]:
    from .libraries import decoders

    tokenizer, given = published.processor, dict(published.arguments)
    if tokenizer.chat_template and not options["no_chat"]:
        if "conversations" in options:
            return decoders.chats(tokenizer, options["max_tokens"], options["conversations"]), given | {
                "collate": decoders.padded
            }
        if texts and not decoders.have_template(tokenizer, texts):
            raise DataError(
                f"{options['model']} has a chat template, but {options['data']} has plain texts. The smaller model "
                'would forget how to chat. Give JSON lines such as {"messages": [{"role": "user", "content": "Hi"}, '
                '{"role": "assistant", "content": "Hello"}]}. If the model only continues texts, add --no-chat.'
            )
    return published.arranged(decoders.distinct_texts(texts)) if texts else [], given


def _groups(options: Mapping[str, Any], published: Published) -> Callable[[Row], object] | None:
    """Returns the column that --by names, for a row of the data."""
    if options["by"] and published.is_decoder:
        if not options["test"]:
            raise DataError("The rows of a decoder have no columns. --by needs conversations in --test.")
        return None
    if options["by"] and "groups" not in options and not options["test"]:
        raise DataError(options.get("without_groups", ["--by needs a table or JSON lines."])[0])
    groups = dict(options.get("groups", ()))
    return (lambda row: groups.get(row if isinstance(row, str) else "\n".join(row))) if groups else None


def _stop_with_nas() -> None:
    """A terminal sends Ctrl-C to nas and to this process, so only the first signal counts."""
    first, pid = threading.Lock(), os.getpid()

    def interrupt(*_: object) -> None:
        if first.acquire(blocking=False):
            raise KeyboardInterrupt

    def watch(descriptor: int) -> None:
        os.read(descriptor, 1)
        os.kill(pid, signal.SIGINT)

    for number in signal.SIGINT, signal.SIGHUP:
        signal.signal(number, interrupt)
    threading.Thread(target=watch, args=(os.dup(0),), daemon=True).start()
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)  # a library must not wait for an answer


def _lacks_memory(error: BaseException | None) -> bool:
    """A check may have taken that for a fault of the model."""
    return error is not None and ("MemoryError" in type(error).__name__ or _lacks_memory(error.__cause__))


def main() -> int:
    warned: list[str] = []

    def show(message: Warning | str, category: type[Warning], filename: str, *_: object, **__: object) -> None:
        # warn() names the first caller outside this package. Whoever names a finished run wants its model.
        if category is UserWarning and "runpy" in filename and not str(message).startswith("Nothing was evaluated"):
            warned.append(worded(str(message)))
            print(f"warning: {warned[-1]}", file=sys.stderr, flush=True)

    warnings.showwarning = show
    os.environ.update(_QUIET_LIBRARIES | os.environ)
    try:
        options = json.loads(sys.stdin.buffer.readline())
        _stop_with_nas()
        run(options, warned)
    except KeyboardInterrupt:
        return _INTERRUPTED
    except Exception as error:
        if _lacks_memory(error):
            print(f"nas: {_OUT_OF_MEMORY_TEXT}", file=sys.stderr)
            return _OUT_OF_MEMORY
        if not isinstance(error, (SearchError, OSError)):
            raise
        with contextlib.suppress(OSError):
            print(f"nas: {worded(str(error))}", file=sys.stderr)
        usual = _CONFIGURATION if isinstance(error, ConfigurationError) else _FAILED
        return getattr(error, "_exit_code", None) or usual
    return 0


if __name__ == "__main__":
    sys.exit(main())
