"""The gRPC server, with TLS, the check of its callers, and the queue in front of the author's functions."""

# mypy: disable-error-code="import-untyped, import-not-found"

import asyncio
import functools
import hmac
import ipaddress
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import Executor
from pathlib import Path
from typing import Any

import grpc

from trimtab.adapter._calls import METHODS, carry, describe
from trimtab.adapter._entries import Entries
from trimtab.adapter._ledger import hand_over, has_ledgers
from trimtab.adapter._wire import MESSAGE, SERVICE

type Method = Callable[[Any, Any], Awaitable[dict[str, Any]]]

UNLIMITED = 2**31 - 1
OPTIONS = [
    ("grpc.max_receive_message_length", 64 << 20),
    ("grpc.so_reuseport", 0),
    ("grpc.keepalive_permit_without_calls", 1),
    ("grpc.http2.max_ping_strikes", 0),
    # By default, gRPC rejects calls while more than 1,000 wait for Python, and after they have waited for 30 seconds.
    ("grpc.server.max_pending_requests", UNLIMITED),
    ("grpc.server.max_pending_requests_hard_limit", UNLIMITED),
    ("grpc.server_max_unrequested_time_in_server", 3600),
]


def methods(
    lists: Sequence[Entries], interval: int, data: Path, worker: Executor
) -> dict[str, tuple[Method, str, str]]:
    """Each method of the service, with the names of its request and its answer. `worker` runs the functions."""
    description = describe(lists, interval)

    async def describing(request: Any, context: Any) -> dict[str, Any]:
        return {**description, "has_ledgers": has_ledgers(data)}

    async def handing_over(request: Any, context: Any) -> dict[str, Any]:
        return {"records": hand_over(data, request.target, request.is_stored)}

    async def calling(method: str, call: Any, context: Any) -> dict[str, Any]:
        def unless_late() -> dict[str, Any]:
            is_late = context.time_remaining() == 0
            return {"outage": "the call has waited too long"} if is_late else carry(lists, method, call)

        # When a caller goes, gRPC cancels this task. That takes the call out of the worker's queue.
        return await asyncio.wrap_future(worker.submit(unless_late))

    return {
        "Describe": (describing, "DescribeRequest", "Description"),
        "HandOver": (handing_over, "HandOverRequest", "Ledger"),
        **{name: (functools.partial(calling, name), "Call", "Answer") for name in METHODS},
    }


async def start(service: dict[str, tuple[Method, str, str]], listen: str, credentials: Path | None) -> tuple[Any, int]:
    """Returns the running server and its port."""

    def read(name: str) -> bytes | None:
        return (credentials / name).read_bytes() if credentials and (credentials / name).exists() else None

    authorities, needs_token = read("ca.crt"), read("token") is not None
    if authorities is None and not needs_token and not is_loopback(listen.rpartition(":")[0]):
        raise ValueError(f"anybody could call the adapter at {listen}; give --credentials with a ca.crt or a token")

    def is_admitted(context: Any) -> bool:
        token = (read("token") or b"").strip()
        shown = str(dict(context.invocation_metadata()).get("authorization", "")).encode()
        return bool(token) and hmac.compare_digest(shown, b"Bearer " + token)

    def handler(method: Method, request_name: str, answer_name: str) -> Any:
        async def answer(request: Any, context: Any) -> Any:
            if needs_token and not is_admitted(context):
                await context.abort(grpc.StatusCode.UNAUTHENTICATED, "the adapter wants its token")
            try:
                return MESSAGE[answer_name](**await method(request, context)).SerializeToString()
            except OSError as error:
                await context.abort(grpc.StatusCode.UNAVAILABLE, str(error))
            except ValueError as error:
                await context.abort(grpc.StatusCode.INVALID_ARGUMENT, str(error))

        return grpc.unary_unary_rpc_method_handler(answer, MESSAGE[request_name].FromString)

    handlers = {name: handler(*method) for name, method in service.items()}
    server = grpc.aio.server(handlers=[grpc.method_handlers_generic_handler(SERVICE, handlers)], options=OPTIONS)
    if credentials is None:
        port = server.add_insecure_port(listen)
    else:
        pair = ((credentials / "tls.key").read_bytes(), (credentials / "tls.crt").read_bytes())
        port = server.add_secure_port(listen, grpc.ssl_server_credentials([pair], authorities, authorities is not None))
    await server.start()
    return server, port


def is_loopback(host: str) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return False
