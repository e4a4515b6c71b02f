"""Finds the decisions that a function cannot read, as far as its bytecode shows."""

from __future__ import annotations

import dis
import inspect
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Sized
from typing import Any

from .._client.launcher import ConfigurationError

# With these, code gets at the choices without naming its parameter.
_DETOURS = {"choices", "locals", "vars", "eval", "exec", "environ", "getenv", "subprocess", "system"}


def require_read(function: Callable[..., object], decisions: Iterable[object]) -> None:
    """Raises ConfigurationError for a decision that has no effect, so that its best choice would be chance."""
    declared = [one for one in decisions if isinstance(one, Mapping)]
    read = _keys_read(function)
    if read is None or not read.required <= {one.get("name") for one in declared}:
        return  # a wrong key shows in the first trial, with its line
    used = read.required | read.optional | {name for one in declared for name in _switches(one)}
    unread = [one["name"] for one in declared if "name" in one and one["name"] not in used and _varies(one)]
    if unread:
        raise ConfigurationError(
            f"The function {function.__name__} never reads the decisions {unread}, so their best choices would be "
            f"chance. Read each one, as in {read.parameter}[{unread[0]!r}], or remove it from the space."
        )


def _varies(decision: Mapping[str, Any]) -> bool:
    choices = decision.get("choices")
    return len(choices) > 1 if isinstance(choices, Sized) else decision.get("min") != decision.get("max")


def _switches(decision: Mapping[str, Any]) -> Iterator[str]:
    """Yields the decisions that turn this one on, which is an effect of theirs."""
    when = decision.get("when", ())
    for condition in when if isinstance(when, (list, tuple)) else [when]:
        if isinstance(condition, Mapping):
            yield from condition


class _Keys:
    """The keys that a function reads as in `choices["lr"]`, and as in `choices.get("lr")`."""

    def __init__(self, parameter: str) -> None:
        self.parameter = parameter
        self.required: set[str] = set()
        self.optional: set[str] = set()


def _keys_read(function: Callable[..., object]) -> _Keys | None:
    """Returns None unless the function uses its parameter only with literal keys."""
    plain = function.__func__ if inspect.ismethod(function) else function
    position = 1 if inspect.ismethod(function) else 0
    if not inspect.isfunction(plain) or plain.__code__.co_argcount <= position:
        return None
    code = plain.__code__
    keys = _Keys(code.co_varnames[position])
    if keys.parameter.startswith("_") or keys.parameter in code.co_cellvars or _DETOURS & set(code.co_names):
        return None
    steps = [one for one in dis.get_instructions(code) if one.opname != "EXTENDED_ARG"]
    for index, step in enumerate(steps):
        # Since Python 3.13, one instruction may name two variables.
        names = step.argval if isinstance(step.argval, tuple) else (step.argval,)
        if step.opcode not in dis.haslocal or keys.parameter not in names:
            continue
        if keys.parameter in names[:-1] or not _note_key(steps[index + 1 : index + 5], keys):
            return None
    return keys


def _note_key(following: Sequence[dis.Instruction], keys: _Keys) -> bool:
    """Reads what follows a use of the parameter. Returns whether that is a look-up of a literal key."""
    if len(following) >= 2 and _is_text(following[0]) and _is_subscript(following[1]):
        keys.required.add(following[0].argval)
        return True
    if len(following) < 4 or not _is_get(following[0]) or not _is_text(following[1]):
        return False
    has_default = following[2].opname in ("LOAD_CONST", "LOAD_SMALL_INT", "LOAD_COMMON_CONSTANT")
    keys.optional.add(following[1].argval)
    return following[3 if has_default else 2].opname in ("CALL", "PRECALL")


def _is_text(step: dis.Instruction) -> bool:
    return step.opname == "LOAD_CONST" and isinstance(step.argval, str)


def _is_subscript(step: dis.Instruction) -> bool:
    return step.opname == "BINARY_SUBSCR" or (step.opname == "BINARY_OP" and step.argrepr == "[]")


def _is_get(step: dis.Instruction) -> bool:
    return step.opname in ("LOAD_ATTR", "LOAD_METHOD") and step.argval == "get"
