"""The boot gate: serves an installer only after Trimtab has used up the machine's request.

It stores nothing. Whatever fails, Nginx tells the machine to boot from its disk.
"""

import argparse
import hashlib
import json
import re
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Lock, Semaphore
from time import monotonic
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen

TIMEOUT_SECONDS = 20
ONIE_WAIT_SECONDS = 2
ONIE_KEEP_SECONDS = 300
ANSWER_BYTES_MAX = 65536
FAILURE_CHARS_MAX = 200
CALLS = Semaphore(16)  # Trimtab refuses too many actions at once
WORD = "([a-z0-9-]{1,64})"
REPORT = re.compile(r"^( +(?:url:|-) )http://trimtab\.invalid/report$", re.MULTILINE)


class RefusedError(Exception):
    """Trimtab has said no, or the files have no such machine."""


FAILURES = (RefusedError, OSError, HTTPException, ValueError, KeyError)


@dataclass(frozen=True)
class Machine:
    """What installs a machine: an image, or a script with its user data."""

    name: str
    image: str = ""
    script: str = ""
    user_data: str = ""

    def fingerprint(self) -> str:
        return hashlib.sha256((self.image + self.script + self.user_data).encode()).hexdigest()


@dataclass(frozen=True)
class Site:
    """A site's generated files, and its actions at Trimtab."""

    url: str
    target: str
    name: str
    files: Path
    token_file: Path

    def find(self, boot: str, mac: str) -> Machine:
        for line in (self.files / "machines").read_text("utf-8").splitlines():
            name, kind, macs, *image = line.split()
            if kind == boot and mac in macs.split(","):
                return Machine(name, image[0]) if image else self.autoinstall(name)
        raise RefusedError(f"no machine boots by {boot} from {mac}")

    def autoinstall(self, name: str) -> Machine:
        script, user_data = ((self.files / f"{name}.{kind}").read_text("utf-8") for kind in ("ipxe", "user-data"))
        return Machine(name, script=script, user_data=user_data)

    def claim(self, boot: str, mac: str) -> tuple[Machine, str]:
        """Uses up the request of the machine with this port, and returns the machine and its token."""
        machine = self.find(boot, mac)
        output = self.call(machine.name, "claim", {"mac-address": mac, "fingerprint": machine.fingerprint()})
        return machine, output["token"]

    def call(self, machine: str, action: str, body: dict[str, str]) -> dict[str, str]:
        path = quote(f"/site[name={self.name}]/device[name={machine}]/installation/{action}")
        return self.send(f"actions?path={path}", json.dumps(body).encode(), TIMEOUT_SECONDS)

    def require_installing(self, machine: str) -> None:
        path = quote(f"/site[name={self.name}]/device[name={machine}]/installation")
        if self.send(f"data?content=state&path={path}", None, ONIE_WAIT_SECONDS).get("status") != "installing":
            raise RefusedError(f"the installation of {machine} has ended")

    def send(self, resource: str, body: bytes | None, timeout: int) -> dict[str, str]:
        request = Request(
            f"{self.url.rstrip('/')}/api/v1/targets/{self.target}/{resource}",
            body,
            {"Content-Type": "application/json", "Accept": "application/json"},
        )
        request.add_unredirected_header("Authorization", f"Bearer {self.token_file.read_text().strip()}")
        try:
            with CALLS, urlopen(request, timeout=timeout) as answer:
                return dict(json.loads(answer.read(ANSWER_BYTES_MAX)))
        except HTTPError as error:
            if error.code >= 500:
                raise
            raise RefusedError(f"{error.code} {error.read(ANSWER_BYTES_MAX).decode()}") from error


class OnieClaims:
    """ONIE hangs up after three silent seconds. So a late answer is kept for its next try.

    The answer is given once, and only if the installation has not been cancelled meanwhile.
    """

    def __init__(self, site: Site) -> None:
        self.site = site
        self.threads = ThreadPoolExecutor(16)
        self.lock = Lock()
        self.open: dict[str, tuple[Future[tuple[Machine, str]], float]] = {}

    def claim(self, mac: str) -> Machine:
        name = self.site.find("onie", mac).name
        with self.lock:
            is_kept = name in self.open and self.open[name][1] >= monotonic()
            if not is_kept:
                self.open[name] = self.threads.submit(self.site.claim, "onie", mac), monotonic() + ONIE_KEEP_SECONDS
            pending = self.open[name]
        if not wait([pending[0]], 0 if is_kept else ONIE_WAIT_SECONDS).done:
            raise TimeoutError(f"{name} gets Trimtab's answer at its next try")
        try:
            if is_kept and not pending[0].exception():
                self.site.require_installing(name)
        except RefusedError:
            self.take(name, pending)
            raise
        if not self.take(name, pending):
            raise RefusedError(f"another request of {name} has got the answer")
        return pending[0].result()[0]

    def take(self, name: str, pending: object) -> bool:
        with self.lock:
            return self.open.get(name) is pending and bool(self.open.pop(name))


