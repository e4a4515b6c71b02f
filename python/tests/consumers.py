"""Loads smaller published models in other people's runtimes, by the lines of their cards, and compares the outputs.

    python consumers.py TOOLS FOLDER [PART OF A NAME ...]

.ci/nightly runs it, and .ci/consumers fills TOOLS. A model that FOLDER has already is not shrunk again.
"""

import contextlib
import json
import os
import re
import shlex
import socket
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

import torch
from actornas._client.launcher import find

TEXTS = ["A stirring film about Paris.", "El niño compró un paraguas en Łódź, y se fue sin decir nada.", "dull"]
PROMPT, NEW_TOKENS = "The capital of France is", 12
# The name of a folder, the original, and the options.
MODELS = [
    ("embedder", "sentence-transformers/all-MiniLM-L6-v2", "--flops 0.5 --time 4m --onnx"),
    ("equal", "sentence-transformers/all-MiniLM-L6-v2", "--flops 0.7 --time 120s --for llama.cpp"),
    ("trimmed", "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2",
     "--parameters 0.22 --trim-vocabulary --time 7m --onnx"),
    ("classifier", "distilbert/distilbert-base-uncased-finetuned-sst-2-english", "--flops 0.5 --time 6m --onnx"),
    ("decoder", "HuggingFaceTB/SmolLM2-135M-Instruct", "--no-chat --flops 0.75 --time 14m --for llama.cpp,optimum"),
]  # fmt: skip

# What follows the lines of a runtime, for each task. It leaves the answers in `found`.
TOKENS = (
    "from transformers import AutoTokenizer\n"
    "batch = (tokenizer := AutoTokenizer.from_pretrained(FOLDER))(TEXTS, padding=True, return_tensors='pt')\n"
)
GENERATE = f"max_new_tokens={NEW_TOKENS}, do_sample=False"
WRITES = f"found = tokenizer.decode(model.generate(**tokenizer(PROMPT, return_tensors='pt'), {GENERATE})[0])"
USES = {
    "feature-extraction": {
        "Use": "found = model.encode(TEXTS).tolist()",
        "Optimum": TOKENS + "found = (model(**batch)[0] * batch['attention_mask'][..., None]).sum(1).tolist()",
        "fastembed": "found = [own.tolist() for own in model.embed(TEXTS)]",
        "Transformers.js": "const found = (await pipe(TEXTS, options)).tolist();",
        "DJL": "var found = model.newPredictor().batchPredict(TEXTS).stream().map(Arrays::toString).toList();",
    },
    "text-classification": {
        "Use": TOKENS + "found = model(**batch).logits.softmax(1).tolist()",
        "transformers": "found = [[own['score'] for own in sorted(row, key=str)] for row in pipe(TEXTS, top_k=2)]",
        "Optimum": TOKENS + "found = model(**batch).logits.softmax(1).tolist()",
        "Transformers.js": "const found = (await pipe(TEXTS, { top_k: 2 }))"
        ".map((row) => row.sort((a, b) => a.label.localeCompare(b.label)).map((own) => own.score));",
    },
    "text-generation": {
        "Use": "model.float()\n" + WRITES,  # the other runtimes have 32 bits too
        "transformers": f"pipe.model.float()\nfound = pipe(PROMPT, {GENERATE})[0]['generated_text']",
        "ONNX Runtime": f"found = tokenizer.decode(ids[: {NEW_TOKENS} - 20])",
        "Optimum": TOKENS + WRITES,
        "Transformers.js": f"const found = (await pipe(PROMPT, {{ max_new_tokens: {NEW_TOKENS} }}))[0].generated_text;",
    },
}
JAVA = """
import ai.djl.huggingface.translator.TextEmbeddingTranslatorFactory;
import ai.djl.repository.zoo.Criteria;
void main() throws Exception {
  var TEXTS = List.of(%s);
  %s
  IO.println(found);
}
"""


