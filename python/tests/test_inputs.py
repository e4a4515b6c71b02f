"""Tests which calls have the same inputs."""

import argparse
import collections
import functools
import os
import re
import subprocess
import sys
from pathlib import Path

import actornas
from actornas._client.inputs import Inputs, Model, require_same
from search_case import SearchCase

try:
    import numpy
    import torch
except ImportError:
    torch = None


def defined(source):
    names = {"functools": functools, "argparse": argparse, "collections": collections, "__name__": "__main__"}
    exec(source, names)  # noqa: S102 - as a notebook runs a cell
    return names["f"]


def hashes(value):
    return Inputs({"it": value}).hashes


class CodeTest(SearchCase):
    def test_another_value_makes_another_function(self):
        for source in (
            "f = lambda c: N",
            "f = lambda c, n=N: n",
            "f = lambda c, *, n=N: n",
            "f = (lambda n: lambda c: n)(N)",
            "n = N\nf = lambda c: sum(n for _ in c)",
            "g = lambda: g() + N\nf = lambda c: g()",
            "f = functools.partial(lambda c, n: n, n=N)",
            "f = functools.cache(lambda c: N)",
            "@(lambda g: lambda c: g(c))\ndef f(c): return N",
            "class F:\n def __call__(self, c): return N\nf = F()",
            "class F:\n def run(self, c): return self.n\nit = F()\nit.n = N\nf = it.run",
            "class Net:\n def forward(self): return N\nf = lambda c: Net()",
            "rows = [('a', 0)] * 9000 + [('a', N)]\nf = lambda c: len(rows)",
            "options = {'rate': N}\nf = lambda c: options['rate']",
            "options = {'rate': {N}}\nf = lambda c: dict(**options)",
            "args = argparse.Namespace(rate=N)\nf = lambda c: args.rate",
            "args = argparse.Namespace(epochs=N)\ndef f(c):\n args.rate = c\n return args.epochs",
            "options = {'epochs': N}\ndef f(c):\n options.update(c)\n return dict(options)",
            "rows = [N]\ndef f(c):\n c.rows = rows",
            "class Rows:\n def __getitem__(self, n): return self.all.copy().pop()\nf = Rows()\nf.all = [N]",
            "import array\nrows = array.array('d', [N])\nf = lambda c: rows",
            "import datetime\nuntil = datetime.datetime(2020, 1, N)\nf = lambda c: until",
            "import tempfile\nfolder = tempfile.gettempdir() + '/data/v' + str(N)\nf = lambda c: folder",
            "f = argparse.Namespace(n=N)\nfor _ in range(2000): f = argparse.Namespace(next=[f])",
        ):
            with self.subTest(source):
                first, again, other = (hashes(defined(re.sub(r"\bN\b", n, source))) for n in "112")
                self.assertEqual(first, again)
                self.assertNotEqual(first, other)

    def test_budgets_comments_and_collected_results_are_no_change(self):
        for source in (
            "args = argparse.Namespace(rate=3, trials=X)\nf = lambda c: args.rate",
            "options = {'rate': 3, 'trials': X}\nf = lambda c: options['rate']",
            "def f(c):\n 'Version X.'\n return 3  # X",
            "seen = [X]\nf = lambda c: seen.append(c)",
            "best = {'loss': X}\ndef f(c):\n best['loss'] = min(best['loss'], c)",
            "calls = X\ndef f(c):\n global calls\n calls += 1",
            "device = 'cuda:X'\nf = lambda c: device",
            "args = argparse.Namespace(rate=X, trials=X)\ndef f(c):\n args.rate = c\n return args.rate",
            "import datetime\nbegan = datetime.datetime(2020, 1, 1, microsecond=X)\nf = lambda c: began",
        ):
            with self.subTest(source):
                self.assertEqual(*(hashes(defined(source.replace("X", n))) for n in "12"))

    def test_what_a_call_changes_itself_is_no_change_for_the_next(self):
        function = defined("seen = []\nf = lambda c: list.append(seen, c)")
        with Inputs({"it": function}).in_use() as first:
            function(1)

        self.assertEqual(hashes(function), first.hashes)

    def test_another_process_in_a_moved_folder_has_the_same_hashes(self):
        Path("a").mkdir()
        Path("a/data.csv").write_text("1")
        Path("a/helper.py").write_text("def g(): return 1")
        Path("a/main.py").write_text(
            "import os, helper\nfrom actornas._client.inputs import Inputs\n"
            "kinds, data = {'x', 'y', 'z'}, os.path.abspath('data.csv')\n"
            "print(Inputs({'f': lambda c: (kinds, data, helper.g(), c in {'u', 'v'})}).text())"
        )

        def printed(folder, seed):
            variables = os.environ | {"PYTHONHASHSEED": seed, "PYTHONPATH": str(Path(actornas.__file__).parents[1])}
            return subprocess.check_output([sys.executable, "-B", "main.py"], cwd=folder, env=variables, text=True)

        first = printed("a", "1")
        Path("a").rename("b")
        self.assertEqual(printed("b", "2"), first)
        self.assertIn('"files": ["data.csv"]', first)
        Path("b/helper.py").write_text("def g(): return 2")
        with self.assertRaisesRegex(actornas.ConfigurationError, r"Changed: the variable helper\.g\."):
            require_same(printed("b", "1"), first, "it")

    def test_a_row_that_names_a_file_counts_by_its_content(self):
        for name, content in (("a", "1"), ("b", "1"), ("c", "2")):
            Path(name).write_text(content)

        self.assertEqual(hashes([("a", 0)]), hashes([("b", 0)]))
        self.assertNotEqual(hashes([("a", 0)]), hashes([("c", 0)]))

    def test_a_named_search_refuses_other_rows_and_takes_more_budget(self):
        def search(rows, evaluations):
            return actornas.search(
                lambda c: c["n"] * sum(rows), {"n": [1, 2]}, evaluations=evaluations, name="a", quiet=True
            )

        search([1, 2], 1)
        with self.assertRaisesRegex(actornas.ConfigurationError, "Changed: the variable rows"):
            search([1, 3], 2)
        self.assertEqual(len(search([1, 2], 2)), 2)


