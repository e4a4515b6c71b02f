"""Checks which process a worker gets beside a GPU, and what reaches that process."""

import os
import pickle
import subprocess
import sys
import warnings
from pathlib import Path
from unittest import mock

import actornas
import choices_case
import numpy
import torch
from actornas._client.inputs import Inputs
from actornas._function import pickling
from actornas._job import job_file, launch
from actornas._runtime import torch_settings
from search_case import SearchCase
from test_choices import Nested, job_of

# An empty backend stands in for a GPU. It is enough to let autograd start its threads.
BESIDE_A_GPU = """
import threading, numpy, torch, actornas, choices_case
torch.utils.backend_registration._setup_privateuseone_for_python_backend()
torch._C._accelerator_getAccelerator = lambda: None
torch.set_float32_matmul_precision("high")
torch.backends.cudnn.allow_tf32 = False
numpy.save("x", choices_case.X.numpy())
data = numpy.load("x.npy", mmap_mode="r")[300:600], choices_case.Y[300:600]

def loss(model, batch, held=None):
    assert torch.backends.cuda.matmul.allow_tf32 and not torch.backends.cudnn.allow_tf32
    return choices_case.loss(model, batch)

def search(loss):
    return choices_case.search(loss=loss, train=data, minibatches=10, baseline=False, strategy="random", workers=2)

try:
    search(lambda model, batch, lock=threading.Lock(): loss(model, batch))
except actornas.ConfigurationError as error:
    print(error)
print(search(loss).minibatches)
"""

# Whether a fork can train depends on what its process has done before, so this needs a new one.
LARGE_DATA = """
import pathlib, torch
from actornas._client.diagnostics import Notes
from actornas._function import module_state, pickling
from actornas._function.spawn import FreshProcesses
from actornas._job import worker
from test_choices import Nested, job_of

def obstacle(device):
    (folder := pathlib.Path(device).absolute()).mkdir()
    job = job_of(Nested(), torch.zeros(1 << 18, 4))
    job.device = torch.device(device)
    return FreshProcesses(worker.JobCalls(job, Notes(folder.parent, True)), folder).obstacle()

pickling.MOST_BYTES, module_state.own_modules = 1 << 20, dict
print("MemoryError" in obstacle("cpu"))
print(obstacle("cuda"))
"""


class WorkerProcessesTest(SearchCase):
    def output_of(self, script):
        start = f"import sys; sys.path.append({os.path.dirname(choices_case.__file__)!r})\n"
        ended = subprocess.run([sys.executable, "-c", start + script], capture_output=True, text=True, check=False)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        return ended.stdout

    def test_beside_a_gpu_a_job_runs_in_fresh_processes_or_is_rejected_before_its_search(self):
        refusal, minibatches = self.output_of(BESIDE_A_GPU).splitlines()

        self.assertRegex(refusal, "_thread.lock.*one worker")
        self.assertEqual(minibatches, "10")
        self.assertEqual(len([*Path("runs").glob("*/")]), 1)

    def test_large_data_goes_to_forks_only_if_they_can_train(self):
        on_cpu, on_gpu = self.output_of(LARGE_DATA).splitlines()

        self.assertEqual((on_cpu, on_gpu), ("True", "None"))

    def test_each_view_of_a_read_only_memmap_is_opened_again(self):
        numpy.save("rows", numpy.arange(60_000.0).reshape(-1, 6))
        whole = numpy.load("rows.npy", mmap_mode="r")
        for view in whole, whole[7:][::-3, 2:], whole.T[1], whole.view("int32"):
            pickled = pickling.dumps(view, True)
            again = pickle.loads(pickled)

            self.assertLess(len(pickled), 1000)
            self.assertEqual((type(again), again.flags.writeable), (numpy.memmap, False))
            numpy.testing.assert_array_equal(again, view)
            numpy.testing.assert_array_equal(pickle.loads(pickling.dumps(again[1:], True)), view[1:])
        numpy.testing.assert_array_equal(pickle.loads(pickling.dumps(whole[:5].copy(), True)), whole[:5])

    def test_a_memmap_that_is_writable_or_has_lost_its_file_stays_in_this_process(self):
        numpy.save("rows", numpy.zeros(4))
        writable, lost = (numpy.load("rows.npy", mmap_mode=mode) for mode in ("c", "r"))
        self.assertIsNone(pickling.dumps(writable, True))
        os.remove("rows.npy")
        self.assertIsNone(pickling.dumps(lost, True))

    def test_one_worker_gets_a_process_unless_it_has_the_first_gpu(self):
        def server(calls, folder, in_processes):
            raise InterruptedError(in_processes)

        expected = [
            ("gpu:0", False),
            ("cpu", False),
            ("gpu:0,gpu:1", False),
            ("gpu:1", True),
            (["gpu:2", "gpu:0"], True),
        ]
        for devices, in_processes in expected:
            started = launch.Launch(launch.Kind("search_model", ""), job_of(Nested()), torch.device("cpu"), quiet=True)
            with mock.patch("actornas._search.FunctionServer", server), self.assertRaises(InterruptedError) as raised:
                started.search({"workers.count": 1, "workers.devices": devices}, Inputs({}), {}, None, "")
            self.assertEqual(raised.exception.args, (in_processes,), devices)

    def test_a_function_in_this_process_gets_a_warning_about_a_further_gpu(self):
        with warnings.catch_warnings(action="error"), self.assertRaisesRegex(UserWarning, "cuda:1"):
            actornas.search(len, {"n": [1]}, settings={"workers.devices": "gpu:1"})

    def test_a_node_gets_the_callers_settings_of_pytorch(self):
        def submit(*_, **__):
            [file] = self.folder.glob("*.pickle")
            torch.backends.cudnn.benchmark = False
            with mock.patch.multiple(sys, path=[*sys.path], meta_path=[*sys.meta_path]):
                job_file.read(file)
            raise InterruptedError(torch.backends.cudnn.benchmark)

        self.addCleanup(torch_settings.apply, torch_settings.current())
        torch.backends.cudnn.benchmark = True
        started = launch.Launch(launch.Kind("search_model", ""), job_of(Nested()), torch.device("cpu"), quiet=True)
        with mock.patch.object(launch.submitting, "search", submit), self.assertRaisesRegex(InterruptedError, "True"):
            started.search({}, Inputs({}), {}, "unused", "")

    def test_the_newer_settings_of_tf32_are_applied_too(self):
        start = "import torch; from actornas._runtime.torch_settings import apply, current; backends = torch.backends\n"
        changes = "backends.cuda.matmul.fp32_precision = 'tf32'; backends.cudnn.conv.fp32_precision = 'ieee'\n"
        settings = self.output_of(f"{start}{changes}print(current())")

        self.assertIn("'cuda.matmul.fp32_precision': 'tf32'", settings)
        self.assertEqual(self.output_of(f"{start}apply({settings}); print(current())"), settings)
