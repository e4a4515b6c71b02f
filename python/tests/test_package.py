"""Checks the order of the subpackages, and the ways in which the package is imported."""

import ast
import graphlib
import importlib
import importlib.util
import os
import pickle
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import actornas
import torch
from actornas._function.pickling import dumps_for_cluster
from actornas._shrink.job import Job
from shrink_case import X, Y, prepare, trained

PACKAGE = Path(actornas.__file__).parent
# Each part may import only those of the layers before it.
LAYERS = ["_version", "_runtime", "_client", "_function", "_strategy", "_search", "_supernet", "_job nn"]
LAYERS += ["_choices _shrink _text", "_restore", "__init__"]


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


class ImportTest(unittest.TestCase):
    def test_nn_is_an_attribute_without_its_import(self):
        script = "import actornas; print(actornas.nn.LayerChoice.__name__, hasattr(actornas, 'nm'))"
        self.assertEqual(python("-c", script).stdout, "LayerChoice False\n")

    def test_a_trial_imports_no_search(self):
        script = "import actornas, sys; actornas.report; print(*sys.modules)"
        parts = {name.split(".")[1] for name in python("-c", script).stdout.split() if name.startswith("actornas.")}
        self.assertEqual(parts, {"_runtime", "_version"})

    def test_each_public_name_is_listed_before_its_import(self):
        script = "import actornas; print(set(actornas.__all__) - set(dir(actornas)))"
        self.assertEqual(python("-c", script).stdout, "set()\n")

    def test_the_command_of_shrink_runs_from_an_archive(self):
        with tempfile.TemporaryDirectory() as folder:
            jar = shutil.make_archive(f"{folder}/programs", "zip", PACKAGE.parents[1], "python/actornas")
            ended = python("-m", "actornas._shrink.job", "missing.pickle", path=f"{jar}/python")
        self.assertIn("This node lacks missing.pickle", ended.stderr)
        self.assertEqual(ended.returncode, 1)

    def test_a_job_for_a_cluster_has_its_repair(self):
        def loss(model, batch, flops=actornas.flops):
            return torch.nn.functional.cross_entropy(model(batch[0]), batch[1])

        job = prepare(trained(), loss, (X, Y)).job()
        with mock.patch("os.getcwd", return_value="/elsewhere"):  # paths in the current folder would need a node
            pickled = dumps_for_cluster(job)

        self.assertIs(type(pickle.loads(pickled)), Job)
        self.assertEqual(pickle.loads(pickled).students.repair.orders, job.students.repair.orders)
