"""Checks the modules of actornas.nn, their search space and their costs, without a search."""

import itertools
import pickle
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import actornas
import torch
from actornas._choices import files
from actornas._choices.job import Job
from actornas._choices.preparation import Preparation
from actornas._choices.space import ModelSpace
from actornas._choices.supernet import Supernet
from actornas._job.task import Data, Task
from actornas.nn import InputChoice, LayerChoice, Repeat
from torch import nn
from torch.nn import functional as F

X = torch.randn(64, 4, generator=torch.Generator().manual_seed(0))


def activation(label=None):
    return LayerChoice({"relu": nn.ReLU(), "tanh": nn.Tanh()}, label=label)


def wide(units):
    return nn.Sequential(nn.Linear(4, units), activation(), nn.Linear(units, 4))


class Nested(nn.Module):
    def __init__(self):
        super().__init__()
        self.body = Repeat(lambda index: LayerChoice([nn.Linear(4, 4), wide(8 + index)]), (1, 2))
        self.join = InputChoice(2, None)
        self.head = nn.Linear(4, 4)

    def forward(self, x):
        return self.head(self.join([self.body(x), x]))


def architectures(space):
    places = itertools.product(*(range(len(one)) for one in space.options.values()))
    return [dict(zip(space.options, one)) for one in places]


def loss(model, batch):
    return model(batch).pow(2).mean()


def job_of(model, rows=X, loss=loss):
    data = Data({"train": rows, "valid": rows}, 4, None)
    return Job(model, Task(loss, None, None), data, torch.optim.Adam, None, None)


def prepared(model, rows=X, loss=loss, is_local=True, **bounds):
    with mock.patch("actornas._supernet.leakage.require_apart"):  # these tests compare no models
        return Preparation(job_of(model, rows, loss), torch.device("cpu"), bounds, is_local)


def conditions(model):
    return {one["name"]: one.get("when") for one in ModelSpace(model).decisions()}


class ModulesTest(unittest.TestCase):
    def test_without_a_search_a_model_has_its_first_choices(self):
        model = Nested()
        actornas.freeze(model, {"body": 2, "join": [1]})

        torch.testing.assert_close(model(X), model.head(model.body.blocks[0].candidates[0](X)))

    def test_each_architecture_has_a_plain_module_that_computes_the_same(self):
        space = ModelSpace(Nested())
        outputs = set()
        for architecture in architectures(space):
            pickled = pickle.dumps(space.plain(architecture))

            self.assertNotIn(b"actornas", pickled)
            torch.testing.assert_close(pickle.loads(pickled)(X), space.model(X))
            outputs.add(space.model(X).sum().item())
        self.assertEqual(len(outputs), 2 * (3 + 3 * 3) + 1)

    def test_inputs_are_joined_as_the_reduction_says(self):
        inputs = [X, 2 * X, 5 * X]
        joined = {"sum": 6 * X, "mean": 3 * X, "concat": torch.cat([X, 5 * X], 1), "none": [X, 5 * X]}
        for reduction, expected in joined.items():
            plain = actornas.freeze(InputChoice(3, 2, reduction, label="in"), {"in": [0, 2]})
            torch.testing.assert_close(pickle.loads(pickle.dumps(plain))(inputs), expected)

    def test_a_choice_can_replace_a_layer_whose_attributes_its_owner_reads(self):
        layer = nn.TransformerEncoderLayer(4, 2, 8, batch_first=True)
        layer.linear1 = LayerChoice({units: nn.Linear(4, units) for units in (8, 16)}, label="units")
        layer.linear2 = LayerChoice({units: nn.Linear(units, 4) for units in (16, 8)}, label="units")
        space = ModelSpace(layer.eval())

        plain = space.plain(space.architecture({"units": 16}))

        self.assertEqual((plain.linear1.out_features, plain.linear2.in_features), (16, 16))
        with torch.no_grad():
            torch.testing.assert_close(plain(X[None]), layer(X[None]))

    def test_tied_weights_stay_tied(self):
        model = nn.Sequential(nn.Linear(4, 4), LayerChoice([nn.Linear(4, 4), nn.Identity()]))
        model[1].candidates[0].weight = model[0].weight

        plain = actornas.freeze(model)

        self.assertIs(plain[0].weight, plain[1].weight)
        self.assertNotEqual(plain[0].weight.data_ptr(), model[0].weight.data_ptr())


