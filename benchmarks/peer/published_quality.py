"""Checks what nas shrink says about quality: its scores against other scorers, and --max-loss over ten seeds.

    python published_quality.py DATA FOLDER all|smoke [seeds|scores ...]

Beside sst2 and stsb, DATA has wikigold.conll.txt and xquad.en.json. Each line of the output is JSON.
FOLDER keeps each finished call, so a repeated run goes on.
"""

import csv
import json
import os
import random
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

import torch
import transformers
from actornas._client.launcher import find
from sentence_transformers import CrossEncoder, SentenceTransformer
from sentence_transformers.cross_encoder.evaluation import CrossEncoderRerankingEvaluator
from sentence_transformers.sentence_transformer.evaluation import EmbeddingSimilarityEvaluator

Row = tuple[str, str, dict[str, float]]
Labelled = list[tuple[str, int]]
MINILM = "sentence-transformers/all-MiniLM-L6-v2"
TRAINED_ROWS, TEST_ROWS, MOST_LOSS, TOLERATED_LOSS = 4000, 2000, 1, 1.5
TRUSTED: dict[str, Any] = {"trust_remote_code": True}


def shrunk(folder: Path, model: str, *options: object) -> Any:
    """Returns the record of the written model, or None if the command has refused to write one."""
    if not (file := folder / "result.json").exists():
        command = [find(), "shrink", model, *map(str, options), "--out", "small", "--overwrite", "--json"]
        variables = os.environ | {"NAS_PYTHON": sys.executable}
        ended = subprocess.run(command, cwd=folder, env=variables, stdout=subprocess.PIPE, text=True, check=False)
        if ended.returncode not in (0, 13):
            raise RuntimeError(f"nas shrink has ended with {ended.returncode}")
        file.write_text(ended.stdout)
    return next(iter(json.loads(file.read_text())["models"]), None)


def written(folder: Path, name: str, records: Sequence[object]) -> str:
    folder.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text("".join(f"{json.dumps(record)}\n" for record in records))
    return name


def sst2(data: Path, name: str) -> Labelled:
    rows = (line.split("\t") for line in (data / "sst2" / name).read_text().splitlines())
    return [(text.strip(), int(label)) for text, label in rows if label.isdecimal()]


def classes(folder: Path, rows: Labelled) -> torch.Tensor:
    classify: Any = transformers.pipeline("text-classification", str(folder), batch_size=32, **TRUSTED)
    order = sorted(range(len(rows)), key=lambda row: len(rows[row][0]))
    found = dict(zip(order, classify([rows[row][0] for row in order])))
    return torch.tensor([classify.model.config.label2id[found[row]["label"]] for row in range(len(rows))])


def cheap_classifier(folder: Path, rows: Labelled) -> None:
    """Trains the first two layers of MiniLM on the labels, for one pass."""
    torch.manual_seed(0)
    model = transformers.AutoModelForSequenceClassification.from_pretrained(MINILM, num_hidden_layers=2).train()
    tokenizer: Any = transformers.AutoTokenizer.from_pretrained(MINILM)
    model.bert.embeddings.requires_grad_(False)
    optimizer = torch.optim.AdamW(model.parameters(), 2e-4)
    for start in range(0, len(rows), 16):
        texts, labels = zip(*rows[start : start + 16])
        optimizer.param_groups[0]["lr"] = 2e-4 * (1 - start / len(rows))
        optimizer.zero_grad()
        model(**tokenizer(list(texts), padding=True, return_tensors="pt"), labels=torch.tensor(labels)).loss.backward()
        optimizer.step()
    model.save_pretrained(folder)
    tokenizer.save_pretrained(folder)


def seeds(data: Path, folder: Path, is_smoke: bool) -> Iterator[Row]:
    """Each seed draws its own test file. The other labelled sentences stand in for the truth."""
    rows = sst2(data, "sentences-train.tsv")
    random.Random(0).shuffle(rows)
    train, pool = rows[:TRAINED_ROWS], rows[TRAINED_ROWS:] + sst2(data, "sentences-test.tsv") + sst2(data, "dev.tsv")
    if not (original := folder / "two-layers").exists():
        cheap_classifier(original, train)
    usual, labels = classes(original, pool), torch.tensor([label for _, label in pool])
    table, found = f"--max-loss {MOST_LOSS} on SST-2", []
    for seed in range(1, 2 if is_smoke else 11):
        order, own = random.Random(seed).sample(range(len(pool)), len(pool)), folder / f"seed-{seed}"
        tested, others = [pool[row] for row in order[:TEST_ROWS]], order[TEST_ROWS:]
        texts = written(own, "texts.jsonl", [text for text, _ in train])
        test = written(own, "test.jsonl", [{"text": text, "label": label} for text, label in tested])
        options = "--data", texts, "--test", test, "--max-loss", MOST_LOSS, "--time", "1m", "--seed", seed
        if not (record := shrunk(own, str(original), *options)):
            yield table, f"seed {seed}", {"is written": 0}
            continue
        answers, before, right = classes(own / "small", [pool[row] for row in others]), usual[others], labels[others]
        change = 100 * float((answers == right).float().mean() - (before == right).float().mean())
        agreement = statistics.fmean(float((answers[before == one] == one).float().mean()) for one in (0, 1))
        (low, high), (least, most) = record["changes"]["test_accuracy"]["interval"], record["intervals"]["agreement"]
        numbers = {"FLOPs": record["numbers"]["flops_share"], "reported": record["changes"]["test_accuracy"]["points"]}
        numbers |= {"other rows": change, "loses at most 1.5": change >= -TOLERATED_LOSS}
        numbers |= {"change is covered": low <= change <= high, "agreement is covered": least <= agreement <= most}
        found.append({name: float(value) for name, value in numbers.items()})
        yield table, f"seed {seed}", found[-1]
    yield table, f"mean of {len(found)}", {name: statistics.fmean(own[name] for own in found) for name in found[0]}


