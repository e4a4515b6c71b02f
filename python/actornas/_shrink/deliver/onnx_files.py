"""Writes a traced model in the format ONNX, quantizes it to 8 bits, and runs it in ONNX Runtime."""

from __future__ import annotations

import contextlib
import dataclasses
import importlib
import io
import logging
import warnings
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import torch
from torch.utils import _pytree as pytree

from ..._job.calls import Call
from ..._supernet.torch_tensors import COARSE
from ..trace.mappings import plain_call
from ..trace.network import Network
from ..trace.padding import named
from ..trace.preparation import Prepared
from ..trace.tracing import Program, Ref, needed
from ..user_types import Leaf
from . import export

# The format allows 2 GB in one file.
_LARGEST_FILE = 1_900_000_000


class Format:
    """The inputs and outputs that the files of a call's models have.

    Attributes:
        inputs: the name of each tensor of a call.
        outputs: the name of each leaf of the result that a file has, by its place. A loss is left out.
    """

    def __init__(self, prepared: Prepared, leaves: list[Leaf]) -> None:
        """The leaves are those of any result of the model."""
        self._prepared, program = prepared, prepared.space.elastic.program
        given = prepared.goal.padding.arguments
        self.inputs = [
            name if name.isidentifier() and given.count(name) == 1 else f"input_{place}"
            for place, name in enumerate(given)
        ]
        paths = {id(tensor): path for path, tensor in named(pytree.tree_unflatten(leaves, program.output_form))}
        computed = [
            n
            for n, output in enumerate(program.outputs)
            if isinstance(output, Ref) and output.name not in program.inputs
        ]
        self.outputs: dict[int, str] = {}
        for place in [place for place in computed if leaves[place].dim()] or computed:
            path = paths[id(leaves[place])]
            is_free = path[:1].isalpha() and path not in (*self.inputs, *self.outputs.values())
            self.outputs[place] = path if is_free else f"output_{place}" if path else "output"

    def write(self, network: Network, file: Path) -> None:
        part = network.part(network.whole)
        results = [part.outputs[place] for place in self.outputs]
        form = pytree.tree_structure([0] * len(results))
        part = dataclasses.replace(part, steps=needed(part.steps, results)[0], outputs=results, output_form=form)
        with _silenced():
            traced = export.traced(Network.sharing(part), part, self._prepared.example)
            names = {"input_names": self.inputs, "output_names": [*self.outputs.values()]}
            exporter: Any = torch.onnx.export
            made = exporter(traced, dynamo=True, verbose=False, **names)
            for unused in [entry for entry in made.model.graph.inputs if not entry.uses()]:
                made.model.graph.inputs.remove(unused)
            made.save(file, external_data=sum(tensor.nbytes for tensor in part.tensors.values()) > _LARGEST_FILE)

    def quantize(self, file: Path, target: Path, calls: Iterable[Call]) -> None:
        """Convolutions gain only with fixed ranges, which the calls give. Other layers find theirs as they run."""
        tools, elastic = importlib.import_module("onnxruntime.quantization"), self._prepared.space.elastic
        model = importlib.import_module("onnx").load(file)
        del model.graph.value_info[:]  # the quantizer transposes some weights, and keeps their noted shapes
        # With all 8 bits in the weights, the sums overflow on processors without VNNI.
        options = {"per_channel": True, "reduce_range": True, "use_external_data_format": _size(file) > _LARGEST_FILE}
        costs = elastic.costs("flops", elastic.full())
        convolved = sum(costs.get(step.name, 0) for step in elastic.program.steps if step.kind.startswith("conv"))
        with _silenced():
            if convolved > sum(costs.values()) / 2:
                reader = _Reader(self.fed([entry.name for entry in model.graph.input], call) for call in calls)
                tools.quantize_static(model, target, reader, activation_type=tools.QuantType.QUInt8, **options)
            else:
                tools.quantize_dynamic(model, target, ["MatMul", "Gather", "LSTM"], **options)

    def fed(self, names: Iterable[str], call: Call) -> dict[str, Any]:
        tensors = dict(zip(self.inputs, call.tensors()))
        return {
            name: (tensor.float() if (tensor := tensors[name]).dtype in COARSE else tensor).cpu().numpy()
            for name in names
        }


class _Reader:
    def __init__(self, batches: Iterator[dict[str, Any]]) -> None:
        self._batches = batches

    def get_next(self) -> dict[str, Any] | None:
        return next(self._batches, None)


class Session:
    """A file in ONNX Runtime on the CPU. It is called like the model, and returns leaves by their places."""

    def __init__(self, form: Format, file: Path) -> None:
        runtime = importlib.import_module("onnxruntime")
        options = runtime.SessionOptions()
        options.intra_op_num_threads, options.log_severity_level = torch.get_num_threads(), 3
        # Sessions take turns, and the waiting threads of one would slow the next.
        options.add_session_config_entry("session.force_spinning_stop", "1")
        self._session = runtime.InferenceSession(str(file), options, providers=["CPUExecutionProvider"])
        self._form, self.bytes = form, _size(file)
        self.inputs = [entry.name for entry in self._session.get_inputs()]

    def __call__(self, *args: Any, **kwargs: Any) -> dict[int, torch.Tensor]:
        results = self._session.run(None, self._form.fed(self.inputs, plain_call(args, kwargs)))
        return dict(zip(self._form.outputs, map(torch.from_numpy, results)))


class Served(torch.nn.Module):
    """A session that returns what the model does. A leaf that the file lacks, such as a loss, is 0."""

    def __init__(self, session: Session, program: Program) -> None:
        super().__init__()
        self.session, self._program = session, program
        for name, value in program.attributes.items():
            if not hasattr(self, name):
                setattr(self, name, value)

    def forward(self, *args: Any, **kwargs: Any) -> Any:
        program, tensors = self._program, plain_call(args, kwargs).tensors()
        given, results = dict(zip(program.inputs, tensors)), self.session(*args, **kwargs)
        leaves = [
            results[place].to(tensors[0].device)
            if place in results
            else given.get(output.name, torch.zeros(()))
            if isinstance(output, Ref)
            else output
            for place, output in enumerate(program.outputs)
        ]
        return pytree.tree_unflatten(leaves, program.output_form)


def _size(file: Path) -> int:
    """Counts the weights that lie beside a large file too."""
    return sum(path.stat().st_size for path in (file, file.with_name(f"{file.name}.data")) if path.exists())


@contextlib.contextmanager
def _silenced() -> Iterator[None]:
    """The exporter reports each of its steps."""
    before = logging.root.manager.disable
    logging.disable(logging.WARNING)
    try:
        with warnings.catch_warnings(), contextlib.redirect_stdout(io.StringIO()):
            warnings.simplefilter("ignore")
            yield
    finally:
        logging.disable(before)
