"""Tests searches on a cluster that are interrupted, extended or wrong."""

import os
import signal
import threading

import actornas
from cluster_case import ClusterCase
from marks import slow


@slow
class SlowClusterTest(ClusterCase):
    def test_the_same_call_comes_back_to_an_interrupted_search_and_extends_it(self):
        begun, go = self.home / "begun", self.home / "go"
        script = f"touch {begun}; until [ -e {go} ]; do sleep 0.1; done; echo loss={{n}}"

        def interrupt_and_release():
            self.wait_until(begun.exists)
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
            self.wait_until(lambda: any("resume" in command for command in self.processes(whole=True)))
            go.touch()

        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        threading.Thread(target=interrupt_and_release, daemon=True).start()
        self.assertRaises(KeyboardInterrupt, self.search, script)
        trials = self.search(script, evaluations=3)

        self.assertEqual(len(trials), 3)
        self.assertEqual(list(self.home.glob("runs/search-*")), [trials.folder])
        self.assertEqual(os.listdir(), [])

    def test_failures_and_mistakes_raise_what_they_raise_on_one_machine(self):
        script = "echo no data for {n} >&2; exit 1"

        with self.assertRaisesRegex(actornas.SearchError, "The last trial: .*no data"):
            self.search(script, name="bad")
        with self.assertRaisesRegex(actornas.ConfigurationError, "seed cannot change"):
            self.search(script, name="bad", seed=77)
        with self.assertRaisesRegex(actornas.ConfigurationError, "evaluation.timeout"):
            self.search(settings={"evaluation.timout": "1s"})
        self.assertEqual(os.listdir(), [])
