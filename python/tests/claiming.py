"""Loads the test files of NAS_TEST_PATTERN, and runs those that no other runner has claimed in NAS_TEST_CLAIMS."""

import os
import unittest
from pathlib import Path

import torch
from marks import is_slow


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


def chosen(suite):
    """Yields the slow tests if NAS_TEST_SLOW is 1, and otherwise the others."""
    for test in suite:
        if isinstance(test, unittest.TestSuite):
            yield from chosen(test)
        elif is_slow(test) == (os.environ.get("NAS_TEST_SLOW") == "1"):
            yield test


def load_tests(loader, tests, pattern):
    # If an export precedes the first backward pass, no fork can train. That must not depend on the claims.
    torch.ones((), requires_grad=True).backward()
    files = [[*chosen(own)] for own in loader.discover(str(Path(__file__).parent), os.environ["NAS_TEST_PATTERN"])]
    if loader.errors:
        raise ImportError("\n".join(loader.errors))
    if not any(files):
        raise FileNotFoundError(
            f"{os.environ['NAS_TEST_PATTERN']} has no such test. NAS_TEST_SLOW=1 selects the slow ones."
        )
    claims = Path(os.environ["NAS_TEST_CLAIMS"])
    return unittest.TestSuite(Claimed(own, claims / str(number)) for number, own in enumerate(files))
