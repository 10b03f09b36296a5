"""HTTP to the nodes of one server or cluster."""

from __future__ import annotations

import json
import ssl
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any, TypeVar
from urllib.parse import quote, urlencode, urlsplit

CONNECT_SECONDS = 5
RETRY_SECONDS = 0.2
UNDECIDED = (503, 504)

T = TypeVar("T")


class NoAnswerError(Exception):
    """No node has answered in time. A change may have been made."""


class RefusedError(Exception):
    """The server has refused a request; `problem` is its answer (RFC 9457)."""

    def __init__(self, status: int, problem: dict[str, Any]) -> None:
        super().__init__(problem.get("detail", f"the server answers {status}"))
        self.status = status
        self.problem = problem


@dataclass(frozen=True)
class Request:
    """It must be safe to repeat: a read, or a change with an idempotency key."""

    method: str
    path: str
    query: dict[str, str] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    body: Any = None
    timeout: float = 60


class Nodes:
    """Sends each request to the node that answered last, and to the next one when that fails. Follows no redirect."""

    def __init__(self, urls: Sequence[str], token: str, tls: ssl.SSLContext | None, patience: float) -> None:
        self._nodes = [urlsplit(url.strip()) for url in urls]
        if not self._nodes or any(node.scheme not in ("http", "https") or not node.hostname for node in self._nodes):
            raise ValueError(f"servers are URLs such as https://trimtab.example.org, not {list(urls)}")
        self._token = token
        self._tls = tls
        self._patience = patience
        self._current = 0

    def send(self, request: Request, read: Callable[[HTTPResponse], T]) -> T:
        """Returns what `read` makes of the answer, which it has to close."""
        deadline = time.monotonic() + self._patience
        while True:
            for _ in self._nodes:
                try:
                    return read(self._open(request))
                except RefusedError as refusal:
                    if refusal.status not in UNDECIDED:
                        raise
                    failure: Exception = refusal
                except (OSError, HTTPException) as error:
                    failure = error
                self._current = (self._current + 1) % len(self._nodes)
            if time.monotonic() >= deadline:
                raise NoAnswerError(f"no node answers: {failure}") from failure
            time.sleep(RETRY_SECONDS)

    def _open(self, request: Request) -> HTTPResponse:
        node = self._nodes[self._current]
        connection = (
            HTTPSConnection(node.netloc, timeout=CONNECT_SECONDS, context=self._tls)
            if node.scheme == "https"
            else HTTPConnection(node.netloc, timeout=CONNECT_SECONDS)
        )
        url = node.path.rstrip("/") + request.path + "?" + urlencode(request.query, quote_via=quote)
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json", "Connection": "close"}
        body = None if request.body is None else json.dumps(request.body).encode()
        try:
            connection.connect()
            connection.sock.settimeout(request.timeout)
            connection.request(request.method, url, body, headers | request.headers)
            response = connection.getresponse()
        except (OSError, HTTPException):
            connection.close()
            raise
        if response.status < 300:
            return response
        with response:
            is_problem = "json" in response.headers.get("Content-Type", "")
            raise RefusedError(response.status, json.load(response) if is_problem else {})
