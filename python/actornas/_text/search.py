"""Starts or continues the search for a language model."""

from __future__ import annotations

import hashlib
import os
import tempfile
from collections.abc import Iterable, Mapping
from datetime import timedelta
from pathlib import Path

from .._client import configuration, inputs, submitting
from .._client.launcher import ConfigurationError
from .._search import in_folder, run
from .model import LanguageModel, load_model


def search_text(
    text: str | os.PathLike[str] | Iterable[str | Mapping[str, object]],
    *,
    time: str | float | timedelta | None = None,
    lookup: bool = False,
    workers: int | None = None,
    seed: int | None = None,
    name: str | None = None,
    settings: Mapping[str, object] | None = None,
    quiet: bool = False,
    cluster: str | None = None,
) -> LanguageModel:
    """Searches and trains a language model. After Ctrl-C or a crash, the same call continues.

    Args:
        text: The path of a file or folder, or a list of documents. A document is a string, or a dict as in JSON
            Lines, such as `{"messages": [...]}`.
        time: The budget of time, in seconds or as in `"10m"`. The size of the model follows from it.
        lookup: Whether the model may look up its training text. It then predicts better, and contains that text.
        workers: How many workers train on this machine.
        seed: The seed of the search.
        name: The run's folder in `runs/`. An existing run is continued.
        settings: Any other keys, as in `{"corpus.text-field": "review"}`.
        quiet: Whether to print nothing but warnings.
        cluster: The address of a core node that runs the search, as in `"http://lab:8558"`. NAS_TOKEN has its token.

    Raises:
        ConfigurationError: An argument is wrong.
        SearchError: The text cannot be read, or the search has failed.
    """
    keys = {"corpus.tokens": "subwords"} | configuration.flat(settings or {})
    runs = Path(keys.get("run.directory", "runs")).absolute()
    given = {
        "corpus.path": _path(text) if isinstance(text, (str, os.PathLike)) else _stored(text, runs),
        "budget.time": timedelta(seconds=time) if isinstance(time, (int, float)) else time,
        "workers.count": workers,
        "run.seed": seed,
        "run.id": name,
    }
    keys |= {key: value for key, value in given.items() if value is not None}
    if lookup:
        keys["search-space.lookup"] = True
    name = str(keys.pop("run.id", ""))
    known = inputs.Inputs({})
    known.files.append(str(keys.get("corpus.path")))
    if cluster is not None:
        known.hashes |= submitting.hashes_of_files(keys | {inputs.KEY: known.text()})
    stem = known.stem("text", {**keys, "cluster": cluster})
    keys[inputs.KEY] = known.text()
    if cluster is not None:
        return load_model(submitting.search(cluster, keys, name, stem, quiet).folder.name, cluster=cluster)

    def search_in(folder: Path) -> LanguageModel:
        run(None, keys, runs, folder, quiet)
        return load_model(folder)

    return in_folder(runs, name, stem, search_in)


def _path(text: str | os.PathLike[str]) -> str:
    path = os.fspath(text)
    if not os.path.exists(path) and (not path or "\n" in path or len(path) > 255):
        raise ConfigurationError(f"text is {path[:40]!r}, but a string must be a path. Put a text into a list: [text].")
    return os.path.expanduser(path)


def _stored(documents: Iterable[object], runs: Path) -> Path:
    """Writes JSON Lines under a name that follows from the content, where a resume finds them again."""
    if hasattr(documents, "keys") and getattr(documents, "ndim", 0) != 1:  # would yield the names of its columns
        raise ConfigurationError(f'text is a {type(documents).__name__}. Give one column, as in table["text"].')
    runs.mkdir(parents=True, exist_ok=True)
    digest = hashlib.sha256()
    with tempfile.TemporaryDirectory(prefix=".text-", dir=runs) as scratch:
        part = Path(scratch, "part")
        with part.open("wb") as file:
            for index, document in enumerate(documents):
                line = _line(index, document)
                digest.update(line)
                file.write(line)
        if not part.stat().st_size:
            raise ConfigurationError("text has no documents. It must be a path, or a list of strings.")
        return part.replace(runs / f"documents-{digest.hexdigest()[:16]}.jsonl")


def _line(index: int, document: object) -> bytes:
    if not isinstance(document, (str, Mapping)):
        raise ConfigurationError(
            f'text[{index}] is {document!r:.60}. It must be a string, or a dict such as {{"messages": [...]}}.'
        )
    record = {"text": document} if isinstance(document, str) else dict(document)
    try:
        return configuration.as_json(record).encode() + b"\n"
    except (TypeError, ValueError) as error:
        raise ConfigurationError(f"text[{index}]: {error}") from None
