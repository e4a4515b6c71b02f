#!/usr/bin/env python3
"""The shared model in PyTorch, as fast as its usual operations allow: the peer of the benchmark of steps.

Usage: step.py H B T V THREADS PRECISION MODE

PRECISION is float32, or bfloat16 for torch.autocast with a state in bfloat16.
MODE is eager or compiled. Each step has another cell, so torch.compile gets what all cells share: a node, and the loss.

Reads one command per line and answers with an empty line when it is done:
  product            multiplies two 2048 x 2048 matrices
  train DECISIONS    a training step: truncated backpropagation through time, clipping, SGD
  evaluate DECISIONS a forward pass

DECISIONS are those of a recurrent cell with highway connections, separated by blanks.
"""

import sys

import torch
from torch import nn
from torch.nn import functional

NODES = 12
ACTIVATIONS = (torch.tanh, torch.relu, lambda u: u, torch.sigmoid)


class SharedModel(nn.Module):
    """One matrix for each edge between two nodes; a cell uses some of them."""

    def __init__(self, hidden, vocabulary, prepare):
        super().__init__()
        self.highway, self.loss = prepare(highway), prepare(decoded_loss)
        self.embedding = nn.Embedding(vocabulary, hidden)
        self.input = nn.Linear(hidden, 2 * hidden)
        self.state = nn.Linear(hidden, 2 * hidden, bias=False)
        self.edges = nn.ModuleDict(
            {f"{parent}-{node}": nn.Linear(hidden, 2 * hidden, bias=False)
             for node in range(1, NODES) for parent in range(node)})
        self.decoder = nn.Linear(hidden, vocabulary)
        self.decoder.weight = self.embedding.weight
        for parameter in self.parameters():
            nn.init.uniform_(parameter, -0.04, 0.04)

    def forward(self, tokens, targets, state, decisions):
        """Returns the mean loss of tokens [T, B]."""
        activations = [ACTIVATIONS[choice] for choice in decisions[0::2]]
        parents = decisions[1::2]
        edges = [self.edges[f"{parent}-{node}"] for node, parent in enumerate(parents, 1)]
        leaves = [node for node in range(NODES) if node not in parents]
        states = []
        for projected in self.input(self.embedding(tokens)):
            values = [self.highway(activations[0], projected + self.state(state), state)]
            for node in range(1, NODES):
                parent = values[parents[node - 1]]
                values.append(self.highway(activations[node], edges[node - 1](parent), parent))
            state = sum(values[leaf] for leaf in leaves) / len(leaves)
            states.append(state)
        return self.loss(self.decoder, torch.cat(states), targets.flatten())


def highway(activation, z, parent):
    u, c = z.chunk(2, 1)
    return torch.lerp(parent, activation(u), torch.sigmoid(c))


def decoded_loss(decoder, states, targets):
    return functional.cross_entropy(decoder(states), targets)


def main():
    hidden, batch, steps, vocabulary, threads = map(int, sys.argv[1:6])
    mixed = sys.argv[6] == "bfloat16"
    torch.set_num_threads(threads)
    torch.manual_seed(1)
    torch._dynamo.config.recompile_limit = 64  # four activations, with and without gradients
    model = SharedModel(hidden, vocabulary, torch.compile if sys.argv[7] == "compiled" else lambda function: function)
    optimizer = torch.optim.SGD(model.parameters(), lr=1)
    tokens, targets = torch.randint(vocabulary, (2, steps, batch))
    zero = torch.zeros(batch, hidden, dtype=torch.bfloat16 if mixed else torch.float32)
    matrix = torch.rand(2048, 2048)

    def loss(decisions):
        with torch.autocast("cpu", dtype=torch.bfloat16, enabled=mixed):
            return model(tokens, targets, zero, decisions)

    # No compilation may fall into a timed step, so each activation comes once in each kind of node.
    for choice in range(len(ACTIVATIONS)):
        cell = [choice] + [0, choice] * (NODES - 1)
        loss(cell).backward()
        with torch.no_grad():
            loss(cell)

    print(torch.__version__, flush=True)
    for line in sys.stdin:
        command, *decisions = line.split()
        decisions = [int(decision) for decision in decisions]
        if command == "product":
            matrix @ matrix
        elif command == "train":
            optimizer.zero_grad(set_to_none=True)
            loss(decisions).backward()
            nn.utils.clip_grad_norm_(model.parameters(), 0.25)
            optimizer.step()
        else:
            with torch.no_grad():
                loss(decisions)
        print(flush=True)


main()
