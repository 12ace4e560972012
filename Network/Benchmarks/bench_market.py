#!/usr/bin/env python3
"""Compares a market of 10,000 project pages with one of 10.

    Network/Benchmarks/bench_market.py --drec .build/release/drec

Each market has an authority of its own, and the two are asked in turn. Every page has one device with issued D-RECs,
and every seller up to 100 pages. Standard library only.
"""

import argparse
import concurrent.futures
import json
import os
import pathlib
import statistics
import sys
import time
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "Tests" / "EndToEnd"))

PAGES_PER_SELLER = 100
PLACES = ("-1.2,36.8,KEN", "0.3,32.6,UGA", "21.1,79.1,IND")
OFF_TAKERS = ("School", "Health Facility", "School", "Residential")
PATHS = (
    "/my/market",
    "/my/market?region=eastAfrica&offTaker=school,healthFacility",
    "/my/market?q=village",
    "/my/market?q=nowhere",
    "/my/market?order=price",
    "/pages",
    "/v1/market?limit=10",
)


def add_seller(site: Any, numbers: range) -> None:
    """Registers an account with a device, a reading and a page for each number."""
    _, seller = site.register("developer")
    devices = "externalId,latitude,longitude,countryCode,capacity,commissioningDate,offTaker\n" + "".join(
        f"roof-{number},{PLACES[number % 3]},{20 + number / 1000:.3f},2021-01-01,{OFF_TAKERS[number % 4]}\n"
        for number in numbers
    )
    rows = site.rows("device", "import", site.write("devices.csv", devices), "--accept-doubts", *seller)["registered"]
    readings = "".join(f"roof-{number},2025-03-01,2025-04-01,{900_000 + 97 * number}\n" for number in numbers)
    site.drec("readings", "submit", site.write("readings.csv", "device,start,end,wh\n" + readings), *seller)

    def publish(number: int, row: dict[str, str]) -> None:
        words = ["--name", f"Village {number}", "--story", f"Light and water for {number} homes. " * 20]
        terms = ["--price", str(15 + number % 20), "--currency", "EUR", "--goals", "4,7", "--consent", "yes"]
        site.drec("project", "publish", "--devices", row["device"], *words, *terms, *seller)

    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(publish, numbers, rows))


def market(pages: int) -> Any:
    """Starts a network with so many pages, and returns a buyer's portal client."""
    # They take the program's path from the environment as they are loaded. Tests are not type-checked.
    from harness import portal_client, processes  # type: ignore[import-not-found]

    site = type("Site", (portal_client.PortalNetwork,), {"trial_because": "old readings"})()
    site.setUpClass()
    processes.at_end(site.tearDownClass)
    for first in range(0, pages, PAGES_PER_SELLER):
        add_seller(site, range(first, min(first + PAGES_PER_SELLER, pages)))
    buyer = site.member("bea", site.buyer)
    processes.poll(
        "all pages have D-RECs", lambda: json.loads(buyer.ask("GET", "/v1/market?vintage=2025")[2])["matches"] == pages
    )
    return buyer


def milliseconds(buyer: Any, path: str) -> float:
    began = time.monotonic()
    if (status := buyer.ask("GET", path)[0]) != 200:
        sys.exit(f"{path} answers {status}")
    return 1_000 * (time.monotonic() - began)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--pages", type=int, default=10_000, help="pages of the large market")
    arguments = parser.parse_args()
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    buyers = market(10), market(arguments.pages)
    for path in PATHS:
        pairs = [[milliseconds(buyer, path) for buyer in buyers] for _ in range(51)]
        few, many = (statistics.median(times) for times in zip(*pairs, strict=True))
        print(f"{path:<62} {few:6.1f} ms {many:6.1f} ms {many / few:5.1f} times")


if __name__ == "__main__":
    main()
