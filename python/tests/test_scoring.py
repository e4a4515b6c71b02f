"""Checks that the numbers of evaluate are those of all rows."""

import functools
import tempfile
import unittest
from unittest import mock

import pandas as pd
import torch
from actornas._job import replay
from actornas._job.scoring import Scorer
from actornas._job.task import Task
from actornas._supernet.split import Split
from sklearn.metrics import f1_score, roc_auc_score
from supernet_worker import Worker
from torch import nn
from torch.nn.utils.rnn import pad_sequence

X = torch.randn(700, 20, generator=torch.Generator().manual_seed(0))
Y = (X[:, 0] + 0.3 * X[:, 1] > 2).long()
F1, AUC = f1_score(Y, X[:, 0] > 2), roc_auc_score(Y, X[:, 0])


class Small(nn.Linear):
    def __init__(self):
        super().__init__(1, 1)

    def forward(self, x):
        assert len(x) <= 32, "out of memory"
        return {"score": x[:, 0] - 2, "cache": object(), "mean": x.mean()}


def metrics(model, batch):
    score = model(batch[0] / 1)["score"]
    return {"f1": f1_score(batch[1], score > 0), "auc": roc_auc_score(batch[1], score)}


def in_place(model, x):
    model(x)
    return torch.zeros(()).add_(x.max())


def scored(evaluate, data=(X, Y), collate=None):
    scorer, split = Scorer(Task(lambda *_: 0, evaluate, None)), Split("valid", data, collate)
    return scorer.numbers(functools.partial(scorer.of_batch, Small()), split, split.jobs(1, 32)), scorer.averaged


class ScorerTest(unittest.TestCase):
    def assert_exact(self, *arguments):
        self.assertEqual(scored(*arguments), ({"loss": 0, "f1": F1, "auc": AUC}, set()))

    def test_metrics_cover_rows_that_do_not_fit_one_batch(self):
        self.assert_exact(metrics)

    def test_a_proven_metric_is_computed_once_but_a_count_that_was_zero_is_checked(self):
        sizes, split = [], Split("valid", (X[:640], Y[:640]), None)

        def evaluate(model, batch):
            numbers = metrics(model, batch) | {"count": factor * len(batch[0])}
            sizes.append(len(batch[0]))
            return numbers

        scorer, factor = Scorer(Task(lambda *_: 0, evaluate, None)), 0
        measure = functools.partial(
            scorer.numbers, functools.partial(scorer.of_batch, Small()), split, split.jobs(1, 32)
        )
        first = measure()
        sizes.clear()

        self.assertEqual((measure(), sizes), (first, [640]))
        factor = 1
        self.assertEqual(measure(), first | {"count": 32})

    def test_an_evaluate_that_restores_the_model_runs_to_its_end(self):
        def evaluate(model, batch):
            numbers = metrics(model.eval(), batch)
            model.train()
            return numbers

        model, scorer, split = (
            Small(),
            Scorer(Task(lambda own, _: own.training, evaluate, None)),
            Split("valid", (X, Y), None),
        )
        for _ in range(2):
            self.assertEqual(
                scorer.numbers(functools.partial(scorer.of_batch, model), split, split.jobs(1, 32))["loss"], 1
            )

    def test_inputs_may_be_too_large_to_keep(self):
        with mock.patch.object(replay, "_LARGEST_COLUMN", 10_000):
            self.assert_exact(metrics)

    def test_each_batch_may_have_its_own_padding(self):
        def collate(rows):
            return pad_sequence([x[: 1 + 5 * y] for x, y in rows], batch_first=True), torch.stack([y for _, y in rows])

        self.assert_exact(metrics, (X, Y), collate)
        numbers, averaged = scored(lambda model, batch: {"sum": in_place(model, batch[0])}, (X.abs() + 1, Y), collate)
        self.assertGreater(numbers["sum"], 1)
        self.assertEqual(averaged, {"sum"})

    def test_pairs_of_rows_and_a_scalar_of_the_model_remain_means(self):
        def pairs(model, batch):
            score = model(batch[0])["score"]
            return {"own": (score[:, None] > score).float().mean()}

        for evaluate in pairs, lambda model, batch: {"own": model(batch[0])["mean"], **metrics(model, batch)}:
            self.assertEqual(scored(evaluate)[1], {"own"})

    def test_a_metric_may_reject_a_batch_that_lacks_a_class(self):
        def recall(model, batch):
            return {"recall": int((model(batch[0])["score"] > 0)[batch[1] == 1].sum()) / int(batch[1].sum())}

        self.assertAlmostEqual(scored(recall)[0]["recall"], (X[Y == 1, 0] > 2).float().mean().item())
        self.assertRaises(ZeroDivisionError, scored, recall, (X, 0 * Y))

    def test_counts_and_sorted_rows_remain_means(self):
        def evaluate(model, batch):
            x = batch[0][batch[0][:, 1].argsort()]
            return {"rows": len(x), "right": (model(x)["score"] == x[:, 0] - 2).float().mean()}

        self.assertEqual(scored(evaluate, (X[:640], Y[:640])), ({"loss": 0, "rows": 32, "right": 1}, {"rows", "right"}))


class SupernetTest(unittest.TestCase):
    def test_columns_give_a_true_number_and_each_other_one_is_named(self):
        def evaluate(model, choices, batch):
            y, predicted = batch[1], model(batch[0])["score"] > 0
            averaged = {"f1": f1_score(y, predicted, zero_division=0), "share": y.float().mean()}
            return {**averaged, "exact": (f1_score, y, predicted), "ratio": y.sum() / y.sum()}

        data = {"train": (-X, Y), "valid": (X, Y), "batch_size": 32}
        worker = Worker(model=Small, optimizer=torch.optim.Adam, loss=evaluate, evaluate=evaluate, **data)
        with tempfile.TemporaryDirectory() as folder:
            done = worker.ask("export", choices={}, folder=folder)

        self.assertEqual(done["saved"]["exact"], F1)
        self.assertRegex(" ".join(done["doubts"]), "mean over batches of f1, which .* omits ratio, because")


class FramesTest(unittest.TestCase):
    def test_a_table_gets_the_types_of_pytorch_or_a_message(self):
        table = pd.DataFrame(
            {"a": [0.5, 1.5], "b": [True, False], "y": [1, 0], "gap": [1, None], "city": ["x", "y"]}, [7, 3]
        )

        x, y = Split("train", (table[["a", "b"]], table["y"]), None).take([1])

        self.assertEqual((x.tolist(), x.dtype, y.tolist(), y.dtype), ([[1.5, 0]], "float32", [0], "int64"))
        for data, message in ((table,), "'city' of train"), ((table["gap"],), "fillna"), (table, "as a tuple"):
            self.assertRaisesRegex((TypeError, ValueError), message, Split, "train", data, None)
