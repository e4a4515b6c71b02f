"""Checks that an exported graph follows `.to(device)`. The device meta stands in for a GPU."""

import tempfile
import unittest
import warnings
from pathlib import Path

import onnxruntime
import torch
import transformers
from actornas._choices import files
from actornas._job.calls import Call
from actornas._shrink.deliver import export
from marks import slow
from shrink_case import Custom, custom
from torch import nn
from torch.export.passes import move_to_device_pass
from torch.utils import _pytree as pytree
from torch.utils._python_dispatch import TorchDispatchMode

X = torch.randn(3, 5, 8, generator=torch.Generator().manual_seed(0))
TABLE = torch.linspace(0, 1, 8)


class OneDevice(TorchDispatchMode):
    """Rejects tensors of two devices in one operation, some of which meta accepts."""

    def __torch_dispatch__(self, function, types, args=(), kwargs=None):
        devices = {one.device for one in pytree.tree_leaves((args, kwargs)) if torch.is_tensor(one)}
        if len(devices) > 1:
            raise RuntimeError(f"{function} has tensors on {devices}")
        return function(*args, **kwargs or {})


def with_factories(x, layer):
    places = torch.arange(x.shape[1], device=x.device)[:, None]
    mask = torch.full((x.shape[1], 8), 2, device=x.device).tril() + torch.ones(8, device=x.device)
    return layer(x * places + mask + torch.eye(8, device=x.device)[0] + torch.zeros_like(x, device=x.device))


def with_conversions(x, layer):
    scale = torch.tensor([1.0, 2.0] * 4, device=x.device) + TABLE.to(x.device)
    return layer(x.to(x.device, torch.float64).float() * scale).to(device=x.device, dtype=torch.float32)


def with_inner_graph(x, layer):
    with torch.autocast("cpu", enabled=False):
        x = x + torch.arange(8, device=x.device)
    return layer(x)


def models():
    torch.manual_seed(0)
    return {
        "factories": Custom(with_factories, nn.Linear(8, 8)),
        "conversions": Custom(with_conversions, nn.Linear(8, 8)),
        "lstm": Custom(lambda x, layer: layer(x)[0], nn.LSTM(8, 8, 2, batch_first=True, bidirectional=True)),
        "gru": Custom(lambda x, layer: layer(x)[0], nn.GRU(8, 8, batch_first=True)),
        "attention": nn.TransformerEncoderLayer(8, 2, 16, batch_first=True),
    }


class MovableGraphTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = Path(folder.name, "model.pt2")

    def write(self, model, x):
        self.assertEqual(files._export(model.eval(), Call((x,), {}), self.path, is_moved=False), "")

    def assert_moves(self, x, expected):
        def first(graph, rows):
            return pytree.tree_leaves(graph(rows))[0]

        torch.testing.assert_close(first(torch.export.load(self.path).module(), x), expected)
        by_pass = move_to_device_pass(torch.export.load(self.path), "meta").module()
        for graph in torch.export.load(self.path).module().to("meta"), by_pass:
            with OneDevice(), torch.no_grad():
                result = first(graph, x.to("meta"))
            self.assertEqual((result.device.type, result.shape, result.dtype), ("meta", expected.shape, expected.dtype))

    def test_the_graph_of_a_search_moves(self):
        further = {
            "inner graph": Custom(with_inner_graph, nn.Linear(8, 8)),
            "no weights": Custom(lambda x: torch.arange(x.shape[1], device=x.device)),
        }
        for name, model in (models() | further).items():
            with self.subTest(name):
                self.write(model, X)
                self.assert_moves(X[:2, :4], model(X[:2, :4]))

    def test_a_graph_takes_tensors_that_lie_differently_in_memory(self):
        model = Custom(lambda x, layer: layer(x.view(x.shape[0], -1)), nn.Linear(40, 2))

        self.write(model, X)

        torch.testing.assert_close(torch.export.load(self.path).module()(X.mT.contiguous().mT), model(X))

    def test_the_graph_of_a_language_model_moves(self):
        sizes = {"hidden_size": 8, "num_hidden_layers": 1, "num_attention_heads": 2, "num_key_value_heads": 1}
        model = transformers.Qwen2ForCausalLM(transformers.Qwen2Config(vocab_size=20, intermediate_size=16, **sizes))
        tokens = torch.arange(18).view(3, 6)

        self.write(model, tokens)

        self.assert_moves(tokens, model(tokens).logits)

    def test_the_graph_of_shrink_moves(self):
        def forward(x, first, second, recurrent, head):
            return head(recurrent(with_conversions(with_factories(x, first), second))[0][:, -1])

        layers = nn.Linear(8, 8), nn.Linear(8, 8), nn.LSTM(8, 8, batch_first=True), nn.Linear(8, 3)
        prepared = custom(forward, *layers, shape=(5, 8))

        program = prepared.space.elastic.program
        export.save(export.Network(program).eval(), program, prepared.example, str(self.path))

        self.assert_moves(X, prepared.original.module(X))

    @slow
    def test_a_movable_graph_exports_to_onnx(self):
        for name in "factories", "conversions":
            with self.subTest(name), warnings.catch_warnings():
                warnings.simplefilter("ignore")
                self.write(model := models()[name], X)
                torch.onnx.export(
                    torch.export.load(self.path), (X,), file := self.path.with_suffix(".onnx"), verbose=False
                )
                session = onnxruntime.InferenceSession(file)
                [result] = session.run(None, {session.get_inputs()[0].name: X[:2].numpy()})
                torch.testing.assert_close(torch.from_numpy(result), model(X[:2]))
