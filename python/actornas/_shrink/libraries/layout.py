"""Gives a folder the small files of the original. Servers read them in that form, and a library would write a newer."""

from __future__ import annotations

import copy
import json
import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ..source import MODULES, PROCESSOR, TERMS, TOKENIZER, VOCABULARY, matching
from ..user_types import Model

_Json = dict[str, Any]

OF_BROWSERS = "transformers.js_config"
"""The key of config.json that describes the ONNX files."""
_TOKENIZER = "tokenizer_config.json"
_PATHS = "_name_or_path", "name_or_path", "special_tokens_map_file", "tokenizer_file", "vocab_file", "merges_file"
_OF_THE_WRITER = "transformers_version", "_from_model_config", "use_cache", "gradient_checkpointing", *_PATHS
# The sizes of a module of sentence-transformers, with the names that older files have for them.
_SIZES = {
    "embedding_dimension": "word_embedding_dimension",
    **{name: name for name in ("word_embedding_dimension", "in_features", "out_features", "dimension")},
}


def read(file: Path) -> Any:
    return json.loads(file.read_bytes())


def write(file: Path, content: Any, is_large: bool = False) -> None:
    style: _Json = {"separators": (",", ":")} if is_large else {"indent": 2}
    file.write_text(json.dumps(content, ensure_ascii=False, **style) + "\n", encoding="utf-8")


def copy_terms(given: Mapping[str, Path], folder: Path) -> None:
    for name in matching(given, TERMS):
        shutil.copyfile(given[name], folder / name)


def inherit_configs(given: Mapping[str, Path], folder: Path, model: Model) -> None:
    """Replaces the configs of a model of transformers by the original's, with the values that have changed."""
    for name, config in ("config.json", model.config), ("generation_config.json", vars(model).get("generation_config")):
        if name in given and (folder / name).exists() and config is not None:
            write(folder / name, _without_paths(_merged(read(given[name]), read(folder / name), type(config))))
    edit(folder / "config.json", lambda own: {key: value for key, value in own.items() if key != OF_BROWSERS})


def _merged(original: _Json, written: _Json, kind: Any) -> _Json:
    """Compares what the class makes of both files, because it renames some keys, and derives others."""

    def meaning(content: _Json) -> _Json:
        return dict(json.loads(kind.from_dict(copy.deepcopy(content)).to_json_string(use_diff=False)))

    wanted = meaning(written)
    if original.get("model_type") != written.get("model_type"):
        return written
    for _ in range(3):  # a new size may change a derived one
        original = _changed(original, meaning(original), wanted, written)
    return original if _changed(original, meaning(original), wanted, written) == original else written


def _changed(file: _Json, found: _Json, wanted: _Json, written: _Json) -> _Json:
    file = dict(file)
    for key in (key for key in found | wanted if found.get(key) != wanted.get(key) and key not in _OF_THE_WRITER):
        if key not in wanted:
            file.pop(key, None)
        elif key.endswith("config") and all(isinstance(own.get(key), dict) for own in (file, found, wanted, written)):
            file[key] = _changed(file[key], found[key], wanted[key], written[key])
        else:
            file["torch_dtype" if key == "dtype" and key not in file else key] = written.get(key, wanted[key])
    return file


def _without_paths(content: _Json) -> _Json:
    inner = {key: _without_paths(own) for key, own in content.items() if key.endswith("config") and type(own) is dict}
    return {key: own for key, own in (content | inner).items() if key not in _PATHS}


def clean(folder: Path, is_trimmed: bool) -> None:
    """Removes what a tokenizer remembers: its paths, and the limits of its last call."""
    if (file := folder / "tokenizer.json").exists():
        write(file, read(file) | {"truncation": None, "padding": None}, is_large=True)
    edit(folder / _TOKENIZER, _without_paths)
    for name in matching(_names(folder), VOCABULARY[1:]) if is_trimmed else ():
        (folder / name).unlink()


def inherit_others(given: Mapping[str, Path], folder: Path, length: int | None, is_trimmed: bool) -> None:
    """Replaces the files of the tokenizer, of the processor and of the pooling, as far as both models have them.

    Args:
        length: the most tokens that a SentenceTransformer reads.
    """
    written = {name: read(folder / name) for name in matching(_names(folder), MODULES[-1:])}
    complete = read(folder / _TOKENIZER) if (folder / _TOKENIZER).exists() else {}
    special = {key: own for key, own in complete.items() if key.endswith("_token") and isinstance(own, str)}
    for patterns in TOKENIZER, PROCESSOR, MODULES:
        theirs, ours = matching(given, patterns), matching(_names(folder), patterns)
        if not (theirs and ours):
            continue
        # Most servers need tokenizer.json, even if the original lacks it.
        for name in {*ours} - {"tokenizer.json"}:
            (folder / name).unlink()
        for name in {*theirs} - {*matching(theirs, VOCABULARY if is_trimmed else ())}:
            (folder / name).parent.mkdir(exist_ok=True)
            shutil.copyfile(given[name], folder / name)
    for name, sizes in written.items():
        edit(folder / name, lambda content, own=sizes: content | _sizes(content, own))
    edit(
        folder / "sentence_bert_config.json", lambda own: own | {key: length for key in own if key == "max_seq_length"}
    )
    edit(folder / _TOKENIZER, _without_paths)
    if "tokenizer.json" not in given:  # its readers do not know the defaults of the tokenizer's class
        edit(folder / _TOKENIZER, lambda own: special | own)
    if is_trimmed:
        edit(folder / _TOKENIZER, lambda own: renumbered(own, read(folder / "tokenizer.json")))


def renumbered(config: _Json, tokenizer: Mapping[str, Any]) -> _Json:
    """Gives the added tokens of a tokenizer_config.json the numbers that they have in a tokenizer.json."""
    numbers = {token["content"]: str(token["id"]) for token in tokenizer["added_tokens"]}
    added = {numbers[token["content"]]: token for token in config.get("added_tokens_decoder", {}).values()}
    return config | ({"added_tokens_decoder": added} if added else {})


def _sizes(content: Mapping[str, Any], written: Mapping[str, Any]) -> _Json:
    names = ((name, own) for name, older in _SIZES.items() for own in (name, older))
    return {own: written[name] for name, own in names if name in written and own in content}


def _names(folder: Path) -> list[str]:
    return [file.relative_to(folder).as_posix() for file in folder.rglob("*") if file.is_file()]


def edit(file: Path, change: Callable[..., Any]) -> None:
    if file.exists() and (changed := change(content := read(file))) != content:
        write(file, changed)
