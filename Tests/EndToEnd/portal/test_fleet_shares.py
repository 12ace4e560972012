"""Ten devices with a ten-thousandth of the daily shares stand for a fleet of 100 000."""

import datetime
import pathlib
import re

from harness.portal_cluster import PortalCluster
from harness.sales import DEVICE_COLUMNS
from harness.settings import ROOT

DEVICES = 10


def scaled_share(name):
    """The manual's table is generated from the program."""
    manual = pathlib.Path(ROOT, "Sources/Manual/Reference/Limits.md").read_text()
    return int(re.search(rf"^\| `{name}` \|[^|]+\| (\d+) ", manual, re.MULTILINE)[1]) * DEVICES // 100_000


def test_a_fleet_registers_and_sends_a_year_of_daily_readings_within_one_day():
    site = PortalCluster(1)
    site.node.stop()
    site.node.write(shares={name: scaled_share(name) for name in ("transactions", "receivedFiles")})
    site.start()
    names = [f"home-system-{number:06}" for number in range(DEVICES)]
    devices = "".join(f"{name},-1.{number}5,36.82,KEN,1,2021-03-01,Rooftop Solar,School\n"
                      for number, name in enumerate(names))
    assert site.finish("devices", DEVICE_COLUMNS + devices, "devices")[0] == 200
    days = [f"{datetime.date(2024, 1, 1) + datetime.timedelta(number)}T00:00:00Z" for number in range(366)]
    rows = [f"{name},{days[day]},{days[day + 1]},{1_000 + day}\n" for name in names for day in range(365)]
    before = site.node.ask("/v1/totals")["reads"]
    result = site.finish("readings", "device,start,end,wh\n" + "".join(rows), "year")
    assert site.node.ask("/v1/totals")["reads"] - before == len(rows), result
    site.network.close()
