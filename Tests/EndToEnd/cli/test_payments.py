"""Energy that is derived from payments, from files as people save them."""

import datetime

from harness.edited_statements import forged
from harness.portal_client import PortalNetwork

HEADER = "deviceExternalId,paidAt,paidDays\n"


class PaymentTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def lantern(self, kilowatts, country="NGA"):
        """A new account with the device LANTERN."""
        self.account, self.owner = self.register("developer")
        longitude = {"GHA": "-1.5"}.get(country, "3.5")
        return self.rows(
            "device", "register", "--external-id", "LANTERN", "--capacity-kw", kilowatts, "--country", country,
            "--commissioned", "2022-10-01", "--latitude", "6.5", f"--longitude={longitude}", "--device-type",
            "Solar Lantern", "--off-taker", "Residential", "--source", "payment-event",
            *self.owner)["registered"][0]["device"]

    def submit(self, text, *options, **expected):
        return self.rows("readings", "submit", self.write("payments.csv", text), *self.owner, *options, **expected)

    def test_it_is_minted_once_and_shown_as_derived(self):
        device = self.lantern("0.05")
        text = HEADER + "LANTERN,2022-11-21,14\nLANTERN,2022-12-05 09:30,30\n"
        rows = self.submit(text)["accepted"]
        self.assertEqual([row["wattHours"] > 1_000 for row in rows], [True, True])
        self.assertEqual(self.submit(text)["accepted"], [])
        lot = self.json("lot", "list", "--owner", self.account)["items"][0]
        self.assertGreater(lot["kilowattHours"], 2)
        use = self.json("redeem", lot["range"], "--beneficiary", "Acme", "--location", "DEU", "--purpose", "Light",
                        "--year", "2022", *self.owner)
        visitor = self.member("lights", self.owner)
        for path in (f"/devices/{device}", f"/devices/{device}/reads", f"/drecs/{lot['range']}",
                     f"/redemptions/{use['entry']}", f"/devices?owner={self.account}"):
            self.assertIn("derived from payments", visitor.ask("GET", path)[2], path)
        self.assertNotRegex(visitor.ask("GET", f"/my/devices/{device}")[2], "A new meter|Less than expected")
        self.assertIn("derived from 2 payments", visitor.ask("GET", f"/entries/{lot['entry']}")[2])
        self.drec("provenance", lot["range"], "--proof", self.path("proof.json"))
        for verb in (["provenance", lot["range"]], ["device", "readings", device], ["device", "months", device],
                     ["verify", self.path("proof.json"), "--genesis", self.path("net/genesis.json")],
                     ["readings", "preview", self.path("payments.csv"), *self.owner]):
            self.drec(*verb, says="derived from payments")

    def test_what_is_minted_later_stays_derived_in_proofs_and_on_statements_of_many_ranges(self):
        self.lantern("0.05")
        self.submit(HEADER + "LANTERN,2022-11-01,30\n", "--defer")
        entry = self.json("readings", "deferred", "--account", self.account)["items"][0]["entry"]
        self.drec("issue", str(entry), *self.owner)
        self.device(self.owner, "ROOF", "--country", "NGA")
        self.submit("device,start,end,wh\nROOF,2022-12-01,2022-12-02,50000\n")
        series = self.json("lot", "list", "--owner", self.account)["items"][0]["range"].rsplit("-", 1)[0]
        self.drec("provenance", f"{series}-1", "--proof", self.path("later.json"))
        self.drec("verify", self.path("later.json"), "--genesis", self.path("net/genesis.json"),
                  says="derived from payments")
        derived, measured = (
            self.json("redeem", *(f"{series}-{serial}" for serial in serials), "--beneficiary", "Acme", "--location",
                      "DEU", "--purpose", "Light", "--year", "2022", *self.owner)["entry"]
            for serials in (range(1, 35, 2), [40]))
        pages = [self.network.get(f"/redemptions/{entries}")[1].decode()
                 for entries in (derived, measured, f"{derived},{measured}")]
        self.assertIn("include energy derived from payments", pages[0])
        unqualified = forged(pages[0].encode(), " They include energy derived from payments.", "").decode()
        self.assertEqual([self.verified(self.write("saved.html", page), "--genesis", self.path("net/genesis.json"))
                          ["verdict"] for page in (pages[0], unqualified)], ["good", "invalid"])
        self.assertNotIn("derived from payments", pages[1])
        self.assertIn(f"derived from payments is in #{derived}.", pages[2])

    def test_a_part_of_a_certificate_that_a_meter_completes_is_shown_as_derived(self):
        self.lantern("0.005")
        self.submit(HEADER + "LANTERN,2023-05-01,14\n")
        self.device(self.owner, "ROOF", "--country", "NGA")
        self.submit("device,start,end,wh\nROOF,2023-06-01,2023-06-02,1000\n")
        drec = self.json("lot", "list", "--owner", self.account)["items"][0]["range"]
        self.assertEqual([source["derived"] for source in self.json("provenance", drec)["sources"]], [True, False])
        self.assertEqual(self.json("provenance", drec)["standingParts"][0]["notes"], ["estimated"])
        self.assertIn("derived from payments", self.member("mixed", self.owner).ask("GET", f"/drecs/{drec}")[2])

    def test_an_upload_of_only_running_payments_can_be_confirmed(self):
        self.lantern("0.05")
        person = self.member("running", self.owner)
        job = person.upload(f"{HEADER}LANTERN,{datetime.date.today()},9\n", kind="reads")[1]
        self.assertIn("portal keeps", self.confirm(person, person.ask("GET", job)[2]))

    def test_a_spreadsheet_says_the_same(self):
        self.lantern("0.005")
        rows = self.submit(HEADER + "LANTERN,2022-11-21,14\nLANTERN,2023-01-02,7\n")["accepted"]
        self.assertEqual(len(rows), 2)
        for text, *options in (
                ("\ufeffPayments\r\n\r\nDevice;Paid at;Paid days\r\nLANTERN;02.01.2023;7,00\r\n"
                 "LANTERN;21.11.2022;14\r\n;;\r\nTotal;;21\r\n",),
                (HEADER + "LANTERN,11/21/2022,14\nLANTERN,1/2/2023,7\n",),
                ("paidAt,paidDays\n2022-11-21 01:00,14\n2023-01-02 01:00,7\n",
                 "--time-zone", "Africa/Lagos", "--device", "LANTERN")):
            self.assertEqual(len(self.submit(text, *options)["known"]), 2, text)
        self.drec("readings", "submit", self.write("open.csv", HEADER + "LANTERN,1/2/2023,7\n"), *self.owner, code=1,
                  says="--dates")
        self.assertEqual(len(self.submit(HEADER + "LANTERN,1/2/2023,7\n", "--dates", "mdy")["known"]), 1)

    def test_a_wrong_row_is_named_and_comes_back_as_it_was(self):
        self.lantern("0.005")
        self.device(self.owner, "METERED")
        told = self.drec("readings", "preview", self.write("none.csv", HEADER + "LANTERN,2023-02-01,400\n"),
                         "--account", self.account, code=1, says="no row of")
        self.assertNotIn("To record it", told.stdout)
        wrong = {"LANTERN,2023-02-01,400": "366 days", "METERED,2023-02-01,3": "measures what it generates",
                 "NOBODY,2023-02-01,3": "NOBODY", "LANTERN,soon,3": "paidAt", "LANTERN,2023-03-01,9": "line 3"}
        text = "\n".join(["Title", HEADER + "LANTERN,2023-03-01,5", *wrong, f"LANTERN,{datetime.date.today()},9"])
        rows = self.submit(text, "--refused", self.path("left.csv"), code=1)
        self.assertEqual(([row["line"] for row in rows["accepted"]], rows["summary"][0]["blank"]), ([3], 1))
        reasons = {row["line"]: row["reason"] for row in rows["refused"]}
        with open(self.path("left.csv"), encoding="utf-8") as file:
            left = file.read()
        for line, (row, words) in enumerate(wrong.items(), 4):
            self.assertIn(words, reasons[line])
            self.assertIn(row, left)

    def test_long_payments_for_a_small_lantern_pass_the_ceiling_of_their_last_day(self):
        self.lantern("0.005", "GHA")
        time, text = datetime.datetime(2023, 1, 15, 9, 30), HEADER
        for days in 60, 90, 31, 90, 366, 45, 90, 180:
            text += f"LANTERN,{time},{days}\n"
            time += datetime.timedelta(days=days)
        rows = self.submit(text)["accepted"]
        self.assertEqual(len(rows), 8)
        self.assertGreater(rows[4]["wattHours"], 366 * 9)
        self.assertEqual(len(self.submit(text)["known"]), 8)
        # What is recorded stays so under another yield; the next payment is derived by the new one.
        self.drec("yield", "set", "GHA", "1600", "--source", "A test", *self.initiative)
        rows = self.submit(text + f"LANTERN,{time + datetime.timedelta(1)},7\n")
        self.assertEqual((len(rows["known"]), len(rows["accepted"])), (8, 1))

    def test_a_payment_that_was_missing_adds_only_its_free_days(self):
        device = self.lantern("0.05")
        text = HEADER + "LANTERN,2023-03-01,30\n"
        self.submit(text)
        self.submit(text + "LANTERN,2023-03-16,18\n")
        self.assertEqual([read["end"][:10] for read in self.json("device", "readings", device)["items"]],
                         ["2023-04-03", "2023-03-31"])

    def test_a_payment_that_has_become_shorter_needs_a_replacement(self):
        device = self.lantern("0.05")
        self.submit(HEADER + "LANTERN,2023-03-01,30\n")
        text = HEADER + "LANTERN,2023-03-01,10\nLANTERN,2023-03-16,18\n"
        self.submit(text, code=1)
        self.submit(text, "--replace")
        self.assertEqual([read["end"][:10] for read in self.json("device", "readings", device)["items"]],
                         ["2023-04-03", "2023-03-11"])

    def test_a_part_of_the_payments_replaces_none_of_the_others(self):
        device = self.lantern("0.05")
        self.submit(HEADER + "LANTERN,2023-04-01,30\nLANTERN,2023-04-20,5\n")
        before = self.json("device", "readings", device)["items"]
        self.assertEqual(len(self.submit(HEADER + "LANTERN,2023-04-10,30\n", "--replace")["known"]), 1)
        self.assertEqual(self.json("device", "readings", device)["items"], before)

    def test_days_are_found_under_other_names_or_said_to_be_assumed(self):
        self.lantern("0.05")
        for name, words in ("Days paid", "to 2023-05-02"), ("Amount", "31 days assumed for 1 row"):
            path = self.write("named.csv", f"device,paidAt,{name}\nLANTERN,2023-05-01,2\n")
            self.drec("readings", "submit", path, "--dry-run", *self.owner, says=words)
