"""Writes the plain module of an architecture into a folder, and builds it again."""

from __future__ import annotations

import contextlib
import io
import json
import logging
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import torch

from .._client.launcher import ConfigurationError
from .._job import graph_file, reference
from .._job.calls import Call
from .._job.copies import copy_of, on_cpu, own_generators, working_copy
from .._job.folder import CHOICES, CONSTANTS, GRAPH, INFERENCE
from .._runtime.randomness import seed_all
from .._runtime.tensor_bytes import bytes_of
from .._supernet.recipe import Choices
from .._supernet.torch_saved import read_tensors
from .._supernet.weights_file import FILE, write_weights
from . import configs
from .factory import Factory
from .space import ModelSpace

# The arguments from which a model of transformers computes its loss.
_TARGETS = {"labels", "start_positions", "end_positions", "next_sentence_label"}
_BEATEN = "beaten.json"


def write_module(folder: Path, space: ModelSpace, choices: Choices, facts: Mapping[str, Any]) -> Any:
    """Writes what `read` needs. Returns the module, on the CPU."""
    module = space.plain(space.architecture(choices), "cpu").eval()
    write_weights(str(folder / FILE), module.state_dict(), bytes_of)
    if constants := constants_of(module):
        write_weights(str(folder / CONSTANTS), constants, bytes_of)
    (folder / CHOICES).write_text(json.dumps({"choices": choices, **facts}, indent=2) + "\n", encoding="utf-8")
    return module


def write(
    folder: Path,
    space: ModelSpace,
    choices: Choices,
    call: Call | None,
    latency_rows: int,
    facts: Mapping[str, Any] | None = None,
) -> Any:
    """Also writes the graph. `facts` go into choices.json."""
    architecture = space.architecture(choices)
    module = write_module(folder, space, choices, facts or {})
    configs.update(module)
    is_moved = not next(space.model.parameters()).is_cpu
    call = call and call.each(lambda one: one.cpu().clone())
    description = {
        "choices": choices,
        "places": space.places(architecture),
        "latency_rows": latency_rows,
        **(facts or {}),
        "reload_failure": configs.failure(module, call),
        "export_failure": _export(module, call, folder / GRAPH, is_moved) if call else "loss does not call model(...)",
    }
    if (
        call
        and (inputs := {key: one for key, one in call.kwargs.items() if key not in _TARGETS}).keys()
        < call.kwargs.keys()
    ):
        _export(module, Call(call.args, inputs), folder / INFERENCE, is_moved)
    (folder / CHOICES).write_text(json.dumps(description, indent=2) + "\n", encoding="utf-8")
    return module


def constants_of(model: Any) -> dict[str, Any]:
    """Returns the tensors that the state_dict lacks, by name. They may be random, as Fourier features are."""
    saved = model.state_dict()
    return {
        name: value
        for path, module in model.named_modules()
        for own, value in (vars(module) | dict(module.named_buffers(recurse=False))).items()
        if type(value) is torch.Tensor and value.layout == torch.strided and value.dtype != torch.complex128
        if (name := f"{path}.{own}".lstrip(".")) not in saved
    }


def _export(module: Any, call: Call, file: Path, is_moved: bool) -> str:
    """Writes the file that loads without the user's code. Returns why it cannot, or an empty text."""
    module, example = working_copy(module), call.each(torch.clone)
    module = on_cpu(module) if is_moved else module
    shapes: Any = torch.export.ShapesCollection()  # type: ignore[no-untyped-call]
    for tensor in example.tensors():
        sizes = tensor.shape[: 1 if tensor.dim() > 3 else None]  # tracing images of any size takes far longer
        shapes[tensor] = {dim: torch.export.Dim.AUTO for dim, size in enumerate(sizes) if size > 1}
    module.register_forward_hook(
        lambda _, args, result: graph_file.plain_result(result)
    )  # a class would need its library
    disabled = logging.root.manager.disable
    logging.disable()  # a failed export logs and prints whole graphs
    try:
        with contextlib.redirect_stderr(io.StringIO()):
            graph_file.write(module, example.args, example.kwargs, shapes, str(file))
    except Exception as error:  # noqa: BLE001 - the module itself is the result, and may do what no graph can
        file.unlink(missing_ok=True)
        return f"torch.export raises {type(error).__name__}: {next(iter(str(error).splitlines()), ''):.150}"
    finally:
        logging.disable(disabled)
    return ""


def mark_beaten(best: Path, folders: list[Path]) -> None:
    """Notes the models whose place the baseline model takes."""
    with contextlib.suppress(OSError):  # a stored run may be read-only
        if folders:
            names = [folder.relative_to(best).as_posix() for folder in folders]
            (best / _BEATEN).write_text(json.dumps(names) + "\n", encoding="utf-8")
        else:
            (best / _BEATEN).unlink(missing_ok=True)


def result_folder(best: Path, winner: Path) -> Path:
    """Returns the folder of a winner of the finals, or that of the baseline model if this has beaten it."""
    beaten = json.loads((best / _BEATEN).read_bytes()) if (best / _BEATEN).exists() else []
    return best / "yardstick" if winner.relative_to(best).as_posix() in beaten else winner


def choices_in(folder: Path) -> Any:
    return json.loads((folder / CHOICES).read_text(encoding="utf-8"))["choices"]


def builder(folder: Path, model: Any, space: Any) -> Any:
    """Returns what `read` needs, from the user's module or function."""
    facts = json.loads((folder / CHOICES).read_text(encoding="utf-8")).get("function")
    if facts is None:
        return model
    if isinstance(model, torch.nn.Module) or not callable(model):
        raise ConfigurationError(
            f"A function has built the model in {folder}. Pass that function, and no {type(model).__name__}."
        )
    factory = Factory(model)
    if space:
        factory.declare(space)
    elif facts["needs_space"]:
        raise ConfigurationError(
            f"The run has only a name for the choice of {facts['needs_space'][0]}. Also pass the space."
        )
    return factory


def read(folder: Path, model: Any, device: Any) -> Any:
    """Returns a module in evaluation mode that shares nothing with the model."""
    is_built = isinstance(model, Factory)
    module = _built(folder, model) if is_built else frozen(model, choices_in(folder))
    try:
        module.load_state_dict(read_tensors(folder / FILE))
        for name, tensor in read_tensors(folder / CONSTANTS).items() if (folder / CONSTANTS).exists() else ():
            path, _, own = name.rpartition(".")
            setattr(module.get_submodule(path), own, tensor)
    except (RuntimeError, AttributeError) as error:
        raise ConfigurationError(
            f"model differs from the one in {folder}. Build it as you did for search_model(). {error!s:.400}"
        ) from None
    reference.check(folder, module)
    return module.to(device).eval() if is_built else copy_of(module, lambda tensor: tensor.to(device))


def _built(folder: Path, factory: Factory) -> Any:
    """A constructor may draw random numbers that no tensor keeps."""
    description = json.loads((folder / CHOICES).read_text(encoding="utf-8"))
    with own_generators():
        seed_all(description["function"]["seed"])
        return factory.build(description["choices"])


def frozen(model: Any, choices: Choices) -> Any:
    space = ModelSpace(model)
    try:
        module = space.plain(space.architecture(choices))
        configs.update(module)
        return module
    finally:
        space.select(space.architecture({}))
