"""What became of a change that is verified or has a start time."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Any

HARMLESS = (None, "passed", "recovered")
"""The outcomes of a verification after which nothing is known to be broken. A change that is not verified has none."""


class VerdictStatus(StrEnum):
    PENDING = "pending"
    """The rollout has not ended. It may wait for its start time or for a person."""
    KEPT = "kept"
    """The change is made, and it stays."""
    UNDONE = "undone"
    """The change is undone, or it was never made."""
    ABORTED = "aborted"
    """The rollout was ended without an undo. What it has committed stays."""
    FAILED = "failed"
    """Somebody has to look: a step has failed, a device has not confirmed the undo, or something is still broken."""


@dataclass(frozen=True)
class Verdict:
    """The state of a change's rollout. The document is that rollout, with `verification` of a verified change."""

    status: VerdictStatus
    document: dict[str, Any]

    @staticmethod
    def of(rollout: dict[str, Any]) -> Verdict:
        verification = rollout.get("verification", {})
        has_recovered = verification.get("outcome") in HARMLESS and not verification.get("unconfirmedUndo")
        statuses = {
            "completed": VerdictStatus.KEPT,
            "catching-up": VerdictStatus.KEPT,
            "rolled-back": VerdictStatus.UNDONE if has_recovered else VerdictStatus.FAILED,
            "aborted": VerdictStatus.ABORTED,
            "failed": VerdictStatus.FAILED,
        }
        return Verdict(statuses.get(rollout["status"], VerdictStatus.PENDING), rollout)

    @property
    def transaction(self) -> int | None:
        """The transaction that has made the change."""
        return next(iter(self.document.get("transactions", [])), None)

    def __str__(self) -> str:
        message = self.document.get("message")
        return f"{self.status}: {message}" if message else str(self.status)
