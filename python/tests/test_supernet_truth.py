"""What a supernet reports, and PyTorch as people write it."""

import contextlib
import dataclasses
import os
import tempfile
import unittest
from unittest import mock

import actornas
import torch
from actornas._supernet.torch_tensors import worker_device
from test_supernet_torch import X, exported, loss, worker
from torch import nn, optim
from torch.nn import functional as F
from torch.utils._python_dispatch import TorchDispatchMode
from torch.utils.data import (
    DataLoader,
    Dataset,
    Subset,
    SubsetRandomSampler,
    TensorDataset,
    WeightedRandomSampler,
)


def honest(**changes):
    return worker(**{"valid": (X + 0.5,), **changes})


def doubts(program, **choices):
    return " ".join(program.ask("evaluate", choices=choices, batch=0).get("doubts", []))


def export(program, **choices):
    with tempfile.TemporaryDirectory() as folder:
        return program.ask("export", choices=choices, folder=folder)


class Wide(nn.Module):
    def __init__(self):
        super().__init__()
        self.layer, self.scale = nn.Linear(4, 4), 1

    def forward(self, x, choices):
        return self.scale * self.layer(x)[:, : choices.get("width", 2)]


def narrow(model, choices, with_bias=True):
    small = nn.Linear(4, 2)
    small.load_state_dict({"weight": model.layer.weight[:2], "bias": model.layer.bias[:2] + (0 if with_bias else 9)})
    return small


class SavedModelTest(unittest.TestCase):
    def test_a_right_extract_has_the_numbers_of_the_supernet_and_no_doubt(self):
        for model in Wide, lambda: torch.compile(Wide(), backend="eager"):
            program = honest(model=model, extract=narrow)
            program.train(0, 1)
            answer = export(program)
            self.assertAlmostEqual(answer["saved"]["loss"], program.evaluate()["loss"], places=5)
            self.assertNotIn("doubts", answer)

    def test_an_extract_that_changes_the_model_is_refused_before_the_first_step_unless_that_is_meant(self):
        changes = {"model": Wide, "extract": lambda *given: narrow(*given, False), "test": (X + 1,)}
        self.assertRaisesRegex(
            ValueError, "differs from the supernet in loss.*evaluate_saved", honest(**changes).train, 0
        )
        program = honest(**changes, evaluate_saved=lambda saved, batch: {"loss": saved(batch[0]).square().mean()})
        self.assertIn("differs from the supernet in loss", program.train(0)["doubts"][0])
        saved = nn.Linear(4, 2)
        saved.load_state_dict(exported(program))
        answer = export(program)
        self.assertAlmostEqual(answer["saved"]["loss"], saved(X + 0.5).square().mean().item(), places=3)
        self.assertAlmostEqual(answer["numbers"]["test_loss"], saved(X + 1).square().mean().item(), places=3)

    def test_an_extract_that_decides_one_row_otherwise_ends_no_search(self):
        def evaluate(model, choices, batch):
            scores = model(batch[0], choices)[:, 0]
            return {"accuracy": (scores >= model.layer(batch[0])[:, 0].median()).float().mean()}

        def rounded(model, choices):
            small = narrow(model, choices)
            small.bias.data -= 1e-4
            return small

        self.assertIn("differs from the supernet", doubts(honest(model=Wide, extract=rounded, evaluate=evaluate)))

    def test_an_extract_that_fails_ends_the_first_request(self):
        with self.assertRaises(ZeroDivisionError):
            honest(extract=lambda *_: 1 / 0).train(0)

    def test_a_frozen_part_that_all_models_share_can_be_exported(self):
        backbone = nn.Linear(4, 4).requires_grad_(False)

        def build():
            model = Wide()
            model.backbone = backbone
            return model

        torch.testing.assert_close(exported(honest(model=build))["backbone.bias"], backbone.bias)

    def test_state_outside_the_file_fails_the_export(self):
        def counting(model, choices, batch):
            model.scale += 1
            return loss(model, choices, batch)

        program = honest(model=Wide, loss=counting)
        program.train(0)
        self.assertRaisesRegex(ValueError, "Keep all state", export, program)

    def test_a_saved_model_that_evaluate_does_not_call_needs_a_function_of_its_own(self):
        changes = {"model": Wide, "extract": narrow, "evaluate": lambda model, _, b: {"x": model.layer(b[0]).mean()}}
        self.assertRaisesRegex(ValueError, "Pass evaluate_saved", honest(**changes).train, 0)
        own = honest(**changes, evaluate_saved=lambda saved, _: {"x": saved.out_features})
        self.assertEqual(export(own)["saved"], {"x": 2})

    def test_weights_that_nothing_would_train_are_refused(self):
        outer = nn.Linear(4, 1)

        def hiding():
            model = Wide()
            model.further = [nn.Linear(3, 7)]
            return model

        def centred(model, choices, batch):
            return loss(model, choices, batch) + outer(batch[0]).mean()

        self.assertRaisesRegex(ValueError, r"2 trainable weights .* \[7, 3\], \[7\]", honest, model=hiding)
        self.assertRaisesRegex(ValueError, "requires_grad_", honest(model=Wide, loss=centred).train, 0)
        outer.requires_grad_(False)
        self.assertEqual(honest(model=Wide, loss=centred).train(0)["steps"], 1)

    def test_compiled_parts_are_saved_under_their_plain_names(self):
        def build():
            model = Wide()
            model.layer = torch.compile(model.layer, backend="eager")
            return torch.compile(model, backend="eager")

        self.assertEqual(set(exported(honest(model=build))), {"layer.weight", "layer.bias"})


