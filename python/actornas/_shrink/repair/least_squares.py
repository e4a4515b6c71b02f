"""Orders the channels of each group, and fits the layers that read them to any width, by least squares.

A layer with the weights W reads inputs with the covariance S. If only the inputs K remain, then

    W' = W S[:, K] S[K, K]^-1

gives the outputs that are closest to the original's. The order is that of the optimal brain surgeon (Hassibi and
Stork, 1993), which removes the channels whose absence this fit makes up for best. It weighs a layer's errors by
their effect on the model's outputs, and so also estimates how much each width of a group harms them.
"""

from __future__ import annotations

import dataclasses
import functools
import math
from collections.abc import Callable, Hashable, Iterable, Mapping

import torch

from ..._supernet.split import Batch
from ..trace.elastic import Elastic, Layout, Shape
from ..trace.network import Network
from ..trace.tracing import Program
from .calibration import Moments, Reader

# The ridge is a share of each input's variance. It grows if there are few samples for each input.
_LEAST_RIDGE, _RIDGE_PER_INPUT_AND_SAMPLE = 0.003, 0.1
# An input that hardly varies in the calibration may do so later.
_FLOOR = 0.1
# Each round removes this share of the remaining channels.
_REMOVED = 1 / 10
# The gradients of a few rows miss some directions that matter.
_RIDGE_OF_GRADIENTS = 0.1


@dataclasses.dataclass(frozen=True)
class _Fit:
    """The inputs of a reader.

    Attributes:
        products: their covariance with a ridge. Without an offset, the means of their products replace it.
    """

    reader: Reader
    mean: torch.Tensor
    products: torch.Tensor

    @staticmethod
    def of(reader: Reader, moments: Moments) -> _Fit:
        """Takes over the memory of the moments."""
        moments.finish()
        products, mean = moments.covariance, moments.mean
        variances = products.diagonal().clamp(min=0)
        ridge = max(_LEAST_RIDGE, _RIDGE_PER_INPUT_AND_SAMPLE * len(mean) / moments.count)
        added = ridge * (variances + _FLOOR * variances.median()) + 1e-5 * mean.square() + 1e-12
        if reader.offset is None:
            products.addr_(mean, mean)
        products.diagonal().add_(added)
        return _Fit(reader, mean, products)

    def weights(
        self, weight: torch.Tensor, cuts: Mapping[int, int | list[int]], known: Known
    ) -> tuple[torch.Tensor, torch.Tensor]:
        """Returns the weights for the channels that remain, and the mean that the outputs then lack."""
        reader, device = self.reader, weight.device
        matrix, products, mean = reader.matrix(weight), self.products.to(device), self.mean.to(device)
        kept = _columns(_indices(cuts[reader.dim], device), math.prod(weight.shape[2:]))
        outputs = _indices(cuts.get(1 - reader.dim, len(matrix)), device)
        rows = products[kept]
        if known.has_room:
            targets = known.get(reader, lambda: (products @ matrix.T,))[0][kept][:, outputs]
        else:
            targets = rows @ matrix[outputs].T
        fitted = torch.cholesky_solve(targets, _root(rows[:, kept])).T
        return fitted, (matrix @ mean)[outputs] - fitted @ mean[kept]


class Known:
    """Keeps the latest results of a repair, so that a trial fits only the layers whose widths are new."""

    def __init__(self, most_bytes: int = 0) -> None:
        self.has_room = most_bytes > 0
        self._free = most_bytes
        self._results: dict[Hashable, tuple[torch.Tensor, ...]] = {}

    def get(self, key: Hashable, compute: Callable[[], tuple[torch.Tensor, ...]]) -> tuple[torch.Tensor, ...]:
        if (result := self._results.pop(key, None)) is None:
            result = compute()
            self._free -= sum(tensor.nbytes for tensor in result)
        self._results[key] = result
        while self._free < 0:
            self._free += sum(tensor.nbytes for tensor in self._results.pop(next(iter(self._results))))
        return result


