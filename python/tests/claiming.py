"""Loads the test files of NAS_TEST_PATTERN, and runs those that no other runner has claimed in NAS_TEST_CLAIMS."""

import os
import unittest
from pathlib import Path

import torch


class Claimed(unittest.TestSuite):
    """The tests of one file."""

    def __init__(self, tests, claim):
        super().__init__(tests)
        self._claim = claim

    def run(self, result, debug=False):
        try:
            self._claim.mkdir()
        except FileExistsError:
            return result
        return super().run(result, debug)


def load_tests(loader, tests, pattern):
    # If an export precedes the first backward pass, no fork can train. That must not depend on the claims.
    torch.ones((), requires_grad=True).backward()
    files = loader.discover(str(Path(__file__).parent), os.environ["NAS_TEST_PATTERN"])
    if not files.countTestCases():
        raise FileNotFoundError(f"No test has the pattern {os.environ['NAS_TEST_PATTERN']}.")
    claims = Path(os.environ["NAS_TEST_CLAIMS"])
    return unittest.TestSuite(Claimed(own, claims / str(number)) for number, own in enumerate(files))
