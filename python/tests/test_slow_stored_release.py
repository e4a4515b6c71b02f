"""Repeats the calls whose runs releases have stored."""

import sys
from pathlib import Path

from actornas._client.launcher import find
from marks import slow
from releases import ReleaseCase


@slow
class StoredReleaseTest(ReleaseCase):
    RELEASE = "release-0.9.0"

    def test_a_killed_nas_shrink_finishes_and_its_folder_computes_what_its_run_does(self):
        options = "--data=texts.txt", "--flops=0.6", "--time=45s", "--seed=1", "--run-id=command-killed", "--out=new"

        self.assert_finishes(Path("runs/command-killed"), find(), "shrink", "original", *options)

        self.output(sys.executable, "same.py", "runs/command-killed", "new")

    def test_the_same_call_returns_the_stored_model_or_finishes_the_killed_search(self):
        weights = Path("stored/choices-finished/best/weights.safetensors")
        stored = weights.read_bytes()

        for name in ("choices-finished", "choices-killed"):
            self.assert_finishes(Path("stored", name), sys.executable, "models.py", "choices", name)

        self.assertEqual(weights.read_bytes(), stored)


@slow
class LatestReleaseTest(StoredReleaseTest):
    RELEASE = "release-0.10.0"
