#!/usr/bin/env python3
"""Classifies points on a chessboard by random features. An ordinary script, which knows nothing of the search."""

import argparse
import math
import random

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--lr", type=float, default=0.01)
parser.add_argument("--width", type=int, default=32, help="number of features")
parser.add_argument("--activation", choices=["tanh", "sin"], default="tanh")
args = parser.parse_args()

rng = random.Random(1)
points = [(rng.uniform(-1.5, 1.5), rng.uniform(-1.5, 1.5)) for _ in range(800)]
units = [(rng.gauss(0, 3), rng.gauss(0, 3), rng.gauss(0, 3)) for _ in range(args.width)]
activation = getattr(math, args.activation)
data = [([activation(a * x + b * y + c) for a, b, c in units], (round(x) + round(y)) % 2) for x, y in points]
weights = [0.0] * args.width
print(f"params: {4 * args.width}")


def probability(features: list[float]) -> float:
    return 0.5 + 0.5 * math.tanh(sum(w * f for w, f in zip(weights, features)) / 2)


for epoch in range(1, 10):
    for features, colour in data[:400]:
        change = args.lr * (colour - probability(features))
        weights = [w + change * f for w, f in zip(weights, features)]
    right = sum(round(probability(features)) == colour for features, colour in data[400:])
    print(f"epoch {epoch} val_accuracy={right / 400:.4f}")
