"""Repeats the calls and commands of the release that brought search_model, in that release's folder."""

import json
import os
import shutil
import sys
from pathlib import Path

import actornas
from actornas._client.launcher import find
from releases import execute, history, unpacked
from search_case import SearchCase


class StoredCallsTest(SearchCase):
    def setUp(self):
        super().setUp()
        os.chdir(unpacked("format-15-choices"))

    def output(self, *command, **variables):
        ended = execute(*command, env=os.environ | variables)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        return ended.stdout

    def assert_finishes(self, run, *command):
        kept = history(run)[:-2]  # the last lines of a killed run may be newer than its checkpoint
        printed = self.output(*command)
        self.assertTrue(json.loads((run / "run.json").read_bytes())["complete"])
        self.assertEqual(history(run)[: len(kept)], kept)
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())
        return printed

    def test_the_released_package_searches_with_this_nas_and_this_package_continues_its_unnamed_call(self):
        released = Path("python").absolute()
        package, run = map(Path, self.output(sys.executable, "unnamed.py", PYTHONPATH=str(released)).splitlines())
        self.assertEqual(package.parent, released)
        self.assertRegex(self.output(find(), "show", run), r"actornas.search_model\n(?s:.*)latency, ms")

        # The name is a hash of bytecode too, so the stored run takes the one that this Python has just given.
        shutil.rmtree(run)
        [interrupted] = Path("unnamed").iterdir()
        interrupted.rename(run)
        printed = self.assert_finishes(run, sys.executable, "unnamed.py")

        self.assertEqual(printed.splitlines(), [os.path.dirname(actornas.__file__), str(run)])

    def test_a_named_call_finishes_its_killed_search(self):
        run = Path("stored/choices-killed")

        self.assert_finishes(run, sys.executable, "choices.py", run.name)

        self.assertEqual(len(history(run)), len(history(run.with_name("choices-finished"))))

    def test_a_named_call_returns_its_stored_model(self):
        run = Path("stored/choices-finished")
        weights = (run / "best/weights.safetensors").read_bytes()

        self.assert_finishes(run, sys.executable, "choices.py", run.name)

        self.assertEqual((run / "best/weights.safetensors").read_bytes(), weights)

    def test_a_killed_further_training_ends_like_its_twin(self):
        run, twin = Path("stored/further-killed"), Path("stored/further-finished")

        self.assert_finishes(run, find(), "resume", run)

        own, expected = (json.loads((one / "best/result.json").read_bytes())["test_perplexity"] for one in (run, twin))
        self.assertAlmostEqual(own / expected, 1, delta=0.02)

    def test_a_study_remembers_its_strategies_for_a_further_seed(self):
        kept = history(Path("stored/study/climb.propose-1"))

        options = "--config=tune.conf", "--evaluations=8", "--seeds=1,2,3", "--out=stored", "--run-id=study"
        self.output(find(), "study", *options, NAS_PYTHON=sys.executable)

        self.assertEqual(history(Path("stored/study/climb.propose-1")), kept)
        self.assertEqual(len(history(Path("stored/study/climb.propose-3"))), 8)
