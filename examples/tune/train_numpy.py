#!/usr/bin/env python3
"""Fits a neural network to sin(2 x) cos(2 y) with NumPy, and prints its error after each epoch."""

import json
import os

import numpy as np

# Each activation function, and its derivative as a function of its value.
ACTIVATIONS = {
    "relu": (lambda x: np.maximum(x, 0), lambda y: y > 0),
    "tanh": (np.tanh, lambda y: 1 - y * y),
    "sigmoid": (lambda x: 0.5 + 0.5 * np.tanh(x / 2), lambda y: y * (1 - y)),
}

choices = json.loads(os.environ["NAS_ARCHITECTURE"])
function, derivative = ACTIVATIONS[choices.get("activation", "relu")]
rng = np.random.default_rng(1)
sizes = [2] + [choices.get("units")] * choices["layers"] + [1]
# The last row of each matrix is the bias.
weights = [rng.normal(0, m**-0.5, (m + 1, n)) for m, n in zip(sizes, sizes[1:])]
speeds = [np.zeros_like(matrix) for matrix in weights]


def forward(points):
    """Returns the inputs of each layer, and the error of the output."""
    inputs = [points]
    for matrix in weights[:-1]:
        inputs.append(function(inputs[-1] @ matrix[:-1] + matrix[-1]))
    output = inputs[-1] @ weights[-1][:-1] + weights[-1][-1]
    return inputs, output - np.sin(2 * points[:, :1]) * np.cos(2 * points[:, 1:])


training, validation = rng.uniform(-1, 1, (2, 1024, 2))
for epoch in range(1, 28):
    for batch in rng.permutation(training).reshape(-1, choices["batch-size"], 2):
        inputs, error = forward(batch)
        for values, matrix, speed in reversed(list(zip(inputs, weights, speeds))):
            gradient = np.vstack([values.T @ error, error.sum(0)]) / len(batch)
            error = error @ matrix[:-1].T * derivative(values)
            speed[:] = choices["momentum"] * speed - choices["learning-rate"] * gradient.clip(-1, 1)
            matrix += speed
    print(json.dumps({"step": epoch, "loss": np.mean(forward(validation)[1] ** 2)}))
