#!/usr/bin/env python3
"""Plans, redeems, reports and verifies claims of several sizes, and measures time and memory.

    Network/Benchmarks/bench_claim.py --drec .build/release/drec
    Network/Benchmarks/bench_claim.py --homes 100000 --mwh 30

Each claim has an authority of its own, and a constant hourly load. The account holds about 1.5 times the energy, from
10 kW rooftops with hourly readings, or with --homes from home systems with daily ones. Standard library only.
"""

import argparse
import datetime
import json
import math
import os
import pathlib
import random
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "Tests" / "EndToEnd"))

HOURS = [f"{datetime.datetime(2025, 1, 1) + datetime.timedelta(hours=hour):%Y-%m-%dT%H}:00:00Z" for hour in range(8761)]


def rooftop_readings(count: int) -> Iterator[str]:
    chance = random.Random(count)
    for device in range(count):
        for day in range(365):
            sky = chance.uniform(4_000, 6_800)
            for hour in range(24 * day + 4, 24 * day + 16):
                energy = round(sky * math.sin(math.pi * (hour % 24 - 3.5) / 12))
                yield f"d{device},{HOURS[hour]},{HOURS[hour + 1]},{energy}\n"


def home_readings(count: int, days: int) -> Iterator[str]:
    chance = random.Random(count)
    for day in range(days):
        for device in range(count):
            yield f"d{device},{HOURS[24 * day]},{HOURS[24 * day + 24]},{chance.randint(100, 200)}\n"


def write(site: Any, name: str, header: str, lines: Iterable[str]) -> str:
    with open(site.path(name), "w", encoding="utf-8") as file:
        file.write(header + "\n")
        file.writelines(lines)
    return str(file.name)


def node_usage(site: Any) -> tuple[float, int]:
    """The node's processor seconds so far, and its own memory in MB."""
    folder = pathlib.Path(f"/proc/{site.network.process.pid}")
    ticks = (folder / "stat").read_text().rpartition(")")[2].split()[11:13]
    memory = int((folder / "status").read_text().partition("RssAnon:")[2].split()[0])
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK"), memory // 1_000


def measure(site: Any, name: str, *arguments: str) -> None:
    began, before = time.monotonic(), node_usage(site)[0]
    command = [os.environ["DREC"], *arguments]
    child = subprocess.Popen(command, env=site.network.environment(), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
    errors = child.stderr.read() if child.stderr else b""
    _, status, usage = os.wait4(child.pid, 0)
    if status:
        sys.exit(f"{name} failed: {errors.decode()[-2_000:]}")
    after, memory = node_usage(site)
    print(
        f"  {name:<9}{time.monotonic() - began:7.1f} s; client {usage.ru_utime + usage.ru_stime:6.1f} s of processor,"
        f" {usage.ru_maxrss // 1_000} MB; node {after - before:6.1f} s, {memory} MB",
        flush=True,
    )


def run(megawatt_hours: int, homes: int, keep: str | None) -> None:
    # They take the program's path from the environment as they are loaded. Tests are not type-checked.
    from harness import processes, running_network  # type: ignore[import-not-found]

    site = type("Site", (running_network.RunningNetwork,), {"trial_because": "readings of 2025"})()
    site.setUpClass()
    processes.at_end(site.tearDownClass)
    account, signer = site.register("developer")
    count = homes or max(1, megawatt_hours // 10)
    facts = "0.05,false" if homes else "10,true"
    places = (
        f"d{one},{one % 300 / 300 - 1:.3f},{36 + one // 300 / 300:.3f},KEN,2021-01-01,{facts}\n" for one in range(count)
    )
    columns = "externalId,latitude,longitude,countryCode,commissioningDate,capacity,gridInterconnection"
    lines = home_readings(count, 10_000 * megawatt_hours // count) if homes else rooftop_readings(count)
    load = (f"Works,KEN,{HOURS[hour]},{HOURS[hour + 1]},{megawatt_hours * 10**6 // 8760}\n" for hour in range(8760))
    use, out = write(site, "use.csv", "site,country,start,end,wh", load), site.path("claim")
    print(f"{megawatt_hours} MWh from {count} devices")
    measure(site, "register", "device", "import", write(site, "d.csv", columns, places), "--accept-doubts", *signer)
    measure(site, "issue", "readings", "submit", write(site, "r.csv", "device,start,end,wh", lines), *signer)
    claim = ["--beneficiary", "Acme", "--year", "2025", "--policy", "annual" if homes else "hourly"]
    measure(site, "plan", "claim", "plan", use, *claim, "--account", account, "--out", out)
    measure(site, "redeem", "claim", "redeem", out, "--yes", *signer)
    measure(site, "report", "claim", "report", out)
    genesis = str(next(pathlib.Path(out).parent.rglob("genesis.json")))
    measure(site, "verify", "verify", out + ".zip", "--genesis", genesis)
    plan = json.loads(pathlib.Path(out, "plan.json").read_text("utf-8"))
    ranges = [len(one["ranges"]) for one in plan["redemptions"]]
    print(f"  {sum(ranges)} ranges, {len(ranges)} redemptions, {os.path.getsize(out + '.zip') / 1e6:.1f} MB")
    print(f"  {plan['markets'][0]['kilowattHours']} kWh, {plan['markets'][0]['score']}")
    if keep:
        shutil.copy(out + ".zip", f"{keep}/{megawatt_hours}.zip")
        shutil.copy(genesis, f"{keep}/{megawatt_hours}-genesis.json")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--mwh", type=int, nargs="+", default=[100, 1_000], help="the claims' sizes")
    parser.add_argument("--homes", type=int, default=0, help="home systems in place of the rooftops")
    parser.add_argument("--keep", help="a directory for the reports and their genesis files")
    arguments = parser.parse_args()
    os.environ["DREC"] = os.path.abspath(arguments.drec)
    for size in arguments.mwh:
        run(size, arguments.homes, arguments.keep)


if __name__ == "__main__":
    main()
