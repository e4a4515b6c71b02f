"""Says for each architecture how the user's module must change.

A blueprint travels to workers that lack the model's code, so it has only plain values:

    slots       the attributes that name a size
    removals    for each block, what becomes of its modules
    by_config   whether the class builds the model from its config
    own_code    whether a model of transformers has sizes that its config lacks, and is saved with code for them
    tables      the factorized tables of embeddings, if there are any
"""

from __future__ import annotations

from typing import Any

from ..trace.elastic import Layout, Shape, length

Blueprint = dict[str, Any]
Slot = tuple[str, Any, "int | None", Layout]
"""The path of an attribute, its original value, the place of the size if that value is a list, and its meaning."""


def empty() -> Blueprint:
    return {"slots": [], "removals": {}, "by_config": False}


def has_configs(blueprint: Blueprint) -> bool:
    """Whether the configs of transformers follow a blueprint or a recipe."""
    return bool(blueprint["by_config"] or blueprint.get("own_code"))


def recipe(blueprint: Blueprint, shape: Shape) -> dict[str, Any]:
    """Returns the recipe of one architecture, as rebuilding.py reads it."""
    sizes: dict[str, Any] = {}
    for path, original, place, meaning in blueprint["slots"]:
        size = length(meaning, shape.widths)
        if size == length(meaning, {}):
            continue
        if place is None:
            sizes[path] = size
        else:
            sizes.setdefault(path, list(original))[place] = size
    removals = (blueprint["removals"].get(block, {}) for block in sorted(shape.skipped))
    replaced = {path: how for one in removals for path, how in one.items()}
    way = {"by_config": blueprint["by_config"], "own_code": blueprint.get("own_code", False)}
    return {"sizes": sizes, "replaced": replaced, **way} | (
        {"tables": blueprint["tables"]} if "tables" in blueprint else {}
    )
