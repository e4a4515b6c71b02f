"""Models of transformers. configs.py and unequal_layers.py describe their sizes."""

from __future__ import annotations

import copy
import dataclasses
import functools
import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._job.copies import member, unwrapped
from ..._job.reloading import is_pretrained
from ..distil import distance
from ..head import MOST_TOKENS, Head
from ..request import Request
from ..source import TOKENIZER, Source, matching
from ..split.data import texts_in
from ..user_types import Model, Row
from . import adapters, checkpoint, decoders, library, unequal_layers
from .library import PAIRS, PICTURES, TEXTS, Library, Published

if TYPE_CHECKING:
    from PIL.Image import Image

_TOKENS_OF_A_DECODER = 128
_HIDDEN_WORDS = 0.15
_TASKS = "SequenceClassification", "TokenClassification", "QuestionAnswering", "MaskedLM", "CausalLM"
_AUTO_CLASSES = [*(f"AutoModelFor{task}" for task in (*_TASKS, "ImageClassification")), "AutoModel"]
# The usual score of each head, and the kind of its output.
_HEADS = {
    "SequenceClassification": (library.CLASSES, distance.LOGITS),
    "ImageClassification": (library.CLASSES, distance.LOGITS),
    "TokenClassification": (library.TAGS, distance.LOGITS),
    "QuestionAnswering": (library.ANSWERS, distance.TOKENS),
    "CausalLM": (library.TEXT, distance.TOKENS),
    "LMHeadModel": (library.TEXT, distance.TOKENS),
    "MaskedLM": (None, distance.TOKENS),
    "ConditionalGeneration": (None, distance.TOKENS),
}
_READER_CONFIGS = "tokenizer_config.json", "preprocessor_config.json", "processor_config.json"
# Without one of these, transformers takes a default or another file.
OPTIONAL_FILES = (
    *_READER_CONFIGS,
    *("tokenizer.json", "special_tokens_map.json", "added_tokens.json", "chat_template.jinja"),
    *("generation_config.json", "model.safetensors.index.json", "model.safetensors"),
)


