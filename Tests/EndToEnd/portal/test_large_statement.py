"""A statement of more readings and ranges than one answer about provenance holds."""

import datetime

import pytest

from harness.page_text import words
from harness.portal_client import PortalNetwork

pytestmark = pytest.mark.large


class LargeStatementTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def test_a_statement_is_exact_beyond_ten_thousand_readings_and_sixteen_ranges(self):
        devices, first = 70, datetime.date(2023, 1, 24)
        self.drec("device", "import", self.write("devices.csv", (
            "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,commissioningDate\n" + "".join(
                f"H{number},-1.28,36.82,KEN,ES100,TC120,1,2020-01-01\n" for number in range(devices)))),
            *self.developer)
        # Every other device joins on the last day, far beyond the first 10,000 readings.
        rows = [(number, day) for day in range(290) for number in range(devices) if number % 2 == 0 or day == 289]
        # Two files, since the batches of one may arrive in any order.
        for part in rows[:-devices], rows[-devices:]:
            self.drec("readings", "submit", self.write("reads.csv", "device,start,end,wh\n" + "".join(
                f"H{number},{first + datetime.timedelta(day)},{first + datetime.timedelta(day + 1)},1000\n"
                for number, day in part)), *self.developer)
        series = self.json("lot", "list", "--limit", "1")["items"][0]["range"].rsplit("-", 1)[0]
        names = [f"{series}-{serial}" for serial in range(1, 41, 2)] + [f"{series}-41..{len(rows)}"]
        result = self.drec("redeem", *names, "--beneficiary", "Acme", "--location", "DEU", "--purpose", "Report",
                           "--year", "2022", "--vintage", "2023", *self.developer)
        self.assertIn("outside the market and period of its use", result.stderr)
        entry = self.json("redemption", "list")["items"][0]["entry"]
        page = words(self.member("reader", self.buyer).ask("GET", f"/redemptions/{entry}")[2])
        for fact in ("has redeemed 10165 kWh of solar energy generated in 2023 (Kenya).",
                     "generated outside the market and period",
                     "10.165 MWh",
                     "on behalf of Acme", f"Permanent link: http://127.0.0.1:{self.network.public}/redemptions/"):
            self.assertIn(fact, page)
        # The page's proof has no room for so many readings, so only the history has their days and devices.
        history = words(self.member("auditor", self.buyer).ask("GET", f"/redemptions/{entry}/history")[2])
        for fact in "Period of generation 24 January – 9 November 2023", "and 67 more, 70 in all":
            self.assertIn(fact, history)
            self.assertNotIn(fact, page)
