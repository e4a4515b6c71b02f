"""Measures a multilingual embedder with fewer tokens, and a smaller decoder in the runtimes that serve it.

    python published_serving.py DATA FOLDER all|smoke [vocabulary|decoder]

Each call of nas shrink has one thread. NAS_CONSUMERS names the folder of .ci/consumers.
Each line of the output is JSON. FOLDER keeps the models, so a repeated call only measures.
"""

import importlib
import json
import os
import statistics
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import numpy
import torch
from actornas._client.launcher import find
from actornas._job.calls import Call
from actornas._shrink.deliver import onnx_files
from actornas._shrink.deliver.onnx_texts import Interface
from actornas._shrink.user_types import IDS, MASK

EMBEDDER = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
DECODER = "HuggingFaceTB/SmolLM2-135M-Instruct"
LANGUAGES = "en", "es"
NEW_TOKENS, ROUNDS = 64, 5


def shrunk(folder: Path, name: str, model: str, options: str) -> Path:
    if not (folder / name).exists():
        variables = os.environ | {"NAS_PYTHON": sys.executable, "OMP_NUM_THREADS": "1"}
        command = [find(), "shrink", model, "--out", name, "--force", *options.split()]
        subprocess.run(command, cwd=folder, env=variables, stdout=sys.stderr, check=True)
    return folder / name


def report(table: str, row: str, numbers: dict[str, float]) -> None:
    print(json.dumps({"table": table, "row": row, "numbers": numbers}), flush=True)


def paragraphs(data: Path, language: str, half: int) -> list[Any]:
    articles = json.loads((data / f"xquad.{language}.json").read_bytes())["data"][half::2]
    return [paragraph for article in articles for paragraph in article["paragraphs"]]


def retrieval(model: Any, held: list[Any]) -> float:
    """Returns the percentage of the questions whose paragraph comes first."""
    right = torch.tensor([place for place, paragraph in enumerate(held) for _ in paragraph["qas"]])
    questions = model.encode([question["question"] for paragraph in held for question in paragraph["qas"]])
    scores = model.similarity(questions, model.encode([paragraph["context"] for paragraph in held]))
    return 100 * float((scores.argmax(1) == right).float().mean())


def vocabulary(data: Path, folder: Path, is_smoke: bool) -> None:
    """The rival is the same command without the option."""
    seen = (paragraph for language in LANGUAGES for paragraph in paragraphs(data, language, 0))
    texts = (text for own in seen for text in (own["context"], *(question["question"] for question in own["qas"])))
    (folder / "train.txt").write_text("\n".join(" ".join(text.split()) for text in texts), encoding="utf-8")
    usual, models = "--data train.txt --parameters 0.25 --time 5m", dict[str, str | Path](original=EMBEDDER)
    for seed in (1,) if is_smoke else (1, 2):
        models[f"trimmed, seed {seed}"] = shrunk(
            folder, f"trimmed-{seed}", EMBEDDER, f"{usual} --trim-vocabulary --seed {seed}"
        )
    if not is_smoke:
        models["all tokens"] = shrunk(folder, "whole", EMBEDDER, usual)
    for row, place in models.items():
        model = importlib.import_module("sentence_transformers").SentenceTransformer(str(place), trust_remote_code=True)
        numbers = {language: retrieval(model, paragraphs(data, language, 1)) for language in LANGUAGES}
        if isinstance(place, Path):
            numbers["MB of the tokenizer"] = (place / "tokenizer.json").stat().st_size / 1e6
        report("XQuAD", row, numbers | {"tokens": len(model.tokenizer)})


def in_onnx_runtime(file: Path) -> float:
    """Returns the tokens that it writes in a second."""
    session = onnx_files.opened(file)
    past = [entry for entry in session.get_inputs() if entry.name.startswith("past_")]
    cache = [numpy.zeros((1, entry.shape[1], 0, entry.shape[3]), "float32") for entry in past]
    token, began = 1, time.perf_counter()
    for step in range(NEW_TOKENS):
        fed = {IDS: [[token]], MASK: [[1] * (step + 1)], "position_ids": [[step]]}
        logits, *cache = session.run(None, fed | {entry.name: own for entry, own in zip(past, cache)})
        token = int(logits[0, -1].argmax())
    return NEW_TOKENS / (time.perf_counter() - began)


def in_llama_cpp(file: Path) -> float:
    bench = Path(os.environ["NAS_CONSUMERS"], "conda/bin/llama-bench")
    options = f"--threads 1 --n-prompt 0 --n-gen {NEW_TOKENS} --repetitions 1 --output json".split()
    ended = subprocess.run([bench, "--model", file, *options], capture_output=True, check=True)
    return float(json.loads(ended.stdout)[0]["avg_ts"])


def converted(model: Path, file: Path) -> Path:
    converter = Path(os.environ["NAS_CONSUMERS"], "llama.cpp/convert_hf_to_gguf.py")
    command = [sys.executable, str(converter), str(model), "--outtype", "q8_0", "--outfile", str(file)]
    subprocess.run(command, capture_output=True, check=True)
    return file


@torch.no_grad()
def decoder(data: Path, folder: Path, is_smoke: bool) -> None:
    """The original goes through the same converter and the same export."""
    if not (folder / "glosses").exists():
        subprocess.run([find(), "corpus", "--text=glosses", "--out=glosses"], cwd=folder, stdout=sys.stderr, check=True)
    small = shrunk(
        folder, "decoder", DECODER, "--data glosses/train.txt --no-chat --flops 0.75 --time 9m --for llama.cpp,optimum"
    )
    given = Path(importlib.import_module("huggingface_hub").snapshot_download(DECODER))
    model = importlib.import_module("transformers").AutoModelForCausalLM.from_pretrained(given, dtype=torch.float32)
    interface = Interface(model, Call((), {}), [IDS, MASK], {"logits": "logits"}, caches=True).eval()
    onnx_files.write_interface(interface, folder / "original.onnx")
    pairs = {
        "llama.cpp, Q8_0": (
            in_llama_cpp,
            converted(given, folder / "original.gguf"),
            converted(small, folder / "small.gguf"),
        ),
        "ONNX Runtime": (in_onnx_runtime, folder / "original.onnx", small / "onnx/model.onnx"),
    }
    for row, (speed, *files) in pairs.items():
        rounds = [[*map(speed, files)] for _ in range(1 if is_smoke else ROUNDS)]
        before, after = map(statistics.median, zip(*rounds))
        ratio = statistics.median(own / usual for usual, own in rounds)
        report("SmolLM2, tokens in a second", row, {"original": before, "smaller": after, "ratio": ratio})


if __name__ == "__main__":
    torch.set_num_threads(1)
    for part in (own for own in (vocabulary, decoder) if sys.argv[4:] in ([], [own.__name__])):
        part(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3] == "smoke")
