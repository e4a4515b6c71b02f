#!/usr/bin/env python3
"""Submits a search to a cluster, follows it, and prints the best cell.

    python3 examples/submit_search.py --token-file cluster/http-token --run my-search search.conf

Needs only Python's standard library. docs/openapi.yaml describes the requests.
"""

import argparse
import json
import pathlib
import sys
import urllib.error
import urllib.parse
import urllib.request


def request(url, token, body=None, missing=None):
    """Sends a request and returns the JSON answer, or `missing` if the status is 404 or 422.

    Ends the program if the cluster rejects the request.
    """
    headers = {"Authorization": f"Bearer {token}"}
    data = json.dumps(body).encode() if body is not None else None
    try:
        with urllib.request.urlopen(urllib.request.Request(url, data, headers)) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as error:
        if missing is not None and error.code in (404, 422):
            return missing
        sys.exit(json.load(error)["message"])


def follow(core, token, run):
    """Prints each epoch when it has ended. Returns the run when the search is over."""
    url = f"{core}/api/run?run={urllib.parse.quote(run)}"
    printed = 0
    starting = {"state": "queued", "curve": [], "epochs_planned": 0}
    events = urllib.request.Request(f"{core}/api/changes", headers={"Authorization": f"Bearer {token}"})
    with urllib.request.urlopen(events) as changes:
        while True:
            state = request(url, token, missing=starting)
            curve = state["curve"]
            for epoch in range(printed, len(curve)):
                print(f"epoch {epoch + 1} of {state['epochs_planned']}: mean perplexity {curve[epoch]}")
            printed = len(curve)
            if state["state"] not in ("queued", "running", "paused"):
                return state
            # wait until the server says that the files of a run have changed
            for line in changes:
                if line.startswith(b"data:["):
                    break
            else:
                sys.exit("the core node has ended")


def main():
    arguments = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    arguments.add_argument("config", type=pathlib.Path, help="configuration of the search (HOCON)")
    arguments.add_argument("--core", default="http://127.0.0.1:8558", help="web server of a core node")
    arguments.add_argument("--token-file", type=pathlib.Path, default="cluster/http-token")
    arguments.add_argument("--run", default="", help="name of the run")
    given = arguments.parse_args()

    token = given.token_file.read_text().strip()
    run = request(
        f"{given.core}/search", token, {"run": given.run, "config": given.config.read_text()}
    )["message"]
    print("submitted", run)
    best = follow(given.core, token, run)["best"]
    if best is None:
        sys.exit("the search ended without a cell")
    print(f"best cell: {best['text']}, perplexity {best['perplexity']:.2f}")


if __name__ == "__main__":
    main()
