"""Saves a model of transformers whose layers have sizes of their own, so that transformers alone can load it.

Its config gets the sizes that differ from those which the class builds, and its folder gets a file with subclasses that
apply them. `auto_map` names these subclasses.
"""

from __future__ import annotations

import functools
import inspect
import os
import sys
import types
from pathlib import Path
from typing import Any

import torch

_MODULE = "modeling_smaller"
_CODE = '''"""The classes of a model whose layers have sizes of their own. config.json lists them in layer_sizes."""

import torch
import transformers


def resize(model):
    """Gives the layers their sizes, before from_pretrained fills them. Another head keeps the sizes of its own."""
    sizes = model.config.layer_sizes
    own = type(model).__name__ == "Smaller" + sizes["class"]
    for root, changes in [(model.base_model, sizes["base"]), (model, sizes["head"] if own else {})]:
        for path, size in changes.items():
            owner, _, name = path.rpartition(".")
            layer = root.get_submodule(owner)
            before = getattr(layer, name)
            if isinstance(before, torch.nn.Parameter):
                before.data = torch.nn.init.normal_(before.new_empty(size), std=0.02)
            else:
                setattr(layer, name, before.new_zeros(size) if torch.is_tensor(before) else type(before)(size))
'''
_CLASS = """

class Smaller{0}(transformers.{0}):
    def __init__(self, config, *args, **kwargs):
        super().__init__(config, *args, **kwargs)
        resize(self)
"""


def save_with_code(model: Any) -> None:
    """Extends the model's save_pretrained. The model keeps its class."""
    vars(model)["save_pretrained"] = functools.partial(_save, model)


def _library_class(model: Any) -> Any:
    """A model that was loaded with its code has a subclass."""
    library = sys.modules["transformers"]
    return next(one for one in type(model).__mro__ if getattr(library, one.__name__, None) is one and one.config_class)


def sizes_of(model: Any) -> dict[str, Any]:
    """Returns the shapes and the attributes in which a model differs from what its class builds from its config.

    Raises:
        ValueError: The class is not one of transformers, or builds other layers.
    """
    kind = _library_class(model)
    if type(model).__name__ not in (kind.__name__, f"Smaller{kind.__name__}"):
        raise ValueError(f"{type(model).__name__} is no class of transformers.")
    with torch.device("meta"):
        built = dict(kind(model.config).named_modules())
    layers = dict(model.named_modules())
    if missing := [path for path, layer in built.items() if layer._parameters and path not in layers]:
        raise ValueError(f"The config builds {missing[0]}, which the model lacks.")
    start = "" if model.base_model is model else f"{model.base_model_prefix}."
    sizes: dict[str, Any] = {"class": kind.__name__, "base": {}, "head": {}}
    for path, layer in layers.items():
        if path not in built:
            raise ValueError(f"The config does not build {path}.")
        usual = _sizes(built[path])
        for name, size in _sizes(layer).items():
            if size != usual.get(name, size):
                whole = f"{path}.{name}".lstrip(".")
                sizes["base" if whole.startswith(start) else "head"][whole.removeprefix(start)] = size
    return sizes


def _sizes(layer: Any) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for name, value in (vars(layer) | layer._parameters | layer._buffers).items():
        if torch.is_tensor(value):
            found[name] = list(value.shape)
        elif type(value) is int and not name.startswith("_"):
            found[name] = value
        elif isinstance(value, (list, tuple)) and value and all(type(one) is int for one in value):
            found[name] = list(value)
    return found


def _classes(model: Any) -> dict[str, str]:
    """Returns the class that each Auto class of transformers builds for the model's config."""
    library, config = sys.modules["transformers"], type(model.config)
    found = {}
    for name in (name for name in dir(library) if name.startswith("AutoModel")):
        known = getattr(getattr(library, name), "_model_mapping", None)
        if known is not None and config in known:
            options = known[config] if isinstance(known[config], (list, tuple)) else [known[config]]
            found[name] = (_library_class(model) if _library_class(model) in options else options[0]).__name__
    return found


def _code(model: Any) -> str:
    names = dict.fromkeys([_library_class(model).__name__, *_classes(model).values()])
    return _CODE + "".join(map(_CLASS.format, names))


def _save(model: Any, save_directory: str | os.PathLike[str], *args: Any, **kwargs: Any) -> Any:
    sizes = sizes_of(model)
    if sizes["base"] or sizes["head"]:
        model.config.layer_sizes = sizes
        model.config.auto_map = {auto: f"{_MODULE}.Smaller{name}" for auto, name in _classes(model).items()}
        os.makedirs(save_directory, exist_ok=True)
        Path(save_directory, f"{_MODULE}.py").write_text(_code(model), encoding="utf-8")
        # transformers would give the weights their published names, and does not translate those for a class of ours.
        if "save_original_format" in inspect.signature(type(model).save_pretrained).parameters:
            kwargs["save_original_format"] = False
    return type(model).save_pretrained(model, save_directory, *args, **kwargs)


def load(model: Any, folder: str) -> Any:
    """Loads a folder that the model has just written. Unlike trust_remote_code, it leaves no copy of the code in a cache."""
    kind, file = _library_class(model), Path(folder, f"{_MODULE}.py")
    if not file.exists():
        return kind.from_pretrained(folder, attn_implementation=model.config._attn_implementation)
    module = sys.modules[_MODULE] = types.ModuleType(_MODULE)  # transformers reads the source of a model's class
    try:
        module.__file__ = str(file)
        exec(compile(file.read_text(encoding="utf-8"), file, "exec"), vars(module))  # noqa: S102 - it is our own
        own = getattr(module, f"Smaller{kind.__name__}")
        return own.from_pretrained(folder, attn_implementation=model.config._attn_implementation)
    finally:
        del sys.modules[_MODULE]
