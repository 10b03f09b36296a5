"""Uses each ability of the package. With the variable PER_TARGET, each target has roles of its own."""

import dataclasses
import os
import secrets
from typing import Any

from scripted_system import call

from trimtab.adapter import Entries, Entry, RefusedError, serve


def entries(name: str, **abilities: Any) -> Entries:
    return Entries(
        f"/office:{name}",
        key="name",
        read=lambda: call("GET", name),
        write=lambda entry, target: call("PUT", f"{name}/{entry['name']}", target, entry),
        delete=lambda entry, target: call("DELETE", f"{name}/{entry['name']}", target),
        **abilities,
    )


def disconnect(entry: Entry, given: Entry, target: str, caller: str) -> Any:
    return call("POST", f"role/{entry['name']}", target, {**given, "caller": caller})


def write_role(entry: Entry, target: str, outputs: Entry) -> None:
    comment = entry.get("comment", "")
    if comment.startswith("bad"):
        raise RefusedError(f"'{comment}' is no good comment")
    if comment.startswith("raw"):
        raise ValueError(f"it conflicts with {call('GET', 'role')}")
    call("PUT", f"role/{entry['name']}", target, entry)
    outputs.setdefault("token", f"output-{secrets.token_hex(8)}")


SHARED = [
    dataclasses.replace(entries("role", actions={"disconnect": disconnect}), write=write_role),
    entries(
        "host",
        restorable=True,
        read_one=lambda keys: next(iter(call("GET", f"host/{keys['name']}")), None),
        normalize=lambda entry: {name: value.lower().removesuffix(".") for name, value in entry.items()},
    ),
    entries("rule", restorable=True, order=lambda rules, target: call("PUT", "rule", target, rules)),
    entries("zone", restorable=True),
    Entries(
        "/office:zone/record",
        key="name",
        read=lambda parent: call("GET", f"record-{parent['name']}"),
        write=lambda entry, parent: call("PUT", f"record-{parent['name']}/{entry['name']}", body=entry),
        delete=lambda entry, parent: call("DELETE", f"record-{parent['name']}/{entry['name']}"),
        restorable=True,
    ),
]

PER_TARGET = Entries(
    "/office:role",
    key="name",
    read=lambda target: call("GET", f"role-{target}"),
    write=lambda entry, target: call("PUT", f"role-{target}/{entry['name']}", body=entry),
    delete=lambda entry, target: call("DELETE", f"role-{target}/{entry['name']}"),
)

serve(*([PER_TARGET] if "PER_TARGET" in os.environ else SHARED), interval=1)
