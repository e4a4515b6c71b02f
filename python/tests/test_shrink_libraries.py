"""Whether the smaller models of transformers, sentence-transformers and timm do all that the original does."""

import copy
import dataclasses
import json
import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

import actornas
import library_models as tiny
import torch
import transformers
from actornas._shrink import libraries
from actornas._shrink.deliver import remarks
from actornas._shrink.libraries import unequal_layers
from actornas._shrink.request import Request
from actornas._shrink.trace.elastic import Shape
from marks import slow
from sentence_transformers import SentenceTransformer
from shrink_case import prepare, write
from torch import nn


def size(model):
    return sum(one.numel() for one in model.parameters())


def first_output(model, batch):
    return model(**batch)[0].square().mean()


class LibraryCase(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.saved = self.folder + "/saved"

    def prepare(self, model, loss, data, **wishes):
        self.model, self.prepared = model, prepare(model, loss, data, **wishes)
        self.space = self.prepared.space
        with warnings.catch_warnings():
            warnings.simplefilter("error", UserWarning)
            if not wishes.get("bounds"):
                remarks.warn_of_limits(self.prepared)
        self.assertEqual((self.prepared.obstacle, self.prepared.fault_in_use), (None, None))

    def restored(self, share=1.0, without=()):
        write(self.prepared, self.space.uniform(share, without), self.folder)
        return actornas.restore(self.folder, self.model)

    def without(self, *layers):
        """Returns a model that has all widths, and lacks some layers."""
        with mock.patch.object(
            type(self.space), "shape", lambda *_: Shape(self.space.elastic.groups, frozenset(layers))
        ):
            return self.restored()


class TransformersTest(LibraryCase):
    @slow
    def test_a_t5_generates_without_a_layer_of_either_side(self):
        model, data = tiny.t5()
        for loss in first_output, None:
            self.prepare(model, loss, data)
            for side, depths in {"encoder": (1, 2), "decoder": (2, 1)}.items():
                with self.subTest(side=side, has_loss=bool(loss)):
                    small = self.without(f"{side}.block.1.layer")
                    small.save_pretrained(self.saved)
                    loaded = type(model).from_pretrained(self.saved)

                    self.assertEqual((len(loaded.encoder.block), len(loaded.decoder.block)), depths)
                    expected = small.generate(data["input_ids"], min_new_tokens=4, max_new_tokens=4, use_cache=False)
                    for one in small, loaded:
                        found = one.generate(data["input_ids"], min_new_tokens=4, max_new_tokens=4)
                        self.assertEqual(found.tolist(), expected.tolist())

    @slow
    def test_the_heads_that_give_a_transcriber_its_times_exist(self):
        model, data = tiny.whisper()
        self.prepare(model, None, data)
        second, third = (f"model.decoder.layers.{place}-layer" for place in (1, 2))
        every = [[0, head] for head in range(4)]

        for layers, heads in {(second,): [[1, 3]], (third,): [[1, 0]], (second, third): every}.items():
            self.assertEqual(self.without(*layers).generation_config.alignment_heads, heads)
        narrow = self.restored(0.5)
        result = narrow.generate(data["input_features"][:1], max_new_tokens=4, return_token_timestamps=True)
        self.assertEqual(result["token_timestamps"].shape, result["sequences"].shape)
        self.assertEqual(model.generation_config.alignment_heads, [[1, 0], [2, 3]])

    def test_nine_heads_shrink_with_their_stream(self):
        sizes = {"hidden_size": 576, "num_attention_heads": 9, "num_key_value_heads": 3, "intermediate_size": 16}
        model = transformers.LlamaForCausalLM(transformers.LlamaConfig(vocab_size=20, num_hidden_layers=1, **sizes))
        self.prepare(model.eval(), first_output, {"input_ids": torch.randint(20, (16, 6))}, saves=False)

        config = self.restored(0.5).config

        self.assertEqual((config.hidden_size, config.num_attention_heads, config.num_key_value_heads), (384, 6, 2))

    def test_a_quality_needs_no_module_of_the_sizes_that_are_first_assumed(self):
        sizes = {"hidden_size": 32, "num_attention_heads": 2, "num_key_value_heads": 1, "intermediate_size": 16}
        model = transformers.LlamaForCausalLM(transformers.LlamaConfig(vocab_size=20, num_hidden_layers=1, **sizes))
        data, wishes = {"input_ids": torch.randint(20, (16, 6))}, {"equal_layers": True, "bounds": [0.44, 0.34, 0.26]}

        self.assertRaisesRegex(
            actornas.ConfigurationError, "with equal layers", prepare, model.eval(), None, data, **wishes
        )
        self.assertTrue(
            prepare(model, None, data, at_least={"agreement": 0.9}, saves=False, **wishes).blueprint["by_config"]
        )

    def test_a_backbone_names_the_stages_that_it_has(self):
        config = transformers.Dinov2Config(
            hidden_size=16, num_attention_heads=2, num_hidden_layers=3, image_size=8, patch_size=4
        )
        self.prepare(transformers.Dinov2Model(config).eval(), first_output, {"pixel_values": torch.randn(16, 3, 8, 8)})

        self.without("encoder.layer.1").save_pretrained(self.saved)

        backbone = transformers.Dinov2Backbone.from_pretrained(self.saved)
        self.assertEqual(backbone.out_features, ["stage2"])
        self.assertEqual(backbone(torch.randn(1, 3, 16, 16)).feature_maps[0].shape, (1, 16, 4, 4))

    def test_a_model_with_a_narrower_stream_takes_other_heads(self):
        self.prepare(
            tiny.bert(transformers.BertForSequenceClassification), None, tiny.tokens(), bounds=[0.03], saves=False
        )
        small = self.restored(0.2)
        self.assertLess(small.classifier.in_features, 32)
        small.save_pretrained(self.saved)
        options = {"trust_remote_code": True, "num_labels": 5, "ignore_mismatched_sizes": True}

        with mock.patch("transformers.dynamic_module_utils.HF_MODULES_CACHE", self.folder + "/code"):
            for task, rank in {"SequenceClassification": 2, "TokenClassification": 3}.items():
                loaded = getattr(transformers, f"AutoModelFor{task}").from_pretrained(self.saved, **options)
                logits = loaded(**tiny.tokens()).logits

                self.assertEqual(type(loaded).__name__, f"BertFor{task}")  # pipelines look for that name
                self.assertEqual((logits.dim(), logits.shape[-1]), (rank, 5))
                self.assertGreater(float(logits.detach().std()), 0)
                torch.testing.assert_close(loaded.bert(**tiny.tokens())[0], small.bert(**tiny.tokens())[0])

    @slow
    def test_a_use_that_only_the_original_has_is_named(self):
        model, data = tiny.t5()
        self.prepare(model, None, data)
        broken, arguments = copy.deepcopy(model), (self.prepared.small, self.prepared.original.as_traced, False)
        broken.generation_config.decoder_start_token_id = 1000

        self.assertRegex(libraries.fault(broken, model, *arguments), "cannot generate")
        self.assertIsNone(libraries.fault(broken, broken, *arguments))


class Holder(nn.Module):
    def __init__(self):
        super().__init__()
        self.encoder = self.alias = tiny.bert()
        self.head = nn.Sequential(nn.Linear(32, 64), nn.ReLU(), nn.Linear(64, 3))

    def forward(self, batch):
        return self.head(self.encoder(input_ids=batch.input_ids, attention_mask=batch.attention_mask).pooler_output)


class OwnModuleTest(LibraryCase):
    @slow
    def test_a_model_inside_a_module_is_saved_and_loaded_with_its_sizes(self):
        tokenizer = tiny.tokenizer()

        def collate(rows):
            return tokenizer(rows, padding=True, return_tensors="pt")

        for is_equal in True, False:
            with self.subTest(is_equal):
                wishes = {"collate": collate, "equal_layers": is_equal}
                self.prepare(Holder().eval(), lambda model, batch: model(batch).square().mean(), tiny.TEXTS, **wishes)
                small = self.restored(0.25, self.space.elastic.blocks[-1:])
                small.encoder.save_pretrained(f"{self.saved}{is_equal}")
                loaded = unequal_layers.load(small.encoder, f"{self.saved}{is_equal}")

                self.assertEqual(type(loaded) is transformers.BertModel, is_equal)
                self.assertEqual(loaded.config.num_hidden_layers, 1)
                self.assertIs(small.alias, small.encoder)
                self.assertLess(small.head[0].out_features, 64)
                torch.testing.assert_close(small.head(loaded(**tiny.tokens())[1]), small(collate(tiny.TEXTS[:32])))


class SentenceTransformersTest(LibraryCase):
    def test_texts_are_all_that_an_embedder_needs(self):
        model = SentenceTransformer(tiny.saved(tiny.bert(), self.folder + "/given"), device="cpu")
        request = libraries.of(model).with_defaults(Request(model, {"train": tiny.TEXTS}, "flops", [0.5]))
        self.prepare(
            model, None, tiny.TEXTS, **{name: vars(request)[name] for name in ("collate", "outputs", "distill")}
        )

        self.assertEqual(self.prepared.goal.comparison.text(), "sentence_embedding as directions")
        torch.testing.assert_close(self.restored().encode(tiny.TEXTS), model.encode(tiny.TEXTS))
        small = self.restored(0.5)
        self.assertLess(size(small), size(model))
        self.assertEqual(small.encode(tiny.TEXTS).shape, (120, 32))
        self.assertIsNot(small.tokenizer, model.tokenizer)
        self.assertIs(libraries.of(model).with_defaults(own := dataclasses.replace(request, loss=print)), own)


class TimmTest(LibraryCase):
    def test_a_narrower_last_stage_takes_a_new_head(self):
        pictures = torch.randn(16, 3, 32, 32)
        self.prepare(tiny.resnet()[0], lambda model, batch: model(batch).square().mean(), pictures, saves=False)

        small = self.restored(0.3)

        self.assertEqual(small.forward_features(pictures).shape[1], small.num_features)
        self.assertLess(small.num_features, 32)
        stages = small.forward_intermediates(pictures, intermediates_only=True)
        self.assertEqual([one["num_chs"] for one in small.feature_info], [one.shape[1] for one in stages])
        small.reset_classifier(5)
        self.assertEqual(small(pictures).shape, (16, 5))


class WordTableTest(LibraryCase):
    def test_a_bound_below_the_table_factorizes_it_and_keeps_every_word(self):
        model, unseen = tiny.bert().bfloat16(), torch.arange(984, 1000)[None]
        self.prepare(model, None, tiny.tokens(), measure="parameters", bounds=[0.4])

        whole = self.restored()
        torch.testing.assert_close(whole(unseen)[0], model(unseen)[0], atol=0.1, rtol=0)
        whole.save_pretrained(self.folder + "/whole")
        with self.assertRaisesRegex(RuntimeError, "mismatch"):  # only its table differs, and that needs its code
            transformers.BertModel.from_pretrained(self.folder + "/whole")
        small = self.restored(0.4)
        self.assertEqual(json.loads(Path(self.folder, "layers.json").read_bytes())["parameters"], size(small))
        self.assertTrue(0.37 < size(small) / size(model) <= 0.4)
        self.assertEqual({one.dtype for one in small.parameters()}, {torch.bfloat16})
        self.assertEqual(len(small.get_input_embeddings()(torch.arange(1000)).unique(dim=0)), 1000)
        small.save_pretrained(self.saved)
        torch.testing.assert_close(unequal_layers.load(small, self.saved)(unseen)[0], small(unseen)[0])

    @slow
    def test_a_table_stays_if_the_bound_has_room_or_it_is_kept_or_tied(self):
        table = "embeddings.word_embeddings"
        for model, wishes in [
            (tiny.bert(vocab_size=200), {"bounds": [0.9]}),
            (tiny.bert(), {"bounds": [0.7], "keep": [table]}),
            (tiny.bert(transformers.BertForMaskedLM), {"bounds": [0.7]}),
        ]:
            self.assertEqual(prepare(model, None, tiny.tokens(), measure="parameters", **wishes).original.tables, [])
