"""The numbers of search_model() and shrink() are those of the model that the user gets."""

import copy
import json
import math
import statistics
import tempfile
import unittest
import warnings
from pathlib import Path

import drawn_calls
import torch
from actornas._job import reference
from actornas._job.measuring import Measurement
from actornas._job.scoring import Scorer
from actornas._job.task import Data, Task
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


def measured(evaluate, scores, labels, size, seen=0.0):
    splits = Data({"train": scores, "valid": DataLoader(TensorDataset(scores, labels), size)}, size, None).splits()
    task = Task(lambda *_: 0.0, lambda model, batch: {"own": evaluate(model(batch[0]), batch[1])}, None)
    measurement = Measurement(lambda: Scorer(task), splits, size, 1, CPU)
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
        self.assertRegex(measured(lambda own, y: y[own.numpy().argmax()], *data)[1], "for all rows at once")

    def test_a_number_of_all_rows_is_doubted_if_its_batches_are_groups_and_the_advice_works(self):
        data = self.scores.flatten(), self.liked.flatten(), 20
        usual = statistics.fmean(map(roc_auc_score, self.liked, self.scores))

        _, warning = measured(lambda own, y: roc_auc_score(y, own), *data)
        value, silence = measured(lambda own, y: (statistics.fmean, [roc_auc_score(y, own)]), *data)

        self.assertRegex(warning, f"mean over your batches is {usual:.4f}.*statistics.fmean")
        self.assertEqual((round(value, 6), silence), (round(usual, 6), ""))

    def test_a_rank_that_hardly_depends_on_the_rows_is_doubted(self):
        grades = (self.scores - self.scores.mean(1, keepdim=True) + torch.randn(100, 20)).clamp(0, 3).round()

        value, warning = measured(
            lambda own, y: ndcg_score(y[None], own[None]), self.scores.flatten(), grades.flatten(), 20
        )

        self.assertTrue(warning or math.isclose(value, ndcg_score(grades, self.scores)))

    def test_a_loss_that_changes_with_the_order_of_the_rows_is_named(self):
        labels = (torch.arange(640) > 500).long()
        task = Task(
            lambda _, y: F.cross_entropy(torch.tensor([2.0, 0]).expand(len(y), 2), y, torch.tensor([1.0, 8])),
            None,
            None,
        )
        for order, expected in (labels, "if its rows are mixed"), (labels[torch.randperm(640)], "^$"):
            measurement = Measurement(
                lambda: Scorer(task), Data({"train": order, "valid": order}, 64, None).splits(), 64, 1, CPU
            )

            measurement.corrected("model", Scores, {})

            self.assertRegex(" ".join(measurement.warnings), expected)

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
        value, warning = measured(lambda own, y: own.lacking, ones, ones, 8, 0.5)
        self.assertEqual(value, 0.5)
        self.assertRegex(warning, "only the numbers of the search.*lacking")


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
        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("always")
            reference.check(self.folder, model)
        return " ".join(str(one.message) for one in raised)

    def test_a_changed_forward_is_named_and_nothing_else_changes(self):
        reference.write(self.folder, self.model, lambda own: own(self.ids, torch.tensor([3] * 4 + [2] * 14)))
        state = torch.get_rng_state()

        self.assertEqual((self.said(self.model), self.model.calls), ("", 0))
        self.assertTrue(torch.equal(state, torch.get_rng_state()))
        self.model.factor = 1.1
        self.assertRegex(self.said(self.model), "not the one that was trained: it gives other outputs")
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

    def test_the_layers_are_checked_if_loss_does_not_call_the_model_and_no_row_is_stored(self):
        reference.write(self.folder, self.model, lambda own: own.head(own.words(self.ids)))
        changed = copy.deepcopy(self.model)
        changed.head[0] = nn.Tanh()

        self.assertEqual(self.said(self.model), "")
        self.assertRegex(self.said(changed), "head gives other outputs")
        stored = json.loads((self.folder / "outputs.json").read_text())["words"]["call"]
        self.assertEqual(stored["tuple"][0], {"tuple": [{"tensor": ["int64", [8, 3], 100, 900]}]})
