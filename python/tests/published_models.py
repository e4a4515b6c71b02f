"""Shrinks published models, loads each folder by the lines of its card, and prints its time and memory.

    python published_models.py FOLDER [PART OF A NAME ...]

.ci/nightly runs it. The data are WordNet's glosses, the same read aloud by espeak-ng, and Fashion-MNIST.
"""

import contextlib
import csv
import gzip
import json
import os
import random
import re
import subprocess
import sys
import time
import wave
from pathlib import Path

import psutil
from actornas._client.launcher import find

TEXTS, PICTURES = "--data texts.txt", "--data pictures"
PAIRS = "--data pairs.csv --text-field question --pair-field passage"
WORDS = 'tokenizer("A stirring film about Paris.", return_tensors="pt")'
BOTH = 'tokenizer("What is it?", "It is a film.", return_tensors="pt")'
PICTURE = '__import__("PIL.Image").Image.open("pictures/0.png").convert("RGB")'
PIXELS = f'processor({PICTURE}, return_tensors="pt")'
WRITES = f"tokenizer.decode(model.generate(**{WORDS}, max_new_tokens=12, do_sample=False)[0])"
LABEL = f"model.config.id2label[int(model(**{PIXELS}).logits.argmax())]"
CLASS = f"int(model(transform({PICTURE})[None]).argmax())"
SAYS = 'processor.batch_decode(model.generate(__import__("torch").load("sound.pt"), language="en", max_new_tokens=20))'

# The name, the task, the bound, the seconds, the options of the command or None for Python, and a use of the result.
MODELS = [
    ("distilbert/distilbert-base-uncased-finetuned-sst-2-english", "classes", "flops 0.25", 180,
     TEXTS, f"model(**{WORDS}).logits"),
    ("dslim/bert-base-NER", "tokens", "flops 0.5", 180, TEXTS, f"model(**{WORDS}).logits.argmax(2)"),
    ("distilbert/distilbert-base-cased-distilled-squad", "questions", "flops 0.5", 150,
     PAIRS, f"model(**{BOTH}).start_logits"),
    ("cross-encoder/ms-marco-MiniLM-L6-v2", "reranking", "flops 0.5", 90, PAIRS, f"model(**{BOTH}).logits"),
    ("sentence-transformers/all-MiniLM-L6-v2", "embeddings", "parameters 0.5", 90,
     TEXTS, 'model.encode("Żółw 🐢").shape'),
    ("sentence-transformers/all-mpnet-base-v2", "embeddings", "flops 0.5", 180, TEXTS, 'model.encode("A film.").shape'),
    ("distilbert/distilgpt2", "language", "flops 0.75", 180, TEXTS, WRITES),
    ("HuggingFaceTB/SmolLM2-135M-Instruct", "language", "flops 0.8", 300, f"{TEXTS} --no-chat", WRITES),
    ("google-t5/t5-small", "translation", "flops 0.75", 180,
     None, WRITES.replace('"A ', '"translate English to German: A ')),
    ("facebook/bart-base", "denoising", "flops 0.7", 240, None, WRITES),
    ("openai/whisper-tiny", "speech", "flops 0.85", 360, None, SAYS),
    ("timm/resnet18.a1_in1k", "pictures", "flops 0.7", 90, PICTURES, CLASS),
    ("timm/vit_tiny_patch16_224.augreg_in21k_ft_in1k", "pictures", "flops 0.7", 120, PICTURES, CLASS),
    ("microsoft/resnet-50", "pictures", "flops 0.7", 180, PICTURES, LABEL),
    ("facebook/dinov2-small", "features", "flops 0.7", 150, PICTURES, f"model(**{PIXELS}).pooler_output.shape"),
]  # fmt: skip


def write_data():
    from PIL import Image

    subprocess.run([find(), "corpus", "--text=glosses", "--out=glosses"], check=True, stdout=subprocess.DEVNULL)
    draws = random.Random(0)
    lines = [line for line in Path("glosses/train.txt").read_text("utf-8").splitlines() if 30 < len(line) < 200]
    texts = draws.sample(lines, 5000)
    Path("texts.txt").write_text("\n".join(texts), "utf-8")
    with open("pairs.csv", "w", encoding="utf-8", newline="") as file:
        pairs = [
            (f"What is {' '.join(text.split()[-3:])}?", draws.choice([text, draws.choice(texts)])) for text in texts
        ]
        csv.writer(file).writerows([("question", "passage"), *pairs])
    pixels = gzip.decompress(Path("/usr/share/datasets/fashion-mnist/t10k-images-idx3-ubyte.gz").read_bytes())[16:]
    os.mkdir("pictures")
    for row in range(2000):
        Image.frombytes("L", (28, 28), pixels[784 * row : 784 * row + 784]).save(f"pictures/{row}.png")


