#!/usr/bin/env python3
"""Measures the portal: its pages and logins while a file of readings is recorded.

    Network/Benchmarks/bench_portal.py --drec .build/release/drec

One authority alone with 50 devices. A file of a million rows is uploaded and recorded; meanwhile three
pages are asked for in turn, and then people log in, two at once. Standard library only.
"""

import argparse
import datetime
import os
import pathlib
import re
import statistics
import sys
import threading
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "Tests" / "EndToEnd"))

PAGES = ("/my", "/my/devices", "/my/certificates")
DEVICES = 50


def table(rows):
    """Hours of energy of all devices, of the last years: the ledger takes none that are older than ten."""
    start = datetime.datetime(datetime.date.today().year - 4, 1, 1)
    lines = ["device,start,end,wh\n"]
    for number in range(rows // DEVICES):
        hour = start + datetime.timedelta(hours=number)
        end = hour + datetime.timedelta(minutes=59)
        energy = 400 if 8 <= hour.hour < 16 else 0
        lines += [f"ROOF-{device},{hour:%Y-%m-%dT%H:%M:%SZ},{end:%Y-%m-%dT%H:%M:%SZ},{energy}\n"
                  for device in range(DEVICES)]
    return "".join(lines)


def timed(action):
    """Milliseconds."""
    start = time.monotonic()
    action()
    return 1_000 * (time.monotonic() - start)


def told(name, times):
    times = sorted(times)
    print(f"{name:<28} p50 {statistics.median(times):.0f} ms  "
          f"p95 {times[int(0.95 * len(times))]:.0f} ms  max {times[-1]:.0f} ms  ({len(times)})")


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--rows", type=int, default=1_000_000, help="rows of the file")
    arguments = parser.parse_args()
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    # They take the program's path from the environment as they are loaded.
    from harness.portal_client import PASSWORD, Client, PortalNetwork

    PortalNetwork.setUpClass()
    PortalNetwork.trial_because = "years of history"
    network = PortalNetwork()
    try:
        person = Client(network.port)
        person.join(network.invite("Ann", network.developer), "ann")
        devices = ("externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
                   "commissioningDate,deviceDescription\n" + "".join(
                       f"ROOF-{number},-1.2,36.8,KEN,ES100,TC120,20,2014-01-01,Rooftop\n"
                       for number in range(DEVICES)))
        _, job, _ = person.upload(devices, kind="devices")
        person.ask("POST", job, {"replace": "yes"})
        while "<h2>Done" not in person.ask("GET", job)[2]:
            time.sleep(0.05)
        _, job, _ = person.upload(table(arguments.rows), kind="reads")
        print(f"preview of the file          {timed(lambda: person.ask('GET', job)):.0f} ms")
        person.ask("POST", job, {})
        began, times, text = time.monotonic(), {page: [] for page in PAGES}, ""
        while "<h2>Done" not in text:
            for page in PAGES:
                times[page].append(timed(lambda page=page: person.ask("GET", page)))
                time.sleep(0.05)
            text = person.ask("GET", job)[2]
        seconds = time.monotonic() - began
        print(re.search(r"[\d,]+ recorded, [\d,]+ already known, [\d,]+ refused", text).group())
        print(f"rows recorded                {arguments.rows / seconds:.0f}/s")
        for page in PAGES:
            told(page, times[page])
        logins = []

        def log_in():
            client = Client(network.port)
            for _ in range(20):
                logins.append(timed(lambda: client.ask(
                    "POST", "/my/login", {"login": "ann", "password": PASSWORD})))

        threads = [threading.Thread(target=log_in) for _ in range(2)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        told("logins, two at once", logins)
    finally:
        PortalNetwork.tearDownClass()


if __name__ == "__main__":
    main()