class Chosen(nn.BatchNorm1d):
    def __init__(self, pick):
        super().__init__(4)
        self.pick = pick

    def forward(self, x, choices):
        mean, variance, weight = map(self.pick, (self.running_mean, self.running_var, self.weight))
        return F.batch_norm(x[:, [3, 1]], mean, variance, weight, None, self.training)


class StatisticsTest(unittest.TestCase):
    def test_statistics_reach_the_file_however_channels_are_chosen(self):
        keep = torch.tensor([3, 1])
        for pick in (
            lambda t: t[keep],
            lambda t: t[[3, 1]].clone(),
            lambda t: t.index_select(0, keep).contiguous(),
            lambda t: torch.gather(t[1:], 0, keep - 1),
            lambda t: t[torch.tensor([False, True, False, True])][[1, 0]],
        ):
            program = honest(model=lambda pick=pick: Chosen(pick))
            program.train(0)
            torch.testing.assert_close(exported(program)["running_mean"], X.mean(0) * torch.tensor([0, 1, 0, 1]))
            self.assertEqual(doubts(program), "")

    def test_pretrained_and_compiled_statistics_are_computed_without_any_training(self):
        for wrap in lambda model: model, lambda model: torch.compile(model, backend="eager"):
            program = honest(
                model=lambda wrap=wrap: wrap(nn.BatchNorm1d(4)),
                loss=lambda m, _, b: m(b[0]).mean(),
                evaluate=lambda m, _, b: {"x": m(b[0]).mean()},
            )
            torch.testing.assert_close(exported(program)["running_mean"], X.mean(0))

    def test_constant_and_frozen_buffers_need_no_evaluation_of_training_batches(self):
        def build(frozen):
            model = Wide()
            model.register_buffer("offset", torch.ones(4))
            model.norm = nn.BatchNorm1d(4).eval() if frozen else nn.Identity()
            return model

        def penalized(model, choices, batch):
            x = batch[0].requires_grad_()
            output = model(model.norm(x), choices).sum()
            return output + torch.autograd.grad(output, x, create_graph=True)[0].sum()

        for frozen in False, True:
            program = honest(
                model=lambda frozen=frozen: build(frozen),
                loss=penalized,
                valid=(X + 1, torch.ones(32)),
                evaluate=lambda _, __, batch: {"label": batch[1].mean()},
            )
            program.train(0)
            self.assertEqual(program.evaluate(), {"label": 1})

    def test_statistics_out_of_reach_are_named(self):
        class ByHand(nn.BatchNorm1d):
            def forward(self, x, choices):
                return super().forward(x) if self.training else x - self.running_mean

        for model in lambda: Chosen(lambda t: torch.stack([t[3], t[1]])), lambda: ByHand(4):
            program = honest(model=model)
            program.train(0)
            self.assertIn("out of reach", doubts(program))

    def test_a_trial_reads_a_few_numbers_from_the_device(self):
        reads = []

        class Reads(TorchDispatchMode):
            def __torch_dispatch__(self, function, types, args=(), kwargs=None):
                reads.append(function.__name__.split(".")[0] in ("_local_scalar_dense", "equal"))
                return function(*args, **(kwargs or {}))

        program = honest(
            model=lambda: nn.Sequential(*(nn.BatchNorm1d(4) for _ in range(30))),
            loss=lambda m, _, b: m(b[0]).mean(),
            evaluate=lambda m, _, b: {"x": m(b[0]).mean()},
        )
        program.train(0)
        tolist = torch.Tensor.tolist
        with Reads(), mock.patch.object(torch.Tensor, "tolist", lambda tensor: reads.append(True) or tolist(tensor)):
            program.evaluate(batch=0)
        self.assertIn(sum(reads), range(1, 10))


