"""Continues the searches that the Python package of a release has stored."""

import json
import math
import os
import shutil
import sys
from pathlib import Path
from unittest import mock

import actornas
import torch
from cluster_case import ClusterCase
from releases import execute, history, listed, unpacked
from search_case import SearchCase

SPACE = {"lr": {"min": 1e-4, "max": 1.0, "log": True}, "layers": range(1, 6), "norm": [None, "layer"]}


class StoredRunsTest(SearchCase):
    def test_a_stored_search_keeps_its_trials_and_calls_the_function_only_for_new_ones(self):
        searches = [(unpacked(name), search) for name, search in listed("python_searches")]
        self.assertTrue(searches)
        for release, search in searches:
            with self.subTest(release=release.name, run=search["run"]):
                self.assert_continues(release, search)

    def test_a_larger_call_continues_a_search_that_began_with_given_results(self):
        release = unpacked("format-15-parts")
        stored = release / "stored/given-finished"
        run = shutil.copytree(stored, Path("stored", stored.name))

        ended = execute(sys.executable, release / "given.py", run.name, "8")

        self.assertEqual(ended.stdout, "11\n", ended.stderr)
        self.assertEqual(history(run)[:9], history(stored))
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())

    def assert_continues(self, release, search):
        stored = release / search["run"]
        run = shutil.copytree(stored, Path(release.name, stored.name))
        self.assertEqual(actornas.load(run).state, search["state"])
        calls = []

        def objective(choices):
            calls.append(choices)
            return round(math.log10(choices["lr"] / 0.01) ** 2 + 1 / choices["layers"] + (choices["norm"] is None), 6)

        settings = {"run.directory": release.name, "log.file-level": "info"}
        trials = actornas.search(
            objective, SPACE, name=run.name, evaluations=search["lines"], settings=settings, quiet=True
        )

        kept = search["kept_lines"]
        self.assertEqual(trials.state, "finished")
        self.assertEqual([trial["failure"] for trial in trials], [None] * search["lines"])
        self.assertEqual(len(calls), search["lines"] - kept)
        self.assertEqual(history(run)[:kept], history(stored)[:kept])
        self.assertNotIn(b"checkpoint-damaged", (run / "logs/local.jsonl").read_bytes())


class StoredClusterShrinkTest(ClusterCase):
    """The stored job is a pickle that names the modules of its release."""

    NAME = "shrink-killed"

    @classmethod
    def prepare_home(cls):
        cls.release = unpacked("format-15", cls.home)
        shutil.copytree(cls.release / "shrink-core/searches", cls.home / "runs")
        for name in ("config.conf", "search.json"):  # the call is repeated in the folder where it began
            file = cls.home / "runs" / cls.NAME / name
            file.write_text(file.read_text().replace('"/project', f'"{cls.release}'))
        path = mock.patch.dict(os.environ, PATH=f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}")
        path.start()
        cls.addClassCleanup(path.stop)

    def test_a_stored_job_fails_and_its_repeated_call_finishes_the_search(self):
        stored, run = self.release / "shrink-core/searches" / self.NAME, self.home / "runs" / self.NAME
        nas = Path(os.environ["NAS_HOME"], "bin/nas")

        ended = execute(nas, "resume", "--wait", f"--core={self.cluster}", self.NAME)

        self.assertEqual(ended.returncode, 5, ended.stdout + ended.stderr)
        self.assertIn("repeat its call", ended.stdout + ended.stderr)

        os.chdir(self.release)
        ended = execute(sys.executable, "smaller_on_cluster.py", self.NAME, self.cluster)

        self.assertEqual(ended.stdout, "True (5, 3)\n", ended.stderr)
        trials = actornas.load(self.NAME, cluster=self.cluster)
        self.assertEqual(trials.state, "finished")
        kept = len(history(stored))
        self.assertEqual(history(run)[:kept], history(stored))
        added = [json.loads(line) for line in history(run)[kept:]]
        self.assertEqual({(line["stage"], line.get("failure")) for line in added}, {("finals", None)})
        best = trials.files(out="won")
        [winner] = [one for one in json.loads((best / "finals.json").read_bytes())["entrants"] if one["folder"]]
        self.assertEqual(winner["minibatches"], 300)
        self.assertLessEqual(winner["numbers"]["flops_share"], 0.5)
        self.assertLess(winner["numbers"]["loss"], 1)
        self.assertEqual(torch.export.load(best / "model.pt2").module()(torch.zeros(5, 2, 4)).shape, (5, 3))
