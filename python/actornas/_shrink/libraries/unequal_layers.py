"""Saves a model of transformers whose layers have sizes of their own, so that transformers alone can load it.

Its config gets the sizes that differ from those which the class builds, and its folder gets a file with subclasses that
apply them. `auto_map` names these subclasses. They have the names of their parents, by which pipelines know a model.
"""

from __future__ import annotations

import contextlib
import functools
import inspect
import os
import sys
import types
from pathlib import Path
from typing import Any

import torch

from ..._job.copies import copy_of
from ..user_types import Model
from . import configs, differences, probing, resizing

_MODULE = "modeling_smaller"
_OF_HEADS = "num_attention_heads", "num_heads", "n_heads", "all_head_size"
_CODE = '''

def resize_all(model):
    """Gives the layers their sizes, before from_pretrained fills them. A new head follows the width of the base."""
    sizes = model.config.layer_sizes
    numbers = numbers_in(model.base_model)
    resize(model.base_model, sizes["base"])
    require_known(model.base_model, sizes, numbers)
    if type(model).__name__ == sizes["class"]:
        resize(model, sizes["head"])
    else:
        usual, own = sizes["width"]
        base = {id(tensor) for name, tensor in model.base_model.named_parameters() if not name.startswith("pooler.")}
        new = {name: tensor.shape for name, tensor in model.named_parameters() if id(tensor) not in base}
        resize(model, {name: [own if size == usual else size for size in shape] for name, shape in new.items()})


def require_known(base, sizes, numbers):
    """Another version of transformers may rename layers, or take their sizes from other attributes."""
    built = {kind_of(name) for name, _ in base.named_parameters(remove_duplicate=False)}
    former = {numbers[path] for path in sizes["base"] if path in numbers}
    stale = (path for path, size in numbers_in(base).items() if size in former and not path.startswith("pooler."))
    unknown = [path for path in stale if kind_of(path) not in sizes["numbers"]]
    if sizes["has_own_kinds"] and not hasattr(type(base.config)(), "layer_types"):
        unknown.append("layer_types")
    reject(sizes, [name for name in sizes["tensors"] if name not in built] + unknown)


def loaded(load, *args, output_loading_info=False, **kwargs):
    """from_pretrained only warns of a tensor that it has filled at random."""
    model, report = load(*args, output_loading_info=True, **kwargs)
    sizes, start = model.config.layer_sizes, f"{model.base_model_prefix}."
    names = [*report["missing_keys"], *(key if isinstance(key, str) else key[0] for key in report["mismatched_keys"])]
    reject(sizes, [name for name in names if kind_of(name.removeprefix(start)) in sizes["tensors"]])
    is_other = transformers.__version__ != sizes["version"]
    # Weights that have trained since then compute something else in any version.
    if is_other and sizes["probe"] and digest_of(model.base_model) == sizes["digest"]:
        found, expected = torch.tensor(probed(model.base_model)), torch.tensor(sizes["probe"])
        is_same = found.shape == expected.shape and (found - expected).norm() <= 0.1 * expected.norm()
        reject(sizes, [] if is_same else ["the layers"])
    return (model, report) if output_loading_info else model


def reject(sizes, faults):
    if faults:
        raise RuntimeError(
            f"transformers {transformers.__version__} cannot load {faults[0]} of this folder. "
            f"Install transformers=={sizes['version']}, which has written it."
        )
'''
_CLASS = '''

class {0}(transformers.{0}):
    def __init__(self, config, *args, **kwargs):
        super().__init__(config, *args, **kwargs)
        resize_all(self)

    @classmethod
    def from_pretrained(cls, *args, **kwargs):
        return loaded(super().from_pretrained, *args, **kwargs)

    @classmethod
    def is_custom_code(cls):
        """The weights have their published names, which transformers translates only for its own classes."""
        return False
'''


def save_with_code(model: torch.nn.Module) -> None:
    """Extends the model's save_pretrained. The model keeps its class."""
    vars(model)["save_pretrained"] = functools.partial(_save, model)


def _library_class(model: torch.nn.Module) -> Any:
    """A model that was loaded with its code has a subclass."""
    library = sys.modules["transformers"]
    return next(
        base for base in type(model).__mro__ if getattr(library, base.__name__, None) is base and base.config_class
    )


def sizes_of(model: Model) -> dict[str, Any]:
    """Returns the shapes and the attributes in which a model differs from what its class builds from its config.

    Raises:
        ValueError: The class is not one of transformers, or builds other layers.
    """
    kind = _library_class(model)
    if type(model).__name__ != kind.__name__:
        raise ValueError(f"{type(model).__name__} is no class of transformers.")
    with torch.device("meta"):
        built = kind(model.config)
    sizes: dict[str, Any] = {"class": kind.__name__, "width": [_width(built), _width(model)], "base": {}, "head": {}}
    start = "" if model.base_model is model else f"{model.base_model_prefix}."
    for path, size in (_heads(built, model) | differences.between(built, model)).items():
        sizes["base" if path.startswith(start) else "head"][path.removeprefix(start)] = size
    return sizes