class Noisy(Dataset):
    def __len__(self):
        return len(X)

    def __getitem__(self, row):
        return X[row] + torch.rand(4), row


@dataclasses.dataclass(frozen=True)
class Pair:
    x: object
    row: object


def with_process(rows):
    return (*torch.utils.data.default_collate(rows), os.getpid())


class DataTest(unittest.TestCase):
    def seen(self, steps, **changes):
        batches = []

        def recording(model, choices, batch):
            batches.append(batch)
            return model.layer.bias.sum()

        honest(model=Wide, loss=recording, **changes).train(*steps)
        return batches

    def test_a_loader_keeps_its_sampler_and_its_batches_depend_only_on_the_step(self):
        def loader():
            return DataLoader(Noisy(), 4, sampler=SubsetRandomSampler(range(10), torch.Generator()))

        batches = self.seen(range(6), train=loader())
        first, second = (torch.cat([batch[1] for batch in batches[start : start + 3]]).tolist() for start in (0, 3))
        self.assertEqual((sorted(first), sorted(second)), (list(range(10)),) * 2)
        self.assertNotEqual(first, second)
        torch.testing.assert_close(self.seen([4], train=loader())[0], batches[4], rtol=0, atol=0)
        weighted = DataLoader(Noisy(), 4, sampler=WeightedRandomSampler([0] * 31 + [1], 8))
        self.assertEqual(self.seen([5], train=weighted)[0][1].tolist(), [31] * 4)

    def test_loading_processes_give_the_same_batches(self):
        here, there = (
            self.seen(range(3, 9), train=DataLoader(Noisy(), 8, True, collate_fn=with_process, **options))
            for options in ({}, {"num_workers": 2, "multiprocessing_context": "fork"})
        )
        torch.testing.assert_close([one[:2] for one in here], [one[:2] for one in there], rtol=0, atol=0)
        self.assertEqual(len({one[2] for one in there} - {os.getpid()}), 2)

    def test_another_batch_size_is_the_same_data(self):
        first, second = (honest(train=DataLoader(Noisy(), size)).description["facts"] for size in (4, 8))
        self.assertEqual(first, second)

    def test_a_validation_loader_counts_each_of_its_rows_once(self):
        valid = DataLoader(Noisy(), 4, sampler=range(22, 32))
        program = honest(model=Wide, valid=valid, evaluate=lambda _, __, batch: {"row": batch[1].double().mean()})
        self.assertAlmostEqual(program.evaluate()["row"], 26.5)

    def test_a_validation_loader_keeps_its_batches(self):
        def spread(model, choices, batch):
            return {"spread": batch[1].max() - batch[1].min()}

        program = honest(model=Wide, valid=DataLoader(Noisy(), 4), evaluate=spread)

        self.assertEqual((program.evaluate(), program.evaluate(batch=3)), ({"spread": 3},) * 2)

    def test_a_loader_is_refused_if_its_own_iteration_changes_any_batch(self):
        def loader(change, shuffle=False):
            class Own(DataLoader):
                def __iter__(self):
                    return (change(batch) for batch in super().__iter__())

            return Own(Noisy(), 2, shuffle)

        moving = loader(lambda batch: tuple(part.to("cpu") for part in batch), shuffle=True)
        late = loader(lambda batch: (batch[0] + (batch[1][0] > 28), batch[1]))

        self.assertEqual(honest(model=Wide, train=moving, valid=moving).train(0)["steps"], 1)
        self.assertRaisesRegex(ValueError, "valid is a Own whose own __iter__", honest, valid=late)

    def test_dicts_and_dataclasses_are_data_and_batches(self):
        (expected,) = self.seen([1], train=(X, torch.arange(32)))
        (mapping,) = self.seen([1], train={"x": X, "row": torch.arange(32)})
        torch.testing.assert_close(tuple(mapping.values()), expected)
        for data in Pair(X.numpy(), torch.arange(32)), [Pair(x, row) for row, x in enumerate(X)]:
            (pair,) = self.seen([1], train=data)
            torch.testing.assert_close((pair.x, pair.row), expected)

    def test_rows_that_are_also_training_rows_are_refused(self):
        data, large = Noisy(), torch.arange(400_000.0)
        loaders = [DataLoader(data, 4, sampler=rows) for rows in (range(20), range(20, 32), range(16, 32))]
        table, measured = TensorDataset(torch.cat([X, X[:8]])), torch.randn(500, 4)
        for place, (train, valid, is_refused) in enumerate(
            [
                (X, X[-5:].clone(), True),
                (X[:20], X[20:], False),
                (torch.arange(99) % 7, torch.arange(30) % 7, False),
                (list(X), X.numpy(), True),
                (torch.cat([measured, measured]), measured[:100], True),
                (large, large[200_000:200_100], True),
                (large[:300_000], torch.cat([large[:5], large[-995:]]), False),
                (Subset(table, range(32)), DataLoader(Subset(table, range(32, 40)), 4), True),
                (data, data, True),
                (Subset(data, range(20)), Subset(data, range(18, 32)), True),
                (Subset(data, range(20)), Subset(data, range(20, 32)), False),
                (loaders[0], loaders[1], False),
                (loaders[0], loaders[2], True),
            ]
        ):
            refusal = self.assertRaisesRegex(ValueError, "rows of valid are also in train")
            with self.subTest(place), refusal if is_refused else contextlib.nullcontext():
                worker(model=Wide, train=train, valid=valid, checks_rows=True)
        self.assertRaisesRegex(ValueError, "32 of the 32 rows of test", honest, test=(X,), checks_rows=True)


