"""Also runs with release 0.9.0 of the package. The variable LIST has the name of the model's list of roles."""

import inspect
import os

from scripted_system import call

from trimtab.adapter import Entries, Entry, serve


def read() -> list[Entry]:
    return [{**person, "connections": person.get("limit")} for person in call("GET", "person")]


def write(entry: Entry) -> None:
    call(
        "PUT",
        f"person/{entry['name']}",
        body={"name": entry["name"], "limit": entry.get("connections", entry.get("limit"))},
    )


def delete(entry: Entry) -> None:
    call("DELETE", f"person/{entry['name']}")


ENTRIES = Entries(f"/office:{os.environ['LIST']}", key="name", read=read, write=write, delete=delete)

if "interval" in inspect.signature(serve).parameters:
    serve(ENTRIES, interval=1)
else:
    serve(ENTRIES)
