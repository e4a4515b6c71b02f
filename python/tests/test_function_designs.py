"""What search_model() finds out about a function before any search."""

import math
import random
import unittest
from unittest import mock

import actornas
import optuna
import torch
import transformers
from actornas._choices.bounds import Bounds
from actornas._choices.built_preparation import BuiltPreparation
from actornas._choices.built_server import BuiltJob
from actornas._choices.decisions import Decisions
from actornas._choices.factory import Factory
from actornas._choices.own_cost import OwnCost
from actornas._job.task import Data, Task
from choices_case import Net, X, Y
from function_case import ALLOCATED, SPACE, TRAINED, Mlp, build, loss, search, size
from search_case import SearchCase
from torch import nn


def prepared(function, space, rows=(X, Y), loss=loss, own=None, optimizer=torch.optim.Adam, **bounds):
    factory = Factory(function)
    decisions = Decisions(factory.declare(space))
    data = Data({"train": rows, "valid": rows}, 8, None)
    job = BuiltJob(factory, Task(loss, None, None), data, optimizer, None, None, bounds=Bounds.of(bounds), screened={})
    job.cost = own and OwnCost(own)
    with mock.patch("actornas._supernet.leakage.require_apart"):  # these tests compare no models
        return BuiltPreparation(job, decisions, None, job.bounds.each(), math.inf)


class DecisionsTest(unittest.TestCase):
    def test_a_design_has_first_choices_and_middles_and_only_its_active_decisions(self):
        space = {
            "inner": {"choices": [8, 16], "when": [{"depth": {"min": 3}}, {"kind": "wide"}]},
            "depth": range(1, 4),
            "kind": ["plain", "wide"],
            "width": optuna.distributions.IntDistribution(16, 256, log=True),
            "rate": optuna.distributions.FloatDistribution(1e-4, 1e-2, log=True),
            "dropout": {"min": 0.0, "max": 0.6, "step": 0.1},
        }
        decisions = Decisions(Factory(build).declare(space))

        self.assertEqual(
            decisions.design({}), {"depth": 2, "kind": "plain", "width": 64, "rate": 0.001, "dropout": 0.3}
        )
        self.assertEqual(decisions.design({"depth": 3})["inner"], 8)
        for drawn in (decisions.draw(random.Random(seed)) for seed in range(30)):
            self.assertEqual("inner" in drawn, drawn["depth"] == 3 or drawn["kind"] == "wide")
            self.assertEqual(decisions.design(drawn), drawn)
        for given, message in (
            ({"inner": 8}, "off"),
            ({"width": 300}, "lacks.*256"),
            ({"heads": 1}, "no decision 'heads'"),
        ):
            self.assertRaisesRegex(actornas.ConfigurationError, message, decisions.design, given)


