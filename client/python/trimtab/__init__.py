"""Client for control apps: read settings and measurements, propose a change, follow what happens."""

from trimtab._client import Event, Trimtab
from trimtab._nodes import NoAnswerError, RefusedError
from trimtab._values import Change, Outcome, Snapshot, Status, entry

__all__ = ["Change", "Event", "NoAnswerError", "Outcome", "RefusedError", "Snapshot", "Status", "Trimtab", "entry"]
