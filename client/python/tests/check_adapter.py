"""Checks that the adapter package carries calls, over real gRPC. Needs no Trimtab server."""

import asyncio
import contextlib
import functools
import json
import logging
import re
import resource
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from email.message import Message
from pathlib import Path
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any
from urllib.error import HTTPError, URLError

import grpc

from trimtab.adapter import BusyError, Entries, Entry, RefusedError, contract, serve
from trimtab.adapter._server import methods, start
from trimtab.adapter._wire import MESSAGE, SERVICE

if TYPE_CHECKING:
    from decimal import Decimal

HERE = Path(__file__).resolve().parent
PROTO = HERE.parents[2] / "proto/src/main/proto/trimtab/adapter/v1/entries.proto"
TYPES = {"Describe": ("DescribeRequest", "Description"), "HandOver": ("HandOverRequest", "Ledger")}
ROLES = Entries("/m:role", key="name", read=list, write=id, delete=id)
ANN = {"name": "ann", "limit": 1}
Status = grpc.StatusCode

# An adapter whose read fails if another one is running.
ALONE = """
import threading, time
from trimtab.adapter import Entries, serve
lock = threading.Lock()
def read():
    assert lock.acquire(blocking=False)
    time.sleep(0.001)
    lock.release()
    return [{}]
serve(Entries("/m:role", "name", read, id, id))
"""


def connect(address: str) -> Any:
    """A channel with a connection of its own."""
    return grpc.aio.insecure_channel(address, [("grpc.use_local_subchannel_pool", 1)])


def send(channel: Any, method: str, timeout: float = 120, metadata: Any = None, **fields: Any) -> Any:
    request, answer = TYPES.get(method, ("Call", "Answer"))
    stub = channel.unary_unary(f"/{SERVICE}/{method}", response_deserializer=MESSAGE[answer].FromString)
    return stub(MESSAGE[request](**fields).SerializeToString(), timeout=timeout, metadata=metadata)


def raising(error: BaseException) -> Callable[..., Any]:
    def function(*_: Any) -> None:
        raise error

    return function


def urllib_error(status: int, after: str | None = None) -> HTTPError:
    headers = Message()
    if after:
        headers["retry-after"] = after
    with HTTPError("http://system/", status, "No", headers, None) as error:
        return error


class ResponseError(OSError):
    """Has the attributes of the errors of requests and httpx."""

    def __init__(self, status: int, **headers: str) -> None:
        super().__init__("No")
        self.response = SimpleNamespace(status_code=status, headers=headers)


class Worker(ThreadPoolExecutor):
    """Shows which calls have arrived."""

    def __init__(self) -> None:
        super().__init__(max_workers=1)
        self.futures: list[Future[Any]] = []

    def submit(self, function: Callable[[], Any]) -> Future[Any]:
        self.futures.append(super().submit(function))
        return self.futures[-1]


class Served(unittest.IsolatedAsyncioTestCase):
    def setUp(self) -> None:
        self.data = Path(self.enterContext(tempfile.TemporaryDirectory())) / "data"

    async def serve(self, *lists: Entries, **changes: Any) -> None:
        asyncio.get_running_loop().set_debug(False)
        self.worker = self.enterContext(Worker())
        service = methods(lists or [replace(ROLES, **changes)], 7, self.data, self.worker)
        server, port = await start(service, "127.0.0.1:0", None)
        self.addAsyncCleanup(server.stop, None)
        self.channel = await self.enterAsyncContext(connect(f"127.0.0.1:{port}"))

    def call(self, method: str, *entries: Entry, **fields: Any) -> Any:
        fields = {"target": "lab", "list": "/m:role", **fields}
        return send(self.channel, method, entries=[json.dumps(one) for one in entries], **fields)

    async def entries(self, method: str, *entries: Entry, **fields: Any) -> list[Entry]:
        answer = await self.call(method, *entries, **fields)
        self.assertEqual(answer.refusal + answer.outage + answer.busy, "")
        return [json.loads(one) for one in answer.entries]

    async def assert_fails(self, call: Any, code: Any, words: str = "") -> None:
        with self.assertRaises(grpc.RpcError) as caught:
            await call
        self.assertEqual(caught.exception.code(), code)
        self.assertIn(words, caught.exception.details())


