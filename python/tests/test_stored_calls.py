"""Repeats the calls and commands of the release that brought search_model, in that release's folder."""

import json
import sys
from pathlib import Path

from actornas._client.launcher import find
from releases import ReleaseCase, history


class StoredCallsTest(ReleaseCase):
    def test_a_named_call_finishes_its_killed_search(self):
        run = Path("stored/choices-killed")

        self.assert_finishes(run, sys.executable, "choices.py", run.name)

        self.assertEqual(len(history(run)), len(history(run.with_name("choices-finished"))))

    def test_a_killed_further_training_ends_like_its_twin(self):
        run, twin = Path("stored/further-killed"), Path("stored/further-finished")

        self.assert_finishes(run, find(), "resume", run)

        own, expected = (json.loads((one / "best/result.json").read_bytes())["test_perplexity"] for one in (run, twin))
        self.assertAlmostEqual(own / expected, 1, delta=0.02)
