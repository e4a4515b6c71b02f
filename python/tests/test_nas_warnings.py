"""The warnings that the log of nas causes in Python."""

import json
import warnings
from pathlib import Path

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
        self.assertEqual(texts, ["The search has no winner. Each has failed.", "Lease lost (task 3)."])
