#!/usr/bin/env python3
"""Exports a fleet's daily readings as tables, and compares that with replaying the chain.

    Network/Benchmarks/bench_archive.py --drec .build/release/drec --devices 10000 --days 25 250 --kills 100

One authority records a file for each day. At each given age the fleet is exported into a new directory. The exporter
and the node share the machine. Standard library only.
"""

import argparse
import itertools
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import time
from typing import Any

sys.dont_write_bytecode = True
from bench_claim import home_readings, measure, write  # noqa: E402


def contents(directory: pathlib.Path) -> dict[pathlib.Path, bytes]:
    return {path.relative_to(directory): path.read_bytes() for path in directory.glob("tables/*/*")}


def replay(site: Any) -> None:
    """The inspection's other checks are timed separately, and taken off."""
    site.network.kill(signal.SIGTERM)
    command = [os.environ["DREC"], "node", "inspect", "--config", site.path("net/node-0/node.json")]
    times = [time.monotonic()]
    for options in [], ["--replay"]:
        subprocess.run(command + options, capture_output=True, check=True)
        times.append(time.monotonic())
    print(f"  replay   {times[2] - 2 * times[1] + times[0]:7.1f} s")
    site.network.start()


def kill_exports(site: Any, whole: pathlib.Path, seconds: float, count: int) -> None:
    """Each interrupted export is resumed until it ends, and must then equal the undisturbed one."""
    directory, chance, kills, finished = whole.with_name("killed"), random.Random(count), 0, 0
    command = [os.environ["DREC"], "export", str(directory), "--tables", "--no-proofs"]
    while kills < count or directory.exists():
        try:
            timeout = chance.uniform(0, seconds) if kills < count else None
            subprocess.run(command, env=site.network.environment(), capture_output=True, check=True, timeout=timeout)
        except subprocess.TimeoutExpired:
            kills += 1
            continue
        if contents(directory) != contents(whole):
            sys.exit("An interrupted export differs.")
        shutil.rmtree(directory)
        finished += 1
    print(f"  {kills} kills in {finished} exports: the same files")


def run(devices: int, ages: list[int], kills: int) -> None:
    # They take the program's path from the environment as they are loaded. Tests are not type-checked.
    from harness import processes, running_network  # type: ignore[import-not-found]

    site = type("Site", (running_network.RunningNetwork,), {"trial_because": "old readings"})()
    site.setUpClass()
    processes.at_end(site.tearDownClass)
    columns = "externalId,latitude,longitude,countryCode,commissioningDate,capacity"
    places = (f"d{number},-1,36.5,KEN,2021-01-01,0.05\n" for number in range(devices))
    measure(site, "register", "device", "import", write(site, "d.csv", columns, places), *site.developer)
    lines = home_readings(devices, max(ages))
    for day in range(1, max(ages) + 1):
        table = write(site, "r.csv", "device,start,end,wh", itertools.islice(lines, devices))
        site.drec("readings", "submit", table, "--quiet", *site.developer)
        if day not in ages:
            continue
        print(f"{day * devices} readings")
        directory, began = pathlib.Path(site.path(f"archive-{day}")), time.monotonic()
        measure(site, "export", "export", str(directory), "--tables", "--no-proofs")
        seconds = time.monotonic() - began
        measure(site, "verify", "verify", str(directory), "--genesis", site.path("net/genesis.json"))
        replay(site)
        for part in directory / "tables", directory / "log", pathlib.Path(site.path("net/node-0")):
            size = sum(path.stat().st_size for path in part.rglob("*") if path.is_file())
            print(f"  {part.name}: {size / day / devices:.1f} bytes a reading")
        print(f"  batches: {len(list(directory.glob('tables/entries/*')))}", flush=True)
        if kills and day == min(ages):
            kill_exports(site, directory, seconds, kills)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--devices", type=int, default=10_000)
    parser.add_argument("--days", type=int, nargs="+", default=[25, 250], help="the fleet's ages, up to 365")
    parser.add_argument("--kills", type=int, default=0, help="exports to kill at random moments, at the first age")
    arguments = parser.parse_args()
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    run(arguments.devices, arguments.days, arguments.kills)


if __name__ == "__main__":
    main()
