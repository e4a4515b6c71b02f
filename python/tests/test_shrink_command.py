"""nas shrink, from its arguments to a folder that loads without this package."""

import contextlib
import csv
import errno
import functools
import http.server
import itertools
import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path
from unittest import mock

import huggingface_hub
import library_models as tiny
import safetensors.torch
import torch
import transformers
from actornas import ConfigurationError
from actornas._client.launcher import find
from actornas._shrink import command, packages
from actornas._shrink.deliver import destination
from actornas._shrink.source import Source
from marks import slow
from PIL import Image
from sentence_transformers import SentenceTransformer
from timm.models._hub import save_for_hf


class CommandCase(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.variables = os.environ | {"NAS_PYTHON": sys.executable, "HF_HOME": str(self.home / "cache")}
        (self.home / "texts.txt").write_text("\n".join(tiny.TEXTS))

    def start(self, line):
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True, "start_new_session": True}
        return subprocess.Popen([find(), "shrink", *line.split()], cwd=self.home, env=self.variables, **pipes)

    def shrink(self, line, code=0):
        with self.start(line) as nas:
            out, err = nas.communicate()
        self.assertEqual(nas.returncode, code, err)
        return err if code else out

    def load(self, folder, expression):
        """Runs the lines of a card without this package, and returns the value of an expression."""
        [lines] = re.findall(r"(?s)```python\n(.*?)```", (self.home / folder / "README.md").read_text())
        code = f"import json, sys\nsys.modules['actornas'] = None\n{lines}print(json.dumps({expression}))"
        variables = self.variables | {"HF_HUB_OFFLINE": "1"}
        parent = (self.home / folder).parent
        ended = subprocess.run(
            [sys.executable, "-I", "-c", code], cwd=parent, env=variables, capture_output=True, check=False
        )
        self.assertEqual(ended.returncode, 0, ended.stderr.decode())
        return json.loads(ended.stdout)


class FolderTest(CommandCase):
    def test_a_classifier_and_a_table_give_a_folder_with_labels_a_card_and_onnx_files(self):
        model = tiny.bert(transformers.BertForSequenceClassification, id2label={0: "bad", 1: "good"})
        tiny.saved(model, self.home / "given")
        (self.home / "given/README.md").write_bytes(b"---\r\nlicense: mit\r\n---\r\n")
        with open(self.home / "rows.csv", "w", encoding="utf-16", newline="") as file:
            csv.writer(file, delimiter=";").writerows([("id", "Review"), *enumerate(tiny.TEXTS)])

        printed = self.shrink(
            "given --data rows.csv --text-field review --flops 0.5 --time 40s --onnx --json --out small"
        )

        self.assertEqual({*json.loads(printed)}, {"run", "models", "warnings"})
        [record] = json.loads(printed)["models"]
        documented = "folder lines original library bound numbers intervals changes fault method files onnx contents"
        documented += " command runtimes"
        self.assertEqual({*record}, {*documented.split()})
        self.assertEqual((record["original"]["name"], record["original"]["licence"]), ("given", {"license": "mit"}))
        self.assertLessEqual(record["numbers"]["flops_share"], 0.5)
        self.assertEqual(record["contents"], destination.files_in(self.home / "small"))
        files = {(one["model"], one["format"]): one for one in record["files"]}
        self.assertAlmostEqual(files["smaller", "ONNX"]["numbers"]["distance"], record["numbers"]["distance"], places=5)
        self.assertGreater(files["original", "ONNX, 8 bits"]["numbers"]["distance"], 0)
        self.assertEqual(
            files["smaller", "ONNX, 8 bits"]["bytes"], (self.home / "small/onnx/model_int8.onnx").stat().st_size
        )
        self.assertLess(files["smaller", "ONNX, 8 bits"]["bytes"], 0.8 * files["smaller", "ONNX"]["bytes"])
        labels, exact, coarse = self.load(
            "small",
            "[model.config.id2label, model(**(batch := tokenizer('w1 w2', return_tensors='pt'))).logits.tolist(), "
            "session.run(['logits'], {one.name: batch[one.name].numpy() for one in session.get_inputs()})[0].tolist()]",
        )
        self.assertEqual(labels, {"0": "bad", "1": "good"})
        torch.testing.assert_close(coarse, exact, atol=0.1, rtol=0)
        self.assertIn("--overwrite", self.shrink("given --data texts.txt --flops 0.5 --out small", 3))
        self.assertIn("--trust-remote-code", self.shrink("small --data texts.txt --flops 0.5 --out smaller", 3))

    @slow
    def test_an_embedder_continues_after_ctrl_c_and_gets_a_folder_for_each_bound(self):
        SentenceTransformer(tiny.saved(tiny.bert(), self.home / "bare"), device="cpu").save(str(self.home / "given"))
        line = "given --data texts.txt --parameters 0.6,0.4 --time 45s --out small"

        with self.start(line) as nas:
            while nas.poll() is None and not any(one.stat().st_size for one in self.home.glob("runs/*/history.jsonl")):
                time.sleep(0.05)
            os.killpg(nas.pid, signal.SIGINT)
            self.assertIn("repeat the command", nas.communicate()[1])
        self.assertEqual(nas.returncode, 130)
        self.shrink(line)

        self.assertEqual(len([*self.home.glob("runs/shrink-*")]), 1)
        self.assertEqual(sorted(os.listdir(self.home / "small")), ["parameters-0.4", "parameters-0.6"])
        self.assertEqual(self.load("small/parameters-0.4", "model.encode(['w997 unknown']).shape"), [1, 32])

    @slow
    def test_a_model_of_timm_reads_pictures_of_any_kind(self):
        model, arguments = tiny.resnet()
        save_for_hf(model, self.home / "given", {"label_names": ["a", "b", "c"]}, arguments, safe_serialization=True)
        (folder := self.home / "pictures/a b").mkdir(parents=True)
        for row in range(40):
            mode, kind = [("RGB", "JPG"), ("L", "png"), ("RGBA", "png"), ("CMYK", "jpeg"), ("P", "gif")][row % 5]
            Image.effect_noise((30 + row, 40), row).convert(mode).save(folder / f"{row}.{kind}")
        (folder / "broken.png").write_text("no picture")

        # A random network on a few rows of noise may well count as ruined.
        result = json.loads(self.shrink("given --data pictures --flops 0.4 --time 35s --json --force --out small"))

        self.assertEqual(len([text for text in result["warnings"] if "broken.png" in text]), 1)
        facts = "[sum(one.numel() for one in model.parameters()), model.pretrained_cfg['label_names']]"
        self.assertEqual(self.load("small", facts), [result["models"][0]["numbers"]["parameters"], ["a", "b", "c"]])
        self.assertIn("reads pictures", self.shrink("given --data texts.txt --flops 0.5 --out other", 4))


