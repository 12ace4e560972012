"""In a browser: a reviewer reads the screen's findings, dismisses some, and inspects a sample."""

import datetime
import random
import unittest

import pytest

from harness import processes
from harness.portal_browser import PortalWalk, reloaded
from harness.portal_client import PASSWORD
from harness.settings import CHROMIUM

DAYS = [datetime.date(2025, 1, 1) + datetime.timedelta(number) for number in range(61)]
PHOTO = {"name": "meter.jpg", "mimeType": "image/jpeg", "buffer": b"\xff\xd8\xff\xe0 a meter"}


def serial(owner, plant):
    return f"M-{owner[3]}-{plant}"


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class ScreenWalkTests(PortalWalk):
    def enter(self, page, name, who):
        page.context.clear_cookies()
        page.goto(self.invite(name, who))
        self.fill(page, login=name, password=PASSWORD)
        page.click("text=Begin")

    def fleet(self, place, plants):
        """Registers an owner with plants of 25 kW and their daily Wh. Returns it and the devices."""
        _, owner = self.register("developer")
        table = "".join(f"{name},KEN,{place[0] + index / 20},{place[1]},25,2021-01-05,yes,{serial(owner, name)}\n"
                        for index, name in enumerate(plants))
        file = self.write("devices.csv", f"name,country,lat,lon,kW,since,Grid connected,meterSerial\n{table}")
        devices = [row["device"] for row in self.rows("device", "import", file, *owner)["registered"]]
        self.drec("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + "".join(
            f"{name},{start}T00:00+03:00,{end}T00:00+03:00,{energy}\n" for name, days in plants.items()
            for start, end, energy in zip(DAYS, DAYS[1:], days, strict=False))), *owner)
        return owner, devices

    def screen(self, page):
        self.menu(page, "Reviews")
        page.click("main a:text-is('Findings')")
        page.click("button:has-text('Screen now')")
        processes.poll("the screen has run", lambda: "Screen now" in reloaded(page))

    @pytest.mark.slow
    def test_findings_order_the_queue_and_are_dismissed_with_a_reason(self):
        dice = random.Random(1)
        weather = [dice.randrange(30_000, 110_000) for _ in DAYS[1:]]

        def measured():
            return [round(day * dice.uniform(0.9, 1.1)) for day in weather]

        for longitude in (36.7, 36.9):
            self.fleet((-1.2, longitude), {"neighbour": measured()})
        honest, [plain] = self.fleet((-1.1, 36.8), {"plain": measured()})
        forger, [roof, fake] = self.fleet((-1.0, 36.8), {"roof": measured(), "fake": [100_003] * len(weather)})
        for mark, page in self.small_and_large():
            reviewer, auditor = self.register("auditor")
            for owner, devices in ((honest, plain), (forger, f"{roof},{fake}")):
                self.drec("document", "send", "--to", reviewer, "--subject", "Plants", "--note", "Invoice",
                          "--devices", devices, *owner)
            self.enter(page, f"rita{mark}", auditor)
            self.screen(page)
            self.menu(page, "Reviews")
            self.look(page)
            self.assertIn("1 with findings", page.inner_text("tbody tr:has-text('Approve')"))
            page.click("main a:has-text('Approve 2 devices')")
            self.look(page)
            flagged = page.inner_text(f"li:has(input[value={fake}])")
            self.assertIn("60 days lie on a straight line", flagged)
            self.assertIn("Median of 3 neighbours", flagged)
            self.assertIn("Follows the weather", page.inner_text(f"li:has(input[value={roof}])"))
            page.click("#decision button:has-text('Approve all')")
            self.assertIn("Say why you approve a doubtful device", page.inner_text("main"))
            papers = page.url

            page.click("main a:text-is('Findings')")
            page.check(f"input[value={fake}]")
            page.click("button:has-text('Dismiss the ticked')")
            self.assertIn("Say why they are harmless", page.inner_text("main"))
            self.look(page)
            self.fill(page, note="A <b>limiter</b>")
            page.click("button:has-text('Dismiss the ticked')")
            self.screen(page)
            self.assertEqual(page.locator("main input[type=checkbox]").count(), 0)
            page.goto(papers)
            self.assertIn("Dismissed: “A <b>limiter</b>”", page.text_content("main"))

            self.enter(page, f"otto{mark}", forger)
            page.goto(papers)
            self.assertNotIn("straight line", page.content())
            self.assertEqual(page.goto(papers.rpartition("/papers")[0] + "/screen").status, 403)

    @pytest.mark.slow
    def test_an_inspection_leads_from_a_missing_device_to_its_recall(self):
        for mark, page in self.small_and_large():
            _, auditor = self.register("auditor")
            owner, [roof, ghost] = self.fleet((1.0 if mark == "s" else 2.0, 38.0),
                                              {"roof": [50_000] * 20, "ghost": [50_000] * 20})
            self.enter(page, f"ines{mark}", auditor)
            self.menu(page, "Reviews")
            page.click("main a:text-is('Inspections')")
            self.fill(page, until="2025-04-01", draws="59", producer=owner[3], **{"from": "2024-12-01"})
            self.look(page)
            page.click("button:has-text('Draw the sample')")
            self.assertIn("2 devices are drawn", page.inner_text("main"))
            for device, outcome in ((roof, "confirmed"), (ghost, "missing")):
                page.click(f"tbody a:text-is('{device}')")
                self.fill(page, serial=serial(owner, "roof").lower())
                page.click("button:has-text('Compare the number')")
                self.assertEqual(page.locator("section .notice.good").count(), int(device == roof))
                self.assertEqual(page.locator("section .notice.bad").count(), int(device == ghost))
                self.assertNotIn(serial(owner, "ghost"), page.content())
                self.fill(page, outcome=outcome)
                page.set_input_files("input[type=file]", PHOTO)
                self.look(page)
                page.click("button:has-text('Record the visit')")
            self.look(page)
            visits = page.url
            page.click("button:has-text('Propose its recall')")
            self.assertIn("Awaiting a second reviewer", page.inner_text("main"))
            page.goto(visits)
            page.click("button:has-text('Publish the inspection')")
            self.assertIn("no finding can be changed later", page.inner_text("main"))
            page.click("button:has-text('Yes, publish it')")
            page.click("text=Public record")
            self.assertIn("Device not found", page.inner_text("main"))
            self.look(page)
            lot = self.json("lot", "list", "--owner", owner[3])["items"][-1]["range"]
            page.goto(page.url.rpartition("/inspections")[0] + f"/drecs/{lot}")
            self.assertIn("is overstated", page.inner_text("main"))
            self.look(page)
