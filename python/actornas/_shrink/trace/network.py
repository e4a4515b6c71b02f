"""Runs a traced program, whole or on parts of its tensors."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from typing import Any

import torch
from torch.utils import _pytree as pytree

from ..._job.calls import Call
from ..._job.packing import RECURRENT, traced_as
from . import arithmetic
from .mappings import plain_call
from .padding import Masks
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

    def __init__(self, program: Program, shared: Container[str] = (), state: Container[str] = ()) -> None:
        """Copies the program's tensors.

        Args:
            shared: those that it takes without a copy.
            state: those that its state_dict has besides the parameters and the statistics.
        """
        super().__init__()
        self.has_fixed_statistics = False
        self.widens = bool(program.types)
        self._program = dataclasses.replace(program, tensors={})
        self.whole = Variant(program.steps, program.outputs, {name: [] for name in program.tensors})
        self._places: dict[str, tuple[dict[str, Any], str]] = {}
        statistics = {name for step in program.steps if step.target == BATCH_NORM for name in step.reads()}
        for name, tensor in program.tensors.items():
            *path, last = name.split(".")
            owner: Any = self
            for part in path:
                if part not in owner._modules:
                    owner._modules[part] = torch.nn.Module()
                owner = owner._modules[part]
            is_shared = name in shared and name not in statistics
            copy = tensor.detach() if is_shared else tensor.detach().clone(memory_format=torch.contiguous_format)
            if name in program.parameters:
                owner.register_parameter(last, torch.nn.Parameter(copy, name not in program.frozen))
            else:
                owner.register_buffer(last, copy, persistent=name in statistics or name in state)
            # Not the module, because a cycle of references would keep the tensors alive.
            self._places[name] = owner._parameters if name in program.parameters else owner._buffers, last
        for name, value in program.attributes.items():
            if not hasattr(self, name):
                setattr(self, name, value)

    @staticmethod
    def sharing(program: Program, device: Any = "cpu") -> Network:
        """Returns a network in evaluation mode that does not train. On the CPU, it needs no memory of its own."""
        return Network(program, program.tensors).eval().requires_grad_(False).to(device)

    def tensor(self, name: str) -> Any:
        table, key = self._places[name]
        return table[key]

    def forward(self, *args: Any, **kwargs: Any) -> Any:
        return self.result(self.run(self.whole, plain_call(args, kwargs)))

    def result(self, leaves: list[Any]) -> Any:
        return pytree.tree_unflatten(leaves, self._program.output_form)

    def run(
        self,
        variant: Variant,
        call: Call,
        fast: bool = False,
        masks: Masks | None = None,
        watch: Callable[[Step, Mapping[str, Any]], None] | None = None,
    ) -> list[Any]:
        """Returns the leaves of the result.

        Args:
            fast: whether the faster kernels may run, and images may lie in memory as suits the convolutions of a CPU.
            masks: if they allow it, linear layers leave out the padding.
            watch: sees each step with its arguments and its result, by name.
        """
        if not torch.compiler.is_compiling() and call.form() != self._program.form:
            raise ValueError(f"The model is called as {call.form()}, but was traced as {self._program.form}.")
        values = dict(zip(self._program.inputs, call.tensors()))
        values.update(self.cut(variant))
        for step, dead in zip(variant.steps, variant.last_uses):
            values[step.name] = self.apply_step(step, values, fast, masks)
            if watch:
                watch(step, values)
            for name in dead:
                del values[name]
        leaves = substitute(variant.outputs, values.__getitem__)
        return [leaf.contiguous() if fast and torch.is_tensor(leaf) else leaf for leaf in leaves]

    def apply_step(self, step: Step, values: Mapping[str, Any], fast: bool = False, masks: Masks | None = None) -> Any:
        args = substitute(step.args, values.__getitem__)
        is_linear = step.target == "aten.linear.default" and args[1].dim() == 2
        if is_linear and masks and masks.are_skipped and (real := masks.real(step.name, args[0])) is not None:
            return _linear_at(real, *args)
        if is_linear and fast and not step.kwargs:
            return arithmetic.linear(*args)
        if step.target == BATCH_NORM:
            inputs, weight, bias, mean, variance, _, epsilon = args
            # A last batch may have one row.
            has_statistics = self.training and not self.has_fixed_statistics and inputs.numel() > inputs.shape[1]
            return torch.nn.functional.batch_norm(inputs, mean, variance, weight, bias, has_statistics, 0.1, epsilon)
        if fast and step.target == "aten.conv2d.default" and args[0].dim() == 4 and args[0].is_cpu:
            args[:2] = _laid_out(*args[:4])
        if step.target in RECURRENT:
            args[2] = [weight.contiguous() for weight in args[2]]
            if torch.is_grad_enabled() and not torch.compiler.is_compiling():
                args[5:7] = 0.0, True  # no dropout, but training mode, without which cuDNN has no gradient
        kwargs = {key: substitute(one, values.__getitem__) for key, one in step.kwargs.items()}
        if "device" in kwargs:
            kwargs["device"] = self.tensor(next(iter(self._places))).device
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

    def part(self, variant: Variant) -> Program:
        """Returns the program of a variant. The tensors that it does not cut are those of this network."""
        tensors = {name: tensor.detach().contiguous() for name, tensor in self.cut(variant)}
        return dataclasses.replace(self._program, tensors=tensors, steps=variant.steps, outputs=variant.outputs)

    def extract(self, variant: Variant) -> Network:
        """Returns a network in evaluation mode that has only the variant's parts, and does not train."""
        part = self.part(variant)
        return Network(part, part.tensors).eval()


def _linear_at(real: Any, inputs: Any, weight: Any, bias: Any = None) -> Any:
    """Computes a linear layer for some of the flattened positions. The others get zeros."""
    rows = inputs.flatten(0, -2)
    found = arithmetic.linear(rows.index_select(0, real), weight, bias)
    return found.new_zeros(len(rows), len(weight)).index_copy_(0, real, found).view(*inputs.shape[:-1], -1)


def _laid_out(images: Any, weight: Any, bias: Any = None, stride: Sequence[int] = (1,)) -> list[Any]:
    # With channels last, oneDNN corrupts memory in the gradient of a strided 1 x 1 convolution of few channels.
    if weight.shape[2:] == (1, 1) and max(stride) > 1 and weight.shape[1] < 16:
        return [one.clone(memory_format=torch.contiguous_format) for one in (images, weight)]
    return [one.to(memory_format=torch.channels_last) for one in (images, weight)]


@functools.cache
def _function(target: Any) -> Any:
    if target == "aten.copy.default":  # an assignment to a slice. PyTorch has a gradient only for it in place
        return lambda place, values, *_: place.clone().copy_(values)
    return functools.reduce(getattr, target.split("."), torch.ops) if isinstance(target, str) else target
