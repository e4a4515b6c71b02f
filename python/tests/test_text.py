"""Tests search_text() and its model. test_slow_text.py has the search on a cluster."""

import json
import os
import pickle
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import actornas
from actornas._client.launcher import call
from releases import unpacked
from search_case import SearchCase
from small_text import CONVERSATIONS, SHORT

KILLED = """
import actornas, os, sys
model = actornas.load_model(sys.argv[1])
assert model.score("The king")["perplexity"] > 1 and "torch" not in sys.modules
if os.fork():
    os.kill(os.getpid(), 9)
os.chdir("/")
sys.stdin.read()
"""


class TextTest(SearchCase):
    def test_a_search_gives_a_model_that_writes_answers_and_scores_in_one_process(self) -> None:
        model = actornas.search_text(iter(CONVERSATIONS), name="chat", workers=1, lookup=True, **SHORT)
        self.assertEqual(self.processes(), [])
        text = "User: Who is Zoë?\nA king.\n"
        Path("text.txt").write_text(text, encoding="utf-8")
        expected = json.loads(call("score", "chat", "text.txt", "--json").stdout)

        with model, ThreadPoolExecutor(4) as pool, mock.patch("subprocess.Popen", wraps=subprocess.Popen) as start:
            self.assertEqual(len(set(pool.map(lambda _: model.generate(seed=1, temperature=3), range(4)))), 1)
            self.assertEqual(model.generate("User: Wh", temperature=0, stop=" the"), "o is")
            self.assertEqual(model.answer("Who is the queen?", temperature=0), "A queen.")
            self.assertEqual([one["word"] for one in model.words("User: Who is the mi", 1)], ["miller"])
            self.assertAlmostEqual(model.score(text)["log_probability"], expected["log_probability"], 3)
            self.assertEqual([one["text"] for one in model.score(text, per_line=True)["lines"]], text.splitlines())
            self.assertEqual("".join(one["text"] for one in model.score(text, per_token=True)["tokens"]), text)
            self.assertRaisesRegex(actornas.ConfigurationError, "top_p", model.generate, top_p=7)
            self.assertEqual(pickle.loads(pickle.dumps(model)).folder, actornas.load_model("chat").folder)
        self.assertEqual(start.call_count, 1)
        with self.assertWarnsRegex(UserWarning, "Nothing was evaluated"):
            self.assertEqual(actornas.search_text(CONVERSATIONS, name="chat", **SHORT).folder, model.folder)

    def test_the_server_of_a_released_model_ends_with_a_killed_python_whose_fork_lives(self) -> None:
        model = unpacked("format-15-one-stage") / "model"
        with subprocess.Popen([sys.executable, "-c", KILLED, model], stdin=subprocess.PIPE) as python:
            self.assertEqual(python.wait(), -signal.SIGKILL)
            self.wait_until(lambda: not self.processes())

    def test_wrong_texts_are_explained(self) -> None:
        wrong = [("one\ntwo", "must be a path"), ([], "no documents"), (["a", None], r"text\[1\]"), ({}, "one column")]
        for text, message in wrong:
            self.assertRaisesRegex(actornas.ConfigurationError, message, actornas.search_text, text)
        self.assertEqual(os.listdir("runs"), [])

    def test_a_missing_or_incomplete_model_is_explained(self) -> None:
        self.assertRaisesRegex(actornas.SearchError, "not a run", actornas.load_model, ".")
        Path("vocabulary.txt").touch()
        self.assertRaisesRegex(actornas.SearchError, "is missing", actornas.load_model(".").generate)
