"""Turns the arguments of a `config` task into the operations of a transaction."""

from __future__ import annotations

from ._module import Json, TaskError, given


def operations_of(task: Json) -> list[Json]:
    """The arguments may lack their defaults, as those of an earlier task do."""
    operations = [_operation(number, one, task) for number, one in enumerate(task["operations"], 1)]
    if task.get("state") == "absent":
        return [_removal(number, one) for number, one in enumerate(operations, 1)]
    return operations


def _operation(number: int, operation: Json, task: Json) -> Json:
    where = given(operation, "target", "selector") or given(task, "target", "selector")
    if not any(str(name).strip() for name in where.values()):
        raise TaskError(f"operation {number} has neither a target nor a selector")
    members = given(operation, "operation", "path", "value", "insert", "point", "import")
    return {"operation": "update"} | where | members


def _removal(number: int, operation: Json) -> Json:
    """The opposite of an operation. Above the entries that a value names, a delete would also take all others."""
    if operation["operation"] in ("delete", "remove", "move"):
        raise TaskError(f"operation {number} is a {operation['operation']}, which state: absent cannot reverse")
    if operation["operation"] == "add":
        return {"operation": "remove"} | given(operation, "target", "selector", "path", "value", "import")
    value = None if operation["operation"] == "allocate" else operation.get("value")
    has_members = any(isinstance(one, dict) for one in (value if isinstance(value, list) else [value]))
    if has_members and not operation["path"].endswith("]"):
        raise TaskError(
            f"state: absent would delete more than operation {number} sets; let its path name a list entry or a leaf"
        )
    return {"operation": "delete"} | given(operation, "target", "selector", "path", "import")
