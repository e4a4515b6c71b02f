"""Compares the package with its lines in the list of interfaces that users rely on.

Each line is a promise that stays true when the package grows:

    python load                   the name exists
    python load position 1 run    the argument can be given in this position
    python load keyword run       the argument can be given by its name
    python load requires (run)    a call needs no other arguments
    python Trials extends list    the class has this base
"""

import ast
import inspect
import unittest
from pathlib import Path

import actornas

LIST = Path(__file__).resolve().parents[2] / "deploy/src/test/released/interfaces.txt"


class InterfacesTest(unittest.TestCase):
    def setUp(self):
        self.listed = {line for line in LIST.read_text(encoding="utf-8").splitlines() if line.startswith("python ")}
        self.found = {f"python {line}" for name in actornas.__all__ for line in describe(name, getattr(actornas, name))}
        for name in actornas.nn.__all__:
            self.found |= {f"python {line}" for line in describe(f"nn.{name}", getattr(actornas.nn, name))}

    def test_the_package_has_every_listed_interface(self):
        lost = [line for line in self.listed if not any(implies(found, line) for found in self.found)]
        self.require_none(lost, "Users rely on these interfaces. Restore them in the package")

    def test_every_interface_of_the_package_is_listed(self):
        self.require_none(self.found - self.listed, f"Add these lines to {LIST}")

    def test_a_function_may_require_fewer_arguments_but_no_others(self):
        self.assertTrue(implies("python f requires ()", "python f requires (a)"))
        self.assertFalse(implies("python f requires (a b)", "python f requires (a)"))
        self.assertFalse(implies("python g requires ()", "python f requires (a)"))
        self.assertFalse(implies("python f", "python f requires (a)"))

    def require_none(self, lines, remedy):
        if lines:
            self.fail("\n".join([f"{remedy}:", *sorted(lines)]))


def implies(found, listed):
    """Whether a line of the package keeps the promise of a listed line."""
    start, _, required = found.rstrip(")").partition("(")
    listed_start, _, allowed = listed.rstrip(")").partition("(")
    return start == listed_start and set(required.split()) <= set(allowed.split())


def describe(name, value):
    yield name
    if inspect.isclass(value):
        yield from describe_class(name, value)
    elif callable(value):
        yield from describe_arguments(name, value)


def describe_class(name, kind):
    for base in kind.__mro__[1:-1]:
        if base.__module__ == "builtins" or base.__name__ in actornas.__all__:
            yield f"{name} extends {base.__name__}"
    if inspect.isfunction(kind.__init__) or inspect.isfunction(kind.__new__):
        yield from describe_arguments(name, kind)
    for member in members(kind):
        if not member.startswith("_"):
            yield from describe(f"{name}.{member}", getattr(kind, member, None))


def members(kind):
    """Yields the names that our classes declare, and those that their methods assign to self."""
    for owner in kind.__mro__:
        if owner.__module__.startswith("actornas"):
            yield from vars(owner)
            yield from getattr(owner, "__annotations__", ())
            for node in ast.walk(ast.parse(inspect.getsource(owner))):
                assigns = isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
                if assigns and ast.unparse(node.value) == "self":
                    yield node.attr


def describe_arguments(name, function):
    arguments = [one for one in inspect.signature(function).parameters.values() if one.name != "self"]
    required = []
    for position, one in enumerate(arguments, 1):
        if one.kind == one.VAR_POSITIONAL:
            yield f"{name} position {position} *"
        elif one.kind == one.VAR_KEYWORD:
            yield f"{name} keyword *"
        else:
            if one.kind != one.KEYWORD_ONLY:
                yield f"{name} position {position} {one.name}"
            if one.kind != one.POSITIONAL_ONLY:
                yield f"{name} keyword {one.name}"
            if one.default is one.empty:
                required.append(one.name)
    yield f"{name} requires ({' '.join(sorted(required))})"
