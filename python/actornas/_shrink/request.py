"""The arguments of one call of shrink()."""

from __future__ import annotations

import dataclasses
import os
import shlex
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from .._supernet.split import Batch
from .head import Head
from .runtimes import Runtime
from .user_types import Model, Result, Row

if TYPE_CHECKING:
    from .source import Source
    from .vocabulary.trimming import Trimming

PYTORCH, ONNX_RUNTIME = "pytorch", "onnxruntime"


@dataclasses.dataclass(frozen=True)
class Fields:
    """The columns of a labelled file that the user has named."""

    text: str | None = None
    pair: str | None = None
    label: str | None = None
    group: str | None = None


@dataclasses.dataclass(frozen=True)
class Request:
    """Has the arguments that shrink() describes, except for these.

    Attributes:
        data: `train`, and `valid` and `test` if they are given.
        measure: what the bounds are shares of: `flops`, `parameters` or `latency`.
        bounds: with a goal of quality, they only say how many models train, and about how small they are.
        amounts: the bounds, if they are no shares. The shares follow once the model is measured.
        at_least: also has `agreement`.
        labelled: `test`, if that is the path of labelled rows.
        by: returns the group of a row of `train`.
        tokens: the user's limit on the length of a text.
        head: what the model's library knows about its task.
        keys: the configuration that the arguments stand for.
        began: when the call began, by time.monotonic.
        seconds: its time, if it has any.
        keeps_heads: whether a runtime needs heads that together are as wide as the stream.
        trimming: says how `model` and `collate` relate to the user's, if they have fewer tokens.
        is_busy: whether other programs use this machine's cores.
        origin: the place from which nas shrink has loaded the model.
        command: the options of that command which shape the model.
        formats: the files of each model that nas shrink writes and measures within the time.
        wording: changes what the call says, for the users of that command.
    """

    model: Model
    data: dict[str, Any]
    measure: str
    bounds: Sequence[float]
    loss: Callable[[Model, Batch], Result] | None = None
    evaluate: Callable[[Model, Batch], Mapping[str, Any]] | None = None
    outputs: str | int | Sequence[str | int] | Callable[[Model, Batch], Result] | None = None
    distill: str | Mapping[str, str] | None = "auto"
    mask: Callable[[Batch], Result] | None = None
    equal_layers: bool | None = None
    batch_size: int = 64
    collate: Callable[[list[Row]], Batch] | None = None
    latency_batch_size: int | None = None
    latency_runtime: str = PYTORCH
    at_least: Mapping[str, float] = dataclasses.field(default_factory=dict)
    max_loss: float | None = None
    labelled: str | os.PathLike[str] | None = None
    fields: Fields = dataclasses.field(default_factory=Fields)
    by: Callable[[Row], object] | None = None
    processor: Any = None
    tokens: int | None = None
    head: Head | None = None
    amounts: Sequence[float] = ()
    keep: Sequence[object] = ()
    multiple_of: int | None = None
    mode: str | None = None
    learning_rate: float | None = None
    seed: int = 1
    keys: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    began: float = 0
    seconds: float | None = None
    quiet: bool = True
    is_busy: bool = False
    cluster: str | None = None
    runtimes: Sequence[Runtime] = ()
    keeps_heads: bool = False
    trims_vocabulary: bool = False
    trimming: Trimming | None = None
    origin: Source | None = None
    command: Sequence[str] = ()
    formats: int = 0
    wording: Callable[[str], str] = str

    @property
    def seeks_quality(self) -> bool:
        """Whether the call must find the size itself."""
        return bool(self.at_least or self.max_loss)

    @property
    def needs_onnx(self) -> bool:
        return any(runtime.reads_onnx for runtime in self.runtimes)

    @property
    def reader(self) -> Any:
        """The tokenizer or the processor that a folder gets beside its model."""
        return self.trimming.tokenizer if self.trimming and not hasattr(self.model, "tokenizer") else self.processor

    def text(self, model: str) -> str:
        """Describes the call for a model card."""
        if self.command:
            return shlex.join(["nas", "shrink", model, *self.command])
        goal = {"at_least": dict(self.at_least), "max_loss": self.max_loss}
        measure = "latency_ms" if self.amounts and self.measure == "latency" else self.measure
        given: dict[str, object] = {
            **(goal if self.seeks_quality else {measure: [*(self.amounts or self.bounds)]}),
            "time": self.seconds,
            "minibatches": self.keys.get("finals.minibatches"),
            "equal_layers": self.equal_layers,
            "runtime": [runtime.name for runtime in self.runtimes],
            "trim_vocabulary": self.trims_vocabulary,
            "seed": self.seed,
        }
        return f"actornas.shrink(model, {', '.join(f'{name}={own!r}' for name, own in given.items() if own)}, ...)"

    @property
    def output_names(self) -> list[str] | None:
        if self.outputs is None or callable(self.outputs):
            return None
        return [str(output) for output in ([self.outputs] if isinstance(self.outputs, (str, int)) else self.outputs)]

    @property
    def distill_name(self) -> str | None:
        """Describes `distill` for the name of a run. With a loss, `auto` means logits."""
        if isinstance(self.distill, Mapping):
            return repr(sorted(self.distill.items()))
        return "logits" if self.distill == "auto" and self.loss else self.distill

    @property
    def wants_equal_layers(self) -> bool:
        return self.loss is not None if self.equal_layers is None else self.equal_layers
