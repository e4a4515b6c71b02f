"""Runs the user's functions on the traced model, and finds where its layers have the padding."""

from __future__ import annotations

import contextlib
import dataclasses
import itertools
from collections.abc import Mapping
from typing import Any

import torch
from torch.utils import _pytree as pytree

from ..._client.launcher import ConfigurationError
from ..._job import checks, training_check
from ..._job.outputs import agree
from ..._job.scoring import silent_metrics
from ..._supernet.recipe import as_number
from ..._supernet.split import Batch
from ..._supernet.totals import Numbers, Totals, differ
from ..distil.distillation import Goal, Part, Teacher
from . import padding
from .elastic import Elastic
from .network import Network
from .original import Original
from .tracing import Step

_BATCHES_WITH_PADDING = 8


@torch.no_grad()
def checked_goal(original: Original, elastic: Elastic) -> Goal:
    """Runs the user's functions on the traced model, and finds out whether its layers may leave out the padding."""
    goal, few = original.goal, original.checked_rows
    goal = dataclasses.replace(goal, padding=padding.with_decoder(goal.padding, elastic.program))
    teacher = Teacher(elastic.program, goal, original.device)
    turned = _turned_steps(original, teacher.network, goal.padding)
    goal = dataclasses.replace(goal, padding=dataclasses.replace(goal.padding, turned=turned))

    def measured(batch: Batch, skips: bool) -> tuple[Numbers, list[torch.Tensor]]:
        part = Part(teacher.network, dataclasses.replace(goal.padding, is_skipped=skips), batch)
        numbers = _numbers(goal, part, batch)
        [first, *_] = part.passes
        result = teacher.outputs(first.leaves, batch)
        return numbers, [rows for _, rows, _ in goal.comparison.pairs(result, result, first.masks)]

    [batch] = original.batches("valid", [0], few)
    try:
        measured(batch, skips=False)
    except Exception as error:
        raise ConfigurationError(
            f"loss, outputs or evaluate fails on the traced model with {error!r:.300}. "
            "They must call model(...) in the same way, and use none of its layers or other methods."
        ) from error
    if goal.has_loss:
        with torch.enable_grad():
            network = Network(elastic.program, elastic.program.tensors).eval().to(original.device)
            value = goal.task.loss(Part(network, goal.padding, batch), batch)
        if not getattr(value, "requires_grad", False) or value.numel() != 1:
            raise ConfigurationError(
                f"loss returned {value!r:.80}. It must return a tensor of one number, without .item() or .detach()."
            )
        with torch.enable_grad():
            training_check.require_own_weights(
                lambda: goal.task.loss(Part(network, goal.padding, batch), batch), [*network.parameters()], batch
            )
    if goal.has_loss or goal.task.evaluate:
        checks.warn_of_own_draws(
            lambda name: _numbers(goal, original.module, *original.batches(name, [0], few)), original.splits
        )
    padded = (
        step
        for step in range(_BATCHES_WITH_PADDING * bool(few))  # a cheap model would gain nothing
        for batch in original.batches("train", [step], few)
        if goal.padding.masks(original.call(batch), batch).have_padding
    )
    for step in itertools.islice(padded, 1):
        # Each reading of the batch seeds the generators alike.
        (numbers, rows), (others, fewer) = (
            measured(next(original.batches("train", [step], few)), skips) for skips in (False, True)
        )
        if agree(fewer, rows) and not any(differ(numbers[name], others.get(name), 1e-3) for name in numbers):
            return dataclasses.replace(goal, padding=dataclasses.replace(goal.padding, is_skipped=True))
    return goal


@torch.no_grad()
def unread_outputs(original: Original) -> dict[int, str]:
    """Returns the hidden states that are not compared, and on which no number of the user's functions depends.

    Each has its place among the tensors of the result, and its name.
    """
    goal, model, batch = original.goal, original.module, original.rows(2)
    names = [name for name, _ in padding.named(original.call(batch).repeat(model))]

    def numbers(spoiled: str | None) -> list[torch.Tensor]:
        def spoil(_: object, args: object, result: Any) -> Any:
            chosen = {id(tensor) for name, tensor in padding.named(result) if name == spoiled}
            return pytree.tree_map_only(torch.Tensor, lambda own: own * torch.nan if id(own) in chosen else own, result)

        with model.register_forward_hook(spoil):
            result = goal.comparison.read(model, batch) if goal.comparison.read else original.call(batch).repeat(model)
            found = goal.comparison.pairs(result, result, goal.padding.masks(original.call(batch), batch))
            own = [torch.nan if value is None else value for value in _numbers(goal, model, batch).values()]
            return [torch.tensor(own), *(rows for _, rows, _ in found)]

    def is_unread(name: str) -> bool:
        with contextlib.suppress(Exception):
            return agree(numbers(name), numbers(None))
        return False

    return {place: name for place, name in enumerate(names) if place and "hidden_state" in name and is_unread(name)}


def _turned_steps(original: Original, network: Network, rule: padding.Padding) -> frozenset[str]:
    """Returns the steps whose results begin with [tokens, rows]. A batch with other numbers of both shows them."""
    found = set()
    for count in 2, 3:
        call = original.call(batch := original.rows(count))
        if (shape := rule.masks(call, batch).shape) and shape[0] != shape[1]:

            def watch(step: Step, values: Mapping[str, Any], turned: torch.Size = shape[::-1]) -> None:
                if getattr(values[step.name], "shape", ())[:-1] == turned:
                    found.add(step.name)

            network.run(network.whole, call, watch=watch)
            break
    return frozenset(found)


def _numbers(goal: Goal, model: torch.nn.Module, batch: Batch) -> Numbers:
    """Returns the numbers of the user's functions on a few rows, which may lack a class that `evaluate` needs."""
    loss, others = goal.task.loss(model, batch), {}
    if goal.task.evaluate:
        with contextlib.suppress(ValueError, ZeroDivisionError), silent_metrics():
            others = Totals().add(goal.task.evaluate(model, batch)).numbers()
    return others | ({"loss": as_number(loss, "The result of loss")} if goal.has_loss else {})
