"""Writes the file in which a job travels to a cluster, and sets up a node from it.

The file has a line with the version of this package, and two pickles: a Header, which any Python reads, and the job.
"""

from __future__ import annotations

import ast
import dataclasses
import hashlib
import os
import pickle
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .._client.diagnostics import warn
from .._function import module_state
from .._function.changed_variables import changed_variables, node_arguments
from .._function.pickling import ClusterPickler
from .._function.surroundings import Surroundings
from .._supernet.torch_tensors import worker_device
from .._version import __version__
from .proof import Proof, Provable

if TYPE_CHECKING:
    import torch

_FIRST_LINE = f"actornas {__version__}\n".encode()


class OtherResultError(Exception):
    """A node would not compute what the caller computes."""


@dataclasses.dataclass
class Header:
    """What a node must have in common with the caller.

    Attributes:
        python: the minor version whose bytecode the job has; empty if it has none.
        packages: the version of each package that the job imports.
        sources: the digest of the file of each module of the user's.
        proof: None if the caller's own loss does not repeat.
    """

    surroundings: Surroundings
    python: str
    packages: dict[str, str]
    sources: dict[str, str]
    proof: Proof | None

    def other_packages(self) -> list[str]:
        """Compares the packages that this process has imported."""
        versions = _versions(name for name in self.packages if name in sys.modules)
        return [
            f"{name} {own} where the caller has {self.packages[name]}"
            for name, own in versions.items()
            if own != self.packages[name]
        ]

    def other_modules(self) -> list[str]:
        """Compares the user's modules that this process has imported."""
        sources = _sources(name for name in self.sources if sys.modules.get(name))
        return [f"another module {name}" for name, own in sources.items() if own != self.sources[name]]


def write(job: Provable, device: torch.device, file: Path) -> None:
    with open(os.devnull, "wb") as nowhere:
        (seen := ClusterPickler(nowhere)).dump(job)
    modules, packages = module_state.reached_from(seen.modules)
    for path in module_state.edited_files(modules.values()):
        warn(
            f"{path} has changed since its import, and the nodes run its new code. "
            "Reload the module, or restart Python."
        )
    state = module_state.ModuleState(is_limited=False, only=changed_variables(modules))
    proof = Proof.of(job, device)
    header = Header(
        Surroundings(state, node_arguments()),
        _python() * bool(seen.codes),
        _versions({"torch", *packages}),
        _sources(modules),
        proof,
    )
    with file.open("wb") as content:
        content.write(_FIRST_LINE)
        pickle.dump(header, content)
        ClusterPickler(content, state.places).dump(job)


def read(file: Path) -> tuple[Any, list[str]]:
    """Returns the job, and the other versions of packages, which have not changed its loss.

    Raises:
        OtherResultError: This node cannot load the job, or has other code or another loss than the caller.
    """
    with file.open("rb") as content:
        if content.read(len(_FIRST_LINE)) != _FIRST_LINE:
            raise OtherResultError(
                f"This node has actornas {__version__}, but another version has sent the job. "
                "To continue the search, repeat its call in the same folder, with the search's name as name"
            )
        header = pickle.load(content)
        if header.python not in ("", _python()):
            raise OtherResultError(
                f"This node has Python {_python()}, but the caller has {header.python}. "
                f"Install that version there, and name it in evaluation.command"
            )
        header.surroundings.move_to(file.absolute().parent)
        try:
            job = header.surroundings.read(content)
            header.surroundings.apply(lambda error: None)
            loss = header.proof and header.proof.other_loss(job, worker_device())
        except ImportError as error:
            name = (error.name or "").partition(".")[0]
            lacked = f"{name} {header.packages[name]}".strip() if name in header.packages else name or "a module"
            advice = "Install it there, or call from a folder that contains it"
            raise OtherResultError(
                f"This node cannot import {lacked}: {error!s:.200}.{_having(header)} {advice}"
            ) from error
        except Exception as error:
            advice = "Name the files that the job reads in evaluation.data" if isinstance(error, OSError) else ""
            raise OtherResultError(
                f"This node fails where the caller does not: {error!r:.300}.{_having(header)} {advice}"
            ) from error
    if header.proof and loss is not None:
        raise OtherResultError(
            f"This node has the loss {loss:.6g} on a batch where the caller has {header.proof.loss:.6g}."
            + (_having(header) or " Check the files and the environment variables that your code reads")
        )
    if modules := header.other_modules():
        raise OtherResultError(
            f"This node has {', and '.join(modules)} than the caller. "
            "Copy the caller's there, or call from a folder that contains it"
        )
    return job, header.other_packages()


def _having(header: Header) -> str:
    found = header.other_packages() + header.other_modules()
    return f" It has {', and '.join(found)}." if found else ""


def _python() -> str:
    return f"{sys.version_info.major}.{sys.version_info.minor}"


def _versions(packages: Iterable[str]) -> dict[str, str]:
    """A local part, as in 2.10.0+cpu, only names the build."""
    return {name: str(vars(sys.modules[name]).get("__version__", "")).partition("+")[0] for name in sorted(packages)}


def _sources(modules: Iterable[str]) -> dict[str, str]:
    """Leaves out comments and layout."""
    files = {name: Path(getattr(sys.modules[name], "__file__", None) or "") for name in modules}
    return {name: hashlib.sha256(_code_in(file).encode()).hexdigest() for name, file in files.items() if file.is_file()}


def _code_in(file: Path) -> str:
    try:
        return ast.unparse(ast.parse(file.read_bytes()))
    except (SyntaxError, ValueError):
        return ""
