#!/usr/bin/env python3
"""Measures the set-up of a facility, and what it costs an approved fleet's daily file.

    Network/Benchmarks/bench_facility.py --drec .build/release/drec

Two fleets with one authority each take turns with each day's file. Standard library only.
"""

import argparse
import contextlib
import datetime
import os
import pathlib
import statistics
import tempfile

from bench_approvals import APPROVALS, FIRST_PORT, Fleet, timed

PROGRAMMES = pathlib.Path(__file__).resolve().parents[2] / "Genesis" / "programmes.csv"


def open_facility(fleet: Fleet) -> None:
    fleet.run("programme", "set", str(PROGRAMMES), "--only", "1", by="initiative")
    options = ["--programme=1", "--facility=HOMES", "--own-attributes=yes", "--not-traded=yes"]
    with timed(f"a facility of {fleet.devices} devices"):
        fleet.run("pool", "open", *options, f"--devices=D1..{fleet.devices}", by="developer")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--devices", type=int, default=100_000, help="devices in each fleet")
    parser.add_argument("--days", type=int, default=7, help="daily files")
    arguments = parser.parse_args()
    days = [datetime.date.today() - datetime.timedelta(ago + 2) for ago in range(arguments.days, 0, -1)]
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="drec-facility-")))
        fleets = []
        for index in range(2):
            fleet = Fleet(os.path.abspath(arguments.drec), root / str(index), FIRST_PORT + 4 * index, arguments.devices)
            fleets.append(stack.enter_context(fleet.running(*APPROVALS)))
            fleet.approve(days[0])
        open_facility(fleets[0])
        ratios = sorted(fleets[0].submit(day) / fleets[1].submit(day) for day in days)
    print(f"its daily file takes {statistics.median(ratios):.2f} times as long ({ratios[0]:.2f} to {ratios[-1]:.2f})")


if __name__ == "__main__":
    main()
