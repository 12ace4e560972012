"""Claims on D-RECs with a history: attested, frozen, corrected, reserved, sold, or redeemed only in part."""

import base64
import csv
import datetime
import json
import os
import signal
import unittest

import pytest

from harness import processes
from harness.claims import WHOLE_DAY, ClaimNetwork, hours, nairobi, serials
from harness.forged_reports import changed, zipped
from harness.proxy import Proxy
from harness.running_network import FAILED
from harness.sales import invoice_options
from harness.settings import DREC
from proof_verified import FROZEN

DATA = os.environ.get("DREC_DATA", "")
SOON = str(datetime.date.today() + datetime.timedelta(days=30))


class ClaimHoldingsTests(ClaimNetwork):
    def claim_in_newark(self, energy, *options):
        return self.claim(f"Newark,USA,2025-01-01,2026-01-01,{energy}\n", *options, period=("--year", "2025"))

    def test_issued_certificates_are_taken_whole_and_reported_with_their_numbers(self):
        project, _ = self.project("EAC", "--grid-connection", "captive")
        self.issued(self.readings("EAC", june=4_300_000))
        self.drec("registry", "request", f"EAC{project}-2025-1..4", "--programme", "3", *self.owner)
        self.anchor(f"EAC{project}-2025-1..3", 7001, "--block", "NJ-25")
        report = self.claim_in_newark(1_500_000, *self.policy(unregistered=False))
        self.assertEqual(serials(self.redemptions()), ["1..2000"])
        self.assertHas(report, eligible=2_000_000, retirements=[], certificates=[
            {"run": f"EAC{project}-2025-1..3", "registry": "PJM-GATS", "block": "NJ-25", "number": "7001"}])
        self.assertEqual(self.table("cdp.csv", "mwh", "tracking_instrument"), [("1.500000", "Registry certificate")])
        self.drec("registry", "retired", f"EAC{project}-2025-1..2", "--id", "R-9", "--on", "2026-01-15", "--document",
                  self.programmes, *self.registrar)
        # The fourth certificate is only requested, so it cannot be redeemed.
        self.assertHas(self.claim_in_newark(9_000_000, "--policy", "annual"), eligible=3_300_000,
                       retirements=[{"run": f"EAC{project}-2025-1..2", "id": "R-9"}])
        self.assertEqual(self.table("cdp.csv", "mwh", "tracking_instrument"),
                         [("0.300000", "D-REC"), ("3.000000", "Registry certificate")])

    def test_energy_frozen_after_redeeming_is_left_out_and_can_be_made_up(self):
        self.project("FROZEN")
        june = self.issued(self.readings("FROZEN", june=1_000_500))
        self.issued(self.readings("FROZEN", july=2_000_000))
        before = self.claim_in_newark(1_500_000)
        self.assertEqual(serials(self.redemptions()), ["1..1500"])
        self.drec("attestation", "revoke", june, "--reason", "fraud", "--yes", *self.auditor)
        after = self.report()
        # Half of D-REC 1001 is from June.
        self.assertHas(after, claim=before["claim"], eligible=499_000, leftOut=1_001_000)
        self.assertGreater(after["firstBlock"], before["lastBlock"])
        self.assertOnPage(f"frozen or doubted as of block {after['lastBlock']:,}")
        thawed = changed(self.files["proofs/energy-1.json"], "state",
                         lambda leaves: [leaf for leaf in leaves if base64.b64decode(leaf["key"])[0] != FROZEN])
        self.judge(zipped(self.files | {"proofs/energy-1.json": thawed}), "proofs")
        self.assertHas(self.claim_in_newark(1_500_000), eligible=1_500_000, leftOut=1_001_000, restates=[])

    def test_offered_and_frozen_energy_is_not_chosen_and_a_freeze_stops_a_plan(self):
        project, _ = self.project("OFFER")
        june, july = (self.issued(self.readings("OFFER", **{month: 1_000_000})) for month in ("june", "july"))
        self.drec("offer", "sell", f"DREC{project}-2025-1001..1200", "--price", "0.085", "--until", SOON, *self.owner)
        self.assertHas(self.plan("Newark,USA,2025-01-01,2026-01-01,9000000\n", period=("--year", "2025")),
                       kilowattHours=1800)
        self.drec("attestation", "revoke", june, "--reason", "fraud", "--yes", *self.auditor)
        self.refused(*self.redeeming, says="Plan again")
        self.claim_in_newark(9_000_000)
        self.assertEqual(serials(self.redemptions()), ["1201..2000"])
        self.drec("attestation", "revoke", july, "--reason", "fraud", "--yes", *self.auditor)
        self.assertHas(self.report(), eligible=0, leftOut=800_000, devices=0, origins=[])

    def test_evidence_corrected_after_redeeming_counts_with_its_new_amount(self):
        self.project("LOWER")
        june = self.issued(self.readings("LOWER", june=1_000_000))
        self.claim_in_newark(1_000_000)
        lower = self.readings("LOWER", june=900_000)
        self.drec("readings", "submit", lower, "--corrects", june, *self.owner)
        correction = self.last_entry()
        for attestor in self.auditor, self.operator:
            self.drec("attestation", "attest", correction, "--file", lower, *attestor)
        self.drec("attestation", "issue", correction, *self.owner)
        self.assertHas(self.report(), eligible=900_000, leftOut=100_000)

    def test_energy_whose_auditor_is_banned_is_left_out_before_it_is_frozen(self):
        auditor = self.account("auditor")
        self.drec("attestor", "allow", auditor[3], *self.initiative)
        self.project("BAN")
        self.issued(self.readings("BAN", june=1_000_000), auditor)
        self.claim_in_newark(400_000)
        # The command stops before it revokes the attestations.
        with Proxy(self.network.public, loses=lambda _, path: path.startswith("/v1/verifications")) as proxy:
            self.drec("attestor", "ban", auditor[3], "--yes", "--public", proxy.url, *self.initiative, code=FAILED)
        self.assertHas(self.claim_in_newark(400_000), eligible=0, leftOut=400_000)

    def test_a_policy_can_exclude_energy_from_payments(self):
        self.plant("lantern", "--capacity-kw", "0.05", "--device-type", "Solar Lantern", "--source", "payment-event",
                   grid=False)
        self.submit(self.write("payments.csv", "deviceExternalId,paidAt,paidDays\nlantern,2025-06-01,30\n"))
        use, year = "Nairobi,KEN,2025-01-01,2026-01-01,1000\n", ("--year", "2025")
        self.assertHas(self.plan(use, *self.policy(derived=False), period=year), kilowattHours=0)
        # Without the option, the directory keeps its policy.
        self.assertHas(self.plan(use, period=year), kilowattHours=0)
        self.assertHas(self.claim(use, "--policy", "annual", period=year), eligible=1000)
        self.assertHas(self.claim(use, *self.policy(derived=False), period=year), eligible=0, contribution=1000)

    def test_a_counter_matches_by_the_hour_only_where_it_was_read_hourly(self):
        self.plant("roof")
        counter = self.write("counter.csv", "id,timestamp,value,unit\n" + "".join(
            f"roof,2026-06-01T{hour:02}:00:00Z,{total},kWh\n" for hour, total in ((6, 50), (7, 53), (8, 54), (12, 60))))
        self.drec("readings", "submit", counter, "--kind", "aggregate", *self.owner)
        report = self.claim(hours("Nairobi,KEN", "2026-06-01T00:00Z", [2000] * 24))
        self.assertHas(report["total"], matched=10_000, hourly=3000)

    @pytest.mark.slow
    def test_one_range_of_more_than_1024_lots_takes_two_redemptions(self):
        self.plant("roof")
        series, self.holder = self.generate("roof,2025-06-01,2025-08-01,1030000\n"), self.account("buyer")
        for first in range(1, 6):
            self.drec("transfer", *(f"{series}-{serial}" for serial in range(first, 1031, 5)), "--to", self.holder[3],
                      *self.owner)
        report = self.claim("Nairobi,KEN,2025-01-01,2026-01-01,1030000\n", period=("--year", "2025"))
        self.assertEqual((report["eligible"], len(self.redemptions())), (1_030_000, 2))

    def test_a_replaced_reading_counts_with_its_new_value(self):
        self.plant("roof")
        self.generate(hours("roof", "2026-06-01T07:00Z", [2000, 7000, 3000]))
        self.generate(hours("roof", "2026-06-01T08:00Z", [1000]), "--replace")
        self.assertHas(self.claim(hours("Nairobi,KEN", "2026-06-01T00:00Z", [9000] * 24)), eligible=6000, leftOut=0)
        self.assertEqual(self.table("match.csv", "matched_wh")[7:10], [("2000",), ("1000",), ("3000",)])

    def test_energy_of_a_suspended_device_is_not_chosen_even_if_it_was_planned(self):
        self.school()
        self.plant("other")
        self.generate(f"other,{WHOLE_DAY},4000\n")
        self.assertHas(self.plan(nairobi(50_000)), kilowattHours=22)
        self.drec("device", "suspend", self.device, "--reason", "falseData", *self.initiative)
        self.refused(*self.redeeming, says="Plan again")
        self.claim(nairobi(50_000))
        self.assertIn("suspended", str(self.planned["warnings"]))
        self.assertEqual(serials(self.redemptions()), ["19..22"])

    @pytest.mark.slow
    def test_the_node_names_the_devices_that_are_suspended_or_whose_owner_is(self):
        first, second = self.plant("first"), self.plant("second")
        self.owner = self.account("developer")
        third = self.plant("third")
        path = f"/v1/suspended-devices?devices={first},{second},{third},D9999"
        self.assertEqual(self.get(path), {"devices": []})
        self.drec("device", "suspend", second, "--reason", "other", *self.initiative)
        self.assertEqual(self.get(path), {"devices": [second]})
        self.drec("account", "suspend", self.owner[3], "--reason", "other", *self.initiative)
        self.assertEqual(self.get(path), {"devices": [second, third]})
        for query in "", "?devices=D0", "?devices=D1..10000,D10002":
            self.assertEqual(self.network.get("/v1/suspended-devices" + query)[0], 400, query)

    def test_energy_that_is_doubted_after_redeeming_is_left_out_until_the_suspension_ends(self):
        devices = {}
        for name, energy in ("before", 2500), ("suspect", 3000), ("after", 4500):
            devices[name] = self.plant(name)
            self.generate(f"{name},{WHOLE_DAY},{energy}\n")
        consumption = nairobi(50_000)
        self.assertHas(self.claim(consumption), eligible=10_000, leftOut=0)
        self.drec("device", "suspend", devices["suspect"], "--reason", "falseData", *self.initiative)
        self.assertHas(self.claim(consumption), eligible=6000, leftOut=4000, devices=2)
        [run] = json.loads(self.files["declared.json"])["doubted"]
        self.assertHas(run, first=3, last=6)
        for old, new, step in (b'"last":6', b'"last":5', "figures"), (b'"last":6', b'"last":2', "claim"):
            self.judge(zipped(self.files | {"declared.json": self.files["declared.json"].replace(old, new)}), step)
        self.drec("device", "reinstate", devices["suspect"], *self.initiative)
        # The end of one doubt must not hide a smaller new one.
        self.drec("device", "suspend", devices["before"], "--reason", "falseData", *self.initiative)
        with open(self.path("earlier.zip"), "wb") as file:
            file.write(zipped(self.files))
        checked = self.verified(file.name, "--genesis", self.path("net/genesis.json"),
                                "--online", f"http://127.0.0.1:{self.network.public}")
        self.assertEqual(checked["verdict"], "faulty")
        self.assertHas(checked["today"], standing="doubted", kilowattHours=6, faultyKilowattHours=2)
        self.drec("device", "reinstate", devices["before"], *self.initiative)
        self.assertHas(self.report(), eligible=10_000, leftOut=0)

    def test_a_device_counts_as_on_the_grid_only_from_its_connection(self):
        device = self.plant("roof", grid=False)
        self.generate(hours("roof", "2026-06-01T07:00Z", [2500]))
        self.drec("device", "update", device, "--grid-connection", "captive", "--effective", "2026-06-01T08:00:00Z",
                  *self.owner)
        self.generate(hours("roof", "2026-06-01T08:00Z", [3500]))
        self.assertHas(self.claim(nairobi(9000), "--policy", "hourly"), eligible=3000, contribution=0)
        report = self.claim(nairobi(9000), "--policy", "annual")
        self.assertEqual([(one["grid"], one["wattHours"]) for one in report["origins"]],
                         [(False, 2500), (True, 3500)])

    def test_energy_in_escrow_is_neither_the_sellers_nor_the_buyers_until_it_is_delivered(self):
        self.school()
        buyer = self.account("buyer")
        page = self.json("project", "publish", "--name", "Schools & <Co>", "--devices", self.device, "--consent", "yes",
                         "--price", "2450", "--currency", "EUR", *self.owner)["number"]
        processes.poll("the page's stock", lambda: self.get(f"/v1/pages/{page}")["availableKilowattHours"] == 18)
        sale = str(self.json("sale", "request", "--project", str(page), "--quantity", "10", "--billing", "Acme",
                             *buyer)["number"])
        self.drec("sale", "accept", sale, *invoice_options(), *self.owner)
        self.assertHas(self.claim(nairobi(50_000)), eligible=8000)
        self.holder, self.beneficiary, self.directory = buyer, "Käufer & \"Söhne\"", self.directory + " bought"
        self.assertHas(self.plan(nairobi(50_000)), kilowattHours=0)
        self.drec("sale", "deliver", sale, *self.owner)
        self.assertHas(self.claim(nairobi(50_000)), eligible=10_000)
        self.assertOnPage("Käufer &amp; &quot;Söhne&quot;")
        self.assertOnPage("Schools &amp; &lt;Co&gt;")

    def test_reserved_energy_is_the_buyers_to_claim(self):
        device, buyer = self.plant("roof"), self.account("buyer")
        self.drec("reservation", "ask", "--devices", device, "--from", "2026-06-01", "--through", SOON, *buyer)
        self.drec("reservation", "accept", self.last_entry(), *self.owner)
        self.generate(hours("roof", "2026-05-31T08:00Z", [4000]) + hours("roof", "2026-06-01T08:00Z", [2500, 2500]))
        use = hours("Nairobi,KEN", "2026-06-01T00:00Z", [2000] * 24)
        self.assertHas(self.plan(use), kilowattHours=0)
        self.holder = buyer
        self.assertHas(self.claim(use)["total"], matched=5000, hourly=4000)

    @pytest.mark.slow
    def test_the_hour_that_a_reservation_cuts_from_a_daily_reading_is_no_sunshine_at_night(self):
        device, self.holder = self.plant("roof"), self.account("buyer")
        self.drec("reservation", "ask", "--devices", device, "--from", "2026-06-01T23:00:00Z", "--through", SOON,
                  *self.holder)
        self.drec("reservation", "accept", self.last_entry(), *self.owner)
        self.generate(f"roof,{WHOLE_DAY},48000\n")
        report = self.claim(hours("Nairobi,KEN", "2026-06-01T00:00Z", [2000] * 24))
        self.assertHas(report["total"], matched=2000, hourly=0)

    def test_nothing_is_signed_if_the_holdings_changed_after_planning(self):
        series = self.school()
        self.assertEqual(serials(self.plan(nairobi(5000))["redemptions"]), ["1..5"])
        self.drec("transfer", f"{series}-3", "--to", "A3", *self.owner)
        self.refused(*self.redeeming, says=("holdings have changed", "Plan again"))
        self.plan(nairobi(5000))
        self.redeem_by_hand(f"{series}-18")
        self.refused(*self.redeeming, says="Plan again")
        self.assertHas(self.claim(nairobi(5000)), eligible=5000, unbound=0)

    def test_redemptions_for_others_or_elsewhere_do_not_cover_the_consumption(self):
        series = self.school()
        self.redeem_by_hand(f"{series}-1", "--beneficiary", "Another Ltd")
        self.redeem_by_hand(f"{series}-2..3", "--location", "DEU")
        self.redeem_by_hand(f"{series}-4..7", "--vintage", "2026", period=("--year", "2019"))
        self.assertHas(self.claim(nairobi(5000)), eligible=5000, unbound=0, contribution=2000)

    def redeem_until_killed(self, *victims):
        """Kills `claim redeem` when the node has taken its first transaction, before it learns of that."""
        def kills(method, path, status):
            if (method, path, status) != ("POST", "/v1/transactions", 200):
                return False
            for victim in (command, *victims):
                victim.kill()
            return True

        with Proxy(self.network.member, keeps=kills) as proxy:
            command = processes.start([DREC, *self.redeeming, "--member", proxy.url], stdin=processes.DEVNULL,
                                      env=self.network.environment())
            self.assertEqual(command.wait(processes.PATIENCE), -signal.SIGKILL)
        processes.poll("the kill is complete", lambda: not victims or self.network.log.closed)

    @pytest.mark.slow
    @unittest.skipUnless(DATA, "DREC_DATA is not set")
    def test_five_months_of_an_inverter_reach_the_bound_and_are_redeemed_once_despite_kills(self):
        with open(os.path.join(DATA, "inverter-27kw-hourly.csv"), encoding="utf-8") as file:
            rows = [row[:3] for row in csv.reader(file) if "2019-01-01" <= row[0] < "2019-06-01"]
        self.plant("inverter", "--capacity-kw", "27.6", "--commissioned", "2018-11-01", country="USA")
        self.generate("".join(f"inverter,{','.join(row)}\n" for row in rows))
        plan = self.plan(hours("Pump,USA", "2019-01-01T00:00Z", [1500] * 151 * 24), "--policy", "hourly",
                         period=("--from", "2019-01-01", "--through", "2019-05-31"))
        # The first hours belong to 2018 in California, and each vintage's last fraction of a kWh is no D-REC yet.
        bound = 0
        for is_2018 in True, False:
            energies = [int(energy) for start, _, energy in rows if (start < "2019-01-01T08") == is_2018]
            left = sum(energies) // 1000 * 1000
            for energy in energies:
                bound, left = bound + min(1500, energy, left), max(0, left - energy)
        self.assertHas(plan["markets"][0]["score"], matched=bound, bound=bound, optimal=True)
        self.assertGreater(len(serials(plan["redemptions"])), 3 * 256)
        self.redeem_until_killed(self.network)
        self.network.start()
        self.assertEqual(len(self.redemptions()), len(plan["redemptions"]))
        # The kill can come before the claim's copy is stored.
        self.drec(*self.redeeming, says="Nothing is left")
        self.refused(*self.redeeming, code=0, says="Nothing is left")
        self.assertEqual(serials(self.redemptions()), serials(plan["redemptions"]))
        self.assertEqual(sum(one["kilowattHours"] for one in self.redemptions()), 5436)
        self.assertHas(self.report()["total"], matched=5_436_000, hourly=bound, hourlyShare=455)
