"""Searches the models of a function through nas, and bounds of the user's own."""

import collections
import functools
import pickle
import random
import warnings

import actornas
import choices_case
import torch
from actornas._client.launcher import call
from choices_case import Net, X, Y
from function_case import ALLOCATED, SPACE, TRAINED, Mlp, build, loss, search, size
from marks import slow
from search_case import SearchCase
from torch import nn


def noted_size(path, model):
    """Several processes may call it."""
    with path.open("a", encoding="utf-8") as file:
        print(" ".join(repr(model).split()), file=file)
    return size(model) / 1000


class FunctionSearchTest(SearchCase):
    def setUp(self):
        super().setUp()
        self.enterContext(warnings.catch_warnings())
        warnings.filterwarnings("ignore", "The model fails with the choices|The baseline model has")
        self.cost = functools.partial(noted_size, self.folder / "costs.txt")

    def calls_of_cost(self):
        return collections.Counter((self.folder / "costs.txt").read_text(encoding="utf-8").splitlines())

    def test_only_models_within_the_bound_train_and_the_result_is_of_the_users_class(self):
        space = SPACE | {"activation": [nn.Identity, nn.ReLU], "learning_rate": {"min": 1e-3, "max": 0.1, "log": True}}

        found = search(space=space, parameters=700)

        plain, trials = found.load(), actornas.load(found.folder)
        self.assertIs(type(plain), Mlp)
        self.assertIs(found.choices["activation"], nn.ReLU)
        self.assertEqual(found.origin, "strategy's proposal")
        self.assertEqual(
            found.baseline.choices, {"width": 8, "depth": 2, "activation": nn.Identity, "learning_rate": 0.01}
        )
        self.assertLess(found.numbers["loss"], found.baseline.numbers["loss"] / 2)
        self.assertAlmostEqual(found.learning_rate, found.choices["learning_rate"], delta=found.learning_rate / 100)
        for one in found, found.baseline:
            self.assertAlmostEqual(
                one.numbers["test_loss"], loss(one.load().requires_grad_(False), (X[800:], Y[800:])).item(), places=5
            )
            self.assertEqual(
                (one.numbers["parameters"], one.numbers["flops"]), (size(one.load()), actornas.flops(one.load(), X[:1]))
            )
        self.assertLessEqual(max(TRAINED), 700)
        self.assertIn(size(Mlp(16)), TRAINED, "the design, scaled to the bound")
        self.assertLess(max(ALLOCATED), 8_000_000)
        self.assertGreater(len(trials), 15)
        self.assertTrue(torch.equal(actornas.restore(found.folder.name, build, space=space)(X), plain(X)))
        self.assertTrue(torch.allclose(torch.export.load(found.path).module()(X), plain(X)))
        self.assertRaisesRegex(
            actornas.ConfigurationError, "activation.*pass the space", actornas.restore, found.path, build
        )
        self.assertRaisesRegex(actornas.ConfigurationError, "Pass that function", actornas.restore, found.path, plain)
        self.assertRegex(repr(pickle.loads(pickle.dumps(found))), r"decision +chosen\n(?s:.*)activation +ReLU\n")
        shown = call("show", str(found.folder)).stdout
        self.assertRegex(shown, r"activation +activation +ReLU +Identity")
        self.assertNotRegex(shown, "shared weights|trials failed|candidates failed")

    def test_the_users_optimizer_reads_decisions_and_a_small_space_is_tried_once(self):
        def optimizer(parameters, choices):
            return torch.optim.SGD(parameters, choices["learning_rate"], choices["momentum"])

        def shuffling(choices):
            model, order = Mlp(16), random.sample(range(4), 4)
            model.register_forward_pre_hook(lambda _, inputs: inputs[0][:, order])
            return model

        def strict(model, batch):
            if not (value := loss(model, batch)) < 100:
                raise ValueError("diverged")
            return value

        space = {"learning_rate": [1e-5, 0.2, 1e4], "momentum": [0.0, 0.9]}
        found = search(shuffling, space=space, loss=strict, optimizer=optimizer, baseline=False, strategy="random")

        self.assertEqual(found.choices, {"learning_rate": 0.2, "momentum": 0.9})
        for _ in range(3):
            self.assertAlmostEqual(loss(found.load(), (X[800:], Y[800:])).item(), found.numbers["test_loss"], places=5)
        history = (found.folder / "history.jsonl").read_text(encoding="utf-8")
        self.assertEqual(history.count('"stage":"controller"'), 6)

    @slow
    def test_a_weight_decay_that_is_chosen_reaches_the_weights(self):
        found = search(space={"width": [16], "weight_decay": [200, 0]})

        self.assertEqual(found.choices["weight_decay"], 0)
        self.assertLess(found.baseline.load()[0].weight.norm(), found.load()[0].weight.norm() / 10)

    @slow
    def test_a_time_that_is_too_short_goes_to_the_users_design(self):
        for baseline, origin, width in (True, "your design", 8), (False, "your design, scaled", 16):
            with self.subTest(baseline=baseline):
                with self.assertWarnsRegex(UserWarning, "too short for a search"):
                    found = search(time="5s", parameters=700, baseline=baseline)

                self.assertEqual((found.origin, found.load().width), (origin, width))
                self.assertIn("No other architecture has competed", repr(found))

    @slow
    def test_a_step_may_have_more_digits_than_a_float(self):
        space = {"width": [8, 16], "ratio": {"min": 0, "max": 14 / 3, "step": 1 / 3}}

        def build(choices):
            model = Mlp(choices["width"])
            model.ratio = choices["ratio"]
            return model

        found = search(build, space=space, parameters=700)

        self.assertAlmostEqual(found.baseline.choices["ratio"], 7 / 3, places=14)

    def test_two_workers_call_a_cost_once_for_an_architecture_and_give_a_model_for_each_bound(self):
        models = search(cost=self.cost, max_cost=[0.1, 0.8], workers=2)

        self.assertEqual(set(self.calls_of_cost().values()), {1})
        self.assertEqual([one.bound for one in models], [0.1, 0.8])
        self.assertLess(models[0].numbers["cost"], models[1].numbers["cost"])
        for one in models:
            self.assertLessEqual(one.numbers["cost"], one.bound)
            self.assertAlmostEqual(one.numbers["cost"], size(one.load()) / 1000)
            self.assertTrue(torch.equal(actornas.restore(models.folder, build, bound=one.bound)(X), one.load()(X)))
        self.assertRaisesRegex(actornas.ConfigurationError, "one of the bounds", actornas.restore, models.folder, build)
        self.assertRegex(repr(models), r"loss +cost .*\nbaseline model .*\nwithin 0.1 .*\nwithin 0.8 ")
        self.assertRegex(call("show", str(models.folder)).stdout, r"within 0.8 .*\n *within 0.1 ")

    @slow
    def test_a_model_with_choices_has_a_cost_and_several_bounds_too(self):
        models = choices_case.search(
            parameters=None, cost=self.cost, max_cost=[2.5, 0.4], minibatches=150, baseline=False
        )

        self.assertAlmostEqual(models[1].numbers["parameters_share"], size(models[1].load()) / size(models[0].load()))
        self.assertLess(self.calls_of_cost().total(), 80)
        for one in models:
            self.assertLessEqual(one.numbers["cost"], one.bound)
            self.assertAlmostEqual(one.numbers["cost"], size(one.load()) / 1000)
            self.assertTrue(torch.equal(actornas.restore(models.folder, Net(), bound=one.bound)(X), one.load()(X)))
        self.assertGreater(models[0].numbers["cost"], 0.4)

    def test_an_interrupted_search_has_a_model_and_the_same_call_continues_it(self):
        steps = []

        def stopping(model, batch):
            steps.append(None)
            if len(steps) == 1400:
                raise KeyboardInterrupt
            return loss(model, batch)

        arguments = {
            "loss": stopping,
            "space": {"width": [8, 16]},
            "minibatches": 1500,
            "learning_rate": 0.02,
            "baseline": False,
        }
        self.assertRaises(KeyboardInterrupt, search, **arguments)
        [run] = self.folder.glob("runs/*/")
        with self.assertWarnsRegex(Warning, "unfinished"):
            self.assertLess(loss(actornas.restore(run, build), (X, Y)), 0.4)
        found = search(**arguments)

        self.assertEqual((found.folder, found.minibatches), (run, 1500))
