"""Turns a module into a list of ATen operations, which needs none of the module's code."""

from __future__ import annotations

import contextlib
import dataclasses
import io
import operator
import os
import traceback
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import torch
from torch.export.graph_signature import InputKind, OutputKind
from torch.utils import _pytree as pytree

from ..._client.launcher import ConfigurationError
from ..._job import packing
from ..._job.calls import Call, calls_of
from ..._job.copies import identity_of
from .mappings import plain_call

BATCH_NORM = "batch_norm"
_PLAIN = (bool, int, float, str, type(None), torch.dtype)
# In evaluation mode, these return their first argument.
_IDENTITIES = {"aten.clone.default", "aten.alias.default", "aten.contiguous.default", "aten.dropout.default"}
_BATCH_NORMS = {"aten._native_batch_norm_legit_no_training.default", "aten._batch_norm_no_update.default"}
# A view depends on how its tensor lies in memory, which changes with slices.
_VIEWS = {"aten.view.default", "aten._unsafe_view.default"}


@dataclasses.dataclass(frozen=True)
class Ref:
    """An argument that is an input, a tensor of the model, or the result of a step."""

    name: str


@dataclasses.dataclass(frozen=True)
class Step:
    """One operation. Its target is a function, BATCH_NORM, or a name such as `aten.linear.default`."""

    name: str
    target: Any
    args: tuple[Any, ...]
    kwargs: dict[str, Any]

    @property
    def kind(self) -> str:
        """A short name, such as `linear`."""
        return str(self.target.split(".")[-2:][0] if isinstance(self.target, str) else self.target.__name__)

    def reads(self) -> list[str]:
        return list(names_in([*self.args, *self.kwargs.values()]))


@dataclasses.dataclass(frozen=True)
class Program:
    """A traced model.

    Attributes:
        tensors: its parameters, buffers and constants, by their names in the model. No step has such a name.
        outputs: the leaves of its result.
        dynamic: for each input, the dimensions whose size may vary.
        attributes: the model's plain attributes, such as `config`.
        frozen: the parameters that do not train.
        types: the tensors that have 16 bits in the user's model, each with the name of that type. Here they have 32.
    """

    form: str
    inputs: list[str]
    dynamic: list[set[int]]
    tensors: dict[str, Any]
    parameters: frozenset[str]
    steps: list[Step]
    outputs: list[Any]
    output_form: Any
    attributes: dict[str, Any]
    frozen: frozenset[str] = frozenset()
    types: Mapping[str, str] | None = None


def names_in(value: Any) -> Iterator[str]:
    if isinstance(value, Ref):
        yield value.name
    elif isinstance(value, (list, tuple)):
        for part in value:
            yield from names_in(part)


def substitute(value: Any, lookup: Callable[[str], Any]) -> Any:
    """Replaces each Ref in an argument."""
    if type(value) is Ref:
        return lookup(value.name)
    return [substitute(part, lookup) for part in value] if isinstance(value, (list, tuple)) else value


def needed(steps: Sequence[Step], outputs: list[Any]) -> tuple[list[Step], set[str]]:
    """Returns the steps that the outputs depend on, and all names that they depend on."""
    names = set(names_in(outputs))
    for step in reversed(steps):
        if step.name in names:
            names.update(step.reads())
    return [step for step in steps if step.name in names], names


class _Called(BaseException):
    """Ends a user's function when it calls the model. It passes any `except Exception` there."""


def _stop(*_: Any) -> None:
    raise _Called


def call_of(model: Any, function: Callable[[Any, Any], Any], batch: Any) -> Call:
    """Returns the arguments with which a user's function calls the model. The model does not run."""
    with (
        calls_of(model) as calls,
        model.register_forward_pre_hook(_stop),
        torch.no_grad(),
        contextlib.suppress(_Called),
    ):
        function(model, batch)
    if not calls:
        raise ConfigurationError(
            "loss or outputs does not call model(...). Only that call is traced, and no other method."
        )
    call = dataclasses.replace(plain_call(calls[0].args, calls[0].kwargs), autocast=calls[0].autocast)
    for leaf in pytree.tree_leaves((call.args, call.kwargs), packing.is_sequence):
        if not torch.is_tensor(leaf) and not isinstance(leaf, _PLAIN):
            raise ConfigurationError(
                f"The model is called with a {type(leaf).__name__}. "
                "A traced model takes tensors, plain values, and tuples, lists or dicts of them."
            )
    return call


class _Flat(torch.nn.Module):
    """Takes and returns only tensors."""

    def __init__(self, model: Any, call: Call) -> None:
        super().__init__()
        self.model = model
        leaves, form = call.leaves()
        self._build: Callable[[Iterator[Any]], Any] = lambda given: pytree.tree_unflatten(
            [next(given) if torch.is_tensor(leaf) else leaf for leaf in leaves], form
        )

    def result(self, tensors: Sequence[Any]) -> Any:
        args, kwargs = self._build(iter(tensors))
        return self.model(*args, **kwargs)

    def forward(self, tensors: list[Any]) -> list[Any]:
        with packing.StandIns():
            return [leaf for leaf in pytree.tree_leaves(self.result(tensors)) if torch.is_tensor(leaf)]


