"""The agreement of each kind of output, the rows that report it, and the failure of a poor model."""

import json
import math
import random
import unittest
import warnings

import actornas
import library_models as tiny
import torch
import transformers
from actornas._client.launcher import call
from actornas._shrink import steps
from actornas._shrink.distil.agreement import Answers
from actornas._shrink.distil.distance import Output
from actornas._shrink.libraries import decoders
from actornas._shrink.libraries import sentence_transformers as embedders
from actornas._shrink.report import examination, scores
from actornas._shrink.report.scores import Estimate
from actornas._shrink.request import Request
from search_case import SearchCase
from sentence_transformers import SentenceTransformer
from shrink_case import X, Y, trained
from sklearn import metrics
from torch import nn
from torch.nn import functional as F


def answers(kind, own, original):
    return Answers.of(Output("", kind, channels=own.shape[1]), own, original, torch.arange(len(own)), len(own))


def split(model, train, **arguments):
    return steps.split(Request(model, {"train": train}, "flops", [0.5], **arguments))[0]


def tokens(rows):
    return tiny.tokenizer()(rows, padding=True, return_tensors="pt")


class AgreementTest(unittest.TestCase):
    def setUp(self):
        torch.manual_seed(0)
        self.original = torch.randn(400, 4) + torch.tensor([3, 0, 0, -1])
        self.own = self.original + 0.5 * torch.randn(400, 4)

    def test_each_kind_has_the_number_of_scikit_learn(self):
        own, original = self.own, self.original
        centre, absent = F.normalize(original).mean(0), torch.tensor([-1, 1, 1, 1])
        for kind, expected in {
            "logits": metrics.balanced_accuracy_score(original.argmax(1), own.argmax(1)),
            "tokens": metrics.accuracy_score(original.argmax(1), own.argmax(1)),
            "labels": metrics.f1_score(original * absent > 0, own * absent > 0, average="macro"),
            "values": metrics.r2_score(original, own),
            "directions": F.cosine_similarity(F.normalize(own) - centre, F.normalize(original) - centre).mean().item(),
        }.items():
            with self.subTest(kind):
                self.assertAlmostEqual(answers(kind, own, original).agreement().value(), expected, 4)
                self.assertAlmostEqual(answers(kind, original, original).agreement().value(), 1, 4)

    def test_a_constant_answer_stays_far_from_1(self):
        constant = self.original.mean(0).expand_as(self.original)

        for kind in "logits", "labels", "values", "directions":
            with self.subTest(kind):
                self.assertLess(answers(kind, constant, self.original).agreement().value(), 0.5)

    def test_a_constant_channel_does_not_decide_the_agreement_of_values(self):
        for channels in 4, 64:
            original = torch.randn(200, channels).index_fill(1, torch.tensor(0), 0)
            self.assertGreater(answers("values", original + 0.01, original).agreement().value(), 0.999)

    def test_batches_give_the_number_of_all_rows(self):
        for kind in "logits", "values", "directions":
            parts = [answers(kind, *pair) for pair in zip(self.own.split(7), self.original.split(7))]
            whole = answers(kind, self.own, self.original)
            self.assertAlmostEqual(Answers.joined(parts).agreement().value(), whole.agreement().value(), 5)

    def test_an_embedder_reports_its_neighbours_and_a_reranker_its_order(self):
        ranked = answers("values", torch.tensor([[1.0], [3], [2], [0], [9]]), torch.tensor([[1.0], [2], [3], [4], [5]]))
        order = examination.Findings([ranked], range(5), [(query, "") for query in "aaabb"], []).scores["order"]
        kept, lost = (
            examination.Findings([answers("directions", own, self.original)], range(400), [], []).scores["neighbours"]
            for own in (2 * self.original, self.original.flip(0))
        )

        self.assertEqual((order.value(), kept.value()), (0.75, 1))
        self.assertLess(lost.value(), 0.1)

    def test_intervals_cover_a_rare_loss_as_often_as_they_claim(self):
        samples = (torch.rand(300, 60) > 0.03).unbind()

        found = [Estimate.of(scores.mean(one, answers=60), most=1) for one in samples]

        self.assertGreater(sum(one.low <= 0.97 <= one.high for one in found), 0.93 * 300)
        self.assertLess(sum(one.high - one.low for one in found) / 300, 0.12)

    def test_the_interval_of_a_share_ends_at_0_unlike_that_of_a_difference_or_a_similarity(self):
        values = torch.tensor([1.0, 0, 0, 0, 0, 0])
        share = scores.mean(values, answers=6)

        self.assertEqual(Estimate.of(share, most=1).low, 0)
        self.assertLess(Estimate.of(share.minus(scores.mean(0 * values))).low, 0)
        self.assertLess(Estimate.of(scores.mean(values), most=1).low, 0)

    def test_the_rows_of_one_unit_give_no_narrower_interval(self):
        values = torch.randn(30)
        once = Estimate.of(scores.mean(values))
        copied = Estimate.of(scores.mean(values.repeat(10)), [row % 30 for row in range(300)])

        self.assertAlmostEqual(copied.error, once.error, 4)
        self.assertTrue(math.isnan(Estimate.of(scores.mean(values[:1])).low))