def _root(products: torch.Tensor) -> torch.Tensor:
    """Returns the Cholesky factor. Rounding may have made the matrix indefinite, which a larger ridge undoes."""
    root: torch.Tensor
    for ridge in 1e-3, 1e-2, 1e-1:
        root, failure = torch.linalg.cholesky_ex(products)
        if not failure:
            return root
        products = products + torch.diag(ridge * products.diagonal())
    root = torch.linalg.cholesky(products)
    return root


@dataclasses.dataclass(frozen=True, eq=False)
class Repair:
    """Builds any architecture from the original's weights. Without orders and fits, it only slices them.

    Attributes:
        orders: the channels of each group, beginning with the one that matters most.
        harms: for the groups that have readers, the estimated error in the outputs at each width from 0 on.
    """

    orders: dict[str, list[int]] = dataclasses.field(default_factory=dict)
    harms: dict[str, list[float]] = dataclasses.field(default_factory=dict)
    fits: list[_Fit] = dataclasses.field(default_factory=list)

    @torch.no_grad()
    def program(self, elastic: Elastic, whole: Network, shape: Shape, known: Known | None = None) -> Program:
        """Returns an architecture on the device of the whole network. It shares the tensors that stay as they are."""
        variant = elastic.variant(shape, self.orders)
        part, known = whole.part(variant), known or Known()
        for fit in self.fits:
            reader = fit.reader
            cuts = dict(variant.cuts.get(reader.weight, ()))
            if reader.dim not in cuts:
                continue
            widths = (shape.widths[group] for group in sorted(elastic.groups_of(reader.weight)))
            compute = functools.partial(fit.weights, whole.tensor(reader.weight), cuts, known)
            fitted, lacking = known.get((reader, *widths), compute)
            sliced = part.tensors[reader.weight]  # a copy, which may train
            part.tensors[reader.weight] = torch.empty_like(sliced).copy_(
                (fitted if reader.dim else fitted.T).reshape(sliced.shape)
            )
            if reader.offset:
                part.tensors[reader.offset] = part.tensors[reader.offset] + reader.sign * lacking
        return part


def _indices(kept: int | list[int], device: torch.device) -> torch.Tensor:
    return torch.arange(kept, device=device) if isinstance(kept, int) else torch.tensor(kept, device=device)


def _columns(elements: torch.Tensor, taps: int) -> torch.Tensor:
    return (elements[..., None] * taps + torch.arange(taps, device=elements.device)).flatten(-2)


@torch.no_grad()
def repair_of(elastic: Elastic, moments: Mapping[Reader, Moments], groups: Iterable[str]) -> Repair:
    """Orders those of some groups that have readers. The result is on the CPU, so that any worker can get it."""
    fits, orders, harms = [_Fit.of(reader, own) for reader, own in moments.items()], {}, {}
    for group in groups:
        readers = []
        for fit in fits:
            reader, device = fit.reader, moments[fit.reader].gradients.device
            if (elements := _elements(elastic.layout(reader.weight, reader.dim), group)) is not None:
                weight = elastic.program.tensors[reader.weight].to(device)
                columns = _columns(elements.to(device), math.prod(weight.shape[2:])).flatten()
                products = fit.products.to(device).index_select(0, columns).index_select(1, columns)
                readers.append(_Surgery(reader.matrix(weight).T[columns], products, moments[reader].gradients))
        if readers:
            orders[group], harms[group] = _order(readers, elastic.groups[group])
    return Repair(orders, harms, [_Fit(fit.reader, fit.mean.cpu(), fit.products.cpu()) for fit in fits])


def _elements(layout: Layout, group: str) -> torch.Tensor | None:
    """Returns the places that each channel of a group has in a dimension, as [channels, places]."""
    parts, start = [], 0
    for name, size, each in layout:
        if name == group:
            parts.append(torch.arange(start, start + size * each).view(size, each))
        start += size * each
    return torch.cat(parts, 1) if parts else None


