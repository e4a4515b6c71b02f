"""A recurrent language model that actor-nas trained. Needs torch and safetensors.

    from model import encode, load, perplexity

    print(perplexity(load(), encode("one sentence per line")))

Shapes: B streams, T time steps, E = EMBEDDING, H = HIDDEN, V = VOCABULARY,
S = STATE. The first H values of a state are the output, and any others a memory.
"""

from __future__ import annotations

import json
import math
import re
import unicodedata
from pathlib import Path

import torch
from safetensors.torch import load_file
from torch import Tensor, nn

FOLDER = Path(__file__).parent
VOCABULARY = 24
EMBEDDING = 7
HIDDEN = 7
STATE = 14


class Model(nn.Module):
    """An embedding, the cell and a softmax. Model() has random weights; see load()."""

    def __init__(self) -> None:
        super().__init__()
        self.embedding = matrix(VOCABULARY, EMBEDDING)
        self.w_input = matrix(EMBEDDING, 4 * HIDDEN)
        self.b_input = nn.Parameter(torch.zeros(4 * HIDDEN))
        self.w_recurrent = matrix(HIDDEN, 4 * HIDDEN)
        self.softmax_bias = nn.Parameter(torch.zeros(VOCABULARY))

    def cell(self, x: Tensor, state: Tensor) -> Tensor:
        """Computes the next state [B, S] from an embedded token [B, E] and a state."""
        state, memory = torch.chunk(state, 2, dim=-1)
        z = x @ self.w_input + self.b_input + state @ self.w_recurrent
        write, keep, update, read = torch.chunk(z, 4, dim=-1)
        memory = keep.sigmoid() * memory + write.sigmoid() * update.tanh()
        return torch.cat([read.sigmoid() * memory.tanh(), memory], dim=-1)

    def forward(
        self, tokens: Tensor, state: Tensor | None = None
    ) -> tuple[Tensor, Tensor]:
        """Predicts the successor of each of the tokens [B, T].

        Returns log probabilities [B, T, V], and the state [B, S] for the next call.
        """
        if state is None:
            state = self.embedding.new_zeros(len(tokens), STATE)
        states = []
        for x in self.embedding[tokens].unbind(dim=1):
            state = self.cell(x, state)
            states.append(state[:, :HIDDEN])
        outputs = torch.stack(states, dim=1)
        logits = outputs @ self.embedding.T + self.softmax_bias
        return logits.log_softmax(dim=-1), state


def matrix(rows: int, columns: int) -> nn.Parameter:
    return nn.Parameter(torch.empty(rows, columns).uniform_(-0.04, 0.04))


def load(folder: str | Path = FOLDER) -> Model:
    """Returns the model with its trained weights."""
    model = Model()
    model.load_state_dict(load_file(Path(folder, "model.safetensors")))
    return model.eval()


def vocabulary(folder: str | Path = FOLDER) -> list[str]:
    """Returns the tokens, ordered by id."""
    text = Path(folder, "vocabulary.txt").read_text(encoding="utf-8-sig")
    return text.rstrip("\n").split("\n")


def tokenize(text: str, kind: str) -> list[str]:
    """Splits a text into words, characters or ascii-words. <eos> ends each line."""
    if kind == "ascii-words":
        lines, pattern = text.split("\n"), r"[^ \t-\r]+"
    else:
        text = unicodedata.normalize("NFC", re.sub("[\ufeff\x1a]", "", text))
        lines = re.split("\r*\n\r*|[\r\x85\u2028\u2029]", text)
        pattern = r"[^\s\u200b]+"
    tokens = []
    for line in lines if lines[-1] else lines[:-1]:
        for index, word in enumerate(re.findall(pattern, line)):
            if kind == "characters" and index > 0:
                tokens.append("<space>")
            whole = kind != "characters" or word in ("<unk>", "<eos>")
            tokens.extend([word] if whole else word)
        tokens.append("<eos>")
    return tokens


def encode(text: str, folder: str | Path = FOLDER) -> Tensor:
    """Returns token ids [T]. Unknown words become <unk>, or are skipped without it."""
    kind = json.loads(Path(folder, "reading.json").read_bytes())["tokens"]
    ids = {token: index for index, token in enumerate(vocabulary(folder))}
    tokens = [token if token in ids else "<unk>" for token in tokenize(text, kind)]
    return torch.tensor([ids[token] for token in tokens if token in ids]).long()


@torch.no_grad()
def perplexity(model: Model, ids: Tensor, streams: int = 1) -> float:
    """Scores token ids [T] in equal streams, except the first token of each stream."""
    length = len(ids) // streams
    if length < 2:
        raise ValueError(f"{len(ids)} tokens are too few for {streams} streams")
    rows = ids[: streams * length].view(streams, length).to(model.embedding.device)
    total, state, steps = 0.0, None, 64
    for start in range(0, length - 1, steps):
        part = rows[:, start : start + steps + 1]
        log_probabilities, state = model(part[:, :-1], state)
        total += log_probabilities.gather(2, part[:, 1:, None]).sum().item()
    return math.exp(-total / (streams * (length - 1)))
