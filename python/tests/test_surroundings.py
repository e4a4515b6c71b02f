"""Writes a job as a caller does, and reads it in another folder as a node does."""

import os
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

TASK = """
import os
from pathlib import Path
import torch

COLUMN, OPTIONS, MACHINE, TABLE = 0, {"scale": 1}, os.environ["MACHINE"], torch.ones(3)
FILE, LOCAL = None, {"labels": set("abcdef"), "machine": MACHINE}

def loss(model, batch):
    import helper
    wrong = model(batch[0])[:, 0] - batch[1][:, COLUMN]
    factor = OPTIONS["scale"] * float(Path(FILE).read_text()) * helper.FACTOR
    return factor * wrong.square().mean() + float(os.getenv("EXTRA", 0))
"""
CALLER = """
import sys
from pathlib import Path
import helper, task, torch
from actornas._choices.job import Job
from actornas._job import job_file
from actornas._job.task import Data, Task
from task import OPTIONS

task.COLUMN, OPTIONS["scale"], helper.FACTOR, task.FILE = 1, 3, 5, str(Path("factor.txt").absolute())
torch.manual_seed(0)
rows = torch.randn(8, 2), torch.randn(8, 2)
loss = lambda model, batch: task.loss(model, batch) + (OPTIONS is not task.OPTIONS)
data = Data({"train": rows, "valid": rows}, 4, None)
job = Job(torch.nn.Linear(2, 1), Task(loss, None, None), data, None, None, None)
job_file.write(job, torch.device("cpu"), Path("job"))
"""
NODE = """
from pathlib import Path
from actornas._job import job_file
try:
    _, differences = job_file.read(Path("job"))
except job_file.OtherResultError as error:
    print(error)
else:
    import task
    print(task.COLUMN, task.LOCAL["machine"], differences)
"""


class SurroundingsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.root = Path(scratch.name).resolve()
        cls.written(cls.root / "laptop")
        (cls.root / "laptop").rename(cls.root / "sent")

    @classmethod
    def written(cls, folder, task=TASK):
        (folder / "scripts").mkdir(parents=True)
        files = {
            "scripts/task.py": task,
            "scripts/helper.py": "import library\nFACTOR = 1",
            "scripts/call.py": CALLER,
            "factor.txt": "2",
        }
        for name, text in files.items():
            (folder / name).write_text(text)
        return cls.python(folder, "scripts/call.py", "--key=made-up-secret", version="1.0", MACHINE="laptop")

    @classmethod
    def python(cls, folder, *arguments, version, **variables):
        installed = cls.root / str(version) / "site-packages"
        installed.mkdir(parents=True, exist_ok=True)
        if version:
            (installed / "library.py").write_text(f"__version__ = {version!r}")
        path = os.pathsep.join([str(installed), os.environ.get("PYTHONPATH", "")])
        environment = {**os.environ, "PYTHONPATH": path, "PYTHONDONTWRITEBYTECODE": "1", **variables}
        command = [sys.executable, "-W", "error::UserWarning", *arguments]
        return subprocess.run(
            command, cwd=folder, env=environment, check=True, stdout=subprocess.PIPE, text=True
        ).stdout.strip()

    def setUp(self):
        self.copy = shutil.copytree(self.root / "sent", self.root / self._testMethodName)

    def node(self, version="1.0", before="", **variables):
        return self.python(
            self.copy, "-c", textwrap.dedent(before) + NODE, version=version, MACHINE="node", **variables
        )

    def test_a_node_gets_the_changed_variables_and_keeps_its_own(self):
        self.assertEqual(self.node(version="1.1"), "1 node ['library 1.1 where the caller has 1.0']")

    def test_another_loss_names_the_module_that_differs(self):
        (self.copy / "scripts/task.py").write_text(TASK.replace("square", "abs"))

        self.assertRegex(self.node(), "has the loss .* where the caller has .* another module task")

    def test_a_node_with_another_module_fails_although_its_loss_is_the_same(self):
        (self.copy / "scripts/task.py").write_text(TASK + "RATE = 10")

        self.assertIn("has another module task than the caller", self.node())

    def test_the_job_lacks_the_callers_arguments(self):
        self.assertNotIn(b"made-up-secret", (self.copy / "job").read_bytes())

    def test_a_slightly_other_loss_without_a_known_cause_is_noticed(self):
        self.assertRegex(self.node(EXTRA="0.2"), "has the loss .* environment variables")

    def test_a_missing_package_is_named_with_its_version(self):
        self.assertIn("cannot import library 1.0", self.node(version=None))

    def test_another_python_is_named_before_its_bytecode_runs(self):
        said = self.node(before="from actornas._job import job_file; job_file._python = lambda: '3.1'")

        self.assertIn(f"has Python 3.1, but the caller has 3.{sys.version_info.minor}", said)

    def test_the_second_import_empties_no_file(self):
        (self.copy / "logged.py").write_text("import logging\nlogging.basicConfig(filename='log', filemode='w')")
        program = (
            "import logged, logging, warnings; logging.error('kept'); "
            "warnings.showwarning = print; warnings.simplefilter('always')\n"
        )
        program += "from actornas._function.changed_variables import changed_variables; changed_variables(['logged'])"

        self.assertIn("would replace or delete", self.python(self.copy, "-c", program, version=None))
        self.assertIn("kept", (self.copy / "log").read_text())
