"""Uses a node and nas serve behind nginx, with the configuration of the manual."""

import json
import os
import re
import socket
import subprocess
import time
import urllib.request
from pathlib import Path

import actornas
from actornas._client.launcher import call, find
from cluster_case import TOKEN, ClusterCase, free_ports
from marks import slow

MANUAL = Path(__file__).resolve().parents[2] / "docs/cluster-reference.md"


@slow
class ProxyTest(ClusterCase):
    def proxy(self, target, is_limited=False):
        """Starts nginx, and returns the address under which it serves the target."""
        block = re.search(r"```nginx\n(.*?)```", MANUAL.read_text(encoding="utf-8"), re.DOTALL)[1]
        block = block.replace("http://127.0.0.1:8558", target).replace("5g", "1m" if is_limited else "5g")
        port, folder = next(free_ports()), self.home / self._testMethodName
        folder.mkdir()
        temporary = "".join(
            f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
        )
        server = f"http {{ access_log off; {temporary} server {{ listen 127.0.0.1:{port}; {block} }} }}"
        (folder / "nginx.conf").write_text(f"daemon off; master_process off; pid pid; events {{}} {server}")
        nginx = subprocess.Popen(["nginx", "-p", str(folder), "-c", "nginx.conf", "-e", "errors"], cwd=folder)
        self.addCleanup(nginx.wait)
        self.addCleanup(nginx.terminate)
        while nginx.poll() is None:
            with socket.socket() as probe:
                if not probe.connect_ex(("127.0.0.1", port)):
                    return f"http://127.0.0.1:{port}/nas"
            time.sleep(0.05)
        raise AssertionError((folder / "errors").read_text())

    def search_with_data(self, cluster):
        Path("rows.bin").write_bytes(os.urandom(3_000_000))
        script = "wc -c <$0 >model.txt; echo loss={n}"
        arguments = {
            "strategy": "random",
            "evaluations": 2,
            "quiet": True,
            "settings": {"evaluation.data": ["rows.bin"]},
        }
        return actornas.search(
            ["sh", "-c", script, "rows.bin"],
            {"n": range(1, 100)},
            objectives={"loss": "min"},
            cluster=cluster,
            **arguments,
        )

    def test_data_and_results_pass_below_a_path(self):
        trials = self.search_with_data(self.proxy(self.cluster))

        self.assertEqual((trials.files(out="best") / "model.txt").read_text().strip(), "3000000")

    def test_an_upload_beyond_the_limit_names_the_setting(self):
        with self.assertRaisesRegex(actornas.SearchError, "client_max_body_size"):
            self.search_with_data(self.proxy(self.cluster, is_limited=True))

    def test_a_missing_node_gives_the_status_of_the_proxy(self):
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            address = self.proxy(f"http://127.0.0.1:{closed.getsockname()[1]}")

            self.assertIn("status 502", call("status", f"--core={address}").stderr)

    def test_the_page_gets_each_event_at_once(self):
        address = self.proxy(self.cluster) + "/api/changes"
        request = urllib.request.Request(address, headers={"Authorization": f"Bearer {TOKEN}"})
        with urllib.request.urlopen(request, timeout=10) as events:
            self.search()

            self.assertIn(b"runs", next(line for line in events if line.startswith(b"event:")))

    def test_a_streamed_completion_passes_and_forbids_buffering(self):
        """The test of the page shows that nginx obeys that header. The sizes of the pieces depend on timing."""
        Path("book.txt").write_text("The king went to the mill.\n" * 2000)
        trained = call(
            "train", "--architecture=lstm", "--text=book.txt", "--run-id=book", "--parameters=15k", "--epochs=1"
        )
        self.assertEqual(trained.returncode, 0, trained.stderr)
        command = [find(), "serve", "book", "--port=0", "--json", "--until-input-ends"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
            direct = json.loads(server.stdout.readline())["url"]
            body = json.dumps({"model": "book", "prompt": "The", "max_tokens": 200, "stream": True}).encode()

            def complete(address):
                headers = {"Content-Type": "application/json"}
                request = urllib.request.Request(address + "/v1/completions", body, headers)
                with urllib.request.urlopen(request, timeout=60) as reply:
                    return reply.headers, reply.read()

            self.assertEqual(complete(direct)[0]["X-Accel-Buffering"], "no")
            self.assertTrue(complete(self.proxy(direct))[1].endswith(b"data: [DONE]\n\n"))