def _heads(built: torch.nn.Module, model: torch.nn.Module) -> dict[str, int]:
    """Returns the sizes that follow the heads. Another version may read those that this one does not."""
    found, usual = dict[str, int](), dict(built.named_modules())
    for path, layer in model.named_modules():
        before, after = (next(own.children(), None) for own in (usual.get(path, layer), layer))
        if (
            isinstance(before, torch.nn.Linear)
            and isinstance(after, torch.nn.Linear)
            and len(after.weight) < len(before.weight)
        ):
            names = _OF_HEADS + ("dim",) * hasattr(layer, "n_heads")  # DistilBERT divides that by its heads
            sizes = {name: own for name, own in vars(usual[path]).items() if name in names and type(own) is int}
            found |= {f"{path}.{name}": own * len(after.weight) // len(before.weight) for name, own in sizes.items()}
    return found


def _names(base: Model) -> dict[str, Any]:
    """Returns what the folder's code expects of any version. Some heads have no pooler."""
    tensors = (name for name, _ in base.named_parameters() if not name.startswith("pooler."))
    probe: list[float] = []
    with contextlib.suppress(Exception):  # a model may need further inputs
        probe = probing.probed(copy_of(base))
    return {
        "probe": probe,
        "digest": probing.digest_of(base),
        "version": sys.modules["transformers"].__version__,
        "tensors": sorted({*map(resizing.kind_of, tensors)}),
        "numbers": sorted({*map(resizing.kind_of, resizing.numbers_in(base))}),
    }


def _width(model: Model) -> int:
    """Returns the width that a head reads, which is that of the base's last vector."""
    tensors = (parameter for name, parameter in model.base_model.named_parameters() if not name.startswith("pooler."))
    return [0, *(len(tensor) for tensor in tensors if tensor.dim() == 1)][-1]


def auto_classes_of(config: type) -> dict[str, list[str]]:
    """Returns the classes that each Auto class of transformers may build for a class of configs."""
    library, found = sys.modules["transformers"], {}
    for name in sorted(name for name in library.__all__ if name.startswith("AutoModel")):  # dir() takes seconds
        known = getattr(getattr(library, name), "_model_mapping", None)
        if known is not None and config in known:
            options = known[config] if isinstance(known[config], (list, tuple)) else [known[config]]
            found[name] = [option.__name__ for option in options]
    return found


def _classes(model: Model) -> dict[str, str]:
    own = _library_class(model).__name__
    return {auto: own if own in names else names[0] for auto, names in auto_classes_of(type(model.config)).items()}


def _code(model: torch.nn.Module) -> str:
    names = dict.fromkeys([_library_class(model).__name__, *_classes(model).values()])
    start = differences.code().replace("import torch\n", "import torch\nimport transformers\n")
    return start + "\n\n" + inspect.getsource(probing) + _CODE + "".join(map(_CLASS.format, names))


def _save(model: Model, save_directory: str | os.PathLike[str], *args: Any, **kwargs: Any) -> object:
    sizes = sizes_of(model)
    sizes["has_own_kinds"] = configs.has_own_kinds(model.config)
    if sizes["base"] or sizes["head"] or sizes["has_own_kinds"]:
        model.config.layer_sizes = sizes | _names(model.base_model)
        if "factorized" in sizes["base"].values():  # a new head for words cannot share such a table
            model.config.tie_word_embeddings = False
        model.config.auto_map = {auto: f"{_MODULE}.{name}" for auto, name in _classes(model).items()}
        os.makedirs(save_directory, exist_ok=True)
        Path(save_directory, f"{_MODULE}.py").write_text(_code(model), encoding="utf-8")
    return type(model).save_pretrained(model, save_directory, *args, **kwargs)


def are_in(folder: Path) -> bool:
    return Path(folder, f"{_MODULE}.py").exists()


def load(model: Model, folder: str) -> Model:
    """Loads a folder that the model has just written.

    Unlike trust_remote_code, it leaves no copy of the code in a cache.
    """
    file = Path(folder, f"{_MODULE}.py")
    if not file.exists():
        return type(model).from_pretrained(folder, attn_implementation=model.config._attn_implementation)
    module = sys.modules[_MODULE] = types.ModuleType(_MODULE)  # transformers reads the source of a model's class
    try:
        module.__file__ = str(file)
        exec(compile(file.read_text(encoding="utf-8"), file, "exec"), vars(module))  # noqa: S102 - it is our own
        own = getattr(module, _library_class(model).__name__)
        return own.from_pretrained(folder, attn_implementation=model.config._attn_implementation)
    finally:
        del sys.modules[_MODULE]
