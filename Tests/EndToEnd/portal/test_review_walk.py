"""In a browser: a household has its electricity used each month by itself, and a reviewer judges a strange
day. Needs Chromium and Playwright.
"""

import datetime
import json
import unittest

import pytest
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

    @pytest.mark.slow
    def test_a_household_and_a_reviewer(self):
        _, auditor = self.register("auditor")
        for mark, page in self.small_and_large():
            home, owner = self.register("developer")
            device = self.device(owner, "ROOF")
            energy = [30_000] * 62 + [165_000] * 6 + [150_000]
            path = self.write("days.csv", "device,start,end,wh\n" + "".join(
                f"ROOF,{FIRST + datetime.timedelta(day)},{FIRST + datetime.timedelta(day + 1)},{wh}\n"
                for day, wh in enumerate(energy)))
            self.assertEqual(len(self.rows("readings", "submit", path, *owner)["held"]), 1)

            self.enter(page, f"Hana{mark}", owner)
            self.look(page)
            self.menu(page, "Certificates")
            page.click("text=Monthly orders")
            self.fill(page.locator("form:has([name=share])"), beneficiary="The Otieno family",
                      location="Kenya", purpose="Our own electricity")
            page.click("text=Preview the order")
            page.click("text=Yes, do it each month")
            page.wait_for_selector("text=each month from now on")
            self.look(page)
            self.log_out(page)

            self.enter(page, f"Rita{mark}", auditor)
            page.click(":is(#next, .tasks li):has-text('awaiting your review') a")
            page.click("tbody tr:first-child a")
            for words in ("7 Sep 2023", "on 7 days of September 2023", "is expected to generate about"):
                self.assertIn(words, page.inner_text("main"))
            # The lines are a day's share of what the month is expected to give; the held day rises above them.
            month = next(month for month in json.loads(self.network.get(f"/v1/devices/{device}/months")[1])["items"]
                         if month["month"] == "2023-09")
            days = page.locator(".bars").first
            held = days.locator("rect.sun:not(.partial)")
            self.assertEqual(held.text_content(), "7 Sep 2023: 150 kWh")
            top, height = (float(held.get_attribute(name)[:-1]) for name in ("y", "height"))
            for line, y, name in (("rect:not(.sun)", "y", "expectedToWattHours"),
                                  (".trace", "y1", "expectedFromWattHours")):
                edge = float(days.locator(line).first.get_attribute(y)[:-1])
                self.assertAlmostEqual((top + height - edge) / height, month[name] / 30 / energy[-1], delta=0.02)
            self.assertGreater(held.bounding_box()["height"], 0)
            self.look(page)
            page.click("text=Release readings")
            page.wait_for_selector("text=This cannot be undone")
            page.click("button:text('Release readings')")
            page.wait_for_selector("text=have become certificates")
            self.assertEqual(self.json("readings", "deferred", "--account", home)["items"], [])
            self.log_out(page)
