"""Searches the choices of a model through nas."""

import pickle
import re
import subprocess
import sys
from pathlib import Path
from unittest import mock

import actornas
import onnxruntime
import torch
from actornas._choices.server import ChoiceServer
from actornas._client.launcher import call
from choices_case import Net, X, Y, loss, search
from search_case import SearchCase

ROOT = Path(__file__).resolve().parents[2]
LOAD = """
import sys, torch
print(*torch.export.load(sys.argv[1]).module()(torch.ones(1, 4))[0].tolist())
assert "actornas" not in sys.modules
"""


class SearchModelTest(SearchCase):
    def test_the_result_is_a_trained_plain_module_within_its_bounds(self):
        torch.manual_seed(0)
        model = Net()
        before = model(X)

        with mock.patch.object(ChoiceServer, "handle", autospec=True, side_effect=ChoiceServer.handle) as handle:
            found = search(
                model, flops=1200, designs={"second": {"half_used": 1}}, evaluate=lambda *_: {"noise": torch.rand(())}
            )

        requests = [one.args[1] for one in handle.call_args_list]
        self.assertTrue(
            any(one.get("name", "").startswith("average:") for one in requests), "a finalist gets its average back"
        )
        plain = found.load()
        self.assertTrue(torch.equal(model(X), before))
        self.assertIs(type(plain), Net)
        self.assertNotIn(b"actornas", pickle.dumps(plain))
        self.assertEqual((found.choices["half_used"], found.baseline.choices["half_used"]), (1, 0))
        self.assertLess(found.numbers["loss"], found.baseline.numbers["loss"] / 3)
        self.assertEqual(found.numbers["test_noise"], found.baseline.numbers["test_noise"])
        for one in found, found.baseline:
            self.assertAlmostEqual(one.numbers["test_loss"], loss(one.load(), (X[800:], Y[800:])).item(), places=5)
            self.assertEqual(one.numbers["parameters"], sum(map(torch.numel, one.load().parameters())))
            self.assertEqual(one.numbers["flops"], actornas.flops(one.load(), X[:1]))
        trials = actornas.load(found.folder)
        self.assertLessEqual(max(row["parameters"] for row in trials), 700)
        self.assertLessEqual(max(row["flops"] for row in trials), 1200)
        self.assertRegex(
            repr(pickle.loads(pickle.dumps(found))), r"half_used +input 1\n(?s:.*)baseline model .*\nchosen "
        )
        self.assertRegex(
            call("show", str(found.folder)).stdout, r"actornas.search_model\n(?s:.*latency, ms.*)input 1 +input 0\n"
        )
        self.assertTrue(torch.equal(actornas.restore(found.folder.name, Net())(X), plain(X)))
        self.assertRaisesRegex(actornas.ConfigurationError, "no decision", actornas.restore, found.path, plain)
        self.assertRegex(" ".join(repr(found).split()), rf"finalists: {found.origin}\. After .* \(second\)")
        self.require_portable(found)

    def require_portable(self, found):
        plain, row = found.load(), torch.ones(1, 4)
        alone = subprocess.run([sys.executable, "-I", "-c", LOAD, found.path], capture_output=True, check=True)
        torch.testing.assert_close(torch.tensor([[*map(float, alone.stdout.split())]]), plain(row))
        torch.onnx.export(plain, (row,), "model.onnx", input_names=["x"], verbose=False)
        [output] = onnxruntime.InferenceSession("model.onnx").run(None, {"x": row.numpy()})
        torch.testing.assert_close(torch.tensor(output), plain(row), rtol=1e-4, atol=1e-4)

    def test_the_readme_has_the_example_of_the_tutorial_in_at_most_twenty_lines(self):
        example = re.search(
            r"# digits.py\n(.*?)```", (ROOT / "docs/tutorial-pytorch.md").read_text("utf-8"), re.DOTALL
        )[1]

        self.assertIn(f"```python\n{example}```", (ROOT / "README.md").read_text("utf-8"))
        self.assertLessEqual(len(example.splitlines()), 20)
