"""A language model whose smaller architectures use the first layers, heads and units of the largest."""

import sys
from pathlib import Path
from typing import Any

import actornas
import torch
from torch import nn
from torch.nn import functional as F

WIDTH, HEAD, CONTEXT = 64, 16, 32
LARGEST = {"layers": 3, "heads": 4, "units": 256}


class Layer(nn.Module):
    def __init__(self, heads: int, units: int) -> None:
        super().__init__()
        self.norm1, self.norm2 = nn.LayerNorm(WIDTH), nn.LayerNorm(WIDTH)
        self.qkv, self.out = nn.Linear(WIDTH, heads * 3 * HEAD, False), nn.Linear(heads * HEAD, WIDTH, False)
        self.up, self.down = nn.Linear(WIDTH, units, False), nn.Linear(units, WIDTH, False)

    def forward(self, x: torch.Tensor, heads: int, units: int) -> torch.Tensor:
        qkv = F.linear(self.norm1(x), self.qkv.weight[: heads * 3 * HEAD])
        q, k, v = torch.unflatten(qkv, 2, (heads, 3, HEAD)).permute(3, 0, 2, 1, 4)  # each [B, heads, T, HEAD]
        attended = F.scaled_dot_product_attention(q, k, v, is_causal=True).transpose(1, 2).flatten(2)
        x = x + F.linear(attended, self.out.weight[:, : heads * HEAD])
        return x + F.linear(F.relu(F.linear(self.norm2(x), self.up.weight[:units])), self.down.weight[:, :units])


class Transformer(nn.Module):
    def __init__(self, words: int, layers: int, heads: int, units: int) -> None:
        super().__init__()
        self.embedding, self.softmax = nn.Embedding(words, WIDTH), nn.Linear(WIDTH, words)
        self.embedding.weight = self.softmax.weight
        self.positions = nn.Parameter(0.02 * torch.randn(CONTEXT, WIDTH))
        self.layers = nn.ModuleList(Layer(heads, units) for _ in range(layers))
        self.norm = nn.LayerNorm(WIDTH)

    def forward(self, tokens: torch.Tensor, choices: dict[str, Any]) -> torch.Tensor:
        x = self.embedding(tokens) + self.positions[: tokens.shape[1]]
        for layer in self.layers[: choices["layers"]]:
            x = layer(x, choices["heads"], choices["units"])
        logits: torch.Tensor = self.softmax(self.norm(x))
        return logits


def extract(model: Transformer, choices: dict[str, Any]) -> Transformer:
    """Returns a model that has only the weights of one architecture."""
    small, shared = Transformer(model.embedding.num_embeddings, **choices), model.state_dict()
    small.load_state_dict(
        {name: shared[name][tuple(map(slice, own.shape))] for name, own in small.state_dict().items()}
    )
    return small


def loss(model: Transformer, choices: dict[str, Any], tokens: torch.Tensor) -> torch.Tensor:
    return F.cross_entropy(model(tokens[:, :-1], choices).flatten(0, 1), tokens[:, 1:].flatten())


def evaluate(model: Transformer, choices: dict[str, Any], tokens: torch.Tensor) -> dict[str, Any]:
    return {
        "loss": loss(model, choices, tokens),
        "params": sum(p.numel() for p in extract(model, choices).parameters()),
    }


def read(file: Path, vocabulary: dict[str, int]) -> torch.Tensor:
    """Returns a text as [rows, CONTEXT + 1]. Words are numbered in the order in which they first occur."""
    if not file.exists():
        sys.exit(f"{file} is missing. Write it with: nas corpus --out {file.parent}")
    words = file.read_text("utf-8").replace("\n", " <eos> ").split()
    return torch.tensor([vocabulary.setdefault(word, len(vocabulary)) for word in words]).unfold(
        0, CONTEXT + 1, CONTEXT
    )


if __name__ == "__main__":
    vocabulary: dict[str, int] = {}
    train, valid, test = (read(Path(sys.argv[1], f"{name}.txt"), vocabulary) for name in ("train", "valid", "test"))
    actornas.supernet(
        model=lambda: Transformer(len(vocabulary), **LARGEST),
        optimizer=lambda parameters: torch.optim.AdamW(parameters, 4e-3),
        loss=loss,
        evaluate=evaluate,
        extract=extract,
        train=train,
        valid=valid,
        test=test,
        batch_size=16,
        eval_batch_size=64,
        max_gradient_norm=1.0,
    )
