#!/usr/bin/env python3
"""Times every page, form and token call of a node, for a large fleet and for 100 devices.

    Network/Benchmarks/bench_fleet_pages.py --drec .build/release/drec --keep /var/tmp/fleets

Each fleet has one authority and a year of monthly readings, or daily ones with --days. The market is also timed after
a device's suspension and after a restart.

The script fails if a request fails, if a response takes longer than the limit, or if a route is not walked. Showing
progress counts as a response, and so does the start of a download. An update of the progress waits for the result
first, so it may take twice the limit. Standard library only.
"""

import argparse
import os
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "Tests" / "EndToEnd"))

SMALL = 100
#: The walk needs enough energy to sell, and a year without readings after the commissioning.
DAYS = range(30, 1_827)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--devices", type=int, default=100_000, help=f"devices of the large fleet, at least {SMALL}")
    parser.add_argument("--days", type=int, help="daily readings of each device, instead of twelve monthly ones")
    parser.add_argument("--limit", type=float, default=1, help="seconds that a response may take")
    parser.add_argument("--keep", help="a folder that keeps the fleets for later runs, which walk copies of them")
    arguments = parser.parse_args()
    if arguments.devices < SMALL:
        parser.error(f"--devices must be at least {SMALL}")
    if arguments.days is not None and arguments.days not in DAYS:
        parser.error(f"--days must be from {DAYS[0]} to {DAYS[-1]}")
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    # The tests' harness reads the program's path as it is loaded.
    from fleet_walk import routes
    from fleet_walk.fleet import Fleet
    from fleet_walk.walk import Walk

    fleets: list[Fleet] = []
    problems: list[str] = []
    for devices in sorted({SMALL, arguments.devices}):
        with tempfile.TemporaryDirectory() as scratch:
            fleet = Fleet(pathlib.Path(scratch, "net"), devices, arguments.days)
            with fleet.running(pathlib.Path(arguments.keep or scratch, fleet.name)):
                Walk(fleet).run()
                problems += routes.problems(fleet.get("/openapi.json"), fleet.log.requests)
            fleets.append(fleet)

    print(f"\nMilliseconds until the result with {SMALL} devices. Then, with {arguments.devices}: until the first")
    print("response, for the slowest update of its progress, and until the result.")
    for label, timing in sorted(fleets[-1].log.timings.items(), key=lambda item: item[1].total):
        small = fleets[0].log.timings.get(label)
        figures = (small.total if small else 0, timing.first, timing.update, timing.total)
        print(*(f"{1000 * seconds:6.0f}" if seconds else "     -" for seconds in figures), label)
    for fleet in fleets:
        timings = fleet.log.timings
        slow = sum(timing.update > 0 for timing in timings.values())
        print(f"{fleet.devices} devices: {len(timings) - slow} kinds of request answer directly, {slow} with progress.")
        problems += fleet.log.failures
        for label, timing in timings.items():
            if timing.first > arguments.limit:
                problems.append(f"{label} took {timing.first:.2f} s with {fleet.devices} devices")
            if timing.update > 2 * arguments.limit:
                problems.append(f"{label} showed no progress for {timing.update:.2f} s with {fleet.devices} devices")
    if problems:
        sys.exit("\n".join(dict.fromkeys(problems)))


if __name__ == "__main__":
    main()
