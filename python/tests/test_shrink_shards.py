"""The calibration of shrink in shards: their sums, and the workers that read them."""

import dataclasses
import os
from unittest import mock

import actornas
import torch
from actornas._shrink import plan, steps
from actornas._shrink.distil.distillation import Teacher
from actornas._shrink.plan import Division, Effort
from actornas._shrink.repair import sharing
from actornas._shrink.repair.calibration import Moments
from marks import slow
from search_case import SearchCase
from shrink_case import X, prepare, shrink, trained

CPU = torch.device("cpu")


def divided(division):
    return mock.patch.object(plan, "_division", return_value=(division, 0))


def shards_of(division, rows=X[:64]):
    prepared = prepare(trained(), None, rows)
    chosen = dataclasses.replace(prepared.plan, division=division, calibration=Effort())
    return steps.shards_of(prepared, chosen, ["1.0", "2.0"])


class ShardsTest(SearchCase):
    def test_sums_around_different_means_add_exactly(self):
        samples, weights = torch.randn(90, 9) + torch.arange(90)[:, None] / 9, torch.rand(90)
        parts = [Moments.around(rows) for rows in samples.split(30)]
        for moments, rows, own in zip(parts, samples.split(30), weights.split(30)):
            moments.add(rows, own, torch.float32)

        for other in parts[1:]:
            parts[0].merge(other)
        parts[0].finish()

        torch.testing.assert_close(parts[0].mean, weights @ samples / weights.sum())
        torch.testing.assert_close(parts[0].covariance, samples.T.cov(correction=0, aweights=weights))

    def test_two_workers_with_owners_of_layers_give_the_sums_of_one_process(self):
        alone, shared = shards_of(Division()), shards_of(Division(2, parts=2, owners=2))
        expected = alone.read(0, Teacher(alone.program, alone.goal, CPU))

        found = sharing.sums_of(shared, CPU, {"workers.count": 2}, None)

        self.assertEqual((found.rows, list(found.moments)), (64, list(expected.moments)))
        for reader, moments in expected.moments.items():
            for own in moments, found.moments[reader]:
                own.finish()
            torch.testing.assert_close(found.moments[reader].covariance, moments.covariance, atol=1e-4, rtol=1e-3)
            torch.testing.assert_close(found.moments[reader].gradients, moments.gradients, atol=1e-4, rtol=1e-3)
        self.assertEqual(os.listdir("runs"), [])

    def test_a_fault_of_the_data_has_the_same_message_as_in_one_process(self):
        shards, rows = shards_of(Division(2, parts=2)), X[:64].clone()
        rows[40] = torch.inf
        shards = dataclasses.replace(shards, data=dataclasses.replace(shards.data, parts={"train": rows}))

        with self.assertRaisesRegex(actornas.ConfigurationError, r"On batch \d of train, .* reads NaN"):
            sharing.sums_of(shards, CPU, {"workers.count": 1}, None)

    @slow
    def test_a_call_whose_workers_calibrate_leaves_one_run(self):
        with divided(Division(2, parts=4)), mock.patch.object(sharing, "sums_of", wraps=sharing.sums_of) as shared:
            models = shrink(trained(), flops=0.5, workers=2, minibatches=40)

        shared.assert_called_once()
        self.assertLess(models[0].numbers["loss"], 1.3 * models.original["loss"])
        self.assertEqual([one for one in os.listdir("runs") if not one.startswith(".")], [models.folder.name])
