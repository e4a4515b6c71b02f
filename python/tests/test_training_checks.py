"""What search_model() and shrink() correct or refuse before a search, and the forms of their bounds."""

import contextlib
import functools
import itertools
import os
import signal
import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

import actornas
import shrink_case
import torch
from actornas._choices import factory, screening
from actornas._choices.search import ModelSearch
from actornas._supernet import flop_counter
from actornas._supernet.recipe import Recipe
from actornas._supernet.torch_learner import TorchLearner
from actornas.nn import LayerChoice
from marks import slow
from search_case import SearchCase
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, TensorDataset

X = torch.randn(900, 4, generator=torch.Generator().manual_seed(0))
Y = X[:, :1] * X[:, 1:2]


def loss(model, batch):
    return F.mse_loss(model(batch[0]), batch[1])


def mlp(choices):
    return nn.Sequential(nn.Linear(4, choices["width"]), nn.ReLU(), nn.Linear(choices["width"], 1))


def search(model=mlp, **arguments):
    usual = {"loss": loss, "train": (X[:700], Y[:700]), "valid": (X[700:], Y[700:]), "minibatches": 30, "quiet": True}
    usual |= {"learning_rate": 0.01} if "optimizer" not in arguments else {}
    usual |= {} if isinstance(model, nn.Module) else {"space": {"width": [16, 8, 4]}}
    return actornas.search_model(model, **usual | arguments)


@contextlib.contextmanager
def listening():
    said = []
    with warnings.catch_warnings(record=True) as raised:
        warnings.simplefilter("always")
        yield said
    said += [str(one.message) for one in raised if one.category is UserWarning]


def prepared(model=mlp, **arguments):
    """Returns the warnings before the search."""
    with listening() as said, mock.patch.object(ModelSearch, "run"):
        search(model, **arguments)
    return " ".join(said)


def refusal(model=mlp, **arguments):
    try:
        prepared(model, **arguments)
    except actornas.ConfigurationError as error:
        return str(error)
    return ""


def sliced(choices):
    model = mlp(choices)
    model[0].weight = nn.Parameter(torch.randn(choices["width"], 9)[:, :4])
    return model


