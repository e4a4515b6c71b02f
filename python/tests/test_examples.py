"""Runs the scripts of examples/pytorch."""

import re
import subprocess
import sys
from pathlib import Path

from marks import slow
from search_case import SearchCase

EXAMPLES = Path(__file__).resolve().parents[2] / "examples/pytorch"


class ExamplesTest(SearchCase):
    def right_digits(self, *command):
        ended = subprocess.run([sys.executable, *command], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        return int(re.findall(r"(\d+) of 297 new digits", ended.stdout)[-1])

    def test_the_searched_model_knows_new_digits(self):
        self.assertGreater(self.right_digits(EXAMPLES / "search_model.py", "25s"), 200)

    @slow
    def test_the_smaller_model_knows_new_digits(self):
        self.assertGreater(self.right_digits(EXAMPLES / "shrink.py"), 200)
