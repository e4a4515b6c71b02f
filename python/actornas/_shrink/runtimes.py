"""The programs that serve a model, what each needs of a folder, and the lines with which it loads one."""

from __future__ import annotations

import dataclasses
import json
import shlex
from collections.abc import Callable, Sequence

from .._client.launcher import ConfigurationError

EMBEDS, CLASSIFIES, WRITES = "feature-extraction", "text-classification", "text-generation"
SEES, EMBEDS_PICTURES = "image-classification", "image-feature-extraction"
HEADS = {
    EMBEDS: "FeatureExtraction",
    CLASSIFIES: "SequenceClassification",
    WRITES: "CausalLM",
    SEES: "ImageClassification",
    "token-classification": "TokenClassification",
    "question-answering": "QuestionAnswering",
    "fill-mask": "MaskedLM",
}
"""The end of the name of a class of transformers, by the hub's name for its task."""


@dataclasses.dataclass(frozen=True)
class Folder:
    """What decides where a model runs. The defaults are the best that a search can give.

    Attributes:
        task: by the hub's name, or None for any other than those of HEADS and EMBEDS_PICTURES.
        pooling: that of a SentenceTransformer, if only a normalization may follow it.
        projects: whether a layer with weights follows its pooling.
        ranks: whether it gives one score, as a reranker does.
        has_equal_layers: whether its config describes it.
        keeps_heads: whether a head's size follows from the stream and the number of heads, as in the original.
        onnx: the inputs of its ONNX files, or None if it has none.
    """

    library: str | None
    task: str | None
    pooling: str | None = None
    normalizes: bool = False
    projects: bool = False
    ranks: bool = False
    is_trimmed: bool = False
    has_equal_layers: bool = True
    has_code: bool = False
    keeps_heads: bool = True
    onnx: Sequence[str] | None = ("input_ids", "past_key_values.0.key")
    path: str = ""
    width: int = 0

    @property
    def quoted(self) -> str:
        return json.dumps(self.path, ensure_ascii=False)

    @property
    def has_cache(self) -> bool:
        return any(name.startswith("past_key_values.") for name in self.onnx or ())


@dataclasses.dataclass(frozen=True)
class Runtime:
    """Each must also know the original's architecture, except for ONNX Runtime.

    Attributes:
        name: that of the option.
        tasks: None stands for any model.
        builds: the tasks for which it takes the sizes of the layers from the config.
        pools: the poolings of an embedder that it knows, if it needs any.
        multiple_of: the widths that its quantized formats need.
    """

    name: str
    title: str
    language: str
    lines: Callable[[Folder], list[str]]
    tasks: tuple[str, ...] | None
    reads_onnx: bool = False
    builds: tuple[str, ...] = ()
    pools: tuple[str, ...] = ()
    knows_any_tokenizer: bool = True
    multiple_of: int | None = None

    def obstacle(self, folder: Folder) -> str | None:
        """Says why it cannot load a folder, if it cannot."""
        if self.tasks is not None and (folder.task not in self.tasks or folder.library in (None, "timm")):
            return f"it serves only models of transformers for {', '.join(self.tasks)}"
        if self.pools and folder.task == EMBEDS and folder.pooling not in self.pools:
            return f"it needs a SentenceTransformer that ends with a pooling by {' or '.join(self.pools)}"
        if folder.projects and self.reads_onnx and self.tasks is not None:
            return "it would leave out the layer that follows the pooling"
        if folder.is_trimmed and not self.knows_any_tokenizer:
            return "its converter knows only the published vocabularies"
        if folder.task in self.builds and not (folder.has_equal_layers and folder.keeps_heads):
            return "it needs layers of equal and usual sizes"
        if self.reads_onnx and folder.onnx is None:
            return "it needs ONNX files"
        if self.reads_onnx and self.tasks is not None and folder.task == WRITES and not folder.has_cache:
            return "it needs an ONNX file with a cache"
        return None


def _pipeline(folder: Folder) -> list[str]:
    if folder.library == "sentence-transformers" or folder.task == "question-answering":
        return []
    trust = ", trust_remote_code=True" * folder.has_code
    if folder.ranks:
        return ["from sentence_transformers import CrossEncoder", f"model = CrossEncoder({folder.quoted}{trust})"]
    return ["from transformers import pipeline", f'pipe = pipeline("{folder.task}", {folder.quoted}{trust})']


def _onnx_runtime(folder: Folder) -> list[str]:
    if not folder.has_cache:
        return []
    return [
        "import numpy, onnxruntime, tokenizers",
        f'session = onnxruntime.InferenceSession({folder.quoted} + "/onnx/model.onnx")',
        f'tokenizer = tokenizers.Tokenizer.from_file({folder.quoted} + "/tokenizer.json")',
        'past = [one for one in session.get_inputs() if one.name.startswith("past_")]',
        'cache = [numpy.zeros((1, one.shape[1], 0, one.shape[3]), "float32") for one in past]',
        'ids = new = tokenizer.encode("Once upon a time").ids',
        "for _ in range(20):",
        '    fed = {"input_ids": [new], "attention_mask": [[1] * len(ids)]}',
        *['    fed["position_ids"] = [list(range(len(ids) - len(new), len(ids)))]']
        * ("position_ids" in (folder.onnx or ())),
        "    logits, *cache = session.run(None, fed | {one.name: own for one, own in zip(past, cache)})",
        "    ids = ids + (new := [int(logits[0, -1].argmax())])",
        "print(tokenizer.decode(ids))",
    ]


