"""Searches the choices of a model after an interruption, in a notebook, and on a cluster."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import actornas
import choices_case
import function_case
import nbclient
import nbformat
import torch
from actornas._client.launcher import call
from actornas.nn import LayerChoice
from choices_case import X, search
from cluster_case import ClusterCase, free_ports
from marks import slow
from search_case import SearchCase
from torch import nn

GUIDE = Path(__file__).resolve().parents[2] / "docs/pytorch.md"
RELOAD = """
import sys, transformers
model = transformers.AutoModelForSequenceClassification.from_pretrained("tiny-bert")
assert model.num_parameters() <= 30_000 and "actornas" not in sys.modules
"""


@slow
class GuideTest(SearchCase):
    def run_example(self, name, check):
        example = re.search(rf"# {name}\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)[1]
        Path(name).write_text(example + check, encoding="utf-8")
        subprocess.run([sys.executable, name], check=True)
        return example

    def test_a_bert_is_searched_in_at_most_twenty_lines_and_reloads_with_transformers_alone(self):
        example = self.run_example("bert.py", "assert type(found.load()) is BertForSequenceClassification")

        self.assertLessEqual(len(example.splitlines()), 20)
        subprocess.run([sys.executable, "-I", "-c", RELOAD], check=True)

    def test_the_latency_in_onnx_runtime_is_bounded(self):
        self.run_example("onnx_cost.py", "assert all(0 < one.numbers['cost'] <= one.bound for one in models)")


@slow
class SlowSearchModelTest(SearchCase):
    def test_the_same_call_continues_after_an_interruption(self):
        def interrupt():
            files = "runs/*/history.jsonl"
            self.wait_until(lambda: any(one.read_bytes().count(b"\n") > 25 for one in self.folder.glob(files)))
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt, daemon=True).start()
        self.assertRaises(KeyboardInterrupt, search)
        continued = search()

        self.assertEqual(len(list(self.folder.glob("runs/model-*"))), 1)
        self.assertTrue(torch.equal(continued.load()(X), search(name="whole").load()(X)))

    def test_a_finished_search_with_a_name_returns_its_model_again(self):
        first = search(time="15s", latency_ms=1000, name="kept", baseline=False)

        with self.assertWarnsRegex(UserWarning, "Nothing was evaluated"):
            second = search(time="15s", latency_ms=1000, name="kept", baseline=False)

        self.assertEqual((second.numbers, second.baseline), (first.numbers, None))

    def test_a_time_that_is_too_short_goes_to_the_first_choices(self):
        with self.assertWarnsRegex(UserWarning, "too short for a search"):
            found = search(time="5s")

        self.assertEqual((found.origin, found.choices), ("your design", found.baseline.choices))
        self.assertTrue(torch.equal(found.load()(X), found.baseline.load()(X)))
        self.assertIn("No other architecture has competed", repr(found))

    def test_a_frozen_model_that_no_graph_can_express_gets_an_adapter(self):
        class Branching(nn.Sequential):
            def forward(self, x):
                return super().forward(x if x.sum() < 1e9 else -x)

        frozen = nn.Linear(4, 2).requires_grad_(False)
        adapter = nn.Sequential(nn.Linear(4, 16), nn.ReLU(), nn.Linear(16, 4))

        found = search(Branching(LayerChoice([nn.Identity(), adapter]), frozen))

        self.assertEqual((found.choices, found.baseline.choices), ({"0": 1}, {"0": 0}))
        self.assertTrue(torch.equal(found.load()[1].weight, frozen.weight))
        self.assertIn("There is no model.pt2", repr(found))

    def test_two_workers_search_a_class_of_a_notebook(self):
        cells = [Path(choices_case.__file__).read_text("utf-8"), "print(type(search(workers=2).load()) is Net)"]
        notebook = nbformat.v4.new_notebook(cells=[*map(nbformat.v4.new_code_cell, cells)])

        nbclient.execute(notebook, timeout=200)

        self.assertEqual([one["text"] for one in notebook.cells[1].outputs], ["True\n"])


@slow
class ClusterSearchModelTest(ClusterCase):
    def test_a_node_gets_the_file_of_the_model_with_the_search(self):
        shutil.copy(choices_case.__file__, self.folder)

        found = search(cluster=self.cluster, settings={"evaluation.command": sys.executable})

        self.assertLess(found.numbers["loss"], found.baseline.numbers["loss"] / 3)
        self.assertTrue(torch.equal(actornas.restore(found.folder.name, choices_case.Net())(X), found.load()(X)))
        fetched = call("fetch", found.folder.name, f"--core={self.cluster}").stdout
        self.assertEqual(("actornas.restore" in fetched, "--as-run" in fetched), (True, False))

    def test_a_node_builds_the_models_of_a_function_for_several_bounds(self):
        for module in choices_case, function_case:
            shutil.copy(module.__file__, self.folder)

        models = function_case.search(
            parameters=[100, 700], cluster=self.cluster, settings={"evaluation.command": sys.executable}
        )

        self.assertEqual([function_case.size(one.load()) <= one.bound for one in models], [True, True])
        self.assertGreater(models[1].numbers["parameters"], 100)

    def test_a_name_belongs_to_one_job(self):
        shutil.copy(choices_case.__file__, self.folder)
        there = {"cluster": self.cluster, "name": "taken", "settings": {"evaluation.command": sys.executable}}
        search(**there)

        with self.assertWarnsRegex(UserWarning, "stored trials"):
            search(**there)
        with self.assertRaisesRegex(actornas.ConfigurationError, "Changed: batch_size"):
            search(**there, batch_size=7)

    def test_a_node_with_another_loss_fails_the_call(self):
        shutil.copy(choices_case.__file__, self.folder)

        def loss(model, batch):
            return choices_case.loss(model, batch) * float(os.getenv("FACTOR", "1"))

        with (
            mock.patch.dict(os.environ, FACTOR="2"),
            self.assertRaisesRegex(actornas.SearchError, "where the caller has"),
        ):
            search(loss=loss, cluster=self.cluster, settings={"evaluation.command": sys.executable})

    def test_a_node_with_another_loss_is_left_out_and_named(self):
        shutil.copy(choices_case.__file__, self.folder)

        def loss(model, batch):
            return choices_case.loss(model, batch) * float(os.getenv("FACTOR", "1"))

        with contextlib.ExitStack() as stack:
            home = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="other")))
            port, http, *_ = free_ports()
            self.start_node(stack, home, "worker", port, http, FACTOR="2")
            stack.callback(self.wait_until, lambda: home.name not in call("status", f"--core={self.cluster}").stdout)
            stack.callback(call, "drain", home.name, f"--core={self.cluster}")
            with self.assertWarnsRegex(UserWarning, f"{home.name}.*where the caller has"):
                found = search(
                    loss=loss, minibatches=2000, cluster=self.cluster, settings={"evaluation.command": sys.executable}
                )

        self.assertAlmostEqual(
            found.numbers["loss"], loss(found.load(), (X[600:800], choices_case.Y[600:800])).item(), 4
        )

    def test_a_paused_search_ends_its_programs_and_goes_on_with_new_ones(self):
        shutil.copy(choices_case.__file__, self.folder)
        core = f"--core={self.cluster}"

        def programs():
            return subprocess.run(["pgrep", "-f", "job.pickle$"], capture_output=True, check=False).stdout

        def pause():
            self.wait_until(lambda: list(self.home.glob("runs/rested/evaluations/*/finals-*.zip")))
            self.assertTrue(programs())
            call("pause", "rested", core)
            try:
                self.wait_until(lambda: not programs())
            finally:
                call("resume", "rested", core)

        with ThreadPoolExecutor() as pool:
            paused = pool.submit(pause)
            found = search(
                name="rested", minibatches=3000, cluster=self.cluster, settings={"evaluation.command": sys.executable}
            )
            paused.result()

        self.assertLess(found.numbers["loss"], found.baseline.numbers["loss"] / 3)
        self.assertNotIn("checkpoint-damaged", (self.home / "node.txt").read_text())
