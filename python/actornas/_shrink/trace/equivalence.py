"""Checks that a traced model computes the same as the user's, also with its channels in another order."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._job.outputs import agree, outputs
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


def drop_fragile_groups(elastic: Elastic, call: Call, expected: list[Any]) -> None:
    """Leaves a group whole if the order or the number of its channels matters."""
    generator = torch.Generator().manual_seed(0)
    found = {group: torch.randperm(size, generator=generator).tolist() for group, size in elastic.groups.items()}

    def read(results: list[Any]) -> list[Any]:
        return [result for place, result in enumerate(results) if place not in elastic.unread]

    def works(groups: list[str]) -> bool:
        program = elastic.reordered({group: found[group] for group in groups})
        halved = Shape({**elastic.groups, **{group: (elastic.groups[group] + 1) // 2 for group in groups}})
        try:
            narrow = read(_run(elastic, program, halved, call))
            return agree(read(_run(elastic, program, elastic.full(), call)), read(expected)) and all(
                one.shape == other.shape for one, other in zip(narrow, read(expected))
            )
        except Exception:  # noqa: BLE001 - a wrong size may raise anything
            return False

    for group in failing(list(elastic.groups), works):
        elastic.leave_whole(group, "a failed check of their order or width")


def failing(groups: list[str], works: Callable[[list[str]], bool]) -> list[str]:
    """Returns the groups that fail a test of several at once."""
    if not groups or works(groups):
        return []
    return groups if len(groups) == 1 else failing(groups[::2], works) + failing(groups[1::2], works)


@torch.no_grad()
def _run(elastic: Elastic, program: Program, shape: Shape, call: Call) -> list[Any]:
    network = Network.sharing(program, call.tensors()[0].device)
    return [leaf for leaf in network.run(elastic.variant(shape), call) if torch.is_tensor(leaf)]
