"""Shrinks models of libraries, with several workers, after an interruption, and on a cluster."""

import contextlib
import os
import signal
import sys
import tempfile
import threading
import time
import warnings
from pathlib import Path
from unittest import mock

import actornas
import shrink_models
import torch
from actornas._job.launch import Launch
from actornas._shrink.deliver import export
from actornas._shrink.plan import Division
from actornas._shrink.search import quality
from actornas._supernet.flop_counter import flops
from cluster_case import ClusterCase
from marks import slow
from search_case import SearchCase
from shrink_case import X, shrink, steady_steps, trained
from test_shrink_modules import ModuleCase
from test_shrink_shards import divided
from torch.utils.data import DataLoader, TensorDataset


@slow
class SlowShrinkTest(SearchCase):
    def test_a_language_model_learns_with_half_of_its_parameters_on_two_workers(self):
        model, loss, data = shrink_models.llama()

        with mock.patch("actornas._supernet.leakage.require_apart"):  # random tokens can only be memorized
            models = shrink(
                model,
                loss=loss,
                train=data,
                valid=data,
                parameters=0.5,
                batch_size=8,
                minibatches=60,
                workers=2,
                distill=None,
            )

        self.assertLessEqual(models[0].numbers["parameters_share"], 0.5)
        self.assertLess(models[0].numbers["loss"], models.original["loss"] / 2)
        self.assertEqual(models[0].load()(data["input_ids"]).logits.shape, (48, 9, 20))

    @mock.patch("actornas._shrink.search.latency.Timer._seconds_of_steps", steady_steps)
    def test_a_bound_on_latency_gives_a_smaller_model(self):
        model, loss, (images, labels) = shrink_models.resnet()
        train, valid = (DataLoader(TensorDataset(images[rows], labels[rows]), 8) for rows in (slice(40), slice(40, 48)))

        def latencies(modules, call, _, measure=export.latencies):
            """Runs the real measurement, but no result depends on the clock. Each call has a fixed cost."""
            self.assertGreater(min(measure(modules, call, 1)), 0)
            return [flops(module, *call.args, **call.kwargs) / 1e9 + whole / 2 for module in modules]

        whole = flops(model, images[:8]) / 1e9
        with mock.patch("actornas._shrink.deliver.export.latencies", latencies):
            models = shrink(model, loss=loss, train=train, valid=valid, latency=0.7, minibatches=10, learning_rate=1e-3)

        self.assertLessEqual(models[0].numbers["latency_share"], 0.7)
        self.assertLessEqual(models[0].numbers["flops_share"], 0.55)
        self.assertEqual(models[0].load()(images).shape, (48, 5))

    @mock.patch("actornas._shrink.search.latency.Timer._seconds_of_steps", steady_steps)
    def test_a_bound_on_latency_is_met_if_time_follows_the_flops(self):
        def latencies(modules, call, _):
            return [flops(module, *call.args, **call.kwargs) / 1e9 for module in modules]

        with mock.patch("actornas._shrink.deliver.export.latencies", latencies):
            models = shrink(trained(), latency=0.5, minibatches=10, learning_rate=1e-3)

        self.assertLessEqual(models[0].numbers["latency_share"], 0.5)
        self.assertLessEqual(models[0].numbers["flops_share"], 0.5)

    def test_the_learning_rate_does_not_depend_on_measured_times(self):
        rates = []

        def stop(launch, *_):
            rates.append(launch._job.start.rate)
            raise InterruptedError

        for fixed in (0, 5e5):

            def latencies(modules, call, _, fixed=fixed):
                return [flops(module, *call.args) + fixed for module in modules]

            with (
                mock.patch.object(export, "latencies", latencies),
                mock.patch.object(Launch, "search", stop),
            ):
                self.assertRaises(InterruptedError, shrink, trained(), latency=0.6)

        self.assertEqual(rates[0], rates[1])

    # On some processors, the last bits of a remembered output depend on the batch in which the teacher first saw its
    # row.
    @mock.patch("actornas._shrink.distil.distillation._CACHED_BYTES", 0)
    @mock.patch.dict(os.environ, OMP_NUM_THREADS="1")  # otherwise a busy machine changes the rounding
    def test_the_same_call_continues_after_an_interruption(self):
        def interrupt():
            self.wait_until(
                lambda: any(b'"finals"' in one.read_bytes() for one in self.folder.glob("runs/*/history.jsonl"))
            )
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        model = trained()
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt, daemon=True).start()
        self.assertRaises(KeyboardInterrupt, shrink, model, flops=0.3, minibatches=1000)
        continued = shrink(model, flops=0.3, minibatches=1000)
        undisturbed = shrink(model, flops=0.3, minibatches=1000, name="whole")

        self.assertEqual(len(list(self.folder.glob("runs/shrink-*"))), 1)
        self.assertEqual(continued[0].widths, undisturbed[0].widths)
        torch.testing.assert_close(continued[0].load()(X), undisturbed[0].load()(X), rtol=0, atol=0)


