"""Chooses the tokens of a call, and returns the model that has only those."""

from __future__ import annotations

import dataclasses
import functools
import itertools
from collections.abc import Iterator, Mapping
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.copies import unwrapped
from ..._job.outputs import agree
from ..._supernet.split import Batch
from ..._supernet.torch_tensors import to_device
from ..libraries import configs, library, transformers
from ..trace import amounts
from ..trace.original import Original
from ..user_types import IDS, MASK
from . import pieces, tables, weighing
from .pieces import Pieces
from .ranking import Ranking
from .resplitting import Resplit
from .trimming import Trimming

# The data is read up to so many tokens, or for a mere estimate up to the second number.
_COUNTED, _COUNTED_FOR_ADVICE = 3_000_000, 200_000
# Some minibatches have this share of their tokens split, beginning with the rarest.
_TAUGHT = 0.08
# Each probe reads minibatches of so many rows, until it has had so many FLOPs or rows.
_ROWS_OF_A_PROBE, _PROBED_FLOPS, _PROBED_ROWS = 4, 1.5e11, 256
_LEAST_GAIN = 0.1


def trimmed(original: Original, stored: Mapping[str, Any]) -> tuple[Original, str]:
    """Returns what the search takes for its original, and a note. `stored` is the layers.json of an earlier call."""
    request = original.request
    if obstacle := _obstacle(original):
        raise ConfigurationError(f"trim_vocabulary=True does not suit this call, because {obstacle}.")
    model, tokenizer = unwrapped(request.model), _tokenizer(original)
    ranking = _ranking(original, own := Pieces(tokenizer), _COUNTED)
    is_causal = bool(request.head and request.head.task == library.TEXT)
    longest = (request.head and request.head.positions) or transformers.positions_of(tables.inner(model))
    resplit = functools.partial(Resplit, longest=longest, is_causal=is_causal)
    if "vocabulary" in stored:
        kept, narrows_table = tables.unpacked(stored["vocabulary"]), "tables" in stored.get("module", {})
    else:
        probed = sorted(own.closed(ranking.without_rarest(ranking.enough(weighing.ENOUGH), _TAUGHT)))
        division = weighing.divided(original, _probed(original), ranking, resplit(own, probed, False), _bound(original))
        kept, narrows_table = ranking.kept(division.tokens), division.narrows_table

    smaller, tokenizer = tables.trimmed(model, kept, own, tokenizer)
    numbers = {number: place for place, number in enumerate(kept)}
    taught = sorted(numbers[n] for n in own.closed(ranking.without_rarest(len(kept), _TAUGHT)) if n in numbers)
    assert request.collate
    trimming = Trimming(
        given=model,
        untrimmed=original.given,
        collate=request.collate,
        kept=tables.packed(kept),
        tokenizer=tokenizer,
        resplit=resplit(own, kept, True),
        teaching=resplit(Pieces(tokenizer), taught, False),
        chances=ranking.chances[kept[: len(tables.tensors_of(smaller)[0])]].float(),
        narrows_table=narrows_table,
    )
    collate = functools.partial(trimming.resplit.collate, request.collate)
    made = Original(dataclasses.replace(request, model=smaller, collate=collate, trimming=trimming))
    made.check()
    made.use(dataclasses.replace(made.data, kin=original.data.kin))
    made.hold_out(original.data.held_out, original.data.reported)
    _require_same(original, made, kept)
    share = float(ranking.split_shares[min(len(kept), len(ranking.order))])
    return made, (
        f"The vocabulary keeps {len(kept):,} of {len(own.texts):,} tokens. "
        f"In other texts of these languages, about {100 * share:.1f} % of the tokens will be split."
    )


def advice(original: Original) -> str | None:
    """Says what fewer tokens would gain for a bound on parameters, if that is much."""
    if original.request.measure != "parameters" or _obstacle(original):
        return None
    tensors, total = tables.tensors_of(original.given), sum(own.numel() for own in original.given.parameters())
    share = sum(own.numel() for own in tensors) / total
    if share < 2 * _LEAST_GAIN:
        return None
    size = _ranking(original, Pieces(_tokenizer(original)), _COUNTED_FOR_ADVICE).enough(weighing.ENOUGH)
    if (gain := share * (1 - size / len(tensors[0]))) < _LEAST_GAIN:
        return None
    return (
        f"The languages of the data need about {float(f'{size:.2g}'):,.0f} of the {len(tensors[0]):,} tokens. "
        f"trim_vocabulary=True would remove {100 * gain:.0f} % of the parameters before any layer shrinks."
    )