class SpaceTest(unittest.TestCase):
    def test_an_inner_choice_is_active_only_if_it_runs(self):
        inner = {"body.0.1.1": {"body.0": [1]}, "body.1.1.1": {"body": [2], "body.1": [1]}}

        self.assertEqual(
            conditions(Nested()), {"body": None, "body.0": None, "body.1": {"body": [2]}, **inner, "join": None}
        )

    def test_the_copies_of_a_block_choose_together(self):
        self.assertEqual(
            conditions(Repeat(wide(8), (0, 3), label="depth")), {"depth": None, "0.1": {"depth": [1, 2, 3]}}
        )

    def test_a_label_is_active_if_any_of_its_places_runs(self):
        def outer(*last):
            return LayerChoice([activation("kind"), activation("kind"), *last])

        self.assertIsNone(conditions(outer())["kind"])
        self.assertEqual(conditions(outer(nn.Identity()))["kind"], {"model": [0, 1]})
        self.assertIsNone(conditions(nn.Sequential(outer(nn.Identity()), outer(nn.Identity())))["kind"])

    def test_labels_that_contain_each_other_make_no_cycle(self):
        def nested(outer, inner):
            return LayerChoice([LayerChoice([nn.ReLU(), nn.Tanh()], label=inner), nn.Identity()], label=outer)

        model = LayerChoice([nested("a", "b"), nested("b", "a"), nested("a", "a")], label="top")

        self.assertEqual(conditions(model), {"top": None, "a": None, "b": {"top": [0, 1]}})
        self.assertIsInstance(actornas.freeze(model, {"top": 1, "a": 1}), nn.Tanh)


class CostsTest(unittest.TestCase):
    def require_exact(self, model, rows):
        ready = prepared(model, rows, flops=1e9)
        for architecture in architectures(ready.space):
            plain = ready.space.plain(architecture)
            self.assertEqual(ready.estimates["flops"].of(architecture), actornas.flops(plain, rows[:1]))
            self.assertEqual(ready.estimates["parameters"].of(architecture), sum(map(torch.numel, plain.parameters())))
        return ready.estimates["flops"]

    def test_the_estimate_of_nested_choices_is_exact(self):
        self.assertTrue(self.require_exact(Nested(), X).is_additive)

    def test_the_estimate_follows_a_stride_into_later_layers(self):
        def layer():
            return LayerChoice([nn.Conv1d(1, 1, 3, stride, 1) for stride in (1, 2)])

        self.assertFalse(
            self.require_exact(nn.Sequential(layer(), layer(), nn.Conv1d(1, 3, 1)), X[:, None]).is_additive
        )

    def test_a_loss_that_uses_other_methods_is_counted_as_a_whole(self):
        ready = prepared(Nested(), loss=lambda model, batch: model.join([model.body(batch), batch]).mean())

        self.assertEqual(ready.estimates["flops"].of(ready.space.architecture({})), 32)

    def test_a_latency_that_this_device_misses_is_left_to_other_workers(self):
        self.assertRaisesRegex(actornas.ConfigurationError, "smallest one", prepared, Nested(), latency_ms=1e-9)
        self.assertIn("latency_ms", prepared(Nested(), is_local=False, latency_ms=1e-9).estimates)


class Features(nn.Module):
    def __init__(self):
        super().__init__()
        self.basis = torch.randn(4, 4)
        self.register_buffer("shift", torch.randn(4), persistent=False)
        self.backbone = nn.Linear(4, 4)
        self.adapter = LayerChoice([nn.Identity(), nn.Linear(4, 4)])

    def forward(self, x):
        with torch.no_grad():
            x = self.backbone(x @ self.basis + self.shift)
        return self.adapter(x)


class FixedPartsTest(unittest.TestCase):
    def test_tensors_outside_the_state_dict_are_restored_on_the_device(self):
        model = Features()
        with tempfile.TemporaryDirectory() as folder:
            files.write(Path(folder), ModelSpace(model), {}, None, 1)

            torch.testing.assert_close(actornas.restore(folder, Features())(X), model(X))
            self.assertTrue(actornas.restore(folder, Features(), device="meta").basis.is_meta)

    def test_only_tensors_that_never_train_tell_two_searches_apart(self):
        for build, count in (Nested, 1), (Features, 2), (lambda: Nested().requires_grad_(False), 2):
            self.assertEqual(len({job_of(build()).fixed_tensors() for _ in range(2)}), count)

    def test_a_backbone_without_gradients_may_have_no_adapter(self):
        self.assertGreater(prepared(Features()).step_seconds, 0)

    def test_frozen_normalization_of_a_model_in_evaluation_mode_keeps_its_statistics(self):
        job = job_of(nn.Sequential(nn.BatchNorm1d(4).requires_grad_(False), nn.BatchNorm1d(4), activation()).eval())

        built = Supernet(job, "cpu", job.data.splits()).build().model

        self.assertEqual([built.training, built[0].training, built[1].training], [True, False, True])