class KindTest(unittest.TestCase):
    def kinds(self, model, train, **arguments):
        return [output.kind for output in split(model, train, **arguments).goal.comparison.outputs]

    def test_the_config_names_the_kind(self):
        classifier = transformers.BertForSequenceClassification
        for kind, model in [
            ("logits", tiny.bert(classifier)),
            ("labels", tiny.bert(classifier, problem_type="multi_label_classification")),
            ("values", tiny.bert(classifier, num_labels=1)),
            ("tokens", tiny.bert(transformers.BertForMaskedLM)),
        ]:
            self.assertEqual(self.kinds(model, tiny.TEXTS, collate=tokens), [kind])

    def test_a_plain_tensor_needs_distill_or_a_loss_that_shows_its_kind(self):
        model, rows = nn.Sequential(nn.Linear(8, 16), nn.Linear(16, 3)), (X, F.one_hot(Y).float())

        self.assertRaisesRegex(actornas.ConfigurationError, 'distill="logits"', split, model, X)
        for kind, loss in {
            "logits": F.cross_entropy,
            "labels": F.binary_cross_entropy_with_logits,
            "values": F.mse_loss,
        }.items():
            self.assertEqual(self.kinds(model, rows, loss=lambda m, batch, f=loss: f(m(batch[0]), batch[1])), [kind])


class RowsTest(SearchCase):
    def parts(self, *arguments, **more):
        return [split.numbers() for split in split(*arguments, **more).data.splits(with_report=True).values()]

    def test_no_copy_of_a_row_is_in_two_parts(self):
        for rows in X[:150].repeat(6, 1), list(X[:150].repeat(6, 1)):
            train, valid, report = ([row % 150 for row in own] for own in self.parts(trained(), rows, distill="logits"))

            self.assertEqual(
                [len(own) for own in (set(train), valid, report, {*train, *valid, *report})], [120, 15, 15, 150]
            )

    def test_texts_in_another_case_and_the_pairs_of_a_query_stay_together(self):
        model = tiny.bert(transformers.BertForSequenceClassification)
        pairs = [[query, passage] for passage in tiny.TEXTS[:3] for query in tiny.TEXTS]

        for rows in tiny.TEXTS + [f" {text.upper()}" for text in tiny.TEXTS], pairs:
            parts = [{row % 120 for row in own} for own in self.parts(model, rows, collate=tokens)]
            self.assertEqual([*map(len, parts), len(set.union(*parts))], [96, 12, 12, 120])

    def test_too_few_rows_for_an_agreement_are_named_before_the_work(self):
        with self.assertWarnsRegex(UserWarning, "Only 20 rows .* needs 300"):
            split(trained(), X[:200], distill="logits", at_least={"agreement": 0.99})

    def embedder(self, **more):
        folder = tiny.saved(tiny.bert(max_position_embeddings=128), self.folder / "bare")
        model = SentenceTransformer(folder, device="cpu", **more)
        model.max_seq_length = 128
        return model

    def test_an_embedder_of_long_texts_trains_on_some_joined_ones(self):
        original = split(self.embedder(), tiny.TEXTS, batch_size=16)

        widths = [batch["input_ids"].shape[1] for batch in original.batches("train", range(9))]

        self.assertEqual([width > 20 for width in widths], [False] * 8 + [True])

    def test_an_embedder_reads_each_of_its_prompts(self):
        random.seed(0)
        firsts = embedders._features(self.embedder(prompts={"query": "w901 ", "document": "w902 "}), ["w5"] * 40)

        self.assertEqual({tiny.WORDS[row[0]] for row in firsts["input_ids"]}, {"w5", "w901", "w902"})

    def test_conversations_get_the_template_and_plain_texts_are_recognized(self):
        tokenizer = tiny.tokenizer()
        tokenizer.chat_template = "{% for one in messages %}w900 {{ one.content }} w901 {% endfor %}"
        chat = [{"role": "user", "content": "w1"}, {"role": "assistant", "content": "w2"}]

        [row] = decoders.chats(tokenizer, None, [chat, chat])

        self.assertEqual(tokenizer.decode(row), "w900 w1 w901 w900 w2 w901")
        self.assertEqual(
            [decoders.have_template(tokenizer, [text]) for text in ("w1 w901 w900 w2", "w1")], [True, False]
        )


