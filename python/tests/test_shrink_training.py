"""The plan of shrink, its arithmetic and optimizer, how it decides under noise, and how a finished run trains on."""

import dataclasses
import functools
import json
import time
import unittest
import warnings
from unittest import mock

import actornas
import shrink_models
import torch
from actornas._job.calls import Call
from actornas._runtime import torch_settings
from actornas._shrink import plan, steps
from actornas._shrink.distil.augmentation import Augmentation
from actornas._shrink.distil.distillation import Teacher
from actornas._shrink.distil.judging import Measurement
from actornas._shrink.distil.optimizers import Muon, Optimizer
from actornas._shrink.search import launch
from actornas._shrink.search.designs import Designs
from actornas._shrink.split.data import Rows
from actornas._shrink.trace import arithmetic
from actornas._shrink.trace.elastic import Shape
from search_case import SearchCase
from shrink_case import Custom, X, prepare, student, trained
from torch import nn
from torch.nn import functional as F

CPU = torch.device("cpu")


Convolution = functools.partial(nn.Conv1d, kernel_size=1)


def costly():
    return mock.patch("actornas._shrink.trace.original._CHEAP_FLOPS", 0)


def with_bfloat16():
    """PyTorch emulates it on a processor without the units."""
    return mock.patch.object(arithmetic, "has_fast_bfloat16", return_value=True)


def tokens_without_labels():
    model, _, data = shrink_models.bert()
    return model.eval(), None, {name: column for name, column in data.items() if name != "labels"}


class PlanTest(unittest.TestCase):
    def plan(self, seconds, workers=1, rows=X):
        with costly(), mock.patch.object(plan, "_speed", return_value=(torch.float32, 0.01)):
            prepared = dataclasses.replace(prepare(trained(), None, rows, saves=False), seconds=5)
            original = prepared.original
            original.request = dataclasses.replace(original.request, seconds=seconds, began=time.monotonic())
            original.row_seconds = 0.001
            return plan.make(prepared, plan.Team(workers, workers), 0, continues=False)

    def test_the_batches_of_held_out_rows_do_not_depend_on_an_earlier_choice(self):
        with costly():
            original = prepare(trained(), None, X[:100], batch_size=32).original
            sizes = []
            for rows in 0, 0, 16, 0:
                original.hold_out(rows, 0)
                sizes.append(original.data.most["valid"])

        self.assertEqual(sizes, [13, 13, 2, 13])

    def test_most_of_the_time_trains_and_each_worker_adds_steps(self):
        one, two = self.plan(300), self.plan(300, workers=2)

        step = 8 * 0.01 * (1 + 4 * 0.5)
        self.assertTrue(0.6 * 300 < one.steps * step < 300 - one.calibration.seconds - one.closing)
        self.assertGreater(two.steps, 1.5 * one.steps)
        self.assertRegex(
            two.text(CPU), r"2 workers: calibrate .*for up to \d+s.* Muon for about [\d,]+ steps of 8 varied"
        )

    def test_a_step_of_a_cheap_model_takes_milliseconds_however_fast_its_pass_is(self):
        prepared = prepare(trained(), None, X, saves=False)
        original = prepared.original
        original.request = dataclasses.replace(original.request, seconds=300, began=time.monotonic())
        original.row_seconds = 1e-9

        steps = plan.make(prepared, plan.Team(), 0, continues=False).steps

        self.assertTrue(0.002 < 300 / steps < 0.02, steps)

    def test_a_short_training_gets_smaller_batches_and_no_varied_rows(self):
        short = self.plan(20)

        self.assertLess(short.rows, 8)
        self.assertIsNone(short.augmentation)

    def test_the_workers_calibrate_only_if_that_ends_sooner(self):
        alone, short, long = self.plan(600), self.plan(60, workers=4), self.plan(600, workers=4)

        self.assertEqual([own.division.shards for own in (alone, short, long)], [1, 1, 8])
        self.assertLess(long.calibration.seconds, alone.calibration.seconds / 3)
        self.assertIn("calibrate 8 shards", long.text(CPU))

    def test_no_calibration_waits_for_a_busy_cluster_or_leaves_a_gpu_for_processors(self):
        def readers(device, devices, is_busy):
            with mock.patch("actornas._client.submitting.status_of", return_value=(devices, is_busy)):
                return launch.team(mock.Mock(cluster="lab"), torch.device(device)).readers

        self.assertEqual([readers("cpu", ["cpu"] * 3, is_busy) for is_busy in (False, True)], [3, 1])
        self.assertEqual([readers("cuda", ["gpu:0", own], False) for own in ("gpu:1", "cpu")], [2, 1])

    def test_without_time_for_comparing_only_the_usual_design_remains(self):
        prepared = prepare(trained(), None, X, saves=False)
        hurried = Designs(prepared, dataclasses.replace(prepared.plan, comparing=-1), prepared.students)

        self.assertEqual(len(hurried.within(prepared.space, 0.5)), 1)
        self.assertGreater(len(prepared.designs.within(prepared.space, 0.5)), 1)

    def test_layers_get_owners_if_the_sums_are_too_large_to_send(self):
        divisions = [plan.Division.among(8, size, batches=100, layers=12) for size in (1e8, 1e9, 1e10)]

        self.assertEqual([(own.parts, own.owners) for own in divisions], [(16, 1), (2, 4), (1, 8)])

    def test_each_worker_gets_a_gpu_of_its_own(self):
        def devices(workers, gpus, device):
            request = mock.Mock(cluster=None, keys={"workers.count": workers})
            with mock.patch("torch.cuda.device_count", return_value=gpus):
                return launch.own_gpus(request, torch.device(device)).get("workers.devices")

        self.assertEqual(devices(2, 3, "cuda:1"), ["gpu:1", "gpu:2", "gpu:0"])
        self.assertEqual([devices(1, 3, "cuda:1"), devices(2, 1, "cuda"), devices(2, 3, "cpu")], [None] * 3)


