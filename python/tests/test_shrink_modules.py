"""Whether a smaller model is a module of the user's class that works in the user's tools."""

import io
import tempfile
import unittest
import warnings
from pathlib import Path

import actornas
import shrink_models
import torch
import transformers
from actornas._job.outputs import outputs
from actornas._shrink.modules.restoring import write_unused
from actornas._shrink.split.data import without_repeats
from actornas._shrink.trace.network import Network
from actornas._shrink.trace.preparation import traced_names
from shrink_case import Custom, custom, prepare, write
from shrink_models import classify
from torch import nn
from torch.nn import functional as F

TASK = classify, (torch.randn(32, 8), torch.randint(3, (32,)))


class ModuleCase(unittest.TestCase):
    def setUp(self):
        self.enterContext(warnings.catch_warnings())
        warnings.filterwarnings("ignore", ".*(nested tensors|deprecated|legacy|will be removed)")
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def smaller(self, build, size=0.4, skips=1, **wishes):
        """Restores an architecture from its files and an untrained original, and compares it with its graph."""
        model, loss, data = build()
        self.prepared = prepared = prepare(model, loss, data, **wishes)
        self.assertIsNone(prepared.obstacle)
        space, call = prepared.space, prepared.timed
        choices = space.uniform(size, space.elastic.blocks[len(space.elastic.blocks) - skips :])
        graph = write(prepared, choices, self.folder)
        fresh = build()[0]
        for tensor in fresh.state_dict().values():
            tensor.zero_()

        small = actornas.restore(self.folder, fresh)

        self.assertIs(type(small), type(model))
        self.assertFalse(small.training)
        torch.testing.assert_close(
            outputs(prepared.original.as_traced(small), call), outputs(graph, call), rtol=1e-4, atol=1e-5
        )
        share = actornas.flops(small, *call.args, **call.kwargs) / actornas.flops(model, *call.args, **call.kwargs)
        self.assertAlmostEqual(share, space.share(space.shape(choices)))
        self.assertLessEqual(share, size)
        loss(small.train(), data).backward()
        self.assertEqual([name for name, one in small.named_parameters() if one.grad is None], [])
        return small.eval()


