"""Strategies in Python, in real searches."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import actornas
import optuna
from actornas._client.launcher import call
from search_case import SearchCase

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
COUNTING = """\
import os, signal, subprocess, time
class Counting:
    seen = 0
    def observe(self, result):
        self.seen += 1
        result.choices.clear()
    def propose(self, results, space, random):
        print("loss: -1")
        if self.seen == 3 and not os.path.exists("fixed"):
            subprocess.Popen(["sleep", "600"])
            {fault}
        assert [one.choices["n"] for one in results] == list(range(self.seen))
        return dict(n=self.seen)
"""
SPACE: list[dict[str, object]] = [
    {"name": "kind", "choices": ["a", [1, 2], None]},
    {"name": "rate", "min": 1e-4, "max": 1.0, "log": True},
    {"name": "size", "min": 8, "max": 100, "step": 8, "log": True, "when": {"kind": ["a"]}},
    {"name": "size", "choices": [1, 2], "when": {"kind": [None]}},
    {"name": "drop", "min": -0.3, "max": 0.3, "step": 0.1, "when": {"rate": {"min": 0.01}}},
]


def count(**arguments: Any) -> actornas.Trials:
    usual: dict[str, Any] = {"strategy": "mine.py:Counting", "evaluations": 6, "quiet": True, "name": "run"}
    command = ["sh", "-c", f"echo {{n}} >>'{Path.cwd()}/calls'; echo loss={{n}}"]
    return actornas.search(command, {"n": range(50)}, objectives={"loss": "min"}, **usual | arguments)


def write_counting(fault: str) -> None:
    Path("mine.py").write_text(COUNTING.format(fault=fault))


def two_numbers(choices: dict[str, Any]) -> tuple[float, float]:
    loss = choices["rate"] + abs(choices.get("drop", 0))
    return float("nan") if choices.get("size") == 2 else loss, choices.get("size", 0)


class StrategyTest(SearchCase):
    def test_an_exception_names_its_line_and_a_resume_repeats_no_trial(self) -> None:
        write_counting("random.choice([])")
        with self.assertRaisesRegex(actornas.SearchError, "strategy mine.Counting: mine.py:11, in propose: IndexError"):
            count()
        self.assertIn("loss: -1", Path("runs/run/strategy/stdout.txt").read_text())
        Path("fixed").touch()

        self.assertEqual([row["loss"] for row in count()], [0, 1, 2, 3, 4, 5])
        self.assertEqual(Path("calls").read_text().split(), list("012345"))

    def test_a_wrong_name_is_rejected_before_the_run_exists(self) -> None:
        write_counting("pass")
        with self.assertRaisesRegex(actornas.ConfigurationError, "mine.py has no 'propose'. It has: Counting$"):
            count(strategy="mine.py")
        self.assertFalse(Path("runs/run").exists())

    def test_an_endless_loop_is_shown(self) -> None:
        # The timeout also limits the loading, so this file imports nothing.
        Path("mine.py").write_text("def endless(results, space, random):\n    while True: space.draw(random)\n")

        with self.assertRaisesRegex(actornas.SearchError, r"mine.py:2, in endless: .*run.strategy-timeout"):
            count(strategy="mine.py:endless", settings={"run.strategy-timeout": "2s"})

    def test_a_function_of_a_script_needs_nothing_installed(self) -> None:
        script = """import actornas
trials = actornas.search(lambda c: c["n"], {"n": range(50)}, evaluations=3, quiet=True,
                         strategy=lambda results, space, random: {"n": 7 * len(results)})
print([row["n"] for row in trials])"""
        self.assertEqual(subprocess.check_output([sys.executable, "-S", "-c", script], text=True), "[0, 7, 14]\n")

    def test_a_sampler_gets_conditions_failures_and_several_objectives(self) -> None:
        told = self.folder / "told"

        def constraints(trial: Any) -> list[float]:
            with told.open("a") as file:
                print(trial.user_attrs["width"], file=file)
            return [0]

        trials = actornas.search(
            two_numbers,
            SPACE,
            objectives={"loss": "min", "width": "max"},
            strategy=optuna.samplers.NSGAIISampler(population_size=5, constraints_func=constraints),
            evaluations=30,
            quiet=True,
        )

        widths = [row["width"] for row in list(trials)[:-1] if row["state"] == "complete"]
        self.assertLess(len(widths), 29)
        self.assertEqual(list(map(float, told.read_text().split())), widths)

    def test_tpe_learns_under_a_bound_that_steers(self) -> None:
        space = {str(i): [0, 1, 2, 3] for i in range(8)}
        costs = [{"value": size, "when": {name: size}} for name, sizes in space.items() for size in sizes]
        trials = actornas.search(
            lambda c: {"loss": -sum(int(name) for name in c if c[name]), "flops": sum(c.values())},
            space,
            constraints={"flops": {"max": 5, "estimate": costs}},
            strategy=optuna.samplers.TPESampler(),
            evaluations=100,
            workers=1,
            seed=1,
            quiet=True,
        )

        self.assertTrue(all(row["feasible"] for row in trials))
        self.assertLess(sum(row["loss"] for row in trials[50:]) / 50, -14)  # random search has about -11

    def test_a_study_compares_the_example_under_one_name(self) -> None:
        shutil.copytree(EXAMPLES, "examples")
        ended = call(
            *("study", "--config=examples/cells/table.conf", "--epochs=1", "--seeds=1", "--run-id=s", "--no-training"),
            "--strategies=random,examples/strategy/my_method.py:propose",
        )

        self.assertEqual(ended.returncode, 0, ended.stderr)
        self.assertIn("my_method.propose-1", os.listdir("runs/s"))
        self.assertIn("\nmy_method.propose,", Path("runs/s/figures/summary.csv").read_text())
