"""Checks the weights, the learning rate, the statistics and the files of the model that search_model returns."""

import json
import tempfile
import unittest
import warnings
from pathlib import Path

import actornas
import torch
import transformers
from actornas._choices import files
from actornas._choices.job import Job
from actornas._choices.preparation import Preparation
from actornas._choices.space import ModelSpace
from actornas._client.diagnostics import warn
from actornas._job.calls import Call
from actornas._job.task import Data, Task, optimizer
from actornas.nn import LayerChoice, Repeat
from search_case import SearchCase
from sklearn.linear_model import LinearRegression
from sklearn.metrics import r2_score
from supernet_worker import Worker
from torch import nn
from torch.nn import functional as F

X = torch.randn(500, 5, generator=torch.Generator().manual_seed(0))
X, Y = X[:, :4], X[:, :1] + X[:, 4:]


def mlp():
    torch.manual_seed(0)
    return nn.Sequential(
        nn.Linear(4, 64), LayerChoice([nn.ReLU(), nn.GELU()]), nn.Linear(64, 64), nn.ReLU(), nn.Linear(64, 1)
    )


def loss(model, batch):
    return F.mse_loss(model(batch[0]), batch[1])


def evaluate(model, batch):
    return {"r2": r2_score(batch[1], model(batch[0]).detach())}


class OverfittingTest(SearchCase):
    def test_the_result_has_the_best_weights_by_the_users_metric_and_belongs_to_its_data(self):
        def search(y):
            data = {"train": (X[:60], y[:60]), "valid": (X[60:], y[60:]), "name": "mine", "quiet": True}
            return actornas.search_model(
                mlp(), loss=loss, evaluate=evaluate, objectives={"r2": "max"}, minibatches=600, **data
            )

        with warnings.catch_warnings(record=True) as raised:
            found = search(Y)

        self.assertNotIn("collapsed", str([one.message for one in raised]))
        for one in found, found.baseline:
            self.assertLess(one.kept, 300)
            self.assertGreater(one.numbers["r2"], 0.8 * LinearRegression().fit(X[:60], Y[:60]).score(X[60:], Y[60:]))
            self.assertAlmostEqual(one.numbers["r2"], evaluate(one.load(), (X[60:], Y[60:]))["r2"], places=5)
        self.assertRegex(
            repr(found), f"at the rate {found.learning_rate:g}(?s:.*)minibatch {found.kept} for the chosen"
        )
        self.assertNotIn("nas.", str([found.numbers, *actornas.load(found.folder)]))
        self.assertRaisesRegex(actornas.ConfigurationError, "mine has a model for other data: train", search, -Y)

    def test_each_call_in_a_loop_warns(self):
        with warnings.catch_warnings(record=True) as raised:
            warnings.simplefilter("default")
            for _ in range(2):
                warn("stored")

        self.assertEqual([one.filename for one in raised], [__file__] * 2)


def worker_of(model, train, valid, **arguments):
    return Worker(
        model=model,
        optimizer=lambda parameters: torch.optim.SGD(parameters, 1),
        loss=lambda model, choices, batch: -model(batch).mean(),
        evaluate=lambda model, choices, batch: {"output": model(batch).mean()},
        train=train,
        valid=valid,
        **arguments,
    )


class TrainingTest(unittest.TestCase):
    def test_a_model_near_its_goal_gets_a_lower_rate(self):
        def rate(y):
            data = Data({"train": (X, y), "valid": (X + 1e-4, y)}, 16, None)
            job = Job(mlp(), Task(loss, None, None), data, lambda own: optimizer(own, 3e-3), None, None)
            job.model[1].candidates[1] = nn.ReLU()
            return Preparation(job, torch.device("cpu"), {}, True).learning_rate(20, 0)

        self.assertLess(30 * rate(mlp()(X).detach() + 0.003), rate(5 * Y))

    def test_a_schedule_replaces_the_linear_fall_but_not_the_rate_of_shared_weights(self):
        worker = worker_of(lambda: nn.Linear(4, 1), 0 * X, 0 * X, schedule=lambda progress: 10 * progress)
        before = worker.evaluate()["output"]

        worker.ask("train", steps=[{"step": 0, "rate": 2 * 0.25, "peak": 2, "progress": 0.75, "choices": {}}])
        worker.train(1, rate=0.5)

        self.assertAlmostEqual(worker.evaluate()["output"] - before, 2 * 7.5 + 0.5, places=4)

    def test_a_rare_value_is_never_larger_than_in_training(self):
        rare = torch.zeros(6400, 1)
        rare[actornas.rows(1, 50, 6400, 64)[0]] = 1
        worker = worker_of(lambda: nn.BatchNorm1d(1), rare, torch.ones(4, 1))
        worker.train(*range(100), rate=0)

        shared = worker.evaluate()
        own = worker.ask("evaluate", choices={}, batch=None, trained=5000)["numbers"]

        self.assertAlmostEqual(shared["output"], 1, places=2)
        self.assertAlmostEqual(own["output"], 8, delta=0.1)


class FilesTest(unittest.TestCase):
    IDS = torch.arange(18).view(3, 6)

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        sizes = {"hidden_size": 8, "num_hidden_layers": 2, "num_attention_heads": 2, "intermediate_size": 16}
        torch.manual_seed(0)
        self.bert = transformers.BertForSequenceClassification(transformers.BertConfig(vocab_size=20, **sizes))

    def failure(self, choices, **arguments):
        files.write(self.folder, ModelSpace(self.bert), choices, Call((self.IDS,), arguments), 3)
        return json.loads((self.folder / "choices.json").read_bytes())["reload_failure"]

    def test_a_transformer_reloads_with_its_chosen_sizes_and_has_a_graph_without_labels(self):
        encoder = self.bert.bert.encoder
        for layer in encoder.layer:
            layer.intermediate.dense = LayerChoice({n: nn.Linear(8, n) for n in (16, 4)}, label="units")
            layer.output.dense = LayerChoice({n: nn.Linear(n, 8) for n in (16, 4)}, label="units")
        encoder.layer = Repeat(encoder.layer, [2, 1], label="depth")

        self.assertEqual(self.failure({"depth": 1, "units": 4}, labels=self.IDS[:, 0] % 2), "")

        chosen = actornas.restore(self.folder, self.bert)
        chosen.save_pretrained(self.folder / "saved")
        for one in (
            type(chosen).from_pretrained(self.folder / "saved"),
            torch.export.load(self.folder / "inference.pt2").module(),
        ):
            torch.testing.assert_close(one(self.IDS)["logits"], chosen(self.IDS).logits)
        self.assertEqual(self.bert.config.num_hidden_layers, 2)

    def test_a_choice_that_no_config_describes_is_named(self):
        self.bert.bert.pooler.activation = LayerChoice([nn.Sigmoid(), nn.PReLU()], label="kind")

        self.assertEqual(self.failure({"kind": 0}), "computes something else")
        self.assertIn("bert.pooler.activation.weight", self.failure({"kind": 1}))

    def test_a_model_that_names_its_device_gets_a_graph_for_the_cpu(self):
        class Named(nn.Linear):
            def forward(self, x, scale):
                return super().forward(x.cuda()) + scale * torch.ones(1, device="cuda")

        self.assertEqual(
            files._export(Named(4, 1), Call((X,), {"scale": Y}), self.folder / "model.pt2", is_moved=True), ""
        )
        self.assertEqual(torch.export.load(self.folder / "model.pt2").module()(X[:7], scale=Y[:7]).shape, (7, 1))
