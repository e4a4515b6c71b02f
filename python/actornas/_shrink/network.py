"""Runs a traced program, whole or on parts of its tensors."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import torch
from torch.utils import _pytree as pytree

from .._job.calls import Call
from .._job.packing import RECURRENT, traced_as
from .tracing import BATCH_NORM, Program, Step, names_in, substitute


@dataclasses.dataclass(frozen=True)
class Variant:
    """A smaller form of a program.

    Attributes:
        cuts: for each tensor that it uses, the dimensions that are narrower. Each has its length, or its indices.
    """

    steps: list[Step]
    outputs: list[Any]
    cuts: dict[str, list[tuple[int, int | list[int]]]]

    @functools.cached_property
    def last_uses(self) -> list[list[str]]:
        """For each step, the values that no later one needs."""
        last = {name: index for index, step in enumerate(self.steps) for name in step.reads()}
        for name in names_in(self.outputs):
            last.pop(name, None)
        ends: list[list[str]] = [[] for _ in self.steps]
        for name, index in last.items():
            ends[index].append(name)
        return ends


class Network(torch.nn.Module):
    """Has the tensors of a program under their names in the model. It is called like the model."""

    def __init__(self, program: Program) -> None:
        super().__init__()
        self._program = dataclasses.replace(program, tensors={})
        self._whole = Variant(program.steps, program.outputs, {name: [] for name in program.tensors})
        self._places: dict[str, tuple[dict[str, Any], str]] = {}
        statistics = {name for step in program.steps if step.target == BATCH_NORM for name in step.reads()}
        for name, tensor in program.tensors.items():
            *path, last = name.split(".")
            owner: Any = self
            for part in path:
                if part not in owner._modules:
                    owner._modules[part] = torch.nn.Module()
                owner = owner._modules[part]
            copy = tensor.detach().clone(memory_format=torch.contiguous_format)
            if name in program.parameters:
                owner.register_parameter(last, torch.nn.Parameter(copy, name not in program.frozen))
            else:
                owner.register_buffer(last, copy, persistent=name in statistics)
            # Not the module, because a cycle of references would keep the tensors alive.
            self._places[name] = owner._parameters if name in program.parameters else owner._buffers, last
        for name, value in program.attributes.items():
            if not hasattr(self, name):
                setattr(self, name, value)

    def tensor(self, name: str) -> Any:
        table, key = self._places[name]
        return table[key]

    def forward(self, *args: Any, **kwargs: Any) -> Any:
        return self.result(self.run(self._whole, Call(args, kwargs)))

    def run_whole(self, call: Call) -> list[Any]:
        return self.run(self._whole, call, fast=True)

    def result(self, leaves: list[Any]) -> Any:
        return pytree.tree_unflatten(leaves, self._program.output_form)

    def run(self, variant: Variant, call: Call, fast: bool = False) -> list[Any]:
        """Returns the leaves of the result.

        Args:
            fast: whether images may lie in memory as suits the convolutions of a CPU.
        """
        if not torch.compiler.is_compiling() and call.form() != self._program.form:
            raise ValueError(f"The model is called as {call.form()}, but was traced as {self._program.form}.")
        values = dict(zip(self._program.inputs, call.tensors()))
        values.update(self.cut(variant))
        for step, dead in zip(variant.steps, variant.last_uses):
            values[step.name] = self.apply_step(step, values, fast)
            for name in dead:
                del values[name]
        leaves = substitute(variant.outputs, values.__getitem__)
        return [leaf.contiguous() if fast and torch.is_tensor(leaf) else leaf for leaf in leaves]

    def apply_step(self, step: Step, values: Mapping[str, Any], fast: bool = False) -> Any:
        args = substitute(step.args, values.__getitem__)
        if step.target == BATCH_NORM:
            inputs, weight, bias, mean, variance, _, epsilon = args
            has_statistics = self.training and inputs.numel() > inputs.shape[1]  # a last batch may have one row
            return torch.nn.functional.batch_norm(inputs, mean, variance, weight, bias, has_statistics, 0.1, epsilon)
        if fast and step.target == "aten.conv2d.default" and args[0].dim() == 4 and args[0].is_cpu:
            args[:2] = _laid_out(*args[:4])
        if step.target in RECURRENT:
            args[2] = [weight.contiguous() for weight in args[2]]
            if torch.is_grad_enabled() and not torch.compiler.is_compiling():
                args[5:7] = 0.0, True  # no dropout, but training mode, without which cuDNN has no gradient
        kwargs = {key: substitute(one, values.__getitem__) for key, one in step.kwargs.items()}
        if "device" in kwargs:
            kwargs["device"] = next(self.parameters()).device
        return traced_as(_function(step.target))(*args, **kwargs)

    def cut(self, variant: Variant) -> Iterator[tuple[str, Any]]:
        """Yields the variant's part of each tensor, by name."""
        for name, cuts in variant.cuts.items():
            tensor = self.tensor(name)
            for dim, kept in cuts:
                if isinstance(kept, int):
                    tensor = tensor.narrow(dim, 0, kept)
                else:
                    tensor = tensor.index_select(dim, torch.tensor(kept, device=tensor.device))
            yield name, tensor

    def extract(self, variant: Variant) -> Network:
        """Returns a network in evaluation mode that has copies of only the variant's parts."""
        program = dataclasses.replace(
            self._program, tensors=dict(self.cut(variant)), steps=variant.steps, outputs=variant.outputs
        )
        return Network(program).eval()


def _laid_out(images: Any, weight: Any, bias: Any = None, stride: Sequence[int] = (1,)) -> list[Any]:
    # With channels last, oneDNN corrupts memory in the gradient of a strided 1 x 1 convolution of few channels.
    if weight.shape[2:] == (1, 1) and max(stride) > 1 and weight.shape[1] < 16:
        return [one.clone(memory_format=torch.contiguous_format) for one in (images, weight)]
    return [one.to(memory_format=torch.channels_last) for one in (images, weight)]


@functools.cache
def _function(target: Any) -> Any:
    return functools.reduce(getattr, target.split("."), torch.ops) if isinstance(target, str) else target
