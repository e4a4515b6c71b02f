"""Strategies in Python after a kill, and on a cluster."""

from __future__ import annotations

from pathlib import Path

import actornas
from cluster_case import ClusterCase
from marks import slow
from search_case import SearchCase
from test_strategy import count, write_counting


@slow
class KilledTest(SearchCase):
    def test_a_class_has_its_results_after_a_kill(self) -> None:
        write_counting("time.sleep(3); os.kill(os.getppid(), signal.SIGKILL); signal.pause()")
        settings = {"search.controller-steps": 1}
        with self.assertRaisesRegex(actornas.SearchError, "signal 9"):
            count(settings=settings)
        self.wait_until(lambda: not self.processes())
        Path("fixed").touch()

        self.assertEqual([row["n"] for row in count(settings=settings)], [0, 1, 2, 3, 4, 5])
        self.assertEqual(Path("calls").read_text().split().count("0"), 1)

    def test_a_stop_does_not_wait_for_a_proposal_and_saves_the_trials(self) -> None:
        write_counting("os.kill(os.getppid(), signal.SIGTERM); time.sleep(30); open('waited', 'w')")
        with self.assertRaises(actornas.SearchError):
            count()
        self.assertFalse(Path("waited").exists())
        Path("fixed").touch()

        count()
        self.assertEqual(Path("calls").read_text().split(), list("012345"))


@slow
class SubmittedTest(ClusterCase):
    def test_the_core_node_runs_the_snapshot_of_a_strategy(self) -> None:
        Path("mine.py").write_text("def propose(results, space, random): return {'n': 7 + ('.work' in __file__)}")

        self.assertEqual([row["n"] for row in self.search(strategy="mine.py", evaluations=1)], [8])
