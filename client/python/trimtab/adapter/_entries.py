"""The functions that the author of an adapter writes for one list, and how they are called."""

import functools
import inspect
import math
import re
from annotationlib import Format
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from typing import Any

Entry = dict[str, Any]

_LIST = re.compile(r"/[\w.-]+:[\w.-]+(/([\w.-]+:)?[\w.-]+)*", re.ASCII)


@dataclass(frozen=True)
class Entries:
    """The entries of one list of the model. Each is a dict with the names of its leaves, and without defaults.

    A function that has a further parameter `target`, `parent` or `parents` gets it by keyword, and an action also
    `caller`. `parents` has the keys of each entry above a nested list, the outermost first, and `parent` is the last.
    `write`, `delete` and an action can have `outputs`, a dict of secrets that the server keeps for the entry.

    path: the list, with its module and without keys, such as "/motd:message" or "/dns:zone/record".
    key: the name of the list's key, or the names of several.
    read: `read()` returns all entries that the system has now, whoever has made them.
    write: `write(entry)` creates an entry, or changes it. It keeps what the model does not describe.
    delete: `delete(entry)` deletes an entry that the system has. It gets the entry as `read` has returned it.
    read_one: `read_one(keys)` returns the entry with these keys, or None.
    normalize: `normalize(entry)` returns the entry as the system would store it. It must not call the system.
    order: `order(entries)` puts these entries into this order.
    restorable: whether an undo brings a deleted entry back whole. Its deletion then needs no consent.
    actions: for each name of a YANG action, a `function(entry, input)` that returns the output or None.
    """

    path: str
    key: str | Sequence[str]
    read: Callable[..., Iterable[Entry]]
    write: Callable[..., object]
    delete: Callable[..., object]
    _: KW_ONLY
    read_one: Callable[..., Entry | None] | None = None
    normalize: Callable[..., Entry] | None = None
    order: Callable[..., object] | None = None
    restorable: bool = False
    actions: Mapping[str, Callable[..., Entry | None]] = field(default_factory=dict, hash=False)

    def __post_init__(self) -> None:
        if not _LIST.fullmatch(self.path):
            raise ValueError(f"'{self.path}' is not the path of a list with its module, such as '/motd:message'")

    @property
    def module(self) -> str:
        return self.path[1:].partition(":")[0]


def invoke(function: Callable[..., Any], *arguments: Any, target: str, parents: list[Entry], **more: Any) -> Any:
    """Calls a function with its arguments, and with those keywords for which it has a parameter."""
    offered = {"target": target, "parents": parents, **({"parent": parents[-1]} if parents else {}), **more}
    names = keywords(function, len(arguments))
    return function(*arguments, **{name: value for name, value in offered.items() if name in names})


def keywords(function: Callable[..., Any], positional: int) -> set[str]:
    """The parameters that are still open after this number of positional arguments."""
    try:
        # An annotation may name a type that is imported only for the type checker.
        parameters = inspect.signature(function, annotation_format=Format.STRING).parameters.values()
    except TypeError, ValueError:
        return set()
    names = {
        one.name
        for index, one in enumerate(parameters)
        if one.kind is one.KEYWORD_ONLY or (one.kind is one.POSITIONAL_OR_KEYWORD and index >= positional)
    }
    return names - function.keywords.keys() if isinstance(function, functools.partial) else names


def as_json(entry: Mapping[str, Any]) -> Entry:
    """A copy without the members that are None, and with text for the values that JSON lacks."""

    def convert(value: Any) -> Any:
        if isinstance(value, Mapping):
            return as_json(value)
        if isinstance(value, list | tuple):
            return [convert(one) for one in value]
        is_json = math.isfinite(value) if isinstance(value, float) else isinstance(value, str | int | None)
        return value if is_json else str(value)

    return {str(name): convert(value) for name, value in entry.items() if value is not None}
