"""What the repair restores, which outputs and positions the distance covers, and how unequal layers are saved."""

import os
import subprocess
import sys
import unittest
import warnings
from unittest import mock

import actornas
import shrink_models
import torch
import transformers
from actornas._shrink.distil.distance import Comparison, Output
from actornas._shrink.distil.distillation import Part
from actornas._shrink.repair.least_squares import Repair
from actornas._shrink.split.data import Rows
from actornas._shrink.trace.elastic import Shape
from actornas._shrink.trace.padding import Masks, Padding
from marks import slow
from search_case import SearchCase
from shrink_case import Custom, X, prepare, student, trained, write
from sklearn.metrics import balanced_accuracy_score
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader
from torchvision.ops import FrozenBatchNorm2d

LOAD = """
import sys, torch, transformers
ids = torch.tensor([[1, 2, 3]])
model = getattr(transformers, sys.argv[2]).from_pretrained(sys.argv[1], trust_remote_code=True)
torch.save(model(input_ids=ids).logits, "logits.pt")
transformers.AutoModel.from_pretrained(sys.argv[1], trust_remote_code=True)(input_ids=ids)
assert "actornas" not in sys.modules
"""


def doubled(layer, dim=0):
    """Gives the second half of a layer's channels the values of the first."""
    with torch.no_grad():
        for tensor in layer.parameters():
            first, second = tensor.chunk(2, dim if tensor.dim() > 1 else 0)
            second.copy_(first)
    return layer


def unlabelled(build):
    model, _, data = build()
    return model.eval(), None, {name: column for name, column in data.items() if name != "labels"}


def errors(prepared, shape, *inputs, **named):
    """Returns the relative squared errors of the repaired and of the sliced model."""

    def error(repair):
        pair = [model(*inputs, **named) for model in (student(prepared, shape, repair), prepared.original.module)]
        own, original = (getattr(one, "logits", one) for one in pair)
        return float(((own - original).square().mean() / original.var()).detach())

    return error(prepared.students.repair), error(Repair(prepared.students.repair.orders))


class RepairTest(unittest.TestCase):
    def test_a_reader_makes_up_for_channels_that_repeat_others(self):
        torch.manual_seed(0)
        relu, wide = nn.ReLU(), (3, 9, 10)
        for name, (shape, *layers) in {
            "linear": ((32,), doubled(nn.Linear(32, 16)), relu, nn.Linear(16, 3)),
            "without biases": ((32,), doubled(nn.Linear(32, 16, False)), relu, nn.Linear(16, 3, False)),
            "of GPT-2": ((32,), doubled(nn.Linear(32, 16)), relu, transformers.Conv1D(3, 16)),
            "strided": (wide, doubled(nn.Conv2d(3, 16, 3)), relu, nn.Conv2d(16, 4, (3, 2), 2, (1, 0), 2)),
            "same": ((8, 20), doubled(nn.Conv1d(8, 16, 3)), relu, nn.Conv1d(16, 4, 3, padding="same")),
            "normalized": (
                wide,
                doubled(nn.Conv2d(3, 16, 3)),
                relu,
                nn.Conv2d(16, 4, 3, bias=False),
                nn.BatchNorm2d(4),
            ),
            "flattened": ((3, 4, 4), doubled(nn.Conv2d(3, 16, 3)), relu, nn.Flatten(), nn.Linear(64, 3)),
        }.items():
            with self.subTest(name):
                prepared = prepare(nn.Sequential(*layers), None, torch.randn(600, *shape), batch_size=64)

                repaired, sliced = errors(prepared, Shape({"0": 8}), torch.randn(50, *shape))

                self.assertLess(repaired, 0.002)
                self.assertGreater(sliced, 0.05)

    def test_a_constant_channel_moves_into_the_bias_or_the_normalization(self):
        for last in [nn.Conv1d(4, 3, 1)], [nn.Conv1d(4, 3, 1, bias=False), nn.BatchNorm1d(3)]:
            first = nn.Conv1d(3, 4, 1)
            with torch.no_grad():
                first.weight[1], first.bias[1] = 0, 5
            prepared = prepare(nn.Sequential(first, *last), None, torch.randn(200, 3, 9))

            self.assertEqual(prepared.students.repair.orders["0"][-1], 1)
            self.assertLess(errors(prepared, Shape({"0": 3}), torch.randn(9, 3, 9))[0], 1e-3)

    def test_heads_go_without_the_stream_and_no_layer_gets_a_bias(self):
        model, _, data = unlabelled(shrink_models.llama)
        for layer in model.model.layers:
            for projection in layer.self_attn.q_proj, layer.self_attn.k_proj, layer.self_attn.v_proj:
                doubled(projection)
        prepared = prepare(model, None, data, saves=False)
        groups = prepared.space.elastic.groups
        shape = Shape({name: 1 if "q_proj" in name else size for name, size in groups.items()})

        self.assertNotIn("model.embed_tokens", groups)
        self.assertEqual(student(prepared, shape).state_dict().keys() - model.state_dict().keys(), set())
        repaired, sliced = errors(prepared, shape, **data)
        self.assertLess(repaired, sliced / 20)

    def test_the_group_that_hardly_affects_the_output_gets_the_fewest_channels(self):
        def forward(x, *layers):
            return layers[1](layers[0](x).relu()) + 0.01 * layers[3](layers[2](x).relu())

        layers = (layer for _ in range(2) for layer in (nn.Linear(32, 64), nn.Linear(64, 32)))
        prepared = prepare(Custom(forward, *layers), None, torch.randn(800, 32), distill="values")

        space = prepared.space.noting(sensitivities=prepared.space.sensitivities(0.5, prepared.students.repair.harms))

        self.assertEqual(space.shape(space.design(0.5, power=1)).widths, {"layers.0": 56, "layers.2": 8})


