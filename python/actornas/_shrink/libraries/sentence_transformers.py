"""Models of sentence-transformers: a model of transformers, its tokenizer, and what pools its result."""

from __future__ import annotations

import dataclasses
import functools
import random
from collections.abc import Callable, Mapping
from copy import deepcopy
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._job.calls import Call
from ..._job.copies import copy_of, member, replaced
from ..._supernet.split import Batch
from ..distil.distance import DIRECTIONS, VALUES
from ..head import Head
from ..request import Request
from ..source import Source
from ..user_types import Model, Row
from . import adapters, checkpoint, configs, library, transformers
from .library import PAIRS, TEXTS, Library, Published, has_class_of

if TYPE_CHECKING:
    import torch

_TEXTS = ["A short text.", "And one that is a little longer than the first."]
_SETTINGS = "sentence_bert_config.json"


class SentenceTransformers(Library):
    name = "sentence-transformers"

    def owns(self, module: torch.nn.Module) -> bool:
        return has_class_of(module, "sentence_transformers") and (_embeds(module) or hasattr(module, "predict"))

    def with_defaults(self, request: Request) -> Request:
        model, train = request.model, request.data["train"]
        if request.loss or callable(request.outputs) or not (_embeds(model) or hasattr(model, "preprocess")):
            return request
        collate = request.collate
        if not collate and isinstance(train, list) and train and isinstance(train[0], (str, tuple, list)):
            # Workers get this copy, which has no weights.
            collate = functools.partial(_features, copy_of(model, lambda tensor: tensor.to("meta")))
        names = request.output_names or ["sentence_embedding" if _embeds(model) else "scores"]
        kind = ("directions" if _embeds(model) else "values") if request.distill == "auto" else request.distill
        outputs, head = functools.partial(_outputs, names), _head(model, collate)
        head = dataclasses.replace(head, kind=head.kind if request.distill == "auto" else None, reads_outputs=True)
        return dataclasses.replace(request, collate=collate, outputs=outputs, distill=kind, head=head)

    def settle(self, smaller: Model, original: torch.nn.Module) -> None:
        for layer in smaller.children():
            if hasattr(layer, "linear") and hasattr(layer, "in_features"):
                layer.out_features, layer.in_features = layer.linear.weight.shape

    def uses(self, module: Model, call: Call) -> dict[str, Callable[[], object]]:
        if _embeds(module):
            return {"encode": lambda: module.encode(_TEXTS, show_progress_bar=False)}
        return {"predict": lambda: module.predict([_TEXTS], show_progress_bar=False)}

    def origin(self, module: torch.nn.Module) -> Source | None:
        return next((transformers.origin_of(member(module, path)) for path in configs.roots(module)), None)

    def save(self, module: Model, folder: Path) -> None:
        module.save(str(folder), create_model_card=False)

    def lines(self, module: torch.nn.Module, folder: Path, shown: str) -> list[str]:
        kind = next(
            base for base in type(module).__mro__ if base.__module__.startswith("sentence_transformers")
        ).__name__
        return [f"from sentence_transformers import {kind}", f"model = {kind}({shown}{transformers.trust(folder)})"]

    def settings(self, module: Model) -> object:
        names = "max_seq_length", "default_prompt_name", "similarity_fn_name", "truncate_dim", "activation_fn"
        parts = list(module.children()) if hasattr(module, "__iter__") else []
        return (
            [repr(getattr(module, name, None)) for name in names],
            {name: text for name, text in getattr(module, "prompts", {}).items() if text},
            [(type(part), getattr(part, "get_config_dict", dict)()) for part in parts[1:]],
            library.settings_of(getattr(module, "tokenizer", None)),
        )

    def onnx_names(self, module: torch.nn.Module) -> Mapping[str, str]:
        return {"token_embeddings": "last_hidden_state", "scores": "logits"}

    def publishes(self, source: Source) -> bool:
        if _kind(source) not in ("SentenceTransformer", "CrossEncoder"):
            raise transformers.unsupported(source)
        return source.json("modules.json") is not None

    def open(self, source: Source, tokens: int | None) -> Published:
        import sentence_transformers

        parts = source.json("modules.json")
        if not all(part["type"].startswith("sentence_transformers.") for part in parts):
            source.require_trust()
        transformers.require_known_code(source)
        if "vision_config" in source.config:
            raise transformers.unsupported(source)
        source.require_known(_SETTINGS)
        part_configs = (f"{part['path']}/config.json" for part in parts if part["path"])
        source.require_readable([_SETTINGS, *part_configs, *transformers.OPTIONAL_FILES])
        kind = getattr(sentence_transformers, _kind(source))
        holder = source.having("modules.json")
        model = kind(holder.name, device="cpu", **holder.arguments).eval()
        path = configs.roots(model)[0]
        # sentence-transformers drops the report of missing tensors.
        inner, missing = adapters.loaded(type(member(model, path)), source, member(model, path).config)
        model = replaced(model, path, inner)
        checkpoint.require_used_weights(source, model, [f"{path}.{name}" for name in missing], _output)
        reader = copy_of(model, lambda tensor: tensor.to("meta"), tokenizers=deepcopy)
        reader.max_seq_length = min(reader.max_seq_length, tokens or reader.max_seq_length)
        return Published(
            model,
            (TEXTS if _embeds(model) else PAIRS,),
            {"collate": functools.partial(_features, reader), "batch_size": 16},
        )


