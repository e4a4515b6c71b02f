"""Resolves the names that released versions gave to the modules, such as `actornas.shrink_job`.

Stored commands and pickles contain these names. When a released module moves, add its name to the table.
"""

from __future__ import annotations

import importlib
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType

ALIASES = {
    "actornas.calling": "actornas._function.calls",
    "actornas.carried": "actornas._client.bundled",
    "actornas.channel": "actornas._runtime.channel",
    "actornas.configuration": "actornas._client.configuration",
    "actornas.counting": "actornas._supernet.flop_counter",
    "actornas.declared": "actornas._client.choice_encoding",
    "actornas.fingerprint": "actornas._client.fingerprint",
    "actornas.fresh": "actornas._function.spawn",
    "actornas.function": "actornas._function.server",
    "actornas.inherited": "actornas._function.process_reset",
    "actornas.launcher": "actornas._client.launcher",
    "actornas.learner": "actornas._supernet.learner",
    "actornas.module_state": "actornas._function.module_state",
    "actornas.notes": "actornas._client.diagnostics",
    "actornas.numpy_learner": "actornas._supernet.numpy_learner",
    "actornas.overlap": "actornas._supernet.leakage",
    "actornas.pickling": "actornas._function.pickling",
    "actornas.progress": "actornas._client.progress",
    "actornas.randomness": "actornas._runtime.randomness",
    "actornas.recipe": "actornas._supernet.recipe",
    "actornas.relay": "actornas._function.relay",
    "actornas.results": "actornas._client.results",
    "actornas.searching": "actornas._search",
    "actornas.serving": "actornas._supernet.server",
    "actornas.shrink_dims": "actornas._shrink.dimensions",
    "actornas.shrink_distilling": "actornas._shrink.distillation",
    "actornas.shrink_elastic": "actornas._shrink.elastic",
    "actornas.shrink_files": "actornas._shrink.export",
    "actornas.shrink_job": "actornas._shrink.job",
    "actornas.shrink_network": "actornas._shrink.network",
    "actornas.shrink_preparing": "actornas._shrink.preparation",
    "actornas.shrink_results": "actornas._shrink.results",
    "actornas.shrink_rules": "actornas._shrink.channel_rules",
    "actornas.shrink_search": "actornas._shrink.search",
    "actornas.shrink_sorting": "actornas._shrink.equivalence",
    "actornas.shrink_space": "actornas._shrink.search_space",
    "actornas.shrink_trace": "actornas._shrink.tracing",
    "actornas.shrinking": "actornas._shrink.api",
    "actornas.split": "actornas._supernet.split",
    "actornas.submitting": "actornas._client.submitting",
    "actornas.torch_batch_norm": "actornas._supernet.torch_batch_norm",
    "actornas.torch_learner": "actornas._supernet.torch_learner",
    "actornas.torch_loader": "actornas._supernet.torch_loader",
    "actornas.torch_optimizer": "actornas._supernet.torch_optimizer",
    "actornas.torch_saved": "actornas._supernet.torch_saved",
    "actornas.torch_tensors": "actornas._supernet.torch_tensors",
    "actornas.trial": "actornas._runtime.trial",
    "actornas.weights_file": "actornas._supernet.weights_file",
    "actornas._shrink.copies": "actornas._job.copies",
    "actornas._shrink.packing": "actornas._job.packing",
}

MOVED = {
    "actornas._job.calls:Call": "actornas.shrink_trace",
    "actornas._job.task:Data": "actornas.shrink_job",
    "actornas._job.task:Task": "actornas.shrink_distilling",
    "actornas._job.task:optimizer": "actornas.shrink_distilling",
}
"""The released module of each pickled definition that has moved alone. That module must still import it."""


def install() -> None:
    # It comes first, so that the files of an overwritten installation cannot define a class a second time.
    sys.meta_path.insert(0, _AliasImporter())


def attribute(name: str) -> ModuleType:
    """Serves as the package's `__getattr__`, so that `actornas.nn` and `actornas.trial` need no import of their own."""
    if name != "nn" and f"actornas.{name}" not in ALIASES:
        raise AttributeError(f"module 'actornas' has no attribute {name!r}")
    return importlib.import_module(f"actornas.{name}")


class _AliasImporter:
    """Imports a module when its alias is imported. Both names then mean the same object."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        # importlib.abc.Loader would add its slow imports to the start of every trial.
        return ModuleSpec(name, self) if name in ALIASES else None  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = importlib.import_module(ALIASES[module.__name__])

    def get_code(self, name: str) -> CodeType:
        """Returns the code that `python -m` runs for an alias."""
        source = f"import runpy; runpy.run_module({ALIASES[name]!r}, run_name='__main__', alter_sys=True)"
        return compile(source, f"<{name}>", "exec")
