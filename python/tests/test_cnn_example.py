"""The convolutional example."""

import importlib
import sys
import unittest
from pathlib import Path
from unittest import mock

import torch

with mock.patch.object(sys, "path", [str(Path(__file__).parents[2] / "examples/supernet"), *sys.path]):
    cnn = importlib.import_module("cnn")


class CnnExampleTest(unittest.TestCase):
    def test_the_extracted_network_computes_what_the_supernet_does(self):
        choices = {"kernel1": 7, "filters1": 16, "kernel2": 3, "filters2": 64, "kernel3": 5, "filters3": 32}
        model, images = cnn.Supernet(), torch.rand(4, 1, 28, 28)
        cnn.loss(model, choices, (images, torch.arange(4))).backward()
        cnn.optimizer(model.parameters()).step()

        torch.testing.assert_close(cnn.extract(model, choices).eval()(images), model.eval()(images, choices))

    def test_the_validation_images_are_held_out_of_the_training_images(self):
        sizes = [(len(images), len(labels)) for images, labels in cnn.splits()]

        self.assertEqual(sizes, [(57_000, 57_000), (3_000, 3_000), (10_000, 10_000)])

    def test_the_error_for_missing_images_names_their_package(self):
        with (
            mock.patch.object(cnn, "DATA", Path(__file__).with_name("missing")),
            self.assertRaisesRegex(SystemExit, "apt install dataset-fashion-mnist"),
        ):
            cnn.splits()
