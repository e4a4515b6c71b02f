"""A decision that a function cannot read is rejected before the search."""

import unittest

import actornas
from actornas._function.reading import require_read

DECISIONS = [{"name": "lr", "min": 0.1, "max": 1.0}, {"name": "depth", "choices": [1, 2]}]


class Trainer:
    def train(self, choices):
        rate = choices["lr"]
        return rate * choices.get("dept", 2)


def helper(choices):
    return choices["depth"]


class ReadingTest(unittest.TestCase):
    def test_a_decision_that_nothing_reads_is_named(self):
        for function in lambda choices: choices["lr"] ** 2, Trainer().train, lambda choices: 1.0:
            with self.assertRaisesRegex(actornas.ConfigurationError, "never reads .*'depth'"):
                actornas.search(function, DECISIONS)

    def test_a_function_that_may_read_a_decision_is_accepted(self):
        for function in (
            lambda choices: choices["depth"] if choices["lr"] > 0.5 else 0,
            lambda choices: choices["lr"] * helper(choices),
            lambda choices: choices["lr"] * choices.get("depth", 1),
            lambda choices: sum(choices[name] for name in ("lr", "depth")),
            lambda choices: dict(**choices),
            lambda choices: choices["lr"] * choices.get("dep" + helper.__name__),
            lambda choices: actornas.choices()["depth"],
            print,
        ):
            self.assertIsNone(require_read(function, DECISIONS))

    def test_a_switch_and_a_fixed_value_need_not_be_read(self):
        decisions = [
            {"name": "decays", "choices": [True, False]},
            {"name": "decay", "choices": [1, 2], "when": {"decays": True}},
            {"name": "seed", "choices": [1]},
        ]
        self.assertIsNone(require_read(lambda choices: choices.get("decay", 0), decisions))
