"""Connects a Python program to actor-nas. See docs/python.md and docs/supernet.md."""

from .launcher import ConfigurationError, SearchError
from .randomness import rows, seed_all
from .results import Architecture, Trials, load
from .searching import search
from .serving import supernet
from .trial import choices, directory, report, stopped, trials

__all__ = [
    "Architecture",
    "ConfigurationError",
    "SearchError",
    "Trials",
    "choices",
    "directory",
    "load",
    "report",
    "rows",
    "search",
    "seed_all",
    "stopped",
    "supernet",
    "trials",
]
