"""A search strategy: changes one decision of the best recent architecture. See docs/own-strategy.md."""

from random import Random
from typing import Any

from actornas import Result, Space


def propose(results: list[Result], space: Space, random: Random) -> dict[str, Any]:
    if len(results) < 10 or random.random() < 0.1:
        return space.draw(random)
    # Only recent rewards count, because shared weights change as they train.
    best = max(results[-50:], key=lambda result: result.reward)
    return space.mutate(best.choices, random)
