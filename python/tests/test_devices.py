"""Checks what depends on a GPU, with stand-ins on the CPU."""

import gc
import unittest
import weakref
from unittest import mock

import actornas
import choices_case
import shrink_case
import torch
from actornas._choices import files
from actornas._choices.space import ModelSpace
from actornas._job import launch
from actornas._job.copies import own_generators
from actornas._shrink.deliver import export
from actornas._shrink.search.latency import Timer
from actornas._supernet.flop_counter import counted
from actornas.nn import LayerChoice
from test_choices import prepared
from torch import nn
from torch.nn import functional as F
from torch.utils._python_dispatch import TorchDispatchMode


class Products(TorchDispatchMode):
    """Collects the types in which linear layers compute."""

    def __init__(self):
        super().__init__()
        self.types = set()

    def __torch_dispatch__(self, function, types, args=(), kwargs=None):
        if function is torch.ops.aten.addmm.default:
            self.types.add(args[1].dtype)
        return function(*args, **kwargs or {})


def in_bfloat16(loss):
    return torch.autocast("cpu", torch.bfloat16)(loss)


class AutocastTest(unittest.TestCase):
    def test_the_latency_of_a_choice_has_the_precision_of_loss(self):
        model = nn.Sequential(nn.Linear(4, 4), LayerChoice([nn.ReLU(), nn.Tanh()]))
        ready = prepared(model, loss=in_bfloat16(lambda model, rows: model(rows).float().mean()))

        with Products() as products:
            ready._net.meter.total("latency_ms", ready.space.branches)

        self.assertEqual(products.types, {torch.bfloat16})

    def test_the_latency_of_a_smaller_model_has_the_precision_of_loss(self):
        loss = in_bfloat16(lambda model, batch: F.cross_entropy(model(batch[0]), batch[1]))
        ready = shrink_case.prepare(shrink_case.trained(), loss, (shrink_case.X[:32], shrink_case.Y[:32]))

        with Products() as products:
            export.latencies([ready.original.module], ready.timed, 1)

        self.assertEqual(products.types, {torch.bfloat16})


class LatencyTest(unittest.TestCase):
    def test_shrink_times_modules_that_have_real_tensors(self):
        data = shrink_case.X[:32], shrink_case.Y[:32]
        with mock.patch.object(export, "latencies", wraps=export.latencies) as latencies:
            ready = shrink_case.prepare(shrink_case.trained(), choices_case.loss, data, measure="latency")
            Timer(ready).with_times(ready.space)

        timed = [model for call in latencies.call_args_list for model in call.args[0]]
        self.assertEqual({type(one) for model in timed for one in model.parameters()}, {nn.Parameter})


class MemoryTest(unittest.TestCase):
    def test_a_search_begins_with_only_the_users_model_and_that_of_the_job(self):
        class Counted(choices_case.Net):
            def __setstate__(self, state):
                super().__setstate__(state)
                copies.add(self)

        def search(*_):
            raise InterruptedError(len(copies))

        copies = weakref.WeakSet()
        with mock.patch.object(launch.Launch, "search", search), self.assertRaisesRegex(InterruptedError, "^1$"):
            choices_case.search(Counted(), learning_rate=None)

    def test_shrink_begins_its_search_without_the_networks_of_its_preparation(self):
        def networks():
            return sum(type(one) is export.Network for one in gc.get_objects())

        def search(*_):
            raise InterruptedError(networks() - before)

        gc.collect()
        before = networks()
        with mock.patch.object(launch.Launch, "search", search), self.assertRaisesRegex(InterruptedError, "^0$"):
            shrink_case.shrink(shrink_case.trained(), flops=0.5, learning_rate=0.01)

    def test_each_copy_of_a_recurrent_layer_is_flattened_on_its_device(self):
        space = ModelSpace(LayerChoice([nn.LSTM(2, 2), nn.Identity()]))
        copiers = {
            "supernet": lambda: space.copy_on("meta"),
            "plain": lambda: space.plain(space.architecture({}), "meta"),
            "loaded": lambda: files.copy_of(space.model, lambda tensor: tensor.to("meta")),
        }
        for name, copier in copiers.items():
            with self.subTest(name), mock.patch.object(nn.LSTM, "flatten_parameters", autospec=True) as flatten:
                copier()
                self.assertTrue(all(one.is_meta for one in flatten.call_args.args[0]._flat_weights))


class AppleTest(unittest.TestCase):
    def test_a_step_seeds_the_gpu_and_a_search_restores_its_generator(self):
        with mock.patch("torch.backends.mps.is_available", lambda: True), mock.patch("torch.mps") as mps:
            mps._is_in_bad_fork.return_value = False
            with own_generators():
                actornas.seed_all(1, 5)
                mps.manual_seed.assert_called_once_with(torch.initial_seed())

        mps.set_rng_state.assert_called_once_with(mps.get_rng_state())

    def test_an_lstm_has_the_flops_that_it_has_on_a_cpu(self):
        class Kernel(TorchDispatchMode):
            def __torch_dispatch__(self, function, types, args=(), kwargs=None):
                return (args[0],) * 6

        x, states = torch.ones(3, 5, 8), [torch.ones(4, 3, 6)] * 2
        layer = nn.LSTM(8, 6, 2, batch_first=True, bidirectional=True)
        with Kernel(), counted() as total:
            torch.ops.aten._lstm_mps(x, states, layer._flat_weights, True, 2, 0.0, False, True, True)
            found = total()

        self.assertEqual(found, actornas.flops(layer, x))
