"""The results of shrink() and search_model() fit one screen."""

import json
from pathlib import Path

from actornas import FoundModel, SmallerModel, SmallerModels
from actornas._job import screen
from actornas._job.table import with_shares
from search_case import SearchCase

COSTS = {"flops": 8.18e9, "parameters": 25.6e6, "latency_ms": 123.4}
MANY = ["accuracy", *(f"mean_average_precision_at_an_overlap_of_{n}" for n in range(9))]


def numbers(names, share=1.0):
    quality = {prefix + name: 0.7654 for prefix in ("", "test_") for name in ("loss", *names)}
    return with_shares(quality | {name: share * value for name, value in COSTS.items()}, COSTS)


class ScreenTest(SearchCase):
    def smaller(self, count, names):
        Path("layers.json").write_text('{"widths": {}, "skipped": []}')
        bounds = [(n + 1) / 20 for n in range(count)]
        models = [SmallerModel(one, Path("model.pt2"), "uniform pruning", numbers(names, one), print) for one in bounds]
        return SmallerModels(models, numbers(names), {}, self.folder / "runs/a b", ["A note."] * (1 + 3 * count))

    def fitting(self, result):
        text = str(result)
        self.assertLessEqual(len(text.splitlines()), 30, text)
        self.assertLessEqual(max(map(len, text.splitlines())), 100, text)
        return text

    def test_four_bounds_with_an_accuracy_and_test_data_lose_nothing(self):
        text = self.fitting(self.smaller(4, ["accuracy"]))

        self.assertNotIn("...", text)
        self.assertIn("nas show 'runs/a b'", text)

    def test_the_most_bounds_keep_their_rows_and_the_first_warning(self):
        models = self.smaller(16, MANY)
        models._warnings, models._cluster = ["It overfits. " * 50] * 16, "http://lab:8558"

        text = self.fitting(models)

        self.assertEqual(text.count("uniform pruning"), 16)
        for part in "test_accuracy", "18 more columns", "warning: It overfits", "15 more warnings", "'a b' --core http":
            self.assertIn(part, text)

    def test_a_hundred_long_choices_are_shown_or_counted(self):
        places = [{"path": "stage." * 20, "decision": f"label{n}", "chosen": "Conv2d\n" * 30} for n in range(100)]
        description = {"choices": {}, "places": places, "latency_rows": 8, "export_failure": "it fails " * 50}
        Path("choices.json").write_text(json.dumps(description))
        found, baseline = (FoundModel(self.folder, Path("model.pt2"), numbers(MANY), 1, None) for _ in range(2))
        found.baseline = baseline
        for count in 0, 1, 20:
            found._warnings = ["It overfits. " * 50] * count

            text = self.fitting(found)

            self.assertIn(f"and {100 - text.count('(label')} more places", text)
            self.assertRegex(text, r"(?s)\(label0\).*\nbaseline model .*\nchosen model .* 1 minibatch\..*load\(\)\n")
            self.assertEqual("warning: " in text, count > 0)

    def test_one_omitted_text_is_in_the_singular(self):
        self.assertEqual(screen.first(["a", "b " * 80], 2, "layer"), ["a", "... and 1 more layer"])
