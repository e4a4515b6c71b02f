"""A trained language model."""

from __future__ import annotations

import os
import threading
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Self

from .._client.launcher import ConfigurationError, SearchError
from .._client.results import load
from .server import Server


class LanguageModel:
    """Writes, answers and scores. Its first use starts a process, which `close` or a `with` block ends.

    A wrong argument raises ConfigurationError, and any other failure SearchError.
    """

    def __init__(self, folder: str | os.PathLike[str]) -> None:
        self.folder = Path(folder).absolute()
        self._server: Server | None = None
        self._lock = threading.Lock()

    def generate(
        self,
        prompt: str = "",
        *,
        tokens: int = 300,
        temperature: float | None = None,
        top_p: float | None = None,
        stop: str | Sequence[str] | None = None,
        seed: int | None = None,
    ) -> str:
        """Returns the text that follows a prompt.

        Args:
            prompt: The beginning, which may end inside a word.
            tokens: The most tokens to write.
            temperature: Lower values favour probable tokens; by default that of the model.
            top_p: The share of the probability from which tokens are drawn.
            stop: Texts before which to end.
            seed: Makes the text repeatable.
        """
        sampling = {"max_tokens": tokens, "temperature": temperature, "top_p": top_p, "stop": stop, "seed": seed}
        return str(self._post("completions", prompt=prompt, **sampling)["choices"][0]["text"])

    def answer(
        self,
        message: str | Sequence[Mapping[str, object]],
        *,
        tokens: int = 300,
        temperature: float | None = None,
        top_p: float | None = None,
        stop: str | Sequence[str] | None = None,
        seed: int | None = None,
    ) -> str:
        """Answers a message, or a list such as `[{"role": "user", "content": "Hello"}]`. See `generate`.

        A model of plain text continues the last message.
        """
        messages = [{"role": "user", "content": message}] if isinstance(message, str) else message
        sampling = {"max_tokens": tokens, "temperature": temperature, "top_p": top_p, "stop": stop, "seed": seed}
        return str(self._post("chat/completions", messages=messages, **sampling)["choices"][0]["message"]["content"])

    def score(self, text: str, *, per_line: bool = False, per_token: bool = False) -> dict[str, Any]:
        """Returns the summary of `nas score --json`, with the lists `lines` and `tokens` if they are asked for."""
        if not isinstance(text, str):  # a Path would be scored by its name
            raise ConfigurationError(f"text is {text!r:.60}. It must be a string.")
        return self._post("score", text=text, per_line=per_line, per_token=per_token)

    def words(self, prefix: str, count: int = 5) -> list[dict[str, Any]]:
        """Returns the likeliest words that complete a prefix, with `word`, `completion` and `log_probability`."""
        return list(self._post("words", prefix=prefix, n=count)["words"])

    def close(self) -> None:
        """Ends the process. A further use starts a new one."""
        with self._lock:
            if self._server:
                self._server.close()

    def _post(self, route: str, **request: object) -> dict[str, Any]:
        with self._lock:
            if not (self._server and self._server.runs()):
                self._server = Server(self.folder)
            server = self._server
        return server.post(route, request)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __reduce__(self) -> tuple[type[LanguageModel], tuple[Path]]:
        return LanguageModel, (self.folder,)

    def __repr__(self) -> str:
        return f"<language model in {self.folder}>"


def load_model(run: str | os.PathLike[str], *, cluster: str | None = None) -> LanguageModel:
    """Returns the language model of a run.

    Args:
        run: The name or folder of a run, or a copy of its folder `best/`.
        cluster: The address of a core node that has the run. The model goes to a temporary folder that stays.
    """
    if cluster is not None:
        return LanguageModel(load(run, cluster=cluster).files())
    for folder in (Path(run).expanduser(), Path("runs", run)):
        if (folder / "best/vocabulary.txt").exists():
            return LanguageModel(folder / "best")
        if (folder / "vocabulary.txt").exists() or (folder / "config.conf").exists():  # nas exports the model so far
            return LanguageModel(folder)
    raise SearchError(f"{run} is not a run. Give a name in runs/, the folder of a run, or a copy of its folder best/.")
