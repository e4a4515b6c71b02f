"""Tests what a program calls in an ordinary trial. KeptProgramTest covers evaluation.keep-alive."""

import contextlib
import importlib.util
import io
import os
import tempfile
import unittest
from unittest import mock

import actornas


def printed(*numbers, **named):
    with contextlib.redirect_stdout(io.StringIO()) as out:
        actornas.report(*numbers, **named)
    return out.getvalue()


class TrialTest(unittest.TestCase):
    def test_an_ordinary_trial_yields_the_choices_of_its_file_once(self):
        with tempfile.NamedTemporaryFile(buffering=0) as file:
            file.write('{"größe": [1, 2]}'.encode())
            with mock.patch.dict(os.environ, NAS_ARCHITECTURE_FILE=file.name, NAS_ARCHITECTURE="{}"):
                self.assertEqual(list(actornas.trials()), [{"größe": [1, 2]}])

    def test_without_nas_a_variable_gives_the_choices(self):
        self.assertRaisesRegex(RuntimeError, "NAS_ARCHITECTURE=", actornas.choices)
        with mock.patch.dict(os.environ, NAS_ARCHITECTURE='{"lr": 0.1}'):
            self.assertEqual(actornas.choices(), {"lr": 0.1})

    def test_a_report_is_a_line_of_json(self):
        self.assertEqual(printed({"a/b": True}, loss=float("nan"), step=2), '{"a/b": 1, "loss": NaN, "step": 2}\n')

    def test_texts_have_a_line_of_their_own(self):
        self.assertEqual(printed(loss=1, model="a.pt"), '{"texts": {"model": "a.pt"}}\n{"loss": 1}\n')

    def test_a_value_that_is_no_number_is_named(self):
        for value in ("0.5", None, [1, 2]):
            self.assertRaisesRegex(TypeError, "^loss is", printed, loss=value)
        self.assertRaisesRegex(TypeError, "a name", printed, 0.5)

    @unittest.skipUnless(importlib.util.find_spec("torch"), "needs PyTorch")
    def test_tensors_and_numpy_scalars_are_numbers(self):
        import numpy
        import torch

        loss = torch.tensor([0.5], requires_grad=True)
        self.assertEqual(printed(loss=loss, step=numpy.int64(3)), '{"loss": 0.5, "step": 3}\n')
        self.assertRaisesRegex(TypeError, "one element", printed, loss=torch.ones(2))
