"""Opens the further PyTorch models that release 0.9.0 has stored."""

import sys
from pathlib import Path

from releases import ReleaseCase


class StoredReleaseTest(ReleaseCase):
    RELEASE = "release-0.9.0"

    def test_the_written_folder_computes_what_its_run_does(self):
        self.output(sys.executable, "same.py", "runs/command-finished", "small")

    def test_the_same_call_returns_the_stored_model_or_finishes_the_killed_search(self):
        weights = Path("stored/choices-finished/best/weights.safetensors")
        stored = weights.read_bytes()

        for name in ("choices-finished", "choices-killed"):
            self.assert_finishes(Path("stored", name), sys.executable, "models.py", "choices", name)

        self.assertEqual(weights.read_bytes(), stored)
