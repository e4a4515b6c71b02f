"""Trains an LSTM with copying, one step for each line of input: copying.py V E H B T MATCHES RECENT.

It computes the model of actor-nas with PyTorch's own LSTM and fused AdamW. Its matches are random,
so the time to find them is not counted.
"""

import sys

import torch
from torch import Tensor, nn

FEATURES = 12
KINDS = 3840


class Model(nn.Module):
    def __init__(self, words: int, embedding: int, hidden: int) -> None:
        super().__init__()
        self.embedding = nn.Embedding(words, embedding)
        nn.init.uniform_(self.embedding.weight, -0.1, 0.1)
        self.bias = nn.Parameter(torch.zeros(words))
        self.lstm = nn.LSTM(embedding, hidden, batch_first=True)
        self.projection = nn.Linear(hidden, embedding, bias=False)
        self.heads = nn.Linear(hidden, 1 + FEATURES + embedding)
        self.features = torch.rand(KINDS, FEATURES)

    def forward(self, text: Tensor, matches: Tensor, kinds: Tensor, nearness: Tensor) -> Tensor:
        """Returns the mean loss. The text ends with the T inputs and the last target."""
        steps, table = len(nearness), self.embedding.weight
        recent, targets = text[:, :-1], text[:, -steps:]
        outputs = self.lstm(self.embedding(recent[:, -steps:]))[0]
        logits = nn.functional.linear(self.projection(outputs), table, self.bias)
        own = (-nn.functional.cross_entropy(logits.flatten(0, 1), targets.flatten(), reduction="none")).exp()
        score, weights, query = self.heads(outputs).tensor_split([1, 1 + FEATURES], -1)
        rows = nn.functional.embedding
        of_matches = rows(matches, table.detach()) @ query[..., None] + rows(kinds, self.features) @ weights[..., None]
        of_recent = torch.baddbmm(nearness, query, rows(recent, table.detach()).mT)
        shares = torch.cat([score, of_matches[..., 0], of_recent], -1).softmax(-1)
        wanted = targets[..., None]
        hits = torch.cat([own.view_as(wanted), matches == wanted, recent[:, None] == wanted], -1)
        return -((shares * hits).sum(-1) + 1e-30).log().mean()


def main(sizes: list[int]) -> None:
    words, embedding, hidden, batch, steps, count, recent = sizes
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    model = Model(words, embedding, hidden)
    optimizer = torch.optim.AdamW(model.parameters(), 1e-4, fused=True)
    text = torch.randint(words, (batch, recent + steps))
    matches = torch.randint(words, (batch, steps, count))
    kinds = torch.randint(KINDS, (batch, steps, count))
    nearness = torch.rand(steps, recent - 1 + steps)
    print(torch.__version__, flush=True)
    for _ in sys.stdin:
        optimizer.zero_grad()
        model(text, matches, kinds, nearness).backward()
        nn.utils.clip_grad_norm_(model.parameters(), 0.25, foreach=True)
        optimizer.step()
        print("done", flush=True)


if __name__ == "__main__":
    main([int(argument) for argument in sys.argv[1:]])
