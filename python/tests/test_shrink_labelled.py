"""The usual score of each task on a labelled file, beside that of other scorers, and the search for a largest loss."""

import copy
import csv
import json
import math
import random
import warnings

import actornas
import library_models as tiny
import torch
import transformers
from actornas._shrink import steps
from actornas._shrink.errors import DataError
from actornas._shrink.labelled.records import Record
from actornas._shrink.labelled.scoring import without_tested
from actornas._shrink.request import Request
from PIL import Image
from scipy import stats
from search_case import SearchCase
from sentence_transformers import SentenceTransformer
from sklearn import metrics
from test_shrink_command import CommandCase

CLASSIFIER = transformers.BertForSequenceClassification
TESTED = [" ".join(random.Random(-row).choices(tiny.WORDS[2:200], k=3 + row % 4)) for row in range(1, 401)]
NAMES = {0: "bad", 1: "fair", 2: "good"}


def tokens(rows):
    sides = [rows] if isinstance(rows[0], str) else map(list, zip(*rows))
    return tiny.tokenizer()(*sides, padding=True, return_tensors="pt")


@torch.no_grad()
def centred(model):
    """Lets a random classifier give all of its classes."""
    model.classifier.weight *= 20
    model.classifier.bias -= model(**tokens(tiny.TEXTS)).logits.flatten(0, -2).mean(0)
    return model


@torch.no_grad()
def logits(model, rows):
    return model(**tokens(rows)).logits