class WeightsTest(unittest.TestCase):
    def test_a_slice_is_corrected_and_the_check_would_name_it(self):
        self.assertEqual(prepared(sliced), "")
        with mock.patch.object(factory, "_has_gaps", lambda weight: False):
            self.assertRegex(prepared(sliced), "moves 0.weight in another way")

    def test_weights_that_nothing_trains_are_refused_unless_they_are_frozen(self):
        centre, scale = nn.Linear(1, 3), torch.ones(5, requires_grad=True)

        def outer(model, batch):
            return loss(model, batch) + centre(batch[1]).mean() + scale.mean()

        self.assertRegex(refusal(loss=outer), r"3 trainable weights outside .* \[3, 1\], \[3\], \[5\]")
        self.assertRegex(refusal(optimizer=lambda own: torch.optim.SGD(own[1:], 0.1)), "lacks 0.weight, which")
        with self.assertRaisesRegex(actornas.ConfigurationError, "3 trainable weights outside"):
            shrink_case.prepare(mlp({"width": 8}), outer, (X, Y))
        centre.requires_grad_(False)
        scale.requires_grad_(False)
        self.assertEqual(prepared(loss=outer), "")

    def test_layers_in_a_plain_list_are_refused_also_if_your_design_has_none(self):
        def listing(choices):
            model = mlp(choices)
            model.further = [nn.Linear(1, 1) for _ in range(choices["depth"])]
            return model

        self.assertRegex(refusal(listing, space={"width": [4, 8], "depth": [0, 1]}), "ModuleList")

    def test_state_that_no_file_keeps_is_refused_if_it_changes_the_outputs(self):
        class Counting(nn.Sequential):
            def __init__(self, choices, shift):
                super().__init__(*mlp(choices))
                self.steps, self.shift = 0, shift

            def forward(self, x):
                self.steps += self.training
                return super().forward(x) + self.shift * self.steps

        self.assertRegex(refusal(functools.partial(Counting, shift=1e-4)), "changes steps, .*register_buffer")
        self.assertEqual(prepared(functools.partial(Counting, shift=0)), "")

    def test_weights_of_16_bits_train_like_those_of_32_and_continue_exactly(self):
        def learner(dtype):
            torch.manual_seed(0)
            functions = (lambda own: torch.optim.AdamW(own, 1e-4, fused=True)), lambda model, _, x: model(x).mean()
            recipe = Recipe(list, *functions, None, dict, None, 8, 8, 0, None, device=X.device, has_masters=True)
            return TorchLearner(recipe, nn.Linear(4, 1).bfloat16().to(dtype), print)

        def trained(own, steps):
            for _ in range(steps):
                own.train({}, 1e-3 * X[:8].abs().to(own.weights["weight"].dtype), 1.0)
            return torch.frombuffer(bytearray(own.read("weight")), dtype=torch.float32)

        expected = trained(learner(torch.float32), 60)
        for dtype in torch.float16, torch.bfloat16:
            first, second = learner(dtype), learner(dtype)
            trained(first, 30)
            for name in first.blocks():
                second.write(name, bytearray(first.read(name)))

            self.assertEqual(trained(first, 30).tolist(), trained(second, 30).tolist())
            torch.testing.assert_close(trained(first, 0), expected, rtol=0, atol=1e-4)
            self.assertTrue(torch.equal(first.weights["weight"][0], trained(first, 0).to(dtype)))

    def test_a_loss_that_needs_the_gradient_of_its_input_gets_advice_that_works(self):
        def slope(model, batch):
            x = batch[0].requires_grad_()
            return torch.autograd.grad(model(x).sum(), x, create_graph=True)[0].square().mean()

        self.assertRaisesRegex(actornas.ConfigurationError, "torch.enable_grad", prepared, loss=slope)
        self.assertEqual(prepared(loss=torch.enable_grad()(slope)), "")


class DataTest(unittest.TestCase):
    def with_gaps(self, rows):
        x = -X
        x[rows, 2] = torch.nan
        return x, Y

    def test_missing_values_are_refused_or_named_unless_the_model_accepts_them(self):
        many = DataLoader(TensorDataset(*self.with_gaps(slice(7, None, 100))), 64)

        self.assertRaisesRegex(actornas.ConfigurationError, "train has NaN .* in row 7,", prepared, train=many)
        self.assertRaisesRegex(actornas.ConfigurationError, "valid .* row 899", prepared, valid=self.with_gaps(899))
        self.assertRegex(prepared(train=self.with_gaps(5), batch_size=8), "row 5,.* skips these batches")
        self.assertRegex(prepared(test=self.with_gaps(5)), "test has NaN")
        self.assertEqual(prepared(train=many, loss=lambda model, own: loss(model, (own[0].nan_to_num(), own[1]))), "")

    def test_a_given_batch_without_a_loss_is_refused(self):
        def masked(model, batch):
            return (model(batch[0]) - batch[1].nan_to_num())[~batch[1].isnan()].square().mean()

        targets = Y[700:].clone()
        targets[:70] = torch.nan

        self.assertRegex(refusal(loss=masked, valid=(X[700:], targets)), "^The loss is not finite .* row 0, .*shuffle")

    def test_a_loader_that_changes_its_batches_itself_is_refused(self):
        class Scaled(DataLoader):
            def __iter__(self):
                return ((2 * x, y) for x, y in super().__iter__())

        self.assertRegex(refusal(valid=Scaled(TensorDataset(X[700:], Y[700:]), 50)), "valid is a Scaled whose own")