class Folder:
    def __init__(self, tools, name):
        self.tools, self.name, self.card = tools, name, Path(name, "README.md").read_text("utf-8")
        self.task = "text-" + {"decoder": "generation", "classifier": "classification"}.get(name, "")
        self.task = self.task if self.task in USES else "feature-extraction"
        self.titles = re.findall(r"(?m)^### (.*)", self.card)

    def lines(self, title):
        return re.search(rf"(?s)## {re.escape(title)}\n.*?```\w+\n(.*?)```", self.card)[1]

    def answers(self, title, is_older=False, bits=32):
        if title == "llama.cpp":
            return self.of_llama_cpp()
        lines = self.lines(title).replace("Once upon a time", PROMPT) + USES[self.task][title]
        values = {"TEXTS": TEXTS, "PROMPT": PROMPT, "FOLDER": self.name}
        given = [f"{name} = {json.dumps(value)};\n" for name, value in values.items()]
        if title == "DJL":
            Path("Main.java").write_text(JAVA % (json.dumps(TEXTS)[1:-1], lines), "utf-8")
            return self.printed("java", "--class-path", f"{self.tools}/djl/*", "Main.java")
        if title == "Transformers.js":
            lines = lines.replace("local_files_only", f"dtype: '{'fp32' if bits == 32 else 'q8'}', local_files_only")
            code = "".join(f"const {line}" for line in given) + lines + "\nconsole.log(JSON.stringify(found));"
            (script := self.tools / "main.mjs").write_text(code, "utf-8")
            return self.printed("node", script)
        older = [str(self.tools / "older")] * (is_older or title in ("Optimum", "fastembed"))
        start = f"import json, sys\nsys.path[:0] = {older}\nsys.modules['actornas'] = None\n"
        start += "sys.modules['kernels'] = None\n" * len(older)  # it is too new for them
        return self.printed(sys.executable, "-I", "-c", f"{start}{''.join(given)}{lines}\nprint(json.dumps(found))")

    def printed(self, *command):
        variables = {"HF_HOME": os.path.abspath("empty"), "HF_HUB_OFFLINE": "1", "DJL_OFFLINE": "true"}
        ended = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, check=False)
        assert ended.returncode == 0, ended.stderr[-1500:]
        return json.loads(ended.stdout.splitlines()[-1])

    def of_llama_cpp(self):
        (_, converter, *options), (server, *serving) = map(shlex.split, self.lines("llama.cpp").splitlines())
        converting = [sys.executable, self.tools / converter, *options, "--outtype", "f32"]
        ended = subprocess.run(converting, capture_output=True, text=True, check=False)
        assert ended.returncode == 0, ended.stderr[-1500:]
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        is_decoder = self.task == "text-generation"
        body = {"prompt": PROMPT, "max_tokens": NEW_TOKENS, "temperature": 0} if is_decoder else {"input": TEXTS}
        address = f"http://127.0.0.1:{port}/v1/{'completions' if is_decoder else 'embeddings'}"
        command = [self.tools / "conda/bin" / server, *serving, "--port", str(port), "--threads", "1"]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as process, contextlib.ExitStack() as ending:
            ending.callback(process.kill)
            for _ in range(120):
                with contextlib.suppress(OSError), urllib.request.urlopen(address, json.dumps(body).encode()) as reply:
                    found = json.load(reply)
                    return (
                        PROMPT + found["choices"][0]["text"] if is_decoder else [r["embedding"] for r in found["data"]]
                    )
                assert process.poll() is None, "llama-server has ended"
                time.sleep(0.5)
        raise AssertionError("llama-server does not answer")

    def difference(self, found, expected):
        """Returns 1 for another text, one minus the cosine for vectors, or the difference of the probabilities."""
        if self.task == "text-generation":
            return float(found != expected)
        found, expected = torch.tensor(found), torch.tensor(expected)
        is_class = self.task == "text-classification"
        return float(((found - expected).abs() if is_class else 1 - torch.cosine_similarity(found, expected)).max())

    def checks(self):
        """Yields a title, the arguments of `answers`, and the difference that rounding explains."""
        yield "transformers 4, sentence-transformers 5", ("Use", True), 1e-4
        for title in (own for own in self.titles if own in (*USES[self.task], "llama.cpp")):
            yield title, (title,), 1e-4
        if "Transformers.js" in self.titles and self.task != "text-generation":
            yield "Transformers.js with 8 bits", ("Transformers.js", False, 8), 0.1


def main(tools, folder, *wanted):
    tools, failed = Path(tools).resolve(), []
    os.makedirs(folder, exist_ok=True)
    os.chdir(folder)
    if not os.path.exists("glosses"):
        subprocess.run([find(), "corpus", "--text=glosses", "--out=glosses"], check=True, stdout=subprocess.DEVNULL)
    for name, original, options in (own for own in MODELS if any(part in own[0] for part in wanted or [""])):
        if not os.path.exists(f"{name}/shrink.json"):
            command = [find(), "shrink", original, "--data", "glosses/train.txt", "--out", name, *options.split()]
            subprocess.run(command, check=True, stdout=sys.stderr, env=os.environ | {"NAS_PYTHON": sys.executable})
        own = Folder(tools, name)
        expected = own.answers("Use")
        for title, arguments, most in own.checks():
            try:
                difference = own.difference(found := own.answers(*arguments), expected)
                print(f"{name} in {title}: differs by {difference:.1g}", flush=True)
                assert difference <= most, f"{found!r:.200} against {expected!r:.200}"
            except AssertionError as error:
                failed.append(f"{name} in {title}: {error}")
    return "\n".join(failed) or 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
