"""Plays the worker and the store for a supernet in this process."""

import contextlib
import json
import os
from unittest import mock

import actornas
from actornas._supernet import server


class Worker:
    def __init__(self, seed=1, checks_rows=False, **arguments):
        """Most tests measure a model on its training rows."""
        self.store, self.sent, self.messages = {}, [], []
        with (
            mock.patch.dict(os.environ, NAS_CHANNEL="unused"),
            mock.patch.object(server, "Channel"),
            mock.patch.object(server, "Server") as constructor,
            contextlib.nullcontext() if checks_rows else mock.patch.object(server.leakage, "require_apart"),
        ):
            actornas.supernet(**arguments)
        self.server = server.Server(self, *constructor.call_args.args[1:])
        self.description = self.ask("reset", seed=seed)
        self.ask("dump")

    def ask(self, kind, **keys):
        self.sent, self.messages = [], []
        self.server.handle({"type": kind, **keys})
        return self.messages[-1]

    def train(self, *steps, rate=1.0, **choices):
        return self.ask("train", steps=[{"step": step, "rate": rate, "choices": choices} for step in steps])

    def evaluate(self, batch=None, **choices):
        return self.ask("evaluate", choices=choices, batch=batch)["numbers"]

    def give(self, blocks):
        self.store.update(blocks)
        for name, data in blocks.items():
            self.pending = data
            self.server.handle({"type": "block", "name": name, "bytes": len(data)})

    def send(self, kind, **keys):
        self.messages.append(json.loads(json.dumps({"type": kind, **keys}, allow_nan=False)))

    def has_message(self):
        return False

    def send_block(self, name, data):
        self.sent.append(name)
        self.store[name] = bytes(data)

    def read_into(self, buffer):
        buffer[:] = self.pending
