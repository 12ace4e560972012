"""Corrections of ordinary and attested readings, and the sale of a plant, by the commands that users run."""

import datetime
import json
import os

import pytest

from harness.running_network import REFUSED, RunningNetwork
from harness.settings import ROOT

WINDOWS = "device,start,end,wh\n"
COUNTERS = "device,timestamp,counter kWh\n"


def days(name, first, count, watt_hours):
    """Rows of consecutive days."""
    day = datetime.date.fromisoformat(first)
    return "".join(f"{name},{day + datetime.timedelta(n)},{day + datetime.timedelta(n + 1)},{watt_hours}\n"
                   for n in range(count))


def counters(*values):
    """Counters of ROOF in kWh, a day apart from 1 June 2023 on."""
    return COUNTERS + "".join(f"ROOF,2023-06-{n + 1:02}T00:00:00Z,{value}\n" for n, value in enumerate(values))


class Corrections(RunningNetwork):
    trial_because = "readings with fixed dates"
    founding = ("--programmes", os.path.join(ROOT, "Genesis", "programmes.csv"))

    def setUp(self):
        self.account, self.owner = self.register("developer")
        self.roof = self.rows(
            "device", "register", "--external-id", "ROOF", "--capacity-kw", "100", "--country", "USA",
            "--commissioned", "2020-01-01", "--latitude", "40", "--longitude", "-74", "--meter", f"SN-{self.account}",
            "--accept-doubts", *self.owner)["registered"][0]["device"]

    def submit(self, text, *more, code=0):
        kind = ["--kind", "aggregate"] if text.startswith(COUNTERS) else []
        return self.rows("readings", "submit", self.write("reads.csv", text), *kind, *more, *self.owner, code=code)

    def recorded(self):
        """The Wh of the roof's readings, oldest first."""
        return [read["wattHours"] for read in reversed(self.json("device", "readings", self.roof)["items"])]

    def log_size(self):
        return self.json("node", "status")["logSize"]


