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
    """No node has answered in time. If the request `was_sent`, a change may have been made."""

    def __init__(self, *args: object, was_sent: bool = True) -> None:
        super().__init__(*args)
        self.was_sent = was_sent


class RefusedError(Exception):
    """The server has refused a request; `problem` is its answer (RFC 9457)."""

    def __init__(self, status: int, problem: dict[str, Any]) -> None:
        super().__init__(problem.get("detail", f"the server answers {status}"))
        self.status = status
        self.problem = problem


@dataclass(frozen=True)
class Request:
    """An idempotent request is repeated after a failure. It is a read, or a change with an idempotency key."""

    method: str
    path: str
    query: dict[str, str] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    body: Any = None
    timeout: float = 60
    is_idempotent: bool = True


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

    @property
    def url(self) -> str:
        """The node that answered last."""
        return self._nodes[self._current].geturl().rstrip("/")

    def send(self, request: Request, read: Callable[[HTTPResponse], T]) -> T:
        """Returns what `read` makes of the answer, which it has to close."""
        deadline = time.monotonic() + self._patience
        was_sent = False
        while True:
            failures: dict[str, Exception] = {}
            for _node in self._nodes:
                try:
                    connection = self._connect()
                    was_sent = True
                    return read(self._open(connection, request))
                except RefusedError as refusal:
                    if refusal.status not in UNDECIDED or not request.is_idempotent:
                        raise
                    failures[self.url] = refusal
                except (OSError, HTTPException) as error:
                    failures[self.url] = error
                if was_sent and not request.is_idempotent:
                    deadline = 0
                    break
                self._current = (self._current + 1) % len(self._nodes)
            if time.monotonic() >= deadline:
                causes = "; ".join(f"{url}: {_cause(failure)}" for url, failure in failures.items())
                raise NoAnswerError(f"no node answers: {causes}", was_sent=was_sent) from failures.popitem()[1]
            time.sleep(RETRY_SECONDS)

    def _connect(self) -> HTTPConnection:
        node = self._nodes[self._current]
        connection = (
            HTTPSConnection(node.netloc, timeout=CONNECT_SECONDS, context=self._tls)
            if node.scheme == "https"
            else HTTPConnection(node.netloc, timeout=CONNECT_SECONDS)
        )
        connection.connect()
        return connection

    def _open(self, connection: HTTPConnection, request: Request) -> HTTPResponse:
        node = self._nodes[self._current]
        url = node.path.rstrip("/") + request.path + "?" + urlencode(request.query, quote_via=quote)
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json", "Connection": "close"}
        body = None if request.body is None else json.dumps(request.body).encode()
        try:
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


def _cause(failure: Exception) -> str:
    if isinstance(failure, ssl.SSLCertVerificationError):
        return f"its certificate is not trusted ({failure.verify_message}), so check the URL and TRIMTAB_CA_FILE"
    if isinstance(failure, ssl.SSLError):
        return f"TLS fails ({failure.reason}), so check the URL's scheme and port, and any client certificate"
    if isinstance(failure, HTTPException):
        return "it gives no valid HTTP answer, so check the URL's scheme and port"
    return str(getattr(failure, "strerror", None) or failure)