class RefusalTest(CommandCase):
    def loaded(self, model, **options):
        usual = {"model": str(model), "trust_remote_code": None, "memory": 8e9, "device": "cpu", "max_tokens": None}
        return command._load(usual | options, command._source(usual | options))

    def refusal(self, model, **options):
        with self.assertRaises(ConfigurationError) as raised:
            self.loaded(model, **options)
        return str(raised.exception)

    def embedder(self):
        given = self.home / "embedder"
        SentenceTransformer(tiny.saved(tiny.bert(), self.home / "bare"), device="cpu").save(str(given))
        return given

    def test_a_checkpoint_may_lack_only_weights_that_the_compared_output_does_not_need(self):
        def drop(folder, part):
            weights = safetensors.torch.load_file(folder / "model.safetensors")
            kept = {name: tensor.clone() for name, tensor in weights.items() if part not in name}
            safetensors.torch.save_file(kept, folder / "model.safetensors", {"format": "pt"})

        embedder, bare, classifier = self.embedder(), self.home / "bare", self.home / "classifier"
        tiny.saved(tiny.bert(transformers.BertForSequenceClassification), classifier)
        for folder in embedder, bare, classifier:
            drop(folder, "pooler")

        self.assertIn("pooler.dense.weight", self.refusal(classifier))
        self.assertEqual(self.loaded(bare).arguments["outputs"], "last_hidden_state")
        for folder in embedder, bare:
            torch.testing.assert_close(self.loaded(folder).model.state_dict(), self.loaded(folder).model.state_dict())
            drop(folder, "layer.1.output.LayerNorm.bias")
            self.assertIn("layer.1.output.LayerNorm.bias", self.refusal(folder))

    def test_a_model_of_timm_gets_no_random_classifier(self):
        model, arguments = tiny.resnet()
        save_for_hf(model, self.home / "given", None, arguments, safe_serialization=True)
        config = json.loads((self.home / "given/config.json").read_bytes())
        config["model_args"]["num_classes"] = 5
        (self.home / "given/config.json").write_text(json.dumps(config))

        self.assertIn("fc.weight", self.refusal(self.home / "given"))

    def test_a_file_that_cannot_be_read_is_not_taken_for_absent(self):
        given = self.embedder()
        for name in "modules.json", "sentence_bert_config.json", "tokenizer_config.json", "1_Pooling/config.json":
            (given / name).rename(self.home / "away")
            (given / name).symlink_to("gone")
            self.assertIn(name, self.refusal(given))
            (self.home / "away").replace(given / name)

    def test_only_a_hub_or_a_cache_that_knows_makes_a_file_absent(self):
        def failure(status):
            error = OSError("The hub fails.")
            error.response = mock.Mock(status_code=status)
            return error

        source, download = Source("lab/model"), self.enterContext(mock.patch("huggingface_hub.hf_hub_download"))
        offline = functools.partial(mock.patch.object, huggingface_hub.constants, "HF_HUB_OFFLINE")
        with offline(False):
            download.side_effect = failure(404)
            self.assertIsNone(source.file("modules.json"))
            for status in 403, 429, 503, None:
                download.side_effect = failure(status)
                self.assertRaisesRegex(ConfigurationError, "modules.json", source.file, "modules.json")
        with offline(True):
            self.assertIsNone(source.file("LICENSE"))
            self.assertRaisesRegex(ConfigurationError, "HF_HUB_OFFLINE", source.require_known, "modules.json")

    def test_a_model_of_one_score_reads_single_texts_only_if_that_is_declared(self):
        def rows(pair_field=None, **config):
            model = tiny.bert(transformers.BertForSequenceClassification, num_labels=1, **config)
            published = self.loaded(tiny.saved(model, self.home / "given"))
            return command._rows({"model": "given", "texts": tiny.TEXTS, "pair_field": pair_field}, published)[0]

        self.assertRaisesRegex(ConfigurationError, "--pair-field=", rows)
        self.assertEqual(rows(""), tiny.TEXTS)
        self.assertEqual(rows(problem_type="regression"), tiny.TEXTS)

    def test_the_user_chooses_between_the_code_of_a_model_and_a_class_of_its_name(self):
        given = tiny.saved(tiny.bert(auto_map={"AutoModel": "own.BertModel"}), self.home / "given")

        self.assertIn("--no-trust-remote-code", self.refusal(given))
        self.assertIs(type(self.loaded(given, trust_remote_code=False).model), transformers.BertModel)

    def test_a_model_that_the_command_cannot_shrink_is_named_before_it_loads(self):
        given = tiny.saved(tiny.bert(), self.home / "given")
        tiny.t5()[0].save_pretrained(self.home / "t5")
        tiny.bert().save_pretrained(self.home / "bare")

        self.assertRegex(self.refusal(self.home / "t5"), "T5ForConditionalGeneration.*actornas.shrink")
        self.assertIn("tokenizer", self.refusal(self.home / "bare"))
        self.assertIn("no config.json", self.refusal(self.home))
        self.assertIn("no folder", self.refusal(self.home / "missing"))
        self.assertIn("This machine has 1.0 GB", self.refusal(given, memory=1e9))
        self.assertIn("--device", self.refusal(given, device="abacus"))
        with mock.patch.dict(packages._MODULES, transformers="not_installed"):
            self.assertIn("pip install transformers", self.refusal(given))

    def test_the_code_of_a_model_does_not_run_unasked(self):
        given = Path(tiny.saved(tiny.bert(), self.home / "given"))
        config = {"model_type": "own", "auto_map": {"AutoConfig": "own.Config", "AutoModel": "own.Model"}}
        (given / "config.json").write_text(json.dumps(config))
        (given / "own.py").write_text(f"open({str(self.home / 'has-run')!r}, 'w')")

        self.assertIn("--trust-remote-code", self.refusal(given))
        self.assertFalse((self.home / "has-run").exists())

    @slow
    def test_each_answer_of_a_model_hub_has_its_message(self):
        class Hub(http.server.BaseHTTPRequestHandler):
            def do_HEAD(self):
                self.send_response(401)
                self.send_header("X-Error-Code", "GatedRepo" if "gated" in self.path else "RepoNotFound")
                self.end_headers()

            def log_message(self, *_):
                pass

        hub = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Hub))
        threading.Thread(target=hub.serve_forever, daemon=True).start()
        self.addCleanup(hub.shutdown)
        deaf = self.enterContext(socket.socket())
        deaf.bind(("127.0.0.1", 0))
        self.variables |= {"HF_HUB_ETAG_TIMEOUT": "10"}  # a socket rejects the huge limit that some machines set

        for name, port, text in [
            ("lab/gated", hub.server_port, "is gated"),
            ("lab/typo", hub.server_port, "spelling"),
            ("lab/model", deaf.getsockname()[1], "cannot be reached"),
        ]:
            self.variables |= {"HF_ENDPOINT": f"http://127.0.0.1:{port}", "HF_HUB_OFFLINE": "0"}
            message = self.shrink(f"{name} --data texts.txt --flops 0.5 --out small", 3)
            self.assertIn(text, message)
            self.assertNotIn("JSON", message)
        self.assertFalse((self.home / "small").exists())

    def test_wrong_options_and_a_missing_python_have_their_exit_codes(self):
        self.assertIn("--flops", self.shrink("given --data texts.txt --flops 25 --out small", 2))
        self.assertIn("--time", self.shrink("given --data texts.txt --flops 0.5 --time soon --out small", 2))
        self.variables["NAS_PYTHON"] = str(self.home / "python")
        self.assertIn("NAS_PYTHON", self.shrink("given --data texts.txt --flops 0.5 --out small", 6))


