"""A network of one authority, in which one owner has home systems with a history of readings."""

import contextlib
import datetime
import itertools
import json
import os
import pathlib
import shutil
import subprocess
import time
from collections.abc import Iterator
from typing import Any

# Tests are not type-checked.
from harness import processes  # type: ignore[import-not-found]
from harness.vendor_cloud import VendorCloud  # type: ignore[import-not-found]

from fleet_walk.client import TIMEOUT, Client, Log, Timing

ACCOUNTS = {
    "initiative": "A1", "developer": "A2", "buyer": "A3", "auditor": "A4", "metering-operator": "A5", "registry": "A6",
    "aggregator": "A7",
}
PASSWORD = "correct horse battery staple"
TODAY = datetime.date.today()
#: The history ends with this year. The walk adds readings for days before the history, and for the day after it.
#: That day's month must be over, or its registry certificate is not due.
YEAR = (TODAY - datetime.timedelta(33)).year - 1
READING_HEADER = "device,start,end,wh\n"
ROWS_PER_FILE = 200_000


def device_table(numbers: range) -> str:
    rows = (
        f"home-{number},KEN,{number % 300 / 100},{36 + number // 300 % 300 / 100:.2f},0.1,2020-01-01,"
        f"Solar Home System,Residential,District {number // 2500}\n"
        for number in numbers
    )
    header = "externalId,countryCode,latitude,longitude,capacity,commissioningDate,deviceDescription,offTaker"
    return header + ",projectName\n" + "".join(rows)


def reading_table(numbers: range, start: datetime.date, end: datetime.date, daily_wh: int = 300) -> str:
    days = (end - start).days
    rows = (f"home-{number},{start}T00:00Z,{end}T00:00Z,{days * daily_wh + number % 50}\n" for number in numbers)
    return READING_HEADER + "".join(rows)


