"""A saved folder has the original's small files and the hub's ONNX interface, and loads as measured or not at all."""

import contextlib
import json
import re
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import actornas
import library_models as tiny
import onnxruntime
import peft
import safetensors.torch
import torch
import transformers
import yaml
from actornas._job.calls import Call
from actornas._shrink import command, libraries, runtimes
from actornas._shrink.deliver import onnx_files
from actornas._shrink.libraries import adapters, configs, folders, layout, serving
from actornas._shrink.libraries.sentence_transformers import SentenceTransformers
from actornas._shrink.modules import blueprints
from actornas._shrink.modules.rebuilding import rebuild
from actornas._shrink.source import Source
from actornas._shrink.split import pictures
from actornas._shrink.trace.network import Network
from marks import slow
from PIL import Image
from sentence_transformers import SentenceTransformer
from sentence_transformers.base.modules import Dense
from shrink_case import prepare
from torch import nn

QUICK = {"batch_size": 16, "learning_rate": 1e-5, "minibatches": 4, "quiet": True}


def read(*names):
    return json.loads(Path(*names).read_bytes())


def llama(**more):
    torch.manual_seed(0)
    sizes = tiny.SIZES | {"num_key_value_heads": 2, "initializer_range": 0.1} | more
    return transformers.LlamaForCausalLM(transformers.LlamaConfig(vocab_size=len(tiny.WORDS), **sizes)).eval()


def embedder(model, folder):
    """Has the files of a published SentenceTransformer."""
    tiny.saved(model, folder)
    kinds = "Transformer", "Pooling", "Normalize"
    parts = [
        {"idx": n, "name": str(n), "path": f"{n}_{kind}" * bool(n), "type": f"sentence_transformers.models.{kind}"}
        for n, kind in enumerate(kinds)
    ]
    Path(folder, "1_Pooling").mkdir()
    layout.write(Path(folder, "modules.json"), parts)
    layout.write(
        Path(folder, "1_Pooling/config.json"), {"word_embedding_dimension": 32, "pooling_mode_mean_tokens": True}
    )
    layout.write(Path(folder, "sentence_bert_config.json"), {"max_seq_length": 12, "do_lower_case": False})
    return SentenceTransformer(folder, device="cpu")


class FolderCase(unittest.TestCase):
    def setUp(self):
        self.home = self.enterContext(tempfile.TemporaryDirectory())
        self.enterContext(contextlib.chdir(self.home))

    def lines(self, title):
        return re.search(rf"(?s)## {title}\n.*?```\w+\n(.*?)```", Path("small/README.md").read_text())[1]


