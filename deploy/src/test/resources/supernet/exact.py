"""A supernet that dies once and hangs once. Given a run's folder, it compares the run with a plain loop."""

import hashlib
import json
import os
import signal
import sys
import time
from pathlib import Path

import actornas
import torch
from torch import nn
from torch.nn import functional as F

SEED, STEPS_PER_EPOCH, EPOCHS = 7, 20, 3
torch.set_num_threads(1)
torch.manual_seed(0)
X = torch.randn(100, 8)


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.first, self.norm, self.last = nn.Linear(8, 8), nn.BatchNorm1d(8), nn.Linear(8, 8)
        self.last.weight = self.first.weight
        self.branches = nn.ModuleList(nn.Linear(8, 8) for _ in range(3))

    def forward(self, x, choices):
        hidden = F.dropout(self.norm(self.first(x)), choices["dropout"], self.training)
        return F.mse_loss(self.last(self.branches[choices["branch"]](hidden).tanh()), x)


def loss(model, choices, batch):
    step = int(model.norm.num_batches_tracked)
    with open("steps.jsonl", "a") as log:
        print(json.dumps([step, choices]), file=log)
    if step == 13 and not Path("killed").exists():
        Path("killed").touch()
        os.kill(os.getpid(), signal.SIGKILL)
    if step == 47 and not Path("hanging").exists():
        Path("pid").write_text(str(os.getpid()))
        Path("pid").rename("hanging")
        time.sleep(300)
    return model(batch, choices)


def seed(step):
    torch.manual_seed(int.from_bytes(hashlib.sha256(f"{SEED} {step}".encode()).digest()[:4], "little"))


def plain_loop():
    architectures = {}
    steps = [json.loads(line) for line in Path("steps.jsonl").read_text().splitlines()]
    for step, choices in steps:
        assert architectures.setdefault(step, choices) == choices, f"step {step} had two architectures"
    assert [step for step, _ in steps].count(0) == 1, "the search began again"
    seed(None)
    model = Net()
    optimizer = torch.optim.Adam(model.parameters())
    for step in range(EPOCHS * STEPS_PER_EPOCH):
        seed(step)
        optimizer.param_groups[0]["lr"] = 0.01 * 0.5 ** (step // STEPS_PER_EPOCH)
        optimizer.zero_grad()
        model(X[actornas.rows(SEED, step, len(X), 16)], architectures[step]).backward()
        optimizer.step()
    return model


def compare(checkpoints):
    parts = json.loads(max(checkpoints.glob("checkpoint-*.json")).read_text())["parts"]
    blocks = json.loads((checkpoints / f"{parts['state']}.bin").read_text())["weights"]["blocks"]
    with open(checkpoints / f"{parts['weights']}.bin", "rb") as file:
        stored = {block["name"]: file.read(4 * block["size"]) for block in blocks}
    model = plain_loop()
    tensors = [*model.named_parameters(), *model.named_buffers()]
    for name, tensor in tensors:
        # The store appends the size of its padding to a state block.
        assert stored[name].startswith(tensor.detach().numpy().tobytes()), f"{name} differs"
    print(len(tensors), "tensors are equal")


if len(sys.argv) > 1:
    compare(Path(sys.argv[1], "checkpoints"))
else:
    actornas.supernet(
        model=Net,
        optimizer=lambda parameters: torch.optim.Adam(parameters, 0.01),
        loss=loss,
        evaluate=lambda model, choices, batch: {"loss": model(batch, choices)},
        train=X,
        valid=-X,
        batch_size=16,
    )