class DistanceTest(unittest.TestCase):
    def test_each_kind_has_its_usual_formula(self):
        own, original, masks = torch.randn(6, 4), torch.randn(6, 4), Masks(Padding(), None, None)
        chances = (original / 2).softmax(1)
        for kind, expected in {
            "logits": 4 * (chances * (chances.log() - (own / 2).log_softmax(1))).sum(1).mean(),
            "values": (own - original).square().mean(),
            "directions": 1 - (F.normalize(own) * F.normalize(original)).sum(1).mean(),
        }.items():
            torch.testing.assert_close(Comparison([Output("", kind)]).distance(own, original, masks), expected)

    def test_padding_changes_neither_the_repair_nor_the_distance(self):
        config = transformers.BertConfig(vocab_size=20, initializer_range=0.2, **shrink_models.SIZES)
        model, ids = transformers.BertForQuestionAnswering(config).eval(), torch.randint(1, 20, (64, 6))
        found = []
        for length in 6, 15:
            padded = F.pad(ids, (0, length - 6))
            data = {"input_ids": padded, "attention_mask": (padded != 0).long()}
            prepared = prepare(model, None, data, saves=not found)
            call = prepared.original.call(data)
            changed = {name: one + torch.arange(length) for name, one in model(**data).items()}
            distance = prepared.goal.comparison.distance(
                changed, model(**data), prepared.goal.padding.masks(call, data)
            )
            found.append((distance, [fit.mean for fit in prepared.students.repair.fits]))

        self.assertEqual(prepared.goal.comparison.text(), "start_logits and end_logits as tokens")
        torch.testing.assert_close(found[0][0], found[1][0])
        torch.testing.assert_close(found[0][1], found[1][1], rtol=0, atol=0.25)

    def test_linear_layers_leave_out_the_padding_only_if_no_number_changes(self):
        model, loss, data = shrink_models.llama()  # its labels count at the padded positions too
        with mock.patch("actornas._shrink.trace.original._CHEAP_FLOPS", 0):
            tasks = (model, loss, data), unlabelled(shrink_models.llama)
            rules = [prepare(*task, saves=False).goal.padding for task in tasks]

        self.assertEqual([rule.is_skipped for rule in rules], [False, True])

    def test_as_many_classes_as_tokens_are_not_taken_for_tokens(self):
        config = transformers.BertConfig(vocab_size=20, num_labels=9, **shrink_models.SIZES)
        data = unlabelled(shrink_models.bert)[2]

        prepared = prepare(transformers.BertForSequenceClassification(config), None, data, saves=False)

        [output] = prepared.goal.comparison.outputs
        self.assertFalse(output.has_tokens)

    def test_a_decoder_has_the_padding_of_its_labels_and_the_encoder_that_of_its_mask(self):
        model, loss, data = shrink_models.t5()
        data["labels"] = data["labels"].masked_fill(torch.arange(9) > 2, -100)
        prepared = prepare(model, loss, data)
        masks = prepared.goal.padding.masks(prepared.original.call(data), data)
        sums = prepared.space.elastic.sums

        counts = [len(masks.real(step, torch.zeros(48, 9, 32))) for step in (sums[0], sums[-1])]

        self.assertEqual(counts, [data["attention_mask"].sum(), 3 * 48])
        self.assertEqual(masks.of_output("logits").sum(), 3 * 48)

    def test_outputs_are_named_or_computed_and_each_has_its_kind(self):
        model = Custom(lambda x, a, b: {"logits": b(a(x)), "size": a(x).sum(1)}, nn.Linear(8, 16), nn.Linear(16, 3))
        for text, arguments in {
            "the logits": {},
            "size as values": {"outputs": "size"},
            "logits as directions, and size as values": {"distill": {"logits": "directions", "size": "values"}},
            "the output as values": {"outputs": lambda model, x: model(x)["size"] * 2, "distill": "values"},
        }.items():
            self.assertEqual(prepare(model, None, X[:32], saves=False, **arguments).goal.comparison.text(), text)


