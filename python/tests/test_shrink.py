"""Shrinks a trained model through nas."""

import pickle
import re
import subprocess
import sys
import time
import unittest
import warnings
from unittest import mock

import actornas
import torch
from actornas._client.launcher import call
from actornas._job.arguments import seconds
from actornas._shrink import plan, steps
from actornas._shrink.earlier import Place
from actornas._shrink.request import Request
from actornas._shrink.trace.original import Original
from search_case import SearchCase
from shrink_case import X, Y, shrink, trained
from torch.nn import functional as F

LOAD = """
import sys, torch
model = torch.export.load(sys.argv[1]).module()
print(*model(torch.ones(1, 8))[0].tolist())
assert "actornas" not in sys.modules
"""


class ShrinkTest(SearchCase):
    def test_the_time_may_be_written_as_nas_prints_it(self):
        self.assertEqual([seconds(text) for text in ("6m10s", "2h 07m", "1.5 minutes")], [370, 7620, 90])

    def test_each_bound_gets_a_smaller_model_whose_numbers_are_those_of_its_file(self):
        model = trained()
        generator = torch.get_rng_state()

        models = shrink(
            model, flops=[0.2, 0.5], evaluate=lambda m, b: {"accuracy": (m(b[0]).argmax(1) == b[1]).float().mean()}
        )

        self.assertTrue(torch.equal(generator, torch.get_rng_state()))
        self.assertAlmostEqual(
            models.original["loss"], F.cross_entropy(model.eval()(X[1000:]), Y[1000:]).item(), places=5
        )
        self.assertEqual([one.bound for one in models], [0.2, 0.5])
        for one in models:
            loaded = one.load()
            self.assertAlmostEqual(one.numbers["loss"], F.cross_entropy(loaded(X[1000:]), Y[1000:]).item(), places=5)
            self.assertLessEqual(actornas.flops(loaded, X) / actornas.flops(model, X), one.bound)
            self.assertGreater(one.numbers["accuracy"], models.original["accuracy"] - 0.1)
            self.assertRegex(str(models), rf"Within {one.bound}, the chosen model narrows \d of 6 layers")
        self.assertGreater(models[1].numbers["flops_share"], 0.2)
        for yardstick in "uniform pruning", "fewer blocks":
            self.assertEqual(str(models).count(yardstick), 2, models)
        restored = actornas.restore(models.folder, trained(), bound=0.2)
        self.assertIs(type(restored), type(model))
        torch.testing.assert_close(restored(X), models[0].load()(X), rtol=0, atol=0)
        self.assertRaisesRegex(actornas.ConfigurationError, "0.2, 0.5", actornas.restore, models.folder, model)
        shown = call("show", str(models.folder)).stdout
        self.assertIn(f"nas show runs/{models.folder.name}", str(models))
        self.assertEqual((shown.count("uniform pruning"), shown.count("fewer blocks")), (2, 2), shown)
        self.assertRegex(shown, r"supernet +actornas.shrink\n(?s:.*)within 0.2, .* \(\d+%\)")
        self.assertRegex(shown, rf"\n0 +32 +{models[1].load()[0].out_features} +{restored[0].out_features}\n")
        with warnings.catch_warnings(record=True, action="always") as raised:
            graph = pickle.loads(pickle.dumps(models))[0].load()
        self.assertIn("actornas.restore", " ".join(str(one.message) for one in raised))
        torch.testing.assert_close(graph.eval()(X), restored(X))
        self.assertRaisesRegex(RuntimeError, "no training mode", graph.train)
        alone = subprocess.run(
            [sys.executable, "-I", "-c", LOAD, models[0].path], capture_output=True, text=True, check=True
        )
        torch.testing.assert_close(
            torch.tensor([[*map(float, alone.stdout.split())]]), models[0].load()(torch.ones(1, 8))
        )


class ArgumentsTest(unittest.TestCase):
    @mock.patch("actornas._shrink.trace.original._HELD_FLOPS_PER_SECOND", 5000)
    def test_a_slow_machine_accepts_the_time_that_it_has_suggested(self):
        model = trained()

        def checked(seconds):
            clock = {"began": time.monotonic(), "seconds": seconds}
            original = Original(
                Request(model, {"train": X}, "flops", [0.5], None, distill="logits", batch_size=4, **clock)
            )
            original.check()
            original.row_seconds = 0.5
            return original

        with self.assertRaisesRegex(actornas.ConfigurationError, "too short") as rejected:
            plan.require_time(checked(30))
        suggested = int(re.search(r'needs time="(\d+)s"', str(rejected.exception))[1])

        plan.require_time(checked(suggested))
        self.assertRaisesRegex(actornas.ConfigurationError, "too short", plan.require_time, checked(suggested // 4))
        self.assertRaisesRegex(actornas.ConfigurationError, "too short", steps.trace, checked(30), Place("new"))
        prepared, _ = steps.trace(checked(30), Place("old", is_finished=True))
        self.assertTrue(prepared.space.elastic.groups)

    def test_mistakes_are_explained_before_a_search_begins(self):
        model = trained()
        for message, arguments in {
            "exactly one of": {"flops": 0.5, "latency": 0.5},
            "a quality in their place": {"flops": 0.5, "agreement": 0.9},
            "agreement is 97": {"agreement": 97},
            "at_least is 0.9": {"at_least": 0.9},
            r"cannot require f1.*\['agreement'\]": {"at_least": {"f1": 0.9}},
            "latency_runtime is 'onnx'": {"latency": 0.5, "latency_runtime": "onnx"},
            "between 0 and 1": {"flops": [50, 0.5]},
            "such as": {"flops": 0.5, "time": "soon"},
            "function of the model and a batch": {"flops": 0.5, "loss": torch.nn.CrossEntropyLoss()},
            "no module of the model.*'1.3'": {"flops": 0.5, "keep": ["1.33"]},
            "multiple_of is 0": {"flops": 0.5, "multiple_of": 0},
            "batch_size is None.* leave it out": {"flops": 0.5, "batch_size": None},
            "minibatches is None. Without time": {"flops": 0.5, "minibatches": None},
            "distill is None": {"flops": 0.5, "loss": None, "distill": None},
            "distill is 'vectors'": {"flops": 0.5, "distill": "vectors"},
            "no output 'logits'": {"flops": 0.5, "outputs": "logits"},
            r"mask returned the shape \[4\]": {"flops": 0.5, "mask": lambda batch: batch[1]},
            "train is empty": {"flops": 0.5, "train": X[:0]},
            "batch of train .* rejects it.*outputs=lambda": {"flops": 0.5, "loss": None},
            "valid has NaN or infinite values, as in row 0": {"flops": 0.5, "valid": (X[:9] / 0 * 0, Y[:9])},
            'too short.*time="\\d+s"': {
                "flops": 0.5,
                "loss": None,
                "train": X,
                "valid": None,
                "distill": "logits",
                "time": 1,
            },
            "too short.*useful training": {"flops": 0.5, "time": 1},
            "mode is 'training'": {"flops": 0.5, "mode": "training"},
            "cannot be met.* of the parameters": {"parameters": 0.001},
            "cannot be met.* of the latency": {"latency": 0.001},
        }.items():
            with self.subTest(message), self.assertRaisesRegex(actornas.ConfigurationError, message):
                shrink(model, **arguments)
        with mock.patch("torch.__version__", type(torch.__version__)("2.6.0")):
            self.assertRaisesRegex(actornas.ConfigurationError, "2.6.0.* or newer", shrink, model, flops=0.5)
