"""Published models with public data, for published.py. docs/benchmarks.md describes the folder of the data."""

import abc
import csv
import lzma
import math
import random
from pathlib import Path
from typing import Any

import torch
import transformers
from scipy.stats import spearmanr  # type: ignore[import-untyped]
from torch import Tensor, nn
from torch.nn import functional as F

Batch = dict[str, Tensor]
Example = Any
"""A row of a task: a text, its tokens, or the file of a picture."""
Published = Any
"""A module of transformers or timm, whose attributes depend on its class."""


class Task(abc.ABC):
    """A model, rows without labels, and test rows with a score.

    Attributes:
        kind: what its output is, as shrink's `distill` says it.
        pooled: whether `output` computes more than the model returns.
        rows: the rows of a minibatch.
    """

    model: Published
    train: list[Example]
    test: list[Example]
    bound: float
    seconds: float
    kind, pooled, rows = "logits", False, 16

    @abc.abstractmethod
    def __init__(self, data: Path) -> None: ...

    @abc.abstractmethod
    def collate(self, rows: list[Example]) -> Batch: ...

    @abc.abstractmethod
    def score(self, outputs: Tensor) -> float:
        """Returns the task's own score, from the outputs for all test rows."""

    @abc.abstractmethod
    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        """Returns the lists of layers, of which a simple model keeps only some."""

    def output(self, model: nn.Module, batch: Batch) -> Tensor:
        logits: Tensor = model(**batch).logits
        return logits

    def length(self, row: Example) -> int:
        return 0

    def distance(self, own: Tensor, original: Tensor) -> Tensor:
        """The KL divergence, for classes at the temperature 2, or one minus the cosine."""
        if self.kind == "directions":
            return 1 - F.cosine_similarity(own, original).mean()
        heat = 2 if own.dim() == 2 else 1
        logs = [(logits / heat).log_softmax(-1).flatten(0, -2) for logits in (own, original)]
        return heat**2 * F.kl_div(logs[0], logs[1], reduction="batchmean", log_target=True)


def table(file: Path, **format: Any) -> list[list[str]]:
    with file.open(encoding="utf-8", newline="") as lines:
        return list(csv.reader(lines, **format))


class Sentences(Task):
    bound = 0.25
    tokenizer: transformers.PreTrainedTokenizerBase

    def collate(self, rows: list[str]) -> Batch:
        options = {"padding": True, "truncation": True, "max_length": 64, "return_token_type_ids": False}
        return dict(self.tokenizer(rows, return_tensors="pt", **options))

    def length(self, row: str) -> int:
        return len(row)


class Sentiment(Sentences):
    """DistilBERT on SST-2 (Socher et al., 2013). The score is the accuracy on GLUE's 872 validation sentences."""

    seconds = 180

    def __init__(self, data: Path) -> None:
        name = "distilbert/distilbert-base-uncased-finetuned-sst-2-english"
        self.model = transformers.AutoModelForSequenceClassification.from_pretrained(name).eval()
        self.tokenizer = transformers.AutoTokenizer.from_pretrained(name)
        train, test = (
            table(data / f"sst2/{part}.tsv", delimiter="\t", quoting=3) for part in ("sentences-train", "dev")
        )
        self.train, self.test = [row[0].strip() for row in train], [row[0].strip() for row in test[1:]]
        self._labels = torch.tensor([int(row[1]) for row in test[1:]])

    def score(self, outputs: Tensor) -> float:
        return 100 * float((outputs.argmax(1) == self._labels).float().mean())

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.distilbert.transformer.layer]


class Embedding(Sentences):
    """all-MiniLM-L6-v2 on STS-B (Cer et al., 2017). The score is Spearman's correlation on its test pairs."""

    seconds, kind, pooled = 120, "directions", True

    def __init__(self, data: Path) -> None:
        name = "sentence-transformers/all-MiniLM-L6-v2"
        self.model = transformers.AutoModel.from_pretrained(name).eval()
        self.tokenizer = transformers.AutoTokenizer.from_pretrained(name)
        pairs = table(data / "stsb/test.csv")
        self.test, self._gold = [text for row in pairs for text in row[:2]], [float(row[2]) for row in pairs]
        self.train = sorted({text for row in table(data / "stsb/train.csv") for text in row[:2]} - {*self.test})

    def output(self, model: nn.Module, batch: Batch) -> Tensor:
        return F.normalize((model(**batch).last_hidden_state * batch["attention_mask"][..., None]).sum(1))

    def score(self, outputs: Tensor) -> float:
        return 100 * float(spearmanr((outputs[::2] * outputs[1::2]).sum(1), self._gold)[0])

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.encoder.layer]


