"""Counts the floating-point operations of a PyTorch model."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Callable, Iterator
from typing import Any


def flops(model: Callable[..., Any], /, *args: Any, **kwargs: Any) -> int:
    """Returns the FLOPs of the call `model(*args, **kwargs)`.

    It counts matrix products, convolutions, attention and recurrent layers. A multiplication with its addition is two.
    """
    with counted() as total:
        model(*args, **kwargs)
        return total()


@contextlib.contextmanager
def counted() -> Iterator[Callable[[], int]]:
    """Counts all operations within the context, and yields a function that returns their number so far."""
    import torch
    from torch.utils.flop_counter import FlopCounterMode

    from .torch_tensors import eagerly

    # PyTorch has no formula for some of these, and that of the others rejects grouped keys.
    kernels = (
        "flash_attention_for_cpu",
        "attention_math_for_mps",
        "flash_attention",
        "efficient_attention",
        "cudnn_attention",
    )
    names = [f"_scaled_dot_product_{kernel}" for kernel in kernels]
    missing: dict[Any, Any] = {
        getattr(torch.ops.aten, name): _attention for name in names if hasattr(torch.ops.aten, name)
    }
    missing[torch.ops.aten.mkldnn_rnn_layer] = _recurrent
    missing[torch.ops.aten._lstm_mps] = _all_layers
    counter = FlopCounterMode(display=False, custom_mapping=missing)
    # Its tracking of modules fails on the slices of parameters, and only the total matters here.
    vars(counter)["mod_tracker"] = _NoModules()
    # Fused attention and cuDNN's recurrent layers hide their products.
    fused, cudnn = torch.backends.mha.get_fastpath_enabled(), torch.backends.cudnn.enabled
    torch.backends.mha.set_fastpath_enabled(False)
    torch.backends.cudnn.enabled = False
    try:
        with torch.no_grad(), eagerly(), counter:
            yield counter.get_total_flops
    finally:
        torch.backends.mha.set_fastpath_enabled(fused)
        torch.backends.cudnn.enabled = cudnn


class _NoModules(contextlib.ExitStack):
    parents = ("Global",)

    def __exit__(self, *_: object) -> None:
        pass


def _attention(query: list[int], key: list[int], value: list[int], *_: Any, **__: Any) -> int:
    return 2 * math.prod(query[:-1]) * key[-2] * (query[-1] + value[-1])


def _recurrent(inputs: list[int], of_input: list[int], of_state: list[int], *_: Any, **__: Any) -> int:
    return 2 * math.prod(inputs[:-1]) * (math.prod(of_input) + math.prod(of_state))


def _all_layers(inputs: list[int], states: Any, parameters: list[list[int]], *_: Any, **__: Any) -> int:
    return 2 * math.prod(inputs[:-1]) * sum(math.prod(one) for one in parameters if len(one) == 2)