@slow
class EarlyInterruptionTest(SearchCase):
    def test_ctrl_c_during_the_trials_leaves_a_repaired_model_for_each_bound(self):
        def interrupt():
            self.wait_until(lambda: any(one.stat().st_size for one in self.folder.glob("runs/*/history.jsonl")))
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        model = trained().eval()
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt, daemon=True).start()
        with self.assertRaises(KeyboardInterrupt):
            actornas.shrink(
                model,
                train=X,
                distill="logits",
                flops=[0.4, 0.7],
                name="early",
                quiet=True,
                settings={"search.epochs": 900},
            )

        for bound in 0.4, 0.7:
            with warnings.catch_warnings(record=True, action="always") as raised:
                small = actornas.restore("early", model, bound=bound)
            self.assertIn("is only repaired", str(raised[-1].message))
            self.assertLessEqual(flops(small, X) / flops(model, X), bound)
            self.assertGreater((small(X).argmax(1) == model(X).argmax(1)).float().mean(), 0.85)

    def test_a_call_for_a_quality_has_a_model_after_ctrl_c_and_continues_with_the_sizes_of_its_run(self):
        def interrupt():
            self.wait_until(lambda: any(one.stat().st_size for one in self.folder.glob("runs/*/history.jsonl")))
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        model, arguments = (
            trained().eval(),
            {"train": X, "distill": "logits", "agreement": 0.9, "minibatches": 100, "name": "good", "quiet": True},
        )
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt, daemon=True).start()
        with mock.patch.object(quality, "bounds", return_value=[0.8, 0.7, 0.6]):
            self.assertRaises(KeyboardInterrupt, actornas.shrink, model, **arguments)

        with warnings.catch_warnings(action="ignore"):
            self.assertLessEqual(flops(actornas.restore("good", model), X) / flops(model, X), 0.8)
            [small] = actornas.shrink(model, **arguments)
        self.assertEqual(small.bound, 0.6)


@slow
class EncoderDecoderTest(ModuleCase):
    def test_an_encoder_and_a_decoder_share_the_fields_of_their_config(self):
        small = self.smaller(shrink_models.t5, 0.5)

        self.assertEqual(small.decoder.block[0].layer[-1].DenseReluDense.wi.out_features, small.config.d_ff)
        self.assertLess(small.config.d_ff, 48)


@slow
class ClusterShrinkTest(ClusterCase):
    def test_a_node_with_another_loss_fails_the_call(self):
        def scaled(model, batch):
            return torch.nn.functional.cross_entropy(model(batch[0]), batch[1]) * float(os.getenv("FACTOR", "1"))

        with (
            mock.patch.dict(os.environ, FACTOR="2"),
            self.assertRaisesRegex(actornas.SearchError, "where the caller has"),
        ):
            shrink(
                trained(), loss=scaled, flops=0.5, cluster=self.cluster, settings={"evaluation.command": sys.executable}
            )

    def test_a_node_without_the_code_of_the_model_shrinks_it(self):
        settings = {"search.epochs": 1, "evaluation.command": sys.executable}

        models = shrink(trained(), flops=[0.5, 0.2], cluster=self.cluster, settings=settings)

        self.assertEqual([one.load()(X).shape for one in models], [(1200, 3)] * 2)
        self.assertLessEqual(models[1].numbers["flops_share"], 0.2)
        self.assertEqual([one.name for one in self.folder.iterdir()], ["actornas-fetched"])
        self.assertEqual(len(list(self.home.glob(f"runs/{models.folder.name}/data/*.zip"))), 1)
        self.assertTrue(models[0].path.is_relative_to(self.folder))
        self.assertEqual(actornas.restore(models.folder, trained(), bound=0.2)(X).shape, (1200, 3))

    def test_a_node_that_dies_in_the_calibration_costs_only_its_shard(self):
        log = self.folder / "reads"

        def outputs(model, rows):
            """The second node joins meanwhile, and dies in its first shard."""
            if os.getenv("NAS_TRIAL_DIRECTORY") and (shard := actornas.choices().get("shard")) is not None:
                with log.open("a") as file:
                    print(shard, os.getenv("DOOMED", "first"), file=file)
                while os.getenv("DOOMED") or "second" not in log.read_text():
                    time.sleep(0.1)
            return model(rows)

        def join_and_die():
            self.wait_until(log.exists)
            with contextlib.ExitStack() as stack:
                home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
                self.start_node(stack, home, "worker", 0, 0, DOOMED="second")
                self.wait_until(lambda: "second" in log.read_text())

        threading.Thread(target=join_and_die, daemon=True).start()
        with divided(Division(2, parts=4)), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            settings = {"search.epochs": 1, "evaluation.command": sys.executable}
            data = {"loss": None, "train": X[:1000], "valid": X[1000:], "outputs": outputs, "distill": "logits"}
            models = shrink(trained(), flops=0.5, cluster=self.cluster, settings=settings, **data)

        reads = {tuple(line.split()) for line in log.read_text().splitlines()}
        self.assertEqual(sorted(node for _, node in reads), ["first"] * 4 + ["second"])
        self.assertIn("The repair has read", repr(models))
        self.assertEqual(list(self.home.glob("runs/calibration-*")), [])