class OwnClassTest(ModuleCase):
    def test_a_convolutional_network_trains_and_is_saved_quantized_and_exported(self):
        import onnxruntime

        small, x = self.smaller(shrink_models.mobilenet, saves=False), torch.randn(2, 3, 48, 40)
        norm = small.features[0][1]
        before = norm.running_mean.clone()
        self.assertFalse(torch.equal(small.train()(x), small(x)))
        self.assertFalse(torch.equal(before, norm.running_mean))
        expected = small.eval()(x)

        torch.save(small, file := io.BytesIO())
        self.assertNotIn(b"actornas", file.getvalue())
        torch.testing.assert_close(torch.load(io.BytesIO(file.getvalue()), weights_only=False)(x), expected)
        quantized = torch.ao.quantization.quantize_dynamic(small, {nn.Linear})
        self.assertIsInstance(quantized.classifier[0], torch.ao.nn.quantized.dynamic.Linear)
        torch.onnx.export(small, (x,), self.folder + "/model.onnx", input_names=["x"], dynamo=False)
        [found] = onnxruntime.InferenceSession(self.folder + "/model.onnx").run(None, {"x": x.numpy()})
        torch.testing.assert_close(torch.from_numpy(found), expected, rtol=1e-3, atol=1e-4)

    def test_the_attributes_that_name_sizes_change_and_an_equal_number_does_not(self):
        for build in shrink_models.decoder, shrink_models.fused_decoder:
            with self.subTest(build.__name__):
                small = self.smaller(build)
                attention = small.layers[0].attention

                self.assertLess(attention.heads, 4)
                self.assertEqual((small.words.embedding_dim, attention.window), (8 * attention.heads, 32))
                self.assertIs(small.head.weight, small.words.weight)

    def test_pytorchs_encoder_with_both_masks_loses_heads_and_a_layer(self):
        small = self.smaller(shrink_models.causal_encoder, 0.3)

        self.assertEqual(len(small.encoder.layers), 1)
        self.assertLess(small.encoder.layers[0].self_attn.num_heads, 4)

    def test_an_encoder_with_a_padding_mask_runs_on_the_fast_path_with_any_number_of_heads(self):
        small = self.smaller(shrink_models.encoder, 0.65, skips=0)

        self.assertEqual(small.encoder.layers[0].self_attn.num_heads, 3)
        with torch.no_grad():
            self.assertEqual(small(torch.tensor([[1, 2, 0]])).shape, (1, 3, 3))

    def test_recurrent_layers_lose_units(self):
        small = self.smaller(shrink_models.recurrent, 0.25)

        self.assertLess(small.lstm.hidden_size, 32)
        self.assertEqual((small.gru.input_size, small.gru.hidden_size), (2 * small.lstm.hidden_size, small.units))
        self.assertEqual(small(torch.ones(1, 30, dtype=torch.long)).shape, (1, 30, 3))

    def test_a_correction_with_weight_norm_and_pixel_shuffle_narrows_and_is_never_skipped(self):
        small = self.smaller(shrink_models.upscaler)

        self.assertEqual(self.prepared.space.elastic.blocks, [])
        self.assertEqual(small.net[2].out_channels, 4 * small.net[5].in_channels)
        self.assertLess(small.net[5].in_channels, 16)

    def test_a_size_in_the_code_stays_whole_unless_only_a_graph_meets_the_bound(self):
        small = self.smaller(shrink_models.lenet)

        self.assertEqual(small.second.out_channels, 8)
        self.assertEqual(self.prepared.space.elastic.whole, {"a size that is written into the code": ["second"]})
        self.assertRegex(prepare(*shrink_models.lenet(), bounds=[0.11]).obstacle, "share of 0.125.* whole in second")

    def test_kept_layers_stay_whole_and_the_others_have_multiples(self):
        small = self.smaller(shrink_models.resnet, keep=["fc", "layer1"], multiple_of=48, saves=False)

        self.assertEqual((small.fc.in_features, small.layer1[0].conv1.out_channels), (512, 64))
        widths = {one.out_channels for one in small.modules() if isinstance(one, nn.Conv2d)} - {64, 128, 256, 512}
        self.assertEqual({width % 48 for width in widths}, {0})

    def test_a_skipped_block_with_an_activation_in_place_still_trains(self):
        def forward(x, first, inner, outer, last):
            x = first(x).relu()
            return last(x + outer(inner(x).relu_()))

        def build():
            return Custom(forward, nn.Linear(8, 16), nn.Linear(16, 16), nn.Linear(16, 16), nn.Linear(16, 3)), *TASK

        self.assertNotIsInstance(self.smaller(build).layers[1], nn.Linear)

    def test_a_parameter_that_training_updates_stays_as_it_was(self):
        class Centred(nn.Sequential):
            def forward(self, x):
                if self.training:
                    self[0].bias.data.add_(1)
                return super().forward(x)

        model = Centred(nn.Linear(8, 16), nn.Linear(16, 3))

        torch.testing.assert_close(
            prepare(model, *TASK).original.pristine.state_dict(), model.state_dict(), rtol=0, atol=0
        )

    def test_a_second_head_keeps_its_input_and_its_weights(self):
        def build(seed=1):
            torch.manual_seed(seed)
            head = nn.Sequential(nn.Linear(16, 24), nn.BatchNorm1d(24), nn.Linear(24, 2))
            nn.init.normal_(head[1].running_mean)
            layers = nn.Linear(8, 24), nn.Linear(24, 16), nn.Linear(16, 3), head
            return Custom(lambda x, a, b, c, _: c(b(a(x).relu())), *layers).eval()

        model, features = build(0), torch.randn(4, 16)
        prepared = prepare(model, *TASK)
        write(prepared, prepared.space.uniform(0.5), self.folder)

        self.assertEqual(list(prepared.space.elastic.groups), ["layers.0"])
        self.assertRaisesRegex(actornas.ConfigurationError, "layers.3.0.weight", actornas.restore, self.folder, build())
        write_unused(Path(self.folder), model, traced_names(prepared.original, prepared.space.elastic))
        small = actornas.restore(self.folder, build())
        self.assertEqual(small.layers[1].out_features, 16)
        torch.testing.assert_close(small.layers[3](features), model.layers[3](features))

    def test_keep_says_which_of_two_equal_widths_a_second_head_reads(self):
        layers = nn.Linear(8, 16), nn.Linear(16, 16), nn.Linear(16, 16), nn.Linear(16, 3), nn.Linear(16, 2)

        prepared = custom(lambda x, *own: nn.Sequential(*own[:-1])(x), *layers, keep=["layers.2"], bounds=[0.9])

        self.assertEqual(list(prepared.space.elastic.groups), ["layers.0"])

    def test_a_model_with_bare_parameters_is_restored(self):
        class Bare(nn.Module):
            def __init__(self):
                super().__init__()
                self.first, self.last = nn.Parameter(torch.randn(16, 8)), nn.Parameter(torch.randn(3, 16))

            def forward(self, x):
                return F.linear(F.linear(x, self.first).relu(), self.last)

        self.assertLess(len(self.smaller(lambda: (Bare(), *TASK)).first), 16)

    def test_another_original_is_rejected(self):
        self.smaller(shrink_models.lenet, saves=False)
        other = shrink_models.LeNet()
        other.first = nn.Conv2d(3, 4, 3)

        with self.assertRaisesRegex(actornas.ConfigurationError, r"\[4, 3, 3, 3\] in first.weight.*\[16, 3, 3, 3\]"):
            actornas.restore(self.folder, other)


