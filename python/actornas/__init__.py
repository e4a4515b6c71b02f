"""Connects a Python program to actor-nas. See docs/supernet.md and docs/tune.md."""

from .randomness import rows, seed_all
from .serving import supernet

__all__ = ["rows", "seed_all", "supernet"]
