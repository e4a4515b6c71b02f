"""A published model before it is loaded: a name on a model hub, or a folder."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import json
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ..._client.launcher import ConfigurationError

_WEIGHTS = "model.safetensors", "pytorch_model.bin"
_LICENCE_FILES = "LICENSE", "LICENSE.txt", "LICENSE.md", "NOTICE"


@dataclasses.dataclass(frozen=True)
class Source:
    """Reads the files of a model. Only a file that is known to be absent counts as absent.

    Attributes:
        trusts_code: whether the model's own code runs. None if the user has not said.
    """

    name: str
    trusts_code: bool | None = None

    @property
    def is_folder(self) -> bool:
        return os.path.isdir(self.name)

    @property
    def is_here(self) -> bool:
        """Whether the model is a folder, or has been downloaded."""
        if self.is_folder:
            return True
        with contextlib.suppress(ImportError, ValueError):  # the latter for a folder that is gone
            return isinstance(self._cached("config.json"), str)
        return False

    def _cached(self, name: str) -> object:
        """Returns the path of a downloaded file, another object for an absent one, and None for an unknown one."""
        import huggingface_hub

        return huggingface_hub.try_to_load_from_cache(self.name, name)

    @functools.cached_property
    def config(self) -> dict[str, Any]:
        """The file config.json. Reading it finds out whether the model is there."""
        if not self.is_folder and (os.path.exists(self.name) or not re.fullmatch(r"\w[\w.-]*(/[\w.-]+)?", self.name)):
            raise ConfigurationError(
                f"{self.name} is no folder, and no name on a model hub, such as distilbert/distilgpt2."
                + " Of a page's address, give only the owner and the name." * ("://" in self.name)
            )
        if (config := self.json("config.json")) is None:
            raise ConfigurationError(
                f"{self.name} has no config.json. It must be a whole model of transformers, sentence-transformers or "
                "timm, in the format of PyTorch. Merge an adapter into its model first."
            )
        return dict(config)

    def json(self, name: str) -> Any:
        file = self.file(name)
        try:
            return json.loads(file.read_bytes()) if file else None
        except ValueError as error:
            raise ConfigurationError(f"{name} of {self.name} is no valid JSON: {error}") from error

    def file(self, name: str) -> Path | None:
        """Returns a file, if the model has it. With HF_HUB_OFFLINE, the model has what the cache has."""
        if self.is_folder:
            return self._local_file(name)
        import huggingface_hub

        try:
            return Path(huggingface_hub.hf_hub_download(self.name, name))
        except Exception as error:
            if _status(error) == 404 and "Repository" not in type(error).__name__:
                return None
            if name == "config.json":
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
                f"If the cache has the whole model, name its folder: {Path(str(self._cached('config.json'))).parent}"
            )

    def _refusal(self, error: BaseException) -> str:
        if "Gated" in type(error).__name__:
            return f"{self.name} is gated. Accept its terms on its page of the model hub, and run: hf auth login"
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
                return self._size(name) // width
            with contextlib.suppress(Exception):
                return int(self.json(f"{name}.index.json")["metadata"]["total_size"]) // width
        return 0

    def _size(self, name: str) -> int:
        if self.is_folder:
            return Path(self.name, name).stat().st_size
        import huggingface_hub as hub

        if isinstance(cached := self._cached(name), str):
            return os.path.getsize(cached)
        return hub.get_hf_file_metadata(hub.hf_hub_url(self.name, name)).size or 0

    def require_trust(self) -> None:
        if not self.trusts_code:
            raise ConfigurationError(
                f"{self.name} has Python code of its own, which would run on this machine. "
                "Read that code, and if you trust it, add --trust-remote-code."
            )

    def licence(self) -> dict[str, str]:
        """Returns the fields of the model card that name the licence."""
        card = self._terms("README.md")
        head = re.match(r"\s*---\n(.*?)\n---", card.read_text("utf-8-sig", "replace") if card else "", re.DOTALL)
        fields = re.findall(r"(?m)^(license(?:_name|_link)?):\s*(?:- +)?(\S.*)", head[1] if head else "")
        return {name: value.strip("\"' ") for name, value in fields}

    def licence_files(self) -> list[Path]:
        return [file for name in _LICENCE_FILES if (file := self._terms(name))]

    def _terms(self, name: str) -> Path | None:
        return self.file(name) if self.is_folder else _of_hub(self.name, name)


@functools.cache
def _of_hub(model: str, name: str) -> Path | None:
    """The command asks before its work, and a failure of the hub must not end it afterwards."""
    return Source(model).file(name)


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