class ReplacingTests(Corrections):
    def test_a_refused_row_costs_no_recorded_reading(self):
        self.submit(WINDOWS + days("ROOF", "2023-06-01", 2, 300_500))
        halves = "ROOF,2023-06-01T00:00:00Z,2023-06-01T12:00:00Z,100000\nROOF,2023-06-01T12:00:00Z,2023-06-02,1300000\n"
        file = WINDOWS + halves + days("ROOF", "2023-06-02", 1, 250_000)
        size = self.log_size()
        tried = self.submit(file, "--replace", "--dry-run", code=REFUSED)
        self.assertEqual((len(tried["refused"]), len(tried["acceptable"]), self.log_size()), (2, 1, size))
        rows = self.submit(file, "--replace", code=REFUSED)
        self.assertIn("together with line 3", rows["refused"][0]["reason"])
        self.assertEqual((self.recorded(), self.log_size()), ([300_500, 250_000], size + 1))
        # The first day shares a D-REC with the second, which is withdrawn by now.
        self.submit(file.replace("1300000", "130000"), "--replace")
        self.assertEqual(self.recorded(), [100_000, 130_000, 250_000])
        self.assertConserved()

    def test_rows_whose_certificates_are_sold_hold_up_no_others(self):
        minted = self.submit(WINDOWS + days("ROOF", "2023-06-01", 4, 300_000))["minted"][0]["range"]
        self.drec("transfer", minted.replace("1..1200", "301"), "--to", "A3", *self.owner)
        self.drec("transfer", minted, "--to", "A3", *self.owner, code=REFUSED,
                  says=(f"A3 holds {minted.replace('1..1200', '301')}. ", "(range 1; refusal 504)"))
        rows = self.submit(WINDOWS + days("ROOF", "2023-06-01", 4, 290_000), "--replace", code=REFUSED)
        self.assertEqual([row["line"] for row in rows["refused"]], [3])
        self.assertIn("a buyer can send them back", rows["refused"][0]["reason"])
        self.assertEqual(self.recorded(), [290_000, 300_000, 290_000, 290_000])
        held = self.json("lot", "list", "--owner", self.account, "--status", "active")["items"]
        self.assertEqual(sum(lot["kilowattHours"] for lot in held), 3 * 290 + 299)

    def test_a_wrong_counter_changes_both_windows_and_the_file_is_known_afterwards(self):
        self.submit(counters(1000, 1300, 1500, 1900))
        for right, expected in (((1000, 1300, 1600, 1900), [300, 300, 300]),
                                ((1000, 1300, 1650, 1850), [300, 350, 200])):
            self.submit(counters(*right), "--replace")
            self.assertEqual(self.recorded(), [1000 * energy for energy in expected])
            self.assertEqual(len(self.submit(counters(*right))["known"]), 4)
        self.submit(counters(1000, 1300, 1650, 1850, 2000))
        self.assertEqual(self.recorded()[-1], 150_000)

    def test_the_old_file_of_a_corrected_counter_is_told_what_is_recorded(self):
        old = counters(1000, 1300, 1500, 1900)
        self.submit(old)
        submit = ("readings", "submit", self.path("reads.csv"), "--kind", "aggregate", *self.owner)
        self.write("reads.csv", COUNTERS + "ROOF,2023-06-02T00:00:00Z,1250\n")
        self.drec(*submit, "--replace", says="2023-06-02, a counter in column “counter kWh”, counted")
        self.write("reads.csv", old)
        self.drec(*submit, code=REFUSED, says=(
            "that rises by 900 kWh", "Already recorded: 250000 Wh from 2023-06-01T00:00:00Z to 2023-06-02T00:00:00Z",
            "--replace records"))

    def test_a_counter_is_not_corrected_where_the_next_window_cannot_follow(self):
        self.submit(counters(1000, 1300, 1500))
        self.submit(counters(1000, 1600), "--replace", code=REFUSED)
        self.assertEqual(self.recorded(), [300_000, 200_000])
        self.submit(counters(1000, 1350, 1550), "--replace")
        # The last counter is recorded as a window by now, so the file must have it.
        self.submit(counters(1000, 1400), "--replace", code=REFUSED)
        self.submit(counters(1000, 1350, 1550, 1600))
        self.assertEqual(self.recorded(), [350_000, 200_000, 50_000])

    def test_a_counter_is_not_corrected_where_the_window_before_cannot_follow(self):
        self.submit(counters(1000, 1300, 1500, 1900))
        for typos in (1000, 900, 1500, 1900), (1000, 900, 1100, 1900), (1000, 1300, 1290, 1900):
            self.submit(counters(*typos), "--replace", code=REFUSED)
            self.assertEqual(self.recorded(), [300_000, 200_000, 400_000], typos)
        self.submit(counters(1000, 900, 1500, 1800), "--replace", code=REFUSED)
        self.assertEqual(self.recorded(), [300_000, 200_000, 300_000])

    def test_a_new_meter_does_not_start_within_recorded_time(self):
        self.submit(counters(1000, 1300, 1500, 1900))
        self.drec("device", "replace-meter", self.roof, "--meter", f"NEW-{self.account}", *self.owner)
        size = self.log_size()
        for text, more in (counters(1000, 9300, 1500), ["--replace"]), (COUNTERS + "ROOF,2023-06-02T12:00:00Z,7\n", []):
            self.assertIn("would start a new count", self.submit(text, *more, code=REFUSED)["refused"][0]["reason"])
        self.assertEqual(self.log_size(), size)
        self.submit(COUNTERS + "ROOF,2023-06-04T00:00:00Z,10\nROOF,2023-06-05T00:00:00Z,60\n")
        self.assertEqual(self.recorded(), [300_000, 200_000, 400_000, 50_000])

    def test_a_counter_whose_corrected_reading_was_withdrawn_reports_the_missing_energy(self):
        self.submit(counters(1000, 1300, 1500))
        entry = self.submit(counters(1000, 1300, 1450), "--replace")["accepted"][0]["entry"]
        self.drec("readings", "withdraw", str(entry), "--yes", *self.owner)
        self.drec("readings", "submit", self.path("reads.csv"), "--kind", "aggregate", *self.owner,
                  says="The 150 kWh since 2023-06-02T00:00:00Z are not recorded")

    def test_the_unchanged_counters_of_a_corrected_file_are_known(self):
        self.submit(counters(1000, 1300, 1500))
        for right in ((1000, 1250, 1500), (1000, 1250, 1450), (1000, 1250, 1400)):
            rows = self.submit(counters(*right), "--replace")
            self.assertEqual(sorted(row["line"] for row in rows["known"] + rows["accepted"]), [2, 3, 4], right)
        self.assertEqual(self.recorded(), [250_000, 150_000])

    def test_a_replacement_of_more_rows_than_a_transaction_takes_is_refused_whole(self):
        self.submit(WINDOWS + "ROOF,2023-06-01,2023-07-01,9000000\n")
        start, step = datetime.datetime(2023, 6, 1), datetime.timedelta(minutes=5)
        rows = "".join(f"ROOF,{start + n * step:%FT%TZ},{start + (n + 1) * step:%FT%TZ},1000\n"
                       for n in range(30 * 288))
        size = self.log_size()
        refused = self.submit(WINDOWS + rows, "--replace", "--quiet", code=REFUSED)["refused"]
        self.assertIn("drec readings withdraw", refused[0]["reason"])
        self.assertEqual((len(refused), self.recorded(), self.log_size()), (30 * 288, [9_000_000], size))

    @pytest.mark.slow
    def test_corrections_of_large_entries_take_few_transactions(self):
        start, step = datetime.datetime(2023, 6, 1), datetime.timedelta(minutes=5)

        def rows(numbers, watt_hours):
            return WINDOWS + "".join(f"ROOF,{start + n * step:%FT%TZ},{start + (n + 1) * step:%FT%TZ},{watt_hours}\n"
                                     for n in numbers)

        # The four entries alternate in time, and a transaction has no room for all of them.
        for first in range(4):
            self.submit(rows(range(first, 20_000, 4), 1_000), "--quiet")
        size = self.log_size()
        accepted = self.submit(rows(range(0, 80, 5), 900), "--replace")["accepted"]
        self.assertEqual((len(accepted), self.log_size()), (16, size + 2))

    def test_readings_that_were_minted_later_are_replaced_too(self):
        entry = self.submit(WINDOWS + days("ROOF", "2023-06-01", 1, 300_000), "--defer")["deferred"][0]["entry"]
        right = WINDOWS + days("ROOF", "2023-06-01", 1, 200_000)
        self.assertIn("issued first", self.submit(right, "--replace", code=REFUSED)["refused"][0]["reason"])
        self.drec("issue", str(entry), *self.owner)
        self.submit(right, "--replace")
        self.assertEqual(self.recorded(), [200_000])

    def test_the_buyer_of_a_plant_continues_where_the_seller_stopped(self):
        buyer, options = self.register("developer")
        self.drec("device", "take-over", self.roof, *options, code=REFUSED)
        self.drec("device", "sell", self.roof, "--to", self.account, *self.owner, code=REFUSED,
                  says=(f"{self.account} owns it already.", "(buyer; refusal 317)"))
        self.drec("device", "sell", self.roof, "--to", buyer, "--effective", "2023-06-03", *self.owner,
                  says="without its reservations")
        successor = self.drec("device", "take-over", self.roof, "--external-id", "ROOF", "--accept-doubts",
                              *options).stdout.split()[0]
        self.drec("device", "take-over", self.roof, "--external-id", "ROOF", *options, code=REFUSED,
                  says=f"already taken over, as {successor}")
        file = WINDOWS + days("ROOF", "2023-06-01", 4, 300_000)
        sellers = self.submit(file, code=REFUSED)
        buyers = self.rows("readings", "submit", self.path("reads.csv"), *options, code=REFUSED)
        self.assertEqual([[row["line"] for row in rows["accepted"]] for rows in (sellers, buyers)], [[2, 3], [4, 5]])
        self.assertEqual({row["refusal"] for row in buyers["refused"]}, {420})
        for one, other in ((self.roof, successor), (successor, self.roof)):
            self.assertIn(f'href="/devices/{other}"'.encode(), self.network.get(f"/devices/{one}")[1])

    def test_a_sold_plant_is_not_registered_again_under_another_meter(self):
        _, seller = self.register("developer")
        buyer, options = self.register("developer")
        sold = self.device(seller, "SOLD", "--capacity-kw", "77", "--meter", "M-1")
        self.drec("device", "sell", sold, "--to", buyer, *seller)
        successor = self.drec("device", "take-over", sold, "--external-id", "NEW", *options).stdout.split()[0]
        self.assertNotIn(f"{sold} of", self.drec("device", "doubles").stdout)
        self.drec("device", "register", "--external-id", "AGAIN", "--capacity-kw", "77", "--country", "KEN",
                  "--commissioned", "2021-03-01", "--latitude", "-1.28", "--longitude", "36.82", "--device-type",
                  "Rooftop Solar", "--meter", "M1", *options, code=REFUSED, says="drec device take-over")
        again = self.device(options, "AGAIN", "--capacity-kw", "77", "--accept-doubts")
        self.drec("device", "doubles", says=[f"{device} of" for device in (sold, successor, again)])

    def test_a_replacement_shows_both_amounts_and_asks(self):
        self.submit(WINDOWS + days("ROOF", "2023-06-01", 1, 200_000))
        replace = ("readings", "submit", self.write("typo.csv", WINDOWS + days("ROOF", "2023-06-01", 1, 2_000)),
                   "--replace", *self.owner)
        self.drec(*replace, "--dry-run", says="would replace 1 reading of 200 kWh with 2 kWh")
        for answer, code, left in (b"n\n", REFUSED, 200_000), (b"y\n", 0, 2_000):
            self.assertIn("of 200 kWh with 2 kWh", self.on_terminal(*replace, answer=answer, code=code)[0])
            self.assertEqual(self.recorded(), [left])

    def test_a_reservation_counts_only_the_corrected_energy_in_its_months(self):
        through = str(datetime.date.today() + datetime.timedelta(30))
        entry = str(self.json("reservation", "ask", "--devices", self.roof, "--from", "2023-01-01", "--through",
                              through, *self.buyer)["entry"])
        self.drec("reservation", "accept", entry, *self.owner)
        minted = self.submit(WINDOWS + days("ROOF", "2023-06-30", 2, 300_000))["minted"][0]["range"]
        self.drec("transfer", minted, "--to", self.account, *self.buyer)
        self.submit(WINDOWS + days("ROOF", "2023-06-30", 1, 200_500) + days("ROOF", "2023-07-01", 1, 0), "--replace")
        months = json.loads(self.network.get(f"/v1/reservations/{entry}/months")[1])["items"]
        self.assertEqual([(month["month"], month["wattHours"]) for month in months], [("2023-06", 200_500)])

    def test_a_redemption_needs_a_real_country_and_prefers_its_energy(self):
        self.submit(WINDOWS + days("ROOF", "2023-06-01", 1, 300_000))
        self.device(self.owner, "KENYA")
        kenyan = self.submit(WINDOWS + days("KENYA", "2023-06-01", 1, 9_000))["minted"][0]["range"]
        redeem = ("redeem", "9kWh", "--year", "2023", "--beneficiary", "Acme", "--purpose", "Report", *self.owner)
        self.drec(*redeem, "--location", "KEM", code=REFUSED, says="no country KEM")
        action = self.json(*redeem, "--location", "Kenya")["action"]
        self.assertEqual((action["location"], action["ranges"]), ("KEN", [kenyan]))
        self.drec(*redeem, "--location", "KEN", says="outside the market")