class UnusualCallsTest(unittest.TestCase):
    def test_a_large_parameter_that_training_updates_stays_as_it_was(self):
        class Drifting(nn.Sequential):
            def forward(self, x):
                if self.training:
                    self[0].weight.data.add_(1)
                return super().forward(x[:, :1].long()).flatten(1)

        model = Drifting(nn.Embedding(20_000, 8), nn.Linear(8, 16), nn.Linear(16, 3)).eval()
        before = model[0].weight.detach().clone()

        prepare(model, None, X[:32].abs(), keep=["0"])

        self.assertTrue(torch.equal(model[0].weight, before))

    def test_evaluate_need_not_work_on_the_few_rows_of_a_check(self):
        def evaluate(model, x):
            return {"ratio": model(x).sum() * (1 / (len(x) // 8))}

        with mock.patch("actornas._shrink.trace.original._CHEAP_FLOPS", 0):
            self.assertIn("ratio", prepare(trained(), None, X[:32], evaluate=evaluate).quality)

    def test_a_loss_may_call_the_model_twice_but_outputs_may_not(self):
        def pairs(model, x):
            return (model(x) @ model(x[:1] + 1).T)[:, 0]

        prepared = prepare(trained(), lambda model, x: pairs(model, x).square().mean(), X[:32], distill=None)

        self.assertEqual(len(prepared.students.repair.fits), 2)
        with self.assertRaisesRegex(actornas.ConfigurationError, "outputs calls the model 2 times"):
            prepare(trained(), None, X[:32], outputs=pairs)

    def test_with_a_loss_an_output_of_another_shape_is_not_taken_for_logits(self):
        model = Custom(lambda x, a, b: (b(a(x)), b(a(-x)), x / 0 * 0), nn.Linear(8, 16), nn.Linear(16, 3))

        prepared = prepare(model, lambda model, x: model(x)[0].sum(), X[:32])

        self.assertEqual(prepared.goal.comparison.text(), "output 0 and output 1 as values")

    def test_tokens_before_rows_are_found_in_a_batch_with_as_many_of_both(self):
        def forward(ids, words, first, last):
            return last(first(words(ids.T)).relu()).transpose(0, 1)

        model = Custom(forward, nn.Embedding(9, 8), nn.Linear(8, 16), nn.Linear(16, 3))
        ids = torch.randint(1, 9, (64, 8)) * (torch.arange(8) < torch.randint(2, 8, (64, 1)))
        with mock.patch("actornas._shrink.trace.original._CHEAP_FLOPS", 0):
            prepared = prepare(model, None, ids, mask=lambda batch: batch)
        square = ids[:8]

        found = Part(student(prepared, prepared.space.elastic.full()), prepared.goal.padding, square)(square)

        self.assertTrue(prepared.goal.padding.is_skipped)
        torch.testing.assert_close(found[square != 0], model(square)[square != 0])

    def test_the_state_of_a_smaller_model_has_each_buffer_that_was_cut(self):
        model = nn.Sequential(nn.Conv2d(3, 16, 1), FrozenBatchNorm2d(16), nn.Conv2d(16, 3, 1))

        small = student(prepare(model, None, torch.randn(32, 3, 4, 4)), Shape({"0": 8}))

        self.assertEqual(small.state_dict().keys(), model.state_dict().keys())

    def test_the_rows_that_validate_never_train_and_buckets_stay_together(self):
        rows = [torch.full((1 + row // 20,), row) for row in range(100)]
        buckets = DataLoader(rows, batch_sampler=[list(range(start, start + 5)) for start in range(0, 100, 5)])
        for train in buckets, torch.arange(100)[:, None]:
            splits = Rows({"train": train}, 5, None, held_out=10).splits()

            valid = {int(row[0]) for batch, _ in splits["valid"].counted(splits["valid"].jobs(1, 5)) for row in batch}
            trained = {int(row[0]) for batch in splits["train"].minibatches(1, range(40), 5) for row in batch}

            self.assertEqual((len(valid), trained), (10, set(range(100)) - valid))


class WithoutLabelsTest(SearchCase):
    def shrink(self, model, **arguments):
        with warnings.catch_warnings(record=True, action="always") as raised:
            usual = {"distill": "logits", "minibatches": 60, "settings": {"search.epochs": 1}, "quiet": True}
            models = actornas.shrink(model, **usual | arguments)
        return models, " ".join(str(one.message) for one in raised)

    def test_the_repaired_weights_win_if_training_harms_and_the_numbers_are_those_of_the_module(self):
        model = trained().eval()

        models, warned = self.shrink(model, train=X[:1000], valid=X[1000:], flops=0.7, learning_rate=3.0)

        own, original = models[0].load()(X[1000:]), model(X[1000:])
        self.assertIn("It has the repaired weights", str(models))
        kept = balanced_accuracy_score(original.argmax(1), own.argmax(1))
        self.assertAlmostEqual(models[0].numbers["agreement"], kept, 5)
        self.assertGreater(models[0].numbers["agreement"], 0.9)
        self.assertNotIn("ruined", warned)

    def test_a_ruined_model_is_named_with_remedies_and_a_list_may_have_batches(self):
        torch.manual_seed(0)
        model = Custom(
            lambda x, a, b: b(a(x.view(-1, 1, 8)[:, 0]).sin()).view(x.shape[0], 50),
            nn.Linear(8, 256),
            nn.Linear(256, 50),
        )
        nn.init.normal_(model.layers[0].weight)

        with self.assertRaisesRegex(actornas.QualityError, r"is ruined: .* is only 0\.\d+.* looser bound") as raised:
            self.shrink(model, train=list(X.split(40)), flops=0.05)

        self.assertIn("3 batches, which have neither trained", " ".join(str(raised.exception.closest).split()))

    def test_a_model_of_16_bits_comes_back_with_them(self):
        model, inputs = trained().eval().bfloat16(), X.bfloat16()

        models, _ = self.shrink(model, train=inputs, flops=0.5)

        for small in models[0].load(), actornas.restore(models.folder, trained()):
            self.assertEqual({one.dtype for one in (*small.parameters(), *model.parameters())}, {torch.bfloat16})
            self.assertGreater((small(inputs).argmax(1) == model(inputs).argmax(1)).float().mean(), 0.85)

    @slow
    def test_a_call_with_a_loss_keeps_equal_layers_and_says_what_unequal_ones_would_gain(self):
        model, loss, data = shrink_models.bert()

        models, _ = self.shrink(
            model, loss=loss, train=data, flops=0.5, batch_size=8, minibatches=5, learning_rate=1e-3
        )

        models[0].load().save_pretrained("small")
        self.assertEqual(sorted(os.listdir("small")), ["config.json", "model.safetensors"])
        self.assertRegex(" ".join(str(models).split()), r"With equal_layers=False, it would have \d")

    @slow
    def test_a_folder_with_unequal_layers_loads_with_transformers_alone(self):
        ids = torch.tensor([[1, 2, 3]])
        for build, auto in (
            (shrink_models.gpt2, "AutoModelForCausalLM"),
            (shrink_models.bert, "AutoModelForSequenceClassification"),
        ):
            with self.subTest(build.__name__):
                model, _, data = unlabelled(build)
                prepared = prepare(model, None, data)
                space = prepared.space
                first, *_ = (name for name in space.decisions([]) if name.startswith("width."))
                os.mkdir(auto)
                write(prepared, space.uniform(0.6) | {first: 0.35}, auto)
                small = actornas.restore(auto, model)

                small.save_pretrained(f"{auto}/saved")
                variables = {**os.environ, "HF_MODULES_CACHE": str(self.folder / "modules")}
                subprocess.run(
                    [sys.executable, "-I", "-c", LOAD, f"{auto}/saved", auto],
                    env=variables,
                    capture_output=True,
                    check=True,
                )

                self.assertIs(type(small), type(model))
                self.assertIsNone(prepared.fault_in_use)
                self.assertEqual((small.config.hidden_size, prepared.whole()), (32, ""))
                torch.testing.assert_close(torch.load("logits.pt"), small(input_ids=ids).logits)

    @slow
    def test_a_model_whose_saved_weights_have_other_names_and_whose_config_lists_its_layers_loads_again(self):
        config = transformers.Dinov2Config(
            hidden_size=32, num_attention_heads=4, num_hidden_layers=2, image_size=16, patch_size=4
        )
        for model in (
            transformers.Dinov2Model(config),
            transformers.ViTModel(transformers.ViTConfig(image_size=16, patch_size=4, **shrink_models.SIZES)),
        ):
            prepared = prepare(model.eval(), None, {"pixel_values": torch.randn(32, 3, 16, 16)})

            self.assertEqual((prepared.blueprint["own_code"], prepared.fault_in_use), (True, None))
            self.assertEqual(len(prepared.space.elastic.groups), 4)


class PublishedModelTest(SearchCase):
    def test_minilm_keeps_its_sentence_vectors_with_half_of_its_flops(self):
        name = "sentence-transformers/all-MiniLM-L6-v2"
        model, tokenizer = (
            transformers.AutoModel.from_pretrained(name),
            transformers.AutoTokenizer.from_pretrained(name),
        )
        manual = " ".join(
            " ".join(page.read_text(encoding="utf-8").split()) for page in sorted(shrink_models.DOCS.glob("*.md"))
        )
        sentences = [one for one in dict.fromkeys(manual.split(". ")) if 30 < len(one) < 70][::3]

        def collate(rows):
            return tokenizer(rows, padding=True, return_tensors="pt")

        def vectors(model, batch):
            return (model(**batch).last_hidden_state * batch["attention_mask"][..., None]).sum(1)

        [small] = actornas.shrink(
            model,
            train=sentences[20:],
            collate=collate,
            batch_size=16,
            outputs=vectors,
            distill="directions",
            flops=0.5,
            minibatches=24,
            quiet=True,
        )

        batch = collate(sentences[:20])
        self.assertLessEqual(small.numbers["flops_share"], 0.5)
        self.assertGreater(F.cosine_similarity(vectors(small.load(), batch), vectors(model, batch)).mean(), 0.8)
        self.assertEqual(small.load().config.hidden_size, 384)