class ImpossibleTest(unittest.TestCase):
    def test_an_architecture_that_fails_only_backwards_is_skipped(self):
        first, second = LayerChoice([nn.Identity(), nn.Sigmoid()]), LayerChoice([nn.Identity(), nn.ReLU(inplace=True)])
        channel, impossible = mock.Mock(), {"1": 1, "2": 1}
        server = job_of(nn.Sequential(nn.Linear(4, 4), first, second), X).server(channel)

        server.handle({"type": "reset", "seed": 1})
        server.handle({"type": "train", "steps": [{"step": 0, "rate": 1, "choices": impossible}]})
        server.handle({"type": "evaluate", "choices": impossible, "batch": 0})

        self.assertIn("inplace operation", channel.send.call_args.kwargs["impossible"])

    def test_an_architecture_that_pools_too_often_is_named_and_the_others_go_on(self):
        pools = [LayerChoice({"keep": nn.Identity(), "pool": nn.MaxPool1d(2)}) for _ in range(3)]
        model, channel = nn.Sequential(nn.Conv1d(1, 1, 1), *pools), mock.Mock()
        prepared(model, X[:, None])
        server, impossible = job_of(model, X[:, None]).server(channel), dict.fromkeys("123", "pool")

        def ask(kind, **keys):
            server.handle({"type": kind, **keys})
            return channel.send.call_args.kwargs

        ask("reset", seed=1)
        failed = ask("evaluate", choices=impossible, batch=0)
        trained = ask("train", steps=[{"step": 0, "rate": 1, "choices": one} for one in (impossible, {})])

        self.assertIn(str(impossible), failed["impossible"])
        self.assertIn(str(impossible), trained["doubts"][-1])
        self.assertEqual((trained["dropped"], trained["loss"] > 0), (0, True))


class MistakesTest(unittest.TestCase):
    def test_each_mistake_is_named_before_a_search(self):
        def search(model=None, **arguments):
            return lambda: actornas.search_model(
                model or Nested(), **{"loss": loss, "train": X, "valid": -X, **arguments}
            )

        narrow = nn.Sequential(wide(8), LayerChoice({"ok": nn.Identity(), "narrow": nn.Linear(4, 3)}), wide(8))
        hidden = Nested()
        hidden.extra = [activation()]
        for message, mistake in {
            r"fails with the choices {'1': 'narrow'}: .*shapes": search(narrow),
            "within 39 parameters. The smallest one has 40 parameters": search(parameters=39),
            "flops is 1. It must be one number": search(flops=1),
            "calls your original model": search(narrow, loss=lambda _, batch: loss(narrow, batch)),
            "plain list or dict": search(hidden),
            "nothing to choose": search(nn.Linear(4, 4)),
            "must be an instance": search(Nested),
            "same options": search(nn.Sequential(activation("a"), Repeat(nn.ReLU(), (1, 2), label="a"))),
            "function of the model and a batch": search(loss=F.cross_entropy),
            "as in evaluate=": search(evaluate=lambda model, choices, batch: {}),
            "Each receives the model": search(loss=lambda output, target: output - target),
            "has no gradient": search(loss=lambda *given: loss(*given).detach()),
            "sets its own rate": search(optimizer=torch.optim.Adam, learning_rate=0.1),
            "astype\\('float32'": search(train=X.double().numpy(), valid=-X.double().numpy()),
            "rows of valid are also in train": search(valid=X.clone()),
            "baseline is a dict": search(baseline={"body": 2}),
            "design 'deep' has .* beyond the bounds": search(parameters=45, designs={"deep": {"body": 2}}),
            "choices by name": search(designs={"body": 2}),
            "objectives is 'f1'": search(objectives="f1"),
            "The objective is 'f1', but": search(objectives={"f1": "max"}),
            r"schedule\(0.51\) is -": search(schedule=lambda progress: 0.5 - progress),
            "must be modules": lambda: LayerChoice([nn.ReLU, nn.Tanh]),
            "more than 1024 options": lambda: InputChoice(40, None),
            "depth is": lambda: Repeat(nn.ReLU(), (3, 1)),
            "has 1 blocks": lambda: Repeat([nn.ReLU()], (1, 2)),
            "no decision 'bdy'": lambda: actornas.freeze(Nested(), {"bdy": 1}),
        }.items():
            with self.subTest(message):
                self.assertRaisesRegex(actornas.ConfigurationError, message, mistake)
