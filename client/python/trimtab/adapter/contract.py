"""Checks an adapter's functions against their system. Needs no server and no gRPC."""

import copy
from collections.abc import Collection, Sequence
from typing import Any

from trimtab.adapter._entries import Entries, Entry, as_json, invoke
from trimtab.adapter._failures import reason


def check(
    entries: Entries,
    *,
    entry: Entry,
    changed: Entry,
    other: Entry,
    secrets: Collection[str] = (),
    parent: Entry | Sequence[Entry] = (),
) -> None:
    """Writes to the system as the target "contract", and raises an AssertionError that names the first broken rule.

    entry: an entry that the system does not have.
    changed: the same key with other values.
    other: an entry with another key, which the system does not have either. It plays a colleague's entry.
    secrets: the names of the leaves that `read` need not return.
    parent: for a nested list, the keys of an existing entry above it, or a list of such keys with the outermost first.
    """
    system = _System(entries, secrets, [parent] if isinstance(parent, dict) else list(parent))
    mine, new, theirs = (system.stored(one) for one in (entry, changed, other))
    key, other_key = system.key(mine), system.key(theirs)
    require(system.key(new) == key != other_key, "`changed` needs the key of `entry`, and `other` another key")
    require(changed != entry, "`changed` needs other values than `entry`")
    before = system.read()
    require(key not in before and other_key not in before, "the system has one of the entries already")
    try:
        system.write(other, "`write` must create an entry")
        system.write(entry, "`write` must create an entry")
        system.write(changed, "`write` must change an entry")
        system.write(changed, "`write` must take the same entry again")
        system.write(entry, "`write` must change an entry back")
        require(is_held(new, mine) or not is_held(new, system.read()[key]), "`read` must show each change")
        system.call("delete", system.read()[key])
        require(key not in system.read(), "`delete` must delete its entry")
        require(not entries.read_one or system.read_one(mine) is None, "`read_one` must give None for a missing entry")
        system.write(changed, "`write` must create a deleted entry again")
        system.expect(theirs, "other entries must stay")
    finally:
        for at, left in system.read().items():
            if at in (key, other_key):
                system.call("delete", left)

    def configured(held: dict[tuple[str, ...], Entry]) -> object:
        """Only the leaves of the samples count, because an entry's state may change by itself."""
        return {at: [one.get(name) for name in mine | new | theirs] for at, one in held.items()}

    require(configured(system.read()) == configured(before), "the entries that the system had before must stay")


class _System:
    def __init__(self, entries: Entries, secrets: Collection[str], parents: list[Entry]) -> None:
        self.entries, self.secrets, self.parents = entries, secrets, parents
        self.keys = [entries.key] if isinstance(entries.key, str) else list(entries.key)
        self.outputs: dict[object, Entry] = {}

    def call(self, name: str, *arguments: Entry) -> Any:
        try:
            function = getattr(self.entries, name)
            is_change = name in ("write", "delete")
            more = {"outputs": self.outputs.setdefault(self.key(arguments[0]), {})} if is_change else {}
            return invoke(function, *copy.deepcopy(arguments), target="contract", parents=self.parents, **more)
        except Exception as error:
            raise AssertionError(f"`{name}` fails: {reason(error)}") from error

    def key(self, entry: Entry) -> tuple[str, ...]:
        require(all(name in entry for name in self.keys), f"each entry needs its key {self.keys}, but one is {entry}")
        return tuple(text(entry[name]) for name in self.keys)

    def stored(self, entry: Entry) -> Entry:
        """The values that a read must show after a write of this entry."""
        if self.entries.normalize:
            entry = as_json(self.call("normalize", entry))
            require(as_json(self.call("normalize", entry)) == entry, "`normalize` must not change its own result")
        return dict(without(as_json(entry), self.secrets))

    def read(self) -> dict[tuple[str, ...], Entry]:
        return {self.key(entry): entry for entry in map(as_json, self.call("read"))}

    def read_one(self, entry: Entry) -> Entry | None:
        found = self.call("read_one", {name: entry[name] for name in self.keys})
        return None if found is None else as_json(found)

    def write(self, entry: Entry, rule: str) -> None:
        self.call("write", entry)
        self.expect(self.stored(entry), rule)

    def expect(self, wanted: Entry, rule: str) -> None:
        found = self.read().get(self.key(wanted))
        require(is_held(wanted, found), f"{rule}: `read` gives {found} for {wanted}")
        if self.entries.read_one:
            found = self.read_one(wanted)
            require(is_held(wanted, found), f"`read_one` must agree with `read`: it gives {found} for {wanted}")


def without(node: Any, names: Collection[str]) -> Any:
    if isinstance(node, dict):
        return {name: without(member, names) for name, member in node.items() if name not in names}
    return [without(one, names) for one in node] if isinstance(node, list) else node


def is_held(sent: Any, held: Any) -> bool:
    """Whether a system has what it was given. It may have further members, and its lists may have another order."""
    if isinstance(sent, dict):
        return isinstance(held, dict) and all(is_held(member, held.get(name)) for name, member in sent.items())
    if isinstance(sent, list):
        is_as_long = isinstance(held, list) and len(sent) == len(held)
        return is_as_long and all(any(is_held(one, other) for other in held) for one in sent)
    return sent is held if None in (sent, held) else text(sent) == text(held)


def text(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def require(condition: bool, rule: str) -> None:
    if not condition:
        raise AssertionError(rule)
