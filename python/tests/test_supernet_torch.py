"""A supernet in PyTorch."""

import copy
import functools
import math
import random
import tempfile
import unittest
import weakref

import actornas
import torch
from actornas._supernet.torch_loader import LoaderSplit
from safetensors.torch import load_file
from supernet_worker import Worker
from torch import nn, optim
from torch.nn import functional as F
from torch.utils.data import DataLoader, Subset, TensorDataset

torch.set_num_threads(1)
X = torch.randn(32, 4, generator=torch.Generator().manual_seed(1)) + 3


class Net(nn.Module):
    """Has every awkward kind of tensor."""

    def __init__(self):
        super().__init__()
        self.first, self.tied, self.optional = (nn.Linear(4, 4) for _ in range(3))
        self.tied.weight = self.first.weight
        self.norm = nn.BatchNorm1d(4)
        self.table = nn.Embedding(2, 4, max_norm=0.1)
        self.scalar = nn.Parameter(torch.tensor(1.0))
        self.empty = nn.Parameter(torch.empty(0, 3))
        self.transposed = nn.Parameter(torch.randn(4, 4).t())
        self.frozen = nn.Parameter(torch.tensor([-math.inf]), requires_grad=False)
        self.register_buffer("mask", torch.full((3, 3), -math.inf).triu(1))
        self.register_buffer("flags", torch.tensor([True, False, True]))
        self.register_buffer("positions", torch.arange(3).expand(2, 3))
        self.register_buffer("calls", torch.tensor(2**60))

    def forward(self, x, choices):
        self.calls = self.calls + 1
        x = self.norm(self.first(x.to(self.scalar.dtype) * choices.get("scale", 1)))
        x = self.tied(F.dropout(x, 0.3, self.training)) @ self.transposed * self.scalar + self.table(torch.tensor(0))
        return self.optional(x) if choices.get("deep") else x


class Counting(optim.SGD):
    """Keeps state outside the parameters, as some optimizers of other libraries do."""

    def step(self, closure):
        group = self.param_groups[0]
        group["k"] = group.get("k", 0) + 1
        self.state["total"] = self.state.get("total", 0) + 1
        group["lr"] /= group["k"] + self.state["total"]
        return super().step(closure)


def loss(model, choices, batch):
    return model(batch[0], choices).square().mean()


def step(model, choices, batch, optimizer):
    def closure():
        optimizer.zero_grad()
        value = loss(model, choices, batch)
        value.backward()
        return value

    return optimizer.step(closure)


def worker(**changes):
    return Worker(
        **{
            "model": Net,
            "optimizer": optim.Adam,
            "loss": None if "step" in changes else loss,
            "evaluate": lambda *arguments: {"loss": loss(*arguments)},
            "train": (X,),
            "valid": (X,),
            "batch_size": 8,
            **changes,
        }
    )


def exported(program, **choices):
    with tempfile.TemporaryDirectory() as folder:
        program.ask("export", choices=choices, folder=folder)
        return load_file(folder + "/weights.safetensors")


