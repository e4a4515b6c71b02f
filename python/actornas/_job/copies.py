"""Copies the user's module, and runs a copy as the analysis needs it."""

from __future__ import annotations

import contextlib
import copy
import ctypes
import functools
import gc
import random
import sys
from collections.abc import Callable, Collection, Iterator
from typing import Any

import torch
from torch.overrides import TorchFunctionMode
from torch.utils import _pytree as pytree

from .._runtime.randomness import has_mps

_DROPOUTS = {"dropout", "dropout1d", "dropout2d", "dropout3d", "alpha_dropout", "feature_alpha_dropout"}
# The numbers of two options of mallopt, and the highest value of the first.
_MMAP_THRESHOLD, _TRIM_THRESHOLD, _LARGEST_ON_HEAP = -3, -1, 1 << 25


def unwrapped(model: Any) -> Any:
    """Returns the user's module without DataParallel and torch.compile."""
    while isinstance(model, (torch.nn.DataParallel, torch.nn.parallel.DistributedDataParallel)):
        model = model.module
    return getattr(model, "_orig_mod", model)


def tensors_in(model: Any) -> Iterator[Any]:
    """Yields the parameters, the buffers, and the tensors in plain attributes."""
    values = [value for module in model.modules() for name, value in vars(module).items() if _may_hold(name, value)]
    return (one for one in pytree.tree_leaves(values) if torch.is_tensor(one))


def _may_hold(name: str, value: object) -> bool:
    """Most attributes of a module are its children, or empty tables of hooks."""
    return name != "_modules" and not (isinstance(value, (dict, set)) and not value)


def member(owner: Any, path: str) -> Any:
    """Returns the attribute at a path such as `layers.0.weight`, or None."""
    return functools.reduce(lambda found, name: getattr(found, name, None), filter(None, path.split(".")), owner)


def replaced(model: Any, path: str, new: Any) -> Any:
    """Puts another module at a path, and wherever else the model has the same one. Returns the model."""
    old = member(model, path)
    for children in [module._modules for module in model.modules()]:
        children.update({name: new for name, child in children.items() if child is old})
    return model if path else new


def identity_of(tensor: Any) -> Any:
    """Returns a value that tied tensors share."""
    return (tensor.data_ptr(), tensor.shape, tensor.stride()) if tensor.layout == torch.strided else id(tensor)


def like(original: Any, values: Any) -> Any:
    """Returns values as a parameter, if the original is one. A training pass changes the others, so they are copies."""
    if isinstance(original, torch.nn.Parameter):
        return torch.nn.Parameter(values.detach(), original.requires_grad)
    return values.detach().clone()


def copy_of(
    model: Any,
    values: Callable[[Any], Any] = lambda tensor: tensor,
    tokenizers: Callable[[Any], Any] = lambda same: same,
) -> Any:
    """Returns a copy in evaluation mode, in which a function gives the values of each tensor.

    Args:
        tokenizers: gives the copy's for each of the model. A large one takes a second to copy.
    """
    # deepcopy itself rejects a tensor that has a gradient function, such as a stored attention map.
    memo = {id(one): like(one, values(one.detach())) for one in tensors_in(model)}
    attributes = (one for module in model.modules() for one in vars(module).values())
    memo |= {id(one): tokenizers(one) for one in attributes if hasattr(type(one), "batch_decode")}
    with torch.no_grad():
        return deep_copy(model, memo).eval()


def deep_copy(model: Any, memo: dict[int, Any]) -> Any:
    """Copies a module as deepcopy does. cuDNN needs the weights of a recurrent layer in one piece of memory."""
    made = copy.deepcopy(model, memo)
    for module in made.modules():
        if isinstance(module, torch.nn.RNNBase):
            module.flatten_parameters()
    return made