class SparseTest(unittest.TestCase):
    @staticmethod
    def program(sparse, optimizer):
        return honest(
            model=lambda: nn.Sequential(nn.Embedding(9, 2, sparse=sparse), nn.Linear(2, 1)),
            optimizer=optimizer,
            loss=lambda model, *_: model(torch.tensor([1, 1, 2])).square().sum(),
            evaluate=lambda *_: {"x": 1},
            max_gradient_norm=0.1,
        )

    def test_sparse_gradients_are_clipped_like_dense_ones(self):
        sparse, dense = (self.program(kind, lambda p: optim.SGD(p, 0.5, 0.9)) for kind in (True, False))
        for program in sparse, dense:
            program.train(0, 1, 2)
        torch.testing.assert_close(exported(sparse), exported(dense))

    def test_sparse_momentum_and_several_optimizers_survive_a_restart(self):
        for optimizer in lambda p: optim.SGD(p, 0.5, 0.9), lambda p: [optim.SparseAdam(p[:1]), optim.Adam(p[1:])]:
            first, second = self.program(True, optimizer), self.program(True, optimizer)
            first.train(0, 1)
            self.assertLessEqual({"0.weight", "1.weight", "optimizer:0.weight", "optimizer:1.weight"}, set(first.sent))
            second.give(first.store)
            for program in first, second:
                program.train(2, 3)
            self.assertEqual(first.store, second.store)


class FlopsTest(unittest.TestCase):
    def test_products_convolutions_attention_and_recurrent_layers_count(self):
        x = torch.ones(1, 5, 8)
        self.assertEqual(actornas.flops(nn.Linear(8, 3), x), 2 * 5 * 8 * 3)
        self.assertEqual(actornas.flops(nn.Conv1d(5, 10, 3, groups=5), x), 2 * 10 * 3 * 6)
        self.assertEqual(actornas.flops(nn.LSTM(8, 4, batch_first=True), x), 2 * 5 * 16 * (8 + 4))
        layer = nn.TransformerEncoderLayer(8, 2, 16, batch_first=True).eval()
        self.assertEqual(actornas.flops(layer, src=x), 2 * 5 * (4 * 8 * 8 + 2 * 8 * 16 + 2 * 5 * 8))

    def test_slices_of_parameters_count(self):
        layer, rows = nn.Linear(8, 3), nn.Parameter(torch.ones(9, 8))
        self.assertEqual(actornas.flops(lambda: layer(rows[:2])), 2 * 2 * 8 * 3)

    def test_mps_is_used_if_it_exists(self):
        with mock.patch.dict(os.environ, NAS_DEVICE="mps"):
            with mock.patch("torch.backends.mps.is_available", lambda: True):
                self.assertEqual(worker_device().type, "mps")
            with mock.patch("torch.backends.mps.is_available", lambda: False):
                self.assertRaisesRegex(RuntimeError, "finds no Apple GPU", worker_device)
