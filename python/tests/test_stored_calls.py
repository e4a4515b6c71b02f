"""Repeats the calls and commands of the release that brought search_model, in that release's folder."""

import json
import os
import shutil
import sys
from pathlib import Path

import actornas
from actornas._client.launcher import find
from releases import ReleaseCase, history


class StoredCallsTest(ReleaseCase):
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

    def test_a_killed_further_training_ends_like_its_twin(self):
        run, twin = Path("stored/further-killed"), Path("stored/further-finished")

        self.assert_finishes(run, find(), "resume", run)

        own, expected = (json.loads((one / "best/result.json").read_bytes())["test_perplexity"] for one in (run, twin))
        self.assertAlmostEqual(own / expected, 1, delta=0.02)