class ArithmeticTest(unittest.TestCase):
    def products(self, model):
        prepared = prepare(model, None, X[:64])
        with with_bfloat16():
            return Teacher(prepared.space.elastic.program, prepared.goal, CPU).in_fastest_type([X[:8]]).products

    def test_a_model_that_16_bits_disturb_gets_32(self):
        torch.manual_seed(0)
        steady, fragile = (nn.Sequential(nn.Linear(8, 16), nn.ReLU(), nn.Linear(16, 3)) for _ in range(2))
        nn.init.constant_(fragile[2].bias, 200)
        fragile[2].weight.data *= 5

        self.assertEqual([self.products(steady), self.products(fragile)], [torch.bfloat16, torch.float32])

    def test_a_calibration_in_bfloat16_repairs_as_well_and_has_32_bits(self):
        prepared, shape = prepare(trained(), None, X, saves=False), Shape({"0": 32, "1.0": 24, "2.0": 24})

        coarse = steps.calibrate(prepared, dataclasses.replace(prepared.plan, products=torch.bfloat16))[0].repair

        expected = prepared.original.module(X)
        exact, found = (F.mse_loss(student(prepared, shape, own)(X), expected).item() for own in (None, coarse))
        self.assertNotEqual(found, exact)
        self.assertLess(found, 1.2 * exact)
        self.assertEqual({fit.products.dtype for fit in coarse.fits}, {torch.float32})

    def test_a_covariance_of_correlated_inputs_in_bfloat16_has_no_negative_direction(self):
        torch.manual_seed(0)
        rows = torch.randn(2048, 4) @ torch.randn(4, 256)
        before = torch_settings.current()

        covariance = arithmetic.summed_product(rows.T, rows, torch.bfloat16)

        self.assertGreater(torch.linalg.eigvalsh(covariance.double())[0] / covariance.diagonal().mean(), -1e-3)
        self.assertEqual(torch_settings.current(), before)

    def test_a_transformer_learns_in_bfloat16_with_weights_of_32_bits(self):
        model, _, data = tokens_without_labels()
        prepared = prepare(model, None, data)
        program, small = prepared.space.elastic.program, student(prepared, prepared.space.narrowest((), True))
        teacher = Teacher(program, prepared.goal, CPU, torch.bfloat16)
        optimizer, losses = Optimizer(True, 2).of(dict(small.named_parameters()), program, 0.002), []

        with with_bfloat16():
            for _ in range(60):
                optimizer.zero_grad()
                for group in optimizer.param_groups:
                    group["lr"] = 0.002
                losses.append(teacher.step(small, data, optimizer, prepared.space.elastic.sums).item())

        self.assertLess(losses[-1], losses[0] / 2)
        self.assertEqual({one.dtype for one in small.parameters()}, {torch.float32})

    @unittest.skipUnless(torch.backends.mkldnn.is_available(), "PyTorch lacks oneDNN")
    def test_onednn_gives_the_results_and_the_gradients_of_the_default_kernel(self):
        torch.manual_seed(0)
        given = [torch.randn(shape, requires_grad=True) for shape in ((4, 70, 200), (300, 200), (300,))]

        with mock.patch.object(arithmetic, "has_faster_onednn", return_value=True):
            found, product = arithmetic.linear(*given), arithmetic.product(given[1].T[20:], given[1][:, 20:])

        expected = F.linear(*given)
        self.assertIn("OneDnn", product.grad_fn.next_functions[0][0].name())
        torch.testing.assert_close(product, given[1].T[20:] @ given[1][:, 20:], rtol=1e-4, atol=1e-3)
        torch.testing.assert_close(found, expected, rtol=1e-4, atol=1e-3)
        gradients = [torch.autograd.grad(result.square().mean(), given) for result in (found, expected)]
        torch.testing.assert_close(*gradients, rtol=1e-4, atol=1e-5)


