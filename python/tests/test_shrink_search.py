"""What the choices of shrink mean, what its trials cost, and how it meets a quality or a latency."""

import dataclasses
import json
import unittest
from unittest import mock

import actornas
import torch
from actornas._shrink.repair import least_squares as repair
from actornas._shrink.search import designs, quality
from actornas._shrink.search.designs import Rate, Start
from actornas._shrink.search.latency import Timer
from actornas._shrink.trace.elastic import Shape
from actornas._shrink.trace.network import Network
from marks import slow
from search_case import SearchCase
from shrink_case import X, Y, prepare, shrink, steady_steps, trained
from torch import nn
from torch.nn import functional as F


def loss(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1])


def prepared_toy(**arguments):
    return prepare(trained(), loss, (X[:64], Y[:64]), learning_rate=0.01, saves=False, **arguments)


def start_of(prepared, timer):
    return designs.choose(prepared, prepared.plan, prepared.students, timer)[0]


class SpaceTest(unittest.TestCase):
    def test_a_worker_gives_choices_the_meaning_that_the_run_has_stored(self):
        prepared = prepared_toy()

        def job(first, second, bound):
            space = prepared.space.noting(sensitivities={"1.0": first, "2.0": second})
            return prepared.job(Start(space, [bound], {}, Rate(0.01)))

        earlier, later = job(2.0, 0.5, 0.5), job(0.5, 2.0, 0.4)  # a later call measures something else
        choices = earlier.start.space.design(0.5, whole=True, power=1)

        continued = later.restored(json.dumps(earlier.stored()))

        self.assertEqual(continued.start.space.shape(choices).widths, {"0": 32, "1.0": 48, "2.0": 8})
        self.assertEqual(later.start.space.shape(choices).widths, {"0": 32, "1.0": 8, "2.0": 48})
        self.assertEqual(continued.start.bounds, [0.5])

    def test_a_long_training_gets_no_design_with_a_whole_stream_at_a_tight_bound(self):
        prepared = prepared_toy(bounds=(0.6, 0.3))

        start = start_of(prepared, Timer(prepared))

        space, starts = start.space, start.designs
        cut = {
            bound: {space.elastic.cuts_stream(space.shape(design)) for design in own.values()}
            for bound, own in starts.items()
        }
        self.assertEqual(cut[0.6], {True, False})
        self.assertNotIn("whole stream", starts[0.3])
        self.assertTrue(space.elastic.cuts_stream(space.shape(space.design(0.3, whole=True))))

    def test_a_trial_fits_only_the_layers_whose_widths_are_new(self):
        students = prepared_toy().students
        whole, known = Network.sharing(students.elastic.program), repair.Known(1 << 20)
        first, second = (Shape({"0": 32, "1.0": 16, "2.0": width}) for width in (16, 24))
        with torch.no_grad():
            for weight in students.network(whole, first, known=known).parameters():
                weight.zero_()  # training must not change what is kept

        with mock.patch.object(repair, "_root", wraps=repair._root) as solved:
            student = students.network(whole, second, known=known)

        self.assertEqual(solved.call_count, 1)
        torch.testing.assert_close(student(X), students.network(whole, second)(X), rtol=1e-3, atol=1e-3)

    def test_the_oldest_fit_leaves_when_memory_is_full(self):
        known, computed = repair.Known(8), []
        for key in "abacab":
            known.get(key, lambda key=key: computed.append(key) or (torch.zeros(1),))

        self.assertEqual(computed, list("abcb"))


def timed_by_layers(modules, call, _):
    """Each linear layer has a fixed time, beside that of its FLOPs."""
    return [
        actornas.flops(module, *call.args) / len(call.args[0])
        + 1500 * sum(isinstance(one, nn.Linear) for one in module.modules())
        for module in modules
    ]


