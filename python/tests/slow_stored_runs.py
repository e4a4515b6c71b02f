"""Repeats the calls of shrink() whose runs a release has stored."""

import shutil
import sys
from pathlib import Path

from search_case import SearchCase
from test_stored_runs import RELEASE, execute, history


class StoredShrinkTest(SearchCase):
    def test_the_same_call_returns_the_stored_model_without_a_new_trial(self):
        stored = RELEASE / "stored/shrink-finished"
        run = shutil.copytree(stored, Path("stored", stored.name))

        ended = execute(sys.executable, RELEASE / "smaller.py", run.name)

        self.assertEqual(ended.stdout, "True (5, 3) (5, 3)\n", ended.stderr)
        self.assertEqual(history(run), history(stored))
        weights = "best/weights.safetensors"
        self.assertEqual((run / weights).read_bytes(), (stored / weights).read_bytes())
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())
