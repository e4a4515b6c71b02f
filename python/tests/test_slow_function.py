"""Tests a function in fresh processes, in forks and in a notebook."""

import contextlib
import json
import math
import subprocess
import sys
import time
from pathlib import Path

import actornas
import nbclient
import nbformat
from marks import slow
from search_case import SearchCase

SCRIPT = """
import functools, json, os, pickle, signal, sys, time
from random import random, seed
import actornas, joblib, numpy, options
from options import table

class Net: pass
rng = numpy.random.default_rng(0)
table["size"] = options.size = options.Config.size = 7
sys.is_caller = True
def helper(): pass
%s

def objective(choices):
    helper()
    signal.signal(signal.SIGALRM, signal.SIG_IGN)
    assert choices["kind"] is Net and options.size == options.Config.size == 7
    assert table is options.table and table == {"size": 7}
    seed(0)
    assert round(random(), 3) == 0.844
    assert joblib.Parallel(n_jobs=2)([joblib.delayed(abs)(-1)]) == [1]
    (actornas.directory() / "net").write_bytes(pickle.dumps(Net()))
    print("epoch 1 acc: 99", end="")
    time.sleep(1)
    return {"acc": choices["n"], "a": rng.random(), "b": numpy.random.rand(), "fork": str(hasattr(sys, "is_caller"))}

objective({"kind": Net, "n": 0})
trials = actornas.search(objective, {"kind": [Net], "n": [1, 2]}, objectives={"acc": "max"}, workers=2, quiet=True,
                         settings={"evaluation": {"score": "best", "attempts": 1, "timeout": "30s"}})
assert trials.best.choices["kind"] is trials[0]["kind"] is Net and (trials.files() / "net").exists()
json.dump(trials, open("trials.json", "w"), default=str)
"""

CELL = """
import actornas, threading
held = %s
def objective(choices, held=held):
    return 6 / choices["n"]
actornas.search(objective, {"n": [0, 1, 2]}, evaluations=3, workers=%d);
"""


