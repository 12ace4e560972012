#!/usr/bin/env python3
"""Measures the approval, inspection and recall of a fleet of lanterns, and what approvals cost its daily file.

    Network/Benchmarks/bench_approvals.py --drec .build/release/drec [--against OTHER/drec]

Each fleet has one authority. The fleets take turns with each day's file, so that a machine whose speed changes slows
all alike. Without --against, the baseline is a network for trials. Standard library only.
"""

import argparse
import contextlib
import datetime
import json
import os
import pathlib
import statistics
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator

DEVICES_PER_DOCUMENT = 10_000
FIRST_PORT = 18280
APPROVALS = ["--approvals-from=1", "--account-allowance-wh=1000000", "--sponsor-allowance-wh=100000000"]
ACCOUNTS = {"initiative": "A1", "developer": "A2", "auditor": "A3", "metering-operator": "A4"}


class Fleet:
    """A network with one owner of lanterns and two reviewers."""

    def __init__(self, program: str, folder: pathlib.Path, port: int, devices: int) -> None:
        self.program = program
        self.folder = folder
        self.port = port
        self.devices = devices
        #: Whether its energy is derived from payments, which a portal keeps.
        self.is_paid_for = False
        self.environment = {
            **os.environ,
            "DREC_PUBLIC": f"http://127.0.0.1:{port}",
            "DREC_MEMBER": f"http://127.0.0.1:{port + 1}",
        }

    def run(self, *arguments: str, by: str = "") -> str:
        signer = ["--key", self.key(by), "--account", ACCOUNTS[by]] if by else []
        done = subprocess.run(
            [self.program, *arguments, *signer], env=self.environment, capture_output=True, text=True, check=False
        )
        if done.returncode != 0:
            raise SystemExit(f"drec {' '.join(arguments)}\n{done.stdout[-500:]}{done.stderr[-500:]}")
        return done.stdout

    def key(self, role: str) -> str:
        return str(self.folder / "keys" / f"{role}.key")

    def is_ready(self) -> bool:
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/v1/status", timeout=10) as response:
                return bool(json.load(response)["ready"])
        except OSError:
            return False

    @contextlib.contextmanager
    def running(self, *options: str) -> Iterator["Fleet"]:
        ports = [f"--{name}-port={self.port + index}" for index, name in enumerate(("public", "member", "peer"))]
        if self.is_paid_for:
            ports.append(f"--portal-port={self.port + 3}")
        # Releases before 0.13.0 lack the option, and create a trial network without it.
        trial = ["--trial"] if "--trial" in self.run("network", "new", "--help") else []
        self.run("network", "new", str(self.folder), "--authorities", "1", *trial, *ports)
        with subprocess.Popen(
            [self.program, "network", "up", str(self.folder)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        ) as node:
            try:
                while not self.is_ready():
                    if node.poll() is not None:
                        raise SystemExit(f"The node did not start: are the ports from {self.port} on free?")
                    time.sleep(0.1)
                if options:
                    self.run("parameters", "set", *options, by="initiative")
                self.register()
                yield self
            finally:
                node.terminate()

    def register(self) -> None:
        for role in list(ACCOUNTS)[1:]:
            details = ["--kind", role, "--name", role, "--country", "KEN", "--new-key", self.key(role)]
            self.run("account", "register", *details, by="initiative")
        source = "payment events" if self.is_paid_for else ""
        rows = (f"lantern-{number},lantern,KEN,-1,36.5,0.005,2021-01-05,{source}\n" for number in range(self.devices))
        path = self.folder / "devices.csv"
        path.write_text("name,kind,country,lat,lon,kW,since,dataSource\n" + "".join(rows))
        self.run("device", "import", str(path), by="developer")

    def submit(self, day: datetime.date) -> float:
        """Returns the seconds that the day's file took."""
        period = f"{day}T00:00Z,{day + datetime.timedelta(1)}T00:00Z"
        rows = (f"lantern-{number},{period},{12 + number % 7}\n" for number in range(self.devices))
        path = self.folder / "readings.csv"
        path.write_text("device,start,end,wh\n" + "".join(rows))
        began = time.monotonic()
        self.run("readings", "submit", str(path), by="developer")
        return time.monotonic() - began

    def for_each_part(self, *arguments: str, by: str) -> list[str]:
        """Runs a command that ends with a range of devices for the whole fleet, and returns the new numbers."""
        numbers = []
        for first in range(1, self.devices + 1, DEVICES_PER_DOCUMENT):
            devices = f"D{first}..{min(first + DEVICES_PER_DOCUMENT - 1, self.devices)}"
            numbers.append(str(json.loads(self.run(*arguments, devices, "--json", by=by))["number"]))
        return numbers

    def approve(self, first_day: datetime.date) -> str:
        papers = ["--to", "A3", "--subject", "Lanterns", "--note", "Invoices", "--devices"]
        numbers = self.for_each_part("document", "send", *papers, by="developer")
        return self.run("review", "approve", ",".join(numbers), "--from", str(first_day), by="auditor")


@contextlib.contextmanager
def timed(title: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{title:<56} {time.monotonic() - began:7.1f} s", flush=True)


def measure(fleets: dict[str, Fleet], days: list[datetime.date]) -> None:
    with timed("approval before any reading"):
        fleets["approved"].approve(days[0])
    rounds = [{title: fleet.submit(day) for title, fleet in fleets.items()} for day in days]
    for title in fleets:
        seconds = statistics.median(one[title] for one in rounds)
        ratios = sorted(one[title] / one["baseline"] for one in rounds)
        spread = f"{statistics.median(ratios):.2f} times ({ratios[0]:.2f} to {ratios[-1]:.2f})"
        print(f"{'daily file, ' + title:<56} {seconds:7.1f} s  {spread}", flush=True)
    fleet = fleets["waiting"]
    with timed(f"approval that issues {len(days)} waiting days"):
        if "still wait" in fleet.approve(days[0]):
            raise SystemExit("The approval left energy waiting.")
    with timed("drawing an inspection of their energy"):
        period = ["--from", str(days[0]), "--until", str(datetime.date.today())]
        fleet.run("inspection", "draw", *period, by="auditor")
    with timed("opening the recall of all devices"):
        recalls = fleet.for_each_part("recall", "open", "--note", "Invented", by="auditor")
    with timed("confirming it"):
        for number in recalls:
            fleet.run("recall", "confirm", number, "--yes", by="metering-operator")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--drec", default=".build/release/drec", help="the program, release build")
    parser.add_argument("--against", help="the program of the baseline")
    parser.add_argument("--devices", type=int, default=100_000, help="lanterns in each fleet")
    parser.add_argument("--days", type=int, default=5, help="daily files")
    arguments = parser.parse_args()
    setups = {
        "baseline": (arguments.against or arguments.drec, []),
        "waiting": (arguments.drec, APPROVALS),
        "approved": (arguments.drec, APPROVALS),
    }
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="drec-approvals-")))
        fleets = {}
        for index, (title, (program, options)) in enumerate(setups.items()):
            fleet = Fleet(os.path.abspath(program), root / title, FIRST_PORT + 4 * index, arguments.devices)
            fleets[title] = stack.enter_context(fleet.running(*options))
        today = datetime.date.today()
        measure(fleets, [today - datetime.timedelta(ago + 2) for ago in range(arguments.days, 0, -1)])


if __name__ == "__main__":
    main()