class DecisionsTest(unittest.TestCase):
    def test_only_the_decisions_without_any_effect_are_refused(self):
        class Net(nn.Sequential):
            def __init__(self, choices):
                super().__init__(*mlp(choices), *[nn.Dropout(choices["rate_of_deep"])] * (choices["kind"] == "deep"))
                self.config = dict(choices)

            def forward(self, x):
                return super().forward(getattr(torch, self.config["input"])(x))

        space = {"width": [4, 8], "kind": ["flat", "deep"], "rate_of_deep": [0.1, 0.2], "input": ["sin", "tanh"]}
        space |= {"momentum": [0.0, 0.9], "epochs": {"min": 1, "max": 9}}

        said = refusal(Net, space=space, optimizer=lambda own, choices: torch.optim.SGD(own, 0.1, choices["momentum"]))

        self.assertRegex(said, "^Nothing reads the decision epochs:")

    def test_a_setting_of_the_training_under_another_name_is_refused_even_if_the_model_stores_it(self):
        def storing(choices):
            model = mlp(choices).append(nn.Dropout(choices["rate"]))
            model.lr = choices["lr"]
            return model

        space = {"width": [4], "rate": [0.1, 0.5], "lr": [0.1, 0.01]}

        self.assertRegex(refusal(storing, space=space), "decision lr: .*name it learning_rate")

    def test_a_choice_that_nothing_calls_is_refused(self):
        model = mlp({"width": 4})
        model[1] = LayerChoice([nn.ReLU(), nn.Tanh()])
        model[0].forgotten = LayerChoice([nn.ReLU(), nn.Tanh()])

        self.assertRegex(refusal(model), r"calls the choice 0\.forgotten,")


class MachineTest(unittest.TestCase):
    def test_the_memory_is_the_least_of_the_control_groups(self):
        with tempfile.TemporaryDirectory() as root:
            files = {"proc/self/cgroup": "0::/job/step\n", "sys/fs/cgroup/job/step/memory.max": "max\n"}
            for name, text in (files | {"sys/fs/cgroup/job/memory.max": "1000000\n"}).items():
                Path(root, name).parent.mkdir(parents=True, exist_ok=True)
                Path(root, name).write_text(text)

            self.assertEqual(screening.memory_of(X.device, Path(root)), 1e6)

    def test_the_attention_of_a_gpu_may_have_grouped_keys(self):
        query, key = (torch.empty(1, heads, 6, 8, device="meta", dtype=torch.float16) for heads in (4, 2))

        counted = flop_counter.flops(torch.ops.aten._scaled_dot_product_flash_attention, query, key, key)

        self.assertEqual(counted, 2 * 4 * 6 * 6 * (8 + 8))

    def test_a_large_model_is_searched_on_the_device_of_its_function(self):
        devices, move = [], nn.Module.to

        def build(choices):
            model = nn.Sequential(nn.Linear(4, 3000), getattr(nn, choices["kind"])(), nn.Linear(3000, 3000))
            return move(model, "cpu")

        with mock.patch(
            "actornas._job.checks.only_device", lambda model: devices.append(model[0].weight.device) or 1 / 0
        ):
            self.assertRaises(ZeroDivisionError, prepared, build, space={"kind": ["ReLU", "GELU"]})

        self.assertEqual(devices, [X.device])


