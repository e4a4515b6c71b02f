"""Names for the values whose types the user chooses. They need no PyTorch."""

from typing import Any

Model = Any
"""A module of the user's or a library's class, with attributes and methods that torch.nn.Module does not declare."""

Row = Any
"""One example of the user's data, such as a text or a tuple of tensors."""

Result = Any
"""The value that a model or a function of the user's returns, such as a tensor, a tuple or a dict."""

Leaf = Any
"""One part of a flattened result. It is usually a tensor, but may be a number or None."""

IDS, MASK = "input_ids", "attention_mask"
"""The keys of a batch of tokens."""
