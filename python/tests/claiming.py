"""Loads the test files of NAS_TEST_PATTERN, and runs those that no other runner has claimed in NAS_TEST_CLAIMS."""

import gc
import os
import time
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
        # Otherwise each collection would visit all objects of PyTorch and transformers.
        gc.collect()
        gc.freeze()
        began, earlier = time.monotonic(), len(result.collectedDurations)
        super().run(result, debug)
        record(result.collectedDurations[earlier:], time.monotonic() - began)
        return result


def record(durations, seconds):
    """Appends the times of a file's tests to NAS_TEST_TIMES. The rest of its time went into fixtures."""
    times = [(taken, test.partition("(")[2].rstrip(")")) for test, taken in durations]
    if times:
        times.append((seconds - sum(taken for taken, _ in times), times[0][1].partition(".")[0] + " (fixtures)"))
    with Path(os.environ.get("NAS_TEST_TIMES", os.devnull)).open("a", encoding="utf-8") as file:
        file.writelines(f"{taken:.1f}\t{test}\n" for taken, test in times)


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