class TrainingTest(unittest.TestCase):
    def test_muon_moves_all_directions_alike_once_in_its_period(self):
        torch.manual_seed(0)
        weight = nn.Parameter(torch.randn(16, 4, 3, 3))
        before, optimizer = weight.detach().clone(), Muon([weight], 0.1, 2)
        weight.grad = torch.randn_like(weight) * torch.logspace(0, 1, 16)[:, None, None, None]

        optimizer.step()
        self.assertTrue(torch.equal(weight, before))
        optimizer.step()

        change = (weight.detach() - before).flatten(1)
        self.assertAlmostEqual((change.norm() / before.norm()).item(), 0.1, 3)
        self.assertLess(torch.linalg.cond(change), 2)
        self.assertLess((change * weight.grad.flatten(1)).sum(), 0)

    def test_texts_of_similar_lengths_share_a_minibatch_and_a_pass_has_each_once(self):
        texts = ["x" * length for length in range(1, 257)]
        train = Rows({"train": texts}, 4, list, sorts=True).splits()["train"]

        batches = [[len(text) for text in batch] for batch in train.minibatches(1, range(64), 4)]

        self.assertEqual(sorted(length for batch in batches for length in batch), list(range(1, 257)))
        self.assertLess(sum(map(max, batches)) * 4, 1.15 * sum(map(sum, batches)))

    def test_varied_rows_keep_their_padding_and_their_outer_tokens(self):
        prepared = prepare(*tokens_without_labels())
        vary = Augmentation.of(prepared.space.elastic.program, prepared.example)
        batch = {"input_ids": torch.full((200, 9), 7), "attention_mask": torch.ones(200, 9).long()}
        batch["attention_mask"][:, 6:] = 0
        call = Call((), batch)

        varied = vary(call, prepared.goal.padding.masks(call, batch)).kwargs

        self.assertEqual((varied["input_ids"] != 7).any(0).nonzero().flatten().tolist(), [1, 2, 3, 4])
        self.assertIs(varied["attention_mask"], batch["attention_mask"])

    def test_columns_with_tables_of_their_own_are_not_varied(self):
        def forward(x, large, small, hidden, out):
            return out(hidden(torch.cat([large(x[:, 0]), small(x[:, 1])], 1)).relu())

        model = Custom(forward, nn.Embedding(1000, 4), nn.Embedding(3, 4), nn.Linear(8, 16), nn.Linear(16, 3))
        prepared = prepare(model, None, torch.stack([torch.arange(32) * 30, torch.arange(32) % 3], 1))

        self.assertIsNone(Augmentation.of(prepared.space.elastic.program, prepared.example))

    def test_varied_rows_of_floats_are_mixtures(self):
        prepared = prepare(Custom(lambda x, a, b: b(a(x).relu()), nn.Linear(8, 16), nn.Linear(16, 3)), None, X[:32])
        rows = (torch.arange(200.0) % 2)[:, None].expand(200, 8)

        [varied] = Augmentation.of(prepared.space.elastic.program, prepared.example)(Call((rows,), {}), None).args

        self.assertTrue(60 < (varied != rows).all(1).sum() < 140)
        self.assertLessEqual((varied - rows).abs().max(), 0.5)

    def test_a_varied_picture_is_shifted_or_mirrored_and_keeps_its_pixels(self):
        torch.manual_seed(0)
        pictures = torch.zeros(200, 1, 16, 16)
        pictures[:, :, 8, 3] = 1

        [varied] = Augmentation(0, False)(Call((pictures,), {}), None).args

        torch.testing.assert_close(varied.sum((1, 2, 3)), torch.ones(200))
        self.assertTrue(20 < varied[..., 8:].sum() < 80)


