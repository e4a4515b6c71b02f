"""A published model before it is loaded: a name on a model hub, or a folder."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import importlib
import json
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from .._client.diagnostics import warn
from .._client.launcher import ConfigurationError

_WEIGHTS = "model.safetensors", "pytorch_model.bin"
ADAPTER, CARD = "adapter_config.json", "README.md"
# No other file is passed on. A training leaves its paths, its logs and its data in the same folder.
TERMS = (r"(\w+[-_])?(licen[cs]e|notice|copying|use_policy)([-_]\w+|-\w+-[\d.]+)?(\.(txt|md|rst|pdf|mit|apache))?",)
VOCABULARY = (
    r"tokenizer\.json",
    r"(vocab|merges|added_tokens)\.(json|txt)",
    r"(tokenizer|spiece|spm|sentencepiece)(\.bpe)?\.model",
    r"(source|target)\.spm|bpe\.codes",
)
TOKENIZER = r"(tokenizer_config|special_tokens_map|normalizer)\.json", r"chat_template\.(jinja|json)", *VOCABULARY
PROCESSOR = (r"(video_)?(pre)?processor_config\.json",)
MODULES = r"(modules|sentence_\w+_config|config_sentence_transformers)\.json", r"\d+_\w+/config\.json"
CONFIGS = (r"(generation_)?config\.json",)
_SMALL_FILES = re.escape(CARD), *TERMS, *TOKENIZER, *PROCESSOR, *MODULES, *CONFIGS
# The command lists the files of a model before its work, so that a failure of the hub cannot end it afterwards.
_LISTED: dict[Source, list[str]] = {}


@dataclasses.dataclass(frozen=True)
class Source:
    """Reads the files of a model. Only a file that is known to be absent counts as absent.

    Attributes:
        trusts_code: whether the model's own code runs. None if the user has not said.
        revision: a branch, a tag or a commit of the hub.
    """

    name: str
    trusts_code: bool | None = None
    revision: str | None = None

    @property
    def arguments(self) -> dict[str, Any]:
        """Those with which a library loads it."""
        return {"trust_remote_code": bool(self.trusts_code), "revision": self.revision}

    @property
    def is_folder(self) -> bool:
        return os.path.isdir(self.name)

    @property
    def title(self) -> str:
        """Its name without a path of this machine."""
        return os.path.basename(os.path.abspath(self.name)) if self.is_folder else self.name

    @property
    def is_here(self) -> bool:
        """Whether the model is a folder, or has been downloaded."""
        if self.is_folder:
            return True
        with contextlib.suppress(ImportError, ValueError):  # the latter for a folder that is gone
            return self._snapshot is not None
        return False

    @property
    def _snapshot(self) -> Path | None:
        """Its folder in the cache of the hub."""
        files = map(self._cached, ("config.json", ADAPTER))
        return next((Path(file).parent for file in files if isinstance(file, str)), None)

    @property
    def downloaded(self) -> Source:
        """What this machine has of it, which needs no network."""
        return self if self.is_folder else Source(str(self._snapshot))

    @property
    def commit(self) -> str | None:
        return None if self.is_folder or not self._snapshot else self._snapshot.name

    def _cached(self, name: str) -> object:
        """Returns the path of a downloaded file, another object for an absent one, and None for an unknown one."""
        import huggingface_hub

        return huggingface_hub.try_to_load_from_cache(self.name, name, revision=self.revision)

    @functools.cached_property
    def config(self) -> dict[str, Any]:
        """The file config.json. Reading it finds out whether the model is there."""
        if not self.is_folder and (os.path.exists(self.name) or not re.fullmatch(r"\w[\w.-]*(/[\w.-]+)?", self.name)):
            raise ConfigurationError(
                f"{self.name} is no folder, and no name on a model hub, such as distilbert/distilgpt2."
                + " Of a page's address, give only the owner and the name." * ("://" in self.name)
            )
        if self.is_folder and self.revision:
            raise ConfigurationError(f"{self.name} is a folder, which has no revisions. Leave out --revision.")
        if self.base is not self:
            return self.base.config
        if (config := self.json("config.json")) is None:
            if self.revision:
                raise ConfigurationError(
                    f"{self.name} has no config.json in the revision {self.revision}. Name a branch, a tag or a commit."
                )
            raise ConfigurationError(
                f"{self.name} has no config.json. It must be a model of transformers, sentence-transformers or "
                "timm in the format of PyTorch, or an adapter for one."
            )
        return dict(config)

    @functools.cached_property
    def base(self) -> Source:
        """The model with the whole weights. That is another one only if this is nothing but an adapter."""
        if self._own_file("config.json") or not (file := self._own_file(ADAPTER)):
            return self
        adapter = self._parsed(file)
        if (name := adapter.get("base_model_name_or_path")) in (None, "", self.name):
            raise ConfigurationError(f"{ADAPTER} of {self.name} must name its model as base_model_name_or_path.")
        return Source(name, self.trusts_code, adapter.get("revision"))

    def json(self, name: str) -> Any:
        return self._parsed(file) if (file := self.file(name)) else None

    def _parsed(self, file: Path) -> Any:
        try:
            return json.loads(file.read_bytes())
        except ValueError as error:
            raise ConfigurationError(f"{file.name} of {self.name} is no valid JSON: {error}") from error

    def file(self, name: str) -> Path | None:
        """Returns a file, if the model has it. With HF_HUB_OFFLINE, the model has what the cache has."""
        return self._own_file(name) or (None if self.base is self else self.base.file(name))

    def having(self, name: str) -> Source:
        """Returns the adapter if it has a file, and otherwise its model."""
        return self if self._own_file(name) else self.base

    def _own_file(self, name: str) -> Path | None:
        if self.is_folder:
            return self._local_file(name)
        import huggingface_hub

        # Once the files are listed, the hub is asked only for those that the cache lacks.
        listed = _LISTED.get(self)
        if listed is not None and name not in listed:
            return None
        try:
            revision = self.revision if listed is None else self.commit or self.revision
            return Path(huggingface_hub.hf_hub_download(self.name, name, revision=revision))
        except Exception as error:
            if _status(error) == 404 and not re.match("Repository|Revision", type(error).__name__):
                return None
            if name == "config.json" and not (_is_offline() and self._snapshot):
                raise ConfigurationError(self._refusal(error)) from error
            if _is_offline() or not isinstance(self._cached(name), (str, type(None))):
                return None
            advice = "Try again."
            if _status(error) is None:
                advice = "Check the network and the disk. If the cache has the whole model, set HF_HUB_OFFLINE=1."
            raise ConfigurationError(
                f"{name} of {self.name} cannot be downloaded ({error.__cause__ or error!r:.120}). {advice}"
            ) from error

    def _local_file(self, name: str) -> Path | None:
        file = Path(self.name, name)
        try:
            file.open("rb").close()
        except OSError as error:
            if isinstance(error, FileNotFoundError) and not any(map(_is_broken_link, (file, file.parent))):
                return None
            raise ConfigurationError(f"{file} exists, but cannot be read: {error.strerror}. Copy it again.") from error
        return file

    def require_readable(self, names: Iterable[str]) -> None:
        """Reads optional files before a library does, which would take any failure for their absence."""
        for name in names:
            if name.endswith(".json"):
                self.json(name)
            else:
                self.file(name)

    def require_known(self, name: str) -> None:
        """Rejects a cache that cannot tell whether the model has a file on which its outputs depend."""
        if not self.is_folder and _is_offline() and self._cached(name) is None:
            raise ConfigurationError(
                f"HF_HUB_OFFLINE is set, and the cache does not know whether {self.name} has {name}. Unset it. "
                f"If the cache has the whole model, name its folder: {self._snapshot}"
            )

    def _refusal(self, error: BaseException) -> str:
        if "Gated" in type(error).__name__:
            return f"{self.name} is gated. Accept its terms on its page of the model hub, and run: hf auth login"
        if self.revision and "Repository" not in type(error).__name__ and _status(error) in (403, 404):
            return f"The model hub offers no revision {self.revision} of {self.name}. Name a branch, a tag or a commit."
        if _status(error) in (401, 403, 404):
            return (
                f"There is no folder {self.name}, and the model hub offers you no model of that name. "
                f"Check its spelling{', and put its owner before it, as in owner/name' * ('/' not in self.name)}. "
                "For a private or gated model, run: hf auth login"
            )
        return (
            f"There is no folder {self.name}, no such model is in the cache, and the model hub cannot be reached "
            f"({error.__cause__ or error!r:.120}). Check the network and HF_HUB_OFFLINE, "
            "or name a folder with the model."
        )

    def weights(self) -> int:
        """Estimates the number of weights without downloading them. It is 0 if the files do not tell."""
        width = 2 if "16" in str(self.config.get("dtype") or self.config.get("torch_dtype")) else 4
        for name in _WEIGHTS:
            with contextlib.suppress(Exception):
                return self.base._size(name) // width
            with contextlib.suppress(Exception):
                return int(self.json(f"{name}.index.json")["metadata"]["total_size"]) // width
        return 0

    def _size(self, name: str) -> int:
        if self.is_folder:
            return Path(self.name, name).stat().st_size
        import huggingface_hub as hub

        if isinstance(cached := self._cached(name), str):
            return os.path.getsize(cached)
        return hub.get_hf_file_metadata(hub.hf_hub_url(self.name, name, revision=self.revision)).size or 0

    def require_trust(self) -> None:
        if not self.trusts_code:
            raise ConfigurationError(
                f"{self.name} has Python code of its own, which would run on this machine. "
                "Read that code, and if you trust it, add --trust-remote-code."
            )

    def small_files(self) -> dict[str, Path]:
        """Returns those that a smaller model may inherit, by their names."""
        own = {name: file for name in matching(self._names(), _SMALL_FILES) if (file := self._own_file(name))}
        if self.base is self:
            return own
        inherited = self.base.small_files()
        both = (name for name in matching(own, TERMS) if name in inherited)
        return inherited | own | {f"base-{name}": inherited[name] for name in both}

    def _names(self) -> list[str]:
        if folder := Path(self.name) if self.is_folder else _is_offline() and self._snapshot:
            files = (*folder.glob("*"), *folder.glob("*/config.json"))
            return [file.relative_to(folder).as_posix() for file in files if file.is_file()]
        import huggingface_hub

        try:
            if self not in _LISTED:
                _LISTED[self] = list(huggingface_hub.list_repo_files(self.name, revision=self.revision))
            return _LISTED[self]
        except Exception as error:
            raise ConfigurationError(
                f"The files of {self.name} cannot be listed ({error!r:.120}). Check the network. "
                "If the cache has the whole model, set HF_HUB_OFFLINE=1."
            ) from error

    def card(self) -> dict[str, Any]:
        """Returns the metadata of the model card. An adapter has its model's too, and both licences."""
        hub, yaml = map(importlib.import_module, ("huggingface_hub", "yaml"))
        inherited, file = {} if self.base is self else self.base.card(), self.small_files().get(CARD)
        text = file.read_text("utf-8-sig", "replace") if file else ""
        if not text.lstrip().startswith("---"):
            return inherited
        try:
            own = dict(hub.ModelCard(text, ignore_metadata_errors=True).data.to_dict())
        except (ValueError, TypeError, yaml.YAMLError) as error:
            warn(f"The head of {CARD} of {self.name} is no valid YAML, so its licence is unknown: {error!s:.120}")
            return inherited
        named = [found["license"] for found in (inherited, own) if "license" in found]
        licences = [*dict.fromkeys(one for entry in named for one in (entry if isinstance(entry, list) else [entry]))]
        return inherited | own | ({"license": licences} if named[1:] and licences[1:] else {})


def matching(names: Iterable[str], patterns: Iterable[str]) -> list[str]:
    return [*filter(re.compile("|".join(patterns), re.IGNORECASE).fullmatch, names)]


def _is_offline() -> bool:
    import huggingface_hub.constants

    return bool(huggingface_hub.constants.HF_HUB_OFFLINE)


def _is_broken_link(path: Path) -> bool:
    return path.is_symlink() and not path.exists()


def _status(error: BaseException | None) -> int | None:
    """Returns the HTTP status that has caused an error, if any."""
    if error is None:
        return None
    return getattr(getattr(error, "response", None), "status_code", None) or _status(error.__cause__)
