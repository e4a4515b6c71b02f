"""Runs the uses of docs/model.md, and OpenAI's own client against nas serve."""

import json
import os
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import openai

ROOT = Path(__file__).resolve().parents[2]
HOME = Path(os.environ["NAS_HOME"])
JAVA = str(Path(os.environ["JAVA_HOME"], "bin/java")) if os.environ.get("JAVA_HOME") else "java"
QUESTION = [{"role": "user", "content": "Who is the king?"}]
ANSWER = "A king of the United Isles."


def block(page, heading):
    """Returns the first program after a heading."""
    text = (ROOT / "docs" / page).read_text(encoding="utf-8").split(f"# {heading}\n")[1]
    return re.search(r"```(?:java|python)\n(.*?)```", text, re.DOTALL)[1]


class ServedModel(unittest.TestCase):
    """One model of conversations stands in for the guide's two."""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        (cls.folder / "nas").symlink_to(HOME / "bin/nas")
        with (cls.folder / "chat.jsonl").open("w") as records:
            for who in random.Random(1).choices(["king", "queen", "miller"], k=1000):
                print(json.dumps({"instruction": f"Who is the {who}?", "output": ANSWER}), file=records)
        cls.call(
            "./nas", "train", "--architecture=lstm", "--text=chat.jsonl", "--run-id=chat", "--seed=1",
            "--parameters=15k", "--epochs=6", "--set=corpus.documents=true", "--set=from-scratch.batch-size=8",
            "--set=from-scratch.adamw.learning-rate=0.02", "--recipe=parts", "--workers=1",
        )  # fmt: skip
        (cls.folder / "runs/book").symlink_to("chat")
        server = subprocess.Popen(
            ["./nas", "serve", "chat", "--port=0", "--json", "--until-input-ends"],
            cwd=cls.folder,
            env={**os.environ, "NAS_API_KEY": "none"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        cls.addClassCleanup(server.communicate, timeout=60)
        cls.url = json.loads(server.stdout.readline())["url"]
        cls.client = openai.OpenAI(
            base_url=cls.url + "/v1", api_key="none", max_retries=0, _strict_response_validation=True
        )
        cls.addClassCleanup(cls.client.close)

    @classmethod
    def call(cls, *command):
        return subprocess.run(
            command, cwd=cls.folder, check=True, stdout=subprocess.PIPE, text=True, timeout=300
        ).stdout

    def python(self, program):
        self.assertIn("http://127.0.0.1:8800", program)
        return self.call(sys.executable, "-c", program.replace("http://127.0.0.1:8800", self.url))

    def test_the_guide_completes_a_word(self):
        (self.folder / "Use.java").write_text(
            "import java.nio.file.Path; import org.actornas.api.TextModel;"
            "class Use { public static void main(String[] a) throws Exception {"
            + block("model.md", "Autocomplete")
            + "}}"
        )
        self.assertEqual(self.call(JAVA, "-cp", f"{HOME}/lib/*", "Use.java").split()[0], "United")

    def test_the_java_example_completes_scores_and_writes(self):
        example = ROOT / "examples/java/src/main/java/example/Autocomplete.java"
        printed = self.call(JAVA, "-cp", f"{HOME}/lib/*", example, "runs/book", "User: Who is the ki")
        self.assertRegex(printed, r"(?s)\AUser: Who is the king\n.*perplexity [0-9.]+\nng")

    def test_the_guide_chats(self):
        self.assertEqual(self.python(block("model.md", "Chat").replace("stream=", "temperature=0, stream=")), ANSWER)

    def test_the_page_of_the_server_gets_a_completion(self):
        self.assertTrue(
            self.python(block("serve.md", "Serve a model").replace("max_tokens=", "seed=1, max_tokens=")).strip()
        )

    def test_the_models_are_listed(self):
        self.assertEqual([one.id for one in self.client.models.list()], ["chat"])
        self.assertEqual(self.client.models.retrieve("chat").owned_by, "actor-nas")

    def test_a_seed_repeats_several_choices_also_in_a_stream(self):
        request = {"model": "chat", "prompt": ["User:", "A"], "n": 3, "seed": 1, "temperature": 3, "max_tokens": 30}
        whole = self.client.completions.create(**request)
        # the client's own type for a chunk allows no null as the finish_reason, although its API sends one
        with openai.OpenAI(base_url=self.url + "/v1", api_key="none") as client:
            *chunks, last = client.completions.create(**request, stream=True, stream_options={"include_usage": True})
        texts = [""] * 6
        for chunk in chunks:
            texts[chunk.choices[0].index] += chunk.choices[0].text
        self.assertEqual(texts, [one.text for one in whole.choices])
        self.assertEqual(len(set(texts)), 6)
        self.assertEqual(last.usage, whole.usage)

    def test_echo_and_logprobs_cover_the_text_up_to_the_stop(self):
        choice = self.client.completions.create(
            model="chat", prompt="User: Who is the king?", temperature=0, stop="ited", echo=True, logprobs=3
        ).choices[0]
        self.assertEqual(
            (choice.text, choice.finish_reason), ("User: Who is the king?\nAssistant: A king of the Un", "stop")
        )
        tokens = choice.logprobs.tokens
        self.assertEqual("".join(tokens), choice.text)
        self.assertEqual(choice.logprobs.text_offset, [len("".join(tokens[:at])) for at in range(len(tokens))])
        self.assertEqual(set(choice.logprobs.top_logprobs[tokens.index(" king")]), {" king", " queen", " miller"})

    def test_a_chat_has_logprobs_and_says_when_it_is_cut_off(self):
        request = {"model": "chat", "messages": QUESTION, "temperature": 0}
        cut = self.client.chat.completions.create(
            **request, max_completion_tokens=2, logprobs=True, top_logprobs=2
        ).choices[0]
        self.assertEqual((cut.message.content, cut.finish_reason), ("A king", "length"))
        self.assertEqual(
            [(bytes(one.bytes), len(one.top_logprobs)) for one in cut.logprobs.content], [(b"A", 2), (b" king", 2)]
        )
        with self.client.chat.completions.stream(**request, n=2, logprobs=True) as stream:
            choices = stream.get_final_completion().choices
        self.assertEqual([(one.message.role, one.message.content) for one in choices], [("assistant", ANSWER)] * 2)
        self.assertEqual(["".join(one.token for one in choice.logprobs.content) for choice in choices], [ANSWER] * 2)

    def test_a_response_is_the_same_as_a_stream(self):
        request = {"model": "chat", "input": QUESTION, "temperature": 0}
        with self.client.responses.stream(**request) as stream:
            pieces = "".join(one.delta for one in stream if one.type == "response.output_text.delta")
            texts = pieces, stream.get_final_response().output_text, self.client.responses.create(**request).output_text
        self.assertEqual(texts, (ANSWER,) * 3)
        cut = self.client.responses.create(**request, max_output_tokens=2)
        self.assertEqual(
            (cut.output_text, cut.status, cut.incomplete_details.reason), ("A king", "incomplete", "max_output_tokens")
        )

    def test_errors_become_the_exceptions_of_the_client(self):
        with self.assertRaises(openai.BadRequestError) as raised:
            self.client.completions.create(model="chat", prompt=[""] * 200, n=100, stream=True)
        self.assertEqual(raised.exception.param, "max_tokens")
        with self.assertRaises(openai.APIStatusError) as raised:
            self.client.completions.create(model="chat", prompt="a" * 20_000_000)
        self.assertEqual(raised.exception.status_code, 413)
        with self.assertRaises(openai.AuthenticationError):
            self.client.with_options(api_key="wrong").models.list()
        with self.assertRaises(openai.NotFoundError):
            self.client.models.retrieve("other")
