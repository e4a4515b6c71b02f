"""Marks the tests that only .ci/nightly runs, as the tag slow does in Java."""


def slow(test):
    """Marks a method or a class."""
    test.is_slow = True
    return test


def is_slow(test):
    return any(hasattr(one, "is_slow") for one in (test, getattr(test, test.id().rpartition(".")[2])))
