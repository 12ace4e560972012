"""Inboxes of a connected portal, and the programs that send to them."""

import csv
import datetime
import io
import json
import re
import zoneinfo

import influxdb

from harness.connected_portal import Source
from harness.page_text import words
from harness.portal_client import Client


def counter(energy, zone, start=5_000_000):
    """The hourly watt-hours of a lifetime counter, by local time. Each day's energy comes from 7:00 to 17:00."""
    counts = {}
    for day in sorted(energy):
        for hour in range(24):
            time = datetime.datetime.combine(day, datetime.time(hour), zoneinfo.ZoneInfo(zone))
            counts[time] = start + energy[day] * min(10, max(0, hour - 7)) // 10
        start += energy[day]
    return counts


def payment(number, device, day, **changed):
    """A row as MicroPowerManager sends it."""
    return {
        "payment_external_id": str(number),
        "paid_at": f"{day} 10:00:00.000Z",
        "amount": "1500",
        "currency": "KES",
        "account_origin": "installations",
        "account_external_id": device,
        "days_active": None,
        "reverted_at": None,
        "provider_transaction_id": "MPESA-PRIVATE",
        "purpose": "Paygo Payment",
        **changed,
    }


class Inbox(Source):
    def __init__(self, portal, kind=None, page=None, **settings):
        """Creates an inbox of a kind, or adopts the new one on a browser's page."""
        super().__init__(portal, "/my/sources", f"Inbox {next(portal.numbers)}")
        if page:
            self.path = re.search(r"/my/sources/\d+", page.url).group()
            self.secret = re.search(r"drecin_\w+", page.content()).group()
            return
        settings["from"] = portal.ago(100)
        self.take_secret(self.post(vendor=f"inbox:{kind}", name=self.name, days=7, unclaimed="yes", **settings))

    def take_secret(self, response):
        status, self.shown_at, page = response
        assert status == 303, words(page)
        self.path = self.shown_at.split("?")[0]
        self.secret = re.search(r"drecin_\w+", self.portal.text(self.shown_at)).group()

    def send(self, body, path="/write", **headers):
        status, _, text = Client(self.portal.site.port).ask(
            "POST", path, body=body, headers={"Authorization": f"Bearer {self.secret}", **headers}
        )
        return status, text

    def pay(self, *rows):
        status, text = self.send(json.dumps({"data": rows}), "/v1/in/payments_ts")
        assert status == 201, text
        return json.loads(text)

    def client(self, **options):
        return influxdb.InfluxDBClient(
            "127.0.0.1", self.portal.site.port, "logger", self.secret, "drec", retries=1, **options
        )

    def write(self, name, counts):
        """Sends the counts up to now in kWh, as binary fractions."""
        self.client(gzip=True).write_points(
            [
                {"measurement": name, "time": time, "fields": {"total": count * 0.001}}
                for time, count in counts.items()
                if time <= self.portal.now
            ]
        )

    def series(self):
        """The ids of unlinked series, by name."""
        table = self.portal.person.ask("GET", self.path + "/link?table=sites")[2].lstrip("\ufeff")
        return {row["name"]: row["site"] for row in csv.DictReader(io.StringIO(table))}

    def link_counters(self, devices, zone, scale="1 kWh"):
        """`devices` has a device for each measurement. New ones start at zero, like a sleeping inverter."""
        for names in (list(devices)[first : first + 2_000] for first in range(0, len(devices), 2_000)):
            known = self.series()
            assert self.send("".join(f"{name} total=0\n" for name in names if f"{name} total" not in known))[0] == 204
            ids = self.series()
            table = "site,device\n" + "".join(f"{ids[name + ' total']},{devices[name]}\n" for name in names)
            status, _, page = self.portal.person.upload(
                table, self.path + "/link", do="all", zone=zone, scale=scale, **{"from": self.portal.ago(40)}
            )
            assert status == 303, words(page)
        self.confirm()
        self.wait()
        return self
