"""Continues the searches of a function that a release has stored."""

import json
import math
import shutil
from pathlib import Path

import actornas
from search_case import SearchCase

STORED = Path(__file__).resolve().parents[2] / "deploy/src/test/stored"
SPACE = {"lr": {"min": 1e-4, "max": 1.0, "log": True}, "layers": range(1, 6), "norm": [None, "layer"]}


class StoredRunsTest(SearchCase):
    def test_a_stored_search_keeps_its_trials_and_calls_the_function_only_for_new_ones(self):
        searches = [
            (file.parent, search)
            for file in sorted(STORED.glob("*/expected.json"))
            for search in json.loads(file.read_bytes()).get("python_searches", [])
        ]
        self.assertTrue(searches)
        for release, search in searches:
            with self.subTest(release=release.name, run=search["run"]):
                self.assert_continues(release, search)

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


def history(run):
    return (run / "history.jsonl").read_bytes().splitlines()