class AttestedCorrectionTests(Corrections):
    def setUp(self):
        super().setUp()
        self.attestors = [self.register(kind) for kind in ("auditor", "metering-operator")]
        for account, _ in self.attestors:
            self.drec("attestor", "allow", account, *self.initiative)
        project = self.drec("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", self.account,
                            *self.owner).stdout.split()[0]
        self.series = f"DREC{project[1:]}-2023"
        self.drec("pool", "assign", project, "--devices", self.roof, "--from", "2023-01-01", *self.owner)

    def issue(self, entry, attestors=None):
        """Attests an entry from the last file, and issues it."""
        for _, options in attestors or self.attestors:
            self.drec("attestation", "attest", str(entry), "--file", self.path("reads.csv"), *options)
        self.drec("attestation", "issue", str(entry), *self.owner)

    def test_a_dry_run_checks_attested_readings_as_the_import_does(self):
        self.submit(WINDOWS + days("ROOF", "2023-06-02", 1, 300_000))
        # Before the attestation, across a recorded day, plausible, and too high.
        text = WINDOWS + days("ROOF", "2022-12-31", 1, 300_000) + "ROOF,2023-06-01,2023-06-04,900000\n"
        text += days("ROOF", "2023-06-05", 1, 300_000) + days("ROOF", "2023-06-06", 1, 30_000_000)
        preview = self.submit(text, "--dry-run", code=REFUSED)
        result = self.submit(text, code=REFUSED)
        self.assertEqual([row["line"] for row in result["refused"]], [3, 5])
        self.assertEqual(*([(row["line"], row["refusal"]) for row in one["refused"]] for one in (preview, result)))

    @pytest.mark.slow
    def test_each_month_is_corrected_by_itself_and_the_other_rows_stay_attested(self):
        text = WINDOWS + days("ROOF", "2023-06-28", 6, 300_000)
        first = self.submit(text)["held"][0]["entry"]
        self.issue(first)
        text = text.replace("06-30,300000", "06-30,0").replace("07-03,300000", "07-03,310000")
        rows = self.submit(text, "--corrects", str(first))
        june, july = (row["entry"] for row in rows["held"])
        self.assertEqual((july - june, len(rows["known"])), (1, 4))
        self.assertEqual(len(self.submit(text, "--corrects", str(first))["known"]), 6)
        self.drec("transfer", f"{self.series}-1..300", "--to", "A3", *self.owner)
        self.drec("transfer", f"{self.series}-1201", "--to", "A3", *self.owner, code=REFUSED)
        self.issue(june)
        self.issue(july)
        # July's surplus has filled the first 10 kWh of June's shortfall.
        self.drec("transfer", f"{self.series}-301..310", f"{self.series}-601..1800", "--to", "A3", *self.owner)
        self.drec("transfer", f"{self.series}-311", "--to", "A3", *self.owner, code=REFUSED)
        # An attestor's file has the right values, which no longer differ from the first entry.
        self.drec("attestation", "revoke", str(first), "--reason", "clerical", "--yes", *self.attestors[0][1])
        self.issue(first, self.attestors[:1])

    def test_a_correction_that_is_not_issued_yet_keeps_its_other_rows(self):
        first = self.submit(WINDOWS + days("ROOF", "2023-06-01", 2, 300_000))["held"][0]["entry"]
        self.issue(first)
        second = self.submit(WINDOWS + days("ROOF", "2023-06-01", 2, 200_000), "--corrects", str(first))["held"][0]
        self.submit(WINDOWS + days("ROOF", "2023-06-02", 1, 250_000), "--corrects", str(second["entry"]))
        self.assertEqual(self.recorded(), [200_000, 250_000])

    def test_a_correction_that_leaves_out_time_or_names_no_evidence_changes_nothing(self):
        first = self.submit(WINDOWS + "ROOF,2023-06-01,2023-07-01,9000000\n")["held"][0]["entry"]
        size = self.log_size()
        rows = self.submit(WINDOWS + days("ROOF", "2023-06-01", 29, 300_000), "--corrects", str(first), code=REFUSED)
        self.assertIn("exactly the time", rows["refused"][0]["reason"])
        self.drec("readings", "submit", self.path("reads.csv"), "--corrects", "1", *self.owner, code=REFUSED,
                  says="--replace corrects other readings")
        self.assertEqual(self.log_size(), size)
