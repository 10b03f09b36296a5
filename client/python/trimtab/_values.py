"""What is read, what is changed, and what became of it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any


def entry(name: str, key: str, value: str) -> str:
    """One step of a path, such as /site[site-id=berlin]. The value stays text, whatever it contains."""
    escaped = value.replace("\\", "\\\\").replace("]", "\\]")
    return f"/{name}[{key}={escaped}]"


class Change:
    """Operations on one target that become one transaction. With a revision, it is made only if the target is at it."""

    def __init__(self, target: str, revision: int | None = None, comment: str = "") -> None:
        self.target = target
        self.revision = revision
        self.comment = comment
        self.operations: list[dict[str, Any]] = []
        self.allowed_effects: list[str] = []
        self._verify: dict[str, Any] | None = None
        self._query: dict[str, str] = {}
        self._imports_first = False

    def set(self, path: str, value: Any) -> Change:
        """Sets a leaf, or merges a value into a container or list entry."""
        self.operations.append({"operation": "update", "target": self.target, "path": path, "value": value})
        return self

    def delete(self, path: str) -> Change:
        self.operations.append({"operation": "delete", "target": self.target, "path": path})
        return self

    def because(self, comment: str) -> Change:
        """Says why, for the history."""
        self.comment = comment
        return self

    def allowing_effects(self, *kinds: str) -> Change:
        """Allows kinds of destructive effects, such as "uninstall". Any other effect blocks the change."""
        self.allowed_effects += kinds
        return self

    def verify(
        self,
        *,
        settle: int | None = None,
        watch: str | None = None,
        expect_loss: Sequence[str] | None = None,
        max_loss: int | None = None,
    ) -> Change:
        """Has the change undone unless all that worked before still works. Its outcome is Status.STARTED.

        `settle` is the seconds between the arrival of the change and the comparison. `watch` is a selector of further
        targets to compare. `expect_loss` names what may stop working. `max_loss` is the percentage of a site's 5G
        devices that may leave.
        """
        options = {"settle": settle, "watch": watch, "expect-loss": expect_loss, "max-loss": max_loss}
        self._verify = {name: value for name, value in options.items() if value is not None}
        return self

    def start_at(self, time: datetime) -> Change:
        """Has the change validated now, and made at a time. Its outcome is Status.STARTED."""
        if time.utcoffset() is None:
            raise ValueError(f"the start time {time} has no time zone")
        self._query["start-at"] = time.isoformat()
        return self

    def start_within(self, seconds: int) -> Change:
        """Sets how long after `start_at` the change may still start. The server's default is one hour."""
        self._query["start-within"] = str(seconds)
        return self

    def import_first(self) -> Change:
        """First imports the entries that any of the operations refers to, if only the device has them."""
        self._imports_first = True
        return self

    def undo_if_refused(self) -> Change:
        """Has the commit wait for the backends, and undoes the change if one of them refuses it during that wait."""
        self._query["undo-if-refused"] = "true"
        return self

    def body(self) -> dict[str, Any]:
        revisions = {} if self.revision is None else {self.target: self.revision}
        operations = [one | {"import": True} for one in self.operations] if self._imports_first else self.operations
        verify = {} if self._verify is None else {"verify": self._verify}
        return {"operations": operations, "revisions": revisions, "comment": self.comment} | verify

    def query(self) -> dict[str, str]:
        return self._query | ({"allow-effects": ",".join(self.allowed_effects)} if self.allowed_effects else {})


@dataclass(frozen=True)
class Snapshot:
    """A node as it was at one revision, with the measurements of that moment. Integers of 64 bits are strings."""

    target: str
    revision: int
    path: str
    value: Any

    def change(self, comment: str = "") -> Change:
        """A change that is made only if the target is still at this revision."""
        return Change(self.target, self.revision, comment)


class Status(StrEnum):
    UNCHANGED = "unchanged"
    """The configuration is like that already."""
    VALID = "valid"
    """Of a dry run: it would be accepted."""
    COMMITTED = "committed"
    """Durable. No backend has confirmed it yet, or the target has none."""
    APPLIED = "applied"
    """Every backend has confirmed it."""
    SUPERSEDED = "superseded"
    """Committed, but a backend was given a later change in its place."""
    REFUSED = "refused"
    """Committed, but a backend refused it. `Outcome.undone_by` says whether it is undone."""
    CONFLICT = "conflict"
    """The target has changed since it was read. Read again."""
    BLOCKED = "blocked"
    """A guard rail, a pending commit, an approval rule or Git is in the way. The loop can go on."""
    PROPOSED = "proposed"
    """The loop may only propose. The change waits for a reviewer."""
    STARTED = "started"
    """A rollout verifies the change, or makes it at its start time. `Trimtab.wait_for_verdict` waits for its end."""


@dataclass(frozen=True)
class Outcome:
    """What became of a change, with the server's whole answer."""

    status: Status
    document: dict[str, Any]

    @staticmethod
    def of(answer: dict[str, Any]) -> Outcome:
        """From the answer to a change that was accepted, or from an entry of the history."""
        if "rollout" in answer:
            return Outcome(Status.STARTED, answer)
        if "transaction" not in answer:
            return Outcome(Status.VALID if answer.get("changed") else Status.UNCHANGED, answer)
        statuses = {target.get("status") for target in answer["targets"]}
        for status in (Status.REFUSED, Status.SUPERSEDED):
            if status.value in statuses:
                return Outcome(status, answer)
        return Outcome(Status.APPLIED if statuses == {"applied"} else Status.COMMITTED, answer)

    @property
    def transaction(self) -> int | None:
        return self.document.get("transaction")

    @property
    def rule(self) -> str | None:
        """The name of the guard rail that blocked it."""
        return self.document.get("rule")

    @property
    def rollout(self) -> str | None:
        """The id of the rollout of a change that is started."""
        return self.document.get("rollout")

    @property
    def undone_by(self) -> int | None:
        """The transaction that has undone a refused change."""
        return self.document.get("undone-by")

    def __str__(self) -> str:
        made = f"rollout {self.rollout}" if self.rollout else self.transaction and f"transaction {self.transaction}"
        detail = self.document.get("detail") or made
        return f"{self.status.value}: {detail}" if detail else str(self.status.value)
