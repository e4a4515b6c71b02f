"""Writes a model in the format ONNX, quantizes it to 8 bits, and runs it in ONNX Runtime."""

from __future__ import annotations

import contextlib
import dataclasses
import importlib
import inspect
import io
import logging
import re
import warnings
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import torch
from torch.utils import _pytree as pytree

from ..._job.calls import Call
from ..._supernet.torch_tensors import COARSE
from .. import libraries
from ..trace.mappings import plain_call
from ..trace.network import Network
from ..trace.padding import named, rule_for
from ..trace.preparation import Prepared
from ..trace.tracing import Program, Ref, needed
from ..user_types import IDS, MASK, Leaf, Model
from . import export
from .onnx_texts import PAST, POSITIONS, PRESENT, TYPES, Interface, usual_value

# The format allows 2 GB in one file.
_LARGEST_FILE = 1_900_000_000
# The oldest version that PyTorch writes, and so the one that most runtimes read.
_OPSET = 18
# A deep decoder amplifies rounding errors to a thousandth. A wrong mask or position changes far more.
_ROUNDING = 0.01


class Format:
    """The inputs and outputs that the files of a call's models have.

    Attributes:
        inputs: the name of each tensor of a call.
        outputs: the name of each leaf of the result that a file has, by its place. A loss is left out.
    """

    def __init__(self, prepared: Prepared, leaves: list[Leaf]) -> None:
        """The leaves are those of any result of the model."""
        self._prepared, program = prepared, prepared.space.elastic.program
        self._model = model = prepared.original.given
        self._library = libraries.of(model)
        usual = self._library.onnx_names(model) if self._library else {}
        # The labels of a decoder are often the very tensor of its input.
        given = rule_for(model, prepared.example.each(torch.Tensor.detach), None).arguments
        self.inputs = [
            usual.get(name, name) if name.isidentifier() and given.count(name) == 1 else f"input_{place}"
            for place, name in enumerate(given)
        ]
        paths = {id(tensor): path for path, tensor in named(pytree.tree_unflatten(leaves, program.output_form))}
        computed = [
            n
            for n, output in enumerate(program.outputs)
            if isinstance(output, Ref) and output.name not in program.inputs
        ]
        self.outputs: dict[int, str] = {}
        self._paths: dict[str, str] = {}
        for place in [place for place in computed if leaves[place].dim()] or computed:
            path = paths[id(leaves[place])]
            is_free = path[:1].isalpha() and path not in (*self.inputs, *self.outputs.values())
            name = path if is_free else f"output_{place}" if path else "output"
            self.outputs[place] = self._paths[path] = usual.get(name, name)

    @property
    def has_interface(self) -> bool:
        """Whether its modules get the hub's interface for tokens."""
        return bool(self._library) and Interface.suits(self._model, self._prepared.example, self.inputs)

    def write_module(self, module: Model, file: Path, tokenizer: Any) -> None:
        known = {IDS, MASK, *self.inputs, *getattr(tokenizer, "model_input_names", ())}
        writes = hasattr(module, "can_generate") and module.can_generate()
        takes_types = TYPES in self.inputs or (TYPES in inspect.signature(module.forward).parameters and not writes)
        inputs = [name for name in (IDS, MASK, *[TYPES] * takes_types, POSITIONS) if name in known]
        write_interface(Interface(module, self._prepared.example, inputs, self._paths, writes).eval(), file)

    def write(self, network: Network, file: Path) -> None:
        part = network.part(network.whole)
        results = [part.outputs[place] for place in self.outputs]
        form = pytree.tree_structure([0] * len(results))
        part = dataclasses.replace(part, steps=needed(part.steps, results)[0], outputs=results, output_form=form)
        with _silenced():
            traced = export.traced(Network.sharing(part), part, self._prepared.example)
            made = _converted(traced, self.inputs, [*self.outputs.values()])
            order = [*inspect.signature(self._model.forward).parameters, IDS, MASK, TYPES]
            entries = [entry for entry in made.graph.inputs if entry.uses()]
            made.graph.inputs.clear()
            made.graph.inputs.extend(sorted(entries, key=lambda own: [*order, own.name].index(own.name)))
            _save(made, file)

    def quantize(self, file: Path, target: Path, calls: Iterable[Call]) -> None:
        """Convolutions gain only with fixed ranges, which the calls give. Other layers find theirs as they run."""
        tools, elastic = importlib.import_module("onnxruntime.quantization"), self._prepared.space.elastic
        model = importlib.import_module("onnx").load(file)
        _fold_transposed(model.graph)
        shapes = {own.name: [dim.dim_value for dim in own.type.tensor_type.shape.dim] for own in model.graph.input}
        del model.graph.value_info[:]  # the quantizer transposes some weights, and keeps their noted shapes
        # With all 8 bits in the weights, the sums overflow on processors without VNNI.
        options = {"per_channel": True, "reduce_range": True, "use_external_data_format": _size(file) > _LARGEST_FILE}
        costs = elastic.costs("flops", elastic.full())
        convolved = sum(costs.get(step.name, 0) for step in elastic.program.steps if step.kind.startswith("conv"))
        with _silenced():
            if convolved > sum(costs.values()) / 2:
                reader = _Reader(self.fed(shapes, call) for call in calls)
                tools.quantize_static(model, target, reader, activation_type=tools.QuantType.QUInt8, **options)
            else:
                tools.quantize_dynamic(model, target, ["MatMul", "Gather", "LSTM"], **options)

        if options["use_external_data_format"]:  # the quantizer gives the file of the weights another name
            written = (ir := importlib.import_module("onnx_ir")).load(target)
            ir.external_data.load_to_model(written)
            target.with_name(f"{target.name}.data").unlink()
            _save(written, target)

    def fed(self, shapes: Mapping[str, Sequence[Any]], call: Call) -> dict[str, Any]:
        """Returns the values for the inputs of a file."""
        given = dict(zip(self.inputs, call.tensors()))
        tensors = {
            name: given[name] if name in given else usual_value(name, shapes[name], given[IDS]) for name in shapes
        }
        return {name: (own.float() if own.dtype in COARSE else own).cpu().numpy() for name, own in tensors.items()}