class TrainingTest(unittest.TestCase):
    def test_training_equals_a_plain_loop_with_groups_rate_and_clipping(self):
        def grouped(named, rate):
            others = [parameter for name, parameter in named.items() if name != "scalar"]
            return optim.AdamW([{"params": others}, {"params": [named["scalar"]], "lr": 0.1 * rate}], 0.01 * rate)

        program = worker(optimizer=lambda p: grouped(p.named, 1), max_gradient_norm=0.1, calibration_batches=0)
        actornas.seed_all(1)
        model = Net()
        optimizer = grouped(dict(model.named_parameters()), 0.5)
        for i in range(6):
            program.train(i, rate=0.5, deep=i % 2)
            program.evaluate()
            actornas.seed_all(1, i)
            optimizer.zero_grad()
            loss(model, {"deep": i % 2}, (X[actornas.rows(1, i, 32, 8)],)).backward()
            nn.utils.clip_grad_norm_([p for group in optimizer.param_groups for p in group["params"]], 0.1)
            optimizer.step()
        loaded = Net()
        loaded.positions = loaded.positions.clone()
        loaded.load_state_dict(exported(program))
        torch.testing.assert_close(loaded.state_dict(), model.state_dict(), rtol=0, atol=0)

    def assert_restart_changes_nothing(self, **changes):
        first, second = worker(**changes), worker(**changes)
        first.train(0, 1, 2)
        first.evaluate()
        second.give(first.store)
        for program in first, second:
            self.assertEqual(program.train(3, 4, 5, deep=True)["dropped"], 0)
        self.assertEqual(first.store, second.store)

    def test_each_optimizer_survives_a_restart(self):
        for kind in (
            optim.Adadelta,
            optim.Adafactor,
            optim.Adagrad,
            optim.Adamax,
            optim.ASGD,
            optim.NAdam,
            optim.RAdam,
            optim.RMSprop,
            optim.Rprop,
            Counting,
            functools.partial(optim.Adam, fused=True, amsgrad=True),
            functools.partial(optim.Adam, lr=torch.tensor(0.01)),
            lambda parameters: optim.LBFGS([p for p in parameters if p.is_contiguous()], 0.01, max_iter=3),
        ):
            with self.subTest(kind):
                self.assert_restart_changes_nothing(optimizer=kind, step=step)

    def test_each_precision_survives_a_restart(self):
        for dtype in torch.float16, torch.bfloat16, torch.float64:
            with self.subTest(dtype):
                self.assert_restart_changes_nothing(
                    model=lambda dtype=dtype: Net().to(dtype), optimizer=lambda p: optim.SGD(p, 0.01, 0.9)
                )

    def test_sparse_gradients_survive_a_restart(self):
        self.assert_restart_changes_nothing(
            model=lambda: nn.Embedding(9, 2, sparse=True),
            optimizer=optim.SparseAdam,
            loss=lambda model, *_: model(torch.tensor([1, 1, 2])).sum(),
            evaluate=lambda *_: {"x": 1},
        )

    def test_unused_and_tied_blocks_are_not_sent(self):
        program = worker()
        program.train(0, deep=True)
        program.train(1)
        self.assertIn("optimizer:first.weight", program.sent)
        self.assertFalse({"optional.bias", "optimizer:optional.bias", "tied.weight", "mask"} & set(program.sent))
        self.assertFalse({"frozen", "empty", "mask"} & set(program.description["weights"]))

    def test_an_edit_through_data_is_sent(self):
        program = worker(step=lambda model, *_: model.scalar.data.add_(1))
        program.train(0)
        self.assertEqual(program.sent, ["scalar"])

    def test_a_step_that_is_not_finite_leaves_no_trace(self):
        def steep(model, choices, batch):
            return loss(model, {}, batch) + (model.scalar - 1).sqrt()

        def own(model, choices, batch, optimizer):
            steep(model, choices, batch).backward()
            optimizer.step()
            return 1

        for changes in {}, {"loss": steep}, {"loss": steep, "max_gradient_norm": 1}, {"step": own}:
            program = worker(**changes)
            self.assertEqual(program.train(0, scale=math.inf)["dropped"], 1)
            self.assertEqual(program.sent, [])

    def test_a_loss_that_is_not_finite_is_dropped_even_if_its_backward_pass_raises(self):
        program = worker()
        with torch.autograd.set_detect_anomaly(True), self.assertWarnsRegex(UserWarning, "Error detected"):
            self.assertEqual(program.train(0, scale=math.inf)["dropped"], 1)
        self.assertEqual(program.sent, [])

    def test_a_trained_model_is_freed_before_the_next_is_built(self):
        alive, counts = weakref.WeakSet(), []

        def build():
            counts.append(len(alive))
            model = Net()
            model.cycle = [model]
            alive.add(model)
            return model

        program = worker(model=build)
        program.train(0)
        program.ask("reset", seed=2)
        self.assertEqual(counts[-1], 0)

    def test_a_reset_undoes_the_training_of_tensors_that_outlive_the_model(self):
        vectors, backbone = X.numpy().copy(), nn.BatchNorm1d(4).requires_grad_(False)
        program = worker(
            model=lambda: nn.Sequential(nn.Embedding.from_pretrained(torch.from_numpy(vectors), False), backbone),
            loss=lambda model, *_: model(torch.arange(9))[0].sum(),
        )
        untrained = dict(program.store)
        for _ in range(2):
            program.train(0)
            program.store.clear()
            program.ask("reset", seed=1)
            program.ask("dump")
            self.assertEqual(program.store, untrained)

    def test_a_scheduler_is_rejected(self):
        def warming(parameters):
            return optim.lr_scheduler.LambdaLR(optim.Adam(parameters), lambda step: step / 100).optimizer

        with self.assertRaisesRegex(ValueError, "has a scheduler"):
            worker(optimizer=warming).train(0)

    def test_a_finalist_keeps_a_constant_that_the_seed_does_not_determine(self):
        def build(value):
            model = Net()
            model.scalar.requires_grad_(False).fill_(value)
            return model

        first, second = worker(model=lambda: build(1)), worker(model=lambda: build(2))
        first.ask("reset", seed=1)
        first.train(0)
        self.assertNotIn("optional.bias", first.sent)
        second.give({name: first.store[name] for name in first.sent})
        self.assertEqual(second.evaluate(), first.evaluate())

    def test_facts_ignore_augmentation_that_spares_some_rows(self):
        class Flipped(TensorDataset):
            source = random.Random(1)

            def __getitem__(self, row):
                return -X[row] if self.source.random() < 0.03 else X[row], row

        for collate in None, list, lambda rows: tuple(zip(*rows)):
            with self.subTest(collate):
                facts = {worker(train=Flipped(X), collate=collate).description["facts"]["train data"] for _ in range(9)}
                self.assertEqual(len(facts), 1)

    def test_all_forms_of_data_give_the_same_batches(self):
        expected = worker().train(0, 9)
        for data in TensorDataset(X), Subset(TensorDataset(X), range(32)), (X.numpy(),), [{0: x} for x in X]:
            self.assertEqual(worker(train=data).train(0, 9), expected)
        self.assertEqual(worker(train=list(X), valid=X, collate=lambda r: [torch.stack(r)]).train(0, 9), expected)

    def test_facts_notice_buffers_and_the_optimizer_but_not_augmentation(self):
        class Noisy(TensorDataset):
            source = torch.Generator()

            def __getitem__(self, row):
                return X[row] + torch.rand(4, generator=self.source), row

        def other():
            model = Net()
            model.mask = torch.zeros(9)
            return model

        self.assertEqual(worker(train=Noisy(X)).description, worker(train=Noisy(X)).description)
        for change in {"model": other}, {"optimizer": optim.SGD}:
            self.assertNotEqual(worker(**change).description, worker().description)

    def test_an_architecture_without_weights_takes_steps_that_change_nothing(self):
        def optional(model, choices, batch):
            return (model(batch[0]) if choices["layer"] else batch[0]).square().mean()

        def own_step(model, choices, batch, optimizer):
            (value := optional(model, choices, batch)).backward()
            optimizer.step()
            return value.item()

        for change in {"loss": optional}, {"loss": None, "step": own_step}:
            program = worker(model=lambda: nn.Linear(4, 4), **change)
            self.assertEqual((program.train(0, layer=False)["dropped"], program.sent), (0, []))
            program.train(1, layer=True)
            self.assertIn("weight", program.sent)

    def test_a_last_batch_of_one_row_trains_with_rows_of_the_batch_before(self):
        rows = torch.arange(9)
        train, valid = (LoaderSplit(name, DataLoader(rows, 4)) for name in ("train", "valid"))

        self.assertEqual([train.rows_of(0, step, 4) for step in (1, 2)], [[4, 5, 6, 7], [5, 6, 7, 8]])
        self.assertEqual(valid.in_order(4)[-1], [8])
        self.assertEqual(LoaderSplit("train", DataLoader(rows, 1)).rows_of(0, 8, 1), [8])

    def test_mistakes_are_explained(self):
        net = Net()
        for message, change in {
            "model is an instance of Net": {"model": net},
            "new weights at each call": {"model": lambda: net},
            "weight is lazy": {"model": lambda: nn.LazyLinear(2)},
            "no trainable parameters": {"model": nn.ReLU},
            "optimizer is missing": {"optimizer": None},
            "optimizer is an instance": {"optimizer": optim.SGD(net.parameters())},
            "outside the model": {"optimizer": lambda _: optim.SGD(net.parameters())},
            "loss is an instance": {"loss": nn.MSELoss()},
            "yields no batch": {"train": DataLoader(X, 33, drop_last=True)},
            "return statement missing": {"loss": lambda *_: None},
            "has no gradient": {"loss": lambda *arguments: loss(*arguments).item()},
            "without .item": {"loss": lambda *arguments: loss(*arguments).detach()},
            "or torch.no_grad": {"loss": torch.no_grad()(loss)},
            "changed the weight scalar": {"evaluate": lambda model, *_: {"x": model.scalar.add_(1)}},
            "changed the weight transposed": {"evaluate": lambda m, *_: {"x": m.transposed.data[0, 1].zero_()}},
            "changed the weight frozen": {"evaluate": lambda model, *_: {"x": model.frozen.zero_()}},
            "copy of the statistics": {"evaluate": lambda model, *rest: {"x": loss(copy.deepcopy(model), *rest)}},
            "extract returned None": {"extract": lambda *_: None},
            "mask was .* is now": {"step": lambda model, *_: setattr(model, "mask", torch.ones(1)) or 0},
        }.items():
            with self.subTest(message), self.assertRaisesRegex(Exception, message):
                program = worker(**change)
                program.train(0)
                exported(program)


