#!/usr/bin/env python3
"""A buyer secures energy in a browser, its owners give it, and it comes by itself.

Needs Chromium and Playwright.
"""

import datetime
import unittest

from portal_browser import CHROMIUM, PortalWalk
from portal_client import PASSWORD


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class ReservationWalkTests(PortalWalk):
    def enter(self, page, name, who):
        page.goto(self.invite(name, who))
        self.fill(page, login=name.lower(), password=PASSWORD)
        page.click("text=Begin")

    def test_a_buyer_secures_energy_and_uses_it(self):
        year = datetime.date.today().year
        for mark, page in self.small_and_large():
            country = {"s": "Kenya", "l": "Uganda"}[mark]
            code = country[:3].upper()
            for number in range(3):
                self.device(self.developer, f"school-{mark}{number}", "--country", code,
                            "--latitude", "1.3", "--longitude", "34")
            self.enter(page, f"Bea{mark}", self.buyer)
            page.goto(f"{self.home}/find?country={country}")
            self.look(page)
            page.click("text=Reserve the selection")
            self.look(page)
            form = page.locator("form:has([name=amount])")
            self.fill(form, country="Atlantis", amount="50", **{"from": f"{year - 1}-01-01"},
                      to=f"{year}-12-31")
            page.click("text=Find devices")
            page.wait_for_selector("text=No country has this")
            self.fill(form, country=country, offTaker="school")
            page.click("text=Find devices")
            self.assertIn("3 devices", page.inner_text("main"))
            self.look(page)
            page.click("text=Yes, ask for it")
            page.wait_for_selector("text=The owners are asked")
            page.click("text=Log out")
            # The owner hears of it on the first page.
            self.enter(page, f"Dan{mark}", self.developer)
            page.click("text=A buyer asks for")
            self.look(page)
            page.click("text=Give them")
            self.look(page)
            page.click("text=Yes, give them")
            page.wait_for_selector("text=You have given 3 devices")
            self.assertNotIn("not yet", page.inner_text("main"))
            path = self.write("year.csv", "device,start,end,wh\n" + "".join(
                f"school-{mark}{number},{year - 1}-06-01,{year - 1}-06-02,30400\n" for number in range(3)))
            self.drec("reads", "submit", path, *self.developer)
            page.click("text=Log out")
            # Exactly what was wanted has come.
            self.enter(page, f"Bob{mark}", self.buyer)
            page.click("nav >> text=Reservations")
            page.click("tbody tr:first-child a")
            for words in ("50 kWh have come", "yes, 3 devices", "The target is met"):
                self.assertIn(words, page.inner_text("main"))
            self.look(page)
            page.click("nav >> text=Certificates")
            self.assertIn(country, page.inner_text("table"))
        items = self.json("reservation", "list")["items"]
        self.assertEqual([item["completedKilowattHours"] for item in items], [50, 50])


if __name__ == "__main__":
    unittest.main()
