"""Adds traffic classes, as a client that retries, until its input ends. Then checks that none is lost.

writer.py URL CA-FILE PREFIX, with the token in TRIMTAB_TOKEN. Prints why attempts fail, and the longest pause.
"""

import http.client
import json
import os
import select
import ssl
import sys
import time
import urllib.parse

CLASSES = "/aether/v2.1.x/acme/traffic-class"
ATTEMPT_SECONDS = 30
RETRY_SECONDS = 180


def send(connection: http.client.HTTPSConnection, method: str, path: str, body: str | None = None) -> bytes:
    headers = {"Authorization": "Bearer " + os.environ["TRIMTAB_TOKEN"], "Content-Type": "application/json"}
    deadline = time.monotonic() + RETRY_SECONDS
    shown = ""
    while time.monotonic() < deadline:
        began = time.monotonic()
        try:
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            content = answer.read()
            if answer.status < 300:
                return content
            if answer.status not in (429, 503, 504):
                sys.exit(f"{method} {path} is refused with {answer.status}: {content.decode()}")
            problem = str(answer.status)
        except (OSError, http.client.HTTPException) as error:
            problem = repr(error)
        if problem != shown:
            print(f"{time.strftime('%T')} failed after {time.monotonic() - began:.2f} s: {problem}", flush=True)
        shown = problem
        connection.close()
        time.sleep(0.05)
    sys.exit(f"{method} {path} has failed for {RETRY_SECONDS} s")


def main(url: str, authorities: str, prefix: str) -> None:
    context = ssl.create_default_context(cafile=authorities)
    connection = http.client.HTTPSConnection(
        urllib.parse.urlsplit(url).netloc, timeout=ATTEMPT_SECONDS, context=context
    )
    written: list[str] = []
    longest = 0.0
    while not written or not select.select([sys.stdin], [], [], 0.1)[0]:
        began = time.monotonic()
        name = f"{prefix}-{len(written)}"
        send(connection, "PUT", f"{CLASSES}/{name}", json.dumps({"traffic-class-id": name}))
        if written:
            longest = max(longest, time.monotonic() - began)
        else:
            print("writing", flush=True)
        written.append(name)
    stored = send(connection, "GET", "/aether/v2.1.x/acme").decode()
    if lost := [name for name in written if f'"{name}"' not in stored]:
        sys.exit(f"acknowledged and lost: {lost}")
    print(f"{len(written)} writes, none lost; the longest took {longest:.2f} s")


if __name__ == "__main__":
    main(*sys.argv[1:])