class Transformers(Library):
    name = "transformers"

    def owns(self, module: torch.nn.Module) -> bool:
        return is_pretrained(module)

    def with_defaults(self, request: Request) -> Request:
        # A tokenizer remembers the limits of its last call, and would be saved with those of the scoring.
        model = unwrapped(request.model)
        processor = copy.deepcopy(request.processor) if request.labelled else request.processor
        task, kind = task_of(model)
        is_own = getattr(request.collate, "func", None) is _tokens
        reads_pictures = model.main_input_name == "pixel_values"
        has_texts = request.collate and texts_in(request.data["train"])
        own = (
            None
            if reads_pictures or not processor
            else functools.partial(_tokens, processor, _longest(processor, model, request.tokens), False)
        )
        head = Head(
            task,
            kind if request.distill == distance.AUTO else None,
            classes_of(model.config) if task in (library.CLASSES, library.LABELS, library.TAGS) else (),
            collate=request.collate if has_texts or not processor else own,
            reads_pictures=reads_pictures,
            pictures=_reader(processor, model) if reads_pictures and processor else None,
            processor=processor,
            tokens=request.tokens,
            positions=_longest(processor, model, request.tokens) if is_own else None,
        )
        # The stored runs of the command have this word among their inputs.
        is_named = request.origin and kind in (distance.VALUES, distance.LABELS)
        return dataclasses.replace(request, head=head, distill=distance.VALUES if is_named else request.distill)

    def uses(self, module: Model, call: Call) -> dict[str, Callable[[], object]]:
        return {"generate": functools.partial(_generate, module, call)} if module.can_generate() else {}

    def origin(self, module: Model) -> Source | None:
        return origin_of(module)

    def save(self, module: Model, folder: Path) -> None:
        module.save_pretrained(folder)

    def lines(self, module: Model, folder: Path, shown: str) -> list[str]:
        auto = auto_class_in(folder, module)
        kind = auto or type(module).__name__
        has = {file.name.removesuffix("_config.json") for file in folder.glob("*_config.json")}
        readers = (
            {"tokenizer": "AutoTokenizer"} if matching([file.name for file in folder.glob("*")], TOKENIZER) else {}
        )
        if "preprocessor" in has or "processor" in has:
            readers = {"processor": "AutoProcessor" if readers or "processor" in has else "AutoImageProcessor"}
        return [
            f"from transformers import {', '.join([kind, *readers.values()])}",
            f"model = {kind}.from_pretrained({shown}{trust(folder)})",
            *(f"{name} = {reader}.from_pretrained({shown})" for name, reader in readers.items()),
        ]

    def publishes(self, source: Source) -> bool:
        return "model_type" in source.config

    def open(self, source: Source, tokens: int | None) -> Published:
        import transformers

        require_known_code(source)
        config = transformers.AutoConfig.from_pretrained(source.base.name, **source.base.arguments)
        of_adapter, trained_in = adapters.described(source, config)
        named = source.config | ({"architectures": [trained_in]} if trained_in else {})
        auto = of_adapter or _auto_class(named, unequal_layers.auto_classes_of(type(config)))
        if (
            getattr(config, "is_encoder_decoder", False)
            or hasattr(config, "vision_config")
            or auto not in _AUTO_CLASSES
        ):
            raise unsupported(source)
        if auto in ("AutoModel", "AutoModelForMaskedLM") and not hasattr(config, "num_channels"):
            source.require_known("modules.json")  # it may be a part of a SentenceTransformer
        source.require_readable(OPTIONAL_FILES)
        model, missing = adapters.loaded(getattr(transformers, auto), source, config)
        # Many published encoders lack their pooler, so that only their first output has a meaning.
        compared = {"outputs": "last_hidden_state"} if missing and auto == "AutoModel" else {}
        if model.main_input_name == "pixel_values":
            from PIL import Image

            reader: Any = transformers.AutoImageProcessor
            holder = source.having("preprocessor_config.json")
            read = _reader(processor := reader.from_pretrained(holder.name, **holder.arguments), model)
            blank = [Image.new("RGB", (224, 224))]
            checkpoint.require_used_weights(source, model, missing, lambda own: own(**read(blank))[0])
            arguments = {"collate": read, "batch_size": 8}
            return Published(model, (PICTURES,), arguments | compared, processor)
        if model.main_input_name != "input_ids":
            raise unsupported(source)
        checkpoint.require_used_weights(source, model, missing, lambda own: own(**own.dummy_inputs)[0])
        holder = source.having("tokenizer_config.json")
        tokenizer = transformers.AutoTokenizer.from_pretrained(holder.name, **holder.arguments)
        if len(tokenizer) <= len(tokenizer.all_special_tokens):
            raise ConfigurationError(f"{source.name} has no tokenizer. Save it into the same folder as the model.")
        if tokenizer.pad_token is None and auto.endswith("Classification"):
            raise ConfigurationError(
                f"The tokenizer of {source.name} has no pad_token, so no batch has texts of different lengths. "
                "Set it, and pad_token_id in the config, and save both again."
            )
        if auto.endswith("CausalLM") or tokenizer.pad_token is None:
            length = _longest(tokenizer, model, tokens or _TOKENS_OF_A_DECODER)
            arguments = {"collate": _stacked, "batch_size": 2} | compared
            passages = functools.partial(decoders.passages, tokenizer, length)
            return Published(model, (TEXTS,), arguments, tokenizer, passages, auto.endswith("CausalLM"))
        collate = functools.partial(_tokens, tokenizer, _longest(tokenizer, model, tokens), auto.endswith("MaskedLM"))
        reads = (PAIRS,) if auto.endswith("QuestionAnswering") else (TEXTS, PAIRS)
        if task_of(model)[0] == library.SCORES and config.problem_type != "regression":
            reads = (PAIRS, TEXTS)  # it is probably a reranker
        return Published(model, reads, {"collate": collate, "batch_size": 16} | compared, tokenizer)


def task_of(model: Model) -> tuple[str | None, str | None]:
    """Returns the usual score of a model, and the kind of its logits."""
    names, config = [kind.__name__ for kind in type(model).__mro__], model.config
    task, kind = next((found for name in names for end, found in _HEADS.items() if end in name), (None, None))
    if task != library.CLASSES:
        return task, kind
    if config.problem_type == "multi_label_classification" and config.num_labels > 1:
        return library.LABELS, distance.LABELS
    if config.problem_type == "regression" or config.num_labels == 1:
        return library.SCORES if config.num_labels == 1 else None, distance.VALUES
    return task, kind


def classes_of(config: Any) -> list[str]:
    return [str(config.id2label.get(place, place)) for place in range(config.num_labels)]


def origin_of(model: Model) -> Source | None:
    name, commit = str(model.name_or_path), getattr(model.config, "_commit_hash", None)
    return Source(name, revision=None if os.path.isdir(name) else commit) if name else None


def auto_class_in(folder: Path, model: Model) -> str | None:
    config = json.loads((folder / "config.json").read_bytes())
    return _auto_class(config, unequal_layers.auto_classes_of(type(model.config)))