class TransformersTest(ModuleCase):
    def test_the_config_describes_the_smaller_model(self):
        prompt = torch.tensor([[1, 2, 3]])
        for build in shrink_models.bert, shrink_models.gpt2, shrink_models.qwen:
            with self.subTest(build.__name__):
                small = self.smaller(build, 0.2)

                self.assertEqual(small.config.num_hidden_layers, 1)
                self.assertLess(small.config.hidden_size, 32)
                small.save_pretrained(self.folder + "/saved")
                loaded = type(small).from_pretrained(self.folder + "/saved")
                torch.testing.assert_close(loaded(prompt).logits, small(prompt).logits)
                if small.can_generate():
                    options = {"min_new_tokens": 4, "max_new_tokens": 4, "pad_token_id": 0}
                    self.assertEqual(small(prompt).past_key_values.get_seq_length(), 3)
                    self.assertEqual(
                        small.generate(prompt, **options).tolist(),
                        loaded.generate(prompt, use_cache=False, **options).tolist(),
                    )

    def test_a_width_on_which_an_unsaved_tensor_depends_stays_whole(self):
        for build in gemma, marian:
            with self.subTest(build.__name__):
                model, loss, data = build()
                prepared = prepare(model, loss, data, bounds=[0.6])
                space = prepared.space
                write(prepared, space.uniform(0.6), self.folder)
                small = actornas.restore(self.folder, model)

                small.save_pretrained(self.folder + "/saved")
                loaded = type(small).from_pretrained(self.folder + "/saved")

                self.assertLess(small.num_parameters(), model.num_parameters())
                torch.testing.assert_close(loaded(**data).logits, small(**data).logits)

    def test_a_difference_is_named_if_the_bound_needs_that_width(self):
        prepared = prepare(*gemma(), bounds=[0.1], saves=False)

        self.assertIsNone(prepared.obstacle)
        self.assertRegex(prepared.fault_in_use, "does not save model.embed_tokens.embed_scale. .* With flops=0")

    def test_a_translator_needs_its_cross_attention_and_does_not_train_a_table_that_is_not_saved(self):
        model, loss, data = marian()
        prepared = prepare(model, loss, data | {"labels": data["labels"].flip(0)}, saves=False)
        elastic, network = prepared.free.elastic, Network(prepared.space.elastic.program)

        lost = [name for name in elastic.blocks if elastic.loses_input(frozenset([name]))]
        frozen = {name for name, one in network.named_parameters() if not one.requires_grad}

        self.assertEqual(lost, ["model.decoder.layers.0.encoder_attn"])
        self.assertEqual(frozen, {f"model.{side}coder.embed_positions.weight" for side in ("en", "de")})


def language_model(model):
    tokens = torch.randint(4, 40, (32, 8))
    return model.eval(), lambda model, batch: model(**batch).loss, {"input_ids": tokens, "labels": tokens}


def gemma():
    torch.manual_seed(0)
    sizes = {"hidden_size": 32, "intermediate_size": 64, "num_attention_heads": 4, "num_key_value_heads": 2}
    config = transformers.GemmaConfig(vocab_size=40, num_hidden_layers=1, head_dim=8, initializer_range=0.1, **sizes)
    return language_model(transformers.GemmaForCausalLM(config))


