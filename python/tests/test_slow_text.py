"""Tests search_text() on a cluster."""

from unittest import mock

import actornas
from cluster_case import ClusterCase
from marks import slow
from small_text import CONVERSATIONS, SHORT


@slow
class ClusterTextTest(ClusterCase):
    def test_a_text_gives_its_model_with_the_files_for_transformers(self) -> None:
        with mock.patch("tempfile.tempdir", str(self.folder)):
            model = actornas.search_text(CONVERSATIONS, cluster=self.cluster, **SHORT)

        with model:
            self.assertEqual(model.answer("Who is the king?", temperature=0), "A king.")
        self.assertTrue((model.folder / "modeling_nas.py").exists())
