"""Opens the PyTorch models that release 0.9.0 has stored, and finishes its killed searches."""

import sys
from pathlib import Path

from actornas._client.launcher import find
from releases import ReleaseCase


class StoredReleaseTest(ReleaseCase):
    RELEASE = "release-0.9.0"

    def test_a_killed_nas_shrink_finishes_and_its_folder_computes_what_its_run_does(self):
        options = "--data=texts.txt", "--flops=0.6", "--time=45s", "--seed=1", "--run-id=command-killed", "--out=new"

        self.assert_finishes(Path("runs/command-killed"), find(), "shrink", "original", *options)

        self.output(sys.executable, "same.py", "runs/command-killed", "new")
