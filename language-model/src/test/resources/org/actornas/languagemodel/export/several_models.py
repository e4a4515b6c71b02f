"""Uses the models NAME/best of TorchSourceTest in one process, through transformers and through one model.py."""

import json
import runpy
import unicodedata
import unittest
import warnings
from pathlib import Path
from unittest import mock

import torch
from torch.testing import assert_close
from transformers import (
    AutoModelForCausalLM,
    AutoTokenizer,
    DataCollatorForLanguageModeling,
    pipeline,
)

EXPECTED = json.loads(Path("expected.json").read_bytes())
TEXT, SCORES = EXPECTED["text"], EXPECTED["scores"]
PROMPTS = ["User: Who is the king", "User", "User: Who"]
GREEDY = {"do_sample": False, "max_new_tokens": 30}


def opened(folder: str) -> tuple:
    return tuple(auto.from_pretrained(folder, trust_remote_code=True) for auto in (AutoModelForCausalLM, AutoTokenizer))


def score(model: torch.nn.Module, tokenizer: AutoTokenizer, texts: list[str], side: str = "left") -> torch.Tensor:
    batch = tokenizer(texts, return_tensors="pt", padding=True, padding_side=side)
    return -model(**batch, labels=batch.input_ids).loss * (batch.attention_mask.sum() - len(texts))


def code(name: str) -> dict:
    return runpy.run_path(f"{name}/best/model.py")


class TransformersTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(self.assertNoLogs("transformers", "WARNING"))
        self.enterContext(warnings.catch_warnings(action="error", category=UserWarning))
        self.models = {name: opened(f"{name}/best") for name in SCORES}

    def test_the_loss_is_the_score_of_nas_also_after_saving(self) -> None:
        for name, both in self.models.items():
            for one in both:
                one.save_pretrained(f"{name}/saved")
            for model, tokenizer in (both, opened(f"{name}/saved")):
                assert_close(score(model, tokenizer, [TEXT]).item(), SCORES[name], rtol=1e-5, atol=0)
                self.assertEqual(tokenizer.encode(unicodedata.normalize("NFD", TEXT)), tokenizer.encode(TEXT))
                self.assertEqual(tokenizer.decode(tokenizer.encode(TEXT)[1:], skip_special_tokens=True), TEXT)

    def test_padding_changes_no_loss_and_no_gradient(self) -> None:
        for model, tokenizer in self.models.values():
            alone = sum(score(model, tokenizer, [one]) for one in PROMPTS)
            expected = alone, torch.autograd.grad(alone, model.parameters())
            for side in ("left", "right"):
                padded = score(model, tokenizer, PROMPTS, side)
                assert_close((padded, torch.autograd.grad(padded, model.parameters())), expected, rtol=1e-3, atol=1e-4)

    def test_a_pipeline_writes_what_model_py_does_and_reads_each_token_once(self) -> None:
        for name in ("copying", "tanh"):
            write, own = pipeline("text-generation", f"{name}/best", trust_remote_code=True), code(name)
            for remember in (0, 2, 100):
                with mock.patch.object(write.model, "cell", wraps=write.model.cell) as cell:
                    text = write("", remember=remember, **GREEDY)[0]["generated_text"]
                self.assertEqual(text, own["generate"](own["load"](), "", 30, 0, remember=remember))
                self.assertEqual(cell.call_count, 30)
            self.assertEqual(write(PROMPTS, batch_size=3, **GREEDY), write(PROMPTS, **GREEDY))
            self.assertEqual(len({one["generated_text"] for one in write("User", num_return_sequences=3)}), 3)

    def test_beams_keep_their_states_and_forget_their_own_text_by_default(self) -> None:
        model, tokenizer = self.models["copying"]
        options = GREEDY | {"num_beams": 3, "num_return_sequences": 3, "length_penalty": 0.0}
        options |= {"return_dict_in_generate": True, "output_scores": True, **tokenizer("", return_tensors="pt")}
        for remember in ({}, {"remember": 100}):
            found = model.generate(**options, **remember)
            scores = model(found.sequences).logits.gather(2, found.sequences[:, 1:, None]).sum((1, 2))
            self.assertEqual(scores.allclose(found.sequences_scores, rtol=1e-4), bool(remember))

    def test_an_answer_ends_before_the_next_message(self) -> None:
        write = pipeline("text-generation", "chat/best", trust_remote_code=True)
        parts = [{"type": "image"}, {"type": "text", "text": "Who is the queen?"}]
        chats = [[{"role": "user", "content": content}] for content in ("Who is the king?", parts)]
        prompt = write.tokenizer.apply_chat_template(chats[1], tokenize=False, add_generation_prompt=True)
        self.assertEqual(prompt, write.tokenizer.eos_token + "User: Who is the queen?\nAssistant:")
        for beams in (1, 2):
            found = write(chats, batch_size=2, num_beams=beams, suppress_tokens=[0], **GREEDY)
            self.assertEqual([one[0]["generated_text"][-1]["content"] for one in found], [" A king.\n", " A queen.\n"])
        self.assertIn("\nAssistant: A king", write(PROMPTS[0], **GREEDY)[0]["generated_text"])

    def test_the_usual_collator_keeps_the_ends_of_documents(self) -> None:
        model, tokenizer = self.models["chat"]
        tokenizer.save_pretrained("padded")
        for own in (tokenizer, AutoTokenizer.from_pretrained("padded", trust_remote_code=True)):
            rows = [own(one + "ÿ" + own.eos_token) for one in PROMPTS]
            batch = DataCollatorForLanguageModeling(own, mlm=False)(rows)
            self.assertTrue(torch.equal(batch["labels"] == -100, batch["attention_mask"] == 0))
            self.assertEqual(
                own.batch_decode(batch["input_ids"], skip_special_tokens=True), [f"\n{one}ÿ" for one in PROMPTS]
            )
            self.assertEqual(len(own), model.config.vocab_size)

    def test_autocast_changes_no_loss(self) -> None:
        for name, both in self.models.items():
            with torch.autocast("cpu", torch.bfloat16):
                assert_close(score(*both, [TEXT]).item(), SCORES[name], rtol=1e-5, atol=0)

    def test_a_replica_of_data_parallel_returns_only_tensors(self) -> None:
        for model, tokenizer in self.models.values():
            model.config.use_cache = False  # as Trainer does
            replica, ids = model._replicate_for_data_parallel(), tokenizer(TEXT, return_tensors="pt").input_ids
            vars(replica).update(model.named_parameters())
            assert_close(dict(replica(ids, labels=ids)), dict(model(ids, labels=ids)))

    def test_the_template_knows_other_names_of_roles(self) -> None:
        chat = [{"role": role, "content": "a"} for role in ("developer", " Human", "gpt")]
        self.assertEqual(
            self.models["chat"][1].apply_chat_template(chat, tokenize=False),
            "<|endoftext|>System: a\nUser: a\nAssistant: a\n",
        )

    def test_half_precision_is_rejected(self) -> None:
        model, tokenizer = self.models["copying"]
        self.assertRaisesRegex(ValueError, "float32", score, model.bfloat16(), tokenizer, [TEXT])


