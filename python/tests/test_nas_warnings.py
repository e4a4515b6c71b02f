"""The warnings that the log of nas causes in Python."""

import contextlib
import io
import json
import warnings
from pathlib import Path

import actornas
from actornas._client.nas_warnings import NasWarnings
from search_case import SearchCase


class NasWarningsTest(SearchCase):
    def test_an_event_becomes_sentences(self) -> None:
        log = Path("local.jsonl")
        reader = NasWarnings(log)
        events = {"event": "winner-missing", "reason": "each has failed"}, {"event": "lease-lost", "task": 3}
        log.write_text("".join(json.dumps({"level": "WARN", **one}, separators=(",", ":")) + "\n" for one in events))

        with warnings.catch_warnings(record=True, action="always") as raised:
            reader.raise_new()

        texts = [str(one.message) for one in raised]
        self.assertEqual(texts, ["The search has no chosen model. Each has failed.", "Lease lost (task 3)."])

    def test_a_failed_trial_gets_a_line_only_if_it_has_no_traceback(self) -> None:
        reader, line = NasWarnings(Path("local.jsonl")), '14:05:50 warn evaluation-failed evaluation=1 reason="%s."'

        self.assertTrue(reader.takes(line % "The function raised an exception"))
        self.assertFalse(reader.takes(line % "The program ran longer than 2 s"))

    def test_a_failed_command_gets_a_sentence_and_no_line_of_the_log(self) -> None:
        with (
            contextlib.redirect_stdout(io.StringIO()),
            contextlib.redirect_stderr(io.StringIO()) as shown,
            warnings.catch_warnings(record=True, action="always") as raised,
        ):
            actornas.search(["sh", "-c", "test {n} != 2 && echo loss=1"], {"n": [1, 2, 3]}, objectives={"loss": "min"})

        self.assertRegex(shown.getvalue(), "note: trial .* failed: .*exit code 1")
        self.assertNotIn(" warn ", shown.getvalue())
        self.assertEqual([str(one.message)[:21] for one in raised], ["1 of 3 trials failed."])
