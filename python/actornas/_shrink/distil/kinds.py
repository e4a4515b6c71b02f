"""Finds what an output is from the functions with which the user's loss reads it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from torch.overrides import TorchFunctionMode

from .distance import DIRECTIONS, LABELS, LOGITS, VALUES

_KINDS = {
    LOGITS: ("cross_entropy", "nll_loss", "log_softmax", "softmax", "logsumexp", "ctc_loss", "kl_div"),
    LABELS: ("binary_cross_entropy_with_logits", "sigmoid", "logsigmoid", "log_sigmoid"),
    DIRECTIONS: ("cosine_similarity", "cosine_embedding_loss", "normalize"),
}


class LossWatch(TorchFunctionMode):
    """Notes the functions of PyTorch that run after `begin`."""

    def __init__(self) -> None:
        super().__init__()
        self._names: set[str] = set()

    def begin(self) -> None:
        self._names.clear()

    def __torch_function__(
        self, function: Callable[..., object], types: object, args: Any = (), kwargs: Any = None
    ) -> object:
        self._names.add(getattr(function, "__name__", ""))
        return function(*args, **kwargs or {})

    def kind(self) -> str:
        """A contrastive loss normalizes its vectors before its softmax. A squared error suits any other output."""
        if not self._names - {"__get__", "__getitem__"}:  # the model has computed the loss itself
            return LOGITS
        found = (kind for kind in (DIRECTIONS, LOGITS, LABELS) if self._names.intersection(_KINDS[kind]))
        return next(found, VALUES)
