"""Carries a Call to the author's function. Each result is a dict with the fields of the answering message."""

import functools
import json
from collections.abc import Sequence
from typing import Any

from trimtab.adapter._entries import Entries, Entry, as_json, invoke, keywords
from trimtab.adapter._failures import failure

METHODS = ("Read", "Write", "Delete", "ReadOne", "Normalize", "Order", "Act")
NAME_MAX = 40


def describe(lists: Sequence[Entries], interval: int) -> dict[str, Any]:
    return {
        "name": lists[0].module.lower()[:NAME_MAX],
        "interval_seconds": interval,
        "per_target": any("target" in keywords(one.read, 0) for one in lists),
        "lists": [
            {
                "path": one.path,
                "restorable": one.restorable,
                "reads_one": one.read_one is not None,
                "normalizes": one.normalize is not None,
                "orders": one.order is not None,
                "actions": list(one.actions),
            }
            for one in lists
        ],
    }


def carry(lists: Sequence[Entries], method: str, call: Any) -> dict[str, Any]:
    """Never raises: every exception, even that of `sys.exit`, becomes a failure in the answer."""
    outputs: Entry = {}
    try:
        outputs = json.loads(call.outputs or "{}")
        answer = _answer(lists, method, call, outputs)
    except BaseException as error:
        answer = failure(error, is_read=method in ("Read", "ReadOne"))
    return {**answer, "outputs": json.dumps(as_json(outputs))} if outputs or call.outputs else answer


def _answer(lists: Sequence[Entries], method: str, call: Any, outputs: Entry) -> dict[str, Any]:
    def plain(name: str) -> str:
        """The functions see the names of the adapter's own modules without a prefix."""
        module, _, rest = name.partition(":")
        return rest if rest and any(one.module == module for one in lists) else name

    def parse(text: str) -> Any:
        return json.loads(text, object_pairs_hook=lambda members: {plain(name): value for name, value in members})

    entries = next((one for one in lists if one.path == call.list), None)
    if entries is None:
        raise LookupError(f"the adapter has no functions for {call.list}")
    run = functools.partial(invoke, target=call.target, parents=[parse(one) for one in call.parents])
    found = []
    match method, [parse(one) for one in call.entries]:
        case "Read", _:
            found = run(entries.read)
        case "Write", [entry]:
            run(entries.write, entry, outputs=outputs)
        case "Delete", [entry]:
            run(entries.delete, entry, outputs=outputs)
        case "ReadOne", [keys] if entries.read_one:
            found = [] if (entry := run(entries.read_one, keys)) is None else [entry]
        case "Normalize", given if entries.normalize:
            found = [run(entries.normalize, entry) for entry in given]
        case "Order", given if entries.order:
            run(entries.order, given)
        case "Act", [entry] if call.action in entries.actions:
            given = parse(call.input or "{}")
            output = run(entries.actions[call.action], entry, given, caller=call.caller, outputs=outputs)
            return {"output": "" if output is None else json.dumps(as_json(output))}
        case _:
            raise LookupError(f"the adapter has no function for this call of {method} at {call.list}")
    return {"entries": [json.dumps(as_json(entry)) for entry in found]}
