#!/usr/bin/env python3
"""Compares a fleet's portal pages and its idle node with those of 100 devices.

    Network/bench_fleet_pages.py --drec .build/release/drec

Each fleet gets an authority of its own, and uploads its devices and three daily files. Standard library only.
"""

import argparse
import datetime
import os
import pathlib
import statistics
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "Tests" / "EndToEnd"))

PAGES = (
    "/my",
    "/my/devices",
    "/my/devices?q=roof-77",
    "/my/devices?q=no-such-name",
    "/my/devices/D50",
    "/my/readings",
    "/my/certificates",
    "/my/statements",
    "/my/reservations",
    "/my/market",
    "/my/activity",
    "/my/search?q=roof-77",
)
IDLE_SECONDS = 30


def processor_seconds(process: int) -> float:
    fields = pathlib.Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def idle_share(process: int) -> float:
    """The share of one core that the node uses without requests."""
    before = processor_seconds(process)
    time.sleep(IDLE_SECONDS)
    return (processor_seconds(process) - before) / IDLE_SECONDS


def tables(devices: int) -> list[tuple[str, str]]:
    header = (
        "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,commissioningDate,projectName\n"
    )
    rows = (f"roof-{number},-1.2,36.8,KEN,ES100,TC120,5,2020-01-01,Roof {number}\n" for number in range(devices))
    found = [("devices", header + "".join(rows))]
    for ago in (5, 4, 3):
        start, end = (datetime.date.today() - datetime.timedelta(days) for days in (ago, ago - 1))
        rows = (f"roof-{number},{start}T00:00Z,{end}T00:00Z,{6000 + number % 4000}\n" for number in range(devices))
        found.append(("reads", "device,start,end,wh\n" + "".join(rows)))
    return found


def measure(devices: int) -> tuple[dict[str, float], float]:
    """Returns the median milliseconds of each page, and the idle node's share of a core."""
    # It takes the program's path from the environment as it is loaded. Tests are not type-checked.
    from harness.portal_client import PortalNetwork  # type: ignore[import-not-found]

    PortalNetwork.setUpClass()
    network = PortalNetwork()
    try:
        person = network.member("ann", network.developer)
        for kind, table in tables(devices):
            began = time.monotonic()
            _, job, _ = person.upload(table, kind=kind)
            while 'method="post"' not in person.ask("GET", job)[2].partition('class="fields"')[2]:
                time.sleep(0.2)
            reviewed = time.monotonic()
            person.ask("POST", job, {})
            while "<h2>Done" not in person.ask("GET", job)[2]:
                time.sleep(0.2)
            print(
                f"{devices} devices, {kind}: reviewed in {reviewed - began:.1f} s, "
                f"recorded in {time.monotonic() - reviewed:.1f} s"
            )
        pages = {}
        for page in PAGES:
            times = []
            for _ in range(21):
                began = time.monotonic()
                status = person.ask("GET", page)[0]
                times.append(1_000 * (time.monotonic() - began))
                if status >= 400:
                    sys.exit(f"{page} answers {status}")
            pages[page] = statistics.median(times)
        return pages, idle_share(network.network.process.pid)
    finally:
        PortalNetwork.tearDownClass()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--devices", type=int, default=100_000, help="devices of the large fleet")
    arguments = parser.parse_args()
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    (few, few_idle), (many, many_idle) = measure(100), measure(arguments.devices)
    for page in PAGES:
        print(f"{page:<30} {few[page]:6.1f} ms {many[page]:8.1f} ms {many[page] / few[page]:6.1f} times")
    print(f"{'idle node, of one core':<30} {few_idle:9.2%} {many_idle:11.2%}")


if __name__ == "__main__":
    main()
