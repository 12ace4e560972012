"""A buyer secures energy in a browser, two of three owners give it, it comes by itself and is used; a stranger
checks the proof.

Needs Chromium and Playwright.
"""

import datetime
import json
import re
import unittest
import urllib.parse

import pytest
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD
from harness.processes import PATIENCE
from harness.settings import CHROMIUM, WAITING


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class ReservationWalkTests(PortalWalk):
    def enter(self, page, name, who):
        page.goto(self.invite(name, who))
        self.fill(page, login=name.lower(), password=PASSWORD)
        page.click("text=Begin")

    def generate(self, mark, month, energy, owners):
        path = self.write("day.csv", f"device,start,end,wh\nschool-{mark},{month}-01,{month}-02,{energy}\n")
        for owner in owners:
            self.drec("readings", "submit", path, *owner)

    def column(self, page, caption, place):
        cells = page.locator(f"table:has(caption:has-text('{caption}')) tbody tr > :nth-child({place})")
        return [text.strip() for text in cells.all_text_contents()]

    def redeem(self, page, country, year):
        """Uses what has come; the address of its statement."""
        self.fill(page.locator("form:has([name=beneficiary])"), amount="50", beneficiary="Lake Foods",
                  location="Germany", purpose="Scope 2", period=str(year))
        page.click("text=Preview the statement")
        page.click("text=Yes, redeem 50 kWh")
        page.click("main a[href^='/redemptions/']")
        for words in ("Lake Foods", "50\u00a0kWh of solar energy", f"generated in {year} ({country})",
                      "outside the market of its use"):
            self.assertIn(words, page.inner_text("article"))
        self.look(page)
        return urllib.parse.urlsplit(page.url).path

    def check_as_a_stranger(self, statement):
        """Somebody without a login, at the public port."""
        context = self.browser.new_context(extra_http_headers=WAITING)
        self.addCleanup(context.close)
        page, home = context.new_page(), f"http://127.0.0.1:{self.network.public}"
        page.set_default_timeout(1_000 * PATIENCE)
        page.goto(home + statement)
        with page.expect_download() as download:
            page.click(".downloads a:text-is('proof')")
        page.goto(f"{home}/verify")
        page.set_input_files("#proof", download.value.path())
        page.wait_for_selector("#result[data-outcome]", state="attached")
        report = json.loads(page.text_content("#report"))
        self.assertTrue(report["holds"], report["steps"])
        sources = report["statement"]["sources"]
        self.assertEqual((sum(source["shareWattHours"] for source in sources),
                          len({source["device"] for source in sources})), (50_000, 2))

    @pytest.mark.slow
    def test_a_buyer_secures_energy_and_uses_it(self):
        year = datetime.date.today().year
        second, third = (self.register("developer")[1] for _ in range(2))
        owners = self.developer, second, third
        for mark, page in self.small_and_large():
            country = {"s": "Kenya", "l": "Uganda"}[mark]
            code = country[:3].upper()
            for owner in owners:
                self.device(owner, f"school-{mark}", "--country", code, "--latitude", "1.3", "--longitude", "34")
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
            page.click("text=Yes, ask the owners")
            page.wait_for_selector("text=The owners are asked")
            self.log_out(page)
            # The owner hears of it on the first page.
            self.enter(page, f"Dan{mark}", self.developer)
            page.click("#next:has-text('A buyer asks for') a")
            page.click("tbody tr:first-child a")
            self.look(page)
            page.click("text=Commit devices")
            self.look(page)
            page.click("text=Yes, commit them")
            page.wait_for_selector("text=You have committed 1 device")
            self.assertNotIn("Not committed", page.inner_text("main"))
            entry = re.search(r"/reservations/(\d+)", page.url).group(1)
            self.log_out(page)
            self.drec("reservation", "accept", entry, *second, says="accepted for 1 device")
            self.drec("reservation", "decline", entry, *third, says="declined for 1 device")
            # June brings a part, of those who said yes.
            self.generate(mark, f"{year - 1}-06", 15_200, owners)
            self.enter(page, f"Bob{mark}", self.buyer)
            self.menu(page, "Reservations")
            page.click("tbody tr:first-child a")
            self.assertIn("Delivered 30 kWh Devices committed 2 of 3", " ".join(page.inner_text("main").split()))
            self.assertEqual(self.column(page, "Answers", 2), ["1 device declined", *["1 device committed"] * 2])
            # In July exactly what was wanted has come.
            self.generate(mark, f"{year - 1}-07", 30_400, owners[:2])
            page.reload()
            for words in ("Delivered 50 kWh", "The target is met"):
                self.assertIn(words, " ".join(page.inner_text("main").split()))
            self.assertEqual([self.column(page, "Deliveries", place) for place in (1, 2)],
                             [[f"July {year - 1}", f"June {year - 1}"], ["19.6", "30.4"]])
            self.look(page)
            page.click("text=Redeem or transfer")
            self.assertIn(country, page.inner_text("table"))
            self.check_as_a_stranger(self.redeem(page, country, year - 1))
        items = self.json("reservation", "list")["items"]
        self.assertEqual([item["completedKilowattHours"] for item in items], [50, 50])