class LayoutTest(FolderCase):
    def test_an_embedder_keeps_its_files_and_gets_the_usual_onnx_file(self):
        model = embedder(tiny.bert(), "given")
        head = (
            "license:\n- mit\n- other\nlicense_link: >-\n  https://example.org/terms\npipeline_tag: sentence-similarity"
        )
        Path("given/README.md").write_text(f"---\n{head}\n---\n")
        Path("given/Licence-Model.rst").write_text("terms")
        for name in "trainer_state.json", "driver_licenses_train.csv", "notices.jsonl", "vocab.csv", "word2vec.model":
            Path("given", name).write_text(json.dumps(self.home))
        layout.edit(
            Path("given/config.json"), lambda own: own | {"_name_or_path": self.home, "gradient_checkpointing": False}
        )

        [small] = actornas.shrink(model, train=tiny.TEXTS, flops=0.6, runtime=["vllm", "fastembed"], **QUICK)
        small.save("small")

        same = (
            "modules.json",
            "1_Pooling/config.json",
            "sentence_bert_config.json",
            "tokenizer.json",
            "Licence-Model.rst",
        )
        for name in same:
            self.assertEqual(Path("small", name).read_bytes(), Path("given", name).read_bytes(), name)
        before, after = read("given/config.json"), read("small/config.json")
        changed = {key for key in before | after if before.get(key) != after.get(key)}
        self.assertEqual(changed - {"num_hidden_layers", "intermediate_size"}, {"_name_or_path"})
        for file in (own for own in Path("small").rglob("*") if own.is_file()):
            for path in self.home, str(Path(torch.__file__).parent):
                self.assertNotIn(path.encode(), file.read_bytes(), file)
        metadata = yaml.safe_load(Path("small/README.md").read_text().split("---")[1])
        self.assertEqual(metadata, metadata | yaml.safe_load(head))
        self.assertEqual(read("small/shrink.json")["runtimes"], [runtime.name for runtime in runtimes.ALL])
        session = onnxruntime.InferenceSession("small/onnx/model_quantized.onnx")
        axes = ["batch_size", "sequence_length"]
        self.assertEqual(
            [(own.name, own.shape) for own in session.get_inputs()], [("input_ids", axes), ("attention_mask", axes)]
        )
        outputs = [(own.name, own.shape) for own in session.get_outputs()]
        self.assertEqual(outputs, [("last_hidden_state", [*axes, 32]), ("sentence_embedding", [axes[0], 32])])

    def test_what_the_user_has_changed_after_loading_stays_changed(self):
        model = embedder(tiny.bert(), "given")
        model.encode(["w1"])
        call = Call((dict(model.preprocess(["w1 w2"])),), {})
        writer = folders.Writer(
            SentenceTransformers(), None, call, lambda own: lambda batch: dict(own(dict(batch))), False
        )

        def written(name):
            Path(name).mkdir()
            return writer.write(model, Path(name).absolute(), Source("given"))[1]

        model.max_seq_length = 9
        self.assertEqual((written("short").max_seq_length, read("short/modules.json")), (9, read("given/modules.json")))
        model.prompts = {"query": "w5 "}
        with self.assertWarnsRegex(UserWarning, "other settings"):
            self.assertEqual(written("prompted").prompts["query"], "w5 ")
        self.assertIsNone(read("prompted/tokenizer.json")["truncation"])

    def test_a_config_keeps_its_older_keys_and_gains_a_size_that_no_longer_follows(self):
        older = {"model_type": "mistral", "hidden_size": 32, "num_attention_heads": 4, "rope_theta": 5.0}
        config = transformers.MistralConfig.from_dict(older | {"num_attention_heads": 2, "head_dim": 8})

        merged = layout._merged(older, config.to_diff_dict(), type(config))

        self.assertEqual(merged, older | {"num_attention_heads": 2, "head_dim": 8})