def working_copy(model: Any, training: Collection[type] = (), device: Any = "cpu") -> Any:
    """Returns a copy without the cache of a language model. In evaluation mode, it may share the parameters.

    Args:
        training: the classes of the modules that are in training mode, though without dropout.
    """
    made = copy_of(model, lambda tensor: tensor.to(device, copy=bool(training)))  # training may change parameters
    for module in made.modules():
        module.training = type(module) in training
        if getattr(getattr(module, "config", None), "use_cache", False):
            module.config.use_cache = False
        if "flash" in str(member(module, "config._attn_implementation")):  # it needs a GPU and 16 bits
            module.config._attn_implementation = "sdpa" if getattr(made, "_supports_sdpa", True) else "eager"
    return _within(made, _NoDropout) if training else made


def return_memory() -> None:
    """Gives the memory of dropped copies back. PyTorch and glibc would keep it from other processes."""
    gc.collect()
    torch.cuda.empty_cache()
    if sys.platform == "linux" and (trim := getattr(ctypes.CDLL(None), "malloc_trim", None)):
        trim(0)


@contextlib.contextmanager
def reusing_memory() -> Iterator[None]:
    """Keeps glibc from giving the tensors of each step back to the system, whose page faults take a tenth of the time.

    Afterwards it has the limits that it reaches by itself in a process with large tensors.
    """
    tune = getattr(ctypes.CDLL(None), "mallopt", None) if sys.platform == "linux" else None
    if not tune:
        yield
        return
    tune(_MMAP_THRESHOLD, _LARGEST_ON_HEAP)
    tune(_TRIM_THRESHOLD, 32 * _LARGEST_ON_HEAP)
    try:
        yield
    finally:
        tune(_TRIM_THRESHOLD, 2 * _LARGEST_ON_HEAP)


def on_cpu(model: Any) -> Any:
    """Makes a copy on the CPU ignore any other device that its code names."""
    return _within(model, OnCpu)


def _within(model: Any, context: Callable[[], Any]) -> Any:
    inner = model.forward

    @functools.wraps(inner)  # torch.export reads the signature
    def forward(*args: Any, **kwargs: Any) -> Any:
        with context():
            return inner(*args, **kwargs)

    vars(model)["forward"] = forward
    return model


class _NoDropout(TorchFunctionMode):
    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name, kwargs = getattr(function, "__name__", ""), dict(kwargs or {})
        if name in _DROPOUTS:
            return args[0]
        if name == "scaled_dot_product_attention":
            kwargs.pop("dropout_p", None)
            args = (*args[:4], 0.0, *args[5:]) if len(args) > 4 else args
        return function(*args, **kwargs)


class OnCpu(TorchFunctionMode):
    def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        name, kwargs = getattr(function, "__name__", ""), dict(kwargs or {})
        if name == "cuda":
            return args[0]
        if name == "to" and len(args) > 1 and isinstance(args[1], (torch.device, str, int)):
            args = (args[0], "cpu", *args[2:])
        if kwargs.get("device") is not None:
            kwargs["device"] = "cpu"
        return function(*args, **kwargs)


@contextlib.contextmanager
def without_fast_path() -> Iterator[None]:
    """Turns off the fused path of PyTorch's transformer layers, which writes zeros at padded places."""
    before = torch.backends.mha.get_fastpath_enabled()
    torch.backends.mha.set_fastpath_enabled(False)
    try:
        yield
    finally:
        torch.backends.mha.set_fastpath_enabled(before)


@contextlib.contextmanager
def own_generators() -> Iterator[None]:
    """Restores the caller's random generators afterwards, and turns gradients on."""
    numpy = sys.modules.get("numpy")
    plain, arrays = random.getstate(), numpy and numpy.random.get_state()
    gpus = range(torch.cuda.device_count() if torch.cuda.is_initialized() else 0)  # type: ignore[no-untyped-call]
    on_mps = torch.mps.get_rng_state() if has_mps(torch) else None
    try:
        with torch.random.fork_rng(gpus), torch.enable_grad():
            yield
    finally:
        random.setstate(plain)
        if on_mps is not None:
            torch.mps.set_rng_state(on_mps)
        if numpy:
            numpy.random.set_state(arrays)