Scorer = Callable[[Path], float]


def classifier(data: Path, folder: Path) -> tuple[str, list[object], Scorer]:
    rows = sst2(data, "dev.tsv")
    texts = written(folder, "texts.jsonl", [text for text, _ in sst2(data, "sentences-train.tsv")])
    right = torch.tensor([label for _, label in rows])
    name, options = "distilbert/distilbert-base-uncased-finetuned-sst-2-english", ["--data", texts, "--flops", 0.25]
    return (
        name,
        [*options, "--test", data / "sst2/dev.tsv"],
        lambda small: float((classes(small, rows) == right).float().mean()),
    )


def tagger(data: Path, folder: Path) -> tuple[str, list[object], Scorer]:
    blocks = [block for block in (data / "wikigold.conll.txt").read_text().split("\n\n") if block.count("\n")]
    sentences = [[line.split() for line in block.splitlines()] for block in blocks]
    texts = written(folder, "texts.jsonl", [" ".join(word for word, _ in own) for own in sentences[300:]])
    (folder / "test.conll").write_text("\n\n".join(blocks[:300]) + "\n")

    @torch.no_grad()
    def score(small: Path) -> float:
        """The command seqscore reads both files itself."""
        model = transformers.AutoModelForTokenClassification.from_pretrained(small, **TRUSTED)
        tokenizer: Any = transformers.AutoTokenizer.from_pretrained(small)
        lines = []
        for own in sentences[:300]:
            batch = tokenizer([word for word, _ in own], is_split_into_words=True, return_tensors="pt")
            tags = model(**batch).logits[0].argmax(1).tolist()
            firsts = (batch.word_ids().index(place) for place in range(len(own)))
            lines += [*(f"{word} {model.config.id2label[tags[first]]}" for (word, _), first in zip(own, firsts)), ""]
        (folder / "found.conll").write_text("\n".join(lines))
        options = "score --labels BIO --repair-method conlleval --score-format delim --full-precision --quiet"
        command = [str(Path(sys.executable).with_name("seqscore")), *options.split(), "--reference", "test.conll"]
        printed = subprocess.run([*command, "found.conll"], cwd=folder, capture_output=True, text=True, check=True)
        return next(float(row["F1"]) for row in csv.DictReader(printed.stdout.splitlines(), delimiter="\t"))

    return "dslim/bert-base-NER", ["--data", texts, "--flops", 0.4, "--test", "test.conll"], score


def reranker(data: Path, folder: Path) -> tuple[str, list[object], Scorer]:
    """Each question meets the sentences of its paragraph. Those with its answer are relevant."""
    articles, samples = json.loads((data / "xquad.en.json").read_text())["data"], list[dict[str, Any]]()
    for paragraph in (own for article in articles for own in article["paragraphs"]):
        sentences = list(dict.fromkeys(paragraph["context"].split(". ")))
        for asked in paragraph["qas"]:
            right = [text for text in sentences if asked["answers"][0]["text"] in text]
            if right and (wrong := [text for text in sentences if text not in right]):
                samples.append({"query": asked["question"], "positive": right, "negative": wrong})
    tested = list({one["query"]: one for one in samples[:300]}.values())
    pairs = [
        {"text": one["query"], "pair": text} for one in samples[400:] for text in one["positive"] + one["negative"]
    ]
    options = ["--data", written(folder, "pairs.jsonl", pairs), "--pair-field", "pair", "--flops", 0.5]

    def score(small: Path) -> float:
        return float(CrossEncoderRerankingEvaluator(tested)(CrossEncoder(str(small), **TRUSTED))["ndcg@10"])

    return "cross-encoder/ms-marco-MiniLM-L6-v2", [*options, "--test", written(folder, "test.jsonl", tested)], score


def embedder(data: Path, folder: Path) -> tuple[str, list[object], Scorer]:
    train, test = ([*csv.reader((data / f"stsb/{name}.csv").read_text().splitlines())] for name in ("train", "test"))
    texts = written(folder, "texts.jsonl", [text for row in train for text in row[:2]])
    evaluator = EmbeddingSimilarityEvaluator([r[0] for r in test], [r[1] for r in test], [float(r[2]) for r in test])

    def score(small: Path) -> float:
        return float(evaluator(SentenceTransformer(str(small), **TRUSTED))["spearman_cosine"])

    return MINILM, ["--data", texts, "--flops", 0.25, "--test", data / "stsb/test.csv"], score


def scores(data: Path, folder: Path, is_smoke: bool) -> Iterator[Row]:
    for task in [embedder] if is_smoke else [embedder, classifier, tagger, reranker]:
        name, options, score = task(data, own := folder / task.__name__)
        record = shrunk(own, name, *options, "--time", "3m" if task is tagger else "2m", "--force")
        main = next(iter(record["changes"]))
        numbers = {"original": record["original"]["numbers"][main], "reported": record["numbers"][main]}
        numbers |= {"other scorer": score(own / "small"), "agreement": record["numbers"]["agreement"]}
        yield "Scores of the written model", f"{name}, {main.removeprefix('test_')}", numbers


if __name__ == "__main__":
    for measure in seeds, scores:
        if measure.__name__ in (sys.argv[4:] or [measure.__name__]):
            paths = Path(sys.argv[1]).absolute(), Path(sys.argv[2]).absolute()
            for title, label, values in measure(*paths, sys.argv[3] == "smoke"):
                print(json.dumps({"table": title, "row": label, "numbers": values}), flush=True)