def spoken(text):
    import torch

    subprocess.run(["espeak-ng", "-w", "sound.wav", "--", text], check=True)
    with wave.open("sound.wav") as file:
        samples = torch.frombuffer(bytearray(file.readframes(file.getnframes())), dtype=torch.int16) / 32768
        length = len(samples) * 16000 // file.getframerate()
    return torch.nn.functional.interpolate(samples[None, None], length, mode="linear")[0, 0].numpy()


def shrink_in_python(name, bound, seconds, out):
    """The decoder reads what the original writes, or for speech what was said."""
    import actornas
    import torch
    import transformers

    texts = Path("texts.txt").read_text("utf-8").splitlines()
    if "whisper" in name:
        model = transformers.AutoModelForSpeechSeq2Seq.from_pretrained(name)
        processor = transformers.AutoProcessor.from_pretrained(name)
        processor.tokenizer.set_prefix_tokens("en", "transcribe", False)
        texts = [". ".join(texts[start : start + 4]) for start in range(0, 800, 4)]
        rows, size = [(spoken(text), " " + text) for text in texts], 2

        def collate(rows):
            sounds = processor([sound for sound, _ in rows], sampling_rate=16000, return_tensors="pt").input_features
            said = processor.tokenizer([text for _, text in rows], padding=True, return_tensors="pt")
            return {
                "input_features": sounds,
                "decoder_input_ids": said.input_ids,
                "decoder_attention_mask": said.attention_mask,
            }

        torch.save(collate([(spoken("The weather is fine today."), "")])["input_features"], "sound.pt")
    else:
        model = transformers.AutoModelForSeq2SeqLM.from_pretrained(name)
        processor = transformers.AutoTokenizer.from_pretrained(name)
        rows, size = [(text, text) for text in texts], 8
        if "t5" in name:
            asked = sorted((f"translate English to German: {text}" for text in texts[:768]), key=len)
            batches = (processor(asked[at : at + 64], padding=True, return_tensors="pt") for at in range(0, 768, 64))
            written = (row for batch in batches for row in model.generate(**batch, max_new_tokens=32))
            rows = list(zip(asked, processor.batch_decode(list(written), skip_special_tokens=True)))

        def collate(rows):
            read, said = (processor(list(side), padding=True, return_tensors="pt") for side in zip(*rows))
            begun = model.prepare_decoder_input_ids_from_labels(said.input_ids)
            return {**read, "decoder_input_ids": begun, "decoder_attention_mask": said.attention_mask}

    measure, share = bound.split()
    [small] = actornas.shrink(
        model, train=rows, collate=collate, batch_size=size, time=float(seconds), **{measure: float(share)}
    )
    print(small.save(out, processor, overwrite=True))


def measured(command):
    """Returns the seconds of a command, and the most bytes of all its processes together."""
    began, most = time.monotonic(), 0
    process = psutil.Popen(command, stdout=sys.stderr)
    while process.poll() is None:
        with contextlib.suppress(psutil.Error):
            most = max(most, sum(one.memory_full_info().pss for one in [process, *process.children(recursive=True)]))
        time.sleep(1)
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command)
    return time.monotonic() - began, most


def row_of(name, task, bound, seconds, options, use):
    out = name.partition("/")[2]
    command = [find(), "shrink", name, *f"--{bound} --time {seconds}s --out {out} --overwrite {options}".split()]
    took, memory = measured(
        command if options else [sys.executable, __file__, "--python", name, bound, str(seconds), out]
    )
    [lines] = re.findall(r"(?s)```python\n(.*?)```", Path(out, "README.md").read_text("utf-8"))
    code = f"import sys; sys.modules['actornas'] = None\n{lines}print(type(model).__name__, {use})"
    without_cache = os.environ | {"HF_HOME": os.path.abspath("empty"), "HF_HUB_OFFLINE": "1"}
    subprocess.run([sys.executable, "-I", "-c", code], check=True, env=without_cache, stdout=sys.stderr)
    record = json.loads(Path(out, "shrink.json").read_bytes())
    numbers, (measure, share) = record["numbers"], bound.split()
    assert record["library"] and numbers[f"{measure}_share"] <= float(share) + 0.02, record
    closeness = f"{numbers['agreement']:#.2g}"
    cells = f"`{name}`", task + ", in Python" * (not options), bound, f"{took:.0f}", f"{memory / 1e9:.1f}", closeness
    return f"| {' | '.join(cells)} |"


def main(folder, *wanted):
    os.makedirs(folder, exist_ok=True)
    os.chdir(folder)
    if not os.path.exists("pictures"):
        write_data()
    print("| model | task | bound | seconds | memory, GB | agreement |\n|---|---|---|---|---|---|", flush=True)
    failed = []
    for model in (one for one in MODELS if any(part in one[0] for part in wanted or [""])):
        try:
            print(row_of(*model), flush=True)
        except (subprocess.CalledProcessError, AssertionError) as error:
            failed.append(f"{model[0]}: {error!s:.300}")
    return "\n".join(failed) or 0


if __name__ == "__main__":
    sys.exit(shrink_in_python(*sys.argv[2:]) if sys.argv[1] == "--python" else main(*sys.argv[1:]))