class Gate(BaseHTTPRequestHandler):
    """One request from Nginx. Neither HEAD nor a browser uses up an installation."""

    timeout = TIMEOUT_SECONDS
    server: "Server"

    def do_GET(self) -> None:
        self.route({f"ipxe/{WORD}": self.ipxe, "onie": self.onie, f"seed/{WORD}/{WORD}/{WORD}/{WORD}": self.seed})

    def do_POST(self) -> None:
        self.route({f"report/{WORD}/{WORD}": self.report, f"report/{WORD}/{WORD}/failure": self.failure})

    def route(self, routes: dict[str, Callable[..., None]]) -> None:
        try:
            for pattern, handler in routes.items():
                if match := re.fullmatch(f"/trimtab/{pattern}", self.path):
                    handler(*match.groups())
                    return
            self.answer(404)
        except FAILURES as error:
            self.log_message("%r", error)
            self.answer(403 if isinstance(error, RefusedError) else 503)

    def ipxe(self, mac: str) -> None:
        if not self.headers.get("User-Agent", "").startswith("iPXE/"):
            raise RefusedError("the client is not iPXE")
        machine, token = self.server.site.claim("ipxe", mac.replace("-", ":"))
        if machine.image:
            script = f"set trimtab-report {self.url('report', machine.name, token)}\nchain {machine.image}\n"
        else:
            seed = self.url("seed", machine.name, machine.fingerprint(), token)
            script = f"set trimtab-seed {seed}/\n{machine.script}"
        self.answer(200, f"#!ipxe\n{script}")

    def onie(self) -> None:
        if self.headers.get("ONIE-OPERATION") != "os-install":
            raise RefusedError("the client is not ONIE in its install mode")
        machine = self.server.onie.claim(self.headers.get("ONIE-ETH-ADDR", "").lower().replace("-", ":"))
        self.answer(302, location=machine.image)

    def seed(self, name: str, fingerprint: str, token: str, file: str) -> None:
        """The files of cloud-init's NoCloud source. The only token in them is the one that the client has sent."""
        machine = self.server.site.autoinstall(name)
        if machine.fingerprint() != fingerprint:
            raise RefusedError(f"the files of {name} have changed since its boot")
        files = {
            "user-data": REPORT.sub(lambda line: line[1] + self.url("report", name, token), machine.user_data),
            "meta-data": f"instance-id: trimtab-{name}\n",
            "vendor-data": "",
        }
        self.answer(200 if file in files else 404, files.get(file, ""))

    def report(self, name: str, token: str) -> None:
        self.server.site.call(name, "report", {"token": token})
        self.answer(200)

    def failure(self, name: str, token: str) -> None:
        why = re.sub("[^ -~]", "?", self.headers.get("Trimtab-Failure", ""))[:FAILURE_CHARS_MAX]
        self.server.site.call(name, "report", {"token": token, "failure": why or "It gave no reason."})
        self.answer(200)

    def url(self, *parts: str) -> str:
        return f"http://{self.headers['Host']}/trimtab/{'/'.join(parts)}"

    def answer(self, status: int, text: str = "", location: str = "") -> None:
        body = text.encode()
        self.send_response_only(status)  # send_response would log the path, with its token
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-store")
        if location:
            self.send_header("Location", location)
        self.end_headers()
        self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 256  # a whole rack boots at once

    def __init__(self, port: int, site: Site) -> None:
        super().__init__(("127.0.0.1", port), Gate)
        self.site = site
        self.onie = OnieClaims(site)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("--port", "--url", "--target", "--site", "--files", "--token-file"):
        parser.add_argument(option, required=True)
    given = parser.parse_args()
    site = Site(given.url, given.target, given.site, Path(given.files), Path(given.token_file))
    Server(int(given.port), site).serve_forever()


if __name__ == "__main__":
    main()