@mock.patch("actornas._shrink.search.latency.Timer._seconds_of_steps", steady_steps)
class LatencyTest(SearchCase):
    @mock.patch("actornas._shrink.deliver.export.latencies", timed_by_layers)
    def test_the_fixed_time_of_blocks_makes_the_model_skip_one(self):
        [small] = shrink(trained(), latency=0.33, minibatches=10, learning_rate=1e-3, distill=None)

        self.assertTrue(small.skipped)
        self.assertLessEqual(small.numbers["latency_share"], 0.33)

    def test_each_design_meets_the_bound_although_the_time_jumps_at_a_width(self):
        def latencies(modules, call, _):
            times = timed_by_layers(modules, call, _)
            return [time + 4000 * (module[-1].in_features > 16) for time, module in zip(times, modules)]

        prepared = prepared_toy(bounds=(0.6,), measure="latency")
        with mock.patch("actornas._shrink.deliver.export.latencies", latencies):
            timer = Timer(prepared)
            start = start_of(dataclasses.replace(prepared, space=timer.with_times(prepared.space)), timer)
            shares = timer._shares(map(start.space.shape, start.designs[0.6].values()))

        self.assertTrue(0.45 < max(shares) <= 0.6, shares)

    def test_onnx_runtime_times_the_rows_that_the_user_has_named(self):
        import onnxruntime

        prepared = prepared_toy(latency_runtime="onnxruntime", latency_batch_size=3)
        usual = onnxruntime.InferenceSession.run

        with mock.patch.object(onnxruntime.InferenceSession, "run", autospec=True, side_effect=usual) as run:
            Timer(prepared).seconds([])

        self.assertGreater(run.call_count, 2)
        self.assertEqual({rows.shape for call in run.call_args_list for rows in call.args[2].values()}, {(3, 8)})


class QualityTest(SearchCase):
    def test_the_trained_sizes_lie_around_the_least_one_that_has_passed_its_test(self):
        self.assertEqual(quality.bounds(0.01, lambda size: size >= 0.3), [0.33, 0.26, 0.2])
        self.assertEqual(quality.bounds(0.01, lambda size: False), [0.95, 0.81, 0.62])
        self.assertEqual(quality.bounds(0.203, lambda size: True), [0.23, 0.21])

    def test_the_smallest_model_that_is_good_enough_wins_or_else_the_closest(self):
        models = [(0.5, {"f1": 0.9}), (0.4, {"f1": 0.95}), (0.3, {"f1": 0.8}), (0.2, {"f1": None})]

        self.assertEqual([quality.chosen(models, {"f1": least}) for least in (0.8, 0.85, 0.99)], [0.3, 0.4, 0.4])
        self.assertEqual(quality.shortfall({"f1": torch.tensor(0.95).item()}, {"f1": 0.95}), 0)

    def test_a_much_smaller_model_with_the_quality_is_returned_and_restored(self):
        def accuracy(model, batch):
            return {"accuracy": (model(batch[0]).argmax(1) == batch[1]).float().mean()}

        models = shrink(trained(), evaluate=accuracy, at_least={"accuracy": 0.85}, minibatches=100)

        [small] = models
        self.assertGreaterEqual(accuracy(small.load(), (X[1000:], Y[1000:]))["accuracy"], 0.85)
        self.assertLess(small.numbers["flops_share"], 0.5)
        torch.testing.assert_close(actornas.restore(models.folder, trained())(X), small.load()(X))

    @slow
    def test_the_closest_model_comes_with_an_error_if_none_has_the_quality(self):
        def accuracy(model, batch):
            return {"accuracy": (model(batch[0]).argmax(1) == batch[1]).float().mean()}

        with self.assertRaisesRegex(actornas.QualityError, "No model has accuracy 1.*original has only") as raised:
            shrink(trained(), evaluate=accuracy, at_least={"accuracy": 1}, minibatches=20, learning_rate=1e-3)

        models = raised.exception.closest
        entrants = json.loads((models.folder / "best/finals.json").read_text())["entrants"]
        best = max(one["numbers"]["accuracy"] for one in entrants if one["folder"])
        self.assertEqual([small.numbers["accuracy"] for small in models], [best])


class TrialsTest(SearchCase):
    def test_two_workers_fill_each_bound_in_turn(self):
        models = actornas.shrink(
            trained(), train=X, distill="logits", flops=[0.7, 0.5], minibatches=60, workers=2, quiet=True
        )

        trials = [row for row in actornas.load(models.folder) if row["stage"] == "controller"]
        sizes = [row["size"] for row in trials]
        self.assertEqual(sizes.count(1), 1)
        self.assertLessEqual(abs(sizes.count(0.7) - sizes.count(0.5)), 3)
        self.assertEqual(len({row["worker"] for row in trials}), 2)

    def test_the_search_ends_when_it_gains_nothing_and_the_result_has_the_gain_over_uniform_sizes(self):
        models = actornas.shrink(
            trained(), train=X, distill="logits", flops=0.4, minibatches=20, learning_rate=1e-9, quiet=True
        )

        losses = [row["loss"] for row in actornas.load(models.folder) if row["stage"] == "controller"]
        self.assertEqual(len(losses) - 1 - losses.index(min(filter(None, losses))), 40)
        self.assertLess(models[0].repaired["chosen"], models[0].repaired["uniform"])
        self.assertIn(f"uniform sizes {models[0].repaired['uniform']:#.3g}", " ".join(str(models).split()))