class LoadingTest(FolderCase):
    def test_the_kinds_that_a_resnet_may_have_are_not_those_of_its_layers(self):
        self.assertFalse(configs.has_own_kinds(transformers.ResNetConfig()))
        self.assertTrue(
            configs.has_own_kinds(transformers.Gemma2Config(num_hidden_layers=2, layer_types=["full_attention"] * 2))
        )

    def test_the_card_loads_a_tokenizer_that_has_no_config_of_its_own(self):
        tiny.saved(model := tiny.bert(), folder := Path(self.enterContext(tempfile.TemporaryDirectory())))
        (folder / "tokenizer_config.json").unlink()

        lines = libraries.of(model).lines(model, folder, "'small'")

        self.assertEqual(lines[-1], "tokenizer = AutoTokenizer.from_pretrained('small')")

    def test_a_folder_that_another_version_would_misread_raises_an_error(self):
        [small] = actornas.shrink(tiny.bert(), train=tiny.tokens(), flops=0.4, **QUICK)
        names = {}
        exec("\n".join(small.save("small").lines), names)  # noqa: S102
        config, weights = read("small/config.json"), safetensors.torch.load_file("small/model.safetensors")
        sizes = config["layer_sizes"]

        def refusal(**changed):
            layout.write(Path("small/config.json"), config | {"layer_sizes": sizes | changed})
            with self.assertRaisesRegex(RuntimeError, f"Install transformers=={transformers.__version__}") as raised:
                type(names["model"]).from_pretrained("small")
            return str(raised.exception)

        self.assertIn("renamed", refusal(tensors=[*sizes["tensors"], "encoder.layer.N.renamed.weight"]))
        unknown = [name for name in sizes["numbers"] if "num_attention_heads" not in name]
        other = {name: size for name, size in sizes["base"].items() if "layer.0.attention.self.num_att" not in name}
        other["encoder.layer.1.attention.self.num_attention_heads"] = 2
        self.assertIn("num_attention_heads", refusal(numbers=unknown, base=other))
        self.assertIn("the layers", refusal(version=transformers.__version__ + "0", probe=sizes["probe"][::-1]))
        layout.write(Path("small/config.json"), config | {"layer_sizes": sizes | {"version": "4"}})
        attention = type(names["model"]).from_pretrained("small").encoder.layer[0].attention.self
        self.assertEqual(attention.num_attention_heads * attention.attention_head_size, len(attention.query.weight))
        renamed = {name.replace("0.output.LayerNorm", "0.output.norm"): own.clone() for name, own in weights.items()}
        safetensors.torch.save_file(renamed, "small/model.safetensors", {"format": "pt"})
        self.assertIn("output.LayerNorm", refusal())

    def test_the_trial_folder_of_timm_loads(self):
        prepared = prepare(tiny.resnet()[0], None, torch.randn(16, 3, 32, 32), formats=1)

        self.assertEqual((prepared.obstacle, prepared.fault_in_use), (None, None))

    def test_an_embedder_whose_class_runs_no_code_gets_equal_layers(self):
        config = transformers.T5Config(
            vocab_size=len(tiny.WORDS), d_model=32, d_kv=8, num_heads=4, d_ff=64, num_layers=2
        )

        prepared = prepare(embedder(transformers.T5EncoderModel(config), "given"), None, tiny.TEXTS, bounds=[0.7])

        self.assertTrue(prepared.blueprint["by_config"])

    @slow
    def test_layers_of_several_kinds_keep_their_places_unless_the_folder_has_code(self):
        ids = dict.fromkeys(("pad_token_id", "bos_token_id", "eos_token_id", "cls_token_id", "sep_token_id"), 0)
        sizes = tiny.SIZES | {"num_hidden_layers": 5, "vocab_size": len(tiny.WORDS)} | ids
        model = transformers.ModernBertModel(config := transformers.ModernBertConfig(**sizes)).eval()

        prepared = prepare(model, None, tiny.tokens(), equal_layers=True, bounds=[0.7])

        self.assertEqual([*prepared.blueprint["removals"].values()], [{"layers.4": "deleted"}])
        self.assertFalse(configs.has_own_kinds(config))
        configs._set_depth(config, "encoder", 5, [0, 3, 4])
        self.assertTrue(configs.has_own_kinds(config))

    def test_a_model_for_masked_words_takes_a_head_with_a_pooler(self):
        model = tiny.bert(transformers.BertForMaskedLM)
        prepared = prepare(model, None, tiny.tokens(), bounds=[0.7])
        space = prepared.space
        shape = space.shape(space.design(0.7))
        tensors = Network.sharing(space.elastic.program).part(space.elastic.variant(shape)).tensors
        rebuild(model, tensors, blueprints.recipe(prepared.blueprint, shape)).save_pretrained("small")

        loaded = transformers.AutoModelForSequenceClassification.from_pretrained("small", trust_remote_code=True)

        self.assertEqual(loaded(**tiny.tokens()).logits.shape, (32, 2))

    def test_three_heads_shrink_with_the_stream_that_they_must_divide(self):
        model = llama(hidden_size=96, num_attention_heads=3, num_key_value_heads=3, num_hidden_layers=1)

        prepared = prepare(
            model, None, {"input_ids": tiny.tokens()["input_ids"]}, equal_layers=True, bounds=[0.5], saves=False
        )

        self.assertEqual(prepared.space.ties, [["model.embed_tokens", "model.layers.0.self_attn.q_proj"]])

    def test_a_runtime_rejects_what_it_could_not_load(self):
        def refusal(model, **options):
            with self.assertRaises(actornas.ConfigurationError) as raised:
                actornas.shrink(model, train=tiny.TEXTS, flops=0.5, **options)
            return str(raised.exception)

        self.assertIn("llama.cpp, vllm", refusal(llama(), runtime="ollama"))
        self.assertIn("only models of transformers for feature-extraction", refusal(llama(), runtime="fastembed"))
        projecting = embedder(tiny.bert(), "given").append(Dense(32, 32))
        self.assertIn("follows the pooling", refusal(projecting, runtime="transformers.js"))
        self.assertIn("published vocabularies", refusal(llama(), runtime="llama.cpp", trim_vocabulary=True))
        self.assertIn("needs equal layers", refusal(llama(), runtime="vllm", equal_layers=False))
        self.assertFalse(serving.keeps_heads(llama(head_dim=4), llama()))


