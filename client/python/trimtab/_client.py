"""The calls of a control app."""

import json
import math
import os
import ssl
import time
import uuid
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from http.client import HTTPException, HTTPResponse
from typing import Any
from urllib.parse import quote

from trimtab._nodes import NoAnswerError, Nodes, RefusedError, Request
from trimtab._values import Change, Outcome, Snapshot, Status
from trimtab._verdict import Verdict, VerdictStatus

POLL_SECONDS = 0.1
ROLLOUT_POLL_SECONDS = 0.5
RECONNECT_SECONDS = 1
WAIT_SECONDS_MAX = 300
OUTCOMES = {
    "approval-required": Status.BLOCKED,
    "conflict": Status.CONFLICT,
    "guard-rail": Status.BLOCKED,
    "proposed": Status.PROPOSED,
    "refused": Status.REFUSED,
}


@dataclass(frozen=True)
class Event:
    """Something that happened. Give `position` to `watch` to resume after it."""

    kind: str
    data: Any
    position: str


class Trimtab:
    """A server, or the nodes of a cluster.

    A call goes on at another node when one fails, for `patience` seconds, and a change is made once however often it
    is sent. After that it raises NoAnswerError. What the server refuses as a mistake is a RefusedError.
    """

    def __init__(
        self, servers: str | Sequence[str], token: str, tls: ssl.SSLContext | None = None, patience: float = 30
    ) -> None:
        self._nodes = Nodes(servers.split(",") if isinstance(servers, str) else servers, token, tls, patience)

    @staticmethod
    def from_environment() -> Trimtab:
        """From TRIMTAB_SERVER (URLs with commas between them), TRIMTAB_TOKEN and, optionally, TRIMTAB_CA_FILE."""
        if not {"TRIMTAB_SERVER", "TRIMTAB_TOKEN"} <= os.environ.keys():
            raise ValueError("set TRIMTAB_SERVER and TRIMTAB_TOKEN")
        authorities = os.environ.get("TRIMTAB_CA_FILE")
        tls = ssl.create_default_context(cafile=authorities) if authorities else None
        return Trimtab(os.environ["TRIMTAB_SERVER"], os.environ["TRIMTAB_TOKEN"].strip(), tls)

    def read(self, target: str, path: str, revision: int | None = None) -> Snapshot:
        """A node with its settings and measurements, all of one revision. Of an earlier one, the settings only."""

        def snapshot(response: HTTPResponse) -> Snapshot:
            return Snapshot(target, int(response.headers["Trimtab-Revision"]), path, _json(response))

        query = {"path": path} if revision is None else {"path": path, "revision": str(revision)}
        return self._nodes.send(Request("GET", _url(target) + "/data", query), snapshot)

    def dials(self, target: str, path: str = "/") -> list[dict[str, Any]]:
        """The dials at and below a path, each with `path`, `value`, `age` in seconds and `status`."""
        return list(self._nodes.send(Request("GET", _url(target) + "/dials", {"path": path}), _json)["dials"])

    def commit(self, change: Change, wait: float = 0) -> Outcome:
        """Makes a change. Returns when it is durable or, for up to `wait` seconds, when the backends have answered.

        A change with `undo_if_refused` and without `wait` gets the server's default wait.
        """
        seconds = min(math.ceil(wait), WAIT_SECONDS_MAX)
        headers = {"Idempotency-Key": str(uuid.uuid4())} | ({"Prefer": f"wait={seconds}"} if seconds > 0 else {})
        query = change.query()
        timeout = 60 + (seconds or (WAIT_SECONDS_MAX if "undo-if-refused" in query else 0))
        return self._send(change, Request("POST", "/api/v1/transactions", query, headers, change.body(), timeout))

    def dry_run(self, change: Change) -> Outcome:
        """What the model and the guard rails say to a change. Nothing is changed."""
        query = change.query() | {"dry-run": "true"}
        return self._send(change, Request("POST", "/api/v1/transactions", query, {}, change.body()))

    def _send(self, change: Change, request: Request) -> Outcome:
        try:
            return Outcome.of(self._nodes.send(request, _json) if change.operations else {})
        except RefusedError as refusal:
            kind = refusal.problem.get("type", "").rpartition("/")[2]
            status = Status.BLOCKED if "check" in refusal.problem else OUTCOMES.get(kind)
            if status is None:
                raise
            return Outcome(status, refusal.problem)

    def wait_until_applied(self, transaction: int, timeout: float = 60) -> Outcome:
        """Waits until the backends have answered to a transaction, or the time is over."""
        deadline = time.monotonic() + timeout
        while True:
            outcome = Outcome.of(self._nodes.send(Request("GET", f"/api/v1/transactions/{transaction}"), _json))
            waits = any(target.get("status") in ("pending", "unreachable") for target in outcome.document["targets"])
            if outcome.status is not Status.COMMITTED or not waits or time.monotonic() >= deadline:
                return outcome
            time.sleep(POLL_SECONDS)

    def wait_for_verdict(self, rollout: str | None, timeout: float = 600) -> Verdict:
        """Waits until the rollout of a change has ended or failed, or the time is over. It goes on without the client.

        `rollout` is that of an outcome. If the change has started none, this raises ValueError.
        """
        if not rollout:
            raise ValueError("the change has started no rollout; look at the status of its outcome")
        deadline = time.monotonic() + timeout
        request = Request("GET", "/api/v1/rollouts/" + quote(rollout, safe=""))
        while True:
            verdict = Verdict.of(self._nodes.send(request, _json))
            if verdict.status is not VerdictStatus.PENDING or time.monotonic() >= deadline:
                return verdict
            time.sleep(ROLLOUT_POLL_SECONDS)

    def watch(self, position: str = "") -> Iterator[Event]:
        """The present state, every transaction after `position`, and then every event.

        It waits for a server that is away, and misses no transaction by that.
        """
        while True:
            headers = {"Accept": "text/event-stream"} | ({"Last-Event-ID": position} if position else {})
            request = Request("GET", "/api/v1/events", headers=headers)
            with suppress(NoAnswerError, OSError, HTTPException), self._nodes.send(request, lambda it: it) as stream:
                for fields in _blocks(stream):
                    position = fields.get("id", position)
                    if "data" in fields:
                        yield Event(fields["event"], json.loads(fields["data"]), position)
            time.sleep(RECONNECT_SECONDS)


def _blocks(stream: HTTPResponse) -> Iterator[dict[str, str]]:
    """The fields of each server-sent event that has arrived whole."""
    fields: dict[str, str] = {}
    for line in stream:
        if line.strip():
            name, _, value = line.decode(errors="replace").rstrip("\r\n").partition(": ")
            fields[name] = value
        else:
            yield fields
            fields = {}


def _json(response: HTTPResponse) -> Any:
    with response:
        return json.load(response)


def _url(target: str) -> str:
    return "/api/v1/targets/" + quote(target, safe="")