def _head(model: Model, collate: Any) -> Head:
    reader = collate.args[0] if getattr(collate, "func", None) is _features else None
    if not _embeds(model):
        inner = member(model, configs.roots(model)[0])
        task, kind = transformers.task_of(inner)
        if task not in (library.CLASSES, library.LABELS):
            return Head(library.SCORES, VALUES, collate=collate)
        return Head(task, kind, transformers.classes_of(inner.config), collate=collate)
    if reader is None:
        return Head(library.VECTORS, DIRECTIONS, collate=collate)
    prompts = reader.prompts if _other_prompts(reader) else {}
    plain, queries, passages = (
        functools.partial(
            _features, reader, prompt=next((prompts[name] for name in names if name in prompts), _default(reader))
        )
        for names in ((), ("query",), ("document", "passage", "corpus"))
    )
    return Head(
        library.VECTORS, DIRECTIONS, collate=plain, queries=queries, passages=passages, positions=reader.max_seq_length
    )


def _kind(source: Source) -> str:
    return str((source.json("config_sentence_transformers.json") or {}).get("model_type", "SentenceTransformer"))


def _output(model: Model) -> torch.Tensor:
    use, texts = (model.encode, _TEXTS) if _embeds(model) else (model.predict, [_TEXTS])
    result: torch.Tensor = use(texts, show_progress_bar=False, convert_to_tensor=True)
    return result


def _embeds(module: torch.nn.Module) -> bool:
    return hasattr(module, "encode")


def _default(reader: Model) -> str:
    return str(getattr(reader, "prompts", {}).get(getattr(reader, "default_prompt_name", None)) or "")


def _other_prompts(reader: Model) -> list[str]:
    """A pooling that leaves out the prompt takes its length, which a trace fixes."""
    pools_all = _embeds(reader) and all(getattr(part, "include_prompt", True) for part in reader)
    return sorted({*getattr(reader, "prompts", {}).values()} - {"", None, _default(reader)}) if pools_all else []


def _features(reader: Model, rows: list[Row], prompt: str | None = None) -> dict[str, Any]:
    """Unless a prompt is given, each text gets one of the model's by chance."""
    usual = _default(reader)
    if (others := _other_prompts(reader)) and isinstance(rows[0], str):
        rows, usual = [(random.choice([usual, *others]) if prompt is None else prompt) + row for row in rows], ""
    if hasattr(reader, "preprocess"):
        return dict(reader.preprocess(rows, prompt=usual or None))
    return dict(reader.tokenize([usual + row for row in rows]))


def _outputs(names: list[str], model: torch.nn.Module, batch: Batch) -> dict[str, torch.Tensor]:
    result = model(batch)
    return {name: result[name] for name in names}
