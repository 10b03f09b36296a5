"""The command line of an adapter."""

import argparse
import asyncio
import contextlib
import logging
import math
import resource
import signal
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from trimtab.adapter._entries import Entries

INTERVAL_MAX = 86_400
FILES_MAX = 10_240


def serve(first: Entries, *more: Entries, interval: float = 5, arguments: Sequence[str] | None = None) -> None:
    """Serves the adapter until SIGTERM or Ctrl-C. Name a list before the lists that are inside it, or refer to it.

    interval: the seconds between two reads of the whole system, from 1 to 86,400.
    arguments: the options --listen, --data and --credentials; by default those of the command line.
    """
    if not 1 <= interval <= INTERVAL_MAX:
        raise ValueError(f"the interval must be from 1 to {INTERVAL_MAX} seconds, not {interval}")
    parser = argparse.ArgumentParser(description=f"The adapter for the model {first.module}.")
    parser.add_argument("--listen", default="127.0.0.1:9400", metavar="HOST:PORT", help="default: %(default)s")
    parser.add_argument(
        "--data", type=Path, default="data", metavar="DIR", help="where release 0.9.0 kept its ledgers; default: data"
    )
    parser.add_argument(
        "--credentials", type=Path, metavar="DIR", help="a folder with tls.crt and tls.key, and with ca.crt or token"
    )
    options = parser.parse_args(arguments)
    logging.basicConfig(format="%(asctime)s %(levelname)s %(message)s")
    # Each target keeps a connection, and a process may often open only 256 or 1,024 files.
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with contextlib.suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, min(hard, FILES_MAX)), hard))
    asyncio.run(_run([first, *more], math.ceil(interval), options))


async def _run(lists: Sequence[Entries], interval: int, options: argparse.Namespace) -> None:
    try:
        from trimtab.adapter._server import methods, start
    except ImportError as error:
        sys.exit(f"an adapter needs gRPC, which the extra trimtab[adapter] installs: {error}")
    with ThreadPoolExecutor(max_workers=1) as worker:
        service = methods(lists, interval, options.data, worker)
        try:
            server, port = await start(service, options.listen, options.credentials)
        except (OSError, ValueError, RuntimeError) as error:
            sys.exit(f"the adapter cannot start: {error}")
        stop = asyncio.Event()
        for number in (signal.SIGTERM, signal.SIGINT):
            asyncio.get_running_loop().add_signal_handler(number, stop.set)
        print(f"listening at {options.listen.rpartition(':')[0]}:{port}", flush=True)
        await stop.wait()
        await server.stop(None)
        worker.shutdown(cancel_futures=True)  # waits for the function that is running
