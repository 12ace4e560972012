#!/usr/bin/env python3
"""Measures transfers by amount from one account, by token and by command, with one client and with several.

One authority with a portal listens on 127.0.0.1. Any refusal ends the run. With --against, another build has a
network of its own, and the two take turns at single transfers, so that both meet the same load of the machine.
"""

import argparse
import concurrent.futures
import contextlib
import copy
import json
import os
import statistics
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True

from bench_memory import ROOT, Site  # noqa: E402

OWNER = "--key developer.key --account A2"


@contextlib.contextmanager
def stocked(program: str, port: int) -> Iterator[Site]:
    """A site whose developer holds one lot of 9,500 kWh."""
    with tempfile.TemporaryDirectory() as folder:
        site = Site(os.path.abspath(program), folder, port)
        try:
            site.prepare()
            site.ask("/v1/acting/A2/readings", "device,start,end,wh\nroof,2022-01-01,2022-02-01,9500000\n", "text/csv")
            yield site
        finally:
            site.stop()


def by_token(site: Site) -> None:
    client = copy.copy(site)
    # The count of requests is the Idempotency-Key.
    client.requests = uuid.uuid4().int
    client.transfer()


def by_command(site: Site) -> None:
    site.drec(f"transfer 1kWh --to A3 {OWNER}")


def seconds(transfer: Callable[[Site], None], site: Site, count: int = 1, clients: int = 1) -> float:
    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(clients) as pool:
        list(pool.map(transfer, [site] * count))
    return time.monotonic() - began


def lots(site: Site, account: str) -> list[int]:
    """The kWh of each of an account's lots."""
    sizes: list[int] = []
    query = f"/v1/lots?owner={account}&limit=200"
    page = json.loads(site.ask(query))
    while True:
        sizes += [lot["kilowattHours"] for lot in page["items"]]
        if not page.get("next"):
            return sizes
        page = json.loads(site.ask(f"{query}&cursor={page['next']}"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--transfers", type=int, default=200, help="for each figure")
    parser.add_argument("--clients", type=int, default=8)
    parser.add_argument("--against", help="another build, for the time of a single transfer")
    parser.add_argument("--port", type=int, default=18400, help="the first of twenty ports")
    options = parser.parse_args()
    ways = {"token": by_token, "command": by_command}
    with stocked(os.environ.get("DREC", str(ROOT / ".build/release/drec")), options.port) as site:
        if options.against:
            with stocked(options.against, options.port + 10) as other:
                for name, transfer in ways.items():
                    pairs = [(seconds(transfer, site), seconds(transfer, other)) for _ in range(options.transfers)]
                    own, others = (1_000 * statistics.median(times) for times in zip(*pairs, strict=True))
                    print(f"{name:8} one transfer {own:.1f} ms, against {others:.1f} ms: {own / others:.2f} times")
            return
        for name, transfer in ways.items():
            one, several = (
                options.transfers / seconds(transfer, site, options.transfers, clients)
                for clients in (1, options.clients)
            )
            print(
                f"{name:8} 1 client {one:.1f}/s, {options.clients} clients {several:.1f}/s: {several / one:.2f} times;"
                f" the sender is left with {len(lots(site, 'A2'))} lots",
                flush=True,
            )
        arrived = sum(lots(site, "A3"))
        if arrived != 2 * len(ways) * options.transfers:
            raise SystemExit(f"{arrived} kWh have arrived")


if __name__ == "__main__":
    main()
