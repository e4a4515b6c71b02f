"""Writes the folder of a library's model, and loads it by the lines of its card."""

from __future__ import annotations

import dataclasses
import json
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch

from ..._client.diagnostics import warn
from ..._job import reloading
from ..._job.calls import Call
from ..._job.copies import member
from ..._job.outputs import agree, outputs
from ..source import Source
from . import configs, layout
from .library import Library, settings_of

PLACE = "<folder>"
"""Stands for the folder in the lines that load it."""


def lines_at(lines: list[str], folder: object) -> list[str]:
    return [line.replace(PLACE, json.dumps(str(folder), ensure_ascii=False)[1:-1]) for line in lines]


def run(lines: list[str], folder: Path) -> dict[str, Any]:
    """Returns the variables that the lines define."""
    names: dict[str, Any] = {}
    with reloading.silence():
        exec("\n".join(lines_at(lines, folder)), names)  # noqa: S102 - they are our own
    return names


@dataclasses.dataclass(frozen=True)
class Writer:
    """Writes the models of one call.

    Attributes:
        call: one on the CPU, which a loaded model must answer as the written one does.
        as_traced: returns a copy of a model that takes it.
        is_trimmed: whether the tokenizer has fewer tokens than the original's.
    """

    library: Library
    processor: Any
    call: Call
    as_traced: Callable[[Any], Any]
    is_trimmed: bool

    def write(self, module: torch.nn.Module, folder: Path, source: Source | None) -> tuple[list[str], torch.nn.Module]:
        """Returns the lines that load the folder, and the model that they have loaded.

        Raises:
            ValueError: That model computes something else.
        """
        given, roots = source.small_files() if source else {}, configs.roots(module)
        with reloading.silence():
            self.library.save(module, folder)
            if self.processor is not None:
                self.processor.save_pretrained(folder)
            layout.clean(folder, self.is_trimmed)
            layout.copy_terms(given, folder)
            if roots:
                layout.inherit_configs(given, folder, member(module, roots[0]))
        if given and roots and (found := self._with_layout(module, folder, given)):
            return found
        lines, names = self._loaded(module, folder)
        return lines, names["model"]

    def _with_layout(
        self, module: torch.nn.Module, folder: Path, given: dict[str, Path]
    ) -> tuple[list[str], torch.nn.Module] | None:
        """Leaves the folder as it is if the original's files say something else, as after a change of the prompts."""
        with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
            shutil.copytree(folder, trial := Path(scratch, folder.name), copy_function=_linked)
            try:
                layout.inherit_others(given, trial, getattr(module, "max_seq_length", None), self.is_trimmed)
                lines, names = self._loaded(module, trial)
                reader = names.get("tokenizer") or names.get("processor")
                if self.library.settings(names["model"]) != self.library.settings(module):
                    raise ValueError("the model has other settings")
                if reader is not None and settings_of(reader) != settings_of(self.processor):
                    return None  # the user has changed it, or has passed another one
            except Exception as error:  # noqa: BLE001 - a library may raise anything
                warn(
                    f"The original's small files do not describe this model ({error!s:.120}). So {self.library.name} "
                    "has written them in its own layout, which an older server may misread."
                )
                return None
            folder.rename(Path(scratch, ".written"))
            trial.rename(folder)
        return lines, names["model"]

    def _loaded(self, module: torch.nn.Module, folder: Path) -> tuple[list[str], dict[str, Any]]:
        names = run(lines := self.library.lines(module, folder, f'"{PLACE}"'), folder)
        if not agree(*(outputs(self.as_traced(version), self.call) for version in (names["model"], module))):
            raise ValueError(f"{self.library.name} loads a model that computes something else")
        return lines, names

    def fault(self, module: torch.nn.Module) -> str | None:
        """Tries a folder. Returns what goes wrong, if anything."""
        with tempfile.TemporaryDirectory(prefix="actornas-") as scratch:
            (folder := Path(scratch, "trial")).mkdir()
            try:
                self.write(module, folder, None)
            except Exception as error:  # noqa: BLE001 - a library may raise anything
                return f"{self.library.name} cannot load its folder: {error!r:.200}"
        return None


def link(source: Path, target: Path) -> None:
    """Gives a large file a second name. Some file systems need a copy."""
    try:
        target.hardlink_to(source)
    except OSError:
        shutil.copyfile(source, target)


def _linked(source: str, target: str) -> None:
    (link if source.endswith(".safetensors") else shutil.copyfile)(Path(source), Path(target))
