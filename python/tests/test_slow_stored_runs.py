"""Repeats further calls whose runs a release has stored."""

import shutil
import sys
from pathlib import Path

from actornas._client.launcher import find
from marks import slow
from releases import ReleaseCase, execute, history, unpacked
from search_case import SearchCase


@slow
class StoredShrinkTest(SearchCase):
    def test_the_same_call_returns_the_stored_model_without_a_new_trial(self):
        self.assert_returns_stored_model(unpacked("format-15"), "True (5, 3) (5, 3)\n")

    def test_a_stored_module_of_the_users_class_is_returned_and_restored(self):
        self.assert_returns_stored_model(unpacked("format-15-parts"), "True Net True\n")

    def assert_returns_stored_model(self, release, printed):
        stored = release / "stored/shrink-finished"
        run = shutil.copytree(stored, Path("stored", stored.name))

        ended = execute(sys.executable, release / "smaller.py", run.name)

        self.assertEqual(ended.stdout, printed, ended.stderr)
        self.assertEqual(history(run), history(stored))
        weights = "best/weights.safetensors"
        self.assertEqual((run / weights).read_bytes(), (stored / weights).read_bytes())
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())


@slow
class OtherStoredCallsTest(ReleaseCase):
    def test_a_named_call_returns_its_stored_model(self):
        run = Path("stored/choices-finished")
        weights = (run / "best/weights.safetensors").read_bytes()

        self.assert_finishes(run, sys.executable, "choices.py", run.name)

        self.assertEqual((run / "best/weights.safetensors").read_bytes(), weights)

    def test_a_study_remembers_its_strategies_for_a_further_seed(self):
        kept = history(Path("stored/study/climb.propose-1"))

        options = "--config=tune.conf", "--evaluations=8", "--seeds=1,2,3", "--out=stored", "--run-id=study"
        self.output(find(), "study", *options, NAS_PYTHON=sys.executable)

        self.assertEqual(history(Path("stored/study/climb.propose-1")), kept)
        self.assertEqual(len(history(Path("stored/study/climb.propose-3"))), 8)
