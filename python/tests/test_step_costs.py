"""Counts what a step and a trial add to the model's own operations, with the models of the benchmark."""

import importlib.util
import unittest
from pathlib import Path
from unittest import mock

import numpy
import torch
from actornas._supernet.torch_marks import Marks
from actornas._supernet.torch_tensors import to_device
from actornas.nn import LayerChoice
from torch import nn

_SPEC = importlib.util.spec_from_file_location(
    "final_step", Path(__file__).parents[2] / "benchmarks/peer/final_step.py"
)
benchmark = importlib.util.module_from_spec(_SPEC)
_SPEC.loader.exec_module(benchmark)


def counts(model, rows):
    with mock.patch.object(benchmark, "BATCH", 4):
        return benchmark.counts(benchmark.Worker(model, rows), benchmark.Loop(model, rows))


class CountsTest(unittest.TestCase):
    def test_a_step_waits_once_and_a_trial_adds_few_operations(self):
        # A trial reads four batches.
        # The CNN has a fifth forward pass, and eight operations for each batch normalization.
        for name, in_step, in_trial, waits in ("cnn", 7, 62, 7), ("transformer", 5, 11, 5), ("mlp", 5, 11, 5):
            with self.subTest(name):
                found = counts(*getattr(benchmark, name)()[:2])

                self.assertEqual((found["step"]["waits"], found["plain_step"]["waits"]), (1, 0))
                self.assertLessEqual(found["step"]["operations"], found["plain_step"]["operations"] + in_step)
                self.assertLessEqual(found["trial"]["operations"], 4 * found["forward"]["operations"] + in_trial)
                self.assertEqual(found["trial"]["waits"], waits)

    def test_unused_options_cost_no_operation(self):
        def model(options):
            normed = (nn.Sequential(nn.Linear(16, 10), nn.BatchNorm1d(10)) for _ in range(options))
            return LayerChoice([nn.Linear(16, 10), *normed]), LayerChoice([nn.BatchNorm1d(10) for _ in range(options)])

        rows = benchmark.mlp()[1]

        self.assertEqual(counts(nn.Sequential(*model(2)), rows), counts(nn.Sequential(*model(6)), rows))

    def test_a_batch_goes_to_a_gpu_without_a_wait(self):
        gpu = torch.device("cuda", 0)
        with mock.patch.object(torch.Tensor, "to") as move:
            to_device({"x": torch.ones(2), "y": (numpy.ones(2),)}, gpu)

        self.assertEqual(move.call_args_list, [mock.call(gpu, non_blocking=True)] * 2)


class MarksTest(unittest.TestCase):
    def test_any_edit_of_a_parameter_is_named(self):
        tensors = {
            "small": torch.ones(3),
            "scalar": torch.ones(()),
            "large": torch.ones(300, 300),
            "half": torch.ones(5, dtype=torch.bfloat16),
            "double": torch.ones(5, dtype=torch.float64),
            "transposed": torch.ones(3, 5).T,
        }
        parameters, marks = {name: nn.Parameter(one) for name, one in tensors.items()}, Marks()
        edits = (
            lambda one: one.data[(0,) * one.dim()].neg_(),
            lambda one: setattr(one, "data", one.data * 1.5),
            lambda one: one.detach().mul_(1),
        )
        for name, parameter in parameters.items():
            for edit in edits:
                changed = marks.watch(parameters)
                self.assertIsNone(changed())
                edit(parameter)
                self.assertEqual(changed(), name)
