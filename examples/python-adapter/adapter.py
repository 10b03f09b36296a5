"""An adapter for the model motd: a gNMI server that keeps one file for each message in a folder.

Usage: adapter.py PORT FOLDER
"""

# gRPC and its generated stubs have no type annotations.
# mypy: disable-error-code="import-untyped, import-not-found"

import json
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
from pygnmi.spec.v080 import gnmi_pb2 as gnmi
from pygnmi.spec.v080 import gnmi_pb2_grpc

Messages = dict[str, str]


class RefusedError(Exception):
    """The system will never take this. Users see the text."""


class Motd:
    """The system behind the adapter. It has no state but the files, so every Get shows drift."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def read(self) -> Messages:
        return {file.stem: file.read_bytes().decode(errors="replace") for file in self.folder.glob("*.motd")}

    def write(self, messages: Messages) -> None:
        before = self.read()
        for name in messages.keys() - before.keys():
            if not re.fullmatch(r"[\w-]+", name, re.ASCII):
                raise RefusedError(f"'{name}' cannot be the name of a file")
        for name, text in messages.items():
            if before.get(name) != text:
                draft = self.folder / f"{name}.new"
                draft.write_bytes(text.encode())
                draft.replace(self.folder / f"{name}.motd")
        for name in before.keys() - messages.keys():
            (self.folder / f"{name}.motd").unlink()


def named(prefix: Any, path: Any) -> str | None:
    """The message that a path is in; None for the root and the whole list."""
    elements = [*prefix.elem, *path.elem]
    return str(elements[0].key["name"]) if elements and "name" in elements[0].key else None


def plain(members: dict[str, Any]) -> dict[str, Any]:
    """RFC 7951 puts the module before the outermost names."""
    return {name.removeprefix("motd:"): value for name, value in members.items()}


def written(name: str | None, value: Any) -> Messages:
    """The messages in a value for the root, the list, a message or its text."""
    data = json.loads(value.json_ietf_val)
    if name is not None:
        return {name: data if isinstance(data, str) else plain(data)["text"]}
    entries = data if isinstance(data, list) else plain(data).get("message", [])
    return {entry["name"]: entry["text"] for entry in map(plain, entries)}


def remove(messages: Messages, name: str | None) -> None:
    if name is None:
        messages.clear()
    else:
        messages.pop(name, None)


class Adapter(gnmi_pb2_grpc.gNMIServicer):  # type: ignore[misc]
    """Set succeeds only when the system has everything. Get answers what the system has now."""

    def __init__(self, system: Motd) -> None:
        self.system = system

    def Set(self, request: Any, context: Any) -> Any:
        try:
            messages = self.system.read()
            for path in [*request.delete, *(update.path for update in request.replace)]:
                remove(messages, named(request.prefix, path))
            for update in [*request.replace, *request.update]:
                messages.update(written(named(request.prefix, update.path), update.val))
            self.system.write(messages)
        except RefusedError as error:
            context.abort(grpc.StatusCode.INVALID_ARGUMENT, str(error))
        except OSError as error:
            context.abort(grpc.StatusCode.UNAVAILABLE, str(error))  # the server retries
        return gnmi.SetResponse(prefix=request.prefix)

    def Get(self, request: Any, context: Any) -> Any:
        entries = [{"name": name, "text": text} for name, text in sorted(self.system.read().items())]
        value = gnmi.TypedValue(json_ietf_val=json.dumps({"motd:message": entries}).encode())
        update = gnmi.Update(path=gnmi.Path(), val=value)
        return gnmi.GetResponse(notification=[gnmi.Notification(update=[update])])


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    folder = Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    server = grpc.server(ThreadPoolExecutor(max_workers=1))  # one request at a time
    gnmi_pb2_grpc.add_gNMIServicer_to_server(Adapter(Motd(folder)), server)
    port = server.add_insecure_port(f"127.0.0.1:{sys.argv[1]}")
    server.start()
    print(f"listening at 127.0.0.1:{port}", flush=True)
    server.wait_for_termination()


if __name__ == "__main__":
    main()
