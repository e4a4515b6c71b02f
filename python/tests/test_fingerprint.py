"""Tests which functions continue each other's interrupted search."""

import functools
import unittest

from actornas._client.fingerprint import fingerprint


def defined(source):
    names = {"functools": functools}
    exec(source, names)  # noqa: S102 - as a notebook runs a cell
    return names["f"]


class FingerprintTest(unittest.TestCase):
    def test_another_constant_makes_another_function(self):
        for source in (
            "f = lambda c: N",
            "f = lambda c, n=N: n",
            "f = lambda c, *, n=N: n",
            "f = (lambda n: lambda c: n)(N)",
            "n = N\nf = lambda c: sum(n for _ in c)",
            "g = lambda: g() + N\nf = lambda c: g()",
            "f = functools.partial(lambda c, n: n, n=N)",
            "@(lambda g: lambda c: g(c))\ndef f(c): return N",
            "class F:\n def __call__(self, c): return N\nf = F()",
            "class F:\n def run(self, c): return N\nf = F().run",
        ):
            with self.subTest(source):
                first, again, other = (fingerprint(defined(source.replace("N", n))) for n in "112")
                self.assertEqual(first, again)
                self.assertNotEqual(first, other)

    def test_what_trials_count_and_collect_does_not_change_a_function(self):
        function = defined("calls, seen = 0, []\ndef f(c):\n global calls\n calls += 1\n seen.append(c)")
        before = fingerprint(function)
        function({})
        self.assertEqual(fingerprint(function), before)