class ScalingTest(unittest.TestCase):
    def test_the_widths_fill_each_bound_and_a_kernel_stays(self):
        def cnn(own):
            first, second = (
                nn.Conv1d(1, own["first"], own["kernel"], padding="same"),
                nn.Conv1d(own["first"], own["second"], 1),
            )
            others = (nn.Conv1d(own["second"], own["second"], 1) for _ in range(own["depth"] - 1))
            return nn.Sequential(
                nn.Unflatten(1, (1, 4)), first, second, *others, nn.Flatten(), nn.Linear(4 * own["second"], 2)
            )

        space = {
            "first": [8, 2, 4, 16, 32, 64],
            "second": [16, 4, 8, 32, 64, 128],
            "kernel": [3, 1, 5],
            "depth": [1, 2],
        }
        ready = prepared(cnn, space, parameters=[1000, 140])

        self.assertEqual([[*one.values()] for one in ready.scaled], [[16, 32, 3, 1], [4, 8, 3, 1]])
        self.assertEqual([[*one.values()] for one in ready.variants], [[16, 16, 3, 2], [4, 4, 3, 2]])
        self.assertEqual(ready.baseline, ready.design)

    def test_a_huge_design_is_scaled_down_without_being_allocated(self):
        for bound in {"parameters": 700}, {"flops": 1200}, {}:
            ALLOCATED.clear()
            ready = prepared(build, {"width": [1_000_000, 4, 16, 18, *[32, 20_000] * bool(bound)]}, **bound)

            self.assertEqual(ready.baseline, {"width": 16})
            self.assertLess(max(ALLOCATED), 2000)

    def test_a_huge_bert_is_rejected_for_its_flops_without_being_allocated(self):
        largest = []

        def bert(own):
            config = transformers.BertConfig(
                vocab_size=9, num_hidden_layers=1, num_attention_heads=2, intermediate_size=8, **own
            )
            model = transformers.BertForSequenceClassification(config)
            largest.append(size(model) * (model.device.type == "cpu"))
            return model

        rows = {"input_ids": torch.ones(9, 5).long(), "attention_mask": torch.ones(9, 5).long(), "labels": Y[:9]}
        ready = prepared(bert, {"hidden_size": [8, 4096]}, rows, lambda model, batch: model(**batch).loss, flops=1e5)

        self.assertRegex(ready.fault_of({"hidden_size": 4096}), "FLOPs, which is beyond")
        self.assertLess(max(largest), 10_000)

    def test_a_design_that_the_constructor_rejects_gives_way_to_a_similar_one(self):
        self.assertEqual(prepared(build, {"width": [6, 8], "depth": [2, 1, 3]}).design, {"width": 8, "depth": 2})

    def test_a_large_design_that_names_its_device_is_scaled_too(self):
        ready = prepared(lambda own: build(own).to("cpu"), {"width": range(8, 8193, 8)}, parameters=20_000)

        self.assertEqual(ready.scaled, [{"width": 128}])

    def test_copies_of_a_layer_count_as_allocated(self):
        factory = Factory(lambda own: nn.TransformerEncoder(nn.TransformerEncoderLayer(512, 4, batch_first=True), 16))

        self.assertTrue(next(factory.sketch({}).parameters()).is_meta)

    def test_a_model_keeps_its_lambdas_unless_it_shares_layers(self):
        def with_lambda(own):
            model = Mlp(8)
            model.first = lambda: model[0]
            return model

        model, backbone = Factory(with_lambda).build({}), nn.Linear(4, 4)
        copied = Factory(lambda own: nn.Sequential(backbone, Mlp(8))).build({})

        self.assertIs(model.first(), model[0])
        self.assertTrue(torch.equal(copied[0].weight, backbone.weight))
        self.assertNotEqual(copied[0].weight.data_ptr(), backbone.weight.data_ptr())

    def test_a_cost_is_called_once_whatever_the_training_is_and_may_fail_for_others(self):
        seen = []

        def cost(model):
            seen.append(model.width)
            return 1 / (model.width < 32)

        def optimizer(parameters, choices):
            return torch.optim.SGD(parameters, 0.1, choices["momentum"])

        space = {"width": [8, 16, 32], "momentum": [0, 0.9]}
        ready = prepared(lambda own: Mlp(own["width"]), space, own=cost, optimizer=optimizer, cost=2)

        self.assertEqual((ready.scaled[0]["width"], ready.fault_of({"width": 8, "momentum": 0.9})), (16, ""))
        self.assertEqual(sorted(seen), [8, 16, 32])

    def test_a_cost_does_not_see_a_model_far_larger_than_one_that_was_too_expensive(self):
        seen = []
        ready = prepared(
            build, {"width": [8, 16, 32, 2048]}, own=lambda model: seen.append(model.width) or model.width, cost=9
        )

        self.assertRegex(ready.fault_of({"width": 2048}), "beyond the bounds")
        self.assertNotIn(2048, seen)


class MistakesTest(SearchCase):
    def test_each_mistake_is_named_before_any_training(self):
        cases = {
            r"width.*min that is not above max": {"space": {"width": {"min": 16, "max": 8}}},
            r"width.*'deep'": {"space": {"width": {"choices": [8], "when": {"deep": True}}}},
            "ambiguous": {"space": {"width": (8, 16)}},
            "needs a space": {"space": None},
            "space needs a function": {"function": Net()},
            "returns None .* return statement": {"function": lambda choices: None},
            "returns a model with choices": {"function": lambda choices: Net()},
            "function fails with .*'widht'": {"space": {"widht": [8, 16]}},
            "does not get learning_rate": {
                "space": SPACE | {"learning_rate": [0.1]},
                "function": lambda choices: choices["learning_rate"],
            },
            "cost fails .*ZeroDivisionError": {"cost": lambda model: 1 / 0, "max_cost": 1},
            "cost fails .* must be a number": {"cost": lambda model: None, "max_cost": 1},
            "cost fails .* finite": {"cost": lambda model: math.nan, "max_cost": 1},
            "loss fails with .*indices": {
                "space": {"width": [32, 8]},
                "parameters": 700,
                "loss": lambda model, batch: batch["x"],
            },
            "needs its bound": {"cost": size},
            "smallest one has 30 parameters": {"parameters": 20},
            "batch_size is None. It must be an integer": {"batch_size": None},
            "minibatches is None. Without time": {"minibatches": None},
            "Only one bound": {"parameters": [100, 200], "flops": [100, 200]},
            "different numbers": {"parameters": [100, 100]},
            "'big' has 1.28k parameters": {"parameters": 700, "designs": {"big": {"width": 32}}},
            "'baseline' is wrong": {"baseline": {"width": 5}},
            "optimizer must read": {"space": SPACE | {"learning_rate": [0.1]}, "optimizer": torch.optim.Adam},
            "both an argument": {"space": SPACE | {"learning_rate": [0.1]}, "learning_rate": 0.003},
            "must be above 0": {"space": SPACE | {"learning_rate": [0.1, 0]}},
        }
        for message, arguments in cases.items():
            with self.subTest(message), self.assertRaisesRegex(actornas.ConfigurationError, f"(?s){message}"):
                search(**arguments)
            self.assertLessEqual(len(TRAINED), "big" in message, "only the timing of a step may precede an error")
        self.assertEqual([*self.folder.iterdir()], [])
