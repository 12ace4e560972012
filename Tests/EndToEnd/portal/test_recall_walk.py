"""In a browser: a reviewer approves a device, two reviewers recall its energy, and the owner replaces it."""

import unittest

import pytest

from harness.daily_readings import reads
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD
from harness.running_network import TRIAL_PACE
from harness.settings import CHROMIUM


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class RecallWalkTests(PortalWalk):
    def enter(self, page, name, who):
        page.context.clear_cookies()
        page.goto(self.invite(name, who))
        self.fill(page, login=name, password=PASSWORD)
        page.click("text=Begin")

    def decide(self, page, button, consequence, confirmation):
        self.look(page)
        page.click(f"#decision button:has-text('{button}')")
        self.assertIn(consequence, page.inner_text("main"))
        page.click(f"main button:has-text('{confirmation}')")

    @pytest.mark.slow
    def test_approved_energy_is_recalled_and_replaced(self):
        first, opener = self.register("auditor")
        second, confirmer = self.register("auditor")
        for mark, page in self.small_and_large():
            producer, owner = self.register("developer")
            buyer, _ = self.register("buyer")
            device = self.device(owner, "ROOF")
            days = self.write("days.csv", "".join(["device,start,end,wh\n", *reads("ROOF", range(4), 40_000)]))
            self.drec("readings", "submit", days, "--declared", *owner)
            self.drec("transfer", "60kWh", "--to", buyer, "--yes", *owner)
            self.device(owner, "SHED")
            real = self.write("real.csv", "".join(["device,start,end,wh\n", *reads("SHED", range(2), 40_000)]))
            self.drec("readings", "submit", real, "--declared", *owner)
            self.drec("document", "send", "--to", first, "--subject", "Roof", "--note", "Invoice",
                      "--devices", device, *owner)

            self.enter(page, f"rita{mark}", opener)
            self.menu(page, "Reviews")
            self.look(page)
            page.click("main a:has-text('Approve 1 device')")
            self.fill(page.locator("#decision"), note="Seen on site")
            self.decide(page, "Approve the device", "You approve 1 device", "Yes, approve")
            self.menu(page, "Reviews")
            self.assertNotIn("Approve 1 device", page.inner_text("main"))
            page.click("main a:text-is('Recalls')")
            page.click("text=Propose a recall")
            self.fill(page, devices=device, until="2023-07-03", note="The meter was elsewhere", to=second)
            page.click("button:has-text('Propose the recall')")
            self.assertIn("Awaiting a second reviewer", page.inner_text("main"))

            self.enter(page, f"hugo{mark}", owner)
            self.menu(page, "Certificates")
            self.assertIn("an undecided recall", page.inner_text("main"))

            self.enter(page, f"sam{mark}", confirmer)
            self.assertIn("1 recall is awaiting your decision", page.inner_text("main"))
            self.menu(page, "Reviews")
            page.click("tbody a:has-text('Recall ')")
            self.assertIn("The meter was elsewhere", page.inner_text("main"))
            self.decide(page, "Confirm the recall", "The producer will owe 60 kWh", "Yes, recall them")

            self.enter(page, f"hana{mark}", owner)
            page.click("#next:has-text('You owe 60 kWh') a")
            page.click("tbody tr:first-child a")
            self.look(page)
            page.click("button:has-text('Replace the certificates')")
            self.assertIn("-2023-161..220", page.inner_text("main"))
            page.click("button:has-text('Yes, replace them')")
            [recall] = self.json("recall", "list", "--producer", producer)["items"]
            self.assertEqual((recall["owedKilowattHours"], recall["replacedKilowattHours"]), (0, 60))

    @pytest.mark.slow
    def test_a_mixed_decision_says_what_it_issues_and_declines(self):
        self.drec("parameters", "set", "--production", "--approvals-from", "1", "--account-allowance-wh", "1",
                  *TRIAL_PACE, *self.initiative)
        self.addCleanup(self.drec, "parameters", "set", "--account-allowance-wh", "1000000", *self.initiative)
        reviewer, auditor = self.register("auditor")
        for mark, page in self.small_and_large():
            _, owner = self.register("developer")
            roof, shed = (self.device(owner, name) for name in ("ROOF", "SHED"))
            days = self.write("days.csv", "".join(["device,start,end,wh\n", *reads("ROOF", range(4), 40_000)]))
            self.drec("readings", "submit", days, *owner)
            self.drec("document", "send", "--to", reviewer, "--subject", "Both", "--note", "Invoice",
                      "--devices", f"{roof},{shed}", *owner)

            self.enter(page, f"vera{mark}", auditor)
            self.menu(page, "Reviews")
            page.click("main a:has-text('Approve 2 devices')")
            page.check(f"input[type=checkbox][value={roof}]")
            self.assertEqual(page.input_value("[name=from]"), "2023-07-01")
            self.fill(page.locator("#decision"), note="Seen on site", **{"from": "2023-07-04"})
            if mark == "l":
                page.check("[name=declineOthers]")
            self.decide(page, "Approve the ticked", "120 kWh still wait", "Yes, approve")
            self.assertIn("40 kWh that waited are issued", page.inner_text("main"))
            if mark == "s":
                self.menu(page, "Reviews")
                page.click("main a:has-text('Approve 1 device')")
                self.fill(page.locator("#decision"), note="There is no shed")
                self.decide(page, "Decline 1 device", f"You decline {shed}.", "Yes, decline")
            self.assertIn("Declined", page.inner_text(f"li:has(input[value={shed}])"))
            self.look(page)
            self.menu(page, "Reviews")
            self.assertNotIn("Approve 1 device", page.inner_text("main"))