@torch.no_grad()
def write_interface(interface: Interface, file: Path) -> None:
    """Checks the file for the sizes at which a trace goes wrong: a single row or token, and an empty cache."""
    with _silenced():
        _save(_converted(interface.exported(), interface.inputs, interface.outputs), file)
    session = opened(file)
    for sizes in (3, 7, 0), (1, 1, 5):
        tensors = interface.example(*sizes)
        found = session.run(None, {name: tensor.numpy() for name, tensor in zip(interface.inputs, tensors)})
        # Nothing reads what a decoder computes for the padding at its beginning.
        pairs = ((torch.from_numpy(own[:2]), expected[:2]) for own, expected in zip(found, interface(tensors)))
        if not all((own - expected).norm() <= _ROUNDING * expected.norm() for own, expected in pairs):
            raise ValueError(f"With {sizes[1]} tokens, the file computes something else than the model")


def _converted(traced: Any, inputs: list[str], outputs: list[str]) -> Any:
    """Returns a model of onnx_ir with the usual names of axes, and without the paths of this machine."""
    exporter: Any = torch.onnx.export
    options = {"input_names": inputs, "output_names": outputs, "opset_version": _OPSET}
    model = exporter(traced, dynamo=True, verbose=False, **options).model
    graph, axes = model.graph, dict[str, str]()
    has_cache = any(name.startswith(PAST) for name in inputs)
    for entry in (*graph.inputs, *(own for own in graph.outputs if own.name.startswith(PRESENT))):
        for place, dim in enumerate(entry.shape):
            if not isinstance(dim, int):
                axes.setdefault(str(dim), _axis(entry.name, place, entry.name == inputs[0], has_cache))
    nodes = [*graph.all_nodes()]
    values = [*graph.inputs, *graph.initializers.values(), *(value for node in nodes for value in node.outputs)]
    for holder in (model, graph, *nodes, *values):
        holder.metadata_props.clear()

    def renamed(dim: str) -> str:
        return axes.get(dim) or re.sub(r"\w+", lambda word: axes.get(word[0], word[0]), dim)

    for value in (value for value in values if value.shape is not None):
        value.shape = type(value.shape)(
            [dim if isinstance(dim, int) else dim.value and renamed(dim.value) for dim in value.shape]
        )
    return model


