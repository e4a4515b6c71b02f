"""Models of timm. A folder has the weights, the config of the original, and a hubconf.py that resizes its layers."""

from __future__ import annotations

import dataclasses
import functools
import importlib
import json
import statistics
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.calls import Call
from ..._job.copies import copy_of, member, unwrapped
from ..distil.distance import AUTO, DIRECTIONS, LOGITS
from ..head import Head
from ..request import Request
from ..source import Source
from ..user_types import Model
from . import checkpoint, configs, differences
from .library import CLASSES, PICTURES, Library, Published, has_class_of, in_grey

if TYPE_CHECKING:
    from PIL.Image import Image

_WIDTHS = "num_features", "head_hidden_size", "embed_dim", "head.in_features", "head.num_features"
_OF_THE_ORIGINAL = "url", "file", "hf_hub_id", "hf_hub_filename", "source", "state_dict"
_ENTRY = '''

def model():
    """Returns the model in evaluation mode."""
    import json
    from pathlib import Path

    import timm
    from safetensors.torch import load_model

    folder = Path(__file__).parent
    config = json.loads((folder / "config.json").read_bytes())
    built = timm.create_model(config["architecture"], **config["model_args"])
    built.pretrained_cfg = built.default_cfg = config["pretrained_cfg"]
    resize(built, config["layer_sizes"])
    for stage, width in zip(getattr(built, "feature_info", ()), config["stages"]):
        stage["num_chs"] = width
    load_model(built, folder / "model.safetensors")
    return built.eval()
'''


class Timm(Library):
    name = "timm"

    def owns(self, module: torch.nn.Module) -> bool:
        return has_class_of(module, "timm") and hasattr(module, "reset_classifier")

    def with_defaults(self, request: Request) -> Request:
        model, data = unwrapped(request.model), importlib.import_module("timm.data")
        names, aliases = getattr(model, "pretrained_cfg", {}).get("label_names"), []
        if not names and model.num_classes and (subset := data.infer_imagenet_subset(model)):
            known = data.ImageNetInfo(subset)
            aliases = known.label_names()
            names = [known.label_name_to_description(name) for name in aliases]
        head = Head(
            CLASSES if model.num_classes else None,
            (LOGITS if model.num_classes else DIRECTIONS) if request.distill == AUTO else None,
            names or [*map(str, range(model.num_classes))],
            aliases,
            reads_pictures=True,
            pictures=_reader(model) if request.labelled else None,
        )
        return dataclasses.replace(request, head=head)

    def settle(self, smaller: Model, original: Model) -> None:
        after, before = (_first_matrix(model.get_classifier()) for model in (smaller, original))
        for path in _WIDTHS if after is not None and before is not None else ():
            if member(smaller, path) == before.shape[1]:
                owner, _, name = path.rpartition(".")
                setattr(member(smaller, owner), name, after.shape[1])
        for stage in _stages(smaller):
            stage["num_chs"] = _width_after(stage["module"], stage["num_chs"], smaller, original)

    def uses(self, module: Model, call: Call) -> dict[str, Callable[[], object]]:
        def take_head() -> None:
            copy = copy_of(module)
            copy.reset_classifier(3)
            copy(next(tensor for tensor in call.tensors() if tensor.dim() == 4))

        return {"take a new head": take_head}

    def origin(self, module: torch.nn.Module) -> Source | None:
        config = getattr(module, "pretrained_cfg", {})
        name, _, revision = str(config.get("hf_hub_id") or "").partition("@")
        name = name or str(config.get("file") or "")
        return Source(name, revision=revision or None) if name else None

    def onnx_names(self, module: Model) -> Mapping[str, str]:
        return {"x": "pixel_values", "output": "logits" if module.num_classes else "pooler_output"}

    def save(self, module: Model, folder: Path) -> None:
        import timm
        from safetensors.torch import save_model

        if "architecture" not in getattr(module, "pretrained_cfg", {}):
            raise ConfigurationError("Only a model from timm.create_model has a config to save. Use torch.save.")
        origin, pool = self.origin(module), getattr(module, "global_pool", None)
        pool = getattr(pool or member(module, "head.global_pool"), "pool_type", pool)
        arguments = origin.downloaded.config.get("model_args", {}) if origin and origin.is_here else {}
        if recorded := getattr(timm.models, "get_model_args", None):  # a newer timm knows all arguments
            arguments |= recorded(module)
        arguments |= {"num_classes": module.num_classes} | ({"global_pool": pool} if isinstance(pool, str) else {})
        described = {name: own for name, own in module.pretrained_cfg.items() if name not in _OF_THE_ORIGINAL}
        config = {"architecture": described["architecture"], "model_args": arguments, "pretrained_cfg": described}
        config["stages"] = [stage["num_chs"] for stage in _stages(module)]
        with torch.device("meta"):
            config["layer_sizes"] = differences.between(timm.create_model(config["architecture"], **arguments), module)
        (folder / "config.json").write_text(json.dumps(config, indent=2) + "\n", encoding="utf-8")
        (folder / "hubconf.py").write_text(differences.code() + _ENTRY, encoding="utf-8")
        save_model(module, str(folder / "model.safetensors"))

    def lines(self, module: torch.nn.Module, folder: Path, shown: str) -> list[str]:
        return [
            "import timm, torch",
            f'model = torch.hub.load({shown}, "model", source="local")',
            "transform = timm.data.create_transform(**timm.data.resolve_model_data_config(model))",
        ]

    def publishes(self, source: Source) -> bool:
        return "architecture" in source.config and "model_type" not in source.config

    def open(self, source: Source, tokens: int | None) -> Published:
        import timm

        if "layer_sizes" in source.config:
            source.require_trust()
            load: Any = torch.hub.load
            model = load(source.name, "model", source="local")
            model.pretrained_cfg["file"] = source.name
        else:
            source.require_readable(["model.safetensors"])
            name = f"{source.name}@{source.revision}" if source.revision else source.name
            model = timm.create_model(f"{'local-dir' if source.is_folder else 'hf-hub'}:{name}", pretrained=True)
            _require_classifier(source, model)
        kind = "logits" if model.num_classes else "directions"
        arguments = {"collate": _reader(model), "batch_size": 8, "distill": kind}
        return Published(model.eval(), (PICTURES,), arguments)


