"""A text that a model learns in seconds."""

import random

CONVERSATIONS = [
    {"messages": [{"role": "user", "content": f"Who is the {who}?"}, {"role": "assistant", "content": f"A {who}."}]}
    for who in random.Random(1).choices(["king", "queen", "miller"], k=900)
]
SHORT = {"quiet": True, "settings": {"search.epochs": 1, "finals.minibatches": 40}}
