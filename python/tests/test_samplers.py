"""Optuna's samplers as strategies, without nas."""

from __future__ import annotations

import statistics
import unittest
from collections.abc import Sequence
from random import Random
from typing import Any
from unittest import mock

from actornas import Result, Space
from actornas._strategy import optuna_sampler
from optuna import samplers

REAL = {"range": {"min": 0, "max": 1, "step": 0, "log": False, "integer": False}}


def search(
    sampler: object, count: int, seed: int = 1, earlier: Sequence[Result] = (), values: Any = REAL
) -> list[Result]:
    """Maximizes x + y, and returns the new results."""
    space = Space([{"name": name, "conditional": False, **values} for name in "xy"], lambda _, choices: choices)
    strategy = optuna_sampler.SamplerStrategy(sampler, space, {"seed": seed, "goals": {}, "constrained": False})
    results = list(earlier)
    for result in results:
        strategy.observe(result)
    for _ in range(count):
        choices = strategy.propose(results, space, Random(f"{seed} {len(results)}"))
        fields = {"choices": choices, "reward": sum(choices.values()), "stopped": False, "numbers": {}, "violation": 0}
        results.append(Result(fields))
        strategy.observe(results[-1])
    return results[len(earlier) :]


class SamplersTest(unittest.TestCase):
    def test_the_seed_of_the_search_decides(self) -> None:
        for make in (
            lambda: samplers.TPESampler,
            samplers.TPESampler,
            lambda: samplers.RandomSampler(seed=0),
            lambda: samplers.NSGAIISampler(population_size=4),
            lambda: samplers.QMCSampler(scramble=True),
        ):
            first, again, other = (repr(search(make(), 14, seed)[-3:]) for seed in (1, 1, 2))
            self.assertEqual(first, again)
            self.assertNotEqual(first, other)

    def test_a_resumed_sampler_has_learned_from_the_earlier_results(self) -> None:
        for sampler in (samplers.TPESampler, samplers.NSGAIISampler(population_size=10, mutation_prob=0.1)):
            resumed = search(sampler, 10, earlier=search(sampler, 50))
            self.assertGreater(statistics.median(one.reward for one in resumed), 1.5)

    def test_a_study_that_begins_anew_keeps_the_results(self) -> None:
        whole = search(samplers.TPESampler, 20)
        with mock.patch.object(optuna_sampler, "_MOST_TRIALS", 15):
            self.assertEqual(repr(search(samplers.TPESampler, 20)), repr(whole))

    def test_a_resumed_sequence_goes_on(self) -> None:
        whole = search(samplers.QMCSampler, 10)
        self.assertEqual(repr(search(samplers.QMCSampler, 5, earlier=whole[:5])), repr(whole[5:]))

    def test_a_resumed_grid_is_completed_and_its_end_is_no_error(self) -> None:
        values = {"choices": [1, 2, 3]}
        for sampler in (samplers.GridSampler, samplers.BruteForceSampler):
            first = search(sampler, 4, values=values)
            both = first + search(sampler, 10, earlier=first, values=values)
            self.assertEqual(len(set(map(repr, both[:9]))), 9)
