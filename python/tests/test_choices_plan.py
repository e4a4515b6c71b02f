"""Checks how search_model() divides its time."""

import unittest

from actornas._choices import plan


class PlanTest(unittest.TestCase):
    def test_comparisons_get_the_time_that_the_last_models_do_not_need(self):
        for steps, one_pass, models, share in [
            (20_000, 1000, 1, 0.35),
            (20_000, 100, 1, 0.7),
            (20_000, 100, 2, 0.4),
            (4000, 2, 1, 0.35),
            (1e9, 2, 2, 0.7),
            (0, 2, 1, 0.35),
        ]:
            with self.subTest(steps=steps, one_pass=one_pass, models=models):
                self.assertEqual(plan.within(steps, 2, 10, one_pass, models)["finals.halving-share"], share)