class Fleet:
    def __init__(self, folder: pathlib.Path, devices: int, days: int | None) -> None:
        """Without `days` of daily readings, the history is twelve monthly ones."""
        self.folder = folder
        self.devices = devices
        #: Where the history's readings start and end.
        self.bounds = [datetime.date(YEAR + month // 12, month % 12 + 1, 1) for month in range(13)]
        if days:
            self.bounds = [self.bounds[-1] - datetime.timedelta(ago) for ago in range(days, -1, -1)]
        #: The last year without readings before the history.
        self.earlier_year = self.bounds[0].year - 1
        self.name = f"fleet-{devices}-{YEAR}-{days or 'monthly'}"
        self.log = Log()
        self.ports: dict[str, int] = {name: processes.free_port() for name in ("public", "member", "portal")}
        self.config = folder / "node-0" / "node.json"
        #: Holds the portal's first mail.
        self.mailbox = folder / "mailbox"
        self.cloud = VendorCloud("huawei")
        self.node: subprocess.Popen[bytes]

    @contextlib.contextmanager
    def running(self, kept: pathlib.Path) -> Iterator[None]:
        if kept.exists():
            shutil.copytree(kept, self.folder)
            text = self.config.read_text()
            origin = os.path.dirname(json.loads(text)["node"]["data"])
            self.config.write_text(text.replace(origin, str(self.folder)))
        else:
            self.run("network", "new", str(self.folder), "--trial")
            with self.serving():
                self.populate()
            shutil.copytree(self.folder, kept.with_suffix(".new"), dirs_exist_ok=True)
            kept.with_suffix(".new").rename(kept)
        # Writing the copy back would delay the node's first syncs.
        os.sync()
        with self.serving():
            yield

    @contextlib.contextmanager
    def serving(self) -> Iterator[None]:
        settings = json.loads(self.config.read_text())
        for name, port in self.ports.items():
            settings["node"].setdefault(name, {})["port"] = port
        sendmail = self.folder / "sendmail"
        sendmail.write_text('#!/bin/sh\ncd "${0%/*}" && cat >mail.$$ && { [ -e mailbox ] || mv mail.$$ mailbox; }\n')
        sendmail.chmod(0o755)
        settings["node"]["portal"] |= {"sponsor": ACCOUNTS["initiative"], "mail": str(sendmail), "webhooks": "any"}
        self.config.write_text(json.dumps(settings))
        self.cloud.write_override(self.config.parent / "portal" / "connectors")
        self.start()
        try:
            processes.poll("the node is ready", self.is_ready, TIMEOUT)
            yield
        finally:
            self.stop()

    def start(self) -> None:
        command = [os.environ["DREC"], "node", "run", "--config", str(self.config), "--log-level", "error"]
        self.node = processes.start(command, stdout=subprocess.DEVNULL)

    def stop(self) -> None:
        self.node.terminate()
        self.node.wait(TIMEOUT)

    def restart(self) -> None:
        self.stop()
        began = time.monotonic()
        self.start()
        processes.poll("the node is ready", self.is_ready, TIMEOUT)
        self.log.timings["node: from its restart until it is ready"] = Timing(total=time.monotonic() - began)

    def is_ready(self) -> bool:
        if self.node.poll() is not None:
            raise SystemExit("The node has ended.")
        try:
            return bool(self.get("/v1/status")["ready"])
        except OSError:
            return False

    def populate(self) -> None:
        began = time.monotonic()
        for role in list(ACCOUNTS)[1:]:
            details = ["--kind", role, "--name", role, "--country", "KEN", "--new-key", self.key(role)]
            self.run("account", "register", *details, by="initiative")
        # Through the portal, so that it knows the devices' names.
        program = self.program(self.user("developer", "installer"))
        job = program.send("POST", "/v1/acting/A2/devices", device_table(range(self.devices)), "text/csv").json
        if job["recorded"] != self.devices:
            raise SystemExit(f"The devices were not registered: {job}")
        path = self.folder / "readings.csv"
        periods = list(itertools.pairwise(self.bounds))
        # From 5,000 devices on, a long file makes the same entries as one file for each day.
        step = max(1, ROWS_PER_FILE // self.devices)
        for first in range(0, len(periods), step):
            tables = (reading_table(range(self.devices), *period) for period in periods[first : first + step])
            path.write_text(READING_HEADER + "".join(table.removeprefix(READING_HEADER) for table in tables))
            self.run("readings", "submit", str(path), "--quiet", by="developer")
        self.log = Log()
        print(f"{self.devices} devices with their readings: {time.monotonic() - began:.0f} s", flush=True)

    def earlier_day(self, number: int) -> tuple[datetime.date, datetime.date]:
        """The start and end of a day that has no readings yet."""
        return datetime.date(self.earlier_year, 12, number), datetime.date(self.earlier_year, 12, number + 1)

    def key(self, role: str) -> str:
        return str(self.folder / "keys" / f"{role}.key")

    def run(self, *arguments: str, by: str = "") -> str:
        signer = ["--key", self.key(by), "--account", ACCOUNTS[by]] if by else []
        urls = {f"DREC_{name.upper()}": f"http://127.0.0.1:{self.ports[name]}" for name in ("public", "member")}
        command = [os.environ["DREC"], *arguments, *signer]
        return str(processes.run(command, timeout=TIMEOUT, check=True, env=os.environ | urls).stdout)

    def get(self, path: str) -> Any:
        return Client("", self.ports["portal"], Log()).exchange("GET", path).json

    def client(self, name: str, token: str = "") -> Client:
        return Client(name, self.ports["portal"], self.log, token)

    def user(self, role: str, login: str) -> Client:
        link = self.run("portal", "invite", login, "--config", str(self.config), by=role)
        code = link.strip().partition("code=")[2]
        user = self.client(role)
        user.get(f"/my/join?code={code}")
        user.post("/my/join", code=code, login=login, name=login, password=PASSWORD)
        return user

    def program(self, user: Client) -> Client:
        page = user.post("/my/people", do="program", program="script", lent="all", days="1")
        return self.client(user.name, page.find(r"drec_[0-9a-f]{64}"))

    def memory(self) -> int:
        """The node's own memory in MB, without mapped files."""
        status = pathlib.Path(f"/proc/{self.node.pid}/status").read_text()
        return int(status.partition("RssAnon:")[2].split()[0]) // 1024
