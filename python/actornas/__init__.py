"""Connects a Python program to actor-nas. See docs/python.md, docs/shrink.md and docs/supernet.md."""

from .counting import flops
from .launcher import ConfigurationError, SearchError
from .randomness import rows, seed_all
from .results import Architecture, Trials, load
from .searching import search
from .serving import supernet
from .shrink_results import SmallerModel, SmallerModels
from .shrinking import shrink
from .trial import choices, directory, report, stopped, trials

__all__ = [
    "Architecture",
    "ConfigurationError",
    "SearchError",
    "SmallerModel",
    "SmallerModels",
    "Trials",
    "choices",
    "directory",
    "flops",
    "load",
    "report",
    "rows",
    "search",
    "seed_all",
    "shrink",
    "stopped",
    "supernet",
    "trials",
]
