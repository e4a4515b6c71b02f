"""Compares the files of nas shrink --onnx with the original, which PyTorch exports and ONNX Runtime quantizes.

    python published_onnx.py DATA FOLDER all|smoke

The model is DistilBERT on SST-2, with one thread. Each line of the output is JSON, for one seed.
"""

import importlib
import json
import os
import subprocess
import sys
import time
from pathlib import Path

import torch
from actornas._client.launcher import find
from published_tasks import Sentiment

runtime = importlib.import_module("onnxruntime")


def write_peer(task: Sentiment, file: Path) -> None:
    batch, exporter = task.collate(task.test[:2]), importlib.import_module("torch.onnx")
    sizes = {name: dict.fromkeys((0, 1), torch.export.Dim.AUTO) for name in batch}
    model = exporter.export(task.model, (), kwargs=batch, dynamic_shapes=sizes, dynamo=True, verbose=False).model_proto
    del model.graph.value_info[:]
    importlib.import_module("onnxruntime.quantization").quantize_dynamic(model, file)


def measured(task: Sentiment, files: list[Path], rows: int) -> list[tuple[float, float]]:
    """Returns the milliseconds of a batch and the accuracy of each file. They take turns every 64 sentences."""
    options = runtime.SessionOptions()
    options.intra_op_num_threads = 1
    sessions = [runtime.InferenceSession(str(file), options) for file in files]
    batches = [task.collate(task.test[start : start + rows]) for start in range(0, len(task.test), rows)]
    seconds, logits = [0.0 for _ in files], [list[object]() for _ in files]
    for start in range(0, len(batches), 64 // rows):
        for place, session in enumerate(sessions):
            fed = [
                {name: tensor.numpy() for name, tensor in batch.items()}
                for batch in batches[start : start + 64 // rows]
            ]
            began = time.perf_counter()
            logits[place] += [session.run(None, inputs)[0] for inputs in fed]
            seconds[place] += time.perf_counter() - began
    scores = (task.score(torch.cat([*map(torch.from_numpy, own)])) for own in logits)
    return [(1000 * total / len(batches), score) for total, score in zip(seconds, scores)]


def main(data: Path, folder: Path, is_smoke: bool) -> None:
    task, texts, peer = Sentiment(data), folder / "sentences.txt", folder / "original.onnx"
    texts.write_text("\n".join(task.train), encoding="utf-8")
    write_peer(task, peer)
    for seed in (1,) if is_smoke else (1, 2, 3):
        options = f"--data {texts.name} --flops 0.25 --time 4m --onnx --seed {seed} --out small-{seed} --overwrite"
        command = [find(), "shrink", task.model.name_or_path, *options.split()]
        variables = os.environ | {"NAS_PYTHON": sys.executable, "OMP_NUM_THREADS": "1"}
        subprocess.run(command, cwd=folder, env=variables, stdout=sys.stderr, check=True)
        exact, coarse = (folder / f"small-{seed}/onnx/{name}.onnx" for name in ("model", "model_int8"))
        numbers = {"accuracy with 32 bits": measured(task, [exact], 32)[0][1]}
        for rows in 1, 32:
            (own, accuracy), (usual, original) = measured(task, [coarse, peer], rows)
            found = {"ms": own, "original's ms": usual, "speed": usual / own}
            found |= {"accuracy": accuracy, "original's accuracy": original}
            numbers |= {f"{name} for {rows}": value for name, value in found.items()}
        print(json.dumps({"table": "DistilBERT with 8 bits", "row": f"seed {seed}", "numbers": numbers}), flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3] == "smoke")
