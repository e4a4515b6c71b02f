"""Keeps the layers usable that the traced call does not use, such as a second head."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Collection

from torch import nn

from ..._job.calls import Call
from ..._job.copies import member
from ..._job.outputs import outputs
from . import layers
from .elastic import Elastic


def possible_inputs(
    elastic: Elastic, model: nn.Module, copy: nn.Module, call: Call
) -> dict[tuple[str, int], list[str]]:
    """Returns the groups that have each input width of each unused layer, because no trace shows which one it reads.

    The experiments of expressible.py cover a layer that runs although its result is dropped, such as a pooler.

    Args:
        copy: the model as it was traced.
    """
    tensors = layers.untraced(model, elastic.program.tensors)
    unused = {name.rpartition(".")[0] for name in tensors}
    running = _running(copy, unused, call)
    outside_blocks = elastic.groups_in(frozenset(elastic.blocks)) if unused else []
    sizes = {group: elastic.sizes([group], None) for group in outside_blocks}
    found = {}
    for name, tensor in tensors.items():
        path = name.rpartition(".")[0]
        layer = member(model, path)
        is_standard = isinstance(layer, (nn.Linear, nn.modules.conv._ConvNd))
        if (is_standard and path in running) or _follows(model, path, unused):
            continue
        for width in [_input_width(layer)] if is_standard else tensor.shape:
            found[path or name, width] = [group for group, own in sizes.items() if width in own]
    return found


def keep_whole(elastic: Elastic, inputs: dict[tuple[str, int], list[str]]) -> None:
    """Leaves the possible inputs whole, unless the user's `keep` has named one of them."""
    named = set(elastic.whole.get("keep", ()))
    for (layer, _), groups in inputs.items():
        for group in groups if named.isdisjoint(groups) else ():
            if group in elastic.groups:
                elastic.leave_whole(group, f"the unused {layer} (delete it, or name the layer before it in keep)")


def _input_width(layer: nn.Module) -> int:
    return int(member(layer, "in_features") or member(layer, "in_channels"))


def _follows(model: nn.Module, path: str, unused: Collection[str]) -> bool:
    """Whether a layer reads another unused one, in a sequence."""
    parent, _, own = path.rpartition(".")
    if not isinstance(sequence := member(model, parent), nn.Sequential):
        return False
    names = [name for name, layer in sequence.named_children() if name == own or any(True for _ in layer.parameters())]
    before = names[: names.index(own)] if own in names else []
    return bool(before) and f"{parent}.{before[-1]}".lstrip(".") in unused


def _running(model: nn.Module, paths: Collection[str], call: Call) -> set[str]:
    found: set[str] = set()

    def record(path: str, *_: object) -> None:
        found.add(path)

    with contextlib.ExitStack() as hooks:
        for path in paths:
            hooks.enter_context(member(model, path).register_forward_pre_hook(functools.partial(record, path)))
        if paths:
            outputs(model, call)
    return found