class CallsTest(Served):
    def test_the_messages_are_those_of_the_proto_file(self) -> None:
        for name, body in re.findall(r"^message (\w+) \{(\}|.*?^\})", PROTO.read_text(), re.MULTILINE | re.DOTALL):
            fields = re.findall(r"^ +(repeated )?(\w+) (\w+) = (\d+);", body, re.MULTILINE)
            kinds = {8: "bool", 9: "string", 13: "uint32"}
            self.assertEqual(
                [
                    (one.is_repeated, kinds.get(one.type) or one.message_type.name, one.name, one.number)
                    for one in MESSAGE[name].DESCRIPTOR.fields
                ],
                [(bool(repeated), kind, field, int(number)) for repeated, kind, field, number in fields],
            )

    async def test_gnmi_is_unimplemented(self) -> None:
        await self.serve()
        await self.assert_fails(self.channel.unary_unary("/gnmi.gNMI/Capabilities")(b""), Status.UNIMPLEMENTED)

    async def test_the_description_offers_what_the_author_has_given(self) -> None:
        full = replace(ROLES, path="/m:role/grant", read_one=id, normalize=id, order=id, restorable=True)
        await self.serve(replace(ROLES, path=f"/Big-{'x' * 40}:role"), replace(full, actions={"lock": max}))
        offers = dict.fromkeys(("restorable", "reads_one", "normalizes", "orders"), True)
        lists = [{"path": f"/Big-{'x' * 40}:role"}, {"path": "/m:role/grant", "actions": ["lock"], **offers}]
        self.assertEqual(
            await send(self.channel, "Describe"),
            MESSAGE["Description"](name="big-" + "x" * 36, interval_seconds=7, lists=lists),
        )

    async def test_a_read_with_a_target_serves_only_that_target(self) -> None:
        await self.serve(read=lambda target: [{"name": target}])
        self.assertTrue((await send(self.channel, "Describe")).per_target)
        self.assertEqual(await self.entries("Read"), [{"name": "lab"}])

    async def test_a_read_drops_none_and_gives_text_for_what_json_lacks(self) -> None:
        entry = {"a": None, "b": date(2027, 1, 2), "c": ({"d": None, "e": float("inf")}, 1.5), "f": [None], "g": False}
        await self.serve(read=lambda: iter([entry]))
        expected = {"b": "2027-01-02", "c": [{"e": "inf"}, 1.5], "f": [None], "g": False}
        self.assertEqual(await self.entries("Read"), [expected])

    async def test_write_delete_and_order_get_their_entries_without_the_own_prefix(self) -> None:
        seen: list[object] = []
        await self.serve(write=seen.append, delete=seen.append, order=seen.append)
        for method in ("Write", "Delete", "Order"):
            await self.entries(method, {"m:name": method, "other:x": 1})
        self.assertEqual(
            seen, [{"name": "Write", "other:x": 1}, {"name": "Delete", "other:x": 1}, [{"name": "Order", "other:x": 1}]]
        )

    async def test_a_read_of_one_gives_the_entry_or_none(self) -> None:
        await self.serve(read_one=lambda keys: {"ann": ANN}.get(keys["name"]))
        self.assertEqual(await self.entries("ReadOne", {"name": "ann"}), [ANN])
        self.assertEqual(await self.entries("ReadOne", {"name": "bob"}), [])

    async def test_each_entry_is_normalized(self) -> None:
        await self.serve(normalize=lambda entry: {"name": entry["name"].lower()})
        self.assertEqual(await self.entries("Normalize", {"name": "B"}, {"name": "A"}), [{"name": "b"}, {"name": "a"}])

    async def test_an_action_gets_what_it_names(self) -> None:
        def echo(entry: Entry, given: Entry, caller: str, parent: Entry, *, parents: Decimal, target: str) -> Entry:
            return {"all": [entry, given, caller, parent, parents, target]}

        await self.serve(actions={"echo": echo, "quiet": lambda entry, given: None})
        answer = await self.call(
            "Act", ANN, action="echo", input='{"n":1}', caller="eve", parents=['{"a":1}', '{"b":2}']
        )
        self.assertEqual(
            json.loads(answer.output)["all"], [ANN, {"n": 1}, "eve", {"b": 2}, [{"a": 1}, {"b": 2}], "lab"]
        )
        self.assertEqual(await self.call("Act", ANN, action="quiet"), MESSAGE["Answer"]())

    async def test_parameters_that_only_have_such_a_name_keep_their_meaning(self) -> None:
        seen: list[object] = []
        await self.serve(
            read=functools.partial(lambda target: [{"name": target}], target="bound"),
            write=lambda target: seen.append(target),
            delete=lambda entry, parent="default": seen.append(parent),
            normalize=dict,
        )
        await self.entries("Write", ANN)
        await self.entries("Delete", ANN)
        self.assertEqual(seen, [ANN, "default"])
        self.assertEqual(await self.entries("Read"), [{"name": "bound"}])
        self.assertEqual(await self.entries("Normalize", ANN), [ANN])
        self.assertFalse((await send(self.channel, "Describe")).per_target)

    async def test_a_call_without_a_function_is_never_an_empty_answer(self) -> None:
        await self.serve()
        self.assertIn("no functions for /m:user", (await self.call("Read", list="/m:user")).outage)
        self.assertIn("no function", (await self.call("ReadOne", ANN)).outage)
        self.assertIn("no function", (await self.call("Write", ANN, ANN)).refusal)
        self.assertIn("no function", (await self.call("Act", ANN, action="lock")).refusal)

    async def test_exceptions_are_sorted(self) -> None:
        command, status = ["psql", "secret"], "the system answers with the HTTP status"
        for error, kind, text, seconds in [
            (RefusedError("is\n  locked"), "refusal", "is locked", 0),
            (RefusedError(), "refusal", "the system gives no reason", 0),
            (RefusedError("\udcff" + "x" * 400), "refusal", "?" + "x" * 299, 0),
            (KeyError("limit"), "refusal", "KeyError: 'limit'", 0),
            (SystemExit(3), "refusal", "SystemExit: 3", 0),
            (subprocess.CalledProcessError(2, command), "refusal", "a command has ended with the exit code 2", 0),
            (subprocess.CalledProcessError(2, command, stderr=b"no role"), "refusal", "no role", 0),
            (urllib_error(400), "refusal", "HTTPError: HTTP Error 400: No", 0),
            (ResponseError(500), "refusal", "ResponseError: No", 0),
            (ConnectionRefusedError("down"), "outage", "ConnectionRefusedError: down", 0),
            (TimeoutError("late"), "outage", "TimeoutError: late", 0),
            (subprocess.TimeoutExpired(command, 1), "outage", "a command has not ended in time", 0),
            (URLError("down"), "outage", "URLError: <urlopen error down>", 0),
            (BusyError(), "busy", "the system is busy", 0),
            (BusyError("full", 2.5), "busy", "full", 3),
            (BusyError("full", -1), "busy", "full", 0),
            (urllib_error(429, "12"), "busy", f"{status} 429", 12),
            (urllib_error(503, "Wed, 21 Oct 2026 07:28:00 GMT"), "busy", f"{status} 503", 0),
            (ResponseError(429, **{"Retry-After": "9" * 30}), "busy", f"{status} 429", 3600),
            (ResponseError(503), "busy", f"{status} 503", 0),
        ]:
            with self.subTest(text):
                await self.serve(read=raising(error), read_one=raising(error), write=raising(error))
                written = MESSAGE["Answer"](**{kind: text}, retry_after_seconds=seconds)
                read = written if kind == "busy" else MESSAGE["Answer"](outage=f"the system cannot be read: {text}")
                self.assertEqual(await self.call("Write", ANN), written)
                self.assertEqual(await self.call("Read"), read)
                self.assertEqual(await self.call("ReadOne", ANN), read)

    async def test_a_read_that_fails_halfway_has_no_entries(self) -> None:
        await self.serve(read=lambda: (ANN if number == 0 else None for number in range(2)))
        answer = await self.call("Read")
        self.assertTrue(answer.outage and not answer.entries)