def _reader(model: Model) -> Callable[[list[Image]], Any]:
    data = importlib.import_module("timm.data")
    config = data.resolve_model_data_config(model)
    is_grey = next(weight for weight in model.parameters() if weight.dim() == 4).shape[1] == 1
    if is_grey:  # the config may still have three channels
        config |= {name: (statistics.fmean(config[name]),) for name in ("mean", "std")}
    read = functools.partial(_pixels, data.create_transform(**config))
    return functools.partial(in_grey, read) if is_grey else read


def _require_classifier(source: Source, model: Model) -> None:
    """timm drops the stored classifier if the config has two numbers of classes. Otherwise it loads strictly."""
    stored = model.pretrained_cfg
    if model.num_classes and model.num_classes != stored["num_classes"]:
        layers = [stored["classifier"]] if isinstance(stored["classifier"], str) else stored["classifier"]
        raise checkpoint.lack(source, [f"{layer}.weight" for layer in layers])


def _stages(model: torch.nn.Module) -> list[dict[str, Any]]:
    stages = getattr(model, "feature_info", [])
    return list(getattr(stages, "info", stages))


def _width_after(stage: str, usual: int, smaller: torch.nn.Module, original: torch.nn.Module) -> int:
    """Returns the present length of the last vector up to the end of a module that had the width of its output."""
    width, has_begun = usual, False
    for path, layer in original.named_modules():
        if has_begun and not configs.is_within(path, stage):
            break
        has_begun |= path == stage
        for name, vector in layer.named_parameters(recurse=False):
            if vector.shape == (usual,) and (own := member(smaller, f"{path}.{name}")) is not None:
                width = len(own)
    return width


def _first_matrix(classifier: torch.nn.Module | tuple[torch.nn.Module, ...]) -> Any:
    layer = classifier[0] if isinstance(classifier, tuple) else classifier
    return next((parameter for parameter in layer.parameters() if parameter.dim() > 1), None)


def _pixels(transform: Callable[[Image], torch.Tensor], pictures: list[Image]) -> torch.Tensor:
    return torch.stack([transform(picture) for picture in pictures])