class Sliced(nn.BatchNorm1d):
    def forward(self, x):
        return F.batch_norm(x[:, :2], self.running_mean[:2], self.running_var[:2], None, None, self.training, 0.1)


class Norms(nn.Module):
    def __init__(self):
        super().__init__()
        self.plain, self.borrowed, self.sliced = nn.BatchNorm1d(4), nn.BatchNorm1d(4), Sliced(4)
        self.frozen = nn.BatchNorm1d(4).eval()

    def forward(self, x, choices):
        x = F.dropout(x * choices["scale"], 0.5, self.training)
        mean, variance = self.borrowed.running_mean[:3], self.borrowed.running_var[:3]
        borrowed = F.batch_norm(x[:, :3], mean, variance, training=self.training)
        return torch.cat([self.plain(x), self.sliced(x), self.frozen(x), borrowed], 1)


class BatchNormTest(unittest.TestCase):
    def setUp(self):
        def evaluate(model, choices, batch):
            model.eval()(torch.zeros(1, 4), choices)
            return {"mean": model(batch[0], choices)[:, :6].mean()}

        self.program = worker(model=Norms, evaluate=evaluate)
        self.program.train(0, 1, rate=0, scale=1)

    def test_an_architecture_gets_its_own_statistics_unless_they_are_frozen(self):
        self.assertAlmostEqual(self.program.evaluate(scale=10)["mean"], 0, places=4)
        weights = exported(self.program, scale=10)
        for name, width in ("plain", 4), ("borrowed", 3), ("sliced", 2):
            torch.testing.assert_close(weights[f"{name}.running_mean"][:width], 10 * X.mean(0)[:width])
        self.assertEqual(weights["frozen.running_mean"].tolist(), [0] * 4)

    def test_a_copy_beside_the_model_and_another_network_are_allowed(self):
        for evaluate in (
            lambda model, *rest: {"x": loss(copy.deepcopy(model), *rest) + loss(model, *rest)},
            lambda *_: {"x": nn.BatchNorm1d(4).eval()(X).mean()},
        ):
            program = worker(evaluate=evaluate)
            program.train(0)
            self.assertGreater(program.evaluate()["x"], 0)

    def test_data_that_is_sorted_by_class_suits_a_norm_without_statistics(self):
        signs = torch.tensor([[-1.0]] * 64 + [[1.0]] * 64)
        program = worker(
            model=lambda: nn.BatchNorm1d(1, track_running_stats=False),
            evaluate=lambda model, choices, x: {"accuracy": ((model(x) > 0) == (x > 0)).float().mean()},
            valid=signs,
            eval_batch_size=32,
        )
        self.assertEqual(program.evaluate(), {"accuracy": 1})

    def test_the_shared_statistics_are_restored(self):
        self.program.evaluate(scale=10)
        self.program.train()
        self.assertEqual(self.program.sent, [])
        self.program.train(2, scale=1)
        self.assertIn("plain.running_mean", self.program.sent)
        self.assertNotIn("frozen.running_mean", self.program.sent)
