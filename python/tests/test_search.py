"""Tests search() and load(). test_slow_search.py has the tests that wait for signals and time limits."""

import os
import signal
import sys
import warnings
from datetime import datetime
from pathlib import Path
from unittest import mock

import actornas
from search_case import SearchCase


class SearchTest(SearchCase):
    def test_a_closure_runs_in_this_process_and_its_trials_keep_their_types(self):
        values = [1, 1.0, "1", "-O2 ${HOME} é", None, True, [64, 32], {"a.b": 1e-05}]
        seen = []
        variables = dict(os.environ)

        def objective(choices):
            seen.append(choices["value"])
            return 1 / len(choices["value"])

        with mock.patch("actornas._search.load", side_effect=AssertionError("a second start of nas")):
            trials = actornas.search(objective, {"value": values}, settings={"evaluation": {"attempts": 1}}, quiet=True)

        self.assertEqual(vars(trials), vars(actornas.load(trials.folder)))
        self.assertCountEqual(map(repr, seen), map(repr, values))
        self.assertEqual(repr([trial["value"] for trial in trials]), repr(seen))
        self.assertEqual((trials.best.choices, trials.best.numbers), ({"value": values[3]}, {"loss": 1 / 13}))
        self.assertIsInstance(trials[0]["started"], datetime)
        self.assertIsNone(trials[seen.index(None)]["loss"])
        self.assertRegex(trials[seen.index(None)]["failure"], "^The function raised an exception .*TypeError")
        self.assertEqual(dict(os.environ), variables)

    def test_several_workers_are_processes_whose_crash_costs_one_trial(self):
        def objective(choices):
            print("size is", choices["n"])
            if choices["n"] == 2:
                os.kill(os.getpid(), signal.SIGKILL)
            return choices["n"] / 10, choices["n"]

        goals = {"objectives": {"acc": "max", "cost": "min"}, "constraints": {"cost": {"max": 4}}}
        trials = actornas.search(objective, {"n": range(1, 6)}, workers=2, name="forks", quiet=True, **goals)

        self.assertEqual([one.choices["n"] for one in trials.front], [4, 3, 1])
        self.assertEqual([one["n"] for one in trials if "SIGKILL" in str(one["failure"])], [2])
        output = self.folder / f"runs/forks/evaluations/{trials.best.trial}/stdout.txt"
        self.assertEqual(trials.files(), output.parent)
        self.assertEqual((trials.files(out="copy") / output.name).read_text(), output.read_text())
        self.assertEqual(output.read_text(), 'size is 4\n{"acc": 0.4, "cost": 4}\n')

    def test_an_exit_ends_only_its_trial_unless_a_signal_has_asked_for_it(self):
        signals = [signal.SIGTERM]
        self.addCleanup(signal.signal, signal.SIGTERM, signal.getsignal(signal.SIGTERM))

        def objective(choices):
            if signals:
                signal.signal(signal.SIGTERM, lambda *_: None)
                signal.raise_signal(signals.pop())
            if choices["status"] is None:
                actornas.report(loss=1)
            sys.exit(choices["status"])

        def search():
            with warnings.catch_warnings(action="ignore"):
                return actornas.search(objective, {"status": [None, 0, 2, "odd"]}, name="run", quiet=True)

        self.assertRaises(SystemExit, search)
        failures = {trial["status"]: trial["failure"] for trial in search()}

        self.assertIsNone(failures[None])
        for code in 0, 2, "odd":
            self.assertIn(f"sys.exit({code!r})", failures[code])

    def test_a_mistake_that_nas_finds_is_an_exception_with_its_message(self):
        with self.assertRaisesRegex(actornas.ConfigurationError, "evaluation.timeout") as raised:
            actornas.search(len, {"n": [1, 2]}, settings={"evaluation.timout": "1s"}, quiet=True)
        self.assertNotIn("search.conf", str(raised.exception))
        self.assertEqual(os.listdir(), [])

    def test_arguments_of_a_wrong_form_are_explained(self):
        for message, arguments in {
            "ambiguous": {"space": {"n": (1, 5)}},
            "no JSON value": {"settings": {"run.seed": len}},
            "is the text": {"space": {"n": "1,2"}},
            "is empty": {"space": {}},
            "objectives is": {"objectives": ["acc"]},
            "constraints is": {"constraints": {"params": 5}},
            "needs a command": {"supernet": True},
            "cannot run on a cluster": {"cluster": "http://127.0.0.1:1"},
        }.items():
            with self.assertRaisesRegex(actornas.ConfigurationError, message):
                actornas.search(len, **{"space": {"n": [1, 2]}, **arguments})

    def test_a_nas_of_another_version_gets_no_command(self):
        nas = Path("other/bin/nas").absolute()
        nas.parent.mkdir(parents=True)
        nas.write_text('#!/bin/sh\necho "$@" >>commands; echo "nas 0.1.0 (commit abc)"\n')
        nas.chmod(0o755)

        with mock.patch.dict(os.environ, NAS_HOME="other"), self.assertRaises(actornas.SearchError) as raised:
            actornas.search(len, {"n": [1, 2]}, evaluations=1)

        for part in (f"version {actornas.__version__}", "version 0.1.0", str(nas), "NAS_HOME"):
            self.assertIn(part, str(raised.exception))
        self.assertEqual(Path("commands").read_text(), "--version\n")

    def test_a_missing_nas_is_explained(self):
        with mock.patch.dict(os.environ, NAS_HOME="."):
            self.assertRaisesRegex(actornas.SearchError, "has no nas", actornas.load, "run")