class VerdictTest(SearchCase):
    def shrink(self, **arguments):
        usual = {"train": X, "distill": "logits", "minibatches": 30, "settings": {"search.epochs": 1}, "quiet": True}
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return actornas.shrink(trained(), **usual | arguments)

    def test_the_numbers_are_those_of_rows_that_have_not_chosen_and_the_run_shows_what_was_lost(self):
        models = self.shrink(flops=0.3, train=list(X), by=lambda row: "high" if row[0] > 0 else "low")

        [small], rows = models, X[split(trained(), X, distill="logits").data.splits(True)["report"].numbers()]
        kept = metrics.balanced_accuracy_score(trained().eval()(rows).argmax(1), small.load()(rows).argmax(1))
        self.assertAlmostEqual(small.numbers["agreement"], kept, 5)
        low, high = small.intervals["agreement"]
        self.assertTrue(kept - 0.2 < low < kept <= high <= 1)
        shown = call("show", str(models.folder)).stdout
        for text in "neither trained nor chosen", "Answers by class", "Agreement by group", f"{kept:.4f}":
            self.assertIn(text, " ".join(shown.split()))
        self.assertEqual(json.loads(small.path.with_name("quality.json").read_text())["intervals"], small.intervals)

    def test_a_missed_goal_fails_and_leaves_the_closest_model(self):
        def evaluate(model, batch):
            return {"calm": -model(batch).abs().mean()}

        with self.assertRaisesRegex(actornas.QualityError, "No model has calm 1") as raised:
            self.shrink(at_least={"calm": 1}, evaluate=evaluate)

        [closest] = raised.exception.closest
        self.assertRaises(actornas.QualityError, closest.save, "small")
        self.assertFalse((self.folder / "small").exists())
        closest.save("small", force=True)
        self.assertIn("**Warning.** No model has", (self.folder / "small/README.md").read_text())
        torch.testing.assert_close(actornas.restore(raised.exception.closest.folder, trained())(X), closest.load()(X))

    def test_a_file_with_8_bits_that_has_lost_the_answers_is_not_written(self):
        model, scale = trained(), torch.tensor([1e5] + [1] * 7)
        model[0].weight.data /= scale
        [small] = actornas.shrink(
            model,
            train=X * scale,
            distill="logits",
            flops=0.8,
            minibatches=2,
            learning_rate=1e-9,
            quiet=True,
            settings={"search.epochs": 1},
        )

        with self.assertWarnsRegex(UserWarning, "model_int8.onnx is not written"):
            saved = small.save("small", onnx=True)

        self.assertEqual([file.name for file in (self.folder / "small/onnx").iterdir()], ["model.onnx"])
        self.assertIn("onnx/model.onnx", saved.lines[-1])