class NoiseTest(unittest.TestCase):
    def test_a_design_replaces_the_usual_one_only_by_a_lead_above_its_paired_error(self):
        prepared = prepare(trained(), None, X[:64], saves=False)
        usual, other = prepared.space.design(0.5), prepared.space.design(0.4)
        for batches, expected in ([0.1, 5.3, 9.3], usual), ([0.95, 4.95, 8.95], other):
            found = {0.5: [1, 5, 9], 0.4: batches}
            measured = {
                prepared.space.shape(design): Measurement(
                    {"loss": sum(found[design["size"]]) / 3}, found[design["size"]]
                )
                for design in (usual, other)
            }

            with mock.patch.object(Designs, "measured", side_effect=measured.get):
                self.assertIs(prepared.designs._clearly_best(prepared.space, [usual, other]), expected)

    def test_without_a_clear_lead_linear_layers_follow_their_sensitivity_and_convolutions_stay_uniform(self):
        for layer, shape, expected in (nn.Linear, (8,), "sensitivity"), (Convolution, (8, 5), "uniform pruning"):
            model = nn.Sequential(layer(8, 32), nn.ReLU(), layer(32, 32), nn.ReLU(), layer(32, 3), nn.Flatten())
            prepared = prepare(model, None, torch.randn(64, *shape))
            space = prepared.space.noting(sensitivities={"0": 2.0, "2": 0.5})

            with mock.patch.object(Designs, "measured", return_value=Measurement({"loss": 1.0})):
                found = list(prepared.designs.within(space, 0.5))

            self.assertEqual((found[0], len(found)), (expected, 2))


@mock.patch.object(plan, "require_time")  # a busy machine must not fail these short calls
class MoreTimeTest(SearchCase):
    def shrink(self, model, seconds, **arguments):
        with warnings.catch_warnings(action="ignore"), costly():
            return actornas.shrink(model, train=X, distill="logits", flops=0.3, time=seconds, quiet=True, **arguments)

    def test_the_same_call_with_more_time_continues_from_the_model_and_its_held_out_rows(self, _):
        model = trained()
        first = self.shrink(model, 8, name="timed")
        weights = (first.folder / "best/weights.safetensors").read_bytes()

        with (
            mock.patch.object(steps, "calibrate", side_effect=AssertionError),
            mock.patch("actornas._shrink.trace.original._HELD_ROWS", 30),
        ):
            second = self.shrink(model, 12, name="timed")

        self.assertEqual(second.folder.name, "timed-longer-1")
        self.assertEqual((second[0].widths, second[0].method), (first[0].widths, first[0].method))
        entrants = json.loads((first.folder / "best/finals.json").read_text())["entrants"]
        [validated] = (one["numbers"]["loss"] for one in entrants if one["folder"] == "best")
        self.assertAlmostEqual(second[0].repaired["chosen"], validated, 5)
        self.assertIn("continued from the models in runs/timed", " ".join(str(second).split()))
        self.assertEqual((first.folder / "best/weights.safetensors").read_bytes(), weights)
        self.assertGreater(json.loads((second.folder / "best/finals.json").read_text())["minibatches"], 0)
        with mock.patch.object(launch, "announce", side_effect=AssertionError):
            again = self.shrink(model, 12, name="timed")
        self.assertEqual(again[0].numbers["loss"], second[0].numbers["loss"])
        self.assertRaisesRegex(actornas.ConfigurationError, "the model", self.shrink, trained(16), 20, name="timed")