def trace(model: Any, calls: list[Call]) -> Program:
    """Traces a model on the CPU. Rows and tokens stay variable, and so do the sizes that differ between the calls."""
    first = calls[0].each(torch.Tensor.cpu)
    packing.drop_checks(model)
    flat, example = _Flat(model, first), [one.clone() for one in first.tensors()]
    with torch.no_grad():
        leaves, output_form = pytree.tree_flatten(flat.result(example), packing.is_sequence)
    for leaf in leaves:
        if not torch.is_tensor(leaf) and not isinstance(leaf, _PLAIN):
            raise ConfigurationError(
                f"The model returns a {type(leaf).__name__}. A traced model returns tensors, or tuples, lists or dicts "
                "of them. If that is a cache, call the model with use_cache=False."
            )
    varying = [
        {dim for dim, sizes in enumerate(zip(*(one.shape for one in versions))) if len(set(sizes)) > 1}
        for versions in zip(*(call.tensors() for call in calls))
    ]
    dynamic = [
        dims | set(range(one.dim())[: 1 if one.is_floating_point() else None]) for one, dims in zip(example, varying)
    ]
    try:
        exported = _export(flat, example, dynamic)
    except ConfigurationError:
        if dynamic == varying:
            raise
        dynamic = varying
        exported = _export(flat, example, dynamic)
    inputs, tensors, parameters, values = _placeholders(exported)
    steps = _steps(exported, values)
    results = zip(exported.graph_signature.output_specs, exported.graph.output_node().args[0])
    found = (values[node] for spec, node in results if spec.kind == OutputKind.USER_OUTPUT)
    outputs = [next(found) if torch.is_tensor(leaf) else leaf for leaf in leaves]
    steps, used = needed(steps, outputs)
    attributes = {
        name: value
        for name, value in vars(model).items()
        if name == "config" or (isinstance(value, _PLAIN) and not name.startswith("_") and name != "training")
    }
    tensors = {name: tensor for name, tensor in tensors.items() if name in used}
    return Program(first.form(), inputs, dynamic, tensors, parameters, steps, outputs, output_form, attributes)


def _export(flat: _Flat, example: list[Any], dynamic: list[set[int]]) -> Any:
    shapes = [dict.fromkeys(dims, torch.export.Dim.AUTO) for dims in dynamic]
    try:
        # After a failure, PyTorch prints its whole graph.
        with warnings.catch_warnings(), contextlib.redirect_stderr(io.StringIO()):
            warnings.simplefilter("ignore")
            exported = torch.export.export(flat, (example,), dynamic_shapes=(shapes,), strict=False)
            # The empty table removes operations in place, and decomposes no others.
            return packing.with_real_operations(exported.run_decompositions({}))
    except Exception as error:
        raise ConfigurationError(f"torch.export cannot trace the model: {_reason(error)}") from error


def _reason(error: Exception) -> str:
    first = str(error).strip().partition("\n")[0][:300]
    if "DataDependent" in type(error).__name__:
        first = "its Python code depends on the value of a tensor"
    libraries = tuple(os.path.dirname(file) + os.sep for file in (torch.__file__, __file__, packing.__file__))
    users = [one for one in traceback.extract_tb(error.__traceback__) if not one.filename.startswith(libraries)]
    return first + "".join(f' (File "{one.filename}", line {one.lineno}: {one.line})' for one in users[-1:])


def _placeholders(exported: Any) -> tuple[list[str], dict[str, Any], frozenset[str], dict[Any, Any]]:
    """Returns the inputs, the tensors, the names of the parameters, and the Ref of each node so far."""
    inputs, parameters, values = [], set(), {}
    tensors: dict[str, Any] = {}
    first: dict[Any, str] = {}
    stored = {**exported.constants, **exported.state_dict}
    for spec, node in zip(exported.graph_signature.input_specs, exported.graph.find_nodes(op="placeholder")):
        if spec.kind == InputKind.USER_INPUT:
            name = "%" + node.name
            inputs.append(name)
        elif torch.is_tensor(tensor := stored.get(spec.target)):
            is_attribute = spec.target.startswith("model.") and "lifted_tensor" not in spec.target
            own = spec.target.removeprefix("model.") if is_attribute else node.name
            name = first.setdefault(identity_of(tensor), own)  # tied weights are one
            tensors.setdefault(name, tensor.detach())
            if spec.kind == InputKind.PARAMETER and tensor.is_floating_point():
                parameters.add(name)
        else:
            raise ConfigurationError(f"The model has the object {node.name}, which is no tensor, so it cannot shrink.")
        values[node] = Ref(name)
    return inputs, tensors, frozenset(parameters), values


def _steps(exported: Any, values: dict[Any, Any]) -> list[Step]:
    def converted(value: Any) -> Any:
        if isinstance(value, (list, tuple)):
            return [converted(part) for part in value]
        return values[value] if isinstance(value, torch.fx.Node) else value

    steps = []
    for node in exported.graph.nodes:
        if node.op == "get_attr":
            raise ConfigurationError("The model has control flow such as torch.cond or autocast, so it cannot shrink.")
        if node.op != "call_function":
            continue
        target = str(node.target) if isinstance(node.target, torch._ops.OpOverload) else node.target
        args = tuple(converted(node.args))
        is_normalized = target is operator.getitem and str(node.args[0].target) in _BATCH_NORMS
        if is_normalized or (target in _IDENTITIES and not (target == "aten.dropout.default" and args[2])):
            values[node] = args[0]
            continue
        if isinstance(target, str) and "embedding" in target:  # neither slices nor AdamW take sparse gradients
            named = zip(node.target._schema.arguments, args)
            args = tuple(False if own.name == "sparse" else one for own, one in named)
        target = BATCH_NORM if target in _BATCH_NORMS else "aten.reshape.default" if target in _VIEWS else target
        values[node] = Ref("%" + node.name)
        steps.append(Step("%" + node.name, target, args, {key: converted(one) for key, one in node.kwargs.items()}))
    return steps
