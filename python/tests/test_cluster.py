"""Tests search() and load() on a cluster. test_slow_cluster.py has the interruptions and failures."""

import actornas
from cluster_case import ClusterCase


class ClusterTest(ClusterCase):
    def test_a_search_gives_its_trials_and_files_and_does_not_run_twice(self):
        trials = self.search(name="first")

        self.assertEqual((len(trials), trials.state), (2, "finished"))
        self.assertEqual((trials.files(out="won") / "model.txt").read_text(), f"{trials.best.choices['n']}\n")
        with self.assertWarnsRegex(UserWarning, "Nothing was evaluated") as warned:
            self.assertEqual(self.search(name="first"), trials)
        self.assertIn("cluster_case.py", warned.filename)

    def test_workers_belong_to_the_nodes(self):
        self.assertRaisesRegex(actornas.ConfigurationError, "each node", self.search, workers=2)