OLD = {"model.safetensors": "old", "onnx/model.onnx": "old"}
NEW = {"model.safetensors": "new", "1_Pooling/config.json": "new"}


class DestinationTest(CommandCase):
    def setUp(self):
        super().setUp()
        self.folder = self.home / "small"
        self.save(OLD)
        (self.folder / "notes.txt").write_text("mine")

    def save(self, files):
        with destination.replacing(self.folder) as staged:
            for name, text in files.items():
                (staged / name).parent.mkdir(exist_ok=True)
                (staged / name).write_text(text)
            (staged / "shrink.json").write_text(json.dumps({"contents": [*files, "../texts.txt"]}))

    def model(self):
        found = {name: (self.folder / name).read_text() for name in destination.files_in(self.folder)}
        self.assertEqual(found.pop("notes.txt"), "mine")
        return {name: text for name, text in found.items() if not name.startswith(("shrink.json", ".partial"))}

    def test_overwriting_replaces_only_the_files_of_a_model(self):
        for place in self.home, self.folder:  # the current folder is never exchanged
            with self.subTest(place), contextlib.chdir(place):
                self.save(OLD)
                self.save(NEW)

                self.assertEqual(self.model(), NEW)
                self.assertEqual(sorted(os.listdir(self.home)), ["small", "texts.txt"])
        (self.folder / "shrink.json").write_text("{")
        self.assertRaisesRegex(ConfigurationError, "damaged", destination.require_free, self.folder, True)
        (self.folder / "shrink.json").unlink()
        self.assertRaisesRegex(ConfigurationError, "no smaller model", destination.require_free, self.folder, True)

    def test_a_kill_at_any_step_leaves_one_whole_model(self):
        for step in itertools.count():
            self.save(OLD)
            self.assertEqual([*self.home.rglob(".partial*")], [])
            if not (child := os.fork()):
                steps = itertools.count()
                sys.addaudithook(lambda event, _, at=step, own=steps: next(own) == at and os._exit(9))
                self.save(NEW)
                os._exit(0)
            if not os.waitpid(child, 0)[1]:
                break
            self.assertIn(self.model(), (OLD, NEW))

        self.assertEqual((step > 10, self.model()), (True, NEW))

    def test_a_failed_move_into_the_current_folder_is_undone(self):
        rename = Path.rename

        def without_room(source, target):
            if source.read_text() == "new" and source.name == "model.safetensors":
                raise OSError(errno.ENOSPC, "No space left on device")
            rename(source, target)

        with contextlib.chdir(self.folder), mock.patch.object(Path, "rename", without_room):
            self.assertRaises(OSError, self.save, NEW)

        self.assertEqual(self.model(), OLD)

    def test_the_licence_is_read_from_the_head_of_a_card(self):
        for text, licence in {
            "---\ntags: []\nlicense:\n- 'cc-by-4.0'\n---\n": {"license": ["cc-by-4.0"]},
            "---\nlicense: other\nlicense_name: own\n---\n": {"license": "other", "license_name": "own"},
            "# A model\nlicense: none of its business": {},
        }.items():
            (self.home / "README.md").write_text(text)
            found = Source(str(self.home)).card()
            self.assertEqual({key: found[key] for key in found if key != "tags"}, licence)