class _Surgery:
    """A reader while it loses the channels of one group.

    Its inputs get the variance 1, and its outputs their effect.
    """

    def __init__(self, weights: torch.Tensor, products: torch.Tensor, gradients: torch.Tensor) -> None:
        """The weights are [inputs, outputs]."""
        spread = products.diagonal().sqrt()
        self._inverse = torch.cholesky_inverse(_root(products.div_(spread).div_(spread[:, None]))).mT
        variances = gradients.diagonal() if gradients.dim() == 2 else gradients
        ridge, weights = _RIDGE_OF_GRADIENTS * variances.mean() + 1e-30, weights * spread[:, None]
        if gradients.dim() == 2:
            self._weights = weights @ _root(gradients + torch.diag(ridge.expand_as(variances)))
        else:
            self._weights = weights * (variances + ridge).sqrt()

    def errors(self, channels: int) -> torch.Tensor:
        """Returns the squared error that the removal of each channel would add."""
        size = len(self._inverse) // channels
        own = self._inverse.reshape(channels, size, channels, size).diagonal(dim1=0, dim2=2).permute(2, 0, 1)
        weights = self._weights.reshape(channels, size, -1)
        if size == 1:
            return weights.square().sum((1, 2)) / own.flatten()
        inverse: torch.Tensor = torch.linalg.inv(own)
        return (inverse * (weights @ weights.mT)).sum((1, 2))

    def remove(self, gone: torch.Tensor, staying: torch.Tensor) -> float:
        """Returns the squared error that it has added."""
        size = len(self._inverse) // (len(gone) + len(staying))
        gone, staying = _columns(gone, size), _columns(staying, size)
        rows, lost = self._inverse.index_select(0, gone), self._weights.index_select(0, gone)
        root, across = _root(rows.index_select(1, gone)), rows.index_select(1, staying)
        across, lost = (torch.linalg.solve_triangular(root, matrix, upper=False) for matrix in (across, lost))
        self._weights = self._weights.index_select(0, staying).addmm_(across.T, lost, alpha=-1)
        self._inverse = (
            self._inverse.index_select(0, staying).index_select(1, staying).addmm_(across.T, across, alpha=-1)
        )
        return float(lost.square().sum())


def _order(readers: list[_Surgery], channels: int) -> tuple[list[int], list[float]]:
    """Returns the order of a group's channels, and the error at each width."""
    left, removed, harms = list(range(channels)), [], [0.0]
    while left:
        ranks = torch.stack([reader.errors(len(left)) for reader in readers]).sum(0).argsort(stable=True)
        count = max(1, int(_REMOVED * len(left)))
        gone, staying = ranks[:count], ranks[count:].sort().values
        added = sum(reader.remove(gone, staying) for reader in readers)
        harms += [harms[-1] + added * (place + 1) / count for place in range(count)]
        removed += [left[place] for place in gone.tolist()]
        left = [left[place] for place in staying.tolist()]
    return removed[::-1], harms[::-1]


def orders_by_gradient(
    elastic: Elastic,
    groups: list[str],
    loss: Callable[[Network, Batch], torch.Tensor],
    batches: Iterable[Batch],
    device: torch.device,
) -> dict[str, list[int]]:
    """Orders groups that cannot be repaired by how a loss changes without each channel (Molchanov et al., 2019)."""
    program, network = elastic.program, Network.sharing(elastic.program, device)
    names = [name for name in program.tensors if name in program.parameters and elastic.groups_of(name) & {*groups}]
    weights = [network.tensor(name).requires_grad_() for name in names]
    scores = {group: torch.zeros(size, device=device) for group, size in elastic.groups.items()}
    for batch in batches if groups else ():
        if not (value := loss(network, batch)).requires_grad:
            break
        for name, weight, gradient in zip(names, weights, torch.autograd.grad(value, weights, allow_unused=True)):
            if gradient is not None:
                for group, change in elastic.by_channel(name, weight.detach() * gradient.to_dense()):
                    scores[group] += change.square().nan_to_num(0, 0)
    return {group: scores[group].argsort(descending=True, stable=True).tolist() for group in groups}
