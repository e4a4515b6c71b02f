"""Tests of search() that start nas several times, or wait for it."""

import contextlib
import io
import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from unittest import mock

import actornas
from marks import slow
from search_case import SearchCase

HANGS_ONCE = """
import actornas, os, signal, sys, time

signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it

def objective(choices):
    if os.environ["NAS_TRIAL_DIRECTORY"].endswith("/3") and not os.path.exists("hangs"):
        open("hangs", "w").close()
        time.sleep(60)
    return choices["n"]

actornas.search(objective, {"n": range(99)}, evaluations=6, workers=int(sys.argv[1]), quiet=True)
"""

LEAVES_A_FORK = """
import actornas, os

def objective(choices):
    if choices["n"] and os.fork():
        os.kill(os.getpid(), 9)
    os.chdir("/")
    os.read(0, 1)
    os._exit(0)

actornas.search(objective, {"n": [1, 2]}, quiet=True)
"""


@slow
class SlowSearchTest(SearchCase):
    def assert_continues_after(self, how, workers):
        command = [sys.executable, "-c", HANGS_ONCE, str(workers)]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as caller:
            self.wait_until(Path("hangs").exists)
            caller.send_signal(how)
        self.assertEqual(caller.returncode, -how)
        if how == signal.SIGKILL:
            self.wait_until(lambda: not self.processes())
        self.assertEqual(self.processes(), [])
        subprocess.run(command, check=True)
        (run,) = (one.name for one in Path("runs").glob("*/"))
        self.assertEqual([trial["state"] for trial in actornas.load(run)], ["complete"] * 6)

    def test_the_same_call_continues_after_ctrl_c(self):
        self.assert_continues_after(signal.SIGINT, workers=1)

    def test_nothing_outlives_a_killed_caller(self):
        self.assert_continues_after(signal.SIGKILL, workers=2)

    def test_a_fork_of_the_function_does_not_keep_nas_alive(self):
        with subprocess.Popen([sys.executable, "-c", LEAVES_A_FORK], stdin=subprocess.PIPE) as caller:
            self.assertEqual(caller.wait(), -signal.SIGKILL)
            self.wait_until(lambda: not self.processes())

    def test_a_function_may_run_a_search_of_its_own(self):
        def outer(choices):
            inner = actornas.search(lambda own: own["m"] * choices["n"], {"m": [3, 4]}, quiet=True)
            return inner.best.numbers["loss"]

        (trial,) = actornas.search(outer, {"n": [1, 2]}, evaluations=1, quiet=True)

        self.assertEqual(trial["loss"], 3 * trial["n"])

    def test_a_named_search_by_command_is_returned_again_or_extended(self):
        code = "import actornas\nfor choices in actornas.trials(): actornas.report(loss=choices['x'])"

        def search(evaluations):
            space = {"x": {"min": 0.0, "max": 1.0}}
            return actornas.search([sys.executable, "-c", code], space, evaluations=evaluations, name="a", quiet=True)

        first = search(2)
        with self.assertWarnsRegex(UserWarning, "Nothing was evaluated"):
            self.assertEqual(search(2), first)
        self.assertEqual(search(3)[:-1], first)

    def test_a_timeout_and_early_stopping_end_a_function(self):
        finished = []

        def objective(choices):
            with contextlib.suppress(Exception):
                time.sleep(60 if choices["n"] == 0 else 0)
            for step in range(1, 4 if choices["n"] < 4 else 50):
                actornas.report(loss=choices["n"], step=step)
                time.sleep(0.15)
            finished.append(choices["n"])

        settings = {
            "evaluation": {"timeout": "2s", "attempts": 1, "compare-from-step": 1},
            "start-with": [{"n": n} for n in range(5)],
        }
        with (
            mock.patch("actornas._client.status_line.pause", return_value=0.05),
            contextlib.redirect_stderr(io.StringIO()) as shown,
        ):
            with contextlib.redirect_stdout(shown):
                trials = actornas.search(objective, {"n": range(5)}, settings=settings)
            self.assertIn("2 trials, best loss: 1", shown.getvalue())

        self.assertIn("ran longer than 2 s", trials[0]["failure"])
        self.assertEqual((trials[1]["state"], trials[4]["state"]), ("complete", "stopped"))
        self.assertFalse({0, 4} & set(finished))

    def test_a_function_that_always_fails_raises_its_reason(self):
        with self.assertRaisesRegex(actornas.SearchError, "KeyError: 'm'"):
            actornas.search(lambda choices: choices["m"], {"n": range(99)}, evaluations=3, quiet=True)

    def test_a_command_may_be_a_supernet(self):
        command = [sys.executable, Path(__file__).parents[2] / "examples/supernet/linear.py"]
        space = dict.fromkeys("abcd", ("identity", "sin", "cos", "sign"))

        trials = actornas.search(command, space, supernet=True, epochs=1, objectives={"error": "min"}, quiet=True)

        self.assertEqual({trial["stage"] for trial in trials}, {"controller", "derivation", "finals"})
        self.assertEqual(trials.best.choices.keys(), space.keys())
        self.assertTrue((trials.folder / "best/weights.safetensors").exists())

    def test_forks_train_although_the_caller_has_used_the_threads_of_pytorch(self):
        import torch

        unpicklable = (n for n in ())

        def objective(choices, _=unpicklable):
            weights = torch.ones(600, 600, requires_grad=True)
            (weights @ weights).sum().backward()
            return weights.grad.mean() * choices["n"]

        self.addCleanup(torch.set_num_threads, torch.get_num_threads())
        torch.set_num_threads(2)
        objective({"n": 1})
        settings = {"evaluation.timeout": "10s"}
        with mock.patch.dict(os.environ, OMP_NUM_THREADS="2"):
            trials = actornas.search(objective, {"n": [1, 2]}, workers=2, settings=settings, quiet=True)

        self.assertCountEqual([trial["loss"] for trial in trials], [1200, 2400])

    def test_the_example_shows_its_result_and_a_finished_search_starts_anew(self):
        example = Path(__file__).parents[2] / "examples/tune/search.py"
        for _ in range(2):
            output = subprocess.check_output([sys.executable, example], stderr=subprocess.STDOUT, text=True)
            self.assertIn("Best architecture", output)
        self.assertEqual(len([*Path("runs").glob("*/")]), 2)
