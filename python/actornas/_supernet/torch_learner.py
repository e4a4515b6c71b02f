"""Trains a torch.nn.Module."""

from __future__ import annotations

import contextlib
import functools
import math
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any

import torch

from .learner import signature
from .recipe import Choices, Recipe, as_number
from .torch_batch_norm import Statistics
from .torch_gradients import without_training
from .torch_optimizer import OptimizerState, Parameters, Several
from .torch_saved import SavedModel, save
from .torch_tensors import (
    assign,
    bytes_of,
    checksum,
    from_bytes,
    read_at_once,
    to_device,
    worker_device,
)
from .weights_file import check_types


class TorchLearner:
    """A Learner whose trainable parameters are weights. The rest of the state_dict is state."""

    def __init__(self, recipe: Recipe, model: Any, doubt: Callable[[str], None]) -> None:
        if recipe.optimizer is None:
            raise TypeError("optimizer is missing. Add optimizer=lambda parameters: torch.optim.Adam(parameters, 1e-3)")
        _check(model)
        self._recipe = recipe
        self._device = recipe.device or worker_device()
        self._model = model.to(self._device)
        self._modules = list(model.modules())
        frozen = [m for m in self._modules if model.training and not m.training and hasattr(m, "running_mean")]
        model.train()
        for module in frozen:
            module.eval()
        self._tensors: dict[str, Any] = {}
        self.layout()
        self.weights = {name: tensor for name, tensor in self._tensors.items() if tensor.requires_grad}
        self._doubles = [weight for weight in self.weights.values() if weight.dtype == torch.float64]
        self._round()
        self._statistics = Statistics(model, recipe.batch_size, doubt)
        # An embedding with max_norm changes its weights in the forward pass.
        self._renormed = [
            module
            for module in self._modules
            if isinstance(module, (torch.nn.Embedding, torch.nn.EmbeddingBag)) and module.max_norm is not None
        ]
        self._parameters = Parameters(model)
        made = recipe.optimizer(self._parameters)
        self._optimizer = Several(made) if isinstance(made, (list, tuple)) else made
        self._state = OptimizerState(self._optimizer, self._parameters)
        # As a hook, the check also guards a step that the user wrote.
        self._optimizer.register_step_pre_hook(functools.partial(_check_and_clip, recipe.max_gradient_norm))
        _clear_gradients(self._parameters)
        self.facts = {"optimizer": type(self._optimizer).__name__}

    def layout(self) -> dict[str, str]:
        # A module may replace a buffer instead of changing it. A tied tensor is a block under its first name.
        first: dict[Any, str] = {}
        layout = {}
        for name, tensor in self._model.state_dict(keep_vars=True).items():
            owner = first.setdefault(tensor, name)
            layout[name] = signature(tensor) if owner == name else f"tied to {owner}"
        self._tensors = {name: tensor for tensor, name in first.items() if tensor.numel()}
        return layout

    def addresses(self) -> dict[str, int]:
        return {name: tensor.data_ptr() for name, tensor in self._tensors.items()}

    def blocks(self) -> list[str]:
        return [*self._tensors, *self._state.blocks()]

    def read(self, name: str) -> memoryview:
        if name not in self._tensors:
            return self._state.read(name)
        tensor = self._tensors[name]
        return bytes_of(tensor.float() if name in self.weights else tensor)

    def write(self, name: str, data: bytearray) -> None:
        if name in self._tensors:
            tensor = self._tensors[name]
            assign(tensor, from_bytes(data, torch.float32 if name in self.weights else tensor.dtype, tensor.shape))
        else:
            self._state.write(name, data)

    def train(self, choices: Choices, batch: Any, rate: float) -> float:
        before = self._snapshot(choices)
        self._state.set_rate(rate)
        with self._narrowed(choices) as parameters:
            try:
                loss = self._step(choices, to_device(batch, self._device))
            except _GradientNotFinite:
                loss = math.nan
            _clear_gradients(parameters)
        if not math.isfinite(loss):
            _restore(before)
        self._round()
        return loss

    @contextmanager
    def evaluating(self, choices: Choices, calibration: Callable[[], Iterable[Any]]) -> Iterator[None]:
        before = self._snapshot(choices)
        modes = [module.training for module in self._modules]
        marks = self._marks(choices)
        self._model.eval()
        try:
            with torch.no_grad():
                self._statistics.calibrate(
                    calibration,
                    functools.partial(self.evaluate, choices),
                    functools.partial(self._rehearse, choices, modes),
                )
                yield
        finally:
            self._train_in(modes)
            _restore(before)
        _clear_gradients(self._parameters)
        for name, mark in self._marks(choices).items():
            if mark != marks[name]:
                raise RuntimeError(f"evaluate or extract changed the weight {name}. Change a copy instead.")

    def evaluate(self, choices: Choices, batch: Any) -> Any:
        return self._recipe.evaluate(self._model, choices, to_device(batch, self._device))

    def export(self, choices: Choices, folder: str) -> Callable[[Any], Any]:
        recipe = self._recipe
        if recipe.save:
            saved = recipe.save(self._model, choices, folder)
        else:
            saved = save(recipe, self._model, choices, folder)
        model = SavedModel(recipe, self._model, saved.to(self._device), choices)
        return lambda batch: model.evaluate(to_device(batch, self._device))

    def _step(self, choices: Choices, batch: Any) -> float:
        if self._recipe.step:
            step = functools.partial(self._recipe.step, self._model, choices, batch, self._optimizer)
            try:
                return as_number(step(), "The result of step")
            except RuntimeError as error:
                if "does not require grad" not in str(error):
                    raise
                return as_number(without_training(step), "The result of step")
        assert self._recipe.loss
        compute = functools.partial(self._recipe.loss, self._model, choices, batch)
        number = as_number(loss := compute(), "The result of loss")
        if math.isfinite(number) and getattr(loss, "requires_grad", False):
            loss.backward()
            self._optimizer.step()
        elif math.isfinite(number):
            without_training(compute)
        return number

    def _train_in(self, modes: list[bool]) -> None:
        self._model.train()
        for module, mode in zip(self._modules, modes):
            if module.training != mode:
                module.training = mode

    def _rehearse(self, choices: Choices, modes: list[bool], batch: Any, context: AbstractContextManager[Any]) -> None:
        before = self._snapshot(choices)
        self._train_in(modes)
        # Without loss, evaluate stands in, which may not accept a training batch. The statistics then count as frozen.
        with torch.enable_grad(), contextlib.suppress(*[] if self._recipe.loss else [Exception]), context:
            (self._recipe.loss or self._recipe.evaluate)(self._model, choices, to_device(batch, self._device))
        self._model.eval()
        _restore(before)

    def _used(self, choices: Choices) -> list[Any]:
        return self._recipe.used(choices) if self._recipe.used else self._modules

    @contextmanager
    def _narrowed(self, choices: Choices) -> Iterator[list[Any]]:
        """Hides the parameters of unused modules from the optimizer, whose loops over them would slow a small model."""
        if not self._recipe.used:
            yield self._parameters
            return
        used = {id(p): p for module in self._used(choices) for p in module._parameters.values() if p is not None}
        _clear_gradients(used.values())  # a penalty on all parameters has also reached them while they were unused
        whole = [(group, group["params"]) for group in self._optimizer.param_groups]
        for group, parameters in whole:
            group["params"] = [p for p in parameters if id(p) in used]
        try:
            yield list(used.values())
        finally:
            for group, parameters in whole:
                group["params"] = parameters

    def _marks(self, choices: Choices) -> dict[str, tuple[int, int]]:
        """Returns numbers that change with each parameter. Its version alone misses edits through .data."""
        restored = {module.weight for module in self._renormed}
        guarded = {p for module in self._used(choices) for p in module._parameters.values()} - restored
        named = {name: p for name, p in self._parameters.named.items() if p in guarded}
        sums = read_at_once([checksum(p) for p in named.values()])
        return {name: (p._version, total) for (name, p), total in zip(named.items(), sums)}

    def _snapshot(self, choices: Choices) -> list[tuple[Any, str, Any, Any]]:
        """Copies the tensors of the state_dict that a forward pass may change."""
        return [
            (module._buffers, name, buffer, buffer.clone())
            for module in self._used(choices)
            for name, buffer in module._buffers.items()
            if buffer is not None and name not in module._non_persistent_buffers_set
        ] + [(module._parameters, "weight", module.weight, module.weight.detach().clone()) for module in self._renormed]

    def _round(self) -> None:
        """Drops the bits that the store lacks, so that a restart changes nothing."""
        for weight in self._doubles:
            assign(weight, weight.detach().float())


