"""Checks SOAP, the weight decay and the average of a model that trains alone."""

import functools
import unittest
from unittest import mock

import torch
from actornas._choices import soap
from actornas._choices.job import Job
from actornas._choices.preparation import Preparation
from actornas._job.task import Data, Task, optimizer
from actornas.nn import LayerChoice
from supernet_worker import Worker
from torch import nn
from torch.nn import functional as F

SOURCE = torch.Generator().manual_seed(0)
Y = torch.randn(256, 8, generator=SOURCE)
# The columns are almost alike, which no scaling of single weights can make up for.
X = 0.1 * Y + Y.mean(1, keepdim=True)


def job(model=None, x=X, y=0.1 * Y, rate=0.02):
    torch.manual_seed(0)
    model = model or nn.Sequential(LayerChoice([nn.Linear(8, 8), nn.Linear(8, 8)]))
    task = Task(lambda model, batch: F.mse_loss(model(batch[0]), batch[1]), None, None)
    data = Data({"train": (x, y), "valid": (x, y)}, 32, None)
    return Job(model, task, data, functools.partial(optimizer, rate=0.02), None, None, rate=rate)


class Finalist(Worker):
    def __init__(self, own):
        self.store, self.sent, self.messages = {}, [], []
        self.server = own.server(self)
        self.ask("reset", seed=1)
        self.ask("dump")

    def trained(self, steps, **keys):
        listed = [{"step": one, "rate": 1 - one / 100, "average": 0.5, "choices": {}} for one in steps]
        self.ask("train", steps=listed, rate=1, **keys)
        return self

    def tensor(self, name):
        return torch.frombuffer(bytearray(self.store[name]), dtype=torch.float32)

    def first(self, suffix):
        return next(name for name in self.store if name.endswith(suffix))


class OwnTrainingTest(unittest.TestCase):
    def test_soap_learns_from_correlated_inputs_much_faster_than_adamw(self):
        adamw, rotated = (Finalist(job()).trained(range(100), soap_size=size).evaluate()["loss"] for size in (0, 8))

        self.assertLess(rotated, adamw / 3)

    def test_another_process_continues_bit_for_bit(self):
        first, second = Finalist(job()).trained(range(25), soap_size=8), Finalist(job())
        second.give(first.store)

        self.assertEqual(*(one.trained(range(25, 60), soap_size=8).store for one in (first, second)))

    def test_the_users_optimizer_gets_neither_soap_nor_more_decay(self):
        plain = Finalist(job(rate=0)).trained(range(20))

        self.assertEqual(plain.store, Finalist(job(rate=0)).trained(range(20), soap_size=8, memorizes=True).store)

    def test_padding_stays_zero(self):
        model = nn.Sequential(LayerChoice([nn.Embedding(12, 8, padding_idx=3) for _ in range(2)]))
        one = Finalist(job(model, torch.arange(256) % 6)).trained(range(60), soap_size=12)

        self.assertEqual(one.tensor(one.first("weight")).view(12, 8)[3].tolist(), [0] * 8)

    def test_a_dead_unit_leaves_no_subnormal_numbers(self):
        weight, state = torch.zeros(2, 4), {}
        for step in range(1300):
            weight.grad = torch.ones(2, 4) * (step == 0)
            soap.step([weight], state, 0.01, 2)

        self.assertEqual([one["mean"].count_nonzero() for one in state.values()], [0])

    def test_only_the_matrices_of_a_model_that_memorizes_decay_faster(self):
        usual, strong = (Finalist(job()).trained([0], memorizes=flag) for flag in (False, True))
        weight, bias = usual.first("weight"), usual.first("bias")

        lost = (usual.tensor(weight) - strong.tensor(weight)).norm() / Finalist(job()).tensor(weight).norm()
        self.assertAlmostEqual(lost.item() + 0.02 * 0.05, 1 / 600, places=5)
        self.assertEqual(usual.store[bias], strong.store[bias])

    def test_a_validation_reads_the_average_and_training_goes_on_with_the_last_weights(self):
        short, long = (Finalist(job()).trained(range(steps)) for steps in (1, 2))
        weight, bias = ((short.tensor(name) + long.tensor(name)) / 2 for name in map(long.first, ("weight", "bias")))

        loss = long.ask("evaluate", choices={}, averaged=True)["numbers"]["loss"]

        self.assertAlmostEqual(loss, F.mse_loss(F.linear(X, weight.view(8, 8), bias), 0.1 * Y).item(), places=6)
        self.assertEqual(long.trained([2]).store, short.trained([1, 2]).store)

    def test_soap_is_for_models_that_use_each_weight_at_many_places(self):
        sequences = torch.zeros(64, 40, 8)
        jobs = job(), job(x=sequences, y=sequences)

        self.enterContext(mock.patch("actornas._supernet.leakage.require_apart"))
        self.assertEqual([Preparation(one, torch.device("cpu"), {}, True).soap_size() for one in jobs], [0, 256])
