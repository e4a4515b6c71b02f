#!/usr/bin/env python3
"""Times the paper's step in compiled PyTorch, replayed as one CUDA graph: the peer of the benchmark of GPUs.

Usage: gpu_step.py H B T V

It has bfloat16, another cell in each step, and no dropout. Prints the milliseconds of a training step
and of an evaluation, each on a line with the seconds of its compilation.
"""

import random
import statistics
import sys
import time
from collections.abc import Callable

import torch
from torch import Tensor
from torch.nn import functional

NODES = 12
EDGES = NODES * (NODES - 1) // 2
MAX_GRADIENT_NORM = 0.25
TIMED_CALLS = 200


def draw_cell() -> tuple[Tensor, Tensor]:
    """Returns the parents, matrices and activations as [3, N], and the share of each node in the output."""
    parents = [random.randrange(node) for node in range(1, NODES)]
    matrices = [1 + node * (node - 1) // 2 + parent for node, parent in enumerate(parents, 1)]
    activations = [random.randrange(4) for _ in range(NODES)]
    leaves = torch.tensor([node not in parents for node in range(NODES)], dtype=torch.float32)
    return torch.tensor([[0, *parents], [0, *matrices], activations]), leaves / leaves.sum()


def selected(index: Tensor, options: list[Tensor]) -> Tensor:
    chosen = options[0]
    for number, option in enumerate(options[1:], 1):
        chosen = torch.where(index == number, option, chosen)
    return chosen


def time_step(state: Tensor, projected: Tensor, matrices: list[Tensor], cell: Tensor, shares: Tensor) -> Tensor:
    values: list[Tensor] = []
    for node, matrix in enumerate(matrices):
        parent = selected(cell[0, node], values) if values else state
        z = parent @ matrix if values else projected + parent @ matrix
        u, c = z.chunk(2, 1)
        activated = selected(cell[2, node], [u.tanh(), u.relu(), u, u.sigmoid()])
        values.append(torch.lerp(parent, activated, c.sigmoid()))
    return (torch.stack(values) * shares[:, None, None]).sum(0)


def decoded_loss(states: Tensor, embedding: Tensor, targets: Tensor) -> Tensor:
    return functional.cross_entropy((states @ embedding.T).float(), targets.flatten())


class SharedModel:
    """The cell is an input, so one CUDA graph serves all cells."""

    def __init__(self, hidden: int, batch: int, steps: int, vocabulary: int) -> None:
        def weights(*shape: int) -> Tensor:
            return torch.empty(shape, device="cuda").uniform_(-0.025, 0.025)

        self.embedding = weights(vocabulary, hidden).requires_grad_()
        self.input = weights(hidden, 2 * hidden).requires_grad_()
        self.matrices = weights(1 + EDGES, hidden, 2 * hidden)
        self.text = torch.randint(vocabulary, (steps + 1, batch), device="cuda")
        self.cell, self.shares = (tensor.cuda() for tensor in draw_cell())
        self.time_step, self.decoded_loss = torch.compile(time_step), torch.compile(decoded_loss)

    def forward(self) -> tuple[Tensor, list[Tensor]]:
        trains = torch.is_grad_enabled()
        used = [matrix.requires_grad_(trains) for matrix in self.matrices[self.cell[1]].bfloat16()]
        embedding, shares = self.embedding.bfloat16(), self.shares.bfloat16()
        states = [embedding.new_zeros(self.text.shape[1], embedding.shape[1], requires_grad=trains)]
        for projected in embedding[self.text[:-1]] @ self.input.bfloat16():
            states.append(self.time_step(states[-1], projected, used, self.cell, shares))
        return self.decoded_loss(torch.cat(states[1:]), embedding, self.text[1:]), used

    def train(self) -> Tensor:
        loss, used = self.forward()
        gradients = torch.autograd.grad(loss, [self.embedding, self.input, *used])
        with torch.no_grad():
            clip = (MAX_GRADIENT_NORM / torch.nn.utils.get_total_norm(gradients)).clamp(max=1)
            self.embedding -= clip * gradients[0]
            self.input -= clip * gradients[1]
            self.matrices.index_add_(0, self.cell[1], torch.stack(gradients[2:]).float() * -clip)
        return loss.detach()

    def evaluate(self) -> Tensor:
        with torch.no_grad():
            return self.forward()[0]


def report(model: SharedModel, call: Callable[[], Tensor]) -> None:
    began = time.perf_counter()
    with torch.cuda.stream(torch.cuda.Stream()):  # type: ignore[no-untyped-call]
        call()
        call()
    torch.cuda.synchronize()
    graph = torch.cuda.CUDAGraph()
    with torch.cuda.graph(graph):
        loss = call()
    compiling = time.perf_counter() - began

    seconds = []
    for cell, shares in [draw_cell() for _ in range(TIMED_CALLS)]:
        began = time.perf_counter()
        model.cell.copy_(cell)
        model.shares.copy_(shares)
        graph.replay()
        loss.item()
        seconds.append(time.perf_counter() - began)
    print(1000 * statistics.median(seconds), compiling, flush=True)


def main() -> None:
    model = SharedModel(*map(int, sys.argv[1:]))
    report(model, model.train)
    report(model, model.evaluate)


if __name__ == "__main__":
    main()
