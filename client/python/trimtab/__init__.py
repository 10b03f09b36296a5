"""Client for control apps: read settings and measurements, propose a change, follow what happens."""

from trimtab._client import Event, Trimtab
from trimtab._nodes import NoAnswerError, RefusedError
from trimtab._values import Change, Outcome, Snapshot, Status, entry
from trimtab._verdict import Verdict, VerdictStatus

__all__ = [
    "Change",
    "Event",
    "NoAnswerError",
    "Outcome",
    "RefusedError",
    "Snapshot",
    "Status",
    "Trimtab",
    "Verdict",
    "VerdictStatus",
    "entry",
]
