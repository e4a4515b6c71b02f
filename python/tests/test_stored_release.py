"""Opens the PyTorch models that releases have stored."""

import sys

from releases import ReleaseCase


class StoredReleaseTest(ReleaseCase):
    RELEASE = "release-0.9.0"

    def test_the_written_folder_computes_what_its_run_does(self):
        self.output(sys.executable, "same.py", "runs/command-finished", "small")


class LatestReleaseTest(StoredReleaseTest):
    RELEASE = "release-0.10.0"
