"""Checks the order of the subpackages, and the names that released versions gave to the modules.

The files in released/ were written by the last version without subpackages. Never edit them.
"""

import ast
import graphlib
import importlib
import importlib.util
import os
import pickle
import pkgutil
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import actornas
import torch
from actornas._aliases import MOVED
from actornas._function.pickling import dumps_for_cluster
from actornas._shrink.job import Job
from shrink_case import X, Y, prepare, trained

PACKAGE = Path(actornas.__file__).parent
RELEASED = Path(__file__).parent / "released"
# Each part may import only those of the layers before it.
LAYERS = ["_aliases", "_runtime", "_client", "_function", "_strategy", "_search", "_supernet", "_job nn"]
LAYERS += ["_choices _shrink _text", "_restore", "__init__"]
FLAT_MODULES = """
    calling carried channel configuration counting declared fingerprint fresh function inherited launcher learner
    module_state notes numpy_learner overlap pickling progress randomness recipe relay results searching serving
    shrink_dims shrink_distilling shrink_elastic shrink_files shrink_job shrink_network shrink_preparing shrink_results
    shrink_rules shrink_search shrink_sorting shrink_space shrink_trace shrinking split submitting torch_batch_norm
    torch_learner torch_loader torch_optimizer torch_saved torch_tensors trial weights_file
"""


def python(*arguments, path=PACKAGE.parent):
    command = [sys.executable, "-B", *arguments]
    return subprocess.run(
        command, env={**os.environ, "PYTHONPATH": str(path)}, capture_output=True, text=True, check=False
    )


def imports():
    """Returns what each module imports from the package, also inside its functions."""
    graph = {}
    for file in PACKAGE.rglob("*.py"):
        own = ".".join(file.relative_to(PACKAGE.parent).with_suffix("").parts)
        graph[own] = set()
        for node in ast.walk(ast.parse(file.read_bytes())):
            if isinstance(node, ast.ImportFrom) and node.level:
                module = importlib.util.resolve_name("." * node.level + (node.module or ""), own.rpartition(".")[0])
                graph[own] |= {module, *(f"{module}.{name.name}" for name in node.names)} - {"actornas"}
    return graph


class LayoutTest(unittest.TestCase):
    def test_a_part_imports_only_lower_layers(self):
        layer = {part: place for place, parts in enumerate(LAYERS) for part in parts.split()}
        for module, imported in imports().items():
            own = module.split(".")[1]
            for part in {one.split(".")[1] for one in imported} - {own}:
                self.assertLess(layer[part], layer[own], f"{module} imports {part}")

    def test_the_modules_have_no_cycles(self):
        order = list(graphlib.TopologicalSorter(imports()).static_order())  # raises CycleError
        self.assertLess(order.index("actornas._job.task"), order.index("actornas._choices.job"))

    def test_the_package_needs_only_the_standard_library(self):
        self.assertEqual(python("-S", "-c", "from actornas import *").stderr, "")


class AliasTest(unittest.TestCase):
    def test_each_released_module_is_its_successor_and_hides_no_public_name(self):
        public = {name: getattr(actornas, name) for name in actornas.__all__}
        for name in FLAT_MODULES.split():
            with self.subTest(name):
                module = importlib.import_module(f"actornas.{name}")
                self.assertIs(module, sys.modules[module.__spec__.name])
                self.assertTrue(module.__name__.startswith("actornas._"))
        self.assertEqual({name: getattr(actornas, name) for name in actornas.__all__}, public)

    def test_a_moved_definition_is_pickled_and_found_by_its_released_name(self):
        for name, released in MOVED.items():
            with self.subTest(name):
                definition = pkgutil.resolve_name(name)
                pickled = dumps_for_cluster(definition)
                self.assertIn(released.encode(), pickled)
                self.assertIs(pickle.loads(pickled), definition)

    def test_a_released_module_is_an_attribute_without_its_import(self):
        script = "import actornas; print(actornas.trial.report is actornas.report, hasattr(actornas, 'trail'))"
        self.assertEqual(python("-c", script).stdout, "True False\n")

    def test_a_file_that_remains_of_an_older_installation_is_ignored(self):
        with tempfile.TemporaryDirectory() as folder:
            (shutil.copytree(PACKAGE, Path(folder, "actornas")) / "results.py").write_text("raise ImportError")
            self.assertEqual(python("-c", "from actornas.results import Trials", path=folder).stderr, "")

    def test_the_stored_command_of_shrink_runs_from_an_archive(self):
        with tempfile.TemporaryDirectory() as folder:
            jar = shutil.make_archive(f"{folder}/programs", "zip", PACKAGE.parents[1], "python/actornas")
            ended = python("-m", "actornas.shrink_job", "missing.pickle", path=f"{jar}/python")
        self.assertIn("This node lacks missing.pickle", ended.stderr)
        self.assertEqual(ended.returncode, 1)

    def test_the_pickled_results_of_a_release_load(self):
        trials, error, report = pickle.loads((RELEASED / "trials.pickle").read_bytes())
        self.assertIs(type(trials), actornas.Trials)
        self.assertIs(type(trials.best), actornas.Architecture)
        self.assertEqual((len(trials), trials.best.choices), (3, {"x": 2}))
        self.assertIs(type(error), actornas.ConfigurationError)
        self.assertIs(report, actornas.report)

    def test_the_saved_models_of_a_release_load(self):
        models = torch.load(RELEASED / "smaller-models.pt", weights_only=False)
        self.assertIs(type(models), actornas.SmallerModels)
        self.assertIs(type(models[0]), actornas.SmallerModel)
        self.assertIn("searched", repr(models))

    def test_a_job_for_a_cluster_has_its_repair_and_the_released_name(self):
        def loss(model, batch, flops=actornas.flops):
            return torch.nn.functional.cross_entropy(model(batch[0]), batch[1])

        job = prepare(trained(), loss, (X, Y)).job
        with mock.patch("os.getcwd", return_value="/elsewhere"):  # paths in the current folder would need a node
            pickled = dumps_for_cluster(job)

        self.assertIn(b"actornas.shrink_job:Job", pickled)
        self.assertIs(type(pickle.loads(pickled)), Job)
        self.assertEqual(pickle.loads(pickled).repair.orders, job.repair.orders)