def marian():
    torch.manual_seed(0)
    sizes = {"layers": 1, "attention_heads": 2, "ffn_dim": 128}
    both = {f"{side}coder_{name}": size for side in ("en", "de") for name, size in sizes.items()}
    tokens = {"pad_token_id": 1, "decoder_start_token_id": 1, "vocab_size": 40, "decoder_vocab_size": 40}
    config = transformers.MarianConfig(d_model=16, max_position_embeddings=24, init_std=0.2, **tokens, **both)
    return language_model(transformers.MarianMTModel(config))


class TwoModes(nn.Sequential):
    def __init__(self):
        super().__init__(nn.Linear(8, 16), nn.BatchNorm1d(16), nn.Linear(16, 3))

    def forward(self, x, labels=None):
        logits = super().forward(F.dropout(x, 0.5, self.training))
        if labels is not None and self.training:
            return {"classes": F.cross_entropy(logits, labels)}
        return logits if self.training else logits.softmax(1)


class ModesTest(ModuleCase):
    DATA = TASK[1]

    def test_a_loss_that_works_only_in_training_mode_runs_in_it(self):
        small = self.smaller(lambda: (TwoModes(), lambda m, batch: sum(m(*batch).values()), self.DATA))

        torch.testing.assert_close(small(self.DATA[0]).sum(1), torch.ones(32))

    def test_a_loss_that_differs_is_named_and_the_user_chooses(self):
        model = TwoModes()
        logits = nn.Sequential.forward(model.eval(), self.DATA[0])

        with self.assertRaisesRegex(
            actornas.ConfigurationError, 'in training mode and .* in evaluation mode.*mode="train"'
        ):
            prepare(model, classify, self.DATA)
        for mode, output in {"train": logits, "eval": logits.softmax(1)}.items():
            found = prepare(model, classify, self.DATA, mode=mode).quality["loss"]
            self.assertAlmostEqual(found, F.cross_entropy(output, self.DATA[1]).item(), places=5)

    def test_dropout_and_stochastic_depth_are_no_difference(self):
        from torchvision.ops import StochasticDepth

        warnings.simplefilter("error", UserWarning)
        for rate in 0.5, 0.001:
            layers = nn.Linear(8, 16), StochasticDepth(rate, "row"), nn.Dropout(), nn.Linear(16, 3)

            self.assertEqual(
                custom(lambda x, *layers: nn.Sequential(*layers)(x), *layers).original.training, frozenset()
            )

    def test_a_forward_that_is_rarely_random_and_has_another_loss_in_training_mode_is_named(self):
        class Dropping(nn.Sequential):
            def forward(self, x):
                logits = 9 * super().forward(x)
                return logits * torch.empty_like(logits).bernoulli_(0.9999) if self.training else logits.softmax(1)

        torch.manual_seed(0)
        with self.assertRaisesRegex(actornas.ConfigurationError, "The forward of Dropping is random"):
            prepare(Dropping(nn.Linear(8, 16), nn.Linear(16, 3)), classify, self.DATA)


class EarlyTrialTest(unittest.TestCase):
    def test_a_repeated_text_cannot_both_train_and_validate(self):
        self.assertEqual(without_repeats({"train": ["a", "b", "a"]}), {"train": ["a", "b"]})
        self.assertEqual(without_repeats({"train": [["a", "b"], ["a", "c"]] * 2})["train"], [["a", "b"], ["a", "c"]])
        for data in {"train": ["a", "a"], "valid": ["b"]}, {"train": [[1], [1]]}:
            self.assertIs(without_repeats(data), data)

    def test_the_file_of_a_recurrent_model_reads_sequences_of_any_length(self):
        model, loss, data = shrink_models.recurrent()

        self.assertIn("test_loss", prepare(model, loss, data, tuple(one[:, :5] for one in data)).quality)

    def test_test_data_of_another_size_work_or_fail_before_the_search(self):
        def data(size):
            return torch.randn(16, 3, size, size), torch.randint(3, (16,))

        layers = nn.Conv2d(3, 8, 3), nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(8, 3)
        self.assertIn("test_loss", prepare(nn.Sequential(*layers), classify, data(8), data(12)).quality)

        class Fixing(nn.Sequential):
            def forward(self, x):
                return super().forward(x if x.shape[2] == 8 else -x)

        with self.assertRaisesRegex(actornas.ConfigurationError, r"batch of test with the sizes \[\[8, 3, 12, 12"):
            prepare(Fixing(*layers), classify, data(8), data(12))
