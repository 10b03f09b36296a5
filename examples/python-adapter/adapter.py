"""The adapter for the model motd. Its system is a folder with one file for each message."""

import os
import re
from pathlib import Path

from trimtab.adapter import Entries, Entry, RefusedError, serve

FOLDER = Path(os.environ.get("MESSAGES", "messages"))


def read() -> list[Entry]:
    """Returns all that the system has now, whoever has made it."""
    return [{"name": file.stem, "text": file.read_text("utf-8")} for file in FOLDER.glob("*.txt")]


def write(message: Entry) -> None:
    """Creates or changes one entry."""
    if not re.fullmatch(r"[\w-]+", message["name"], re.ASCII):
        raise RefusedError(f"'{message['name']}' cannot be the name of a file")
    FOLDER.mkdir(exist_ok=True)
    (FOLDER / f"{message['name']}.txt").write_text(message["text"], "utf-8")


def delete(message: Entry) -> None:
    """Is called only for an entry that this adapter has created."""
    (FOLDER / f"{message['name']}.txt").unlink()


# An undo brings a deleted message back whole. For entries that hold data, such as databases, remove `restorable`.
ENTRIES = Entries("/motd:message", key="name", read=read, write=write, delete=delete, restorable=True)

if __name__ == "__main__":
    serve(ENTRIES)