class Language(Task):
    """SmolLM2-135M on rows of 128 tokens of WikiText-2 (Merity et al., 2016).

    The score is the perplexity of 32 rows.
    """

    bound, seconds, rows, name = 0.7, 240, 2, "HuggingFaceTB/SmolLM2-135M-Instruct"

    def __init__(self, data: Path) -> None:
        self.model = transformers.AutoModelForCausalLM.from_pretrained(self.name, dtype=torch.float32)
        self.model.config.use_cache = False
        tokenizer = transformers.AutoTokenizer.from_pretrained(self.name)

        def read(split: str) -> list[Tensor]:
            with lzma.open(data / f"wikitext-2/{split}.txt.xz", "rt", encoding="utf-8") as text:
                ids = tokenizer(text.read(1_000_000).replace(" <unk>", ""), verbose=False).input_ids
            return list(torch.tensor(ids).unfold(0, 128, 128))

        self.train, self.test = read("train"), random.Random(0).sample(read("test"), 32)

    def collate(self, rows: list[Tensor]) -> Batch:
        return {"input_ids": torch.stack(rows)}

    def score(self, outputs: Tensor) -> float:
        return math.exp(
            sum(F.cross_entropy(own[:-1], row[1:]).item() for own, row in zip(outputs, self.test)) / len(outputs)
        )

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.model.layers]


class OlderLanguage(Language):
    """DistilGPT2 on the same rows. Nothing is tuned on it."""

    seconds, name = 150, "distilbert/distilgpt2"

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.transformer.h]


class Reranking(Task):
    """ms-marco-MiniLM-L6-v2 on the pairs of STS-B. Nothing is tuned on it. The score is Spearman's correlation."""

    bound, seconds, kind = 0.25, 120, "values"

    def __init__(self, data: Path) -> None:
        name = "cross-encoder/ms-marco-MiniLM-L6-v2"
        self.model = transformers.AutoModelForSequenceClassification.from_pretrained(name).eval()
        self.tokenizer = transformers.AutoTokenizer.from_pretrained(name)
        pairs = table(data / "stsb/test.csv")
        self.test, self._gold = [(row[0], row[1]) for row in pairs], [float(row[2]) for row in pairs]
        self.train = sorted({(row[0], row[1]) for row in table(data / "stsb/train.csv")} - {*self.test})

    def collate(self, rows: list[tuple[str, str]]) -> Batch:
        return dict(self.tokenizer(*map(list, zip(*rows)), padding=True, truncation=True, return_tensors="pt"))

    def length(self, row: tuple[str, str]) -> int:
        return sum(map(len, row))

    def distance(self, own: Tensor, original: Tensor) -> Tensor:
        return F.mse_loss(own, original)

    def score(self, outputs: Tensor) -> float:
        return 100 * float(spearmanr(outputs[:, 0], self._gold)[0])

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.bert.encoder.layer]


class Pictures(Task):
    """One folder has a picture of each class of ImageNet, and the other one five of each of 200 classes."""

    bound, argument = 0.7, "x"

    def __init__(self, data: Path) -> None:
        self.of_each_class = sorted((data / "imagenet-sample-images").glob("*.JPEG"))
        self.in_fives = sorted((data / "imagen/imagen").glob("*.jpg"))

    def collate(self, rows: list[Path]) -> Batch:
        from PIL import Image
        from torchvision import transforms as T  # type: ignore[import-untyped]

        normalize = T.Normalize([0.485, 0.456, 0.406], [0.229, 0.224, 0.225])
        change = T.Compose([T.Resize(256), T.CenterCrop(224), T.ToTensor(), normalize])
        return {self.argument: torch.stack([change(Image.open(file).convert("RGB")) for file in rows])}


class Classes(Pictures):
    """ResNet-18 of timm.

    The score is the accuracy on a picture of every second class, which the original may have seen.
    """

    seconds, rows = 90, 8

    def __init__(self, data: Path) -> None:
        import timm  # type: ignore[import-not-found,unused-ignore]

        super().__init__(data)
        self.model = timm.create_model("resnet18.a1_in1k", pretrained=True).eval()
        self.train, self.test = self.in_fives, self.of_each_class[::2]

    def output(self, model: nn.Module, batch: Batch) -> Tensor:
        logits: Tensor = model(**batch)
        return logits

    def score(self, outputs: Tensor) -> float:
        return 100 * float((outputs.argmax(1) == torch.arange(0, 1000, 2)).float().mean())

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [
            child
            for name, child in model.named_children()
            if name.startswith("layer") and isinstance(child, nn.Sequential)
        ]


class Features(Pictures):
    """DINOv2-small, on which nothing is tuned.

    The score is the share of 150 pictures whose nearest one has their class.
    """

    seconds, rows, kind, pooled, argument = 120, 4, "directions", True, "pixel_values"

    def __init__(self, data: Path) -> None:
        super().__init__(data)
        self.model = transformers.AutoModel.from_pretrained("facebook/dinov2-small").eval()
        self.train, self.test = (
            self.of_each_class,
            [file for place, file in enumerate(self.in_fives) if place // 5 % 7 == 0][:150],
        )

    def output(self, model: nn.Module, batch: Batch) -> Tensor:
        return F.normalize(model(**batch).pooler_output)

    def score(self, outputs: Tensor) -> float:
        nearest = (outputs @ outputs.T).fill_diagonal_(-1).argmax(1)
        return 100 * float((nearest // 5 == torch.arange(len(outputs)) // 5).float().mean())

    def layers(self, model: Published) -> list[nn.ModuleList | nn.Sequential]:
        return [model.encoder.layer]


TASKS: dict[str, type[Task]] = {
    "distilbert": Sentiment,
    "minilm": Embedding,
    "smollm2": Language,
    "resnet18": Classes,
    "dinov2": Features,
    "reranker": Reranking,
    "distilgpt2": OlderLanguage,
}
