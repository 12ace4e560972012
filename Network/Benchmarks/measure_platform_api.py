"""Measures single readings and lists on the platform's API. A benchmark, so it runs only by name:

    DREC=.build/release/drec .build/python/bin/python -m pytest -c Tests/pytest.ini -s \
        Network/Benchmarks/measure_platform_api.py

DREC_READINGS and DREC_DEVICES set other sizes than 10,000 and 100,000.
"""

import contextlib
import json
import os
import sqlite3
import time

from harness.platform_client import Platform, day, homes
from harness.portal_client import PortalNetwork

READINGS = int(os.environ.get("DREC_READINGS", 10_000))
DEVICES = int(os.environ.get("DREC_DEVICES", 100_000))


def seconds(work, *arguments):
    start = time.monotonic()
    work(*arguments)
    return time.monotonic() - start


class Measure(PortalNetwork):
    trial_because = "years of daily readings"

    def jobs(self):
        with contextlib.closing(sqlite3.connect(self.path("net/node-0/portal/portal.sqlite"), timeout=60)) as file:
            return file.execute("SELECT count(*) FROM job").fetchone()[0]

    def test_single_readings(self):
        api = Platform(self.port, self.member("developer", self.developer).token())
        names = [f"meter-{number}" for number in range(17)]
        api.upload("Devices", homes(["periods", *names]))
        jobs, each, alone = self.jobs(), READINGS // 16, min(READINGS // 16, 200)
        api.send_singly(names, [0])
        one = alone / seconds(api.send_singly, names[:1], range(1, alone + 1))
        many = 16 * each / seconds(api.send_singly, names[1:], range(1, each + 1))
        print(f"\n1 connection: {one:.1f} readings/s; 16: {many:.1f}/s, {many / one:.1f} times as fast")
        periods = alone / seconds(self.send_periods, api, alone)
        transfers = alone / seconds(self.transfer, api, alone)
        print(f"1 connection: {periods:.1f} readings/s with a start and whole Wh; {transfers:.1f} transfers/s")
        self.assertEqual(self.jobs(), jobs)
        self.assertEqual([row["totalcertifiedReadValue"] for row in api.get("device/my/totalamountread")],
                         [each * 2001 // 2] * 16 + [alone * 2001 // 2, alone * 1000])

    def send_periods(self, api, count):
        with api.connect() as connection:
            for number in range(count):
                api.send("periods", "History", (day(number), day(number + 1), 1), connection=connection)

    def transfer(self, api, count):
        headers = {"Authorization": f"Bearer {api.token}", "Content-Type": "application/json"}
        body = json.dumps({"to": "A3", "kilowattHours": 1}).encode()
        with api.connect() as connection:
            for _ in range(count):
                connection.request("POST", "/v1/acting/A4/transfers", body, headers)
                response = connection.getresponse()
                self.assertEqual(response.status, 200, response.read())

    def test_lists(self):
        api = Platform(self.port, self.member("owner", self.register("developer")[1]).token())
        for size in (100, DEVICES):
            self.assertEqual(api.upload("Devices", homes(f"home-{n}" for n in range(size)))["recorded"], size)
            print(f"\n{size} devices, in ms: the first request, then the last page")
            for path in ("device/my?", "device/my?country=KEN&", "device/my?deviceTypeCode=TC120&",
                         "device/ungrouped/buyerreservation?"):
                first = seconds(api.get, f"{path}pagenumber=1")
                last = sorted(seconds(api.get, f"{path}pagenumber={size // 20}") for _ in range(5))[2]
                print(f"{1000 * first:8.0f} {1000 * last:6.1f}  {path}")
            for path in ("device/my", "device/my/totalamountread"):
                print(f"{1000 * seconds(api.get, path):8.0f}         {path}, unpaged")