@slow
class SlowFunctionTest(SearchCase):
    def run_script(self, text):
        Path("script.py").write_text(text)
        ended = subprocess.run([sys.executable, "script.py"], capture_output=True, text=True, check=False)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        self.wait_until(lambda: not self.processes())
        return ended.stderr

    def assert_runs(self, line, forks):
        Path("options.py").write_text("table = {}\nsize = 1\nclass Config:\n    size = 1\n")
        said = self.run_script(SCRIPT % line)
        first, second = json.loads(Path("trials.json").read_text())
        self.assertEqual("runs in forks" in said, forks, said)
        self.assertEqual(({first["acc"], second["acc"]}, first["fork"]), ({1, 2}, str(forks)))
        self.assertEqual(len({first["a"], second["a"], first["b"], second["b"]}), 4)

    def test_a_script_without_a_main_guard_runs_in_fresh_processes(self):
        self.assert_runs("", forks=False)

    def test_a_function_that_a_fresh_process_cannot_load_runs_in_forks(self):
        self.assert_runs("helper = functools.cache(helper)", forks=True)

    def test_modules_that_a_trial_imports_have_the_caller_s_values(self):
        Path("late.py").write_text("import abc\nsize = 1\nclass Base(abc.ABC):\n    size = 1\n")
        Path("lib.py").write_text("def loss(one):\n    import late\n    return late.size + late.Base.size * one['n']\n")
        said = self.run_script(
            "import actornas, late, lib\nlate.size = late.Base.size = 7\n"
            "assert actornas.search(lib.loss, {'n': [1, 2]}, workers=2).best.numbers == {'loss': 14}"
        )
        self.assertNotIn("runs in forks", said)

    def test_a_module_that_is_edited_after_its_import_runs_as_imported_until_it_is_reloaded(self):
        Path("lib.py").write_text("def loss(one): return 1 + 0 * one['n']\n")
        edit = (
            "import actornas, importlib, lib, pathlib\n"
            "pathlib.Path('lib.py').write_text('def loss(one): return 2 + 0 * one[\"n\"] + 0')\n"
        )
        search = "assert actornas.search(lib.loss, {'n': [1, 2]}, workers=2, quiet=True).best.numbers == {'loss': %d}"
        self.assertIn("lib.py has changed since its import", self.run_script(edit + search % 1))
        Path("lib.py").write_text("def loss(one): return 1 + 0 * one['n']\n")
        self.assertNotIn("has changed", self.run_script(edit + "importlib.reload(lib)\n" + search % 2))

    def test_a_file_that_a_module_has_opened_is_not_emptied(self):
        Path("lib.py").write_text("log = open('log.txt', 'w', buffering=1)\ndef loss(one): return 1\n")
        self.run_script(
            "import actornas, lib\nprint(7, file=lib.log)\nactornas.search(lib.loss, {'n': [1]}, workers=2)"
        )
        self.assertEqual(Path("log.txt").read_text(), "7\n")

    def test_a_reported_number_beats_a_printed_one_beside_a_pattern(self):
        def objective(choices):
            print('size 5\n{"loss": 99}')
            actornas.report(loss=choices["n"])

        limit = {"size": {"max": 9, "pattern": r"size (\d+)"}}
        self.assertEqual(actornas.search(objective, {"n": [1]}, constraints=limit, quiet=True).best.numbers["loss"], 1)

    def test_a_returned_number_beats_a_better_printed_one_beside_a_pattern(self):
        def objective(choices):
            for stream, name in (sys.stdout, "size"), (sys.stderr, "delay"):
                print(f"step 1 loss: 0.01 {name} 4\nstep 2 loss: 0.02 {name} 5", file=stream)
            return choices["n"]

        limits = {name: {"max": 9, "pattern": name + r" (\d+)"} for name in ("size", "delay")}
        asked = {"objectives": {"loss": "min"}, "constraints": limits, "settings": {"evaluation.score": "best"}}
        trials = actornas.search(objective, {"n": [1]}, quiet=True, **asked)
        self.assertEqual((trials.best.numbers, trials.doubts), ({"loss": 1, "size": 5, "delay": 5}, []))

    def test_imports_do_not_count_for_the_timeout(self):
        Path("heavy.py").write_text("import time\ntime.sleep(3)\ndef loss(choices): return choices['n']\n")
        said = self.run_script(
            "import sys; sys.modules['cloudpickle'] = sys.modules['joblib'] = None\nimport actornas, heavy\n"
            "actornas.search(heavy.loss, {'n': [1, 2]}, workers=2, settings={'evaluation.timeout': '2s'}).best"
        )
        self.assertNotIn("runs in forks", said)

    def test_a_pattern_reads_what_a_function_prints_unless_it_is_ambiguous(self):
        goal = {"top1": {"goal": "max", "pattern": r"\((\d+)\)"}}
        trials = actornas.search(lambda one: print(f"({one['n']})"), {"n": [1, 2]}, objectives=goal, quiet=True)
        self.assertEqual(trials.best.numbers["top1"], 2)
        with self.assertRaisesRegex(actornas.SearchError, "matches twice"):
            actornas.search(lambda one: print(f"({one['n']}) (9)"), {"n": [1, 2]}, objectives=goal, quiet=True)

    def test_a_function_that_only_prints_works_with_several_workers(self):
        with self.assertWarnsRegex(UserWarning, "read its output"):
            trials = actornas.search(lambda one: print(json.dumps(one)), {"loss": [1, 2]}, workers=2, quiet=True)
        self.assertEqual(trials.best.numbers, {"loss": 1})

    def test_a_confirmed_winner_has_a_standard_error(self):
        budget = {"evaluations": 12, "confirmations": 6, "patience": 20}
        trials = actornas.search(lambda one: one["n"] + time.time() % 1, {"n": range(99)}, quiet=True, **budget)
        self.assertTrue(0 < trials.best.standard_error < 1)

    def test_an_invalid_combination_runs_once_in_a_continued_search(self):
        calls = []

        def objective(choices):
            calls.append(choices)
            if len(calls) == 13:
                time.sleep(1)
                raise KeyboardInterrupt
            return math.inf if len(calls) < 12 else 1

        with contextlib.suppress(KeyboardInterrupt):
            actornas.search(objective, {"n": range(99)}, evaluations=14, quiet=True)
        trials = actornas.search(objective, {"n": range(99)}, evaluations=14, quiet=True)
        self.assertEqual(len(calls), 15)
        marks = [(one["state"], one["invalid"]) for one in trials]
        self.assertEqual(marks, [("failed", True)] * 11 + [("complete", False)] * 3)

    def test_a_cell_shows_the_traceback_once_and_a_bar_with_the_best(self):
        ways = [("None", 1), ("None", 2), ("threading.Lock()", 2)]
        notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(CELL % way) for way in ways])
        nbclient.execute(notebook, timeout=120)
        for cell in notebook.cells:
            shown = "".join(one.get("text") or one["data"]["text/plain"] for one in cell.outputs)
            self.assertEqual(shown.count('return 6 / choices["n"]'), 1, shown)
            self.assertIn("#] 3 of 3 trials, best loss: 3", shown)
            self.assertIn("best choices: {'n': 2}", shown)
            self.assertNotIn("Search finished", shown)
            self.assertEqual("runs in forks" in shown, "Lock" in cell.source, shown)
