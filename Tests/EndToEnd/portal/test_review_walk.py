"""In a browser: a household has its electricity used each month by itself, and a reviewer judges a strange
day. Needs Chromium and Playwright.
"""

import datetime
import json
import unittest

from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD
from harness.settings import CHROMIUM

FIRST = datetime.date(2023, 7, 1)


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class ReviewWalkTests(PortalWalk):
    def enter(self, page, name, who):
        page.goto(self.invite(name, who))
        self.fill(page, login=name.lower(), password=PASSWORD)
        page.click("text=Begin")

    def test_a_household_and_a_reviewer(self):
        _, auditor = self.register("auditor")
        for mark, page in self.small_and_large():
            home, owner = self.register("developer")
            device = self.device(owner, "ROOF")
            energy = [30_000] * 62 + [45_000] * 6 + [150_000]
            path = self.write("days.csv", "device,start,end,wh\n" + "".join(
                f"ROOF,{FIRST + datetime.timedelta(day)},{FIRST + datetime.timedelta(day + 1)},{wh}\n"
                for day, wh in enumerate(energy)))
            self.assertEqual(len(self.rows("reads", "submit", path, *owner)["held"]), 1)

            self.enter(page, f"Hana{mark}", owner)
            self.look(page)
            page.click("nav >> text=Certificates")
            page.click("text=Monthly orders")
            self.fill(page.locator("form:has([name=share])"), beneficiary="The Otieno family",
                      location="Kenya", purpose="Our own electricity")
            page.click("text=Preview the order")
            page.click("text=Yes, do it each month")
            page.wait_for_selector("text=each month from now on")
            self.look(page)
            page.click("text=Log out")

            self.enter(page, f"Rita{mark}", auditor)
            page.click("text=awaiting your review")
            page.click("tbody tr:first-child a")
            for words in ("2023-09-07", "on 7 days of 2023-09", "is expected to generate about"):
                self.assertIn(words, page.inner_text("main"))
            # The band is a day's share of what the month is expected to give; the held day rises above it.
            month = next(month for month in json.loads(self.network.get(f"/v1/devices/{device}/months")[1])["items"]
                         if month["month"] == "2023-09")
            band, held = page.locator("svg rect.expected"), page.locator("svg rect.redeemed")
            top, height = (int(band.get_attribute(name)) for name in ("y", "height"))
            self.assertEqual((held.get_attribute("height"), held.get_attribute("y")), ("100", "4"))
            for edge, name in (top, "expectedToWattHours"), (top + height, "expectedFromWattHours"):
                self.assertAlmostEqual(104 - edge, 100 * month[name] / 30 / energy[-1], delta=2)
            self.assertGreater(band.bounding_box()["height"], 0)
            self.look(page)
            page.click("text=They are right")
            page.wait_for_selector("text=on the ledger")
            page.click("text=Log out")
            # Sent by the command line, so the portal has no key that could mint them by itself.
            self.assertEqual(len(self.json("reads", "deferred", "--account", home)["items"]), 1)
            self.enter(page, f"Hugo{mark}", owner)
            page.click("text=Readings were released")
            page.click("text=Make certificates")
            page.wait_for_selector("text=have become certificates")
            page.click("text=Log out")