class QueueTest(Served):
    async def block(self) -> None:
        """Starts a write that lasts until `go` is set."""
        self.go, self.written, started = threading.Event(), list[str](), threading.Event()

        def write(entry: Entry) -> None:
            self.written.append(entry["name"])
            started.set()
            self.go.wait()

        await self.serve(write=write)
        self.addCleanup(self.go.set)
        self.first = self.call("Write", ANN)
        await asyncio.to_thread(started.wait)

    async def await_queue(self, length: int) -> None:
        """Waits until that many calls wait for the worker."""
        deadline = time.monotonic() + 120
        while sum(not (one.running() or one.done()) for one in self.worker.futures) != length:
            self.assertLess(time.monotonic(), deadline)
            await asyncio.sleep(0.01)

    async def test_many_calls_wait_for_one_function_and_describe_does_not(self) -> None:
        await self.block()
        calls = [self.call("Write", ANN) for _ in range(4000)]
        await self.await_queue(4000)

        self.assertEqual((await send(self.channel, "Describe")).name, "m")
        self.assertEqual(len(self.written), 1)
        self.go.set()
        self.assertEqual(await asyncio.gather(*calls), [MESSAGE["Answer"]()] * 4000)
        self.assertEqual(len(self.written), 4001)

    async def test_a_call_whose_caller_has_gone_is_not_started(self) -> None:
        await self.block()
        cancelled = self.call("Write", {"name": "cancelled"})
        await self.await_queue(1)
        cancelled.cancel()
        await self.assert_fails(self.call("Write", {"name": "late"}, timeout=0.2), Status.DEADLINE_EXCEEDED)
        await self.await_queue(0)

        self.go.set()
        await self.entries("Write", {"name": "next"})
        self.assertEqual(self.written, ["ann", "next"])

    async def test_the_next_call_waits_for_a_function_whose_caller_has_gone(self) -> None:
        await self.block()
        self.first.cancel()
        await self.assert_fails(self.call("Write", {"name": "early"}, timeout=0.2), Status.DEADLINE_EXCEEDED)
        self.assertEqual(self.written, ["ann"])


