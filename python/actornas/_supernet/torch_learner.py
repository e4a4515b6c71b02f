"""Trains a torch.nn.Module."""

from __future__ import annotations

import contextlib
import functools
import math
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any

import torch

from .._runtime.tensor_bytes import bytes_of
from .learner import digest, signature
from .recipe import Choices, Recipe, as_number
from .torch_average import Average
from .torch_batch_norm import Statistics
from .torch_gradients import leaves, unregistered, untrained_text, without_training
from .torch_guard import Guard, NotFiniteError
from .torch_marks import Marks
from .torch_masters import Masters
from .torch_optimizer import OptimizerState, Parameters, Several
from .torch_saved import SavedModel, save, save_weights
from .torch_tensors import assign, from_bytes, summary, to_device, worker_device
from .torch_used import Used, clear_gradients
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
        self._average = Average(self.weights)
        self._statistics = Statistics(model, recipe.batch_size, doubt)
        self._marks = Marks()
        self._latest: tuple[Choices, Used] | None = None
        self._digests: dict[str, bytes] = {}
        self._is_loss_checked = False
        self._trained: set[Used] = set()
        self._parameters = Parameters(model)
        made = recipe.optimizer(self._parameters)
        self._optimizer = Several(made) if isinstance(made, (list, tuple)) else made
        self._state = OptimizerState(self._optimizer, self._parameters)
        self._guard = Guard(recipe.max_gradient_norm)
        self._optimizer.register_step_pre_hook(self._guard)
        self._masters = Masters(self.weights if recipe.has_masters else {})
        if self._masters.copies:
            self._optimizer.register_step_pre_hook(self._masters.widen)
        if recipe.before_step:
            self._optimizer.register_step_pre_hook(recipe.before_step)
        clear_gradients(self._parameters)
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
        return [*self._tensors, *self._average.blocks, *self._state.blocks()]

    def read(self, name: str) -> memoryview:
        if name in self._average.blocks:
            return bytes_of(self._average.blocks[name])
        if name not in self._tensors:
            return self._state.read(name)
        tensor = self._masters.copies.get(name, self._tensors[name])
        return bytes_of(tensor.float() if name in self.weights else tensor)

    def digest(self, name: str) -> bytes:
        """Remembers the digests of options, and of their state, until a step uses them."""
        if self._trained:
            changed = {one for used in self._trained for one in used.parameters}
            self._digests = {block: one for block, one in self._digests.items() if self._owner(block) not in changed}
            self._trained.clear()
        if name in self._digests:
            return self._digests[name]
        tensor = self._average.blocks.get(name, self._masters.copies.get(name, self._tensors.get(name)))
        found = self._state.digest(name) if tensor is None else digest(summary(tensor))
        if self._recipe.used and self._owner(name) is not None:
            self._digests[name] = found
        return found

    def _owner(self, block: str) -> Any:
        return self.weights.get(block.removeprefix("optimizer:").removeprefix("average:"))

    def write(self, name: str, data: bytearray) -> None:
        self._digests.pop(name, None)
        if name in self._tensors:
            tensor = self._tensors[name]
            assign(
                tensor,
                values := from_bytes(data, torch.float32 if name in self.weights else tensor.dtype, tensor.shape),
            )
            if name in self._masters.copies:
                assign(self._masters.copies[name], values)
        elif name in self._average.weights:
            self._average.write(name, data)
        else:
            self._state.write(name, data)

    def train(self, choices: Choices, batch: Any, rate: float) -> float:
        used = self._used(choices)
        restore = used.snapshot()
        if self._digests:
            self._trained.add(used)
        self._state.set_rate(rate)
        with used.alone() if self._recipe.used else contextlib.nullcontext():
            try:
                loss = self._step(choices, to_device(batch, self._device))
            except NotFiniteError:
                loss = math.nan
            finally:
                self._masters.narrow()
        clear_gradients(used.parameters)
        if not math.isfinite(loss):
            restore()
        self._round()
        return loss

    def optimized(self) -> set[Any]:
        """Returns the weights that the optimizer has."""
        return {weight for group in self._optimizer.param_groups for weight in group["params"]}

    def learning_rate(self) -> float | None:
        rate = self._optimizer.param_groups[0].get("lr")
        return None if rate is None else float(rate)

    def add_to_average(self, choices: Choices, share: float) -> None:
        self._average.add(self._used(choices).parameters, share)

    def averaged(self) -> AbstractContextManager[None]:
        return self._average.in_model()

    @contextmanager
    def evaluating(self, choices: Choices, calibration: Callable[[], Iterable[Any]]) -> Iterator[None]:
        used = self._used(choices)
        restore = used.snapshot()
        modes = [module.training for module in self._modules]
        guarded = {*used.parameters} - {module.weight for module in used.renormed}
        changed = self._marks.watch({name: one for name, one in self._parameters.named.items() if one in guarded})
        self._model.eval()
        try:
            with torch.no_grad():
                self._statistics.calibrate(
                    used.modules,
                    calibration,
                    functools.partial(self.evaluate, choices),
                    functools.partial(self._rehearse, choices, modes),
                )
                yield
        finally:
            self._train_in(modes)
            restore()
        clear_gradients(self._parameters)
        if name := changed():
            raise RuntimeError(f"evaluate or extract changed the weight {name}. Change a copy instead.")

    def evaluate(self, choices: Choices, batch: Any) -> Any:
        return self._recipe.evaluate(self._model, choices, to_device(batch, self._device))

    def save(self, choices: Choices, folder: str) -> None:
        (self._recipe.save_weights or functools.partial(save_weights, self._recipe))(self._model, choices, folder)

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
        loss = compute()
        if getattr(loss, "requires_grad", False) and loss.numel() == 1:
            self._require_own_weights(loss)
            self._guard.backward(loss)
            self._optimizer.step()
            return float(self._guard.loss)
        if math.isfinite(number := as_number(loss, "The result of loss")):
            without_training(compute)
        return number

    def _require_own_weights(self, loss: Any) -> None:
        """Checks only the first step, because that takes as long as a small model's pass."""
        if not self._is_loss_checked:
            self._is_loss_checked = True
            weights = {leaf for leaf in leaves([loss]) if isinstance(leaf, torch.nn.Parameter)}
            if outer := weights - set(self._model.parameters()):
                raise ValueError(untrained_text(outer))

    def _train_in(self, modes: list[bool]) -> None:
        self._model.train()
        for module, mode in zip(self._modules, modes):
            if module.training != mode:
                module.training = mode

    def _rehearse(self, choices: Choices, modes: list[bool], batch: Any, context: AbstractContextManager[Any]) -> None:
        restore = self._used(choices).snapshot()
        self._train_in(modes)
        # Without loss, evaluate stands in, which may not accept a training batch. The statistics then count as frozen.
        with torch.enable_grad(), contextlib.suppress(*[] if self._recipe.loss else [Exception]), context:
            (self._recipe.loss or self._recipe.evaluate)(self._model, choices, to_device(batch, self._device))
        self._model.eval()
        restore()

    def _used(self, choices: Choices) -> Used:
        if self._latest is None or (self._recipe.used and self._latest[0] != choices):
            modules = self._recipe.used(choices) if self._recipe.used else self._modules
            self._latest = dict(choices), Used(modules, self._optimizer)
        return self._latest[1]

    def _round(self) -> None:
        """Drops the bits that the store lacks, so that a restart changes nothing."""
        for weight in self._doubles:
            assign(weight, weight.detach().float())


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
    if outer := unregistered(model):
        raise ValueError(untrained_text(outer))
