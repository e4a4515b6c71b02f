"""Tests that choices keep their values on the way through JSON."""

import functools
import json
import math
import unittest
from pathlib import Path

import numpy
from actornas._client import configuration
from actornas._client.choice_encoding import DeclaredChoices

DECISIONS = "search-space.decisions"


class Scale:
    def __init__(self, factor):
        self.factor = factor


def encode(space, **keys):
    declared = DeclaredChoices()
    return declared, declared.encode({DECISIONS: configuration.decisions(space), **keys})


def forms(values):
    return encode({"v": values})[1][DECISIONS][0]["choices"]


class DeclaredTest(unittest.TestCase):
    def test_each_choice_comes_back(self):
        values = [(1, 2), [1, 2], {1: 5, 0: 1}, Scale, "Scale", Scale(1), Scale(1), abs, lambda: 1, lambda: 1, math.inf]
        values += [numpy.float32, numpy.float32(0.1), numpy.tanh, numpy.ones(2), Path("a"), {3}, b"x", 1, 1.0, True]
        declared, _ = encode({"v": values})
        sent = json.loads(json.dumps(forms(values), sort_keys=True, allow_nan=False))
        self.assertEqual(repr([declared.decode({"v": form})["v"] for form in sent]), repr(values))

    def test_a_form_depends_on_neither_address_nor_position(self):
        def values():
            return [Scale(1), Scale(2), lambda: 1, lambda: 2, functools.partial(forms, 1), object()]

        self.assertEqual(forms(values()), forms(values()[::-1])[::-1])

    def test_json_values_keep_the_configuration_of_stored_runs(self):
        space = {"a": [(1, 2), {1: 5, 0: 1}, Path("a")], "b": numpy.arange(3), "c": range(4)}
        keys = {DECISIONS: configuration.decisions(space), "start-with": [{"a": {1: 5, 0: 1}, "c": 2}]}
        self.assertEqual(configuration.hocon(DeclaredChoices().encode(keys)), configuration.hocon(keys))

    def test_conditions_and_first_trials_name_choices(self):
        space = {"a": [Scale, Scale(2), (1, 2)], "b": {"choices": [1], "when": [{"a": Scale}, {"a": (1, 2)}]}}
        _, keys = encode(space, **{"start-with": [{"a": Scale(2)}]})
        self.assertEqual(keys[DECISIONS][1]["when"], [{"a": "Scale"}, {"a": [[1, 2]]}])
        self.assertEqual(keys["start-with"], [{"a": "Scale(factor=2)"}])

    def test_a_trial_cannot_change_a_container(self):
        declared, _ = encode({"v": [{"a": [1]}]})
        declared.decode({"v": {"a": [1]}})["v"]["a"].clear()
        self.assertEqual(declared.decode({"v": {"a": [1]}}), {"v": {"a": [1]}})
