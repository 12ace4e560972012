#!/usr/bin/env python3
"""Measures `drec screen` on the files of a simulated honest fleet, with a year of daily readings.

    Network/Benchmarks/bench_screen.py --drec .build/release/drec [--devices 10000 100000]

Towns of 50 plants of ten owners lie 110 km apart, each with weather of its own. Every finding is a false alarm. The
files of 100 000 devices take 2 GB in the temporary folder. Standard library only.
"""

import argparse
import csv
import datetime
import os
import pathlib
import random
import subprocess
import tempfile
import time

DAYS = [datetime.date(2023, 1, 1) + datetime.timedelta(number) for number in range(366)]
PLANTS_PER_TOWN = 50


def write_fleet(folder: pathlib.Path, count: int) -> None:
    dice = random.Random(11)
    periods = [f"{start}T00:00Z,{end}T00:00Z" for start, end in zip(DAYS, DAYS[1:], strict=False)]
    with (
        (folder / "devices.csv").open("w") as devices,
        (folder / "owners.csv").open("w") as owners,
        (folder / "readings.csv").open("w") as readings,
    ):
        devices.write("name,country,lat,lon,kW,since,Grid connected\n")
        owners.write("device,owner\n")
        readings.write("device,start,end,wh\n")
        sky: list[tuple[str, float, float]] = []
        for index in range(count):
            town = index // PLANTS_PER_TOWN
            if index % PLANTS_PER_TOWN == 0:
                clouds = [0.8 * dice.random() ** 3 for _ in periods]
                sky = [(day, 1 - cloud, 0.017 + 0.85 * cloud) for day, cloud in zip(periods, clouds, strict=True)]
            position = f"{town % 40 - 20 + dice.random() / 5:.2f},{town // 40 + dice.random() / 5:.2f}"
            kilowatts = dice.randrange(3, 43)
            devices.write(f"p{index},KEN,{position},{kilowatts},2021-01-05,yes\n")
            owners.write(f"p{index},owner-{dice.randrange(10)}\n")
            clear = kilowatts * dice.uniform(4_500, 5_400)
            readings.writelines(
                f"p{index},{day},{clear * share * (1 + noise * (dice.random() - 0.5)):.0f}\n"
                for day, share, noise in sky
            )


def measure(program: str, count: int) -> None:
    with tempfile.TemporaryDirectory(prefix="drec-screen-") as name:
        folder = pathlib.Path(name)
        write_fleet(folder, count)
        files = [word for kind in ("devices", "owners", "readings") for word in (f"--{kind}", f"{name}/{kind}.csv")]
        began = time.monotonic()
        with (folder / "findings.csv").open("w") as output:
            child = subprocess.Popen([program, "screen", *files, "--csv"], stdout=output)
            _, status, usage = os.wait4(child.pid, 0)
        seconds = time.monotonic() - began
        if os.waitstatus_to_exitcode(status) not in (0, 3):
            raise SystemExit("drec screen failed.")
        with (folder / "findings.csv").open() as findings:
            accused = {row["device"] for row in csv.DictReader(findings)}
    print(
        f"{count:>7} devices: {seconds:6.1f} s, {usage.ru_utime + usage.ru_stime:6.1f} s of processor time, "
        f"{usage.ru_maxrss // 1024} MB, {len(accused)} with a finding",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--devices", type=int, nargs="+", default=[10_000, 100_000], help="the sizes of the fleets")
    arguments = parser.parse_args()
    for count in arguments.devices:
        measure(arguments.drec, count)


if __name__ == "__main__":
    main()
