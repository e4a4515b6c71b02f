"""The tokens of a tokenizer.json, and the same file with fewer of them."""

from __future__ import annotations

import functools
import importlib
import itertools
import json
import re
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from ..libraries import layout
from ..source import VOCABULARY, matching

WORDPIECE, UNIGRAM, BPE = "WordPiece", "Unigram", "BPE"
_BYTE = re.compile(r"<0x[0-9A-F]{2}>")


def obstacle(tokenizer: Any) -> str | None:
    """Says why a tokenizer cannot lose tokens, if it cannot."""
    if not hasattr(tokenizer, "backend_tokenizer"):
        return f"a {type(tokenizer).__name__} has no tokenizer.json"
    model = tokenizer.backend_tokenizer.model
    if (kind := type(model).__name__) not in (WORDPIECE, UNIGRAM, BPE):
        return f"its tokenizer is a {kind}, and no {WORDPIECE}, {UNIGRAM} or {BPE}"
    if kind == BPE and (model.end_of_word_suffix or model.continuing_subword_prefix):
        return "its BPE marks the parts of words with an affix"
    return None


class Pieces:
    """Knows each token by its number.

    Attributes:
        texts: that of each number, or an empty one.
        prefix: marks a token of WordPiece that continues a word.
        fixed: the added tokens, those of single bytes, and the unknown one. No word is made of them.
    """

    def __init__(self, tokenizer: Any) -> None:
        self._file: dict[str, Any] = json.loads(tokenizer.backend_tokenizer.to_str())
        model = self._model = self._file["model"]
        self.kind, self.prefix = model["type"], model.get("continuing_subword_prefix") or ""
        self.reads_bytes = "ByteLevel" in json.dumps(self._file["pre_tokenizer"])
        vocabulary, added = model["vocab"], {token["id"]: token["content"] for token in self._file["added_tokens"]}
        self._numbers = dict(zip(dict(vocabulary), itertools.count())) if self.kind == UNIGRAM else vocabulary
        texts = {number: text for text, number in self._numbers.items()} | added
        self.texts: list[str] = [texts.get(number, "") for number in range(max(texts) + 1)]
        unknown: set[Any] = {model.get("unk_id"), self._numbers.get(model.get("unk_token"))} - {None}
        self.fixed: set[int] = {*added, *unknown, *(n for n, text in texts.items() if _BYTE.fullmatch(text))}
        self.padding, self.pads_left = tokenizer.pad_token_id, tokenizer.padding_side == "left"
        self._ranks = {(left, right): rank for rank, (left, right) in enumerate(model.get("merges", ()))}

    @functools.cached_property
    def required(self) -> list[int]:
        """The tokens with which any text can be written that could be written before."""
        letters = {text for text in self._numbers if len(self.letters(text)) == 1}
        return [
            number
            for number, text in enumerate(self.texts)
            if number in self.fixed or text in letters or not letters.issuperset(self._spelled(text))
        ]

    def letters(self, text: str) -> str:
        return text.removeprefix(self.prefix) or text

    def _spelled(self, text: str) -> Iterable[str]:
        if not self.prefix:
            return text
        first = len(text) - len(self.letters(text)) + 1
        return [text[:first], *(self.prefix + letter for letter in text[first:])] if text else []

    def closed(self, numbers: Iterable[int]) -> Iterator[int]:
        """Yields each token once, after those through which BPE reaches it."""
        done: set[int] = set()
        for number in numbers:
            for own in () if number in done else (*self._steps(number), number):
                if own not in done:
                    done.add(own)
                    yield own

    def _steps(self, number: int) -> Iterator[int]:
        parts = [*self.texts[number]] if self._ranks and number not in self.fixed else []
        while ranks := [
            (self._ranks[pair], at) for at, pair in enumerate(itertools.pairwise(parts)) if pair in self._ranks
        ]:
            at = min(ranks)[1]
            parts[at : at + 2] = ["".join(parts[at : at + 2])]
            yield self._numbers[parts[at]]

    def file(self, kept: Sequence[int]) -> dict[str, Any]:
        """Returns the tokenizer.json of some tokens, which are in their order."""
        numbers, model = dict(zip(kept, itertools.count())), dict(self._model)
        if self.kind == UNIGRAM:
            model["vocab"] = [model["vocab"][number] for number in kept if number < len(model["vocab"])]
            model["unk_id"] = numbers.get(model["unk_id"])
        else:
            model["vocab"] = {text: numbers[number] for text, number in self._numbers.items() if number in numbers}
        if self._ranks:
            model["merges"] = [own for own in model["merges"] if all(t in model["vocab"] for t in (*own, "".join(own)))]
        return self._file | {
            "model": model,
            "added_tokens": [token | {"id": numbers[token["id"]]} for token in self._file["added_tokens"]],
            "post_processor": _renumbered(self._file["post_processor"], numbers),
            "padding": None,
            "truncation": None,
        }

    def model(self, kept: Sequence[int]) -> Any:
        """Returns what divides a word into some of the tokens."""
        return importlib.import_module("tokenizers").Tokenizer.from_str(json.dumps(self.file(kept))).model

    def tokenizer(self, original: Any, kept: Sequence[int]) -> Any:
        """Returns one of the original's class and with its settings."""
        with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
            original.save_pretrained(folder := Path(scratch))
            for name in matching([file.name for file in folder.iterdir()], VOCABULARY):
                (folder / name).unlink()
            layout.write(folder / "tokenizer.json", file := self.file(kept), is_large=True)
            layout.write(config := folder / "tokenizer_config.json", layout.renumbered(layout.read(config), file))
            sides = {name: getattr(original, name) for name in ("padding_side", "truncation_side")}
            return type(original).from_pretrained(folder, **sides)


def _renumbered(step: Any, numbers: dict[int, int]) -> Any:
    """Corrects the special tokens that a post-processor adds."""
    if step is None:
        return None
    changed = {name: [step[name][0], numbers[step[name][1]]] for name in ("cls", "sep") if name in step}
    special = {
        name: token | {"ids": [numbers[number] for number in token["ids"]]}
        for name, token in step.get("special_tokens", {}).items()
    }
    steps = [_renumbered(own, numbers) for own in step.get("processors", ())]
    return step | changed | {name: own for name, own in (("special_tokens", special), ("processors", steps)) if own}
