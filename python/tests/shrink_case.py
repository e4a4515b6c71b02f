"""A small trained model for searches with actornas.shrink, and the preparation of any model."""

import contextlib
import dataclasses
import warnings
from unittest import mock

import actornas
import torch
from actornas._client.inputs import Inputs
from actornas._shrink import libraries, plan, steps
from actornas._shrink.distil.students import Students
from actornas._shrink.earlier import Place
from actornas._shrink.request import Request
from actornas._shrink.search.designs import Designs, Rate, Start
from actornas._shrink.search.launch import Run
from actornas._shrink.trace import preparation
from actornas._shrink.trace.network import Network
from torch import nn
from torch.nn import functional as F

torch.manual_seed(0)
X = torch.randn(1200, 8)
Y = (X[:, :3] * X[:, 3:6]).argmax(1)


class Block(nn.Sequential):
    def forward(self, x):
        return x + super().forward(x)


def trained(width=32):
    torch.manual_seed(0)
    blocks = (Block(nn.Linear(width, 64), nn.BatchNorm1d(64), nn.ReLU(), nn.Linear(64, width)) for _ in range(2))
    model = nn.Sequential(nn.Linear(8, width), *blocks, nn.Linear(width, 3))
    optimizer = torch.optim.Adam(model.parameters(), 0.01)
    for _ in range(30):
        optimizer.zero_grad()
        F.cross_entropy(model(X[:1000]), Y[:1000]).backward()
        optimizer.step()
    return model


def shrink(model, **arguments):
    usual = {
        "loss": lambda model, batch: F.cross_entropy(model(batch[0]), batch[1]),
        "train": (X[:1000], Y[:1000]),
        "valid": (X[1000:], Y[1000:]),
        "minibatches": 200,
        "settings": {"search.epochs": 1},
        "quiet": True,
    }
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", ".*slower than the original")
        return actornas.shrink(model, **usual | arguments)


def prepare(model, loss, data, test=None, bounds=(0.5,), measure="flops", saves=True, **arguments):
    """Does all that precedes the designs. With `saves=False`, it leaves the slow export to another test."""
    parts = {"train": data, "valid": data} | ({} if test is None else {"test": test})
    arguments = {"batch_size": 8, "keys": {"finals.minibatches": 1000}} | arguments
    if loss is None and not (
        libraries.of(model) or arguments.keys() & {"distill"} or isinstance(arguments.get("outputs"), str)
    ):
        arguments["distill"] = "logits"
    with mock.patch("actornas._supernet.leakage.require_apart"):  # the tests compare models on these very rows
        original, _ = steps.split(Request(model, parts, measure, bounds, loss, **arguments))
    with contextlib.nullcontext() if saves else mock.patch.object(preparation, "_try_result"):
        prepared = preparation.prepare(original)
    chosen = plan.make(prepared, plan.Team(), 0, continues=False)
    students, _ = steps.calibrate(prepared, chosen)
    return Calibrated(**vars(prepared), plan=chosen, students=students)


@dataclasses.dataclass(frozen=True)
class Calibrated(preparation.Prepared):
    plan: plan.Plan
    students: Students

    @property
    def designs(self):
        return Designs(self, self.plan, self.students)

    def job(self, start=None):
        start = start or Start(self.space, self.original.request.bounds, {}, Rate(0.01))
        return steps.job_of(self, self.plan, self.students, start, Run(Inputs({}), {}, Place(None)))


def student(prepared, shape, repair=None):
    students = dataclasses.replace(prepared.students, repair=repair or prepared.students.repair)
    return students.network(Network.sharing(students.elastic.program), shape)


def write(prepared, choices, folder):
    """Writes the files of a repaired model, and returns its network."""
    small = student(prepared, prepared.space.shape(choices))
    return prepared.job().write(small.part(small.whole), choices, folder)


class Custom(nn.Module):
    def __init__(self, forward, *layers):
        super().__init__()
        self.function, self.layers = forward, nn.ModuleList(layers)

    def forward(self, x):
        return self.function(x, *self.layers)


def custom(forward, *layers, shape=(8,), **wishes):
    torch.manual_seed(0)
    data = torch.randn(32, *shape), torch.randint(3, (32,))
    return prepare(Custom(forward, *layers), lambda m, batch: F.cross_entropy(m(batch[0]), batch[1]), data, **wishes)


def steady_steps(timer, shape, costly):
    """Replaces the measured time of each step."""
    flops = timer._elastic.costs("flops", shape)
    return {step: flops[step] + 1000 for step in costly}