class TensorTest(SearchCase):
    def setUp(self):
        if torch is None:
            self.skipTest("needs PyTorch")
        super().setUp()

    def test_one_number_changes_each_form_of_rows(self):
        data = torch.utils.data

        class Own(data.Dataset):
            def __init__(self, x):
                self.x, self.cache = x, {id(x): 0}

            def __getitem__(self, row):
                return self.cache.setdefault(row, self.x[row])

        forms = {
            "tensor": lambda x: x,
            "view": lambda x: x.t().bfloat16(),
            "array": lambda x: {"x": x.numpy()},
            "objects": lambda x: numpy.array(x.tolist(), dtype=object),
            "lists": lambda x: x.tolist(),
            "rows": lambda x: [{"x": row, "y": 1} for row in x],
            "ragged": lambda x: [row.numpy()[: 1 + place % 2] for place, row in enumerate(x)],
            "subset": lambda x: data.Subset(data.TensorDataset(x), range(4000, 5000)),
            "loader": lambda x: data.DataLoader(data.TensorDataset(x), batch_size=7, shuffle=True),
            "own": Own,
        }
        first, other = torch.zeros(5000, 2), torch.zeros(5000, 2)
        other[4321, 0] = 1
        for name, form in forms.items():
            with self.subTest(name):
                self.assertEqual(hashes(form(first)), hashes(form(first.clone())))
                self.assertNotEqual(hashes(form(first)), hashes(form(other)))

    def test_a_pretrained_model_without_a_norm_layer_is_told_from_another(self):
        def hashed(steps):
            model = torch.nn.Linear(16, 16)
            optimizer = torch.optim.Adam(model.parameters(), 0.01)
            for _ in range(steps):
                (model(torch.randn(8, 16)) - 1).square().mean().backward()
                optimizer.step()
            return hashes(Model(model, is_trained=False))

        self.assertEqual(hashed(0), hashed(0))
        self.assertNotEqual(hashed(50), hashed(50))

    def test_the_settings_of_a_loss_count(self):
        loss = torch.nn.CrossEntropyLoss
        self.assertEqual(hashes(loss(torch.ones(2))), hashes(loss(torch.ones(2))))
        self.assertNotEqual(hashes(loss(torch.ones(2))), hashes(loss(torch.tensor([1.0, 9.0]))))
        self.assertNotEqual(hashes(loss()), hashes(loss(label_smoothing=0.1)))

    def test_only_weights_that_cannot_be_random_count_for_an_untrained_model(self):
        first, second = (torch.nn.Sequential(torch.nn.Linear(2, 2), torch.nn.LayerNorm(2)) for _ in range(2))

        self.assertEqual(hashes(Model(first, is_trained=False)), hashes(Model(second, is_trained=False)))
        self.assertNotEqual(hashes(Model(first, is_trained=True)), hashes(Model(second, is_trained=True)))
        second[1].bias.data += 1
        self.assertNotEqual(hashes(Model(first, is_trained=False)), hashes(Model(second, is_trained=False)))