class HandOverTest(Served):
    async def asyncSetUp(self) -> None:
        shutil.copytree(HERE / "data-0.9.0", self.data)
        await self.serve()

    async def test_a_ledger_stays_until_the_server_has_stored_it(self) -> None:
        ledger = await send(self.channel, "HandOver", target="lab")
        self.assertEqual(
            [(one.path, one.sent, one.is_sure, one.original) for one in ledger.records],
            [
                ("/role[name=ann]", '{"name": "ann", "limit": 1}', True, ""),
                ("/role[name=theirs]", '{"name": "theirs", "limit": 2}', True, '{"name": "theirs", "limit": 7}'),
                ("/role[name=bob]", '{"name": "bob", "limit": 3}', False, ""),
                ("/role[name=a\\]b]", "", False, ""),
            ],
        )
        self.assertTrue((await send(self.channel, "Describe")).has_ledgers)

        for _ in range(2):
            self.assertFalse((await send(self.channel, "HandOver", target="lab", is_stored=True)).records)
        self.assertEqual(list(self.data.iterdir()), [])
        self.assertFalse((await send(self.channel, "Describe")).has_ledgers)

    async def test_a_target_without_a_file_has_no_records(self) -> None:
        self.assertFalse((await send(self.channel, "HandOver", target="other")).records)

    async def test_an_unreadable_ledger_is_an_error(self) -> None:
        (self.data / "folder.ledger").mkdir()
        await self.assert_fails(send(self.channel, "HandOver", target="folder"), Status.UNAVAILABLE, "IsADirectory")
        for text in ("", '{"records": {"/a": {', "{}", '{"records": []}', '{"records": {"/a": {}}}'):
            (self.data / "lab.ledger").write_text(text)
            await self.assert_fails(send(self.channel, "HandOver", target="lab"), Status.UNAVAILABLE, "cannot be read")

    async def test_a_name_cannot_leave_the_folder(self) -> None:
        for name in ("", "../data/lab", str(self.data / "lab"), "lab\n"):
            await self.assert_fails(
                send(self.channel, "HandOver", target=name, is_stored=True), Status.INVALID_ARGUMENT
            )
        self.assertTrue((self.data / "lab.ledger").exists())


class CommandLineTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def start(self, *options: str, listen: str = "127.0.0.1:0") -> subprocess.Popen[str]:
        command = [sys.executable, "-c", ALONE, "--data", str(self.folder / "data"), "--listen", listen, *options]
        process = self.enterContext(
            subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        )
        self.addCleanup(process.kill)
        return process

    def address(self, process: subprocess.Popen[str]) -> str:
        line = process.stdout.readline()
        self.assertRegex(line, r"^listening at 127\.0\.0\.1:\d+\n")
        return line.split()[-1]

    def start_with_tls(self, name: str, text: str | None = None) -> tuple[str, bytes, bytes]:
        """The credentials also have the file `name`, by default with the certificate. Returns that, and its key."""
        request = "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=adapter -addext"
        subprocess.run(
            [*request.split(), "subjectAltName=IP:127.0.0.1"], cwd=self.folder, capture_output=True, check=True
        )
        certificate, key = ((self.folder / one).read_bytes() for one in ("tls.crt", "tls.key"))
        (self.folder / name).write_text(text or certificate.decode())
        return self.address(self.start("--credentials", str(self.folder))), certificate, key

    def test_it_serves_until_sigterm_and_creates_no_folder(self) -> None:
        process = self.start()
        with grpc.insecure_channel(self.address(process)) as channel:
            description = send(channel, "Describe")
        process.terminate()
        self.assertEqual((description.interval_seconds, description.has_ledgers), (5, False))
        self.assertEqual((process.wait(), process.stderr.read(), list(self.folder.iterdir())), (0, "", []))

    def test_a_thousand_targets_call_at_once_although_the_process_may_open_few_files(self) -> None:
        async def call_all(address: str) -> list[Any]:
            async with contextlib.AsyncExitStack() as stack:
                channels = [await stack.enter_async_context(connect(address)) for _ in range(1000)]
                return await asyncio.gather(*(send(one, "Read", list="/m:role") for one in channels))

        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, (soft, hard))
        resource.setrlimit(resource.RLIMIT_NOFILE, (256, hard))
        process = self.start()
        resource.setrlimit(resource.RLIMIT_NOFILE, (2048, hard))
        self.assertEqual(asyncio.run(call_all(self.address(process))), [MESSAGE["Answer"](entries=["{}"])] * 1000)

    def test_it_needs_credentials_beyond_the_loopback(self) -> None:
        process = self.start(listen="0.0.0.0:0")
        self.assertEqual(process.wait(), 1)
        self.assertIn("anybody could call the adapter", process.stderr.read())

    def test_a_port_that_is_in_use_stops_the_start(self) -> None:
        process = self.start(listen=self.address(self.start()))
        self.assertEqual(process.wait(), 1)
        self.assertIn("the adapter cannot start", process.stderr.read())

    def test_the_interval_has_bounds(self) -> None:
        for interval in (0, 86_401):
            self.assertRaisesRegex(ValueError, "interval", serve, ROLES, interval=interval)

    def test_each_method_needs_the_token(self) -> None:
        address, certificate, _ = self.start_with_tls("token", "right\n")
        with grpc.secure_channel(address, grpc.ssl_channel_credentials(certificate)) as channel:
            self.assertEqual(send(channel, "Describe", metadata=[("authorization", "Bearer right")]).name, "m")
            for method in ("Describe", "HandOver", "Read", "Write", "Delete", "ReadOne", "Normalize", "Order", "Act"):
                for metadata in (None, [("authorization", "Bearer wrong")]):
                    self.assertRaisesRegex(grpc.RpcError, "UNAUTHENTICATED", send, channel, method, metadata=metadata)

    def test_a_ca_certificate_asks_for_a_client_certificate(self) -> None:
        address, certificate, key = self.start_with_tls("ca.crt")
        with grpc.secure_channel(address, grpc.ssl_channel_credentials(certificate, key, certificate)) as channel:
            self.assertEqual(send(channel, "Describe").name, "m")
        with grpc.secure_channel(address, grpc.ssl_channel_credentials(certificate)) as channel:
            self.assertRaisesRegex(grpc.RpcError, "UNAVAILABLE", send, channel, "Describe")