class ModelPyTest(unittest.TestCase):
    def test_a_second_model_has_its_own_equations_and_vocabulary(self) -> None:
        first = code("tanh")
        for name in SCORES:
            own, model = code(name), first["load"](f"{name}/best")
            self.assertEqual(first["generate"](model, "Us", 30, 0), own["generate"](own["load"](), "Us", 30, 0))
            found = first["perplexity"](model, first["encode"](TEXT, model.folder))
            self.assertEqual(found, own["perplexity"](own["load"](), own["encode"](TEXT)))

    def test_the_ids_of_another_model_are_noticed(self) -> None:
        first = code("tanh")
        ids, second = first["encode"](TEXT), first["load"]("copying/best")
        self.assertRaisesRegex(ValueError, "another model", first["perplexity"], second, ids)
        with warnings.catch_warnings(action="error"):
            self.assertRaisesRegex(UserWarning, "model.folder", first["decode"], ids)

    def test_a_prompt_gets_the_accents_of_the_model(self) -> None:
        own = code("tanh")
        self.assertEqual(own["generate"](own["load"](), "e\u0301", 1)[0], "\u00e9")

    def test_only_a_model_of_conversations_answers(self) -> None:
        own = code("chat")
        self.assertEqual(own["answer"](own["load"](), "Who is the king?", temperature=0), "A king.")
        self.assertRaisesRegex(ValueError, "conversations", own["answer"], own["load"]("tanh/best"), "Hello")


if __name__ == "__main__":
    unittest.main()
