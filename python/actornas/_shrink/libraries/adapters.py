"""Merges adapters of peft, such as LoRA, into their models. A smaller model then needs neither."""

from __future__ import annotations

import importlib
from typing import Any

import torch

from ..._client.launcher import ConfigurationError
from ..._job.copies import copy_of, identity_of, replaced
from .. import packages
from ..source import ADAPTER, Source
from ..user_types import Model
from .library import has_class_of

_AUTO_CLASSES = {
    "CAUSAL_LM": "AutoModelForCausalLM",
    "SEQ_CLS": "AutoModelForSequenceClassification",
    "TOKEN_CLS": "AutoModelForTokenClassification",
    "FEATURE_EXTRACTION": "AutoModel",
    "QUESTION_ANS": "AutoModelForQuestionAnswering",
}
_PREFIX = "base_model.model."
_HEADS = "classifier.weight", "classifier.out_proj.weight", "score.weight"


def merged(model: Model) -> Model:
    """Returns a copy that computes the same without adapters. Without any that can be merged, it returns the model."""
    if not isinstance(model, torch.nn.Module) or not (layers := _layers(model)) or _obstacle(model):
        return model
    changed = {identity_of(tensor) for layer in layers.values() for tensor in layer.parameters()}
    made = copy_of(model, lambda tensor: tensor.clone() if identity_of(tensor) in changed else tensor)
    for path, layer in reversed(_layers(made).items()):
        is_off = layer.disable_adapters
        if is_off and hasattr(layer, "original_module"):
            made = replaced(made, path, layer.original_module)
        elif unload := getattr(layer, "unload_and_optionally_merge_module", None):
            made = replaced(made, path, unload(merge=not is_off, safe_merge=False, adapter_names=None))
        else:
            if not is_off:
                layer.merge()
            made = replaced(made, path, layer.get_base_layer())
    for path, wrapper in _wrappers(made).items():
        made = replaced(made, path, wrapper.get_base_model())
    for module in made.modules():
        for name in "peft_config", "_hf_peft_config_loaded":  # transformers would save only an adapter
            vars(module).pop(name, None)
    return made.requires_grad_().eval()


def _layers(model: Model) -> dict[str, Any]:
    return {
        path: module
        for path, module in model.named_modules()
        if has_class_of(module, "peft")
        if hasattr(type(module), "get_base_layer") or hasattr(type(module), "unload_and_optionally_merge_module")
    }


def _wrappers(model: Model) -> dict[str, Any]:
    found = ((path, module) for path, module in model.named_modules() if has_class_of(module, "peft"))
    return {path: module for path, module in found if hasattr(type(module), "get_base_model")}


def _obstacle(model: Model) -> str | None:
    if any(wrapper.active_peft_config.is_prompt_learning for wrapper in _wrappers(model).values()):
        return "it adds a prompt, and changes no weights"
    uses = [identity_of(tensor) for _, tensor in model.named_parameters(remove_duplicate=False)]
    for path, layer in _layers(model).items():
        inner = layer.get_base_layer() if hasattr(type(layer), "get_base_layer") else layer
        if inner is not layer and any(uses.count(identity_of(tensor)) > 1 for tensor in inner.parameters()):
            return f"it changes only {path}, whose weights another layer shares"
    return None


def described(source: Source, config: Any) -> tuple[str | None, str | None]:
    """Returns the Auto class of an adapter's task, and the class that it was trained in, as far as it names them.

    If the adapter brings a new head, the config gets its size.
    """
    if (adapter := source.json(ADAPTER)) is None:
        return None, None
    if file := source.file("adapter_model.safetensors"):
        with importlib.import_module("safetensors").safe_open(file, "pt") as tensors:
            for name in (name for name in tensors.keys() if name.endswith(_HEADS)):  # noqa: SIM118 - it is no dict
                if (count := tensors.get_slice(name).get_shape()[0]) != config.num_labels:
                    config.num_labels = count
    return _AUTO_CLASSES.get(adapter.get("task_type")), (adapter.get("auto_mapping") or {}).get("base_model_class")


def loaded(kind: Any, source: Source, config: Any) -> tuple[Model, list[str]]:
    """Loads a model of transformers with its adapter, if it has one. Returns it, and the tensors that it lacks."""
    options = {"config": config, "dtype": "auto", "output_loading_info": True, **source.base.arguments}
    if source.file(ADAPTER) is None:
        model, report = kind.from_pretrained(source.name, **options)
        return model, [*report["missing_keys"]]
    packages.require(f"The adapter of {source.name}", "peft")
    model, report = kind.from_pretrained(source.base.name, **options)
    missing, peft = [*report["missing_keys"]], importlib.import_module("peft")
    if not _layers(model):  # transformers itself loads an adapter that lies beside the whole weights
        model = peft.PeftModel.from_pretrained(model, source.name, revision=source.revision)
    # peft only warns of the tensors that fit no layer.
    added = peft.load_peft_weights(source.name, "cpu", revision=source.revision)
    added = [name.removeprefix(_PREFIX) for name in added]
    known = {name.removeprefix(_PREFIX).replace(".default", "") for name in model.state_dict()}
    known |= {name.replace(".modules_to_save", "") for name in known}
    if unused := [name for name in added if name not in known]:
        raise ConfigurationError(
            f"The adapter of {source.name} has {unused[0]}, which a {config.model_type} of its task lacks. "
            f"Correct task_type in {ADAPTER}, or merge the adapter yourself."
        )
    missing = [name for name in missing if name not in added]
    if obstacle := _obstacle(model):
        raise ConfigurationError(f"The adapter of {source.name} cannot be merged into its model, because {obstacle}.")
    return merged(model), missing
