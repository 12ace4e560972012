"""A portal with a stand-in for each vendor, whose clock can be moved forward."""

import datetime
import html
import itertools
import os
import random
import re
import time
import zoneinfo

from harness import processes
from harness.cluster import bare_environment
from harness.kill_steps import build_library
from harness.page_text import words
from harness.portal_client import PASSWORD
from harness.running_network import APPROVALS
from harness.settings import DREC
from harness.vendor_cloud import REGION, VENDORS, VendorCloud

DAY = datetime.timedelta(1)


def fields(page):
    """The values of a page's inputs, in order."""
    return [
        (name, html.unescape(value))
        for name, value in re.findall(r'<input[^>]* name="([^"]+)"[^>]*? value="([^"]*)"', page)
    ]


def windows(zone, energy):
    """Local days as the ledger lists readings."""

    def midnight(day):
        local = datetime.datetime.combine(day, datetime.time(), zoneinfo.ZoneInfo(zone))
        return local.astimezone(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")

    return {(midnight(day), midnight(day + DAY)): value for day, value in energy.items() if value}


class ConnectedPortal:
    def __init__(self, site):
        self.site, self.person, self.offset, self.numbers = site, site.person, 0, itertools.count(1)
        self.owner = site.ledger.developer
        self.initiative = ["--key", os.path.join(site.network.directory, "keys", "initiative.key"), "--account", "A1"]
        self.folder = os.path.join(site.node.directory, "portal", "connectors")
        self.preloaded = build_library("later_clock") + " " + site.environment.get("LD_PRELOAD", "")
        self.clouds = {vendor: VendorCloud(vendor) for vendor in VENDORS}
        for cloud in self.clouds.values():
            cloud.now = lambda: self.now
            cloud.write_override(self.folder)

    @property
    def now(self):
        return datetime.datetime.fromtimestamp(time.time() + self.offset, datetime.UTC)

    def ago(self, days):
        return self.now.date() - days * DAY

    def restart(self):
        self.site.node.kill()
        self.site.start()
        assert self.site.node.runs, self.site.node.said()

    def move_to(self, day, minutes=0):
        """Kills the node, and starts it at noon UTC, when all zones of the tests have the same date."""
        noon = datetime.datetime.combine(day, datetime.time(12), datetime.UTC)
        self.offset = int(noon.timestamp() + 60 * minutes - time.time())
        self.site.environment.update(LD_PRELOAD=self.preloaded, CLOCK_OFFSET=str(self.offset))
        self.restart()
        self.person.ask("POST", "/my/login", {"login": "ann", "password": PASSWORD})

    def drec(self, *arguments):
        node = self.site.node
        result = processes.run(
            [DREC, *arguments],
            env={
                **bare_environment(),
                **self.site.environment,
                "DREC_PUBLIC": f"http://127.0.0.1:{node.public}",
                "DREC_MEMBER": f"http://127.0.0.1:{node.member}",
            },
        )
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    def require_approvals(self):
        self.drec("parameters", "set", *APPROVALS, *self.initiative)

    def waiting(self, device):
        return self.site.node.ask(f"/v1/devices/{device}")["waitingWattHours"]

    def write(self, text):
        path = os.path.join(self.site.folder, "table.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def device(self, name, *options, kilowatts=5, owner=None):
        return re.search(
            r"D\d+",
            self.drec(
                "device",
                "register",
                "--external-id",
                name,
                "--capacity-kw",
                str(kilowatts),
                "--country",
                "KEN",
                "--commissioned",
                "2021-03-01",
                "--latitude",
                "-1.28",
                "--longitude",
                "36.82",
                *options,
                *(owner or self.owner),
            ),
        ).group()

    def sunshine(self, days, seed=0):
        """The energy of 5 kW, through today."""
        return {day: random.Random(f"{seed} {day}").randrange(9_000, 17_000) for day in map(self.ago, range(days + 1))}

    def plant(self, cloud, days, zone="Africa/Nairobi", **options):
        """A site, and a device of the same name."""
        name = f"Plant {next(self.numbers)}"
        site = cloud.add_site(name, zone, energy=self.sunshine(days, name))
        site.device = self.device(name, **options)
        return site

    def recorded(self, device):
        return {
            (row["start"], row["end"]): row["wattHours"] for row in self.site.node.pages(f"/v1/devices/{device}/reads")
        }

    def settled(self, site):
        """The site's days that ended at least 72 hours ago."""
        last = (self.now - 3 * DAY).astimezone(zoneinfo.ZoneInfo(site.zone)).date()
        return windows(site.zone, {day: value for day, value in site.energy.items() if day < last})

    def text(self, path):
        return words(self.person.ask("GET", path)[2])

    def credentials(self, cloud, **changed):
        answers = {**cloud.credentials, **changed}
        return {"region": REGION} | {
            f"{kind}-{name}": answers[name] for kind in ("ask", "password") for name in answers
        }

    def connect(self, cloud, vendor=None, **changed):
        name = f"Cloud {next(self.numbers)}"
        status, target, page = self.person.ask(
            "POST",
            "/my/sources",
            {"vendor": vendor or cloud.vendor, "name": name, **self.credentials(cloud, **changed)},
        )
        assert status == 303, words(page)
        return Source(self, target.removesuffix("/link"), name)


class Source:
    def __init__(self, portal, path, name):
        self.portal, self.path, self.name = portal, path, name

    def text(self, page=""):
        return self.portal.text(self.path + page)

    def wait(self, patience=processes.PATIENCE):
        """The text of its page, once nothing is due."""
        return processes.poll(
            lambda: self.text() + self.portal.site.node.said(),
            lambda: "Refresh" not in (text := self.text()) and text,
            patience,
        )

    def post(self, page="", **values):
        return self.portal.person.ask("POST", self.path + page, values)

    def do(self, action, **values):
        status, _, page = self.post(do=action, sure="yes", **values)
        assert status in (200, 303), words(page)
        return self.wait()

    def propose(self, days, *sites):
        self.wait()
        table = "site,device,timeZone\n" + "".join(f"{site.id},{site.device},{site.zone}\n" for site in sites)
        first = "" if days is None else self.portal.ago(days)
        return self.portal.person.upload(table, self.path + "/link", **{"do": "all", "from": first})

    def send_confirmation(self, **answers):
        shown = dict(fields(self.portal.person.ask("GET", self.path + "/review")[2]))
        return self.post("/review", do="confirm", links=shown["links"], unclaimed="yes", **answers)

    def confirm(self, **answers):
        status, _, page = self.send_confirmation(**answers)
        assert status == 303, words(page)

    def link(self, days, *sites):
        status, _, page = self.propose(days, *sites)
        assert status == 303, words(page)
        self.wait()
        self.confirm()
        self.wait()
        return self
