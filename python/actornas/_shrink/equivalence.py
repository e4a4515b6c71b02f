"""Sorts the channels of a traced model by importance, and checks that it still computes the same."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job.calls import Call
from .._job.outputs import agree, outputs
from .distillation import Part
from .elastic import Elastic, Shape
from .network import Network
from .tracing import Program

_SIZES = "Its code must take sizes from tensor.shape or tensor.size(), and not from len(tensor) or a constant."


def require_same(elastic: Elastic, examples: list[tuple[Call, list[Any]]]) -> None:
    """Checks the whole program against the model's outputs for some calls. The first has the traced sizes."""
    for call, expected in examples:
        try:
            is_same = agree(_run(elastic, elastic.program, elastic.full(), call), expected)
        except Exception as error:
            raise ConfigurationError(
                f"The traced model fails on a batch of another size, with {error!r:.200}. {_SIZES}"
            ) from error
        if not is_same and any(a.shape != b.shape for a, b in zip(call.tensors(), examples[0][0].tensors())):
            raise ConfigurationError(f"The traced model differs from the model on a batch of another size. {_SIZES}")
        if not is_same:
            raise ConfigurationError(
                "The traced model does not reproduce the model's output. In evaluation mode, the model must draw no "
                "random numbers, keep no state between calls, and compute only with PyTorch."
            )


def require_same_sizes(elastic: Elastic, model: Any, samples: Mapping[str, Call]) -> None:
    """Checks the whole program on batches of other sizes, each with its description."""
    for name, call in samples.items():
        try:
            require_same(elastic, [(call, outputs(model, call))])
        except ConfigurationError as error:
            raise ConfigurationError(
                f"The traced model differs from the model on a batch of {name}. Its code must take sizes from "
                "tensor.shape, without len(), int() or a loop over them. Otherwise pad or crop all batches to one size."
            ) from error


def orders(
    elastic: Elastic, loss: Callable[[Any, Any], Any], batches: Iterable[Any], example: tuple[Call, list[Any]]
) -> dict[str, list[int]]:
    """Returns the channels of each group by importance. A group whose order or width matters stays whole."""
    call, expected = example
    scores = _importance(elastic, loss, batches, call.tensors()[0].device)
    found = {group: score.argsort(descending=True, stable=True).tolist() for group, score in scores.items()}

    def works(groups: list[str]) -> bool:
        program = elastic.reordered({group: found[group] for group in groups})
        halved = Shape({**elastic.groups, **{group: (elastic.groups[group] + 1) // 2 for group in groups}})
        try:
            narrow = _run(elastic, program, halved, call)
            return agree(_run(elastic, program, elastic.full(), call), expected) and all(
                one.shape == other.shape for one, other in zip(narrow, expected)
            )
        except Exception:  # noqa: BLE001 - a wrong size may raise anything
            return False

    for group in failing(list(elastic.groups), works):
        elastic.leave_whole(group, "a failed check of their order or width")
    return found


def failing(groups: list[str], works: Callable[[list[str]], bool]) -> list[str]:
    """Returns the groups that fail a test of several at once."""
    if not groups or works(groups):
        return []
    return groups if len(groups) == 1 else failing(groups[::2], works) + failing(groups[1::2], works)


def _importance(
    elastic: Elastic, loss: Callable[[Any, Any], Any], batches: Iterable[Any], device: Any
) -> dict[str, Any]:
    """Estimates to first order how the loss changes without each channel (Molchanov et al., 2019)."""
    network = Network(elastic.program).eval().to(device)
    variant = elastic.variant(elastic.full())
    weights = {name: network.tensor(name) for name in variant.cuts if network.tensor(name).requires_grad}
    scores = {group: torch.zeros(size, device=device) for group, size in elastic.groups.items()}
    for batch in batches:
        value = loss(Part(network, variant), batch)
        if not getattr(value, "requires_grad", False) or value.numel() != 1:
            raise ConfigurationError(
                f"loss returned {value!r:.80}. It must return a tensor of one number, without .item() or .detach()."
            )
        gradients = torch.autograd.grad(value, list(weights.values()), allow_unused=True)
        for (name, weight), gradient in zip(weights.items(), gradients):
            if gradient is not None:
                for group, change in elastic.by_channel(name, weight.detach() * gradient.to_dense()):
                    scores[group] += change.square().nan_to_num(0, 0)
    return scores


@torch.no_grad()
def _run(elastic: Elastic, program: Program, shape: Shape, call: Call) -> list[Any]:
    network = Network(program).eval().to(call.tensors()[0].device)
    return [leaf for leaf in network.run(elastic.variant(shape), call) if torch.is_tensor(leaf)]
