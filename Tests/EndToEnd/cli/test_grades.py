"""A production network: invented energy waits, approved energy has its grade, and false energy is recalled."""

import json
import pathlib
import signal

import pytest
import verify_proofs
from harness import processes
from harness.claims import ClaimNetwork, hours, nairobi
from harness.proxy import Proxy
from harness.running_network import REFUSED, TRIAL_PACE, USAGE
from harness.settings import DREC

DAY_MINUTES = 1440
JUNE = ("--from", "2026-06-01", "--through", "2026-06-30")


class GradeTests(ClaimNetwork):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.network.run("parameters", "set", "--production", "--approvals-from", "1", *TRIAL_PACE, *cls.initiative)

    def submit_days(self, name, first_day, values, options=("--declared",)):
        lines = hours(name, f"2026-06-{first_day:02}T00:00Z", values, DAY_MINUTES)
        self.drec("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + lines), *options,
                  *self.owner)

    def papers(self, *devices):
        return str(self.json("document", "send", "--to", self.auditor[3], "--subject", "Plants", "--note", "Invoice",
                             "--devices", ",".join(devices), *self.owner)["number"])

    def approving(self, *devices):
        return ["review", "approve", self.papers(*devices), "--from", "2026-06-01", *self.auditor]

    def series(self):
        """The owner's series by their grade."""
        pools = self.get(f"/v1/projects?owner={self.owner[3]}")["items"]
        return {pool["grade"]: series for pool in pools for series in pool["series"]}

    def issued(self):
        return {grade: series["issuedWattHours"] for grade, series in self.series().items()}

    def open_recall(self, device):
        return str(self.json("recall", "open", device, "--note", "Invented", *self.auditor)["number"])

    def available(self, account):
        return sum(one["availableKilowattHours"] for one in self.get(f"/v1/accounts/{account[3]}/totals")["vintages"])

    def proved(self, drecs):
        """The grade and the standings of some D-RECs, on which drec and the reference verifier must agree."""
        path = self.path("proof.json")
        self.drec("provenance", drecs, "--proof", path)
        statement = json.loads(processes.run(
            [DREC, "verify", path, "--genesis", str(self.genesis), "--json"]).stdout)["statement"]
        reference = verify_proofs.Proof(pathlib.Path(path).read_bytes(), self.genesis.read_bytes()).run().summary()
        self.assertEqual((reference["grade"], reference["standing"]), (statement["grade"], statement["standing"]))
        pathlib.Path(path).unlink()
        return statement["grade"], statement["standing"]

    def test_an_invented_plant_is_approved_sold_recalled_and_made_good(self):
        invented, real = (self.plant(name, "--capacity-kw", "100") for name in ("invented", "real"))
        self.submit_days("invented", 1, [300_050] * 10)
        self.submit_days("real", 1, [400_000] * 10)
        self.assertEqual(self.issued(), {"declared": 900_150})
        self.assertEqual([self.get(f"/v1/devices/{one}")["waitingWattHours"] for one in (invented, real)],
                         [2_100_350, 4_000_000])
        self.drec(*self.approving(invented, real))
        self.assertEqual(self.issued(), {"declared": 900_150, "reviewed": 6_100_350})
        declared, reviewed = (f"DREC{self.series()[grade]['id']}" for grade in ("declared", "reviewed"))

        self.holder = self.account("buyer")
        self.drec("transfer", f"{reviewed}-1..5000", "--to", self.holder[3], "--yes", *self.owner)
        use = "Nairobi,KEN,2026-06-01T00:00:00Z,2026-07-01T00:00:00Z,1500000\n"
        self.redeem_by_hand(f"{reviewed}-1..1500", period=JUNE)
        self.assertHas(self.claim(use, period=JUNE), eligible=1_500_000,
                       grades=[{"grade": "reviewed", "wattHours": 1_500_000}])

        recall = self.open_recall(invented)
        self.drec("recall", "confirm", recall, "--yes", *self.operator, says="The reasons were not sent to you")
        self.assertHas(self.get(f"/v1/recalls/{recall}"), ranges=[f"{declared}-1..900", f"{reviewed}-1..2101"],
                       owedKilowattHours=2101)
        self.assertHas(self.report(), eligible=0, leftOut=1_500_000)
        self.assertEqual([self.proved(one) for one in (f"{declared}-900", f"{reviewed}-2101", f"{reviewed}-2102")],
                         [("declared", "frozen"), ("reviewed", "frozen"), ("reviewed", "available")])

        self.drec("recall", "replace", recall, *self.owner, says=("gets", "1001 kWh are still owed"))
        self.submit_days("real", 11, [400_000] * 3)
        self.drec("recall", "replace", recall, "--yes", *self.owner)
        self.drec("recall", "replace", recall, "--yes", *self.owner, code=REFUSED, says="You owe nothing")
        self.assertEqual((self.available(self.holder), self.available(self.owner)), (5000, 199))
        self.assertHas(self.claim(use, period=JUNE), eligible=1_500_000, leftOut=1_500_000)

    def test_a_minimum_grade_holds_for_searches_sales_transfers_and_claims(self):
        approved, other = self.plant("approved"), self.plant("other")
        self.drec(*self.approving(approved))
        self.submit_days("other", 1, [30_000])
        self.submit_days("approved", 1, [20_000])
        page = str(self.json("project", "publish", "--name", "Mixed", "--devices", f"{approved},{other}",
                             "--price", "20",
                             "--currency", "EUR", "--future-energy", "yes", "--consent", "yes", *self.owner)["number"])

        def cards(grade):
            found = self.get(f"/v1/market?seller={self.owner[3]}&minGrade={grade}")["items"]
            return [card["availableKilowattHours"] for card in found]

        self.assertEqual([cards(grade) for grade in ("declared", "reviewed", "signed")], [[50], [20], []])
        self.drec("project", "search", "--min-grade", "good", code=USAGE, says="--min-grade")
        request = ["sale", "request", "--project", page, "--billing", "Kiel", "--min-grade", "reviewed", *self.buyer]
        self.drec(*request, "--quantity", "21", code=REFUSED, says="Only 20 of the 21 kWh")
        self.drec(*request, "--quantity", "5", "--from", "2030-01-01", "--through", "2030-12-31",
                  code=REFUSED, says="only if all devices are approved")
        sale = str(self.json(*request, "--quantity", "5")["number"])
        self.drec("sale", "accept", sale, "--invoice-number", "1", "--address", "Kisumu", "--bank", "KCB", *self.owner)
        transfer = ["--to", self.buyer[3], "--min-grade", "reviewed", "--yes", *self.owner]
        self.drec("transfer", "16kWh", *transfer, code=REFUSED, says="holds 15 kWh")
        self.drec("transfer", "5kWh", *transfer)

        report = self.claim(nairobi(25_000), "--min-grade", "reviewed", "--contribute", "3")
        self.assertHas(report, eligible=10_000, contribution=3000, grades=[
            {"grade": "declared", "wattHours": 3000}, {"grade": "reviewed", "wattHours": 10_000}])
        self.assertOnPage("grade is reviewed or higher")
        statement = self.network.get(f"/redemptions/{self.redemptions()[0]['entry']}")[1].decode()
        self.assertIn("Reviewed: an independent reviewer", statement)

        warning = "certificates of this project as false"
        self.assertNotIn(warning, self.network.get(f"/pages/{page}")[1].decode())
        self.drec("recall", "confirm", self.open_recall(other), "--yes", *self.operator)
        self.assertIn(warning, self.network.get(f"/pages/{page}")[1].decode())

    def test_rows_that_two_entries_issued_are_withdrawn_together_or_not_at_all(self):
        roof = self.plant("roof", "--capacity-kw", "250")
        self.submit_days("roof", 1, [600_000] * 3)
        entry = str(self.get(f"/v1/devices/{roof}/reads")["items"][0]["entry"])
        self.drec(*self.approving(roof))
        declared, reviewed = (f"DREC{self.series()[grade]['id']}" for grade in ("declared", "reviewed"))
        self.drec("transfer", f"{reviewed}-1200", "--to", self.buyer[3], "--yes", *self.owner)
        self.drec("readings", "withdraw", entry, "--yes", *self.owner, code=REFUSED)
        self.assertEqual(self.available(self.owner), 1799)
        self.drec("readings", "withdraw", entry, "--rows", "0-1", "--yes", *self.owner)
        self.assertEqual([self.proved(one)[1] for one in (f"{declared}-600", f"{reviewed}-600", f"{reviewed}-601")],
                         ["withdrawn", "withdrawn", "available"])

    def test_a_delivered_sale_and_its_certificates_show_a_later_recall(self):
        roof = self.plant("roof")
        self.submit_days("roof", 1, [20_000])
        sale = str(self.json("sale", "request", "--seller", self.owner[3], "--quantity", "5", "--price", "20",
                             "--currency", "EUR", "--billing", "Kiel", *self.buyer)["number"])
        self.drec("sale", "accept", sale, "--invoice-number", "1", "--address", "Kisumu", "--bank", "KCB", *self.owner)
        self.drec("sale", "deliver", sale, *self.owner)
        self.assertEqual(self.json("sale", "show", sale, *self.buyer)["warnings"], [])
        self.drec("recall", "confirm", self.open_recall(roof), "--yes", *self.operator)
        [warning] = self.json("sale", "show", sale, *self.buyer)["warnings"]
        self.assertIn("recalled", warning.lower())
        page = self.network.get(f"/drecs/DREC{self.series()['declared']['id']}-1")[1].decode()
        self.assertIn("<strong>Recalled</strong> by", page)

    def test_the_next_file_issues_what_waited_for_a_suspended_reviewer(self):
        self.auditor = self.account("auditor")
        self.drec(*self.approving(self.plant("roof", "--capacity-kw", "250")))
        self.drec("account", "suspend", self.auditor[3], *self.initiative)
        self.submit_days("roof", 1, [1_100_000])
        self.drec("account", "approve", self.auditor[3], *self.initiative)
        self.assertEqual(self.issued(), {})
        self.submit_days("roof", 2, [900_000])
        self.assertEqual(self.issued(), {"reviewed": 2_000_000})

    def test_a_first_upload_gets_its_grade_and_a_sale_names_the_lost_approval(self):
        roof = self.plant("roof", "--capacity-kw", "61")
        self.submit_days("roof", 1, [200_000], options=())
        self.drec(*self.approving(roof))
        self.assertEqual(self.issued(), {"reviewed": 200_000})
        buyer = self.account("developer")
        self.drec("device", "sell", roof, "--to", buyer[3], *self.owner, says="An approval does not pass")
        self.drec("device", "take-over", roof, *buyer, says=("An approval does not pass", "drec document send"))

    def test_one_command_approves_several_papers_and_stops_at_a_wrong_number(self):
        plants = [self.plant(name, "--capacity-kw", "250") for name in ("first", "second", "third")]
        for name in ("first", "second", "third"):
            self.submit_days(name, 1, [1_100_000])
        first, second, third = map(self.papers, plants)
        self.drec("review", "queue", *self.auditor, says="papers: 1 device, 250 kW, 1100 kWh wait")
        terms = ["--from", "2026-06-01", *self.auditor]
        self.drec("review", "approve", f"{first},{second},999999,{third}", *terms, code=REFUSED,
                  says="no such document")
        queue = map(json.loads, self.network.run("review", "queue", "--json", *self.auditor).stdout.splitlines())
        self.assertEqual([(one["kind"], str(one["number"])) for one in queue if one["owner"] == self.owner[3]],
                         [("papers", third)])
        self.assertEqual(self.issued(), {"reviewed": 2_200_000})

    def test_papers_stay_in_the_queue_until_each_device_is_decided(self):
        first, second, third = (self.plant(name) for name in ("one", "two", "three"))
        self.auditor = self.account("auditor")
        papers = self.papers(first, second, third)
        self.drec("review", "approve", papers, "--devices", first, "--note", "Seen", *self.auditor,
                  says=f"Approved: {first}.")
        self.drec("review", "queue", *self.auditor, says="papers: 2 devices")
        self.drec("review", "reject", papers, "--devices", second, "--note", "No roof", *self.auditor)
        self.drec("review", "queue", *self.auditor, says="papers: 1 device,")
        self.drec("review", "reject", papers, "--note", "No roofs", *self.auditor, says="Declined: ")
        self.assertNotIn("papers", self.network.run("review", "queue", *self.auditor).stdout)

    def test_an_invented_plant_its_twin_and_twenty_copies_get_one_allowance(self):
        self.plant("invented", "--capacity-kw", "250")
        self.plant("twin", "--capacity-kw", "250", "--accept-doubts")
        homes = [f"home-{number}" for number in range(20)]
        table = "".join(f"{name},KEN,-1,36.5,5,2021-01-05\n" for name in homes)
        self.drec("device", "import", self.write("homes.csv", f"name,country,lat,lon,kW,since\n{table}"),
                  "--accept-doubts", *self.owner)
        lines = [hours(name, "2026-06-01T00:00Z", [20_000] * 30, DAY_MINUTES) for name in homes]
        lines += [hours(name, "2026-06-01T00:00Z", [900_000] * 30, DAY_MINUTES) for name in ("invented", "twin")]
        self.drec("readings", "submit", self.write("all.csv", "device,start,end,wh\n" + "".join(lines)), *self.owner,
                  says="drec issue --all --declared")
        self.drec("issue", "--all", *self.owner)
        self.assertEqual(self.issued(), {})
        self.drec("issue", "--all", "--declared", *self.owner)
        self.assertEqual(self.issued(), {"declared": 1_000_000})
        devices = self.get(f"/v1/devices?owner={self.owner[3]}")["items"]
        self.assertEqual(sum(device.get("waitingWattHours", 0) for device in devices), 65_000_000)

    def run_with_kills(self, arguments):
        """Kills the command and the node after each transaction that the node takes, until none is left."""
        for _ in range(3):
            def kills(method, path, status):
                if (method, path, status) != ("POST", "/v1/transactions", 200):
                    return False
                command.kill()
                self.network.kill()
                return True

            with Proxy(self.network.member, keeps=kills) as proxy:
                command = processes.start([DREC, *arguments, "--member", proxy.url], stdin=processes.DEVNULL,
                                          env=self.network.environment())
                if command.wait(processes.PATIENCE) != -signal.SIGKILL:
                    return
            processes.poll("the kill is complete", lambda: self.network.log.closed)
            self.network.start()
        self.network.run(*arguments, check=False)

    @pytest.mark.slow
    def test_kills_during_an_approval_a_recall_and_a_replacement_end_as_one_run(self):
        invented, real = (self.plant(name, "--capacity-kw", "250") for name in ("invented", "real"))
        for name in ("invented", "real"):
            self.submit_days(name, 1, [1_100_000])
        self.run_with_kills(self.approving(invented, real))
        self.assertEqual(self.issued(), {"reviewed": 2_200_000})
        self.holder = self.account("buyer")
        self.drec("transfer", f"DREC{self.series()['reviewed']['id']}-1..700", "--to", self.holder[3], "--yes",
                  *self.owner)
        self.run_with_kills(["recall", "open", invented, "--note", "Invented", *self.auditor])
        [recall] = self.get(f"/v1/recalls?producer={self.owner[3]}")["items"]
        self.run_with_kills(["recall", "confirm", str(recall["entry"]), "--yes", *self.operator])
        self.run_with_kills(["recall", "replace", str(recall["entry"]), "--yes", *self.owner])
        self.assertHas(self.get(f"/v1/recalls/{recall['entry']}"), owedKilowattHours=0, replacedKilowattHours=700)
        self.assertEqual((self.available(self.holder), self.available(self.owner)), (700, 400))

    def test_a_recall_of_more_ranges_than_one_transaction_takes_is_one_case(self):
        names = [f"kit-{number:03}" for number in range(514)]
        table = "".join(f"{name},KEN,-1,36.5,0.5,2021-01-05\n" for name in names)
        kits = self.rows("device", "import", self.write("kits.csv", f"name,country,lat,lon,kW,since\n{table}"),
                         *self.owner)["registered"]
        lines = "".join(hours(name, "2026-06-01T00:00Z", [1000], DAY_MINUTES) for name in names)
        self.drec("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + lines), "--declared",
                  *self.owner)
        recall = self.open_recall(",".join(kit["device"] for kit in kits[::2]))
        self.drec("recall", "confirm", recall, "--yes", *self.operator)
        parts = self.get(f"/v1/recalls?producer={self.owner[3]}")["items"]
        found = [(one["kilowattHours"], one["status"]) for one in parts]
        self.assertEqual(found, [(1, "confirmed"), (256, "confirmed")])
        self.assertEqual(self.available(self.owner), 257)

    @pytest.mark.slow
    def test_two_recalls_that_share_a_certificate_are_both_confirmed(self):
        plants = [self.plant(name) for name in ("east", "west")]
        self.submit_days("east", 1, [2500])
        self.submit_days("west", 1, [2500])
        for recall in list(map(self.open_recall, plants)):
            self.drec("recall", "confirm", recall, "--yes", *self.operator)
        self.assertEqual((self.issued(), self.available(self.owner)), ({"declared": 5000}, 0))

    def test_only_stated_details_are_recorded_and_a_later_file_can_add_others(self):
        columns, row = "name,country,lat,lon,Size (kW),commissioned", "bare,KEN,-1.1,36.5,20,2021-01-05"
        file = self.write("bare.csv", f"{columns}\n{row}\n")
        [device] = self.rows("device", "import", file, *self.owner)["registered"]
        details = ("kind", "gridConnection", "offTaker", "dataSource")
        unstated = dict.fromkeys(details, "notStated")
        self.assertHas(self.get(f"/v1/devices/{device['device']}"), panelWatts=None, **unstated)
        page = self.network.get(f"/devices/{device['device']}")[1].decode()
        self.assertEqual(page.count("<dd>Not stated</dd>"), 4)

        fuller = self.write("fuller.csv", f"kWp,Grid connected,{columns}\n26.4,Yes,{row}\n")
        self.drec("device", "import", fuller, "--update", *self.owner)
        self.assertEqual(len(self.rows("device", "import", self.path("bare.csv"), *self.owner)["known"]), 1)
        self.assertHas(self.get(f"/v1/devices/{device['device']}"), capacityWatts=20_000, panelWatts=26_400,
                       gridConnection="captive", offTaker="notStated")
        self.drec(*self.approving(device["device"]))
        self.submit_days("bare", 1, [9000])
        self.assertHas(self.claim(nairobi(9000)), eligible=9000)