class CallsTest(SearchCase):
    @slow
    def test_lazy_layers_shares_and_an_objective_in_settings_work(self):
        def lazy(choices):
            return nn.Sequential(nn.LazyLinear(choices["width"]), nn.LazyBatchNorm1d(), nn.ReLU(), nn.LazyLinear(1))

        def evaluate(model, batch):
            return {"error": F.l1_loss(model(batch[0]), batch[1])}

        settings = {"objectives": [{"name": "error", "goal": "min"}]}
        found = search(lazy, flops=[0.5, 0.25], latency=None, evaluate=evaluate, settings=settings)
        marked = LayerChoice([lazy({"width": 8}), lazy({"width": 4})])
        one = search(marked, parameters=0.9, strategy="random")

        self.assertEqual([(own.bound, own.choices) for own in found], [(0.5, {"width": 8}), (0.25, {"width": 4})])
        self.assertEqual((found.original["flops"], found[0].method), (80, found[0].origin))
        self.assertEqual(one.choices, {"model": 1})
        for result, restored in (
            (found[1], actornas.restore(found.folder, lazy, bound=0.25)),
            (one, actornas.restore(one.folder, marked)),
        ):
            self.assertAlmostEqual(loss(restored, (X[700:], Y[700:])).item(), result.numbers["loss"], places=5)

    def test_a_baseline_model_that_overtakes_the_winner_is_the_result(self):
        def late(model, batch):
            """The narrow model leads in all comparisons, and the wide one after its last step."""
            is_wide = model[0].out_features == 16
            steps = model[3].num_batches_tracked
            return (
                loss(model, batch) if model.training else torch.tensor(1.0 + is_wide * (1 - 1.5 * (int(steps) == 60)))
            )

        def counting(choices):
            return mlp(choices).append(nn.BatchNorm1d(1))

        found = search(counting, space={"width": [16, 4]}, loss=late, minibatches=60)

        self.assertEqual((found.origin, found.choices, found.numbers["loss"]), ("baseline model", {"width": 16}, 0.5))
        for model in found.load(), actornas.restore(found.folder, counting), actornas.restore(found.path, counting):
            self.assertEqual(late(model, None), 0.5)

    def interrupted(self, is_counted, last, **arguments):
        """Sends Ctrl-C at one of the counted steps. Returns the run, and the call."""
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        steps = itertools.count(1)

        def stopping(model, batch):
            if model.training and is_counted(model) and next(steps) == last:
                os.kill(os.getpid(), signal.SIGINT)
            return loss(model, batch)

        self.assertRaises(KeyboardInterrupt, call := functools.partial(search, loss=stopping, **arguments))
        return *Path("runs").glob("*/"), call

    def test_a_stop_while_the_baseline_model_trains_leaves_the_finished_model(self):
        run, _ = self.interrupted(lambda own: own[0].out_features == 2, 900, space={"width": [2, 64]}, minibatches=1000)

        with self.assertWarnsRegex(UserWarning, "1,000 of 1,000 minibatches"):
            self.assertLess(loss(actornas.restore(run, mlp), (X[700:], Y[700:])), 0.1)

    @slow
    def test_a_call_with_a_share_of_latency_continues(self):
        run, call = self.interrupted(bool, 150, space={"width": [50_000, 16, 8]}, minibatches=200, latency=0.3)

        with listening():
            self.assertEqual(call().folder.name, run.name)

    def test_shrink_takes_numbers_and_restore_refuses_a_changed_class(self):
        model = shrink_case.trained()
        most = sum(one.numel() for one in model.parameters()) // 2

        result = shrink_case.shrink(model, parameters=[most, most // 2], minibatches=10)

        self.assertEqual(
            [one.numbers["parameters"] <= bound for one, bound in zip(result, [most, most // 2])], [True] * 2
        )
        self.assertAlmostEqual(result[0].bound, 0.5, places=3)
        self.assertEqual((result.baseline.numbers, result[0].origin), (result.original, result[0].method))
        with listening() as said:
            restored = actornas.restore(result.folder, model, bound=most // 2)
        self.assertEqual(
            (sum(one.numel() for one in restored.parameters()), said), (result[1].numbers["parameters"], [])
        )
        model[1][2] = model[2][2] = nn.Tanh()
        with self.assertRaisesRegex(actornas.ConfigurationError, "no longer builds the model that was trained"):
            actornas.restore(result.folder, model, bound=most)
        self.assertRaisesRegex(
            actornas.ConfigurationError, "For a share, pass flops=0.5", shrink_case.shrink, model, flops=5
        )
        self.assertRaisesRegex(
            actornas.ConfigurationError, "latency_ms is .* the model has", shrink_case.shrink, model, latency_ms=1e4
        )