class DecoderTest(FolderCase):
    @slow
    def test_a_model_with_an_adapter_generates_in_onnx_runtime_as_in_pytorch(self):
        adapter = peft.LoraConfig(r=4, target_modules=["q_proj", "v_proj"], init_lora_weights=False)
        model, ids = peft.get_peft_model(llama(), adapter).eval(), torch.randint(2, 200, (128, 10))
        expected = model(input_ids=ids[:2]).logits

        result = actornas.shrink(model, train={"input_ids": ids}, flops=0.8, **QUICK)
        result[0].save("small", tiny.tokenizer(), onnx=True)

        torch.testing.assert_close(adapters.merged(model)(input_ids=ids[:2]).logits, expected, atol=1e-4, rtol=0)
        self.assertTrue(torch.equal(model(input_ids=ids[:2]).logits, expected))
        names = {"print": str}
        exec(self.lines("ONNX Runtime"), names)  # noqa: S102
        small, prompt = actornas.restore(result.folder, model), torch.tensor([names["ids"][:-20]])
        written = small.generate(prompt, max_new_tokens=20, do_sample=False, eos_token_id=None)
        self.assertEqual(names["ids"], written[0].tolist())
        inputs = [own.name for own in names["session"].get_inputs()]
        self.assertEqual(inputs[:4], ["input_ids", "attention_mask", "position_ids", "past_key_values.0.key"])
        self.assertNotIn("llama.cpp", read("small/shrink.json")["runtimes"])


class LargeFileTest(FolderCase):
    @slow
    def test_large_weights_lie_beside_their_file_and_each_input_has_its_own_axes(self):
        class Two(nn.Sequential):
            def forward(self, query, passage):
                return super().forward(query).mean(1) - super().forward(passage).mean(1)

        torch.manual_seed(0)
        model = Two(nn.Embedding(50, 32), nn.Linear(32, 128), nn.ReLU(), nn.Linear(128, 16))
        data = {"query": torch.randint(50, (256, 4)), "passage": torch.randint(50, (256, 9))}
        [small] = actornas.shrink(model, train=data, distill="values", flops=0.8, **QUICK)

        with mock.patch.object(onnx_files, "_LARGEST_FILE", 1000):
            small.save("small", onnx=True)

        names = {f"model{bits}.onnx{part}" for bits in ("", "_int8") for part in ("", "_data")}
        self.assertEqual({file.name for file in Path("small/onnx").iterdir()}, names)
        session = onnxruntime.InferenceSession("small/onnx/model_int8.onnx")
        self.assertEqual([(own.name, own.shape[1]) for own in session.get_inputs()], [(n, f"{n}_1") for n in data])
        [found] = session.run(None, {name: rows[:3].numpy() for name, rows in data.items()})
        torch.testing.assert_close(torch.tensor(found), small.load()(**data)[:3], atol=0.02, rtol=0)


