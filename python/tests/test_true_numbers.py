"""The numbers of search_model() and shrink() are those of the model that the user gets."""

import copy
import dataclasses
import json
import math
import os
import statistics
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import actornas
import drawn_calls
import torch
from actornas._job import graph_file, reference
from actornas._job.measuring import Measurement
from actornas._job.order_check import check_order
from actornas._job.row_order import RowOrder
from actornas._job.scoring import Scorer
from actornas._job.task import Data, Task
from sklearn.datasets import load_digits
from sklearn.metrics import f1_score, ndcg_score, roc_auc_score
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, TensorDataset

CPU = torch.device("cpu")


class DrawnCallsTest(drawn_calls.DrawnCalls):
    def test_the_numbers_are_those_of_a_plain_loop(self):
        for seed in range(6):
            self.assert_true_numbers(seed)


class BatchesTest(unittest.TestCase):
    def test_trials_read_whole_batches_from_all_over_the_data(self):
        rows = torch.arange(205)
        for valid in rows, DataLoader(rows, 10):
            split = Data({"train": rows, "valid": valid}, 10, None).splits()["valid"]
            given = [batch.tolist() for batch in rows.split(10)]

            self.assertEqual([batch.tolist() for batch, _ in split.counted(split.jobs(1, 10))], given)
            tried = [batch.tolist() for batch in split.minibatches(1, range(20), 10)]
            self.assertCountEqual(tried, given[:-1])
            self.assertEqual({batch[0] // 70 for batch in tried[:4]}, {0, 1, 2})


class Scores(nn.Linear):
    def __init__(self):
        super().__init__(1, 1)

    def forward(self, x):
        return x


def measured(evaluate, scores, labels, size, seen=0.0, grouped=frozenset()):
    data = Data({"train": scores, "valid": DataLoader(TensorDataset(scores, labels), size)}, size, None)
    task = Task(lambda *_: 0.0, lambda model, batch: {"own": evaluate(model(batch[0]), batch[1])}, None)
    data.grouped = grouped
    measurement = Measurement(lambda: Scorer(task), data.splits(), size, 1, CPU)
    value = measurement.corrected("model", Scores, {"own": seen or -1}, () if seen else ["own"])["own"]
    return value, " ".join(measurement.warnings)


class MeasurementTest(unittest.TestCase):
    def setUp(self):
        torch.manual_seed(0)
        self.liked = torch.eye(20)[torch.zeros(100).long()]
        self.scores = torch.randn(100, 20) + 1.5 * self.liked + 5 * torch.randn(100, 1)

    def hits(self, best):
        return self.liked.gather(1, self.scores.topk(best).indices).amax(1).mean().item()

    def test_a_rank_within_each_batch_is_a_mean_over_batches(self):
        found = measured(lambda own, y: y[own.topk(4).indices].max(), self.scores.flatten(), self.liked.flatten(), 20)

        self.assertEqual((round(found[0], 6), found[1]), (round(self.hits(4), 6), ""))

    def test_the_top_hit_is_a_mean_over_batches_and_the_largest_error_is_not(self):
        data = self.scores.flatten(), self.liked.flatten(), 20

        self.assertAlmostEqual(measured(lambda own, y: y[own.argmax()], *data)[0], self.hits(1))
        self.assertEqual(measured(lambda own, y: own.max(), *data)[0], self.scores.max())
        self.assertAlmostEqual(measured(lambda own, y: y[own.numpy().argmax()], *data)[0], self.hits(1))

    def test_a_number_of_groups_is_their_mean(self):
        data = self.scores.flatten(), self.liked.flatten(), 20
        usual = statistics.fmean(map(roc_auc_score, self.liked, self.scores))

        self.assertAlmostEqual(measured(lambda own, y: roc_auc_score(y, own), *data, grouped={"valid"})[0], usual)
        self.assertAlmostEqual(measured(lambda own, y: (statistics.fmean, [roc_auc_score(y, own)]), *data)[0], usual)

    def test_a_rank_that_hardly_depends_on_the_rows_is_a_mean_over_batches(self):
        grades = (self.scores - self.scores.mean(1, keepdim=True) + torch.randn(100, 20)).clamp(0, 3).round()

        value, _ = measured(lambda own, y: ndcg_score(y[None], own[None]), self.scores.flatten(), grades.flatten(), 20)

        self.assertAlmostEqual(value, ndcg_score(grades, self.scores))

    def test_a_perfect_f1_is_that_of_all_rows_although_batches_lack_the_class(self):
        scores = torch.randn(600)

        self.assertEqual(measured(lambda own, y: f1_score(y, own > 2), scores, scores > 2, 16), (1, ""))

    def test_the_f1_of_a_rare_class_is_that_of_all_rows_without_a_warning(self):
        scores = torch.randn(2000)
        labels = scores + 0.3 * torch.randn(2000) > 2

        self.assertEqual(
            measured(lambda own, y: f1_score(y, own > 2), scores, labels, 16), (f1_score(labels, scores > 2), "")
        )

    def test_a_difference_from_the_search_is_named_unless_it_is_rounding_or_a_time(self):
        ones, times = torch.ones(40), iter(range(1, 1000))

        self.assertEqual(measured(lambda own, y: own.mean(), ones, ones, 8, 1.000001), (1.000001, ""))
        self.assertEqual(measured(lambda own, y: next(times), ones, ones, 8, 0.5)[1], "")
        value, warning = measured(lambda own, y: own.mean(), ones, ones, 8, 0.5)
        self.assertEqual(value, 1)
        self.assertRegex(warning, "own 1.000 when it is loaded, but had 0.5000")
        with self.assertRaisesRegex(actornas.SearchError, "cannot be measured.*lacking.*restore"):
            measured(lambda own, y: own.lacking, ones, ones, 8, 0.5)


class OrderTest(unittest.TestCase):
    def setUp(self):
        torch.manual_seed(0)
        self.labels = (torch.rand(800) < 0.2).long()
        self.scores = torch.randn(800) + self.labels
        self.of_queries = self.scores + 3 * torch.randn(40).repeat_interleave(20)

    @staticmethod
    def grouped(valid, metric=None, loss=None, name="valid"):
        evaluate = metric and (lambda model, batch: {"own": metric(batch[1], model(batch[0]))})
        data = Data({"train": torch.zeros(1)} | {name: valid}, 20, None)
        return check_order(data, Task(loss, evaluate, None), Scores(), CPU, has_loss=bool(loss))

    def test_a_number_that_groups_make_ambiguous_is_refused_and_the_advice_works(self):
        rows = self.of_queries, self.labels
        for valid in DataLoader(TensorDataset(*rows), 20), rows:
            with self.assertRaisesRegex(actornas.ConfigurationError, "own has another value.*statistics.fmean"):
                self.grouped(valid, roc_auc_score)
            for metric in (
                lambda y, own: (statistics.fmean, [float(y[own.argmax()])]),
                lambda y, own: (roc_auc_score, y, own),
                lambda y, own: ((own > 0) == y).float().mean(),
            ):
                self.assertEqual(self.grouped(valid, metric), {"valid"})

    def test_items_with_several_targets_are_groups_if_each_is_a_batch(self):
        queries = TensorDataset(self.scores.view(40, 20), self.labels.view(40, 20))

        self.assertEqual(self.grouped(DataLoader(queries), roc_auc_score), {"valid"})
        self.assertEqual(self.grouped(DataLoader(TensorDataset(self.scores, self.labels)), roc_auc_score), set())

    def test_rows_of_the_groups_in_train_validate_only_a_mean_of_rows(self):
        train = DataLoader(TensorDataset(self.of_queries, self.labels), 20)

        self.assertRaisesRegex(
            actornas.ConfigurationError, "Pass valid", self.grouped, train, roc_auc_score, name="train"
        )
        self.assertEqual(self.grouped(train, lambda y, own: (own - y).abs().mean(), name="train"), set())

    def test_shuffled_rows_sorted_classes_and_a_time_series_are_no_groups(self):
        order, wide = self.labels.argsort(), torch.stack([self.scores] * 2, 1)
        sparse = (torch.rand(800, 500) < 0.003).float()
        for valid in (
            DataLoader(TensorDataset(self.scores, self.labels), 20),
            DataLoader(TensorDataset(self.of_queries, self.labels), 20, shuffle=True),
            DataLoader(TensorDataset(sparse, self.labels), 20),
            DataLoader(TensorDataset(wide[order], self.labels[order]), 20),
            (self.scores.cumsum(0), self.labels),
            DataLoader(TensorDataset(self.scores.cumsum(0), self.labels), 20),
            DataLoader(TensorDataset(*map(torch.tensor, load_digits(return_X_y=True))), 64),
        ):
            self.assertEqual(self.grouped(valid, roc_auc_score), set())

    def test_the_digits_of_a_few_writers_are_no_groups(self):
        digits = tuple(torch.tensor(column[898:]) for column in load_digits(return_X_y=True))
        split = Data({"train": digits}, 128, None).splits()["train"]

        self.assertFalse(RowOrder(split, 128).has_groups(are_declared=False))

    def test_sorted_classes_are_refused_if_the_loss_depends_on_the_order(self):
        def loss(weights=None, noise=0):
            return lambda _, y: F.cross_entropy(
                torch.tensor([0.05, 0]) + noise * torch.randn(len(y), 2), y, weights and torch.tensor(weights)
            )

        labels = self.labels.sort().values
        meant = DataLoader(labels, batch_sampler=torch.arange(800).view(40, 20).tolist())

        for valid in labels, DataLoader(labels, 20):
            self.assertRaisesRegex(
                actornas.ConfigurationError, "Shuffle valid", self.grouped, valid, loss=loss([1, 8.0])
            )
        for valid, own in (
            (self.labels, loss([1, 8.0])),
            (meant, loss([1, 8.0])),
            (labels, loss()),
            (labels, loss(noise=1)),
        ):
            self.assertEqual(self.grouped(valid, loss=own), set())


class Tagger(nn.Module):
    factor = 1

    def __init__(self):
        super().__init__()
        self.words, self.head = nn.Embedding(1000, 4), nn.Sequential(nn.ReLU(), nn.Linear(4, 2))
        self.register_buffer("calls", torch.zeros(()))

    def forward(self, ids, lengths):
        self.calls += 1
        packed = nn.utils.rnn.pack_padded_sequence(self.words(ids), lengths, batch_first=True)
        return {"tags": self.factor * self.head(packed.data + torch.randn(4))}


class ReferenceTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.model, self.ids = Tagger().eval(), torch.tensor([[100, 567, 345], [900, 678, 100]]).repeat(9, 1)

    def said(self, model):
        try:
            reference.check(self.folder, model)
        except actornas.ConfigurationError as error:
            return str(error)
        return ""

    def test_a_changed_forward_is_an_error_and_nothing_else_changes(self):
        reference.write(self.folder, self.model, lambda own: own(self.ids, torch.tensor([3] * 4 + [2] * 14)))
        state = torch.get_rng_state()

        self.assertEqual((self.said(self.model), self.model.calls), ("", 0))
        self.assertTrue(torch.equal(state, torch.get_rng_state()))
        self.model.factor = 1.1
        self.assertRegex(self.said(self.model), "no longer builds .*: it gives other outputs")
        self.model.factor = math.sqrt
        self.assertRegex(self.said(self.model), "it fails with TypeError")

    def test_neither_the_mode_of_loss_nor_autocast_nor_a_large_mean_misleads(self):
        model = nn.Sequential(nn.Linear(3, 30), nn.ReLU(), nn.Dropout(), nn.Linear(30, 1)).eval()
        nn.init.constant_(model[3].bias, 5000)
        reference.write(self.folder, model, lambda own: own.train()(3 * torch.randn(20, 3)))

        with torch.autocast("cpu"):
            self.assertEqual(self.said(model), "")
        model[1] = nn.Tanh()
        self.assertRegex(self.said(model), "gives other outputs")

    def test_a_model_that_takes_a_dataclass_is_checked_as_a_whole(self):
        class Reading(nn.Linear):
            factor = 1

            def forward(self, batch):
                return self.factor * super().forward(batch.x)

        model, kind = Reading(3, 2), dataclasses.make_dataclass("Batch", ["x"])
        reference.write(self.folder, model, lambda own: own(kind(torch.randn(20, 3))))

        self.assertEqual(self.said(model), "")
        model.factor = 2
        self.assertRegex(self.said(model), "gives other outputs")

    def test_rounding_is_no_error_even_if_the_model_amplifies_it(self):
        torch.manual_seed(0)
        layers = [nn.Sequential(nn.Linear(32, 32), nn.Tanh()) for _ in range(24)]
        for layer in layers:
            nn.init.normal_(layer[0].weight, std=0.6)
        model = nn.Sequential(*layers).eval()
        reference.write(self.folder, model, lambda own: own(torch.randn(20, 32)))

        for layer in layers:
            layer[0].register_forward_hook(lambda _, args, result: result * (1 + 1e-6 * torch.randn_like(result)))
        self.assertEqual(self.said(model), "")
        layers[0][1] = nn.ReLU()
        self.assertRegex(self.said(model), "gives other outputs")

    def test_other_random_numbers_are_no_error_where_the_generators_differ(self):
        reference.write(self.folder, self.model, lambda own: own(self.ids, torch.tensor([3] * 4 + [2] * 14)))

        with mock.patch.object(reference, "seed_all", lambda seed: torch.manual_seed(seed + 99)):
            self.assertEqual(self.said(self.model), "")

    def test_a_graph_has_no_path_of_this_machine(self):
        file = self.folder / "model.pt2"

        graph_file.write(self.model.words, (self.ids,), {}, None, str(file))

        self.assertNotIn(os.fsencode(os.path.dirname(torch.__file__)), file.read_bytes())

    def test_the_layers_are_checked_if_loss_does_not_call_the_model_and_no_row_is_stored(self):
        reference.write(self.folder, self.model, lambda own: own.head(own.words(self.ids)))
        changed = copy.deepcopy(self.model)
        changed.head[0] = nn.Tanh()

        self.assertEqual(self.said(self.model), "")
        self.assertRegex(self.said(changed), "head gives other outputs")
        stored = json.loads((self.folder / "outputs.json").read_text())["words"]["call"]
        self.assertEqual(stored["tuple"][0], {"tuple": [{"tensor": ["int64", [8, 3], 100, 900]}]})
