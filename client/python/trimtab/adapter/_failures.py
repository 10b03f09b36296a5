"""Sorts the exceptions of the author's functions into the failures of the protocol."""

import logging
import math
import subprocess
from typing import Any
from urllib.error import HTTPError, URLError

log = logging.getLogger("trimtab.adapter")

REASON_MAX = 300
BUSY_SECONDS_MAX = 3600


class RefusedError(Exception):
    """The system does not take this entry. All readers of the entry see the text, so name no values of others."""


class BusyError(Exception):
    """The system asks to try later. The server waits for this number of seconds, and at least for one."""

    def __init__(self, reason: str = "", seconds: float = 0) -> None:
        super().__init__(reason or "the system is busy")
        self.seconds = float(seconds)


def failure(error: BaseException, is_read: bool) -> dict[str, Any]:
    """The fields of the Answer for an exception. What could not be read is not absent, so a read is never refused."""
    if busy := as_busy(error):
        seconds = math.ceil(min(busy.seconds, BUSY_SECONDS_MAX)) if busy.seconds > 0 else 0
        return {"busy": reason(busy), "retry_after_seconds": seconds}
    if is_read:
        log.debug("the system cannot be read", exc_info=error)
        return {"outage": f"the system cannot be read: {reason(error)}"}
    is_outage = isinstance(error, ConnectionError | TimeoutError | subprocess.TimeoutExpired | URLError)
    if is_outage and not isinstance(error, HTTPError):
        return {"outage": reason(error)}
    if isinstance(error, RefusedError):
        return {"refusal": reason(error), "is_worded": True}
    log.error("a function of the adapter has failed", exc_info=error)
    return {"refusal": reason(error)}


def as_busy(error: BaseException) -> BusyError | None:
    """The errors of urllib are responses themselves. Those of requests and httpx have a response."""
    if isinstance(error, BusyError):
        return error
    response = error if isinstance(error, HTTPError) else getattr(error, "response", None)
    status = getattr(response, "status_code", None) or getattr(response, "code", None)
    if status not in (429, 503):
        return None
    after = str((getattr(response, "headers", None) or {}).get("Retry-After", "")).strip()
    return BusyError(f"the system answers with the HTTP status {status}", float(after) if after.isdecimal() else 0)


def reason(error: BaseException) -> str:
    """A command's arguments may have secrets, so only its own words are passed on."""
    if isinstance(error, subprocess.CalledProcessError):
        words = error.stderr.decode(errors="replace") if isinstance(error.stderr, bytes) else error.stderr
        text = words or f"a command has ended with the exit code {error.returncode}"
    elif isinstance(error, subprocess.TimeoutExpired):
        text = "a command has not ended in time"
    else:
        text = str(error) if isinstance(error, RefusedError | BusyError) else f"{type(error).__name__}: {error}"
    # The name of a file may have surrogates, which protobuf does not send.
    return " ".join(text.split())[:REASON_MAX].encode(errors="replace").decode() or "the system gives no reason"