class _GradientNotFinite(Exception):
    """Ends a step before the optimizer has changed anything."""


def _check_and_clip(max_norm: float | None, optimizer: Any, *_: Any) -> None:
    used = [p for group in optimizer.param_groups for p in group["params"] if p.grad is not None]
    if not used:
        return
    if max_norm is None:
        # A sum is finite only if all of its terms are, and it needs no copy.
        gradients = (p.grad._values() if p.grad.is_sparse else p.grad for p in used)
        total = torch.stack([gradient.sum(dtype=torch.float32) for gradient in gradients]).sum()
    elif any(p.grad.is_sparse for p in used):
        gradients = (p.grad.coalesce().values() if p.grad.is_sparse else p.grad for p in used)
        total = torch.stack([gradient.float().norm() for gradient in gradients]).norm()
        for parameter in used:
            parameter.grad.mul_((max_norm / (total + 1e-6)).clamp(max=1))
    else:
        total = torch.nn.utils.clip_grad_norm_(used, max_norm)
    if not math.isfinite(total.item()):
        raise _GradientNotFinite


def _clear_gradients(parameters: Iterable[Any]) -> None:
    # With a gradient of zero, momentum and weight decay would move the blocks that an architecture does not use.
    for parameter in parameters:
        parameter.grad = None


def _restore(snapshot: list[tuple[Any, str, Any, Any]]) -> None:
    for owner, name, tensor, values in snapshot:
        assign(tensor, values)
        owner[name] = tensor


def _check(model: Any) -> None:
    tensors = model.state_dict(keep_vars=True)
    check_types(tensors)
    own = {*model.parameters(), *model.buffers()}
    for name, tensor in tensors.items():
        if torch.nn.parameter.is_lazy(tensor):
            raise ValueError(
                f"{name} is lazy and has no shape yet. Call the model once in the function that builds it."
            )
        if tensor not in own or tensor.layout != torch.strided:
            raise TypeError(f"{name} in the state_dict must be a dense parameter or buffer.")
        if tensor.requires_grad and tensor.is_complex():
            raise TypeError(f"The weight {name} is complex. Store real numbers, and use torch.view_as_complex.")
    listed = set(tensors.values())
    for name, parameter in model.named_parameters():
        if parameter.requires_grad and parameter not in listed:
            raise ValueError(f"The state_dict lacks {name}. It must have all trainable parameters.")
    if not any(tensor.requires_grad for tensor in listed):
        raise ValueError(
            "The model has no trainable parameters. Keep layers in a ModuleList or ModuleDict, not a list."
        )
