"""An adapter for the model flat. Its system is in memory, and answers at once."""

from trimtab.adapter import Entries, Entry, serve

SYSTEM: dict[int, Entry] = {}

serve(
    Entries(
        "/flat:y",
        key="a",
        read=lambda: list(SYSTEM.values()),
        write=lambda entry: SYSTEM.update({entry["a"]: entry}),
        delete=lambda entry: SYSTEM.pop(entry["a"]),
        read_one=lambda keys: SYSTEM.get(keys["a"]),
    )
)