def _fold_transposed(graph: Any) -> None:
    """A head that shares the table of tokens reads it transposed, and the quantizer takes only plain weights."""
    arrays, weights = importlib.import_module("onnx.numpy_helper"), {own.name: own for own in graph.initializer}
    for node in [own for own in graph.node if own.op_type == "Transpose" and own.input[0] in weights]:
        order = [*node.attribute[0].ints] if node.attribute else None
        graph.initializer.append(
            arrays.from_array(arrays.to_array(weights[node.input[0]]).transpose(order), node.output[0])
        )
        graph.node.remove(node)


def _axis(name: str, place: int, is_first: bool, has_cache: bool) -> str:
    """ONNX Runtime takes two axes of one name for equally long, so an unknown input gets its own names."""
    has_tokens = name.removeprefix("decoder_") in (IDS, MASK, TYPES, POSITIONS)
    if not place and (is_first or has_tokens or name.startswith((PAST, PRESENT))):
        return "batch_size"
    if name.startswith(PAST):
        return "past_sequence_length"
    if has_cache and name.startswith((MASK, PRESENT)):
        return "total_sequence_length"
    if has_tokens and place == 1:
        return f"{'decoder_' * name.startswith('decoder_')}sequence_length"
    return ("batch_size", "num_channels", "height", "width")[place % 4] if name == "pixel_values" else f"{name}_{place}"


def _save(model: Any, file: Path) -> None:
    is_large = sum(value.const_value.nbytes for value in model.graph.initializers.values()) > _LARGEST_FILE
    importlib.import_module("onnx_ir").save(model, file, external_data=weights_of(file).name if is_large else None)


def weights_of(file: Path) -> Path:
    """Returns the file beside a large one that has its weights."""
    return file.with_name(f"{file.name}_data")


def opened(file: Path) -> Any:
    runtime = importlib.import_module("onnxruntime")
    options = runtime.SessionOptions()
    options.intra_op_num_threads, options.log_severity_level = torch.get_num_threads(), 3
    # Sessions take turns, and the waiting threads of one would slow the next.
    options.add_session_config_entry("session.force_spinning_stop", "1")
    return runtime.InferenceSession(str(file), options, providers=["CPUExecutionProvider"])


class _Reader:
    def __init__(self, batches: Iterator[dict[str, Any]]) -> None:
        self._batches = batches

    def get_next(self) -> dict[str, Any] | None:
        return next(self._batches, None)


class Session:
    """A file in ONNX Runtime on the CPU. It is called like the model, and returns leaves by their places."""

    def __init__(self, form: Format, file: Path) -> None:
        self._session, self._form, self.bytes = opened(file), form, _size(file)
        self.inputs = {entry.name: entry.shape for entry in self._session.get_inputs()}
        self.outputs = [entry.name for entry in self._session.get_outputs()]

    def __call__(self, *args: Any, **kwargs: Any) -> dict[int, torch.Tensor]:
        fed = self._form.fed(self.inputs, plain_call(args, kwargs))
        results = self._session.run([*self._form.outputs.values()], fed)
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
    return sum(path.stat().st_size for path in (file, weights_of(file)) if path.exists())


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
