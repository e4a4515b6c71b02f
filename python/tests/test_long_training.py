"""Checks what a program does for a long training: progress, a stop, kept blocks and a model at any time."""

import json
import os
import shutil
import signal
import socket
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

import actornas
import choices_case
import torch
from actornas._job import unfinished
from actornas._runtime.channel import Channel
from actornas._supernet import server
from actornas._supernet.torch_tensors import summary
from safetensors.torch import load_file
from search_case import SearchCase
from test_own_training import Finalist, job
from test_supernet_torch import exported, worker


def steps(count):
    return [{"step": one, "rate": 0.5, "choices": {}} for one in range(count)]


class ProtocolTest(unittest.TestCase):
    @mock.patch.object(server, "_PROGRESS_SECONDS", 0)
    def test_a_training_reports_its_steps_and_ends_at_a_stop(self):
        program, whole = worker(), worker()
        program.has_message = lambda: len(program.messages) == 3

        done = program.ask("train", steps=steps(10))

        self.assertEqual([one["steps"] for one in program.messages], [1, 2, 3, 3])
        self.assertEqual((done["loss"], done["learning_rate"]), (whole.train(0, 1, 2, rate=0.5)["loss"], 0.0005))
        program.server.handle({"type": "stop"})
        self.assertEqual(program.store, whole.store)

    def test_kept_blocks_come_once_when_they_are_asked_for(self):
        program, plain = Finalist(job()), Finalist(job()).trained(range(5))

        self.assertEqual(program.trained(range(5), keep=True).sent, [])
        kinds = []
        for wanted in "weights", "model", "all", "all":
            program.ask("changes", of=wanted)
            kinds.append({name.rpartition(":")[0] for name in program.sent})

        self.assertEqual(kinds, [{""}, {"average"}, {"optimizer"}, set()])
        self.assertEqual(program.store, plain.store)

    def test_an_unused_option_is_not_read_again(self):
        program = Finalist(job()).trained(range(2))

        with mock.patch("actornas._supernet.torch_learner.summary", side_effect=summary) as read:
            program.trained(range(2, 4))

        self.assertEqual(read.call_count, 4, "the weight and the bias of one option, and their averages")

    def test_the_summary_of_a_large_tensor_shows_any_usual_edit(self):
        values = torch.randn(301, 301)
        swapped, last = values.clone(), values.clone()
        swapped[[0, 200]] = swapped[[200, 0]]
        last[-1, -1] += 1
        edits = [values, -values, values.T, values.roll(1024), swapped, last]

        self.assertEqual(len({bytes(summary(one)) for one in edits}), len(edits))
        self.assertEqual(summary(values.flatten()[1:]), summary(values.flatten()[1:].clone()))
        self.assertLess(len(summary(values)), values.nbytes / 20)

    def test_a_validation_writes_the_weights_that_an_export_would(self):
        program = worker()
        program.train(0, 1)

        with tempfile.TemporaryDirectory() as folder:
            program.ask("evaluate", choices={}, batch=None, folder=folder)
            torch.testing.assert_close(load_file(folder + "/weights.safetensors"), exported(program), rtol=0, atol=0)

    def test_only_the_end_of_the_worker_ends_a_program_without_a_traceback(self):
        with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
            listener.bind(path := folder + "/s")
            listener.listen()
            with Channel("supernet", path) as channel:
                listener.accept()[0].close()
                channel.send("progress")
                self.fail("the socket is closed")
            with self.assertRaises(BrokenPipeError), Channel("supernet", path):
                raise BrokenPipeError


class StoppedSearchTest(SearchCase):
    def test_the_newest_download_counts_and_each_bound_has_its_model(self):
        for age, name, bracket in (3, "best", 0), (2, "latest", 0), (1, "latest-2", 0), (1, "latest-2/front-2", 2):
            (folder := Path("run", name)).mkdir(parents=True)
            (folder / "layers.json").write_text(json.dumps({"bounds": [0.25, 0.5, 0.75]}))
            (folder / "unfinished.json").write_text(json.dumps({"minibatches": 5, "total": 9, "bracket": bracket}))
            os.utime(folder / "unfinished.json", (0, 1e9 - age))

        with self.assertWarnsRegex(UserWarning, "5 of 9"):
            found = [unfinished.folder_of(Path("run"), bound).as_posix() for bound in (0.75, 0.5, 0.25)]
            found.append(unfinished.folder_of(Path("run/latest/layers.json"), None).as_posix())

        self.assertEqual(found, ["run/latest-2", "run/latest-2/front-2", "run/latest-2/front-2", "run/latest"])
        self.assertRaisesRegex(
            actornas.ConfigurationError, "one of the bounds", unfinished.folder_of, Path("run"), None
        )

    def interrupt_after(self, is_due):
        def interrupt():
            self.wait_until(is_due)
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt, daemon=True).start()

    def test_restore_gives_the_best_validated_weights_after_ctrl_c_and_after_a_crash(self):
        run, settings = Path("runs/stopped"), {"finals.minibatches-per-lease": 100, "finals.candidates": 1}
        settings |= {"search.epochs": 1, "search.shared-minibatches": 20, "search.controller-steps": 4}
        history = (run / "history.jsonl").absolute()
        self.interrupt_after(lambda: history.exists() and history.read_text("utf-8").count('"finals"') >= 3)

        with self.assertRaises(KeyboardInterrupt):
            choices_case.search(name=run.name, minibatches=10**6, baseline=False, settings=settings)

        facts = json.loads((run / "latest/unfinished.json").read_text("utf-8"))
        shutil.move(run / "latest", "download")
        for place in "download", run.name:
            with self.assertWarnsRegex(UserWarning, f"unfinished.* {facts['minibatches']:,} of"):
                model = actornas.restore(place, choices_case.Net())
            valid = choices_case.X[600:800], choices_case.Y[600:800]
            self.assertAlmostEqual(choices_case.loss(model, valid).item(), facts["validation"], places=5)