def _optimum(folder: Folder) -> list[str]:
    kind = f"ORTModelFor{HEADS[folder.task or '']}"
    return [
        f"from optimum.onnxruntime import {kind}",
        f'model = {kind}.from_pretrained({folder.quoted}, subfolder="onnx", file_name="model.onnx")',
    ]


def _transformers_js(folder: Folder) -> list[str]:
    return [
        'import { env, pipeline } from "@huggingface/transformers";',
        'Object.assign(env, { localModelPath: "./", allowLocalModels: true });',
        f'const pipe = await pipeline("{folder.task}", {folder.quoted}, {{ local_files_only: true }});',
        *[f'const options = {{ pooling: "{folder.pooling}", normalize: {json.dumps(folder.normalizes)} }};']
        * (folder.pooling in _SIMPLE),
    ]


def _fastembed(folder: Folder) -> list[str]:
    pooling = f"PoolingType.{str(folder.pooling).upper()}, {folder.normalizes}"
    return [
        "from fastembed import TextEmbedding",
        "from fastembed.common.model_description import ModelSource, PoolingType",
        f'TextEmbedding.add_custom_model("smaller", {pooling}, ModelSource(hf="smaller"), {folder.width})',
        f'model = TextEmbedding("smaller", specific_model_path={folder.quoted})',
    ]


def _djl(folder: Folder) -> list[str]:
    arguments = {
        "pooling": folder.pooling,
        "normalize": folder.normalizes,
        "includeTokenTypes": "token_type_ids" in (folder.onnx or ()),
    }
    return [
        "var model = Criteria.builder().setTypes(String.class, float[].class)",
        f'    .optEngine("OnnxRuntime").optModelPath(Path.of({folder.quoted})).optModelName("onnx/model")',
        "    .optTranslatorFactory(new TextEmbeddingTranslatorFactory())",
        *(f'    .optArgument("{name}", {json.dumps(value)})' for name, value in arguments.items()),
        "    .build().loadModel();",
    ]


def _llama_cpp(folder: Folder) -> list[str]:
    return [
        f"python llama.cpp/convert_hf_to_gguf.py {shlex.quote('./' + folder.path)} --outfile smaller.gguf",
        "llama-server --model smaller.gguf" + " --embeddings" * (folder.task == EMBEDS),
    ]


def _served_by(command: str) -> Callable[[Folder], list[str]]:
    return lambda folder: [f"{command} {shlex.quote('./' + folder.path)}"]


_ANY, _SERVED, _SIMPLE = (*HEADS, EMBEDS_PICTURES), (EMBEDS, CLASSIFIES, WRITES), ("mean", "cls")
_TEI = "text-embeddings-inference"
ALL = (
    Runtime("transformers", "transformers", "py", _pipeline, _ANY),
    Runtime("onnxruntime", "ONNX Runtime", "py", _onnx_runtime, None, reads_onnx=True),
    Runtime("optimum", "Optimum", "py", _optimum, (*HEADS,), reads_onnx=True, builds=(WRITES,)),
    Runtime("transformers.js", "Transformers.js", "js", _transformers_js, _ANY, reads_onnx=True),
    Runtime("fastembed", "fastembed", "py", _fastembed, (EMBEDS,), reads_onnx=True, pools=_SIMPLE),
    Runtime("djl", "DJL", "java", _djl, (EMBEDS,), reads_onnx=True, pools=_SIMPLE),
    Runtime(
        "llama.cpp",
        "llama.cpp",
        "shell",
        _llama_cpp,
        (EMBEDS, WRITES),
        builds=_SERVED,
        pools=(*_SIMPLE, "lasttoken"),
        knows_any_tokenizer=False,
        multiple_of=32,
    ),
    Runtime("vllm", "vLLM", "shell", _served_by("vllm serve"), _SERVED, builds=_SERVED),
    Runtime(_TEI, _TEI, "shell", _served_by("text-embeddings-router --model-id"), _SERVED[:2], builds=_SERVED),
)


def named(given: object) -> tuple[Runtime, ...]:
    """Returns those that an argument names."""
    names = [
        str(name).lower() for name in (given if isinstance(given, (list, tuple)) else [given] * (given is not None))
    ]
    if unknown := sorted({*names} - {runtime.name for runtime in ALL}):
        raise ConfigurationError(
            f"runtime is {unknown[0]!r:.80}. It must be one or several of {', '.join(runtime.name for runtime in ALL)}."
        )
    return tuple(runtime for runtime in ALL if runtime.name in names)


def require(wanted: Sequence[Runtime], folder: Folder) -> None:
    for runtime in wanted:
        if obstacle := runtime.obstacle(folder):
            raise ConfigurationError(f"The smaller model would not run in {runtime.title}, because {obstacle}.")