def _tokenizer(original: Original) -> Any:
    return getattr(original.given, "tokenizer", None) or original.request.processor


def _obstacle(original: Original) -> str | None:
    request, roots = original.request, configs.roots(original.given)
    if len(roots) != 1 or (model := tables.inner(original.given)).main_input_name != IDS:
        return "it needs a model of transformers that reads text"
    if getattr(model.config, "is_encoder_decoder", False) and model.can_generate():
        return "the model has an encoder and a decoder"
    if not isinstance(model.get_input_embeddings(), torch.nn.Embedding):
        return "its table of tokens has two factors already. Begin with the original"
    if request.loss or request.evaluate:
        return "loss and evaluate may read the numbers of tokens. For a score, pass a labelled file as test"
    if _tokenizer(original) is None:
        return "it needs the tokenizer, as in processor=tokenizer"
    batch = original.rows(2)
    if not request.collate or original.splits["train"].is_loader or not (isinstance(batch, Mapping) and IDS in batch):
        return f"it needs a list of rows, and a collate that returns a dict with {IDS}"
    if "labels" in batch or "position_ids" in batch:
        return "a batch has labels or position_ids, which would not fit the new tokens. Leave them out"
    if len(_tokenizer(original)) > len(table := tables.tensors_of(original.given)[0]):
        added = getattr(_tokenizer(original), "added_tokens_decoder", {})
        if not {*range(len(table), len(_tokenizer(original)))} <= added.keys():
            return f"the tokenizer has more tokens than the {len(table):,} of the model"
    return pieces.obstacle(_tokenizer(original))


def _bound(original: Original) -> float | None:
    """Returns the tightest one, which all models must meet with the same tokens."""
    request = original.request
    if request.seeks_quality:
        return None
    return min(request.amounts) / amounts.count(original) if request.amounts else min(request.bounds)


def _ranking(original: Original, own: Pieces, most: int) -> Ranking:
    counts = torch.zeros(len(own.texts), dtype=torch.int64)
    for batch in _batches(original, original.data.batch_size):
        ids = batch[IDS][batch[MASK] != 0] if MASK in batch else batch[IDS].flatten()
        counts.index_add_(0, ids.cpu().long(), torch.ones(len(ids), dtype=torch.int64))
        if (most := most - len(ids)) < 0:
            break
    named = (number for number in tables.named_tokens(original.given) if 0 <= number < len(counts))
    return Ranking.of(own, [*own.required, *sorted(named)], counts, tables.tensors_of(original.given)[0].detach())


def _probed(original: Original) -> list[Batch]:
    size = min(_ROWS_OF_A_PROBE, original.data.batch_size)
    rows = min(_PROBED_ROWS, _PROBED_FLOPS / max(1, original.row_flops))
    batches = itertools.islice(_batches(original, size), max(2, round(rows / size)))
    return [to_device(batch, original.device) for batch in batches]


def _batches(original: Original, size: int) -> Iterator[Batch]:
    """Reads train without the rows that may report, whatever time a call has."""
    data = dataclasses.replace(original.data, most={}, joins=False, sorts=True)
    if data.held_out:
        data = dataclasses.replace(data, held_out=1, reported=original.most_reported())
    train = data.splits()["train"]
    jobs = (job for step in range(train.batches_per_pass(size)) for job in train.jobs(0, size, [step]))
    return (batch for job in jobs for batch, _ in train.counted([job]))


@torch.no_grad()
def _require_same(original: Original, made: Original, kept: list[int]) -> None:
    """A model may know tokens by their numbers in further places."""
    batch, rows = made.rows(2), torch.tensor(kept[: len(tables.tensors_of(made.given)[0])])
    former = {**batch, IDS: rows.to(batch[IDS])[batch[IDS]]}
    found, expected = (
        [tensor for _, tensor, _ in made.goal.comparison.pairs(result, result, masks)]
        for own, given in ((made, batch), (original, former))
        for result, masks in [(own.task.loss(own.module, given), made.goal.padding.masks(made.call(batch), batch))]
    )
    expected = [own if own.shape == other.shape else own[:, rows] for own, other in zip(expected, found)]
    if not agree(found, expected):
        raise ConfigurationError(
            "With fewer tokens, this model computes something else. Leave out trim_vocabulary=True."
        )
