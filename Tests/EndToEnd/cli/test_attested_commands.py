"""Commands of attested energy: their previews, their doubts, and what they keep."""

import csv
import datetime
import json

from harness.attested_network import AttestedNetwork
from harness.page_text import words
from harness.processes import poll
from harness.proxy import Proxy
from harness.running_network import FAILED, REFUSED, USAGE

SOON = str(datetime.date.today() + datetime.timedelta(days=30))


class AttestedCommandTests(AttestedNetwork):
    def test_a_sale_shows_its_unit_and_total(self):
        project, _ = self.project("SALE")
        self.issued(self.readings("SALE", june=12_000_000))
        sell = ("--price", "85", "--until", SOON, *self.owner)
        self.refused("offer", "sell", f"eac{project}-2025-1..2", *sell, says="for each kWh")
        self.drec("offer", "sell", f"DREC{project}-2025-5001..5002", *sell,
                  says=("2 kWh at 85 EDM per kWh", "85 EDM for each kWh is far above"))
        self.drec("registry", "request", f"EAC{project}-2025-1..2", "--programme", "3", *self.owner)
        self.anchor(f"EAC{project}-2025-1..2", 1)
        result = self.drec("offer", "sell", f"EAC{project}-2025-1..2", *sell)
        self.assertIn("85 USD per MWh. There is no rate for EDM", result.stderr)
        self.assertIn("2000 kWh at 85 EDM per MWh, 170 EDM in all", result.stderr)
        result = self.drec("offer", "buy", self.last_entry(), "--quantity", "2", "--at-most", "174", *self.buyer)
        for output in (result.stderr, result.stdout):
            self.assertIn("2 MWh at 85 EDM per MWh, 173.4 EDM in all", output)

    def page(self, path):
        return words(self.network.get(path)[1].decode())

    def test_certificates_under_a_tariff_are_sold_and_a_price_per_kwh_is_flagged(self):
        self.drec("programme", "set", self.programmes, "--only", "7", "--registrar", "A6", *self.initiative)
        seller = self.account("developer")
        device = self.roof("SMART", "--capacity-kw", "25", "--latitude", "42.3", "--longitude", "-71.8", owner=seller)
        project = self.drec("pool", "open", "--programme", "7", "--region", "US-MA", "--facility", "SMART",
                            *seller).stdout.split()[0]
        self.drec("pool", "assign", project, "--devices", device, "--from", "2025-01-01", *seller)
        file = self.write("smart.csv", "device,start,end,wh\n" + "".join(
            f"SMART,2025-{month:02}-01,2025-{month + 1:02}-01,3000000\n" for month in range(4, 10)))
        entry = self.submit(file, seller)
        for attestor in self.auditor, self.operator:
            self.drec("attestation", "attest", entry, "--file", file, *attestor)
        self.drec("attestation", "issue", entry, *seller)
        eacs = f"EAC{project[1:]}-2025-1..18"
        self.drec("registry", "request", eacs, "--programme", "7", *seller)
        self.anchor(eacs, 1)
        sell = ("offer", "sell", eacs, "--until", SOON, *seller)
        self.drec(*sell, "--price", "0.03", says="0.03 EDM for each MWh is far below")
        self.drec("offer", "withdraw", self.last_entry(), *seller)
        self.refused("units", "rate", "1.5", "US$", *self.initiative, code=USAGE, says="not a currency")
        self.drec("units", "rate", "1.5", "usd", *self.initiative)
        self.drec(*sell, "--price", "40.01", says=("60.02 USD per MWh", "it is above that"))
        self.drec("offer", "withdraw", self.last_entry(), *seller)
        self.assertNotIn("Check the price", self.drec(*sell, "--price", "30").stderr)
        offer = self.last_entry()
        self.drec("units", "rate", "0", "USD", *self.initiative)
        self.assertEqual(self.get(f"/v1/offers/{offer}")["rate"], {"currency": "USD", "micro": 1_500_000})
        self.assertIn("the price is 45 USD per MWh", str(self.network.get(f"/offers/{offer}")[1]))
        self.drec("offer", "buy", offer, "--quantity", "18", "--at-most", "550.8", *self.buyer, says="45 USD per MWh")
        self.assertEqual(self.json("units", "balance", seller[3])["amount"], "529.2")

    def test_a_registry_s_number_finds_its_certificate_and_names_its_granules(self):
        project, _ = self.project("SERIAL")
        self.issued(self.readings("SERIAL", june=2_500_000))
        eacs = f"EAC{project}-2025-1..2"
        self.drec("registry", "request", eacs, "--programme", "3", *self.owner)
        self.assertNotIn("registryId", self.get(f"/v1/eacs/{eacs}")["records"][0])
        self.anchor(eacs, 86_501, "--block", "NJ-7")
        granule = self.get(f"/v1/eacs/{eacs}")["records"][1]
        self.assertEqual(granule["registryId"], granule["id"].replace("-20250002-", "-86502-"))
        self.drec("show", granule["registryId"], says=f"range: DREC{project}-2025-1001..2000")
        for text in "86502", "nj7-86502", "PJM-GATS+86502", granule["registryId"], granule["id"]:
            self.assertIn(f"DREC{project}-2025-1001..2000", self.page(f"/search?q={text}"), text)
        for text in "86503", "MA-7+86502", "%2386502":
            self.assertNotIn(f"DREC{project}", self.page(f"/search?q={text}"), text)

    def test_a_suspension_stops_offers_and_registries_until_it_is_lifted(self):
        project, device = self.project("SUSPECT")
        self.issued(self.readings("SUSPECT", june=3_000_000))
        series = f"{project}-2025"
        self.drec("registry", "request", f"EAC{series}-1", "--programme", "3", *self.owner)
        sell = ("--price", "0.085", "--until", SOON, *self.owner)
        self.drec("offer", "sell", f"DREC{series}-2001..2010", *sell)
        steps = (
            ("offer", "buy", self.last_entry(), "--quantity", "1", "--at-most", "1", *self.buyer),
            ("offer", "sell", f"DREC{series}-2011..2020", *sell),
            ("registry", "request", f"EAC{series}-2", "--programme", "3", *self.owner),
            ("registry", "record", f"EAC{series}-1", "--number", "87001", "--issued", "2025-08-01",
             "--document", self.programmes, *self.registrar))
        self.drec("device", "suspend", device, "--reason", "duplicate", *self.initiative)
        for step in steps:
            self.refused(*step, says="doubted")
        self.assertNotIn(f"EAC{series}", self.drec("registry", "due").stdout)
        self.drec("registry", "list", "--series", series, says="from a suspended device")
        self.assertIn(device, self.suspended_devices())
        self.drec("device", "reinstate", device, *self.initiative)
        self.assertNotIn(device, self.suspended_devices())
        for step in steps:
            self.drec(*step)

    def test_cancelled_numbers_stay_in_the_history(self):
        project, _ = self.project("CANCEL")
        self.issued(self.readings("CANCEL", june=3_000_000))
        eacs, second = f"EAC{project}-2025-1..3", f"DREC{project}-2025-1500"
        cancel = ("registry", "cancel", eacs, "--document", self.programmes, *self.registrar)
        entries = []
        for number in 7_001, 7_101:
            self.drec("registry", "request", eacs, "--programme", "3", *self.owner)
            self.refused(*cancel, says="is only requested")
            self.anchor(eacs, number, "--block", "B-1")
            self.drec(*cancel)
            entries.append(self.last_entry())
            self.refused(*cancel, says=f"{number} was already cancelled by entry #{entries[-1]}")
        self.drec("registry", "show", eacs, says=(
            "cancelled numbers 7001 to 7003 of block B-1", "numbers 7101 to 7103", f"by entry #{entries[0]}."))
        self.drec("provenance", second, says=(f"EAC{project}-2025-2: the registry cancelled number 7002", "  cancel  "))
        cancelled = self.get(f"/v1/drecs/{second}/provenance")["verified"]["cancellations"]
        self.assertEqual([(one["number"], one["lastNumber"], str(one["entry"])) for one in cancelled],
                         [(7_102, 7_102, entries[1]), (7_002, 7_002, entries[0])])
        page = self.page(f"/drecs/{second}")
        self.assertRegex(page, "Requested.* by the registry: number 7002 of block B-1.*Requested.*number 7102 of")
        self.assertNotIn("Refused", page)
        self.assertIn("cancelled 3 registry certificates", self.page("/"))

    def test_frozen_energy_names_its_origin_and_cause_and_is_not_for_sale(self):
        project, device = self.project("FROZEN")
        june, july = (self.issued(self.readings("FROZEN", **{month: 2_000_000})) for month in ("june", "july"))
        self.drec("offer", "sell", f"DREC{project}-2025-1..10", "--price", "0.085", "--until", SOON, *self.owner)
        offer = self.last_entry()
        self.assertIn("10 kWh for sale (United States)", self.page(f"/offers/{offer}"))
        self.drec("attestation", "revoke", june, "--reason", "fraud", "--yes", *self.auditor)
        revocation = self.last_entry()
        lower = self.readings("FROZEN", july=1_900_000)
        self.drec("readings", "submit", lower, "--corrects", july, *self.owner)
        correction = self.last_entry()

        def freezes():
            found = self.get(f"/v1/eacs/EAC{project}-2025-1..4")["verified"]["freezes"]
            return [(one["cause"], str(one["entry"]), one["wattHours"], one["awaited"], one["devices"], one["start"])
                    for one in found]

        # The state has one hole for both months.
        revoked = ("revoked", revocation, 2_000_000, True, [device], "2025-06-01T00:00:00Z")
        self.assertEqual(freezes(), [
            revoked, ("corrected", correction, 2_000_000, True, [device], "2025-07-01T00:00:00Z")])
        for command in ("provenance", f"DREC{project}-2025-5"), ("registry", "show", f"EAC{project}-2025-1"):
            self.drec(*command, says=(f"Generated by\n  {device}  2025-06-01",
                                      f"#{revocation}, because an attestation", "attested and issued"))
        page = self.page(f"/drecs/DREC{project}-2025-2500")
        for fact in ("generated July 2025", f"device {device}", "because its readings were corrected",
                     f"entry {correction}", "when the correction is attested"):
            self.assertIn(fact, page)
        self.assertIn("not for sale now (United States)", self.page(f"/offers/{offer}"))
        later = str(datetime.date.today() + datetime.timedelta(days=60))
        self.refused("offer", "extend", offer, "--until", later, *self.owner, says="are frozen")
        for attestor in self.auditor, self.operator:
            self.drec("attestation", "attest", correction, "--file", lower, *attestor)
        self.drec("attestation", "issue", correction, *self.owner)
        self.assertEqual(freezes(), [
            revoked, ("corrected", correction, 100_000, False, [device], "2025-07-01T00:00:00Z")])
        self.drec("provenance", f"DREC{project}-2025-4000", says="next attested energy takes its place")

    def test_energy_of_a_later_year_is_outside_the_period_of_a_statement(self):
        project, _ = self.project("LATER")
        for start, end in ("2025-12-01", "2026-01-01"), ("2026-01-01", "2026-02-01"):
            self.issued(self.write("later.csv", f"device,start,end,wh\nLATER,{start},{end},900000\n"))
        for part, is_inside in ("1..100", True), ("801..1000", False):
            result = self.drec("redeem", f"DREC{project}-2025-{part}", "--beneficiary", "Acme", "--location", "USA",
                               "--purpose", "Report", "--year", "2025", *self.owner)
            page = self.page(f"/redemptions/{self.last_entry()}")
            self.assertEqual(["outside the period" not in result.stderr, "for its electricity" in page,
                              "in 2025 and 2026 (" not in page, "outside the period" not in page],
                             [is_inside] * 4, page)
            saved = self.network.get(f"/redemptions/{self.last_entry()}")[1].decode()
            result = self.verified(self.write("saved.html", saved), "--genesis", self.path("net/genesis.json"))
            self.assertEqual(result["verdict"], "good", result["pageDifference"])

    def test_a_registrar_is_shown_amounts_and_odd_dates_and_the_history_names_the_registry(self):
        project, _ = self.project("DATES")
        self.issued(self.readings("DATES", june=2_000_000))
        eacs = f"EAC{project}-2025-1..2"
        self.drec("registry", "request", eacs, "--programme", "3", *self.owner, says="2 MWh, will be locked")
        awaiting = ("registry", "list", "--awaiting")
        self.assertIn(eacs, self.drec(*awaiting, self.registrar[3]).stdout)
        self.assertNotIn(eacs, self.drec(*awaiting, self.owner[3]).stdout)
        self.anchor(eacs, 9_001)
        self.assertNotIn(eacs, self.drec(*awaiting, self.registrar[3]).stdout)
        retired = ("registry", "retired", f"EAC{project}-2025-2", "--id", "R-9", "--document", self.programmes,
                   *self.registrar)
        self.refused(*retired, "--on", SOON, says="is in the future")
        self.drec(*retired, "--on", "2020-09-01", says=("1 MWh, will be retired", "lies before 2025"))
        self.drec("registry", "list", says="retired as R-9")
        self.drec("account", "show", self.owner[3], says="kWh more are with a registry")
        self.assertIn(b"<strong>Retired</strong> at", self.network.get(f"/drecs/DREC{project}-2025-1001")[1])

    def test_a_ban_that_stopped_early_is_finished(self):
        auditor = self.account("auditor")
        self.drec("attestor", "allow", auditor[3], *self.initiative)
        self.project("BAN")
        entry = self.issued(self.readings("BAN", june=12_000_000), auditor)
        ban = ("attestor", "ban", auditor[3], "--yes", *self.initiative)
        proxy = Proxy(self.network.public, loses=lambda _, path: path.startswith("/v1/verifications"))
        with proxy:
            self.drec(*ban, "--public", proxy.url, code=FAILED)
        self.assertEqual(self.get(f"/v1/verifications/{entry}")["status"], "issued")
        self.drec(*ban, says="1 attestation was revoked")
        self.assertEqual(self.get(f"/v1/verifications/{entry}")["status"], "frozen")
        self.refused(*ban, code=0, says="banned already")

    def test_a_programme_keeps_what_is_not_named(self):
        def programme():
            return {**self.get("/v1/programmes")["items"][3], "effective": None}

        self.drec("programme", "set", self.programmes, "--only", "4", "--registrar", "A6", *self.initiative)
        before = programme()
        prices = self.write("prices.csv", "number,high_micro_per_mwh\n4,80000000\n")
        self.drec("programme", "set", prices, *self.initiative)
        self.assertEqual(programme(), {**before, "highMicroPerMegawattHour": 80_000_000})
        self.drec("programme", "set", prices, "--no-registrars", *self.initiative)
        self.assertEqual(programme()["registrars"], [])

    def test_a_device_outside_the_region_needs_a_yes(self):
        project, _ = self.project("HOME")
        for name, latitude, longitude in (("LA", "34.05", "-118.24"), ("ALBANY", "42.65", "-73.95")):
            device = self.roof(name, "--latitude", latitude, "--longitude", longitude)
            assign = ("pool", "assign", f"P{project}", "--devices", device, "--from", "2025-01-01", *self.owner)
            self.refused(*assign, code=USAGE, says=f"outside it: {device}")
        self.drec(*assign, "--yes", "--time-zone", "America/New_York", says="from 2025-01-01T05:00:00Z")

    def test_readings_are_compared_at_the_resolution_and_precision_of_the_file(self):
        self.project("SUM")
        entry = self.submit(self.readings("SUM", june=12_000_400, july=11_000_000))
        days = [datetime.date(2025, 6, 1) + datetime.timedelta(days=day) for day in range(31)]
        daily = [f"SUM,{start},{end},400" for start, end in zip(days, days[1:])] + ["SUM,2025-07-01,2025-08-01,11000"]

        def attest(unit, lines, attestor, code):
            file = self.write("own.csv", "device,start,end,value,unit\n" + "".join(f"{row},{unit}\n" for row in lines))
            self.drec("attestation", "attest", entry, "--file", file, *attestor, code=code)

        attest("kWh", daily[:10] + daily[11:], self.operator, REFUSED)
        attest("kWh", [f"{line}.000" for line in daily], self.operator, REFUSED)
        attest("kWh", daily, self.operator, 0)
        attest("Wh", ["SUM,2025-06-01,2025-08-01,23000401"], self.auditor, REFUSED)
        attest("Wh", ["SUM,2025-06-01,2025-08-01,23000400"], self.auditor, 0)

    def test_own_and_closed_plants_are_doubted_from_10_kw_up(self):
        header = "externalId,latitude,longitude,countryCode,capacity,commissioningDate\n"

        def table(*rows):
            lines = "".join(f"{name},-1.28,36.82,KEN,{size},2021-03-01\n" for name, size in rows)
            return self.write("devices.csv", header + lines)

        first = self.rows("device", "import", table(("A", 10), ("B", 9)), *self.owner)["registered"]
        self.drec("device", "close", first[0]["device"], *self.owner)
        rows = self.rows("device", "import", table(("C", 10), ("D", 9)), *self.owner, code=REFUSED)
        self.assertEqual([row["externalId"] for row in rows["refused"]], ["C"])
        self.drec("device", "import", table(("C", 10)), "--accept-doubts", *self.owner)
        self.drec("device", "doubles", "--country", "KEN", says=f"{first[0]['device']} of A2 (closed)")

    def test_a_device_counts_from_the_end_of_what_was_certified_elsewhere(self):
        self.roof("LATE", "--counts-from", "2025-07-01")
        rows = self.rows("readings", "submit", self.readings("LATE", june=9_000_000, july=9_000_000), *self.owner,
                         code=REFUSED)
        self.assertEqual(([row["refusal"] for row in rows["refused"]], len(rows["accepted"])), ([420], 1))
        device = self.roof("STC", "--deemed-through", "2030", "--deemed-certificates", "PVD1-90",
                           "--time-zone", "Australia/Sydney")
        self.assertEqual(self.get(f"/v1/devices/{device}")["countsFrom"], "2030-12-31T13:00:00Z")
        self.drec("device", "profile", "show", device, *self.owner, says="PVD1-90")

    def test_a_reservation_expects_only_unrecorded_time_in_local_days(self):
        year = int(SOON[:4])
        self.roof("FREE", "--country", "MEX", "--latitude", "20", "--longitude", "-100", "--capacity-kw", "36.5")
        self.submit(self.readings("FREE", june=3_000_000))
        days = (datetime.date(year + 1, 1, 1) - datetime.date(2025, 1, 1)).days
        self.drec("reservation", "ask", "--country", "MEX", "--from", "2025-01-01", "--through", f"{year}-12-31",
                  *self.buyer, says=f"about {(days - 30) * 200} kWh in the time that has no readings yet")
        self.drec("reservation", "show", self.last_entry(),
                  says=("Readings count if they are sent by", "at each device’s location"))

    def test_a_reservation_leads_to_requests_whose_periods_do_not_overlap(self):
        device = self.roof("IREC", "--country", "IND", "--latitude", "20", "--longitude", "75")
        self.drec("reservation", "ask", "--devices", device, "--from", "2025-01-01", "--through", SOON, *self.buyer)
        reservation = self.last_entry()
        self.drec("reservation", "accept", reservation, *self.owner)
        request = ("reservation", "request-certificates", reservation, "--programme", "1", *self.buyer)
        self.submit(self.readings("IREC", july=2_500_000))
        self.assertRegex(self.json(*request)["requested"][0], r"-2025-1\.\.2$")
        self.refused(*request, code=0, says="no whole MWh")
        self.submit(self.readings("IREC", june=500_000, august=2_000_000))
        [eacs] = self.json(*request)["requested"]
        self.drec("registry", "export", eacs, self.path("request"), "--device-code", "D", "--recipient-account", "A",
                  "--time-zone", "Asia/Kolkata", says="late reading")
        with open(self.path("request/issue.json"), encoding="utf-8") as file:
            issue = json.load(file)
        self.assertEqual((issue["startDate"], issue["endDate"], issue["productionVolume"]),
                         ("2025-08-01T05:30:00+05:30", "2025-09-01T05:30:00+05:30", "3"))
        with open(self.path("request/meter-reads.csv"), encoding="utf-8-sig") as file:
            self.assertEqual([row["note"] for row in csv.DictReader(file)], ["late reading", "carried over", ""])

    def test_the_bond_keeps_the_rest_of_the_policy(self):
        before = self.get("/v1/policies")["items"][0]["policy"]
        self.drec("attestor", "bond", "12.5", *self.initiative, says="from 0 to 12.5 EDM")
        self.assertEqual(self.get("/v1/policies")["items"][0]["policy"], {**before, "attestorBond": "12.5"})
        self.drec("attestor", "bond", "0", *self.initiative, says="from 12.5 to 0 EDM")
        # A change in the same second as the last one takes effect a second later.
        effective = self.get("/v1/policies")["items"][0]["effective"]
        poll("the bond is 0 again",
             lambda: datetime.datetime.now(datetime.UTC) > datetime.datetime.fromisoformat(effective))

    def test_an_import_of_yields_sets_only_what_differs(self):
        with open(self.programmes.replace("programmes", "yields"), encoding="utf-8") as file:
            lines = file.readlines()
        for count, says in ((3, "2 set, 0 unchanged"), (4, "1 set, 2 unchanged")):
            self.drec("yield", "import", self.write("yields.csv", "".join(lines[:count])), *self.initiative, says=says)
        self.assertEqual(len(self.get("/v1/yields?country=AFG")["items"][0]["monthFactorsPPM"]), 12)

    def suspended_devices(self):
        lines = self.drec("device", "list", "--limit", "200").stdout.splitlines()
        return [line.split()[0] for line in lines if line.endswith("(suspended)")]
