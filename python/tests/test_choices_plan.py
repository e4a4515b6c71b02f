"""Checks how search_model() divides its time, finds its rate, and tells whether a model has learned."""

import math
import unittest

import actornas
import torch
from actornas._choices import chance, learning_rate, plan
from search_case import SearchCase
from torch import nn
from torch.nn import functional as F


class PlanTest(unittest.TestCase):
    def test_shared_weights_take_a_small_share_of_any_time(self):
        for steps in 10_000, 1e5, 1e7:
            keys = plan.with_shared_weights(steps, True, 10, 30, 1)

            epoch = keys["search.shared-minibatches"] + 10 * keys["search.controller-steps"]
            self.assertTrue(
                0.03 <= (keys["search.epochs"] * epoch + 30 * keys["search.final-samples"]) / steps <= 0.11, keys
            )

    def test_more_time_gives_more_and_longer_short_trainings(self):
        short, long = (plan.with_short_trainings(steps, True, 1, 1) for steps in (20_000, 2_000_000))

        for key in "search.trial-minibatches", "search.controller-steps":
            self.assertAlmostEqual(long[key] / short[key], 10, delta=0.2)


class RateTest(unittest.TestCase):
    def test_only_a_tie_gives_another_rate(self):
        curves = {
            "clear": (lambda rate: 1 + math.log10(rate / 1e-3) ** 2, (1e-3, 1e-3)),
            "flat": (lambda rate: 2 + 0.002 * math.log(rate), (3e-3, 3e-2)),
            "flat below": (lambda rate: 2 + 0.002 * math.log(rate) + (rate > 3e-3), (3e-3, 1e-3)),
        }
        for name, (loss_at, rates) in curves.items():
            for found, wanted in zip(learning_rate.best_and_other(loss_at), rates):
                self.assertAlmostEqual(found / wanted, 1, delta=0.15, msg=name)


class ChanceTest(unittest.TestCase):
    def test_the_gain_is_over_the_mean_whatever_offset_the_targets_have(self):
        x = torch.randn(4000, 1, generator=torch.Generator().manual_seed(0))
        model = nn.Linear(1, 1).requires_grad_(False)
        model.bias.fill_(100)
        for slope, gain in (0, 0), (0.5, 0.75), (1, 1):
            model.weight.fill_(slope)

            self.assertAlmostEqual(chance.gain(model, lambda: F.mse_loss(model(x), x + 100).item()), gain, places=2)

    def test_a_sorted_batch_does_not_hide_the_gain(self):
        model, batches = nn.Identity(), torch.arange(4.0).view(4, 1, 1).expand(4, 8, 1)

        self.assertEqual(chance.gain(model, lambda: sum(F.mse_loss(model(one), one).item() for one in batches)), 1)

    def test_a_loss_that_says_nothing_about_chance_gives_no_gain(self):
        model, x = nn.Identity(), torch.arange(4.0)
        losses = {
            "negative": lambda: -model(x).var().item(),
            "inside": lambda: model(x.sum()).item(),
            "no call": lambda: 1.0,
        }
        for name, loss in losses.items():
            self.assertTrue(math.isnan(chance.gain(model, loss)), name)


class Factors(nn.Module):
    """Its loss is flat at first, at any rate."""

    def __init__(self, size):
        super().__init__()
        self.users, self.items = (nn.Parameter(0.02 * torch.randn(300, size)) for _ in range(2))

    def forward(self, user, item):
        return 3 + (self.users[user] * self.items[item]).sum(1)


class SlowStartTest(SearchCase):
    def search(self, **arguments):
        torch.manual_seed(0)
        user, item = torch.randint(300, (2, 22_000))
        rating = 3 + 0.5 * (torch.randn(300, 4)[user] * torch.randn(300, 4)[item]).sum(1)
        train, valid = (
            tuple(one[part] for one in (user, item, rating)) for part in (slice(20_000), slice(20_000, None))
        )
        return actornas.search_model(
            lambda choices: Factors(**choices),
            space={"size": [8, 16]},
            loss=lambda model, batch: F.mse_loss(model(batch[0], batch[1]), batch[2]),
            train=train,
            valid=valid,
            baseline=False,
            quiet=True,
            **arguments,
        )

    def test_the_comparison_decides_between_rates_that_short_trainings_cannot_tell_apart(self):
        found = self.search(settings={"supernet.rate-factor": 0.1, "supernet.other-rate": 50})

        self.assertEqual((found.learning_rate, found.origin), (0.015, "your design"))
        self.assertLess(found.numbers["loss"], 0.2)

    def test_the_call_finds_a_rate_that_leaves_a_plateau(self):
        self.assertLess(self.search().numbers["loss"], 0.2)

    def test_a_model_that_has_hardly_learned_gets_a_warning(self):
        with self.assertWarnsRegex(UserWarning, "hardly learned.* 0 %"):
            self.search(learning_rate=1e-4, minibatches=200)
