"""The REST API as JSON, for the MCP server and the Ansible collection. The collection links to this file."""

from __future__ import annotations

import json
import re
import ssl
import uuid
from dataclasses import dataclass
from email.message import Message
from http.client import HTTPResponse
from typing import Any
from urllib.parse import quote

from ._nodes import Nodes, RefusedError, Request

ANSWER_MIB_MAX = 256
RETRY_FOR_SECONDS = 10
TIMEOUT_SECONDS = 120
KEYS = re.compile(r"\[([^=\]]*)=((?:\\.|[^\]\\])*)\]", re.DOTALL)
VARIABLES = {name: f"TRIMTAB_{name.upper()}" for name in ("server", "token", "ca_file", "cert_file", "key_file")}
"""The environment variable for each argument of Api."""


class UsageError(Exception):
    """A setting or an argument is wrong. The message is one sentence."""


@dataclass(frozen=True)
class Answer:
    status: int
    headers: Message
    body: Any


class Api:
    """Each call may raise UsageError, RefusedError or NoAnswerError."""

    def __init__(
        self, server: str | None, token: str | None, ca_file: str | None, cert_file: str | None, key_file: str | None
    ) -> None:
        if not server or not token:
            raise UsageError("the server or the token is missing: set TRIMTAB_SERVER and TRIMTAB_TOKEN")
        if not re.fullmatch(r"[!-~]+", token.strip()):
            raise UsageError("the token has spaces or other characters that no token has")
        if "@" in server:
            raise UsageError("the server's URL must not contain a user or a password")
        try:
            tls = ssl.create_default_context(cafile=ca_file or None)
            if cert_file:
                tls.load_cert_chain(cert_file, key_file or None, password="")
            self._nodes = Nodes(server.split(","), token.strip(), tls, RETRY_FOR_SECONDS)
        except OSError as error:
            files = " or ".join(filter(None, (ca_file, cert_file, key_file)))
            raise UsageError(f"cannot read the PEM file {files}: {error.strerror}") from error
        except ValueError as error:
            raise UsageError(str(error)) from error

    def get(self, *steps: str | int, **query: Any) -> Answer:
        """Reads below /api/v1. Query parameters that are None are left out."""
        _check_keys(query.get("path", ""))
        return self._send(Request("GET", _path(*steps), _query(query), timeout=TIMEOUT_SECONDS))

    def transact(self, body: dict[str, Any], wait: int = 0, **query: Any) -> Answer:
        """Sends one transaction. It asks for approval if a rule demands that."""
        for number, operation in enumerate(body["operations"], 1):
            check_path(operation["path"], f"the path of operation {number}")
            if operation["path"] == "/" and operation["operation"] == "delete":
                raise UsageError(
                    f"operation {number} would delete the whole configuration; to do that, replace / with {{}}"
                )
        prefer = f"request-approval, wait={wait}" if wait else "request-approval"
        headers = {} if query.get("dry_run") else {"Idempotency-Key": str(uuid.uuid4()), "Prefer": prefer}
        return self._send(Request("POST", _path("transactions"), _query(query), headers, body, TIMEOUT_SECONDS + wait))

    def call(self, target: str, path: str, arguments: dict[str, Any]) -> Answer:
        """Calls an action, at most once."""
        check_path(path)
        url, headers = _path("targets", target, "actions"), {"Prefer": "request-approval"}
        return self._send(
            Request("POST", url, {"path": path}, headers, arguments, TIMEOUT_SECONDS, is_idempotent=False)
        )

    def import_paths(self, target: str, paths: list[str]) -> Answer:
        """Imports some paths of a target's device."""
        url, query = _path("targets", target, "import"), {"paths": ",".join(paths)}
        return self._send(Request("POST", url, query, {}, None, TIMEOUT_SECONDS, is_idempotent=False))

    def settle_drift(self, how: str, **query: Any) -> Answer:
        """Corrects or adopts the drift of one page of a selector's targets."""
        is_dry_run = bool(query.get("dry_run"))
        headers = {"Prefer": "request-approval"} if how == "adopt" and not is_dry_run else {}
        url = _path("drift", how)
        return self._send(Request("POST", url, _query(query), headers, None, TIMEOUT_SECONDS, is_idempotent=is_dry_run))

    def review(self, problem: dict[str, Any]) -> dict[str, str]:
        """The change request that a refusal names, with its page in the portal. Empty if it names none."""
        request = problem.get("approval")
        return {"request": request, "review": f"{self._nodes.url}/portal/approvals/{request}"} if request else {}

    def _send(self, request: Request) -> Answer:
        try:
            return self._nodes.send(request, _read)
        except RefusedError as refusal:
            if refusal.status == 401:
                raise UsageError(f"{self._nodes.url} does not accept the token: {refusal}") from refusal
            if "type" not in refusal.problem:
                raise self._not_trimtab(f"status {refusal.status}") from refusal
            raise
        except (json.JSONDecodeError, UnicodeDecodeError) as error:
            raise self._not_trimtab("no JSON") from error

    def _not_trimtab(self, symptom: str) -> UsageError:
        return UsageError(f"the answer of {self._nodes.url} is not from Trimtab's API ({symptom}), so check the URL")


def _read(response: HTTPResponse) -> Answer:
    with response:
        body = response.read(ANSWER_MIB_MAX << 20)
        if response.read(1):
            raise UsageError(f"the answer has more than {ANSWER_MIB_MAX} MiB, so ask for less")
        if response.length:
            raise ConnectionError("the answer broke off")
        return Answer(response.status, response.headers, json.loads(body))


def check_path(path: str, name: str = "the path") -> None:
    """Refuses what an empty variable would widen."""
    if path != "/" and (not path.startswith("/") or path.rstrip().endswith("/")):
        raise UsageError(f"{name} must begin with / and not end with it; is a variable empty?")
    _check_keys(path)


def _check_keys(path: str) -> None:
    """Refuses keys that the server takes, but that would name another entry than the intended one."""
    for name, value in KEYS.findall(path):
        if not value:
            raise UsageError(f"the key {name} has no value; is a variable empty?")
        if re.fullmatch(r"""(['"]).*\1""", value):  # as in XPath
            raise UsageError("write the keys of a path without quotes, as in /site[site-id=berlin]")


def _path(*steps: str | int) -> str:
    if "" in steps:
        raise UsageError("the target is empty")
    return "/api/v1/" + "/".join(quote(str(step), safe="") for step in steps)


def _query(query: dict[str, Any]) -> dict[str, str]:
    return {
        name.replace("_", "-"): value if isinstance(value, str) else json.dumps(value)
        for name, value in query.items()
        if value is not None
    }
