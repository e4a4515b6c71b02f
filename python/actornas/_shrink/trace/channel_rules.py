"""Says for each ATen operation which dimensions of its tensors have the same channels."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import torch

from ..._job.packing import PACKED_RECURRENT, RECURRENT
from .dimensions import Dim
from .tracing import BATCH_NORM, Step

Dims = list[Dim]

# PyTorch's own tag for pointwise operations misses these.
_POINTWISE = {
    *("_to_copy", "to", "type_as", "detach", "clone", "lift_fresh_copy", "zeros_like", "ones_like", "full_like"),
    *("hardswish", "hardsigmoid", "hardtanh", "relu6", "gelu", "silu", "mish", "elu", "selu", "celu", "leaky_relu"),
    *("softplus", "log_sigmoid", "threshold", "where", "masked_fill", "square", "__and__", "__or__", "feature_dropout"),
}
_REDUCTIONS = {"mean", "sum", "amax", "amin", "var", "std", "logsumexp", "linalg_vector_norm"}
_ALONG_ONE = {"softmax", "log_softmax", "_softmax", "_log_softmax", "cumsum", "slice", "narrow", "select", "unbind"}
_SPLITS = {"split", "split_with_sizes"}
_RESHAPES = {"reshape", "flatten", "unflatten", "squeeze", "unsqueeze"}
_FILLED = {"zeros", "ones", "full", "empty", "new_zeros", "new_ones", "new_full", "new_empty"}
_CELLS = {"lstm_cell", "gru_cell", "rnn_tanh_cell", "rnn_relu_cell"}


@dataclasses.dataclass(frozen=True)
class Traced:
    """A tensor while the rules run."""

    dims: Dims


@dataclasses.dataclass
class Effects:
    """What a rule has learned about a step, besides the unified dimensions.

    Attributes:
        summed: the dimensions over which it adds products. Its FLOPs grow with them, and with its result.
        matrices: the weights among which its FLOPs are divided instead, in proportion to their sizes.
        sizes: the arguments that name sizes, each with the dimension of its value, or of each of its entries.
    """

    summed: Dims = dataclasses.field(default_factory=list)
    matrices: list[Dims] = dataclasses.field(default_factory=list)
    sizes: dict[str, Dim | Dims] = dataclasses.field(default_factory=dict)


class _Unknown(Exception):
    """A rule does not cover these arguments."""


def argument_names(step: Step) -> list[str]:
    if step.target == BATCH_NORM:
        return ["input", "weight", "bias", "running_mean", "running_var", "momentum", "eps"]
    return [one.name for one in _operation(step)._schema.arguments]


def _operation(step: Step) -> Any:
    space, name, overload = step.target.split(".")
    return getattr(getattr(getattr(torch.ops, space), name), overload)


def apply(step: Step, args: list[Any], kwargs: dict[str, Any], result: Any) -> Effects:
    """Unifies the dimensions of a step. Its tensors are given as Traced. What it does not understand stays whole."""
    rule = _Rule(step, args, kwargs, result)
    try:
        rule.find()()
    except _Unknown:
        for tensor in _tensors([args, list(kwargs.values()), result]):
            rule.lock(tensor.dims)
        return Effects()
    return rule.effects


def _tensors(value: Any) -> Iterator[Traced]:
    if isinstance(value, Traced):
        yield value
    elif isinstance(value, (list, tuple)):
        for part in value:
            yield from _tensors(part)


def _unify(first: Iterable[Dim], second: Iterable[Dim]) -> None:
    for one, other in zip(first, second):
        one.unify(other)


def _broadcast(inputs: Sequence[Dim], result: Sequence[Dim]) -> None:
    for one, other in zip(reversed(inputs), reversed(result)):
        if one.size == other.size:
            one.unify(other)


def _without(dims: Dims, places: Iterable[int]) -> Dims:
    left_out = {place % len(dims) for place in places}
    return [dim for place, dim in enumerate(dims) if place not in left_out]


def _repeated(dim: Dim, count: int) -> Dim:
    """Returns a dimension that has some copies of another one, one after the other."""
    return Dim(count * dim.size, [(dim, 1)] * count)


class _Rule:
    """One step. `x` and `y` are the dimensions of its first tensor and of its result."""

    def __init__(self, step: Step, args: list[Any], kwargs: dict[str, Any], result: Any) -> None:
        self.effects = Effects()
        self._step, self._args, self._result = step, args, result
        self._named = dict(kwargs)
        if isinstance(step.target, str):
            if step.target != BATCH_NORM:
                self._named = {one.name: one.default_value for one in _operation(step)._schema.arguments} | kwargs
            self._named.update(zip(argument_names(step), args))
        self.x = next((tensor.dims for tensor in _tensors(args)), [])
        self.y = result.dims if isinstance(result, Traced) else []

    def lock(self, dims: Iterable[Dim]) -> None:
        for dim in dims:
            dim.lock(self._step.kind)

    def find(self) -> Callable[[], None]:
        step, kind = self._step, self._step.kind
        if not isinstance(step.target, str) or not (step.target.startswith("aten.") or step.target == BATCH_NORM):
            raise _Unknown
        by_target = {
            **dict.fromkeys(RECURRENT | PACKED_RECURRENT, self._recurrent),
            "aten._pack_padded_sequence.default": lambda: self._trailing(len(self.x) - 2),
            "aten._pad_packed_sequence.default": lambda: self._trailing(len(self.x) - 1),
            "aten.embedding_bag.default": lambda: self._trailing(1),
            "aten.embedding_bag.padding_idx": lambda: self._trailing(1),
            "aten.max.dim": self._along_one,
            "aten.min.dim": self._along_one,
        }
        if step.target in by_target:
            return by_target[step.target]
        if kind in _CELLS:
            return self._cell
        if kind in _FILLED:
            return lambda: self.effects.sizes.update(size=self.y)
        if kind in _SPLITS or kind in _ALONG_ONE:
            return self._along_one
        if kind == "sym_size":
            return lambda: self.lock([self.x[self._args[1]]])
        if not isinstance(self._result, Traced):
            raise _Unknown
        if own := getattr(self, "_rule_" + re.sub(r"(_transpose)?\dd$", "", kind), None):
            return own  # type: ignore[no-any-return]
        if kind in _POINTWISE or torch.Tag.pointwise in _operation(step).tags:
            return self._pointwise
        if kind in _RESHAPES:
            return self._reshape
        if kind in _REDUCTIONS:
            return self._reduce
        if re.fullmatch(r"(_?adaptive_)?(avg|max)_pool\dd|upsample_\w+\dd", kind):
            return lambda: self._leading(len(self.x) - int(kind[-2]))
        raise _Unknown

    def _pointwise(self) -> None:
        for tensor in _tensors(list(self._named.values())):
            _broadcast(tensor.dims, self.y)

    def _leading(self, count: int) -> None:
        _unify(self.x[:count], self.y[:count])
        self.lock(self.x[count:] + self.y[count:])

    def _vectors(self, channels: Dim, *names: str) -> None:
        for name in names:
            if (tensor := self._named.get(name)) is not None:
                _broadcast(tensor.dims, [channels])

    # ---- layers

    def _rule_conv(self) -> None:
        weight, groups = self._named["weight"].dims, self._named["groups"]
        place = len(self.x) - len(weight) + 1
        inputs, outputs = self.x[place], self.y[place]
        _unify(self.x[:place], self.y)
        for dim in (*self.x[place + 1 :], *self.y[place + 1 :], *weight[2:]):
            dim.lock()
        self._vectors(outputs, "bias")
        if groups == 1:
            _unify([inputs, outputs] if "transpose" in self._step.kind else [outputs, inputs], weight)
            self.effects.summed = [inputs]
        elif "transpose" not in self._step.kind:
            # Whole groups go. A depthwise convolution has one channel in each.
            count = Dim(groups)
            for dim in inputs, outputs, weight[0]:
                dim.unify(Dim(dim.size, [(count, dim.size // groups)]))
            weight[1].lock()
            self.effects.sizes = {"groups": count}
        else:
            raise _Unknown

    def _rule_linear(self) -> None:
        if len(weight := self._named["weight"].dims) != 2:
            raise _Unknown
        _unify([*self.x, self.y[-1]], [*self.y[:-1], weight[1], weight[0]])
        self._vectors(self.y[-1], "bias")
        self.effects.summed = [self.x[-1]]

    def _rule_matmul(self) -> None:
        left, right = (tensor.dims for tensor in self._args[-2:])
        if min(len(left), len(right)) < 2:
            raise _Unknown
        _unify([left[-1], left[-2], right[-1]], [right[-2], self.y[-2], self.y[-1]])
        for dims in left, right:
            _broadcast(dims[:-2], self.y[:-2])
        for added in self._args[:-2]:
            _broadcast(added.dims, self.y)
        self.effects.summed = [left[-1]]

    _rule_mm = _rule_bmm = _rule_addmm = _rule_baddbmm = _rule_matmul

    def _rule_embedding(self) -> None:
        self.x[0].lock()
        _unify([*self._args[1].dims, self.x[1]], self.y)

    def _rule_batch_norm(self) -> None:
        _unify(self.x, self.y)
        self._vectors(self.x[min(1, len(self.x) - 1)], "weight", "bias", "running_mean", "running_var")

    _rule_instance_norm = _rule_prelu = _rule_batch_norm

    def _rule_group_norm(self) -> None:
        self._rule_batch_norm()
        if (groups := self._named["num_groups"]) > 1:
            count = self.effects.sizes["num_groups"] = Dim(groups)
            self.x[1].unify(Dim(self.x[1].size, [(count, self.x[1].size // groups)]))

    def _rule_layer_norm(self) -> None:
        self._pointwise()
        self.effects.sizes = {"normalized_shape": self.x[-len(self._named["normalized_shape"]) :]}

    _rule_rms_norm = _rule_layer_norm

    def _rule_scaled_dot_product_attention(self) -> None:
        query, key, value = (tensor.dims for tensor in self._args[:3])
        _unify([*query[:-1], value[-1]], self.y)
        for dims in key, value:
            _broadcast(dims[:-2], self.y[:-2])
            if len(dims) > 2 and 1 < dims[-3].size < query[-3].size:  # several query heads share a key
                query[-3].unify(Dim(query[-3].size, [(dims[-3], query[-3].size // dims[-3].size)]))
        if (mask := self._named["attn_mask"]) is not None:
            _broadcast(mask.dims, [*query[:-1], key[-2]])
        self.lock([query[-1], *key[-2:], *value[-2:]])

    def _rule_pixel_shuffle(self) -> None:
        many, few = sorted((self.x[-3], self.y[-3]), key=lambda dim: -dim.size)
        many.unify(Dim(many.size, [(few, many.size // few.size)]))
        _unify(self.x[:-3], self.y)
        for dim in *self.x[-2:], *self.y[-2:]:
            dim.lock()

    _rule_pixel_unshuffle = _rule_pixel_shuffle

    def _rule__weight_norm(self) -> None:
        self._pointwise()

    # ---- shapes

    def _reshape(self) -> None:
        before, after = ([dim for dim in dims if dim.size != 1] for dims in (self.x, self.y))
        if any(dim.size == 0 for dim in before):
            raise _Unknown
        while before:
            # Within a run of dimensions that are merged or split, only the outermost can shrink.
            first, second = self._outermost(before, after)
            sizes = [first.size, second.size]
            while sizes[0] != sizes[1]:
                side = sizes.index(min(sizes))
                inner = (before, after)[side].pop(0)
                self.lock([inner])
                sizes[side] *= inner.size
            small, large = sorted((first, second), key=lambda dim: dim.size)
            if large.size % small.size:
                self.lock([first, second])
            else:
                large.unify(Dim(large.size, [(small, large.size // small.size)]))
        if self._step.kind == "reshape":
            self.effects.sizes = {"shape": self.y}
        elif self._step.kind == "unflatten":
            start = self._named["dim"] % len(self.x)
            self.effects.sizes = {"sizes": self.y[start : start + len(self._named["sizes"])]}

    def _outermost(self, before: Dims, after: Dims) -> tuple[Dim, Dim]:
        """Queries, keys and values of one layer, as in view(rows, places, 3, heads, -1), lose the same heads."""
        if len(before) == 1 and len(after) == 3 and after[0].size <= 3:
            count = after.pop(0)
            self.lock([count])
            part = Dim(before[0].size // count.size)
            before.pop().unify(_repeated(part, count.size))
            return part, after.pop(0)
        return before.pop(0), after.pop(0)

    def _rule_expand(self) -> None:
        _broadcast(self.x, self.y)
        self.effects.sizes = {"size": self.y}

    def _rule_repeat(self) -> None:
        for before, after in zip(reversed(self.x), reversed(self.y)):
            if before.size == after.size:
                before.unify(after)
            else:
                self.lock([before, after])
        self.lock(self.y[: len(self.y) - len(self.x)])

    def _rule_permute(self) -> None:
        _unify([self.x[place] for place in self._named["dims"]], self.y)

    def _rule_transpose(self) -> None:
        dims, one, other = list(self.x), self._named["dim0"], self._named["dim1"]
        dims[one], dims[other] = dims[other], dims[one]
        _unify(dims, self.y)

    def _rule_t(self) -> None:
        _unify(reversed(self.x), self.y)

    _rule_numpy_T = _rule_t

    def _rule_pad(self) -> None:
        amounts = self._named["pad"]
        self._leading(len(self.x) - max((place // 2 + 1 for place, one in enumerate(amounts) if one != 0), default=0))

    _rule_constant_pad_nd = _rule_pad

    def _rule_roll(self) -> None:
        places = self._named["dims"] or range(len(self.x))
        _unify(self.x, self.y)
        self.lock(self.x[place] for place in places)

    _rule_flip = _rule_roll

    def _rule_cat(self) -> None:
        place = self._named["dim"]
        inputs = [tensor.dims for tensor in self._args[0] if len(tensor.dims) == len(self.y)]
        for dims in inputs:
            _unify(_without(dims, [place]), _without(self.y, [place]))
        self.y[place].unify(Dim(self.y[place].size, [(dims[place], 1) for dims in inputs if dims[place].size]))

    def _rule_stack(self) -> None:
        self.lock([self.y[self._named["dim"]]])
        for tensor in self._args[0]:
            _unify(tensor.dims, _without(self.y, [self._named["dim"]]))

    def _reduce(self) -> None:
        places = self._named.get("dim") or range(len(self.x))
        if self.x:
            _unify(_without(self.x, places), _without(self.y, places) if len(self.y) == len(self.x) else self.y)

    def _along_one(self) -> None:
        if not self.x:
            raise _Unknown
        place, end = self._named["dim"], self._named.get("end")
        if self._step.kind == "slice" and self.y[place].size == self.x[place].size and (end is None or end >= 2**62):
            _unify(self.x, self.y)
            return
        results = [tensor.dims for tensor in _tensors(self._result)]
        for dims in results:
            _unify(_without(self.x, [place]), _without(dims, [place]) if len(dims) == len(self.x) else dims)
        pieces = [dims[place] for dims in results if len(dims) == len(self.x)]
        if self._step.kind not in _SPLITS:
            self.lock([self.x[place], *pieces])
            return
        if self._step.kind == "split_with_sizes":
            self.effects.sizes = {"split_sizes": pieces}
        elif pieces[0].size == pieces[-1].size:
            # The halves of a gated layer stay equal if they lose the same channels.
            _unify(pieces, pieces[1:])
            self.effects.sizes = {"split_size": pieces[0]}
        else:
            self.lock(pieces)
        self.x[place].unify(Dim(self.x[place].size, [(piece, 1) for piece in pieces if piece.size]))

    # ---- recurrent layers

    def _recurrent(self) -> None:
        named, (output, *states) = self._named, _tensors(self._result)
        weights = [tensor.dims for tensor in named["params"]]
        count, directions = 4 if named["has_biases"] else 2, 2 if named["bidirectional"] else 1
        if len(weights) != count * directions * named["num_layers"]:  # it has projections
            raise _Unknown
        units = weights[1][1]
        for layer, start in enumerate(range(0, len(weights), count)):
            inputs = self.x[-1] if layer < directions else _repeated(units, directions)
            self._gates(inputs, units, weights[start : start + count])
        _unify([*self.x[:-1], _repeated(units, directions)], output.dims)
        for state in *_tensors(named["hx"]), *states:
            state.dims[-1].unify(units)
            self.lock(state.dims[:-1])
        self.lock(self.x[:-1])

    def _cell(self) -> None:
        weights = [tensor.dims for tensor in _tensors([self._named[one] for one in ("w_ih", "w_hh", "b_ih", "b_hh")])]
        self._gates(self.x[-1], weights[1][1], weights)
        for state in _tensors([self._named["hx"], self._result]):
            _unify(state.dims, [*self.x[:-1], weights[1][1]])

    def _gates(self, inputs: Dim, units: Dim, weights: list[Dims]) -> None:
        """Unifies the matrices for the input and for the state, and then any biases."""
        _unify([inputs, units], [weights[0][1], weights[1][1]])
        for dims in weights:
            dims[0].unify(_repeated(units, dims[0].size // units.size))
        self.effects.matrices += weights[:2]

    # ---- operations that pick rows, and leave their channels

    def _trailing(self, count: int) -> None:
        """The first tensor and the first result share their last dimensions. All others stay whole."""
        (first, *arguments), (result, *others) = _tensors(self._args), _tensors(self._result)
        start, result_start = len(first.dims) - count, len(result.dims) - count
        _unify(first.dims[start:], result.dims[result_start:])
        for dim in first.dims[:start]:
            dim.lock("" if self._step.kind == "embedding_bag" else self._step.kind)
        for dims in result.dims[:result_start], *(tensor.dims for tensor in (*arguments, *others)):
            self.lock(dims)

    def _rule_index(self) -> None:
        # A mask covers as many dimensions as it has, but the rules know no types.
        covered = sum(1 if one is None else max(1, len(one.dims)) for one in self._named["indices"])
        self._trailing(max(0, len(self.x) - covered))

    def _rule_index_select(self) -> None:
        self._along_one()
        self.lock(self._named["index"].dims)

    def _rule_gather(self) -> None:
        changed = (place for place, dim in enumerate(self.x) if dim.size != self.y[place].size)
        if any(place != self._named["dim"] % len(self.x) for place in changed):
            raise _Unknown
        self._along_one()
        _unify(self._named["index"].dims, self.y)
