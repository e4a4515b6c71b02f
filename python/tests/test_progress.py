"""What a call shows while it runs."""

import contextlib
import io
import json
import os
import subprocess
import sys
import time
from pathlib import Path
from unittest import mock

from actornas._client import status_line
from actornas._client.diagnostics import warn
from actornas._client.progress import Progress
from search_case import SearchCase


def write(name, *entries):
    Path(name).write_text("".join(json.dumps(one) + "\n" for one in entries))


def trials(*losses):
    lines = ({"step": n, "choices": {"n": n}, "reward": -one, "numbers": {"loss": one}} for n, one in enumerate(losses))
    write("history.jsonl", *({"stage": "controller", **one} for one in lines))


class ProgressTest(SearchCase):
    def test_a_function_shows_its_best_trial_and_forgets_what_a_resume_drops(self):
        progress = Progress(self.folder, {"evaluation.kind": "command"})
        trials(3, 1)
        self.assertRegex(progress.text(70), "^2 trials, best loss: 1, 1m 10s so far\n")
        trials(3)
        self.assertRegex(progress.text(70), "^1 trial, best loss: 3,")

    def test_a_supernet_shows_its_search_and_then_the_loss_of_its_training(self):
        progress = Progress(self.folder, {"evaluation.kind": "supernet"})
        trials(3, 1, 2)
        write("progress.json", {"phase": "controller", "remaining_seconds": 3700})
        self.assertEqual(progress.text(1), "search: 3 trials, recent loss 2.000, 1h 01m left")

        point = {"finalist": "yardstick", "minibatches": 800, "total": 1500}
        write("training.jsonl", {**point, "loss": 0.5}, {**point, "loss": None, "validation": 0.7})
        write("progress.json", {"phase": "finals", "remaining_seconds": 9})
        self.assertEqual(progress.text(1), "training the baseline model: step 800 of 1,500, loss 0.5000, 9s left")

    def test_a_text_shows_its_perplexity(self):
        write("history.jsonl", {"stage": "controller", "step": 0, "perplexity": 38.0, "reward": 2.0})
        self.assertEqual(Progress(self.folder, {}).text(1), "search: 1 trial, recent perplexity 38.00, 1s so far")


class StatusLineTest(SearchCase):
    def test_a_pipe_gets_nothing_from_a_short_step_and_a_line_a_minute_from_a_long_one(self):
        with contextlib.redirect_stderr(io.StringIO()) as shown, status_line.step("tracing", quiet=False):
            time.sleep(0.7)

        self.assertEqual(shown.getvalue(), "")
        self.assertEqual([status_line.pause(seconds) for seconds in (0, 60, 3600)], [15, 60, 60])

    def test_a_terminal_gets_one_line_that_gives_way_to_a_warning_and_to_the_result(self):
        screen, device = os.openpty()
        self.addCleanup(os.close, screen)
        with (
            open(device, "w") as terminal,
            contextlib.redirect_stderr(terminal),
            mock.patch.dict(os.environ, TERM="xterm"),
            mock.patch("warnings.warn_explicit", lambda text, *_: terminal.write(text)),
        ):
            with status_line.step("x" * 200, quiet=False):
                shown = os.read(screen, 1000)
                warn("careful")
            print("result", file=terminal, flush=True)
            while b"result" not in shown:
                shown += os.read(screen, 1000)

        self.assertEqual({part.strip() for part in shown.split(b"\r\033[K")}, {b"", b"x" * 79, b"careful", b"result"})


SEARCH = """
import sys, time, actornas

def train(choices):
    print("training", choices["n"])
    time.sleep(0.6)
    return 1 / choices["n"]

if __name__ == "__main__":
    actornas.search(train, {"n": [0, 1, 2]}, evaluations=3, workers=int(sys.argv[1]))
"""


class TerminalTest(SearchCase):
    def search(self, workers, exit_code=0):
        """Returns all that a search writes to its terminal."""
        Path("search.py").write_text(SEARCH)
        screen, device = os.openpty()
        self.addCleanup(os.close, screen)
        command, shown = [sys.executable, "search.py", str(workers)], b""
        with subprocess.Popen(command, stdout=device, stderr=device, env={**os.environ, "TERM": "xterm"}) as caller:
            os.close(device)
            with contextlib.suppress(OSError):
                while more := os.read(screen, 1000):
                    shown += more
        self.assertEqual(caller.returncode, exit_code, shown)
        return shown.decode().replace("\r\n", "\n")

    def test_nothing_erases_what_a_function_prints(self):
        shown = self.search(workers=1)

        self.assertIn("training 2\n", shown)
        self.assertIn("\nZeroDivisionError", shown)
        self.assertNotRegex(shown, "\033\\[\\d*[AJK]")

    def test_the_bar_gives_way_to_a_traceback_and_to_the_result(self):
        shown = self.search(workers=2)
        visible = "\n".join(line.rpartition("\r\033[K")[2] for line in shown.split("\n"))

        self.assertIn("\r\033[Kstarting the search", shown)
        self.assertRegex(visible, "(?ms)^The function failed.*^ZeroDivisionError.*^Search finished")
        self.assertNotRegex(visible, "so far|s left|\033")

    def test_only_the_exception_tells_of_an_error(self):
        shown = self.search(workers=-1, exit_code=1)

        self.assertEqual(shown.count("the configuration has an error"), 1)
        self.assertEqual(shown.count("workers.count = -1"), 1)
