"""The parts of a supernet's program that need no PyTorch."""

import io
import os
import random
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

import actornas
import numpy as np
from safetensors.numpy import load_file
from supernet_worker import Worker

DATA = np.arange(10.0)


def step(model, choices, batch, rate):
    model["count"] += 1
    model[choices["use"]] += rate * batch.mean() * random.random() * np.random.rand() * choices.get("scale", 1)
    return 1.0


def worker(**changes):
    return Worker(
        **{
            "model": lambda: {"a": np.random.rand(2, 3).T, "b": 0.5, "count": 0, "empty": np.zeros((0, 2))},
            "step": step,
            "evaluate": lambda model, choices, batch: {"mean": batch.mean(), "rows": len(batch), "constant": 0.1},
            "train": DATA,
            "valid": DATA,
            "batch_size": 3,
            **changes,
        }
    )


class RowsTest(unittest.TestCase):
    def test_a_pass_has_each_row_once(self):
        for size in (1, 2, 3, 16, 17, 1000):
            self.assertEqual(sorted(actornas.rows(1, i, size, 1)[0] for i in range(size)), list(range(size)))
            self.assertEqual(sorted(actornas.rows(1, 7, size, 5000)), list(range(size)))

    def test_each_pass_and_seed_has_its_own_order(self):
        self.assertEqual(len({tuple(actornas.rows(s, i, 100, 30)) for s in (1, -2) for i in (0, 3, 2**60)}), 6)

    def test_the_order_stays_as_stored_runs_had_it(self):
        self.assertEqual(actornas.rows(1, 5, 10**9, 3), [305147671, 85670672, 571816365])


class SupernetTest(unittest.TestCase):
    def test_a_script_without_nas_explains_itself_and_imports_no_framework(self):
        script = (
            "import actornas, sys; assert not {'torch', 'numpy'} & set(sys.modules);"
            "actornas.supernet(model=0, evaluate=0, train=0, valid=0)"
        )
        result = subprocess.run(
            [sys.executable, "-B", "-c", script],
            env={"PYTHONPATH": os.path.dirname(actornas.__path__[0])},
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertIn("which nas must start", result.stderr)
        self.assertEqual(result.returncode, 1)

    def test_only_changed_blocks_are_sent(self):
        program = worker()
        self.assertEqual(program.description["weights"], {"a": [3, 2], "b": [1]})
        program.give({"a": bytes(24)})
        program.train(0, use="b")
        self.assertEqual(program.sent, ["b", "count"])

    def test_a_restart_changes_nothing(self):
        first, second = worker(), worker()
        first.train(*range(9), use="a")
        second.give(first.store)
        for program in first, second:
            program.train(*range(9, 20), use="a")
        self.assertEqual(first.store, second.store)

    def test_a_step_that_overflows_is_undone(self):
        program = worker()
        answer = program.train(0, use="a", scale=np.inf)
        self.assertEqual((answer["loss"], answer["dropped"]), (None, 1))
        self.assertEqual(program.sent, [])

    def test_batches_count_by_their_rows(self):
        program = worker(eval_batch_size=4)
        self.assertEqual(program.evaluate(), {"mean": 4.5, "rows": 3.6, "constant": 0.1})
        self.assertEqual(program.evaluate(batch=10**12)["rows"], 4)

    def test_long_work_reports_progress(self):
        program = worker()
        with mock.patch("actornas._supernet.server._PROGRESS_SECONDS", 0):
            program.train(0, 1, use="a")
        self.assertEqual([message["type"] for message in program.messages], ["progress", "progress", "done"])

    def test_facts_notice_other_data_but_not_rounding_or_other_code(self):
        facts = worker().description["facts"]
        self.assertEqual(worker(train=DATA * (1 + 1e-7), batch_size=2, step=max).description["facts"], facts)
        for change in {"train": DATA[::-1]}, {"valid": -DATA}, {"valid": DATA[1:]}:
            self.assertNotEqual(worker(**change).description["facts"], facts)

    def test_export_writes_the_arrays_and_measures_the_test_data(self):
        with tempfile.TemporaryDirectory() as folder:
            program = worker(test=DATA + 1)
            self.assertEqual(program.ask("export", choices={}, folder=folder)["numbers"]["test_mean"], 5.5)
            self.assertEqual(load_file(folder + "/weights.safetensors")["a"].astype("f").tobytes(), program.store["a"])

    def test_an_error_names_its_choices(self):
        requests = [
            {"type": "reset", "seed": 1},
            {"type": "train", "steps": [{"step": 0, "rate": 1, "choices": {"x": 2}}]},
        ]
        with (
            mock.patch.dict(os.environ, NAS_CHANNEL="unused"),
            mock.patch("actornas._supernet.server.Channel") as channel,
            mock.patch("sys.stderr", io.StringIO()) as stderr,
            self.assertRaises(KeyError),
        ):
            channel().__enter__().__iter__.return_value = requests
            channel().__enter__().is_over = False
            actornas.supernet(
                model=lambda: {"a": 0.5, "count": 0}, step=step, evaluate=max, train=DATA, valid=-1 - DATA
            )
        self.assertIn("with the choices {'x': 2}", stderr.getvalue())

    def test_mistakes_are_explained(self):
        for message, change in {
            "model returned None": {"model": lambda: None},
            "either loss or step": {"step": None},
            "batch_size is 0": {"batch_size": 0},
            "valid is empty": {"valid": []},
            "train is a str": {"train": "data.csv"},
            r"have \[10, 9\] rows": {"train": (DATA, DATA[1:])},
            "return statement missing": {"step": lambda *_: None},
            "evaluate returned 0.5": {"evaluate": lambda *_: 0.5},
            "'x' .* has the shape": {"evaluate": lambda *_: {"x": DATA}},
            "names must stay": {"evaluate": lambda model, choices, batch: {len(batch): 1}},
            r"a was float64\[3, 2\] and is now float64\[1\]": {"step": lambda m, *_: m.update(a=np.ones(1)) or 0},
        }.items():
            with self.subTest(message), self.assertRaisesRegex((TypeError, ValueError), message):
                program = worker(**change)
                program.train(0, use="a")
                program.evaluate()
