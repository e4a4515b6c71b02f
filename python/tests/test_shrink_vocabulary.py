"""trim_vocabulary: smaller tokenizers, the new splits of words, and numbers that compare with the whole original."""

import contextlib
import json
import random
import tempfile
import unittest
import warnings
from pathlib import Path

import actornas
import library_models as tiny
import tokenizers
import torch
import transformers
from actornas._shrink.vocabulary import tables
from actornas._shrink.vocabulary.pieces import Pieces
from actornas._shrink.vocabulary.ranking import Ranking
from actornas._shrink.vocabulary.resplitting import Resplit
from marks import slow
from sentence_transformers import SentenceTransformer
from tokenizers import models, pre_tokenizers, processors, trainers
from torch.nn import functional as F

SPECIAL = {"pad_token": "<pad>", "unk_token": "<unk>", "cls_token": "<s>", "sep_token": "</s>"}


def texts(letters, count, seed):
    """Each language has its own letters, and a few words that are far more frequent than the others."""
    draws = random.Random(letters)
    words = ["".join(draws.choices(letters, k=draws.randint(2, 7))) for _ in range(400)]
    draws, weights = random.Random(seed), [1 / (place + 2) for place in range(len(words))]
    return [" ".join(draws.choices(words, weights, k=draws.randint(3, 9))) + "." for _ in range(count)]


OURS, LATER, FOREIGN = texts("aeiklmnst", 240, 0), texts("aeiklmnst", 200, 1), texts("абвгдежзи", 600, 0)


def tokenizer(kind):
    model, splitter, trainer = {
        "WordPiece": (models.WordPiece(unk_token="<unk>"), pre_tokenizers.Whitespace(), trainers.WordPieceTrainer),
        "Unigram": (models.Unigram(), pre_tokenizers.Metaspace(), trainers.UnigramTrainer),
        "BPE": (models.BPE(), pre_tokenizers.ByteLevel(add_prefix_space=False), trainers.BpeTrainer),
    }[kind]
    own = {"Unigram": {"unk_token": "<unk>"}, "BPE": {"initial_alphabet": pre_tokenizers.ByteLevel.alphabet()}}
    made = tokenizers.Tokenizer(model)
    made.pre_tokenizer = splitter
    options = {"vocab_size": 1500, "special_tokens": ["<pad>", "<unk>"], "show_progress": False, **own.get(kind, {})}
    made.train_from_iterator([*texts("aeiklmnst", 2000, 2), *FOREIGN * 3], trainer(**options))
    made.add_special_tokens(["<s>", "</s>"])  # they come last, and so get other numbers
    ends = [(text, made.token_to_id(text)) for text in ("<s>", "</s>")]
    made.post_processor = processors.TemplateProcessing("<s> $A </s>", "<s> $A </s> $B:1 </s>:1", ends)
    return transformers.PreTrainedTokenizerFast(tokenizer_object=made, model_max_length=64, **SPECIAL)


def halved(whole):
    pieces = Pieces(whole)
    kept = sorted(pieces.closed([*pieces.required, *range(0, len(whole), 3)]))
    return pieces, kept, pieces.tokenizer(whole, kept)