class ScoreTest(SearchCase):
    def scoring(self, model, name, train=tiny.TEXTS, **arguments):
        usual = {"collate": tokens, "processor": tiny.tokenizer(), "labelled": name}
        return steps.split(Request(model, {"train": train}, "flops", [0.5], **usual | arguments))[1]

    def scores(self, *arguments, **more):
        scored = self.scoring(*arguments, **more).compared(None).own
        return {name: score.value() for name, score in scored.scores.items()}

    def lines(self, records):
        (self.folder / "test.jsonl").write_text("".join(f"{json.dumps(one)}\n" for one in records))
        return "test.jsonl"

    def assert_scores(self, found, **expected):
        self.assertEqual(list(found), list(expected))
        for name, value in expected.items():
            self.assertAlmostEqual(found[name], value, 4, name)

    def test_classes_have_names_or_numbers_in_any_kind_of_file(self):
        model, labels = centred(tiny.bert(CLASSIFIER, id2label=NAMES)), [row % 3 for row in range(400)]
        with open("excel.csv", "w", encoding="utf-16", newline="") as file:
            rows = [(f"{row}, a", text, NAMES[label].upper()) for row, (text, label) in enumerate(zip(TESTED, labels))]
            csv.writer(file, delimiter=";").writerows([("id", "Sentence", "Label"), *rows])
        (self.folder / "bare.tsv").write_text("".join(f"{text}\t{label}.0\n" for text, label in zip(TESTED, labels)))
        found = logits(model, TESTED).argmax(1)

        for name in "excel.csv", "bare.tsv", self.lines({"text": t, "label": n} for t, n in zip(TESTED, labels)):
            accuracy, f1 = metrics.accuracy_score(labels, found), metrics.f1_score(labels, found, average="macro")
            self.assert_scores(self.scores(model, name), accuracy=accuracy, f1=f1)

    def test_a_fault_of_the_file_names_its_line(self):
        model = tiny.bert(CLASSIFIER, id2label=NAMES)
        for name, text, message in [
            ("a.csv", 'text,label\n"w1\nw2",bad\nw3,great\n', r"a.csv line 4: the label 'great' .*bad, fair, good"),
            ("b.jsonl", '{"text": "w1", "label": 0}\n{"text": "w2", "label": 3}', "line 2: the label 3"),
            ("c.jsonl", '{"text": "w1", "label": 0}\n{"text": ', "line 2 is no valid JSON"),
            ("d.csv", "text,stars\nw1,1\n", "text, stars.*--label-field"),
            ("e.csv", "text,label\n" + "".join(f"{text},0\n" for text in tiny.TEXTS), "also in the test file"),
        ]:
            (self.folder / name).write_text(text)
            self.assertRaisesRegex(DataError, message, self.scoring, model, name)

    def test_names_that_are_numbers_come_before_the_places(self):
        model = tiny.bert(CLASSIFIER, id2label={0: "1", 1: "2", 2: "3"})

        task = self.scoring(model, self.lines({"text": TESTED[n], "label": n} for n in (1, 2, 3))).task

        self.assertEqual([one.label for one in task.examples], [0, 1, 2])
        stray = self.lines({"text": TESTED[n], "label": n} for n in (1, 0))
        self.assertRaisesRegex(DataError, "line 2: the label 0", self.scoring, model, stray)

    def test_a_constant_answer_keeps_nothing_of_a_score_on_a_rare_class(self):
        model = centred(tiny.bert(CLASSIFIER))
        model.classifier.bias.data[0] += logits(model, TESTED).diff().quantile(0.92)
        labels = logits(model, TESTED).argmax(1).tolist()
        scoring = self.scoring(model, self.lines({"text": t, "label": n} for t, n in zip(TESTED, labels)))
        constant = copy.deepcopy(model)
        constant.classifier.bias.data[0] = 1000

        compared = scoring.compared(constant)

        self.assertGreater(compared.own.main.value(), 0.9)
        self.assertAlmostEqual(compared.kept(), 0, 4)

    def test_a_file_of_pairs_is_read_so_with_any_form_of_data(self):
        name = self.lines({"premise": text, "hypothesis": "w1", "label": 0} for text in TESTED)

        scoring = self.scoring(tiny.bert(CLASSIFIER), name, dict(tokens(tiny.TEXTS)), collate=None)

        self.assertEqual(scoring.title, "test.jsonl (premise, hypothesis, label)")
        self.assertEqual(scoring.compared(None).own.main.rows, 400)

    def test_a_cell_may_have_what_pandas_writes_for_a_list(self):
        for cell, expected in {
            "[0 2]": ["0", "2"],
            "['a b' 'c']": ["a b", "c"],
            "a; b": ["a", "b"],
            "{'text': array(['w4'], dtype=object)}": [{"text": ["w4"]}],
        }.items():
            self.assertEqual(Record("", 1, {"cell": cell}).items("cell"), expected)

    def test_several_labels_are_names_or_flags(self):
        model = centred(tiny.bert(CLASSIFIER, id2label=NAMES, problem_type="multi_label_classification"))
        flags = [[row >> place & 1 for place in range(3)] for row in range(400)]
        named = [[NAMES[place] for place in range(3) if own[place]] for own in flags]
        found = logits(model, TESTED) > 0

        for fields in (
            [{"labels": own} for own in named],
            [{"labels": own} for own in flags],
            [dict(zip(NAMES.values(), own)) for own in flags],
        ):
            scores = self.scores(model, self.lines({"text": text, **own} for text, own in zip(TESTED, fields)))
            f1 = metrics.f1_score(flags, found, average="micro")
            self.assert_scores(scores, f1=f1, accuracy=metrics.accuracy_score(flags, found))

    def test_an_entity_counts_only_if_all_its_words_are_right(self):
        model = tiny.bert(transformers.BertForTokenClassification, id2label={0: "O", 1: "B-PER", 2: "I-PER"})
        model.register_forward_hook(
            lambda _, args, given, result: type(result)(logits=torch.eye(3)[(given["input_ids"] - 2) % 3]),
            with_kwargs=True,
        )
        # The model finds "w1 w2", "w1" and "w4". The first two words of the second sentence are one entity.
        long = "w0 O\n" * 20
        (self.folder / "test.conll").write_text(
            f"-DOCSTART- O\n\nw1 X I-PER\nw2 X I-PER\nw0 X O\n\nw1\tB-PER\nw0\tE-PER\n{long}w4 S-PER\n"
        )

        self.assert_scores(self.scores(model, "test.conll"), f1=2 / 3)
        (self.folder / "test.conll").write_text("w1 O\nw2 B-LOC\n")
        self.assertRaisesRegex(DataError, "line 2: the tag 'B-LOC'", self.scoring, model, "test.conll")

    def test_an_answer_is_found_in_any_window_of_its_context(self):
        def marked(_, args, given, result):
            return type(result)(
                start_logits=(given["input_ids"] == 9).float(), end_logits=(given["input_ids"] == 10).float()
            )

        model, context = tiny.bert(transformers.BertForQuestionAnswering), "w1 " * 30 + "w7 w8 w2"
        model.register_forward_hook(marked, with_kwargs=True)
        asked = [{"question": "w3", "answers": [{"text": "W7 w8."}]}, {"question": "w4", "answers": [{"text": "w8"}]}]
        name = self.lines([{"data": [{"paragraphs": [{"context": context, "qas": asked}]}]}])

        train, tokenizer = [*zip(tiny.TEXTS, tiny.TEXTS)], tiny.tokenizer()

        self.assert_scores(self.scores(model, name, train, processor=tokenizer), f1=5 / 6, exact_match=0.5)
        self.assertIsNone(tokenizer.backend_tokenizer.truncation)

    def test_a_reranker_orders_the_passages_of_each_query_or_scored_pairs(self):
        model, train = tiny.bert(CLASSIFIER, num_labels=1), [*zip(tiny.TEXTS, tiny.TEXTS)]
        pairs = [(TESTED[row // 5], TESTED[row]) for row in range(100)]
        found, labels = logits(model, pairs).view(20, 5), torch.eye(5).repeat(4, 1)

        def scores(values):
            return self.scores(
                model, self.lines({"query": q, "passage": p, "label": v} for (q, p), v in zip(pairs, values)), train
            )

        mrr = metrics.label_ranking_average_precision_score(labels, found)
        self.assert_scores(scores(labels.flatten().tolist()), ndcg=metrics.ndcg_score(labels, found), mrr=mrr)
        graded = [row % 7 / 2 for row in range(100)]
        self.assert_scores(scores(graded), spearman=stats.spearmanr(graded, found.flatten()).statistic)

    def test_an_embedder_retrieves_among_all_passages_with_its_prompts(self):
        prompts = {"query": "w901 ", "document": "w902 "}
        model = SentenceTransformer(tiny.saved(tiny.bert(), self.folder / "bare"), device="cpu", prompts=prompts)
        queries, passages = TESTED[:30], [f"{text} w5" for text in TESTED[:30]]
        found = model.similarity(model.encode_query(queries), model.encode_document(passages))

        scores = self.scores(
            model, self.lines({"query": q, "passage": p} for q, p in zip(queries, passages)), collate=None
        )

        self.assertAlmostEqual(scores["ndcg"], metrics.ndcg_score(torch.eye(30), found, k=10), 4)

    def test_a_decoder_has_the_perplexity_of_its_own_loss(self):
        model = transformers.GPT2LMHeadModel(
            transformers.GPT2Config(vocab_size=1000, n_embd=16, n_layer=1, n_head=2)
        ).eval()
        (self.folder / "test.txt").write_text("\n".join(TESTED))
        ids = torch.tensor(tiny.tokenizer()(" ".join(TESTED), verbose=False).input_ids)
        ids = ids[: len(ids) // 16 * 16].view(-1, 16)

        perplexity = self.scores(model, "test.txt")["perplexity"]

        self.assertAlmostEqual(math.log(perplexity), model(ids, labels=ids).loss.item(), 4)
        shifted, fresh = list(ids.flatten()[2:162].view(10, 16)), list(torch.randint(1000, (5, 16)))
        self.assertEqual(without_tested(shifted + fresh, self.scoring(model, "test.txt").task), fresh)

    def test_pictures_have_the_class_of_their_subfolder(self):
        model, _ = tiny.resnet()
        model.pretrained_cfg["label_names"] = ["cat", "sea lion", "dog"]
        for name in "sea_lion/1.png", "sea_lion/2.png", "2/3.png", ".hidden/4.png":
            (self.folder / "test" / name).parent.mkdir(parents=True, exist_ok=True)
            Image.effect_noise((40, 40), 50).save(self.folder / "test" / name)

        scoring = self.scoring(model, "test", torch.randn(20, 3, 32, 32), collate=None)

        self.assertEqual([one.label for one in scoring.reporting], [2, 1, 1])
        self.assertEqual(scoring.compared(None).own.counts.sums()[1].sum(), 3)

    def test_half_of_the_rows_choose_and_too_few_are_refused(self):
        model, name = tiny.bert(CLASSIFIER), self.lines({"text": text, "label": 0} for text in TESTED * 2)

        with self.assertWarnsRegex(UserWarning, "uncertain"):
            scoring = self.scoring(model, name, max_loss=1)

        parts = [{one.inputs for one in part} for part in (scoring.choosing, scoring.reporting)]
        self.assertEqual([*map(len, parts), len(set.union(*parts))], [200, 200, 400])
        self.assertRaisesRegex(DataError, "at least 1,000", self.scoring, model, name, max_loss=0.2)
        self.assertRaisesRegex(
            actornas.ConfigurationError, "labelled rows", actornas.shrink, model, train=[], max_loss=1
        )


class LargestLossTest(CommandCase):
    def setUp(self):
        super().setUp()
        self.enterContext(warnings.catch_warnings(action="ignore"))
        model = centred(tiny.bert(CLASSIFIER, id2label=NAMES))
        tiny.saved(model, self.home / "given")
        self.labels = logits(model, TESTED).argmax(1).tolist()
        rows = (
            f"{text},{NAMES[label]},{'ab'[row % 2]}\n" for row, (text, label) in enumerate(zip(TESTED, self.labels))
        )
        (self.home / "test.csv").write_text("".join(["text,label,site\n", *rows]))

    def test_the_command_reports_the_score_of_the_written_model_on_the_rows_that_did_not_choose(self):
        printed = self.shrink(
            "given --data texts.txt --test test.csv --max-loss 25 --by site --time 30s --json --out small"
        )

        [record], run = json.loads(printed)["models"], self.home / json.loads(printed)["run"]
        [quality] = [json.loads(file.read_text()) for file in run.rglob("quality.json")]
        rows = [line - 2 for line in quality["tested_lines"]]
        batch = f"tokenizer({[TESTED[row] for row in rows]}, padding=True, return_tensors='pt')"
        found = self.load("small", f"model(**{batch}).logits.argmax(1).tolist()")
        accuracy = metrics.accuracy_score([self.labels[row] for row in rows], found)
        self.assertEqual(len(rows), 200)
        self.assertAlmostEqual(record["numbers"]["test_accuracy"], accuracy, 5)
        self.assertAlmostEqual(record["changes"]["test_accuracy"]["points"], 100 * (accuracy - 1), 3)
        self.assertIn("score-by-group", [table["name"] for table in quality["tables"]])
        restored = actornas.restore(run, CLASSIFIER.from_pretrained(self.home / "given"))
        self.assertEqual(logits(restored, [TESTED[row] for row in rows]).argmax(1).tolist(), found)
        written = b"".join(file.read_bytes() for file in (self.home / "small").rglob("*") if file.is_file())
        self.assertFalse(any(text.encode() in written for text in [*TESTED, *tiny.TEXTS]))

    def test_a_ruined_model_is_written_only_by_force(self):
        line = "given --data texts.txt --test test.csv --flops 0.02 --time 25s --out small"

        message = self.shrink(line, 13)

        self.assertIn("is ruined", message)
        self.assertFalse((self.home / "small").exists())
        printed = self.shrink(f"{line} {message.rpartition('add ')[2]}")
        self.assertRegex(" ".join(printed.split()), r"400 rows of test.csv \(text, label\). It has the agreement 0\.")
        self.assertIn("**Warning.**", (self.home / "small/README.md").read_text())
