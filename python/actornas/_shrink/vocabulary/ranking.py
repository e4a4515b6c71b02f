"""Orders the tokens by how often the user's languages will need them, also those that the data lacks."""

from __future__ import annotations

import dataclasses
import functools

import torch
from torch import nn

from .pieces import Pieces

_UNITS, _ROWS, _RATE, _DECAY = 64, 1024, 5e-3, 0.1
# More passes would learn the seen tokens by heart.
_PASSES, _LEAST_STEPS, _MOST_STEPS = 4, 30, 400
# The rows of the data share their topics, so a token that it has so rarely is one that other texts would bring.
_RARE, _OTHER_TOPICS = 3, 2
# The classifier takes one of so many rare tokens for unseen. Their chances show how well it finds such tokens.
_HIDDEN_EVERY = 5


@dataclasses.dataclass(frozen=True)
class Ranking:
    """Any beginning of `order` that is at least `least` long is a vocabulary.

    Attributes:
        counts: how often the data has each token.
        chances: for each token, how likely it is that data of that size has it.
        hidden: the rare tokens that the classifier has taken for unseen.
    """

    order: torch.Tensor
    least: int
    counts: torch.Tensor
    chances: torch.Tensor
    hidden: torch.Tensor

    @staticmethod
    def of(pieces: Pieces, required: list[int], counts: torch.Tensor, table: torch.Tensor) -> Ranking:
        letters = {letter for number in counts.nonzero()[:, 0].tolist() for letter in pieces.texts[number]}
        possible = torch.tensor(
            [n for n, text in enumerate(pieces.texts[: len(table)]) if text and letters.issuperset(text)]
        )
        chances = torch.zeros(len(counts), dtype=torch.float64)
        is_rare = ((counts > 0) & (counts <= _RARE)).index_fill_(0, torch.tensor(required), False)
        hidden = is_rare.nonzero()[::_HIDDEN_EVERY, 0]
        is_seen = (counts > 0).index_fill_(0, hidden, False)
        chances[possible] = _chances(_features(pieces, possible, table), is_seen[possible])
        best = (counts + chances).argsort(descending=True, stable=True)[: len(possible)]
        order = torch.tensor([*pieces.closed([*required, *best.tolist()])])
        return Ranking(order, len([*pieces.closed(required)]), counts, chances, hidden)

    def kept(self, size: int) -> list[int]:
        return sorted(self.order[:size].tolist())

    @functools.cached_property
    def split_shares(self) -> torch.Tensor:
        """For each size, the share of the tokens of later texts that it lacks.

        The rare tokens of the data stand for those that it lacks (Good, 1953), each at the place of its chance.
        """
        counts, chances = self.counts[self.order], self.chances[self.order]
        unseen = (counts[self.least :] == 0).nonzero()[:, 0] + self.least
        needed = counts.double()
        if len(unseen):
            ranked = chances[unseen].sort(descending=True).values
            places = unseen[torch.searchsorted(-ranked, -self.chances[self.hidden]).clamp(max=len(unseen) - 1)]
            needed.index_add_(0, places, _OTHER_TOPICS * _HIDDEN_EVERY * self.counts[self.hidden].double())
        return torch.cat([needed.flip(0).cumsum(0).flip(0), torch.zeros(1)]) / self.counts.sum()

    def enough(self, share: float) -> int:
        """Returns the least size that lacks at most a share of those tokens."""
        return max(self.least, int((self.split_shares > share).sum()))

    def without_rarest(self, size: int, share: float) -> list[int]:
        """Returns the tokens of a size, but not the rarest of the data, which together have a share of it."""
        free = self.order[self.least : size].flip(0)
        is_rare = (self.counts[free] > 0) & (self.counts[free].cumsum(0) <= share * self.counts.sum())
        return [*self.order[: self.least].tolist(), *free[~is_rare].tolist()]


def _features(pieces: Pieces, numbers: torch.Tensor, table: torch.Tensor) -> torch.Tensor:
    """An embedding tells a token's language and kind. Tokenizers number their frequent tokens first."""
    texts = [pieces.texts[number] for number in numbers.tolist()]
    own = torch.tensor([[len(text), text.startswith(("▁", "Ġ", "##")), text[1:].islower()] for text in texts])
    features = torch.cat([(numbers + 1).log()[:, None], own, table[numbers].float()], 1)
    return features.sub_(features.mean(0)).div_(features.std(0, correction=0) + 1e-9)


@torch.enable_grad()
def _chances(features: torch.Tensor, is_seen: torch.Tensor) -> torch.Tensor:
    """Learns which tokens the data has. With 64 bits, other threads or processors find the same order."""
    with torch.random.fork_rng([]):
        torch.default_generator.manual_seed(0)
        judge = nn.Sequential(nn.Linear(features.shape[1], _UNITS), nn.GELU(), nn.Linear(_UNITS, 1), nn.Flatten(0))
        optimizer = torch.optim.AdamW(judge.double().parameters(), weight_decay=_DECAY)
        usual = is_seen.double().mean().logit(1e-6)
        steps = min(_MOST_STEPS, _LEAST_STEPS + _PASSES * len(features) // _ROWS)
        for step in range(steps):
            rows = torch.randint(len(features), (_ROWS,))
            optimizer.param_groups[0]["lr"] = _RATE * (1 - step / steps)
            optimizer.zero_grad()
            logits = judge(features[rows].double()) + usual
            torch.autograd.backward(nn.functional.binary_cross_entropy_with_logits(logits, is_seen[rows].double()))
            optimizer.step()
    with torch.no_grad():
        return (torch.cat([judge(part.double()) for part in torch.split(features, _ROWS)]) + usual).sigmoid()