class TokenizerTest(unittest.TestCase):
    def test_any_text_keeps_its_characters_and_is_split_as_the_smaller_tokenizer_does(self):
        for kind in "WordPiece", "Unigram", "BPE":
            with self.subTest(kind):
                pieces, kept, small = halved(whole := tokenizer(kind))
                rows = [*LATER[:40], *FOREIGN[:40]]
                before, after = (
                    dict(own(rows, rows[::-1], padding=True, return_token_type_ids=True, return_tensors="pt"))
                    for own in (whole, small)
                )

                divided = Resplit(pieces, kept, True, 512, False)(before)

                self.assertLess(len(small), 0.8 * len(whole))
                self.assertGreater(after["attention_mask"].sum(), before["attention_mask"].sum())
                self.assertNotIn(small.unk_token_id, after["input_ids"])
                real = after["attention_mask"] == 1
                for name in after:
                    self.assertEqual(divided.batch[name][real].tolist(), after[name][real].tolist())
                for former, first, last in zip(before["input_ids"][0], divided.firsts[0], divided.lasts[0]):
                    if former != whole.pad_token_id:
                        parts = small.convert_ids_to_tokens(after["input_ids"][0, first : last + 1])
                        self.assertIn(pieces.letters(pieces.texts[former]), "".join(map(pieces.letters, parts)))

    def test_a_row_that_grows_too_long_keeps_its_last_token(self):
        pieces, kept, small = halved(whole := tokenizer("WordPiece"))
        options = {"padding": True, "truncation": True, "max_length": 8, "return_tensors": "pt"}

        found = Resplit(pieces, kept, True, 8, False)(whole(LATER, **options)).batch["input_ids"]

        self.assertEqual(found.tolist(), small(LATER, **options)["input_ids"].tolist())

    def test_rows_that_grow_unequally_get_the_padding_of_their_tokenizer(self):
        whole = tokenizer("WordPiece")
        whole.pad_token, whole.padding_side = "</s>", "left"
        pieces, kept, small = halved(whole)
        rows = [text for text in LATER if len(whole(text).input_ids) == 9]

        found = Resplit(pieces, kept, True, 64, False)(whole(rows, return_tensors="pt")).batch

        self.assertIn(0, found["attention_mask"][:, 0])
        self.assertEqual(found["input_ids"].tolist(), small(rows, padding=True).input_ids)

    def test_the_unseen_tokens_of_a_language_come_before_those_of_another_with_the_same_letters(self):
        pieces = Pieces(whole := tokenizer("WordPiece"))
        torch.manual_seed(0)
        latin = torch.tensor([n for n, text in enumerate(pieces.texts) if text.isascii() and len(text) > 3][4:])
        ours, table, counts = latin[::2], torch.randn(len(whole), 8), torch.zeros(len(whole), dtype=torch.int64)
        table[ours, 0] += 6
        counts[ours[::2]] = 1

        ranking = Ranking.of(pieces, pieces.required, counts, table)

        kept = ranking.kept(ranking.least + len(ours))
        self.assertGreater(torch.isin(ours[1::2], torch.tensor(kept)).float().mean(), 0.7)


class ModelTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    @slow
    def test_an_embedder_reports_its_distance_from_the_whole_original(self):
        whole = tokenizer("Unigram")
        tiny.bert(vocab_size=len(whole) + 5, max_position_embeddings=64).save_pretrained("bare")
        whole.save_pretrained("bare")
        SentenceTransformer("bare", device="cpu").save("given")
        model = SentenceTransformer("given", device="cpu")
        options = {"parameters": 0.55, "batch_size": 16, "minibatches": 12, "quiet": True}

        result = actornas.shrink(model, train=OURS, test=LATER, trim_vocabulary=True, runtime="onnxruntime", **options)
        saved = result[0].save("small")

        loaded, numbers = SentenceTransformer("small", trust_remote_code=True), result[0].numbers
        count = sum(own.numel() for own in loaded.parameters())
        self.assertAlmostEqual(numbers["parameters_share"], count / sum(own.numel() for own in model.parameters()))
        self.assertLessEqual(numbers["parameters_share"], 0.55)
        self.assertLess(len(loaded.tokenizer), 0.7 * len(whole))
        self.assertNotEqual(loaded.tokenizer.tokenize(" ".join(LATER)), whole.tokenize(" ".join(LATER)))
        found, expected = (own.encode(LATER, convert_to_tensor=True) for own in (loaded, model))
        self.assertAlmostEqual(numbers["test_distance"], 1 - float(F.cosine_similarity(found, expected).mean()), 4)
        restored = actornas.restore(result.folder, model)
        torch.testing.assert_close(restored.encode(FOREIGN[:4]), loaded.encode(FOREIGN[:4]))
        distances = {(file["model"], file["format"]): file["numbers"]["distance"] for file in saved.files}
        self.assertAlmostEqual(distances["original", "ONNX"], 0, 5)
        self.assertAlmostEqual(distances["smaller", "ONNX"], distances["smaller", "PyTorch"], 5)

    def test_a_decoder_keeps_its_special_tokens_and_pays_for_each_part_of_a_word(self):
        whole = tokenizer("BPE")
        whole.add_special_tokens({"extra_special_tokens": ["<ink>"]})  # it has no row
        torch.manual_seed(0)
        config = transformers.LlamaConfig(
            vocab_size=len(whole) - 1, eos_token_id=whole.sep_token_id, tie_word_embeddings=True, **tiny.SIZES
        )
        model = transformers.LlamaForCausalLM(config).eval()
        Path("test.jsonl").write_text("".join(json.dumps({"messages": [{"content": own}]}) + "\n" for own in LATER))
        whole.chat_template = "{{ messages[0].content }}"

        def collate(rows):
            return dict(whole(rows, padding=True, return_tensors="pt"))

        options = {"collate": collate, "processor": whole, "test": "test.jsonl", "minibatches": 12, "quiet": True}
        with warnings.catch_warnings(action="ignore"):
            try:
                [small] = actornas.shrink(model, train=OURS, parameters=0.65, trim_vocabulary=True, **options)
            except actornas.QualityError as error:  # random weights give no clear answers
                [small] = error.closest
        small.save("small", whole, force=True)

        own = transformers.AutoTokenizer.from_pretrained("small")
        loaded = transformers.AutoModelForCausalLM.from_pretrained("small", trust_remote_code=True)
        self.assertEqual(
            (loaded.generation_config.eos_token_id, loaded.config.vocab_size), (own.sep_token_id, len(own) - 1)
        )
        self.assertLess(len(own), 0.7 * len(whole))
        self.assertGreater(small.numbers["agreement"], 0.3)
        losses, count = 0.0, 0
        for text in LATER:
            first, *others = whole.tokenize(text)
            ids, count = torch.tensor(own(text, add_special_tokens=False).input_ids), count + len(others)
            ends = torch.tensor([len(part) for part in own.tokenize(text)]).cumsum(0)
            start = int((ends < len(first)).sum())
            losses += F.cross_entropy(loaded(ids[None]).logits[0, start:-1], ids[start + 1 :], reduction="sum").item()
        self.assertAlmostEqual(small.numbers["test_perplexity"] / torch.tensor(losses / count).exp().item(), 1, 3)

    def test_a_head_for_masked_words_loses_its_rows_and_its_biases(self):
        model, kept = tiny.bert(transformers.BertForMaskedLM), [*range(0, 1000, 2)]
        torch.nn.init.normal_(model.cls.predictions.bias)

        tables.trimmed(model, kept)[0].save_pretrained("small")

        found = transformers.AutoModelForMaskedLM.from_pretrained("small")(torch.tensor([[3, 9, 400]])).logits
        torch.testing.assert_close(found, model(torch.tensor([[6, 18, 800]])).logits[..., kept])

    def test_a_call_that_cannot_be_trimmed_says_why(self):
        def refusal(reader, **options):
            options = {"collate": lambda rows: reader(rows, padding=True, return_tensors="pt"), "flops": 0.5} | options
            with self.assertRaises(actornas.ConfigurationError) as raised:
                model = tiny.bert(vocab_size=len(reader), max_position_embeddings=64)
                actornas.shrink(model, train=OURS, trim_vocabulary=True, quiet=True, **options)
            return str(raised.exception)

        self.assertIn("processor=tokenizer", refusal(tokenizer("BPE")))
        self.assertIn("WordLevel", refusal(tiny.tokenizer(), processor=tiny.tokenizer()))
