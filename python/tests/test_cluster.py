"""Tests search() and load() on a cluster. slow_cluster.py has the interruptions and failures."""

from unittest import mock

import actornas
from cluster_case import ClusterCase
from small_text import CONVERSATIONS, SHORT


class ClusterTest(ClusterCase):
    def test_a_search_gives_its_trials_and_files_and_does_not_run_twice(self):
        trials = self.search(name="first")

        self.assertEqual((len(trials), trials.state), (2, "finished"))
        self.assertEqual((trials.files(out="won") / "model.txt").read_text(), f"{trials.best.choices['n']}\n")
        with self.assertWarnsRegex(UserWarning, "Nothing was evaluated") as warned:
            self.assertEqual(self.search(name="first"), trials)
        self.assertIn("cluster_case.py", warned.filename)

    def test_a_text_gives_its_model_with_the_files_for_transformers(self) -> None:
        with mock.patch("tempfile.tempdir", str(self.folder)):
            model = actornas.search_text(CONVERSATIONS, cluster=self.cluster, **SHORT)

        with model:
            self.assertEqual(model.answer("Who is the king?", temperature=0), "A king.")
        self.assertTrue((model.folder / "modeling_nas.py").exists())

    def test_workers_belong_to_the_nodes(self):
        self.assertRaisesRegex(actornas.ConfigurationError, "each node", self.search, workers=2)