def positions_of(model: Model) -> int:
    """Models such as RoBERTa count their positions from after the padding's number."""
    padding = member(model.base_model, "embeddings.position_embeddings.padding_idx")
    positions = getattr(model.config, "max_position_embeddings", None) or MOST_TOKENS
    return int(positions if padding is None else positions - padding - 1)


def _longest(tokenizer: Any, model: Model, tokens: int | None) -> int:
    return int(min(tokenizer.model_max_length, positions_of(model), tokens or MOST_TOKENS))


def trust(folder: Path) -> str:
    """Returns the argument with which a folder's code may run, if it has any."""
    return ", trust_remote_code=True" * any(folder.glob("*.py"))


def require_known_code(source: Source) -> None:
    import transformers

    config = source.config
    is_known = config.get("model_type") in transformers.CONFIG_MAPPING
    has_class = all(hasattr(transformers, name) for name in config.get("architectures") or ())
    if config.get("auto_map") and (not (is_known and has_class) or "layer_sizes" in config):
        source.require_trust()
    elif not is_known:
        raise ConfigurationError(
            f"{source.name} has the model type {config.get('model_type')}, which transformers "
            f"{transformers.__version__} does not know. A newer version may know it."
        )
    elif source.trusts_code is None and any(map(_names_code, [config, *map(source.json, _READER_CONFIGS)])):
        raise ConfigurationError(
            f"{source.name} has Python code of its own, which may compute something else than the class of "
            "transformers. If you have read that code and use it, add --trust-remote-code. "
            "If you load the model without it, add --no-trust-remote-code."
        )
    if config.get("quantization_config"):
        raise ConfigurationError(f"{source.name} is quantized. Shrink the model with 16 or 32 bits, and then quantize.")


def _names_code(config: dict[str, Any] | None) -> bool:
    return bool(config and config.get("auto_map"))


def unsupported(source: Source) -> ConfigurationError:
    kind = (source.config.get("architectures") or [source.config.get("model_type")])[0]
    return ConfigurationError(
        f"{source.name} is a {kind}. The command covers encoders and decoders of text, and models that classify or "
        "embed pictures. For any other model, call actornas.shrink in Python, as docs/shrink.md shows."
    )


def _auto_class(config: dict[str, Any], known: dict[str, list[str]]) -> str | None:
    """Returns the Auto class that builds the model which a config.json names."""
    own = {auto: [str(path).rpartition(".")[2]] for auto, path in config.get("auto_map", {}).items()}
    wanted = set(config.get("architectures") or ())
    found = [auto for table in (own, known) for auto, names in table.items() if wanted & {*names} or not wanted]
    usual = [auto for auto in ("AutoModelForSeq2SeqLM", *_AUTO_CLASSES) if auto in found]
    others = sorted(found, key=lambda auto: auto.endswith("PreTraining"))
    return next(iter(usual + others), None) if wanted else "AutoModel"


@torch.no_grad()
def _generate(model: Model, call: Call) -> None:
    given = torch.tensor([[5, 6, 7]])
    if model.main_input_name != "input_ids":
        given = next(tensor for tensor in call.tensors() if tensor.is_floating_point() and tensor.dim() > 1)[:1]
    options = {"min_new_tokens": 3, "max_new_tokens": 3, "do_sample": False, "num_beams": 1, "min_length": 0}
    if not torch.equal(*(model.generate(given, use_cache=has_cache, **options) for has_cache in (True, False))):
        raise ValueError("The cache changes the tokens.")


def _reader(processor: Any, model: Model) -> Callable[[list[Image]], Any]:
    read = functools.partial(_pixels, processor)
    return functools.partial(library.in_grey, read) if getattr(model.config, "num_channels", 3) == 1 else read


def _pixels(processor: Any, pictures: list[Image]) -> dict[str, torch.Tensor]:
    return {"pixel_values": processor(pictures, return_tensors="pt")["pixel_values"]}


def _tokens(tokenizer: Any, longest: int, hides_words: bool, rows: list[Row]) -> dict[str, torch.Tensor]:
    texts = [rows] if isinstance(rows[0], str) else map(list, zip(*rows))
    batch = dict(tokenizer(*texts, padding=True, truncation=True, max_length=longest, return_tensors="pt"))
    if hides_words:  # with all words visible, such a model only repeats them
        ids = batch["input_ids"]
        is_word = ~torch.isin(ids, torch.tensor(tokenizer.all_special_ids))
        batch["input_ids"] = ids.masked_fill(is_word & (torch.rand(ids.shape) < _HIDDEN_WORDS), tokenizer.mask_token_id)
    return batch


def _stacked(rows: list[torch.Tensor]) -> dict[str, torch.Tensor]:
    return {"input_ids": torch.stack(rows)}