class ContractTest(unittest.TestCase):
    """The system stores names in lower case, never returns a password, and counts its reads in each entry."""

    def setUp(self) -> None:
        self.roles = {"old": "5"}
        self.reads = 0

    def read(self, parent: Entry) -> list[Entry]:
        self.reads += 1
        return [{"name": name, "limit": limit, "reads": self.reads} for name, limit in self.roles.items()]

    def check(self, secrets: tuple[str, ...] = ("password",), **changes: Any) -> None:
        entries = Entries(
            "/m:cluster/role",
            key="name",
            read=self.read,
            write=lambda entry, target: self.roles.update({entry["name"].lower(): str(entry["limit"])}),
            delete=lambda entry: self.roles.pop(entry["name"]),
            read_one=lambda keys, parent: next((one for one in self.read(parent) if one["name"] == keys["name"]), None),
            normalize=lambda entry: {**entry, "name": entry["name"].lower()},
        )
        contract.check(
            replace(entries, **changes),
            entry={"name": "Ann", "limit": 1, "password": "a"},
            changed={"name": "Ann", "limit": 2, "password": "b"},
            other={"name": "bob", "limit": 3},
            secrets=secrets,
            parent={"id": "main"},
        )

    def test_good_functions_pass_and_leave_nothing(self) -> None:
        self.check()
        self.assertEqual(self.roles, {"old": "5"})

    def test_the_first_broken_rule_is_named(self) -> None:
        def write_all(entry: Entry) -> None:
            self.roles.update({"old": "0", entry["name"].lower(): entry["limit"]})

        for rule, changes in [
            ("`write` must create", {"write": id}),
            ("`write` must create", {"secrets": ()}),
            ("`write` must create", {"normalize": None}),
            ("`write` must change", {"write": lambda one: self.roles.setdefault(one["name"].lower(), one["limit"])}),
            ("`write` fails: no", {"write": raising(RefusedError("no"))}),
            ("`delete` must delete", {"delete": id}),
            ("other entries must stay", {"delete": lambda entry: self.roles.clear()}),
            ("had before must stay", {"write": write_all}),
            ("`read_one` must agree", {"read_one": lambda keys: None}),
            ("`read_one` must give None", {"read_one": lambda keys: keys | {"limit": self.roles.get(keys["name"])}}),
            ("`normalize` must not change", {"normalize": lambda entry: {**entry, "name": entry["name"] + "."}}),
            ("needs its key", {"read": lambda: [{"limit": 1}]}),
            ("already", {"read": lambda: [{"name": "bob"}]}),
        ]:
            with self.subTest(rule), self.assertRaisesRegex(AssertionError, rule):
                self.setUp()
                self.check(**changes)

    def test_it_needs_no_grpc(self) -> None:
        program = "import sys, trimtab.adapter.contract; sys.exit('grpc' in sys.modules)"
        subprocess.run([sys.executable, "-c", program], check=True)


if __name__ == "__main__":
    logging.getLogger("trimtab.adapter").setLevel(logging.CRITICAL)
    if not unittest.main(exit=False).result.wasSuccessful():
        sys.exit(1)
    print("all is well")