class InputTest(FolderCase):
    def loaded(self, name):
        return command._load({"memory": 8e9, "device": "cpu", "max_tokens": None}, Source(name))

    def test_the_command_merges_an_adapter_alone_and_beside_whole_weights(self):
        tiny.saved(tiny.bert(), "base")
        base = transformers.BertForSequenceClassification.from_pretrained("base", num_labels=5)
        model = peft.get_peft_model(base, peft.LoraConfig(r=2, init_lora_weights=False, task_type="SEQ_CLS")).eval()
        nn.init.normal_(model.classifier.modules_to_save.default.weight)
        model.save_pretrained("alone")
        tiny.saved(llama(), "beside")
        decoder = peft.get_peft_model(llama(), peft.LoraConfig(r=2, init_lora_weights=False, task_type="CAUSAL_LM"))
        decoder.save_pretrained("beside")

        tiny.saved(tiny.bert(transformers.BertForMaskedLM), "masked")
        encoder = transformers.BertModel.from_pretrained("masked")
        (encoder := peft.get_peft_model(encoder, peft.LoraConfig(r=2, init_lora_weights=False))).save_pretrained("bare")

        for name, given in {"alone": model, "beside": decoder.eval(), "bare": encoder.eval()}.items():
            merged = self.loaded(name).model
            self.assertEqual([own for own, _ in merged.named_parameters() if "lora" in own], [])
            torch.testing.assert_close(merged(**tiny.tokens())[0], given(**tiny.tokens())[0], atol=1e-4, rtol=0)
        layout.edit(Path("bare/adapter_config.json"), lambda own: own | {"auto_mapping": None})
        self.assertRaisesRegex(actornas.ConfigurationError, "task_type", self.loaded, "bare")
        model.disable_adapter_layers()
        torch.testing.assert_close(adapters.merged(model)(**tiny.tokens())[0], model(**tiny.tokens())[0])

    def test_an_adapter_has_the_licence_of_its_model_too(self):
        for name, licence in {"base": "cc-by-nc-4.0", "adapter": "mit"}.items():
            Path(name).mkdir()
            Path(name, "README.md").write_text(f"---\nlicense: {licence}\n---\n")
            Path(name, "LICENSE").write_text(licence)
        layout.write(Path("base/config.json"), {})
        layout.write(Path("adapter/adapter_config.json"), {"base_model_name_or_path": "base"})

        layout.copy_terms(Source("adapter").small_files(), Path())

        self.assertEqual(Source("adapter").card()["license"], ["cc-by-nc-4.0", "mit"])
        self.assertEqual({file.read_text() for file in Path().glob("*LICENSE")}, {"cc-by-nc-4.0", "mit"})

    def test_a_model_that_counts_its_positions_from_two_gets_no_longer_rows(self):
        config = transformers.RobertaConfig(vocab_size=len(tiny.WORDS), max_position_embeddings=10, **tiny.SIZES)
        published = self.loaded(tiny.saved(transformers.RobertaForSequenceClassification(config), "given"))

        self.assertEqual(published.arguments["collate"](["w1 " * 30])["input_ids"].shape, (1, 8))

    def test_a_model_of_grey_pictures_gets_grey_ones(self):
        config = transformers.ViTConfig(image_size=8, patch_size=4, num_channels=1, **tiny.SIZES)
        transformers.ViTForImageClassification(config).save_pretrained("given")
        transformers.ViTImageProcessor(size=8, image_mean=[0.5], image_std=[0.5]).save_pretrained("given")

        batch = self.loaded("given").arguments["collate"]([Image.new("RGB", (9, 9))])

        self.assertEqual(batch["pixel_values"].shape, (1, 1, 8, 8))

    def test_pictures_look_as_in_a_viewer_and_a_damaged_one_is_named(self):
        given = {
            "a.pgm": (Image.new("I;16", (4, 4), 100 * 257), 100),
            "b.png": (Image.new("I;16", (4, 4), 200), 1),
            "c.tif": (Image.new("F", (4, 4), 0.2), 51),
            "d.tif": (Image.new("I;16B", (4, 4), 30 * 257), 30),
            "e.png": (Image.new("RGBA", (4, 4), (0, 0, 0, 0)), 255),
            "f.png": (Image.new("LA", (4, 4), (0, 128)), 127),
            "large.jpg": (Image.new("L", (9000, 8000), 80), 80),
        }
        for name, (picture, _) in given.items():
            picture.save(name)
        Image.effect_noise((64, 64), 50).save("cut.jpg")
        Path("cut.jpg").write_bytes(Path("cut.jpg").read_bytes()[:900])

        with self.assertWarnsRegex(UserWarning, "1 file .*: cut.jpg"):
            read = pictures.collate(list, pictures.rows([*given, "cut.jpg"], False))

        self.assertEqual([own.getpixel((0, 0)) for own in read], [(grey,) * 3 for _, grey in given.values()])
        self.assertLess(read[-1].width, 4500)

    def test_an_assignment_to_a_slice_trains(self):
        class Boxes(nn.Sequential):
            def forward(self, rows):
                boxes = super().forward(rows)
                boxes[:, :2] = boxes[:, :2].sigmoid()
                return boxes

        torch.manual_seed(0)
        model, rows = Boxes(nn.Linear(4, 64), nn.ReLU(), nn.Linear(64, 4)), torch.randn(256, 4)

        [small] = actornas.shrink(model, train=rows, distill="values", flops=0.5, **QUICK)

        self.assertLessEqual(float(small.load()(50 * rows)[:, :2].detach().abs().max()), 1)

    @slow
    def test_a_hidden_state_gets_narrower_only_if_nothing_reads_it(self):
        config = transformers.T5Config(vocab_size=800, d_model=32, d_kv=8, num_heads=4, d_ff=32, num_layers=1)
        model, ids = transformers.T5ForConditionalGeneration(config).eval(), torch.randint(2, 200, (16, 6))

        def least(loss):
            data = {"input_ids": ids, "decoder_input_ids": ids}
            space = prepare(
                model, lambda own, batch: loss(own(**batch)), data, measure="parameters", bounds=[0.5]
            ).space
            return space.share(space.narrowest(()))

        with self.assertWarnsRegex(UserWarning, "narrower in encoder_last_hidden_state"):
            self.assertLess(least(lambda result: result.logits.square().mean()), 0.5)
        self.assertGreater(least(lambda result: result.logits.mean() + result.encoder_last_hidden_state.mean()), 0.5)
