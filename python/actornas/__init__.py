"""Connects a Python program to actor-nas. See docs/python.md, docs/shrink.md and docs/supernet.md."""

import importlib as _importlib
import typing as _typing

from ._runtime.randomness import rows, seed_all
from ._runtime.trial import choices, directory, report, stopped, trials
from ._version import __version__ as __version__

__all__ = [
    "Architecture",
    "ConfigurationError",
    "FoundModel",
    "FoundModels",
    "LanguageModel",
    "QualityError",
    "Result",
    "SavedModel",
    "SearchError",
    "SmallerModel",
    "SmallerModels",
    "Space",
    "Trials",
    "choices",
    "directory",
    "flops",
    "freeze",
    "load",
    "load_model",
    "report",
    "restore",
    "rows",
    "search",
    "search_model",
    "search_text",
    "seed_all",
    "shrink",
    "stopped",
    "supernet",
    "trials",
]

if _typing.TYPE_CHECKING:
    from . import nn as nn
    from ._choices.api import freeze, search_model
    from ._choices.results import FoundModel, FoundModels
    from ._client.launcher import ConfigurationError, SearchError
    from ._client.results import Architecture, Trials, load
    from ._restore import restore
    from ._search import search
    from ._shrink.api import shrink
    from ._shrink.deliver.card import SavedModel
    from ._shrink.errors import QualityError
    from ._shrink.results import SmallerModel, SmallerModels
    from ._strategy.space import Result, Space
    from ._supernet.flop_counter import flops
    from ._supernet.server import supernet
    from ._text.model import LanguageModel, load_model
    from ._text.search import search_text
else:  # a type checker would accept every misspelled name
    # A trial needs none of these, and a search only a few.
    _LAZY = {
        "._choices.api": ["freeze", "search_model"],
        "._choices.results": ["FoundModel", "FoundModels"],
        "._client.launcher": ["ConfigurationError", "SearchError"],
        "._client.results": ["Architecture", "Trials", "load"],
        "._restore": ["restore"],
        "._search": ["search"],
        "._shrink.api": ["shrink"],
        "._shrink.deliver.card": ["SavedModel"],
        "._shrink.errors": ["QualityError"],
        "._shrink.results": ["SmallerModel", "SmallerModels"],
        "._strategy.space": ["Result", "Space"],
        "._supernet.flop_counter": ["flops"],
        "._supernet.server": ["supernet"],
        "._text.model": ["LanguageModel", "load_model"],
        "._text.search": ["search_text"],
    }

    def __getattr__(name):
        """Imports a name's module at its first use."""
        if name == "nn":
            return _importlib.import_module(".nn", __name__)
        for module, names in _LAZY.items():
            if name in names:
                return globals().setdefault(name, getattr(_importlib.import_module(module, __name__), name))
        raise AttributeError(f"module 'actornas' has no attribute {name!r}")

    def __dir__():
        return sorted({*globals(), *__all__})
